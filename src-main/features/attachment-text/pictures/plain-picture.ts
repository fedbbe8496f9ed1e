/** Takes from a picture's file what Leptonica gets wrong: animation in a WebP, and the transparent color of a GIF or a PNG. */

export interface PlainPicture {
  readonly file: Buffer
  /** Pixels of this value are transparent: a gray, a place in the palette, or 0xRRGGBB. */
  readonly transparentValue?: number
}

/** A file that is cut off stays as it is. */
export function plainPictureOf(file: Buffer): PlainPicture {
  try {
    if (has(file, 0, 'GIF')) return plainGif(file)
    if (has(file, 1, 'PNG')) return plainPng(file)
    if (has(file, 8, 'WEBP')) return { file: firstFrameOf(file) }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
  }
  return { file }
}

function has(file: Buffer, at: number, text: string): boolean {
  return file.toString('latin1', at, at + text.length) === text
}

/** Extensions lie between the palette and the first frame. One of them may name the transparent color. */
function plainGif(file: Buffer): PlainPicture {
  const flags = file.readUInt8(10)
  let at = 13 + (flags & 0x80 ? 3 * 2 ** (1 + (flags & 7)) : 0)
  while (has(file, at, '!')) {
    if (has(file, at, '!\xf9') && file.readUInt8(at + 3) & 1)
      return { file, transparentValue: file.readUInt8(at + 6) }
    at += 2
    while (file.readUInt8(at) > 0) at += 1 + file.readUInt8(at)
    at++
  }
  return { file }
}

/** Leptonica takes all of a picture without a palette for transparent if one color is. It cuts 16 bits down to 8. */
function plainPng(file: Buffer): PlainPicture {
  const depth = file.readUInt8(24)
  const hasPalette = file.readUInt8(25) === 3
  for (let at = 8; !hasPalette && !has(file, at + 4, 'IDAT');) {
    const end = at + 12 + file.readUInt32BE(at)
    if (has(file, at + 4, 'tRNS')) {
      let value = 0
      for (let sample = at + 8; sample < end - 4; sample += 2)
        value = (value << 8) | file.readUInt8(depth === 16 ? sample : sample + 1)
      return {
        file: Buffer.concat([file.subarray(0, at), file.subarray(end)]),
        // In Leptonica, a single bit is 1 for black.
        transparentValue: depth === 1 ? 1 - value : value,
      }
    }
    at = end
  }
  return { file }
}

/** A frame has its place, size and duration in 16 bytes, and then the chunks of a still picture. */
function firstFrameOf(file: Buffer): Buffer {
  for (let at = 12; at < file.length;) {
    const length = file.readUInt32LE(at + 4)
    if (has(file, at, 'ANMF')) {
      const header = Buffer.from('RIFF\0\0\0\0WEBPVP8X\x0a\0\0\0\x10\0\0\0', 'latin1')
      const size = file.subarray(at + 14, at + 20)
      const still = Buffer.concat([header, size, file.subarray(at + 24, at + 8 + length)])
      still.writeUInt32LE(still.length - 8, 4)
      return still
    }
    at += 8 + length + (length % 2)
  }
  return file
}
