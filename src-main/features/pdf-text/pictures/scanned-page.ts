/** Draws the pictures of a PDF's page, and nothing else of it. A scanner may store a page turned, in strips or in layers. */
import type { PDFPageProxy } from 'pdfjs-dist'
import { combine, draw, type GrayImage, grayOf, type Matrix, whiteImage } from './gray-image.ts'
import { scaleFor } from './sheet.ts'

/** Numbers of `OPS` in pdf.js. */
const operators = {
  save: 10,
  restore: 11,
  transform: 12,
  beginForm: 74,
  endForm: 75,
  paintMask: 83,
  paintImage: 85,
  paintInlineImage: 86,
} as const

/** A picture as pdf.js has decoded it. A mask has no `kind`, and one bit a pixel. */
interface Decoded {
  readonly width: number
  readonly height: number
  /** 1: a bit a pixel. 2: RGB. 3: RGBA. */
  readonly kind?: number
  readonly data: Uint8Array
}

interface Placed {
  readonly picture: Decoded
  /** From the picture's unit square to the page as it is shown, in points. */
  readonly place: Matrix
}

/** In a PDF, a picture's first row is at y = 1. */
const upsideDown: Matrix = [1, 0, 0, -1, 0, 1]

/** Null: the page has no picture that can be decoded. Drawn outlines of letters are none. */
export async function scanOf(page: PDFPageProxy): Promise<GrayImage | null> {
  const { width, height, transform } = page.getViewport({ scale: 1 })
  const pictures = await picturesOn(page, transform as unknown as Matrix)
  const density = pictures.reduce((most, each) => Math.max(most, pixelsPerPoint(each)), 0)
  if (!(density > 0)) return null
  const scale = density * scaleFor(width * density, height * density)
  const sheet = whiteImage(Math.ceil(width * scale), Math.ceil(height * scale))
  for (const { picture, place } of pictures)
    draw(sheet, toGray(picture), combine([scale, 0, 0, scale, 0, 0], place))
  return sheet
}

function pixelsPerPoint({ picture, place: [a, b] }: Placed): number {
  return picture.width / Math.max(1, Math.hypot(a, b))
}

async function picturesOn(page: PDFPageProxy, view: Matrix): Promise<Placed[]> {
  const { fnArray, argsArray } = await page.getOperatorList({ annotationMode: 0 })
  const pictures: Placed[] = []
  const saved: Matrix[] = []
  let matrix = view
  for (const [at, operator] of fnArray.entries()) {
    const args = argsArray[at]
    if (operator === operators.save || operator === operators.beginForm) saved.push(matrix)
    if (operator === operators.restore || operator === operators.endForm)
      matrix = saved.pop() ?? view
    if (operator === operators.transform) matrix = combine(matrix, args)
    if (operator === operators.beginForm && args[0]) matrix = combine(matrix, args[0])
    const picture = await paintedBy(page, operator, args?.[0])
    if (picture?.data) pictures.push({ picture, place: combine(matrix, upsideDown) })
  }
  return pictures
}

function paintedBy(
  page: PDFPageProxy,
  operator: number,
  argument: unknown,
): Promise<Decoded | null> | Decoded | null {
  const named = (id: string): Promise<Decoded | null> =>
    new Promise((resolve) => (id.startsWith('g_') ? page.commonObjs : page.objs).get(id, resolve))
  if (operator === operators.paintImage) return named(argument as string)
  if (operator !== operators.paintMask && operator !== operators.paintInlineImage) return null
  const { data } = argument as { readonly data: unknown }
  return typeof data === 'string' ? named(data) : (argument as Decoded)
}

function toGray({ width, height, kind = 1, data }: Decoded): GrayImage {
  const image = whiteImage(width, height)
  const byte = (at: number): number => data[at] ?? 255
  const rowBytes = Math.ceil(width / 8)
  const grayAt = (x: number, y: number): number => {
    if (kind === 1) return (byte(y * rowBytes + (x >> 3)) << (x & 7)) & 128 ? 255 : 0
    const at = (y * width + x) * (kind + 1)
    if (kind === 3 && byte(at + 3) < 128) return 255
    return grayOf(byte(at), byte(at + 1), byte(at + 2), 255)
  }
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) image.pixels[y * width + x] = grayAt(x, y)
  return image
}
