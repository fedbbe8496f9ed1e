/** The reader as a real process: its limits, and what an import gives when it is ended [I45]. */
import { afterEach, expect, test, vi } from 'vitest'
import { type StartProcess, startNodeProcess } from '../../../src-main/core/subprocess/parent.ts'
import { DiskScratch } from '../../../src-main/features/import/containers/scratch.ts'
import { readerLimits, wordParagraphsMax } from '../../../src-main/features/import/limits.ts'
import { ExportReader } from '../../../src-main/features/import/reader/export-reader.ts'
import type { ReaderMessage } from '../../../src-main/features/import/reader/messages.ts'
import {
  type ReaderOptions,
  ReaderProcess,
} from '../../../src-main/features/import/reader/reader-process.ts'
import { Household, value } from '../../app/support/devices.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { enexNote, enexOf, enexResource, md5, notesOn, wordDocument, zipOf } from './exports.ts'

const household = new Household()
afterEach(async () => {
  vi.restoreAllMocks()
  vi.useRealTimers()
  await household.close()
})

const options = { isConfirmed: true, language: 'en', encoding: null, codePage: null }
const tooMuchMemory = 'Reading it takes more than 1,024 MiB of memory. Split it into smaller files.'

async function opened(path: string, data: string | Uint8Array, reading: ReaderOptions) {
  const scratch = new DiskScratch(new WatchedDisk(), 'scratch')
  await scratch.append(Buffer.from(data))
  const reader = new ExportReader(scratch, reading)
  const file = { path, start: 0, end: scratch.size }
  const { items } = value(await reader.open({ kind: 'file', source: '', file }, options))
  const read = async (): Promise<string[]> => {
    const lines: string[] = []
    for await (const item of items(true)) {
      if (item.kind === 'note') lines.push(`note ${item.note.path}`)
      else if (item.kind === 'text') lines.push(`text ${item.path}`)
      else if (item.kind === 'attachment') lines.push(`attachment ${item.file.path}`)
      else lines.push(`${item.kind} ${item.path}: ${item.reason}`)
    }
    return lines
  }
  return { read, close: () => reader.close() }
}

async function itemsOf(path: string, data: string | Uint8Array, reading: ReaderOptions = {}) {
  const { read, close } = await opened(path, data, reading)
  return read().finally(close)
}

/** Starts real readers. One that begins a step with such a path for the first time is heard no more, and `then` is called. */
function stoppingAt(paths: readonly string[], then: (kill: () => void) => void): StartProcess {
  const left = new Set(paths)
  return (file, args, events) => {
    let isStopped = false
    const child = startNodeProcess(file, args, {
      ended: events.ended,
      message: (given) => {
        if (isStopped) return
        events.message(given)
        const message = given as ReaderMessage
        if (message.kind !== 'response' || message.response.kind !== 'step') return
        isStopped = left.delete(message.response.path)
        if (isStopped) then(child.kill)
      },
    })
    return child
  }
}

const killedAt = (...paths: string[]) => stoppingAt(paths, (kill) => kill())

test('of files that are chosen together, one that takes too much memory is refused and the others are imported', async () => {
  const limits = { ...readerLimits, memoryBytesMax: 160 * 2 ** 20 }
  const device = await household.start('Laptop', undefined, { importing: { limits } })
  const { staged } = await device.transfer.importing()
  // One call of `JSON.parse` makes all these objects.
  const roam = `[{"title":"Big","edit-time":1,"children":[{"string":"a","uid":"b"}${',{}'.repeat(5e6)}]}]`
  const files = {
    'Before.docx': wordDocument(2),
    'Long.docx': wordDocument(wordParagraphsMax),
    'Longer.docx': wordDocument(wordParagraphsMax + 1),
    'Mixed.zip': zipOf({ 'roam.json': roam, 'Page.html': '<p>A page</p>', 'Plain.md': 'Plain' }),
  }
  const parts = Object.entries(files).map(([path, bytes]) => ({
    source: '',
    path,
    from: 0,
    bytes,
    isLast: true,
  }))
  value(await staged.add('window', 'run', true, parts))
  const preview = value(await staged.preview('window', 'run', options))
  const report = value(await staged.start('window', 'run'))
  const reason = 'Reading it takes more than 160 MiB of memory. Split it into smaller files.'
  expect(report.refused).toMatchObject([
    { path: 'Long.docx', reason },
    { path: 'Longer.docx', reason: expect.stringContaining('more than 50,000 paragraphs') },
    { path: 'roam.json', reason },
  ])
  expect(preview).toMatchObject({ notes: 3, refused: report.refused })
  expect((await notesOn(device)).map(({ title }) => title)).toEqual(['Before', 'Page', 'Plain'])
})

test('a step is refused at the time limit and not before, and the import does not wait for it again', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const timers = vi.spyOn(globalThis, 'setTimeout')
  const kills = vi.spyOn(ReaderProcess.prototype, 'kill')
  const killsSoFar: number[] = []
  const start = stoppingAt(['b.md'], async () => {
    // Other tests in this process may have left timers, so the reader's is known by its length.
    timers.mockClear()
    kills.mockClear()
    do await new Promise(setImmediate)
    while (!timers.mock.calls.some(([, ms]) => ms === readerLimits.stepMsMax))
    const forTime = () => kills.mock.calls.filter(([failure]) => failure?.reason === 'time').length
    vi.advanceTimersByTime(readerLimits.stepMsMax - 1)
    killsSoFar.push(forTime())
    vi.advanceTimersByTime(1)
    killsSoFar.push(forTime())
  })
  const { read, close } = await opened('v.zip', zipOf({ 'b.md': 'B', 'c.md': 'C' }), { start })
  const expected = [
    'refused b.md: Reading it takes longer than 60 seconds. Split it into smaller files.',
    'text c.md',
  ]
  expect(await read()).toEqual(expected)
  expect(killsSoFar).toEqual([0, 1])
  expect(await read()).toEqual(expected)
  await close()
})

test('the notes around one that ends the reader come once each, with their attachments', async () => {
  const note = (title: string) =>
    enexNote(title, `<en-media hash="${md5(title)}"/>`, enexResource('a.png', title))
  const enex = enexOf(note('One'), note('Two'), note('Three'))
  const whole = await itemsOf('Trips.enex', enex)
  expect(whole).toHaveLength(6)
  expect(await itemsOf('Trips.enex', enex, { start: killedAt('Trips/Two.md') })).toEqual(
    whole.toSpliced(2, 2, `refused Trips/Two.md: ${tooMuchMemory}`),
  )
})

test('after the most refusals, the rest of the export is refused in one line', async () => {
  const zip = zipOf({ 'a.md': 'A', 'b.md': 'B', 'c.md': 'C', 'd.md': 'D' })
  const reading = { start: killedAt('a.md', 'c.md'), limits: { ...readerLimits, refusalsMax: 1 } }
  expect(await itemsOf('v.zip', zip, reading)).toEqual([
    `refused a.md: ${tooMuchMemory}`,
    'text b.md',
    `refused v.zip: ${tooMuchMemory} Only the first part was imported.`,
  ])
})

test('without a reader nothing is parsed, and the report says why', async () => {
  const start: StartProcess = (_file, args, events) => startNodeProcess('gone.js', args, events)
  expect(await itemsOf('Page.html', '<p>A page</p>', { start })).toEqual([
    'refused Page.html: Quire couldn’t start reading it. Restart Quire and try again.',
  ])
})
