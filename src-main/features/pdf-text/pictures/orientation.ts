/** A camera stores a photo as its sensor saw it, and notes in the Exif data how to turn it. */
import type { Matrix } from './gray-image.ts'

/** By Exif's orientation, from 1: where the stored picture's unit square goes. */
const turns: readonly Matrix[] = [
  [1, 0, 0, 1, 0, 0],
  [-1, 0, 0, 1, 1, 0],
  [-1, 0, 0, -1, 1, 1],
  [1, 0, 0, -1, 0, 1],
  [0, 1, 1, 0, 0, 0],
  [0, 1, -1, 0, 1, 0],
  [0, -1, -1, 0, 1, 1],
  [0, -1, 1, 0, 0, 1],
]
const orientationTag = 0x0112
const entryBytes = 12

/** Damaged Exif data leaves the picture as it is stored. */
export function turnOf(file: Uint8Array): Matrix {
  const upright = turns[0] as Matrix
  try {
    const exif = exifOf(Buffer.from(file.buffer, file.byteOffset, file.length))
    return exif === null ? upright : (turns[orientationIn(exif) - 1] ?? upright)
  } catch {
    return upright
  }
}

/** Of a JPEG or a PNG, which are the formats that the window turns. */
function exifOf(file: Buffer): Buffer | null {
  const has = (at: number, text: string): boolean =>
    file.toString('latin1', at, at + text.length) === text
  if (has(1, 'PNG')) {
    for (let at = 8; at < file.length && !has(at + 4, 'IDAT'); at += 12 + file.readUInt32BE(at))
      if (has(at + 4, 'eXIf')) return file.subarray(at + 8)
  }
  if (has(0, '\xff\xd8')) {
    for (let at = 2; has(at, '\xff') && !has(at, '\xff\xda'); at += 2 + file.readUInt16BE(at + 2))
      if (has(at, '\xff\xe1') && has(at + 4, 'Exif')) return file.subarray(at + 10)
  }
  return null
}

function orientationIn(exif: Buffer): number {
  const view = new DataView(exif.buffer, exif.byteOffset, exif.length)
  const isLittleEndian = exif.toString('latin1', 0, 2) === 'II'
  const directory = view.getUint32(4, isLittleEndian)
  for (let entry = 0; entry < view.getUint16(directory, isLittleEndian); entry++) {
    const at = directory + 2 + entry * entryBytes
    if (view.getUint16(at, isLittleEndian) === orientationTag)
      return view.getUint16(at + 8, isLittleEndian)
  }
  return 1
}
