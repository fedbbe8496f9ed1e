/** A camera stores a photo as its sensor saw it, and notes in the Exif data how to turn it. */
import { viewOf } from '../basics/bytes.ts'

export const uprightOrientation = 1
const orientationTag = 0x0112
const entryBytes = 12

/** Exif's number, from 1 to 8. Damaged Exif data leaves the picture as it is stored. */
export function orientationOf(file: Uint8Array): number {
  try {
    const exif = exifOf(file)
    return exif === null ? uprightOrientation : readOrientation(exif)
  } catch {
    return uprightOrientation
  }
}

/** Whether the bytes from `at` on are these Latin-1 characters. */
export function hasBytes(file: Uint8Array, at: number, text: string): boolean {
  return String.fromCharCode(...file.subarray(at, at + text.length)) === text
}

/** Of a JPEG or a PNG, which are the formats that the window turns. */
function exifOf(file: Uint8Array): Uint8Array | null {
  const view = viewOf(file)
  const has = (at: number, text: string): boolean => hasBytes(file, at, text)
  if (has(1, 'PNG')) {
    for (let at = 8; at < file.length && !has(at + 4, 'IDAT'); at += 12 + view.getUint32(at))
      if (has(at + 4, 'eXIf')) return file.subarray(at + 8)
  }
  if (has(0, '\xff\xd8')) {
    for (let at = 2; has(at, '\xff') && !has(at, '\xff\xda'); at += 2 + view.getUint16(at + 2))
      if (has(at, '\xff\xe1') && has(at + 4, 'Exif')) return file.subarray(at + 10)
  }
  return null
}

/** The same for Exif data alone, which some programs begin with its name. */
export function orientationIn(exif: Uint8Array): number {
  try {
    return readOrientation(hasBytes(exif, 0, 'Exif') ? exif.subarray(6) : exif)
  } catch {
    return uprightOrientation
  }
}

function readOrientation(exif: Uint8Array): number {
  const view = viewOf(exif)
  const isLittleEndian = hasBytes(exif, 0, 'II')
  const directory = view.getUint32(4, isLittleEndian)
  for (let entry = 0; entry < view.getUint16(directory, isLittleEndian); entry++) {
    const at = directory + 2 + entry * entryBytes
    if (view.getUint16(at, isLittleEndian) === orientationTag)
      return view.getUint16(at + 8, isLittleEndian)
  }
  return uprightOrientation
}
