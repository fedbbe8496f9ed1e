/** Removes what a picture's file says beside the picture: where and by whom it was taken, its captions, or the scene that it was drawn from. */
import { concatBytes, viewOf } from '../../../src-shared/basics/bytes.ts'
import { hasBytes, orientationOf, uprightOrientation } from '../../../src-shared/files/exif.ts'

/** The picture looks the same afterwards. Formats other than JPEG, PNG, WebP and SVG stay as they are. */
export function withoutMetadata(file: Uint8Array, type: string): Uint8Array {
  if (hasBytes(file, 0, '\xff\xd8\xff')) return bareJpeg(file)
  if (hasBytes(file, 0, '\x89PNG')) return barePng(file)
  if (hasBytes(file, 0, 'RIFF') && hasBytes(file, 8, 'WEBP')) return bareWebp(file)
  return type === 'image/svg+xml' ? bareSvg(file) : file
}

/** Of the segments for applications, those of JFIF, the color profile and Adobe's color transform are needed. */
function bareJpeg(file: Uint8Array): Uint8Array {
  const startOfScan = 0xda
  const kept = [file.subarray(0, 2)]
  let at = 2
  while (at + 4 <= file.length && file[at] === 0xff && file[at + 1] !== startOfScan) {
    const marker = file[at + 1] ?? 0
    const end = marker === 0xff ? at + 1 : at + 2 + viewOf(file).getUint16(at + 2)
    if (marker < 0xe1 || marker === 0xe2 || marker === 0xee) kept.push(file.subarray(at, end))
    at = end
  }
  const orientation = orientationOf(file)
  if (orientation !== uprightOrientation) kept.splice(1, 0, exifSegment(orientation))
  return concatBytes([...kept, file.subarray(at)])
}

function exifSegment(orientation: number): Uint8Array {
  const header = '\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08'
  const directory = `\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0`
  return Uint8Array.from(header + directory, (each) => each.charCodeAt(0))
}

function barePng(file: Uint8Array): Uint8Array {
  const dropped = ['tEXt', 'zTXt', 'iTXt', 'tIME']
  if (orientationOf(file) === uprightOrientation) dropped.push('eXIf')
  const kept = [file.subarray(0, 8)]
  for (let at = 8; at + 12 <= file.length;) {
    const end = at + 12 + viewOf(file).getUint32(at)
    if (!dropped.some((name) => hasBytes(file, at + 4, name))) kept.push(file.subarray(at, end))
    // A program that crops a screenshot may leave the rest of the old file behind.
    if (hasBytes(file, at + 4, 'IEND')) break
    at = end
  }
  return concatBytes(kept)
}

/** The chunks keep their room, so that no size and no flag changes. */
function bareWebp(file: Uint8Array): Uint8Array {
  const bare = Uint8Array.from(file)
  for (let at = 12; at + 8 <= bare.length;) {
    const size = viewOf(bare).getUint32(at + 4, true)
    if (hasBytes(bare, at, 'EXIF') || hasBytes(bare, at, 'XMP '))
      bare.fill(0, at + 8, at + 8 + size)
    at += 8 + size + (size % 2)
  }
  return bare
}

/** Editors keep their own data in comments, in `metadata` and in attributes. An SVG that is not UTF-8 stays as it is. */
function bareSvg(file: Uint8Array): Uint8Array {
  const svg = new TextDecoder().decode(file)
  if (svg.includes('\ufffd')) return file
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
  return new TextEncoder().encode(bare)
}
