/** A drawing as an SVG, and the pictures inside it. Each is a `data:` address: an SVG that is shown as a picture loads nothing. */

import { exportToSvg } from '@excalidraw/excalidraw'
import type { BinaryFileData } from '@excalidraw/excalidraw/types'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { isFields } from '../../../../src-shared/basics/json.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { numberIn, stringIn } from '../../../../src-shared/drawings/element.ts'
import { isDrawing } from '../../../../src-shared/drawings/layout.ts'
import { type Drawing, readDrawing } from '../../../../src-shared/drawings/read.ts'
import { mediaKindOf } from '../../../../src-shared/files/media.ts'
import { isAvailable } from '../../../../src-shared/ipc/files.ts'
import type { WindowBridge } from '../../../bridge/bridge.ts'
import type { Size } from '../../../editor/media/picture-sizes.ts'
import { invertSvgPhotos } from './dark-photos.ts'
import { backgroundOf, restoreCopies } from './elements.ts'
import { formulaSvg, placeholderSvg, svgUrl } from './formula.ts'
import { embeddedBytesMax, embeddedPixelsMin } from './picture-limits.ts'
import { scaleDown } from './stand-ins.ts'
import { loadFonts } from './text-sizes.ts'

export interface PictureAccess {
  readonly bridge: Pick<WindowBridge, 'call' | 'readFile'>
  /** Whose links name the pictures. Null for a plain file. */
  readonly note: NoteId | null
  /** A drawing inside a drawing shows no further ones. */
  readonly isNested?: boolean
  /** Large photos are scaled down, because one SVG is to hold them all. */
  readonly isForSvg?: boolean
}

interface Pictures {
  readonly found: readonly BinaryFileData[]
  /** A frame with the name, for each picture that is not here. */
  readonly placeholders: readonly BinaryFileData[]
}

/** Leaves out the files that `isKnown`. */
export async function picturesOf(
  drawing: Drawing,
  access: PictureAccess,
  isKnown: (id: string) => boolean = () => false,
): Promise<Pictures> {
  const found: BinaryFileData[] = []
  const placeholders: BinaryFileData[] = []
  const images = drawing.elements.filter(({ type }) => type === 'image')
  for (const [id, image] of new Map(images.map((each) => [stringIn(each, 'fileId'), each]))) {
    if (isKnown(id)) continue
    const size = { width: numberIn(image, 'width'), height: numberIn(image, 'height') }
    // The connection may be lost, and a name may be too long to look up.
    const url = await pictureUrl(drawing, id, size, access).catch(() => null)
    if (url !== null) found.push(fileData(id, url))
    else placeholders.push(fileData(id, svgUrl(placeholderSvg(pictureName(drawing, id), size))))
  }
  return { found, placeholders }
}

function fileData(id: string, dataURL: string): BinaryFileData {
  const mimeType = /^data:([^;,]*)/.exec(dataURL)?.[1]
  return { id, dataURL, mimeType, created: 0 } as BinaryFileData
}

function pictureName({ embeds }: Drawing, id: string): string {
  const embed = embeds.get(id)
  if (embed?.kind === 'link') return fileNameOf(nameIn(embed.link))
  return embed?.kind === 'address' ? embed.address : '?'
}

function nameIn(link: string): string {
  return link.replace(/[#|].*/s, '').trim()
}

async function pictureUrl(
  { embeds, files }: Drawing,
  id: string,
  size: Size,
  access: PictureAccess,
): Promise<string | null> {
  const embed = embeds.get(id)
  if (embed?.kind === 'formula') return svgUrl(await formulaSvg(embed.latex, size))
  const linked = embed?.kind === 'link' ? await linkedUrl(nameIn(embed.link), size, access) : null
  const held = isFields(files[id]) ? files[id].dataURL : null
  return linked ?? (typeof held === 'string' && held.startsWith('data:image/') ? held : null)
}

const photoType = /^image\/(?:png|jpeg|webp)$/

async function linkedUrl(name: string, size: Size, access: PictureAccess): Promise<string | null> {
  const { bridge, note, isNested = false } = access
  if (note === null) return null
  const [file] = await bridge.call('files/look', { note, links: [`[[${name}]]`] })
  if (file) {
    const isShown = isAvailable(file) && !file.isTrashed && mediaKindOf(file.type) === 'picture'
    const bytes = isShown ? await bridge.readFile(file.hash) : null
    if (bytes === null) return null
    const isScaled = access.isForSvg && bytes.length > embeddedBytesMax && photoType.test(file.type)
    if (!isScaled) return `data:${file.type};base64,${bytes.toBase64()}`
    const max = Math.max(embeddedPixelsMin, 2 * size.width, 2 * size.height)
    const scaled = await scaleDown(new Blob([bytes], { type: file.type }), { max })
    return `data:${scaled.type};base64,${new Uint8Array(await scaled.arrayBuffer()).toBase64()}`
  }
  if (isNested) return null
  const [other] = await bridge.call('links/resolve', {
    from: note,
    links: [{ form: 'wiki', name }],
  })
  const text = other ? await bridge.call('links/text', { id: other.id }) : null
  const read = text !== null && isDrawing(text) ? readDrawing(text) : null
  if (!other || !read?.ok) return null
  return (await drawnScene(read.value, { bridge, note: other.id, isNested: true })).light
}

export interface DrawnScene extends Size {
  readonly light: string
  /** Null if inverting `light` gives the same, because the scene has no photos that must keep their colors. */
  readonly dark: string | null
  /** Some pictures are placeholders. */
  readonly isPartial: boolean
}

export async function drawnScene(drawing: Drawing, access: PictureAccess): Promise<DrawnScene> {
  const { found, placeholders } = await picturesOf(drawing, { ...access, isForSvg: true })
  await loadFonts(drawing.elements)
  const background = backgroundOf(drawing)
  const svg: SVGSVGElement = await exportToSvg({
    elements: restoreCopies(drawing.elements).filter(({ isDeleted }) => !isDeleted),
    files: Object.fromEntries([...found, ...placeholders].map((file) => [file.id, file])),
    appState: {
      viewBackgroundColor: background,
      // On white, a drawing takes the color of the page.
      exportBackground: !/^(?:#f{3}|#f{6}|white)$/i.test(background),
      exportWithDarkMode: true,
    },
  })
  const url = () => svgUrl(new XMLSerializer().serializeToString(svg))
  // The style sheet inverts the whole, and the filters inside undo that for photos.
  svg.removeAttribute('filter')
  const photos = svg.querySelectorAll('[filter]')
  if (photos.length > 0) invertSvgPhotos(svg, photos)
  const dark = photos.length > 0 ? url() : null
  for (const photo of photos) photo.removeAttribute('filter')
  return {
    width: Math.ceil(Number(svg.getAttribute('width'))),
    height: Math.ceil(Number(svg.getAttribute('height'))),
    light: url(),
    dark,
    isPartial: placeholders.length > 0,
  }
}
