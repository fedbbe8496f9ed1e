/** Draws the pictures of a PDF's page, and nothing else of it. A scanner may store a page turned, in strips or in layers. */
import type { PDFPageProxy } from 'pdfjs-dist'
import type { Decoded, PagePicture } from '../page-pictures.ts'
import {
  backdrop,
  boxAround,
  combine,
  draw,
  type GrayImage,
  grayOf,
  type Matrix,
  whiteImage,
} from './gray-image.ts'
import { scaleFor } from './sheet.ts'

/** In a PDF, a picture's first row is at y = 1. */
const upsideDown: Matrix = [1, 0, 0, -1, 0, 1]

/** Null: none of the pictures can be decoded. */
export async function scanOf(
  page: PDFPageProxy,
  pictures: readonly PagePicture[],
): Promise<GrayImage | null> {
  const { width, height, transform } = page.getViewport({ scale: 1 })
  const layers: (PagePicture & { readonly picture: Decoded })[] = []
  for (const each of pictures) {
    const picture = await each.decoded()
    if (picture !== null) layers.push({ ...each, picture })
  }
  const density = layers.reduce(
    (most, { picture, matrix: [a, b] }) =>
      Math.max(most, picture.width / Math.max(1, Math.hypot(a, b))),
    0,
  )
  if (!(density > 0)) return null
  const scale = density * scaleFor(width * density, height * density)
  const view = combine([scale, 0, 0, scale, 0, 0], transform as unknown as Matrix)
  const sheet = whiteImage(Math.ceil(width * scale), Math.ceil(height * scale))
  // White letters may lie on a dark shape, which is not drawn here.
  if (
    layers.some(({ picture, fill }) => picture.kind === 3 || (isMask(picture) && fill > backdrop))
  )
    sheet.pixels.fill(backdrop)
  for (const { picture, matrix, clip, fill, opacity, isBlended, isMasked } of layers) {
    const gray = grayImageOf(picture)
    const alpha = alphaOf(picture, gray)
    if (isMask(picture)) gray.pixels.fill(fill)
    draw(sheet, gray, combine(view, combine(matrix, upsideDown)), {
      alpha,
      opacity,
      darkens: isBlended || isMasked,
      clip: boxAround(clip, view),
    })
  }
  return sheet
}

function isMask({ kind }: Decoded): boolean {
  return kind === undefined
}

/** Without regard to transparency. */
export function grayImageOf({ width, height, kind = 1, data }: Decoded): GrayImage {
  const image = whiteImage(width, height)
  const byte = (at: number): number => data[at] ?? 255
  const rowBytes = Math.ceil(width / 8)
  const grayAt = (x: number, y: number): number => {
    if (kind === 1) return (byte(y * rowBytes + (x >> 3)) << (x & 7)) & 128 ? 255 : 0
    const at = (y * width + x) * (kind + 1)
    return grayOf(byte(at), byte(at + 1), byte(at + 2), 255)
  }
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) image.pixels[y * width + x] = grayAt(x, y)
  return image
}

/** A mask paints where it is black. */
function alphaOf(picture: Decoded, gray: GrayImage): GrayImage | undefined {
  if (isMask(picture)) return { ...gray, pixels: gray.pixels.map((value) => 255 - value) }
  if (picture.kind !== 3) return undefined
  return { ...gray, pixels: gray.pixels.map((_, at) => picture.data[4 * at + 3] ?? 0) }
}
