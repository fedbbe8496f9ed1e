/** Decides whether a page is a scan, by how much of it is a picture without typed text. */
import type { TextPiece } from './page-lines.ts'
import type { PagePicture } from './page-pictures.ts'
import { type Box, boxAround, overlapOf, unitSquare } from './pictures/gray-image.ts'

/** A page of which typed text covers this share is no scan. Listing the pictures of every page would slow down each book. */
export const densePageShare = 0.25
/** A picture of which typed text covers this share is a background, or was recognized by the scanner. A stamped line covers far less. */
export const typedPictureShare = 0.03
/** The share of a page with typed text that the other pictures must cover. A logo stays below it. */
export const scannedShareMin = 0.15

/** Where a page has typed text. */
export interface Print {
  readonly pageArea: number
  /** Of each piece, the x and y of its start, and its area. */
  readonly pieces: Float32Array
}

/** `view`: the page's box. Null: the page is dense. */
export function printOf(pieces: readonly TextPiece[], view: readonly number[]): Print | null {
  const pageArea = areaOf(view as unknown as Box)
  const numbers: number[] = []
  let typedArea = 0
  for (const { str, transform, width, height } of pieces) {
    if (str.trim() === '') continue
    const area = Math.abs(width * height)
    numbers.push(transform[4] as number, transform[5] as number, area)
    typedArea += area
  }
  if (typedArea >= densePageShare * pageArea) return null
  return { pageArea, pieces: Float32Array.from(numbers) }
}

export function isScanned({ pageArea, pieces }: Print, pictures: readonly PagePicture[]): boolean {
  if (pieces.length === 0) return pictures.length > 0
  const boxes = pictures.map(({ matrix, clip }) => overlapOf(boxAround(unitSquare, matrix), clip))
  const areaOfAll = (some: readonly Box[]): number =>
    some.reduce((sum, box) => sum + areaOf(box), 0)
  const bare = boxes.filter((box) => typedAreaIn(box, pieces) < typedPictureShare * areaOf(box))
  return areaOfAll(bare) >= scannedShareMin * pageArea
}

function typedAreaIn([left, top, right, bottom]: Box, pieces: Float32Array): number {
  let sum = 0
  for (let at = 0; at < pieces.length; at += 3) {
    const x = pieces[at] as number
    const y = pieces[at + 1] as number
    if (x >= left && x <= right && y >= top && y <= bottom) sum += pieces[at + 2] as number
  }
  return sum
}

function areaOf([left, top, right, bottom]: Box): number {
  return Math.max(0, right - left) * Math.max(0, bottom - top)
}
