/** Reading PDFs in real processes, and each limit. */
import { afterAll, expect, test, vi } from 'vitest'
import { chunkBytesMax } from '../../../src-main/core/subprocess/child.ts'
import { startNodeProcess } from '../../../src-main/core/subprocess/parent.ts'
import { type PdfLimits, pdfLimits } from '../../../src-main/features/attachment-text/limits.ts'
import { PdfReader, type ReaderPorts } from '../../../src-main/features/attachment-text/reader.ts'
import { readingsOf } from '../../../src-shared/files/page-text.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { startReader } from '../../support/built-reader.ts'
import { pdfOf, samplePdf } from '../../support/sample-pdfs.ts'
import { bomb, positioned } from './support.ts'

const readers: PdfReader[] = []
afterAll(() => {
  for (const reader of readers) reader.endIdleProcess()
})

function readerWith(limits: Partial<PdfLimits> = {}, ports: Partial<ReaderPorts> = {}) {
  const warn = (line: string) => expect.unreachable(line)
  const reader = new PdfReader({
    clock: new ManualClock(),
    limits: { ...pdfLimits, ...limits },
    startProcess: startReader,
    warn,
    ...ports,
  })
  readers.push(reader)
  return async (bytes: Uint8Array, onPage: () => void = () => undefined) => {
    const texts: string[] = []
    const take = (text: string): void => {
      texts.push(readingsOf(text)[0] ?? '')
      onPage()
    }
    const reading = await reader.read(new Uint8Array(bytes), take, new AbortController().signal)
    return { ...reading, texts }
  }
}

/** From the source, also in a suite. */
const read = readerWith({}, { startProcess: startNodeProcess })
const mebibyte = 2 ** 20

test.each(['chromium', 'ghostscript', 'restricted'] as const)(
  '%s: ligatures, columns and broken words come out as they are read',
  async (name) => {
    const { texts, reason } = await read(samplePdf(name))
    expect(reason).toBeNull()
    expect(texts[0]).toContain('certificate affirms a flawless workflow')
    expect(texts[1]).toContain(
      'keeps the path clear of leaves until the landlord returns in spring',
    )
    expect(texts[1]).toContain('the full responsibility for the well-known lighthouse.')
  },
)

test('columns that are drawn line by line are taken apart, and a table is read by rows', async () => {
  const across = (rows: string[][]) =>
    positioned(
      rows.flatMap((row, y) => row.map((text, x) => [56 + 250 * x, 780 - 14 * y, text] as const)),
    )
  const prose = [
    ['The tenant waters the garden', 'The landlord paints the shed'],
    ['every week and keeps the path', 'in spring and then repairs the'],
    ['clear of leaves in autumn.', 'fence along the old road.'],
  ]
  const table = [
    ['Rent', '900'],
    ['Heating', '80'],
    ['Water', '25'],
  ]
  expect((await read(pdfOf([across(prose), across(table)]))).texts).toEqual([
    [0, 1].flatMap((x) => prose.map((row) => row[x])).join(' '),
    'Rent 900 Heating 80 Water 25',
  ])
})

test('the values of a form and comments are read, and a scan with a comment is still a scan', async () => {
  const annotations = [
    '/Subtype /Widget /FT /Tx /T (name) /V (Fitzwilliam)',
    '/Subtype /Widget /FT /Tx /T (pin) /Ff 8192 /V (secret)',
    '/Subtype /Widget /FT /Btn /T (married) /V /Off',
    '/Subtype /Text /Contents (Ask the notary)',
  ]
    .map((entries, at) => `<< /Rect [56 ${700 - 30 * at} 250 ${724 - 30 * at}] ${entries} >>`)
    .join(' ')
  const form = pdfOf([{ ...positioned([[56, 780, 'Name:']]), annotations }])
  const text = 'Name: Fitzwilliam Ask the notary'
  expect(await read(form)).toMatchObject({ texts: [text], reason: null })
  expect(await read(pdfOf([{ ...positioned([]), annotations }]))).toMatchObject({
    reason: 'scanned',
  })
  expect(await readerWith({ pageLengthMax: 9 })(form)).toMatchObject({
    texts: ['Name: Fitz'],
    reason: 'too-large',
  })
})

test('an unreadable file names its reason, and the process serves the next one', async () => {
  expect(await read(samplePdf('encrypted'))).toMatchObject({ reason: 'encrypted', texts: [] })
  for (const bytes of [samplePdf('damaged'), Buffer.from('%PDF-1.4\n'), Buffer.alloc(0)])
    expect(await read(bytes)).toMatchObject({ reason: 'damaged', texts: [] })
  expect(await read(pdfOf(['Plums']))).toEqual({ pages: 1, reason: null, texts: ['Plums'] })
})

test('a script in a PDF does not run', async () => {
  const script = '/OpenAction << /S /JavaScript /JS (for(;;);) >>'
  expect(await read(pdfOf(['Plums'], script))).toMatchObject({ reason: null, texts: ['Plums'] })
})

test('pages and text are read up to their limits, and what is beyond makes the file too large', async () => {
  const limited = readerWith({ pagesMax: 3, pageLengthMax: 8, textLengthMax: 16 })
  const cases = [
    [['a', 'b', 'c'], ['a', 'b', 'c'], null],
    [['a', 'b', 'c', 'd'], ['a', 'b', 'c'], 'too-large'],
    [['12345678', '12345678'], ['12345678', '12345678'], null],
    [['123456789', 'next'], ['12345678', 'next'], 'too-large'],
    [['12345678', '12345678', 'x'], ['12345678', '12345678'], 'too-large'],
  ] as const
  for (const [pages, texts, reason] of cases)
    expect(await limited(pdfOf(pages))).toMatchObject({ texts, reason })
})

test('[P11] a page that exhausts the buffers or the heap ends its process; earlier pages and other files are read', async () => {
  const limited = readerWith({ memoryBytesMax: 96 * mebibyte, streamBytesMax: 256 * mebibyte })
  const manyArrays = bomb(12 * mebibyte, '[]', '[', '] TJ')
  expect(await limited(pdfOf(['First', bomb(mebibyte)]))).toMatchObject({ reason: null })
  for (const page of [bomb(192 * mebibyte), manyArrays])
    expect(await limited(pdfOf(['First', page]))).toEqual({
      pages: 2,
      reason: 'too-large',
      wasKilled: true,
      texts: ['First'],
    })
  expect((await limited(pdfOf(['Plums']))).texts).toEqual(['Plums'])
})

test.each([
  ['one step', { stepMsMax: 100 }, 100],
  ['the file', { stepMsMax: 100, totalMsMax: 50 }, 50],
] as const)('[P11] reading ends when %s has used up its time', async (_, limits, ms) => {
  const clock = new ManualClock()
  const limited = readerWith(limits, { clock })
  const pdf = pdfOf(['First', bomb(mebibyte, 'q Q ')])
  const reading = await limited(pdf, () => queueMicrotask(() => clock.advance(ms)))
  expect(reading).toEqual({ pages: 2, reason: 'too-slow', texts: ['First'] })
  expect(await limited(pdfOf(['Plums']))).toMatchObject({ reason: null, texts: ['Plums'] })
})

test('[P11] a stream is inflated up to its limit', async () => {
  const limited = readerWith({ streamBytesMax: mebibyte })
  expect(await limited(pdfOf(['First', bomb(mebibyte)]))).toMatchObject({ reason: null })
  expect(await limited(pdfOf(['First', bomb(mebibyte + 1)]))).toEqual({
    pages: 2,
    reason: 'too-large',
    texts: ['First'],
  })
})

test('a file arrives whole at the edge of a chunk', async () => {
  const padded = (spaces: number) => pdfOf([{ stream: Buffer.alloc(spaces, ' ') }, 'Last'])
  const spaces = 2 * chunkBytesMax - padded(chunkBytesMax).length
  for (const extra of [0, 1]) {
    const pdf = padded(spaces + extra)
    expect(pdf.length).toBe(chunkBytesMax + extra)
    expect(await read(pdf)).toEqual({ pages: 2, reason: null, texts: ['', 'Last'] })
  }
})

test('a process serves further files until one leaves it large', async () => {
  const startProcess = vi.fn(startReader)
  const limited = readerWith({ memoryBytesMax: 256 * mebibyte }, { startProcess })
  const small = pdfOf(['Plums'])
  const large = pdfOf([{ stream: Buffer.alloc(80 * mebibyte, '%') }])
  const starts: number[] = []
  for (const pdf of [small, small, large, small]) {
    expect(await limited(pdf)).toMatchObject({ reason: null })
    starts.push(startProcess.mock.calls.length)
  }
  expect(starts).toEqual([1, 1, 1, 2])
})

test('a process that cannot start is logged, and not blamed on the file', async () => {
  const warn = vi.fn()
  const startProcess = (_file, args, events) => startNodeProcess('gone.js', args, events)
  const reading = await readerWith({}, { startProcess, warn })(pdfOf(['Plums']))
  expect(reading).toEqual({ pages: 0, reason: 'failed', texts: [] })
  expect(warn.mock.calls).toEqual([['the reader failed: its process did not start']])
})
