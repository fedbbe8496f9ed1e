/** Small pictures of our own text. `pictures/make-pictures.ts` made the stored ones. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32, deflateSync } from 'node:zlib'

/**
 * | name | content |
 * |---|---|
 * | `receipt.png` | "Harbor Bakery", "Two loaves of rye bread", "Thank you for coming" |
 * | `sideways.jpg` | "Die Fähre", "nach Norden"; upright after a quarter turn clockwise |
 * | `chinese.png` | 请在星期四之前归还梯子, light on dark |
 * | `animated.webp` | `receipt.png`, and then a red frame |
 * | `meadow.jpg` | grass |
 * | `signed.avif`, `signed.gif` | red, and in the GIF then blue, with "SECRET" in XMP data and in a comment |
 */
export function samplePicture(
  name:
    | 'receipt.png'
    | 'sideways.jpg'
    | 'chinese.png'
    | 'meadow.jpg'
    | 'animated.webp'
    | 'signed.avif'
    | 'signed.gif',
): Buffer {
  return readFileSync(join(import.meta.dirname, 'pictures', name))
}

/** As a camera notes how it was held. `II` is little-endian, as from most Android phones. */
export function withOrientation(jpeg: Buffer, orientation: number, order: 'II' | 'MM'): Buffer {
  const exif =
    order === 'II'
      ? `49492a00 08000000 0100 1201 0300 01000000 0${orientation}000000 00000000`
      : `4d4d002a 00000008 0001 0112 0003 00000001 000${orientation}0000 00000000`
  const segment = Buffer.from(`ffe1 0022 457869660000 ${exif}`.replaceAll(' ', ''), 'hex')
  return Buffer.concat([jpeg.subarray(0, 2), segment, jpeg.subarray(2)])
}

export function pngChunk(name: string, data: Uint8Array): Buffer {
  const named = Buffer.concat([Buffer.from(name), data])
  return Buffer.concat([bigEndian(data.length), named, bigEndian(crc32(named))])
}

function bigEndian(value: number): Buffer {
  return Buffer.from(value.toString(16).padStart(8, '0'), 'hex')
}

/** `kind`: the bits of a sample, and the color type. `rows`: each begins with its filter. */
export function pngOf(
  { width, height }: { readonly width: number; readonly height: number },
  kind: readonly [depth: number, colorType: number],
  rows: Uint8Array,
  ...chunks: Buffer[]
): Buffer {
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    pngChunk(
      'IHDR',
      Buffer.concat([bigEndian(width), bigEndian(height), Buffer.of(...kind, 0, 0, 0)]),
    ),
    ...chunks,
    pngChunk('IDAT', deflateSync(rows)),
    pngChunk('IEND', Buffer.alloc(0)),
  ])
}

/** A black PNG of one bit a pixel. */
export function blankPng(width: number, height: number): Buffer {
  return pngOf({ width, height }, [1, 0], Buffer.alloc(height * (1 + Math.ceil(width / 8))))
}
