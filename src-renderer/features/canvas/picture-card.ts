import type { NamedBytes } from '../../bridge/upload.ts'
import type { Size } from '../../editor/media/picture-sizes.ts'
import { cardSizeMin } from './board.ts'

const pictureSideMax = 400

/** The size of a card with the picture's proportions. Undefined: it has no pixels to count, as an SVG or a damaged file. */
export async function pictureCardSize(file: NamedBytes): Promise<Size | undefined> {
  try {
    const bitmap = await createImageBitmap(new Blob([await file.slice(0, file.size).arrayBuffer()]))
    const { width, height } = bitmap
    bitmap.close()
    const scale = Math.min(1, pictureSideMax / Math.max(width, height))
    const scaled = (side: number): number => Math.max(cardSizeMin, Math.round(side * scale))
    return { width: scaled(width), height: scaled(height) }
  } catch (error) {
    if (error instanceof DOMException) return undefined
    throw error
  }
}
