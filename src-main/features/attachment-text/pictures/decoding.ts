/** Decodes a picture's file with Leptonica, which is part of Tesseract's core. */
import { decodeBitmap } from './bitmap.ts'
import { backdrop, type GrayImage, grayOf, whiteImage } from './gray-image.ts'
import { plainPictureOf } from './plain-picture.ts'
import type { Pix, Tesseract } from './tesseract.ts'

/** The size is checked in the header, before any pixel takes memory. Only a GIF is decoded for that, under the watchdog. */
export function decode(
  tesseract: Tesseract,
  original: Uint8Array,
  pixelsMax: number,
): GrayImage | 'damaged' | 'too-large' {
  const bytes = Buffer.from(original.buffer, original.byteOffset, original.length)
  const bitmap = decodeBitmap(bytes, pixelsMax)
  if (bitmap !== null) return bitmap
  const { file, transparentValue } = plainPictureOf(bytes)
  const { core, heap, withBytes } = tesseract
  return withBytes(file, (address) =>
    withBytes(new Uint8Array(8), (results) => {
      const numbers = (): Uint32Array => new Uint32Array(heap(), results, 2)
      core._pixReadHeaderMem(address, file.length, 0, results, results + 4, 0, 0, 0)
      const [width = 0, height = 0] = numbers()
      if (width * height > pixelsMax) return 'too-large'
      const pix = core._pixReadMem(address, file.length)
      if (pix === 0) return 'damaged'
      const image = toGray(tesseract, core.wrapPointer(pix, core.Pix), transparentValue)
      numbers()[0] = pix
      core._pixDestroy(results)
      return image
    }),
  )
}

/** A row is a sequence of 32-bit words, each with its first pixel in the highest bits. */
function toGray(tesseract: Tesseract, pix: Pix, transparentValue: number | undefined): GrayImage {
  const image = whiteImage(pix.get_w(), pix.get_h())
  const { width, height, pixels } = image
  const depth = pix.get_d()
  const rowWords = pix.get_wpl()
  const opacity = pix.get_spp() === 4 ? 0 : 255
  const palette = depth === 32 ? null : paletteOf(tesseract, pix)
  if (palette !== null && transparentValue !== undefined) palette[transparentValue] = backdrop
  const words = new Uint32Array(tesseract.heap(), pix.get_data(), rowWords * height)
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      const word = words[y * rowWords + ((x * depth) >>> 5)] as number
      const at = y * width + x
      if (palette !== null) pixels[at] = palette[(word << (x * depth)) >>> (32 - depth)] as number
      else if (word >>> 8 === transparentValue) pixels[at] = backdrop
      else
        pixels[at] = grayOf(
          word >>> 24,
          (word >>> 16) & 255,
          (word >>> 8) & 255,
          (word & 255) | opacity,
        )
    }
  }
  return image
}

/** The gray of each value that a pixel can have. */
function paletteOf({ core, heap }: Tesseract, pix: Pix): Uint8Array {
  const values = { length: 2 ** pix.get_d() }
  const colors = pix.get_colormap()
  if (core.getPointer(colors) === 0) {
    if (values.length === 2) return Uint8Array.of(255, 0)
    return Uint8Array.from(values, (_, value) => (255 * value) / (values.length - 1))
  }
  const bytes = new Uint8Array(heap(), colors.get_array(), 4 * colors.get_n())
  return Uint8Array.from(values, (_, value) => {
    const [blue = 0, green = 0, red = 0, alpha = 255] = bytes.subarray(4 * value, 4 * value + 4)
    return grayOf(red, green, blue, alpha)
  })
}
