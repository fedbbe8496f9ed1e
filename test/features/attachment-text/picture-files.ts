/** Writes a gray picture in the kinds of file that are hard to read. */
import type { GrayImage } from '../../../src-main/features/attachment-text/pictures/gray-image.ts'
import { pngChunk, pngOf } from '../../support/sample-pictures.ts'

function rowsOf({ width, height, pixels }: GrayImage): number[][] {
  return Array.from({ length: height }, (_, y) => [...pixels.subarray(y * width, (y + 1) * width)])
}

/** `samples`: those of a pixel of this gray. `transparent`: the samples of the transparent color. */
export function png(
  image: GrayImage,
  colorType = 0,
  samples = (gray: number) => [gray],
  transparent: number[] = [],
): Buffer {
  const rows = Buffer.from(rowsOf(image).flatMap((row) => [0, ...row.flatMap(samples)]))
  const key = Buffer.from(transparent.flatMap((sample) => [0, sample]))
  return pngOf(image, [8, colorType], rows, ...(key.length > 0 ? [pngChunk('tRNS', key)] : []))
}

/** Black letters on a transparent color, which is black too. The codes have 8 bits, and are cleared before they would grow. */
export function transparentGif({ width, height, pixels }: GrayImage): Buffer {
  const size = [width & 255, width >> 8, height & 255, height >> 8]
  const blocks: Buffer[] = []
  for (let at = 0; at < pixels.length; at += 100) {
    const codes = pixels.slice(at, at + 100).map((gray) => Number(gray < 128))
    blocks.push(Buffer.of(codes.length + 1, 128, ...codes))
  }
  return Buffer.concat([
    Buffer.from('GIF89a'),
    Buffer.of(...size, 0x86, 0, 0),
    Buffer.alloc(3 * 128),
    Buffer.of(0x21, 0xfe, 2, 104, 105, 0),
    Buffer.of(0x21, 0xf9, 4, 1, 0, 0, 0, 0),
    Buffer.of(0x2c, 0, 0, 0, 0, ...size, 0, 7),
    ...blocks,
    Buffer.of(1, 129, 0, 0x3b),
  ])
}

/** `table`: the palette or the masks. `bytesOf`: of a row. */
export function bmp(
  image: GrayImage,
  [depth, compression]: readonly [depth: number, compression: number],
  table: number[],
  bytesOf: (row: number[]) => number[],
): Buffer {
  const header = Buffer.alloc(54 + 4 * table.length)
  header.write('BM')
  const fields = [header.length, 40, image.width, image.height, 1 + (depth << 16), compression]
  for (const [at, field] of fields.entries()) header.writeUInt32LE(field, 10 + 4 * at)
  for (const [at, entry] of table.entries()) header.writeUInt32LE(entry, 54 + 4 * at)
  return Buffer.concat([header, Buffer.from(rowsOf(image).reverse().flatMap(bytesOf))])
}

/** As some Samsung cameras write it: the header of the scan names 0 as the last coefficient, instead of 63. */
export function withFlawedScanHeader(jpeg: Buffer): Buffer {
  const flawed = Buffer.from(jpeg)
  const at = flawed.indexOf(Buffer.of(0xff, 0xda))
  flawed[at + flawed.readUInt16BE(at + 2)] = 0
  return flawed
}
