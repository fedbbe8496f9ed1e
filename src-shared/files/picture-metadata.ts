/** Removes what a picture's file says beside the picture: where and by whom it was taken, its captions, or the scene that it was drawn from. */

import { concatBytes, viewOf } from '../basics/bytes.ts'
import { dataIn, dataUrlOf } from '../basics/data-address.ts'
import { fromUtf8, toUtf8 } from '../basics/utf8.ts'
import { hasBytes, orientationIn, orientationOf, uprightOrientation } from './exif.ts'
import type { NamedFile } from './file.ts'

/** A picture's name or type says that it may have metadata which `withoutMetadata` cannot remove. */
export function keepsMetadata({ type, path }: Pick<NamedFile, 'type' | 'path'>): boolean {
  if (/^image\/(?:jpeg|png|gif|webp|bmp|svg\+xml)$/.test(type)) return false
  return type.startsWith('image/') || otherPhotoNames.test(path)
}

const otherPhotoNames = /\.(?:avif|hei[cf]|jxl|jp2|tiff?|dng|cr[23]|nef|arw|orf|raf|rw2)$/i

/** Keeps only the parts that are needed to draw the picture, so it looks the same afterwards. Null: that cannot be done in place. */
export function withoutMetadata(file: Uint8Array, type: string): Uint8Array | null {
  if (hasBytes(file, 0, '\xff\xd8\xff')) return bareJpeg(file)
  if (hasBytes(file, 0, '\x89PNG')) return barePng(file)
  if (hasBytes(file, 0, 'GIF8')) return bareGif(file)
  if (hasBytes(file, 0, 'RIFF') && hasBytes(file, 8, 'WEBP')) return bareWebp(file)
  // A bitmap has no place for any.
  if (hasBytes(file, 0, 'BM')) return file
  return type === 'image/svg+xml' ? bareSvg(file) : null
}

/** Of the segments for applications, those of JFIF, the color profile and Adobe's color transform are needed. */
const neededSegments: ReadonlyMap<number, string> = new Map([
  [0xe0, 'JFIF'],
  [0xe2, 'ICC'],
  [0xee, 'Adobe'],
])

/** A phone appends further pictures or a film, with metadata of their own. */
function bareJpeg(file: Uint8Array): Uint8Array {
  const startOfScan = 0xda
  const endOfImage = 0xd9
  const kept = [file.subarray(0, 2)]
  for (let at = nextMarker(file, 2); at < file.length;) {
    const marker = file[at + 1] ?? 0
    if (marker === endOfImage || at + 4 > file.length) {
      kept.push(file.subarray(at, at + 2))
      break
    }
    const end = at + 2 + viewOf(file).getUint16(at + 2)
    const next = nextMarker(file, end)
    const name = neededSegments.get(marker)
    if (marker < 0xe0 || (name !== undefined && hasBytes(file, at + 4, name)))
      kept.push(file.subarray(at, marker === startOfScan ? next : end))
    at = next
  }
  const orientation = orientationOf(file)
  if (orientation !== uprightOrientation) kept.splice(1, 0, exifSegment(orientation))
  return concatBytes(kept)
}

/** Skips fill bytes, and the escapes and restart markers within a scan. The file's length if there is none. */
function nextMarker(file: Uint8Array, from: number): number {
  for (let at = file.indexOf(0xff, from); at >= 0; at = file.indexOf(0xff, at + 1)) {
    const marker = file[at + 1] ?? 0
    const isRestart = marker >= 0xd0 && marker <= 0xd7
    if (marker !== 0 && marker !== 0xff && !isRestart) return at
  }
  return file.length
}

function exifSegment(orientation: number): Uint8Array {
  return fromLatin1(`\xff\xe1\0\x22Exif\0\0${exifWith(orientation)}`)
}

/** Exif data of 26 bytes, which has nothing but the orientation. */
function exifWith(orientation: number): string {
  return `MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0`
}

function fromLatin1(text: string): Uint8Array {
  return Uint8Array.from(text, (each) => each.charCodeAt(0))
}

/** The pixels, their colors and size, and an animation. */
const neededPngChunks =
  'IHDR PLTE IDAT IEND tRNS gAMA cHRM sRGB iCCP cICP mDCV cLLI sBIT bKGD pHYs acTL fcTL fdAT'.split(
    ' ',
  )

/** The CRC of the chunk with `exifWith`, for the orientations from 2 to 8. */
const exifChunkSums = '22286f7a 845f64ce 41f85a40 e78f51f4 d6674b69 701040dd 86583034'.split(' ')

function barePng(file: Uint8Array): Uint8Array {
  const kept = [file.subarray(0, 8)]
  for (let at = 8; at + 12 <= file.length;) {
    const end = at + 12 + viewOf(file).getUint32(at)
    if (neededPngChunks.some((name) => hasBytes(file, at + 4, name)))
      kept.push(file.subarray(at, end))
    // A program that crops a screenshot may leave the rest of the old file behind.
    if (hasBytes(file, at + 4, 'IEND')) break
    at = end
  }
  const orientation = orientationOf(file)
  const sum = exifChunkSums[orientation - 2]
  if (sum !== undefined)
    kept.splice(2, 0, fromLatin1(`\0\0\0\x1aeXIf${exifWith(orientation)}`), Uint8Array.fromHex(sum))
  return concatBytes(kept)
}

/** Of the extensions, those for a frame's timing and for repeating are needed. */
function bareGif(file: Uint8Array): Uint8Array {
  const paletteBytes = (flags = 0): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0)
  let at = 13 + paletteBytes(file[10])
  const kept = [file.subarray(0, at)]
  while (hasBytes(file, at, ',') || hasBytes(file, at, '!')) {
    const isFrame = hasBytes(file, at, ',')
    let end = isFrame ? at + 11 + paletteBytes(file[at + 9]) : at + 2
    while (file[end]) end += 1 + (file[end] ?? 0)
    if (isFrame || hasBytes(file, at, '!\xf9') || hasBytes(file, at, '!\xff\x0bNETSCAPE2.0'))
      kept.push(file.subarray(at, end + 1))
    at = end + 1
  }
  return concatBytes([...kept, fromLatin1(';')])
}

const neededWebpChunks = ['VP8 ', 'VP8L', 'VP8X', 'ALPH', 'ANIM', 'ANMF', 'ICCP']

/** The chunks keep their room, so that no size and no flag changes. */
function bareWebp(file: Uint8Array): Uint8Array {
  const bare = Uint8Array.from(file.subarray(0, 8 + viewOf(file).getUint32(4, true)))
  for (let at = 12; at + 8 <= bare.length;) {
    const size = viewOf(bare).getUint32(at + 4, true)
    if (!neededWebpChunks.some((name) => hasBytes(bare, at, name))) {
      const data = bare.subarray(at + 8, at + 8 + size)
      const orientation = hasBytes(bare, at, 'EXIF') ? orientationIn(data) : uprightOrientation
      data.fill(0)
      if (orientation !== uprightOrientation)
        data.set(fromLatin1(exifWith(orientation)).subarray(0, data.length))
    }
    at += 8 + size + (size % 2)
  }
  return bare
}

/** Editors keep their own data in comments, in `metadata` and in attributes. Null also if it is not UTF-8. */
function bareSvg(file: Uint8Array): Uint8Array | null {
  const text = fromUtf8(file)
  const svg = text === null ? null : withBarePictures(text)
  if (svg === null || svg.includes('\0')) return null
  const usedIds = new Set(
    svg.match(/(?<=#)[^\s"'(){},;]+/g)?.flatMap((id) => [id, ...id.split(/[.:>[]/)]),
  )
  const usedAttributes = new Set(svg.match(/(?<=\[)data-[\w-]+/g))
  const isUnused = (name: string, value: string, tag: string): boolean =>
    name === 'id'
      ? !usedIds.has(value) && !svg.includes('[id')
      : /^(?:content$|data-|sodipodi:|inkscape:)/.test(name)
        ? !usedAttributes.has(name)
        : /^<a\s/.test(tag) && /(?:^|:)href$/.test(name)
  const bare = svg
    .replace(/<!--.*?-->|<(metadata|title|desc)\b[^<>]*(?<!\/)>.*?<\/\1>/gs, '')
    .replace(/<[a-z][^<>]*>/gi, (tag) =>
      tag.replace(/\s([\w:-]+)=(?:"([^"]*)"|'([^']*)')/g, (attribute, name, value, other) =>
        isUnused(name, value ?? other, tag) ? '' : attribute,
      ),
    )
  return toUtf8(bare)
}

/** An SVG holds its photos whole, as addresses. Null: one of them would keep its metadata. */
export function withBarePictures(svg: string): string | null {
  let isBare = true
  const changed = svg.replace(/data:image\/[\w.+-]+;base64,[^"')<]*/gi, (address) => {
    const { bytes, type } = dataIn(address.replace(/&#\w+;/g, ''))
    const bare = withoutMetadata(bytes, type)
    isBare &&= bare !== null
    return bare === null ? '' : dataUrlOf({ bytes: bare, type })
  })
  return isBare ? changed : null
}
