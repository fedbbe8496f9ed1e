import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { orientationIn, orientationOf } from '../../../src-shared/files/exif.ts'
import { keepsMetadata, withoutMetadata } from '../../../src-shared/files/picture-metadata.ts'
import { pngChunk, samplePicture, withOrientation } from '../../support/sample-pictures.ts'
import { cases } from '../../support/volume.ts'

const bare = (file: string, type = '') =>
  Buffer.from(withoutMetadata(Buffer.from(file, 'latin1'), type)).toString('latin1')
const byte = String.fromCharCode

test('a JPEG keeps its colors and its orientation, and loses the rest of what it says', () => {
  const segment = (marker: number, data: string) => `\xff${byte(marker, 0, data.length + 2)}${data}`
  const turned = 'Exif\0\0II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0Home'
  const needed = segment(0xe0, 'JFIF') + segment(0xe2, 'ICC') + segment(0xdb, 'table')
  const said = segment(0xed, 'Caption') + segment(0xfe, 'Comment')
  const scan = '\xff\xda\0\x02pixels\xff\xd9'
  expect(bare(`\xff\xd8${said}${needed}${scan}`)).toBe(`\xff\xd8${needed}${scan}`)
  const photo = bare(`\xff\xd8${segment(0xe1, turned)}${needed}${scan}`)
  expect(photo).not.toContain('Home')
  expect(photo.endsWith(needed + scan)).toBe(true)
  expect(orientationOf(Buffer.from(photo, 'latin1'))).toBe(6)
})

test('a PNG loses its texts, and what follows its end', () => {
  const chunk = (name: string, data: string) => `\0\0\0${byte(data.length)}${name}${data}crc.`
  const start = `\x89PNG\r\n\x1a\n${chunk('IHDR', 'size')}`
  const end = chunk('IDAT', 'pixels') + chunk('IEND', '')
  const file =
    start + chunk('tEXt', 'scene') + chunk('iTXt', 'author') + end + chunk('IDAT', 'cropped')
  expect(bare(file)).toBe(start + end)
})

test('a WebP keeps its size, and its file is not changed in place', () => {
  const webp = (exif: string) => `RIFFsizeWEBPVP8 \x01\0\0\0p\0EXIF\x04\0\0\0${exif}`
  const file = Buffer.from(webp('Home'), 'latin1')
  expect(Buffer.from(withoutMetadata(file, '')).toString('latin1')).toBe(webp('\0\0\0\0'))
  expect(file.toString('latin1')).toBe(webp('Home'))
})

test('an SVG keeps what it draws with, and loses its editor’s data and its links', () => {
  const drawn =
    '<style>#box .a,[data-look]{fill:red}</style><use href="#arrow"/><path id="arrow" data-look="a"/>'
  const svg = `<svg id="box" content="scene"><!-- scene --><metadata>scene</metadata>${drawn}<a href="Diary"><text id="name" data-id='name'>id="x"</text></a></svg>`
  expect(bare(svg, 'image/svg+xml')).toBe(`<svg id="box">${drawn}<a><text>id="x"</text></a></svg>`)
})

const latin1 = (name) => samplePicture(name).toString('latin1')

test('a JPEG loses what stands between its scans and after its end', () => {
  const scan = '\xff\xda\0\x02pix\xff\0els\xff\xd0more'
  const appended = '\xff\xd8\xff\xe1\0\x0cExif\0\0Home\xff\xd9film'
  const file = `\xff\xd8\xff\xe2\0\x09MPF\0Ada${scan}\xff\xfe\0\x05Ada${scan}\xff\xd9${appended}`
  expect(bare(file)).toBe(`\xff\xd8${scan}${scan}\xff\xd9`)
  expect(bare(bare(latin1('meadow.jpg')) + appended)).toBe(bare(latin1('meadow.jpg')))
})

test('whatever a camera adds to a photo, the same pixels and orientation remain, and nothing else', async () => {
  const plain = Buffer.from(bare(latin1('meadow.jpg')), 'latin1')
  const segment = fc
    .tuple(fc.constantFrom(0xe1, 0xe2, 0xeb, 0xed, 0xfe), fc.uint8Array({ maxLength: 200 }))
    .map(([marker, data]) => Buffer.of(0xff, marker, 0, data.length + 2, ...data))
  const turn = fc.integer({ min: 1, max: 8 })
  await fc.assert(
    fc.property(fc.array(segment), turn, fc.uint8Array(), (added, orientation, appended) => {
      const file = Buffer.concat([plain.subarray(0, 2), ...added, plain.subarray(2), appended])
      const cleaned = withoutMetadata(withOrientation(file, orientation, 'II'), '')
      const wanted = orientation === 1 ? plain : withOrientation(plain, orientation, 'MM')
      expect(wanted.equals(cleaned)).toBe(true)
    }),
    cases(100),
  )
})

test('a GIF keeps its frames and their repetition, and loses comments, XMP data and what follows its end', () => {
  const file = latin1('signed.gif')
  const plain = file.replaceAll('!\xfe\rSECRETcomment\0', '')
  expect([plain === file, plain.includes('NETSCAPE2.0')]).toEqual([false, true])
  // XMP data is not cut into blocks. Its trailer leads any reader to its end.
  const trailer = `\x01${byte(...Array.from({ length: 256 }, (_, at) => 255 - at))}\0`
  const xmp = `!\xff\x0bXMP DataXMP<dc:creator>Ada</dc:creator>${trailer}`
  expect(bare(`${file.slice(0, -1)}${xmp};Home`)).toBe(plain)
})

test('a PNG loses the chunks of other programs, and one that is turned stays so', () => {
  const file = bare(latin1('receipt.png'))
  const withChunk = (name: string, data: string) =>
    file.slice(0, 33) +
    pngChunk(name, Buffer.from(data, 'latin1')).toString('latin1') +
    file.slice(33)
  expect(bare(withChunk('caBX', 'Ada'))).toBe(file)
  for (let orientation = 2; orientation <= 8; orientation++) {
    const only = `MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${byte(orientation)}\0\0\0\0\0\0`
    expect(bare(withChunk('eXIf', `${only}Home`))).toBe(withChunk('eXIf', only))
  }
})

test.each(['', 'Exif\0\0'])('a WebP that is turned stays so (%j)', (name) => {
  const exif = `${name}II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0Home`
  const start = `RIFFsizeWEBPVP8 \x01\0\0\0p\0EXIF${byte(exif.length)}\0\0\0`
  const file = bare(start + exif)
  expect(file).not.toContain('Home')
  expect(orientationIn(Buffer.from(file.slice(start.length), 'latin1'))).toBe(6)
})

test('an animated WebP stays as it is, without what follows its end', () => {
  const size = 8 + samplePicture('animated.webp').readUInt32LE(4)
  const file = latin1('animated.webp').slice(0, size)
  expect(bare(`${file}Home`)).toBe(file)
})

test('a photo in an SVG loses its metadata too', () => {
  const svg = (type: string, file: string) =>
    `<svg><image href="data:${type};base64,${btoa(file)}"/></svg>`
  const photo = bare(latin1('meadow.jpg'))
  expect(bare(svg('image/jpeg', `${photo}Home`), 'image/svg+xml')).toBe(svg('image/jpeg', photo))
  const withAvif = Buffer.from(svg('image/avif', latin1('signed.avif')))
  expect(withoutMetadata(withAvif, 'image/svg+xml')).toBeNull()
})

test.each([
  ['image/avif', samplePicture('signed.avif')],
  ['image/heic', Buffer.from('\0\0\0\x18ftypheicHome')],
  ['image/svg+xml', Buffer.from('<svg><!-- Zo\xeb --></svg>', 'latin1')],
])('a file of %s that cannot be cleaned is not passed on', (type, file) => {
  expect(withoutMetadata(file, type)).toBeNull()
})

test.each([
  ['a.heic', 'image/heic', true],
  ['misnamed.jpg', 'image/avif', true],
  ['scan.TIF', 'application/octet-stream', true],
  ['misnamed.heic', 'image/jpeg', false],
  ['a.gif', 'image/gif', false],
  ['a.csv', 'application/octet-stream', false],
])('whether the linked file %s of type %s would keep metadata', (path, type, expected) => {
  expect(keepsMetadata({ path, type })).toBe(expected)
})
