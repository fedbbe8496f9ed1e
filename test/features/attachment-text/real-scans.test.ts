/** Pictures and scans as they come: turned, tilted, flawed, in layers, and beside typed text. The real reader reads them. */
import { afterAll, describe, expect, test } from 'vitest'
import { type PdfLimits, pdfLimits } from '../../../src-main/features/attachment-text/limits.ts'
import { decode } from '../../../src-main/features/attachment-text/pictures/decoding.ts'
import type { GrayImage } from '../../../src-main/features/attachment-text/pictures/gray-image.ts'
import { levelled } from '../../../src-main/features/attachment-text/pictures/sheet.ts'
import { loadTesseract } from '../../../src-main/features/attachment-text/pictures/tesseract.ts'
import { PdfReader, type Recognition } from '../../../src-main/features/attachment-text/reader.ts'
import { page, pdfOfObjects, stream } from '../../e2e/support/handmade-pdfs.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { startReader } from '../../support/built-reader.ts'
import { samplePicture, withOrientation } from '../../support/sample-pictures.ts'
import { bmp, png, transparentGif, withFlawedScanHeader } from './picture-files.ts'

const receipt = decode(
  await loadTesseract('eng'),
  samplePicture('receipt.png'),
  Infinity,
) as GrayImage
const line = 'Two loaves of rye bread'

function readerWith(recognition?: Recognition, limits: Partial<PdfLimits> = {}) {
  const ports = { clock: new ManualClock(), startProcess: startReader, warn: () => {} }
  const reader = new PdfReader({ ...ports, limits: { ...pdfLimits, ...limits } })
  afterAll(() => reader.endIdleProcess())
  return async (bytes: Buffer) => {
    const texts: string[] = []
    const { signal } = new AbortController()
    const { reason } = await reader.read(bytes, (text) => texts.push(text), signal, recognition)
    return { reason, texts }
  }
}

const hasLine = { reason: null, texts: [expect.stringContaining(line)] }

describe('a picture', () => {
  const pixelsMax = 100_000
  const read = readerWith({ languages: 'eng', isPicture: true }, { pixelsMax })

  test.each([15, -15, 35, 90, -90, 180, 200])(
    'is read when turned by %i degrees',
    async (degrees) => {
      expect(await read(png(levelled(receipt, degrees)))).toEqual(hasLine)
    },
  )

  test.each([30, 90, 180])('of one line is read when turned by %i degrees', async (degrees) => {
    const pixels = receipt.pixels.subarray(38 * receipt.width, 68 * receipt.width)
    const oneLine = { ...receipt, height: 30, pixels }
    expect(await read(png(levelled(oneLine, degrees)))).toEqual({ reason: null, texts: [line] })
  })

  test('is read in spite of a flaw in its JPEG, and turned by its Exif data', async () => {
    const photo = withOrientation(withFlawedScanHeader(samplePicture('sideways.jpg')), 6, 'II')
    expect(await read(photo)).toEqual({
      reason: null,
      texts: [expect.stringContaining('nach Norden')],
    })
  })

  const grays = (count: number) =>
    Array.from({ length: count }, (_, at) => ((at * 255) / (count - 1)) * 0x010101)
  const padded = (bytes: number[], unit: number) => [
    ...bytes,
    ...Array(-bytes.length & (unit - 1)).fill(0),
  ]
  const ground = (gray: number) => Number(gray >= 128)
  const files = {
    'a BMP of 32 bits': bmp(receipt, [32, 0], [], (row) =>
      row.flatMap((gray) => [gray, gray, gray, 0]),
    ),
    'a BMP of 16 bits with masks': bmp(receipt, [16, 3], [0xf800, 0x7e0, 0x1f], (row) =>
      padded(
        row.flatMap((gray) => [255 * ground(gray), 255 * ground(gray)]),
        4,
      ),
    ),
    'a compressed BMP of 8 bits': bmp(receipt, [8, 1], grays(256), (row) => [
      ...padded([0, 101, ...row.slice(0, 101)], 2),
      ...row.slice(101).flatMap((gray) => [1, gray]),
      ...[0, 0],
    ]),
    'a compressed BMP of 4 bits': bmp(receipt, [4, 2], grays(16), (row) => [
      ...row.flatMap((gray) => [1, gray]),
      0,
      0,
    ]),
    'an animated WebP': samplePicture('animated.webp'),
    'a transparent GIF': transparentGif(receipt),
    'a gray PNG with a transparent gray': png(receipt, 0, (gray) => [ground(gray)], [1]),
    'a gray PNG with alpha': png(receipt, 4, (gray) => [0, 255 - gray]),
    'a PNG with a transparent color': png(receipt, 2, (gray) => [0, 0, ground(gray)], [0, 0, 1]),
  }

  test.each(Object.entries(files))('is read from %s', async (_name, file) => {
    expect(await read(file)).toEqual(hasLine)
  })

  test('is damaged if its BMP is cut off, and too large above the limit', async () => {
    const blank = (width: number) =>
      bmp({ width, height: 1, pixels: new Uint8Array(0) }, [8, 1], [], () => [0, 1])
    expect((await read(blank(pixelsMax))).reason).toBeNull()
    expect((await read(blank(pixelsMax + 1))).reason).toBe('too-large')
    expect((await read(files['a BMP of 32 bits'].subarray(0, 600))).reason).toBe('damaged')
  })
})

function picture(
  { width, height, pixels }: GrayImage,
  entries = '/ColorSpace /DeviceGray /BitsPerComponent 8',
): string {
  return stream(
    Buffer.from(pixels).toString('latin1'),
    `/Subtype /Image /Width ${width} /Height ${height} ${entries}`,
  )
}

/** A mask, which paints the letters. */
function stencilOf({ width, height, pixels }: GrayImage): string {
  const rowBytes = Math.ceil(width / 8)
  const bits = new Uint8Array(rowBytes * height)
  for (const [at, gray] of pixels.entries())
    if (gray >= 128)
      bits[Math.floor(at / width) * rowBytes + ((at % width) >> 3)] |= 128 >> ((at % width) & 7)
  return picture({ width, height, pixels: bits }, '/ImageMask true')
}

const plain = (gray: number): GrayImage => ({ ...receipt, pixels: receipt.pixels.map(() => gray) })
const pictures = {
  Alpha: picture({ ...receipt, pixels: receipt.pixels.map((gray) => 255 - gray) }),
  Scan: picture(receipt),
  Turned: picture(levelled(receipt, 180)),
  Dark: picture(plain(10)),
  Light: picture(plain(240)),
  White: picture(plain(255), '/ColorSpace /DeviceGray /BitsPerComponent 8 /SMask 3 0 R'),
  Stencil: stencilOf(receipt),
  Broken: picture(plain(0), '/ColorSpace /DeviceGray /BitsPerComponent 8 /Filter /DCTDecode'),
}

/** A page for each content. */
function pdfWith(...contents: string[]): Buffer {
  const names = Object.keys(pictures).map((name, at) => `/${name} ${3 + at} 0 R`)
  const first = 3 + names.length
  const resources = `/Font << /F1 << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >> /XObject << ${names.join(' ')} >>
    /ExtGState << /Multiply << /BM /Multiply >> /Faint << /ca 0.2 >> >>`
  const kids = contents.map((_, at) => `${first + 2 * at} 0 R`).join(' ')
  return pdfOfObjects([
    '<< /Type /Catalog /Pages 2 0 R >>',
    `<< /Type /Pages /Kids [${kids}] /Count ${contents.length} >>`,
    ...Object.values(pictures),
    ...contents.flatMap((content, at) => [
      page(first + 2 * at + 1, '', resources),
      stream(content),
    ]),
  ])
}

const paint = (name: keyof typeof pictures): string => `q 595 0 0 260 0 500 cm /${name} Do Q `
const type = (text: string): string => `BT /F1 11 Tf 56 510 Td (${text}) Tj ET `
const stamp = 'Scanned with a phone'
const stamped = paint('Scan') + type(stamp)

describe('a PDF', () => {
  const readTyped = readerWith()
  const read = readerWith({ languages: 'eng', isPicture: false }, { scannedPagesMax: 2 })
  const both = expect.stringMatching(`^${stamp} .*${line}`)

  test('with a typed line on a scanned page is a scan, and gets both texts', async () => {
    expect(await readTyped(pdfWith(stamped))).toEqual({ reason: 'scanned', texts: [stamp] })
    expect(await read(pdfWith(stamped))).toEqual({ reason: null, texts: [both] })
  })

  test('is a scan for one scanned page, and not for a logo or a blank page', async () => {
    const logo = `q 120 0 0 50 400 760 cm /Scan Do Q ${type('Rent')}`
    expect(await readTyped(pdfWith(logo, ''))).toEqual({ reason: null, texts: ['Rent', ''] })
    const mixed = pdfWith(logo, '', paint('Scan'))
    expect((await readTyped(mixed)).reason).toBe('scanned')
    expect(await read(mixed)).toEqual({ reason: null, texts: ['Rent', '', ...hasLine.texts] })
  })

  test('keeps its typed words past the last page that is recognized', async () => {
    expect(await read(pdfWith(type('Rent'), stamped, stamped, stamped, type('Deposit')))).toEqual({
      reason: 'too-large',
      texts: ['Rent', both, both, stamp, 'Deposit'],
    })
  })

  test('keeps its typed words if a picture is damaged', async () => {
    const broken = paint('Broken') + type('Rent')
    expect(await read(pdfWith(broken, stamped))).toEqual({
      reason: 'scanned',
      texts: ['Rent', both],
    })
  })

  test.each([
    ['a scan that is upside down', paint('Turned')],
    ['a screenshot on a dark photo', paint('Dark') + paint('Scan')],
    ['white letters with transparency on a photo', paint('Dark') + paint('White')],
    ['white letters with transparency on a dark shape', `0 500 595 260 re f ${paint('White')}`],
    ['a white stencil on a photo', `${paint('Dark')} 1 g ${paint('Stencil')}`],
    ['a black stencil on paper', paint('Light') + paint('Stencil')],
    ['a scan under a picture that multiplies', `${paint('Scan')} /Multiply gs ${paint('Light')}`],
    ['a scan under a faint picture', `${paint('Scan')} /Faint gs ${paint('Light')}`],
    ['a scan under a clipped picture', `${paint('Scan')} 0 500 595 9 re W n ${paint('Light')}`],
  ])('is read from %s', async (_name, content) => {
    expect(await read(pdfWith(content))).toEqual(hasLine)
  })

  test('has no words in a picture that another one hides', async () => {
    expect((await read(pdfWith(paint('Scan') + paint('Light')))).texts).toEqual([''])
  })
})
