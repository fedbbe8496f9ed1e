/** The pictures of a page as Word can show them: PNG, JPEG or GIF, upright, and no larger than their room. */
import { hasBytes, orientationOf, uprightOrientation } from '../../../../src-shared/files/exif.ts'
import { base64OfBytes } from '../../../bridge/upload.ts'
import { element } from '../../../markdown/element.ts'
import { pageStyles } from '../html-file.ts'
import type { Size } from './request.ts'
import { xmlText } from './xml-text.ts'

export interface PictureFile {
  readonly bytes: Uint8Array
  readonly type: string
}

/** Pixels for each CSS pixel of a drawn SVG: about 290 dpi. */
const vectorScale = 3
/** The longer side of a picture that is drawn anew, in pixels. */
const drawnSideMax = 4_096
const jpegQuality = 0.92

export function dataUrlOf({ bytes, type }: PictureFile): string {
  return `data:${type};base64,${base64OfBytes(bytes)}`
}

/** The window's policy does not let it fetch such an address. */
export function fileOfDataUrl(url: string): PictureFile {
  const head = url.slice(0, url.indexOf(','))
  const text = url
    .slice(head.length + 1)
    .replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
  const binary = /;base64$/i.test(head) ? atob(text) : text
  const bytes = new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at))
  return { bytes, type: head.slice('data:'.length).replace(/;.*/, '').toLowerCase() }
}

async function load(file: PictureFile): Promise<HTMLImageElement> {
  const image = Object.assign(new Image(), { src: dataUrlOf(file) })
  await image.decode()
  return image
}

/** The width that the note gives it, or else its own, shrunk to the room. */
export async function sizeOf(image: HTMLImageElement, room: Size): Promise<Size> {
  if (image.naturalWidth === 0) await image.decode()
  const placed = image.parentElement?.style.getPropertyValue('--drawing-width') ?? ''
  const asked = Number.parseFloat(placed) * (placed.endsWith('%') ? room.width / 100 : 1)
  const width = asked || Number(image.getAttribute('width')) || image.naturalWidth
  const ownHeight = Number(image.getAttribute('height'))
  const shape = ownHeight
    ? ownHeight / Number(image.getAttribute('width'))
    : image.naturalHeight / image.naturalWidth
  const fitted = Math.min(width, room.width, room.height / shape)
  return { width: Math.max(1, Math.round(fitted)), height: Math.max(1, Math.round(fitted * shape)) }
}

/** Looks at the content, since a file's name may lie. Rejects if the picture cannot be drawn. */
export async function wordPicture(file: PictureFile, shown: Size): Promise<Uint8Array> {
  const { bytes, type } = file
  const isJpeg = hasBytes(bytes, 0, '\xff\xd8\xff')
  const isKnown = isJpeg || hasBytes(bytes, 0, '\x89PNG') || hasBytes(bytes, 0, 'GIF8')
  if (isKnown && orientationOf(bytes) === uprightOrientation) return bytes
  const image = await load(file)
  const isVector = type === 'image/svg+xml'
  const width = isVector ? shown.width * vectorScale : image.naturalWidth
  const height = isVector ? shown.height * vectorScale : image.naturalHeight
  const scale = Math.min(1, drawnSideMax / Math.max(width, height))
  const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale))
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  const blob = await canvas.convertToBlob(
    isJpeg ? { type: 'image/jpeg', quality: jpegQuality } : {},
  )
  return new Uint8Array(await blob.arrayBuffer())
}

/** A canvas's sheet as an SVG picture. The pictures on its cards must have `data:` addresses. */
export function pictureOfSheet(sheet: HTMLElement, alt: string): HTMLImageElement {
  const width = Math.ceil(Number.parseFloat(sheet.style.width))
  const height = Math.ceil(Number.parseFloat(sheet.style.height))
  const serializer = new XMLSerializer()
  const styles = serializer.serializeToString(element('style', '', pageStyles))
  const content = `<foreignObject width="100%" height="100%">${styles}${serializer.serializeToString(sheet)}</foreignObject>`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">${content}</svg>`
  const src = dataUrlOf({ bytes: new TextEncoder().encode(xmlText(svg)), type: 'image/svg+xml' })
  return Object.assign(new Image(width, height), { src, alt })
}
