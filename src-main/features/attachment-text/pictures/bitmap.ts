/** Decodes the kinds of BMP that Leptonica lacks: 16 and 32 bits a pixel, and run lengths. */
import { type GrayImage, grayOf, whiteImage } from './gray-image.ts'

const fileHeaderBytes = 14
const infoHeaderBytesMin = 40
/** A header of this length has a mask for alpha. */
const alphaHeaderBytesMin = 56
const compressions = { none: 0, runs8: 1, runs4: 2 } as const

/** Gives a pixel its gray. Rows count as they are stored. */
type SetPixel = (x: number, row: number, gray: number) => void

/** Null: it is of another kind. Throws if the file is cut off. */
export function decodeBitmap(file: Buffer, pixelsMax: number): GrayImage | 'too-large' | null {
  if (file.toString('latin1', 0, 2) !== 'BM' || file.readUInt32LE(14) < infoHeaderBytesMin)
    return null
  const depth = file.readUInt16LE(28)
  const compression = file.readUInt32LE(30)
  const hasRuns = compression === compressions.runs8 || compression === compressions.runs4
  if (!hasRuns && depth !== 16 && depth !== 32) return null
  const width = file.readUInt32LE(18)
  const isTopDown = file.readInt32LE(22) < 0
  const height = Math.abs(file.readInt32LE(22))
  if (width * height === 0) return null
  if (width * height > pixelsMax) return 'too-large'
  const image = whiteImage(width, height)
  const set: SetPixel = (x, row, gray) => {
    if (x < width) image.pixels[(isTopDown ? row : height - 1 - row) * width + x] = gray
  }
  if (hasRuns) readRuns(file, depth, set)
  else readFields(file, depth, image, set)
  return image
}

/** Masks tell which bits of a pixel are red, green, blue and alpha. */
function readFields(
  file: Buffer,
  depth: number,
  { width, height }: GrayImage,
  set: SetPixel,
): void {
  const hasMasks = file.readUInt32LE(30) !== compressions.none
  const usual = depth === 16 ? [0x7c00, 0x3e0, 0x1f] : [0xff0000, 0xff00, 0xff]
  const [red = 0, green = 0, blue = 0] = hasMasks
    ? [54, 58, 62].map((at) => file.readUInt32LE(at))
    : usual
  const alpha = hasMasks && file.readUInt32LE(14) >= alphaHeaderBytesMin ? file.readUInt32LE(66) : 0
  const start = file.readUInt32LE(10)
  const rowBytes = 4 * Math.ceil((width * depth) / 32)
  const pixelAt = (x: number, row: number): number =>
    file.readUIntLE(start + row * rowBytes + (x * depth) / 8, depth / 8)
  // Some programs leave alpha at 0 throughout, and mean an opaque picture.
  let hasAlpha = false
  for (let row = 0; alpha !== 0 && !hasAlpha && row < height; row++)
    for (let x = 0; x < width; x++) hasAlpha ||= (pixelAt(x, row) & alpha) !== 0
  for (let row = 0; row < height; row++) {
    for (let x = 0; x < width; x++) {
      const pixel = pixelAt(x, row)
      const opacity = hasAlpha ? fieldOf(pixel, alpha) : 255
      set(x, row, grayOf(fieldOf(pixel, red), fieldOf(pixel, green), fieldOf(pixel, blue), opacity))
    }
  }
}

/** From 0 to 255. */
function fieldOf(pixel: number, mask: number): number {
  return (255 * ((pixel & mask) >>> 0)) / mask
}

/** Pairs of a count and a byte to repeat. After a count of 0 comes the end of a row or of all, a jump, or a number of single pixels. */
function readRuns(file: Buffer, depth: number, set: SetPixel): void {
  const palette = file.subarray(fileHeaderBytes + file.readUInt32LE(14))
  let x = 0
  let row = 0
  const put = (byte: number, nth: number): void => {
    const at = 4 * (depth === 8 ? byte : (byte >> (nth % 2 ? 0 : 4)) & 15)
    set(x++, row, grayOf(palette[at + 2] ?? 0, palette[at + 1] ?? 0, palette[at] ?? 0, 255))
  }
  for (let at = file.readUInt32LE(10); at + 1 < file.length;) {
    const count = file.readUInt8(at++)
    const value = file.readUInt8(at++)
    if (count > 0) for (let nth = 0; nth < count; nth++) put(value, nth)
    else if (value === 0) {
      x = 0
      row++
    } else if (value === 1) return
    else if (value === 2) {
      x += file.readUInt8(at++)
      row += file.readUInt8(at++)
    } else {
      for (let nth = 0; nth < value; nth++) put(file.readUInt8(at + ((nth * depth) >> 3)), nth)
      at += 2 * Math.ceil((value * depth) / 16)
    }
  }
}
