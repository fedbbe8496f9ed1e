/** The pictures of a shared page as files. */
import { dataIn, dataUrlOf } from '../../../src-shared/basics/data-address.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { withoutMetadata } from '../../../src-shared/files/picture-metadata.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { type PictureFile, redrawn } from './picture-files.ts'
import type { SharePorts } from './ports.ts'
import type { AddRemark } from './remarks.ts'
import { onlyPixels } from './svg-pixels.ts'

/** By the `src` of an `img`. */
export interface PictureReader {
  /** Without what the file says beside the picture, such as where it was taken. Rejects if the bytes are not on this device, or cannot be drawn. */
  read(address: string): Promise<PictureFile>
  sizeOf(address: string): number
  /** For a remark. The reader is not told it. */
  nameOf(address: string): string
}

/** Pictures beyond this many bytes are left out of a file that is built as one string. */
export const inlinedBytesMax = 100 * 1024 * 1024
/** The longer side of a photo on paper beyond that limit, in pixels: about 200 dpi on A4. */
const paperSideMax = 2_000

/** `files` has the attached ones; any other address holds its picture. `diagrams` are the SVGs that Quire drew, which stay sharp at any size. */
export function pictureReader(
  files: ReadonlyMap<string, FileInfo>,
  diagrams: ReadonlySet<string>,
  ports: Pick<SharePorts, 'bytesOf'>,
): PictureReader {
  const nameOf = (address: string): string =>
    fileNameOf(files.get(address)?.path ?? '') || t('Image')
  const drawnSvgs = new Map<string, PictureFile>()
  const read = async (address: string): Promise<PictureFile> => {
    const known = drawnSvgs.get(address)
    if (known !== undefined) return known
    const file = files.get(address)
    const { bytes, type } =
      file === undefined ? dataIn(address) : { ...file, bytes: await ports.bytesOf(file) }
    if (bytes === null)
      throw new Error(t('{name} isn’t on this device.', { name: nameOf(address) }))
    if (type === 'image/svg+xml' && !diagrams.has(address)) {
      const drawn = await onlyPixels({ bytes, type })
      drawnSvgs.set(address, drawn)
      return drawn
    }
    const bare = withoutMetadata(bytes, type)
    if (bare !== null) return { bytes: bare, type }
    // WebP keeps what is transparent, and a photo stays small.
    return redrawn({ bytes, type }, { type: type === 'image/avif' ? 'image/webp' : 'image/png' })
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
      room -= Math.max(pictures.sizeOf(address), file.bytes.length)
      image.setAttribute('src', dataUrlOf(file))
    }
  }
  return left
}

/**
 * A PDF takes a JPEG's file as it is, also from within an SVG, and only the pixels of other pictures. So no such file may be printed from
 * its own address. Beyond the limit, photos get smaller instead of being left out.
 */
export async function inlineForPaper(
  root: Element,
  pictures: PictureReader,
  signal: AbortSignal,
): Promise<void> {
  for (const image of await inlinePictures(root, pictures, signal)) {
    const file = await pictures.read(addressOf(image))
    const { type } = file
    if (type === 'image/svg+xml') image.setAttribute('src', dataUrlOf(file))
    if (type === 'image/jpeg')
      image.setAttribute('src', dataUrlOf(await redrawn(file, { type, sideMax: paperSideMax })))
    signal.throwIfAborted()
  }
}

export function leaveOut(
  image: HTMLImageElement,
  pictures: PictureReader,
  remark: AddRemark,
): void {
  remark('picture', pictures.nameOf(addressOf(image)))
  image.replaceWith(image.alt || t('Image'))
}
