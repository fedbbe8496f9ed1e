/** A picture's bytes as an address, and drawn anew. */

import { dataUrlOf } from '../../../src-shared/basics/data-address.ts'
import { hasBytes, orientationOf, uprightOrientation } from '../../../src-shared/files/exif.ts'
import type { Size } from '../../editor/media/picture-sizes.ts'

export interface PictureFile {
  readonly bytes: Uint8Array
  readonly type: string
}

/** Pixels for each CSS pixel of a drawn SVG: about 290 dpi. */
export const vectorScale = 3
/** The longer side of a picture that is drawn anew, in pixels. */
const drawnSideMax = 4_096
const photoQuality = 0.92

export async function load(file: PictureFile): Promise<HTMLImageElement> {
  const image = Object.assign(new Image(), { src: dataUrlOf(file) })
  await image.decode()
  return image
}

interface Drawing {
  readonly type: string
  /** In pixels; by default, the picture's own. */
  readonly size?: Size | undefined
  readonly sideMax?: number
}

/** A new file with only the pixels, upright. Rejects if the picture cannot be drawn. */
export async function redrawn(
  file: PictureFile,
  { type, size, sideMax = drawnSideMax }: Drawing,
): Promise<PictureFile> {
  const image = await load(file)
  const { width = image.naturalWidth, height = image.naturalHeight } = size ?? {}
  const scale = Math.min(1, sideMax / Math.max(width, height))
  const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale))
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  const blob = await canvas.convertToBlob({ type, quality: photoQuality })
  return { bytes: new Uint8Array(await blob.arrayBuffer()), type: blob.type }
}

/** An upright PNG, JPEG or GIF. It looks at the content, since a file's name may lie. Rejects if the picture cannot be drawn. */
export async function rasterPicture(file: PictureFile, shown: Size): Promise<PictureFile> {
  const { bytes, type } = file
  const isJpeg = hasBytes(bytes, 0, '\xff\xd8\xff')
  const isKnown = isJpeg || hasBytes(bytes, 0, '\x89PNG') || hasBytes(bytes, 0, 'GIF8')
  if (isKnown && orientationOf(bytes) === uprightOrientation) return file
  const vectorSize = { width: shown.width * vectorScale, height: shown.height * vectorScale }
  return redrawn(file, {
    type: isJpeg ? 'image/jpeg' : 'image/png',
    size: type === 'image/svg+xml' ? vectorSize : undefined,
  })
}
