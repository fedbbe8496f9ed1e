import { expect, test } from 'vitest'
import { withoutMetadata } from '../../../src-renderer/features/share/picture-metadata.ts'
import { orientationOf } from '../../../src-shared/files/exif.ts'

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
