/** The pictures of a shared page as files. */
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { hasBytes, orientationOf, uprightOrientation } from '../../../src-shared/files/exif.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { base64OfBytes } from '../../bridge/upload.ts'
import { withoutMetadata } from './picture-metadata.ts'
import type { SharePorts } from './ports.ts'
import type { AddRemark } from './remarks.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

export interface PictureFile {
  readonly bytes: Uint8Array
  readonly type: string
}

/** By the `src` of an `img`. */
export interface PictureReader {
  /** Without what the file says beside the picture, such as where it was taken. Rejects if the bytes are not on this device. */
  read(address: string): Promise<PictureFile>
  sizeOf(address: string): number
  /** For a remark. The reader is not told it. */
  nameOf(address: string): string
}

/** Pictures beyond this many bytes are left out of a file that is built as one string. */
export const inlinedBytesMax = 100 * 1024 * 1024
/** Pixels for each CSS pixel of a drawn SVG: about 290 dpi. */
const vectorScale = 3
/** The longer side of a picture that is drawn anew, in pixels. */
const drawnSideMax = 4_096
const jpegQuality = 0.92

/** `files` has the attached ones; any other address holds its picture. */
export function pictureReader(
  files: ReadonlyMap<string, FileInfo>,
  ports: Pick<SharePorts, 'bytesOf'>,
): PictureReader {
  const nameOf = (address: string): string =>
    fileNameOf(files.get(address)?.path ?? '') || t('Image')
  const read = async (address: string): Promise<PictureFile> => {
    const file = files.get(address)
    const { bytes, type } =
      file === undefined ? fileOfDataUrl(address) : { ...file, bytes: await ports.bytesOf(file) }
    if (bytes === null)
      throw new Error(t('{name} isn’t on this device.', { name: nameOf(address) }))
    return { bytes: withoutMetadata(bytes, type), type }
  }
  return { read, nameOf, sizeOf: (address) => files.get(address)?.size ?? address.length }
}

export function addressOf(image: Element): string {
  return image.getAttribute('src') ?? ''
}

/** Puts each picture's bytes into its address. Returns those that cannot be read, or are beyond the limit. */
export async function inlinePictures(
  root: Element,
  pictures: PictureReader,
  signal: AbortSignal,
): Promise<readonly HTMLImageElement[]> {
  const left: HTMLImageElement[] = []
  let room = inlinedBytesMax
  for (const image of Array.from(root.querySelectorAll('img'))) {
    const address = addressOf(image)
    const fits = pictures.sizeOf(address) <= room
    const file = fits ? await pictures.read(address).catch(() => null) : null
    signal.throwIfAborted()
    if (file === null) left.push(image)
    else {
      room -= pictures.sizeOf(address)
      image.setAttribute('src', dataUrlOf(file))
    }
  }
  return left
}

export function leaveOut(
  image: HTMLImageElement,
  pictures: PictureReader,
  remark: AddRemark,
): void {
  remark('picture', pictures.nameOf(addressOf(image)))
  image.replaceWith(image.alt || t('Image'))
}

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

/** An upright PNG, JPEG or GIF. It looks at the content, since a file's name may lie. Rejects if the picture cannot be drawn. */
export async function rasterPicture(file: PictureFile, shown: Size): Promise<PictureFile> {
  const { bytes, type } = file
  const isJpeg = hasBytes(bytes, 0, '\xff\xd8\xff')
  const isKnown = isJpeg || hasBytes(bytes, 0, '\x89PNG') || hasBytes(bytes, 0, 'GIF8')
  if (isKnown && orientationOf(bytes) === uprightOrientation) return file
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
  return { bytes: new Uint8Array(await blob.arrayBuffer()), type: blob.type }
}
