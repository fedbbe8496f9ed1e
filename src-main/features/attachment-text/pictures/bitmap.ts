/** Decodes the kinds of BMP that Leptonica lacks: 16 and 32 bits a pixel, and run lengths. */
import { decode } from 'bmp-ts'
import { type GrayImage, grayOf, whiteImage } from './gray-image.ts'

const infoHeaderBytesMin = 40
const runCompressions = [1, 2]
const paletteBytesMax = 1024

/** Null: it is of another kind. Throws if the file is cut off. */
export function decodeBitmap(file: Buffer, pixelsMax: number): GrayImage | 'too-large' | null {
  if (file.toString('latin1', 0, 2) !== 'BM' || file.readUInt32LE(14) < infoHeaderBytesMin)
    return null
  const depth = file.readUInt16LE(28)
  const hasRuns = runCompressions.includes(file.readUInt32LE(30))
  if (!hasRuns && depth !== 16 && depth !== 32) return null
  const count = file.readUInt32LE(18) * Math.abs(file.readInt32LE(22))
  if (count === 0) return null
  if (count > pixelsMax) return 'too-large'
  // Runs may skip blank areas, but the library wants a whole palette, and two bytes for every 255 pixels.
  const padding = paletteBytesMax + 2 * Math.ceil(count / 255)
  const padded = hasRuns ? Buffer.concat([file], file.length + padding) : file
  const { width, height, data } = decode(padded, { toRGBA: true })
  // Some programs leave alpha at 0 throughout, and mean an opaque picture.
  let hasAlpha = false
  for (let at = 3; at < data.length && !hasAlpha; at += 4) hasAlpha = data[at] !== 0
  const image = whiteImage(width, height)
  for (let pixel = 0, at = 0; pixel < count; pixel++, at += 4) {
    const alpha = hasAlpha ? (data[at + 3] ?? 0) : 255
    image.pixels[pixel] = grayOf(data[at] ?? 0, data[at + 1] ?? 0, data[at + 2] ?? 0, alpha)
  }
  return image
}
