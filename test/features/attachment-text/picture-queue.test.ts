/** Which picture is read when. The test plays the reader's process, and a file's bytes are its name. */
import { afterEach, expect, test } from 'vitest'
import type { StartProcess } from '../../../src-main/core/subprocess/parent.ts'
import {
  AttachmentTexts,
  changeDelayMs,
} from '../../../src-main/features/attachment-text/attachment-texts.ts'
import { pdfLimits } from '../../../src-main/features/attachment-text/limits.ts'
import type { Report, Request } from '../../../src-main/features/attachment-text/read-pages.ts'
import { attemptsMax, overtakeMs } from '../../../src-main/features/attachment-text/text-cache.ts'
import { textDir, textFileOf } from '../../../src-main/features/attachment-text/text-dir.ts'
import type { PictureLanguage } from '../../../src-shared/files/picture-text.ts'
import type { UnreadReason } from '../../../src-shared/ipc/files.ts'
import { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import { until } from '../../app/support/devices.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { hashOf } from './support.ts'

const opened: AttachmentTexts[] = []
afterEach(() => Promise.all(opened.splice(0).map((pdfs) => pdfs.close())))

const hashOfName = (name: string): string => hashOf(Buffer.from(name))

interface Reading {
  /** "NAME LANGUAGES". */
  readonly what: string
  report(report: Report): void
}

/** `names`: the oldest first. */
function setUp(names: string[], languages: PictureLanguage[], disk = new WatchedDisk()) {
  const clock = new ManualClock()
  const pictures = { languages, isPaused: false }
  const readings = new Set<Reading>()
  const startProcess: StartProcess = (_file, [, , chosen = 'plain'], { message: report }) => {
    let reading: Reading
    const onRequest = (request: Request): void => {
      if (request.kind === 'file') return report({ kind: 'chunk-wanted', from: 0, to: 100 })
      reading = { what: `${Buffer.from(request.bytes)} ${chosen}`, report }
      readings.add(reading)
    }
    return {
      send: (request) => queueMicrotask(() => onRequest(request as Request)),
      kill: () => void readings.delete(reading),
    }
  }
  const records = () =>
    names.map((path, at) => ({
      source: '',
      path,
      type: path.endsWith('.pdf') ? 'application/pdf' : 'image/png',
      state: 'active',
      hash: hashOfName(path),
      size: path.length,
      at: `2027-01-1${at}`,
    }))
  const pdfs = new AttachmentTexts({
    disk,
    clock,
    pictures,
    startProcess,
    log: { warn: () => {} },
    changed: () => {},
    contents: {
      hashes: async () => ({ has: () => true }),
      read: async () => new Uint8Array(0),
      stream: (hash: string) => [
        Buffer.from(names.find((each) => hashOfName(each) === hash) ?? ''),
      ],
    },
    attachments: { records, links: { scanChanged: () => true } },
  } as never)
  opened.push(pdfs)
  pdfs.start()
  const current = () => [...readings].map(({ what }) => what)
  const isReading = (...expected: string[]) =>
    until(`reading ${expected}`, async () => {
      await pdfs.pictureStatus()
      return current().join() === expected.join()
    })
  /** Waits for this reading, and ends it with a page of this text. */
  const answer = async (
    what: string,
    text: string,
    reason: UnreadReason | null = null,
  ): Promise<void> => {
    await until(what, async () => (await pdfs.pictureStatus()) && current().includes(what))
    const reading = [...readings].find((each) => each.what === what) as Reading
    readings.delete(reading)
    reading.report({ kind: 'opened', pages: 1 })
    reading.report({ kind: 'page', text, words: text.match(/\w+/g) ?? [] })
    reading.report({ kind: 'end', reason, isReusable: true })
  }
  const change = (choice: Partial<typeof pictures>): void => {
    Object.assign(pictures, choice)
    pdfs.filesChanged()
  }
  const find = async (word: string, withPictures = true) => {
    const terms = new Set([new SearchTerm(word)])
    const query = { terms, wanted: terms, isNamed: () => false, slice: () => null }
    const files = await pdfs.forSearch(0, withPictures)
    return [...((await files?.find({ ...query, isInTime: () => true }))?.keys() ?? [])]
  }
  const hasLeft = (count: number) =>
    until(`${count} are left`, async () => (await pdfs.pictureStatus()).pending === count)
  const hasTexts = (count: number) =>
    until(`${count} texts`, async () => {
      clock.advance(changeDelayMs)
      return (await disk.names(textDir)).length === count
    })
  return { pdfs, disk, clock, readings, isReading, answer, change, find, hasLeft, hasTexts }
}

test('pictures are counted but not read until that is turned on', async () => {
  const { pdfs, change, answer, find, hasLeft } = setUp(['a.png'], [])
  expect(await pdfs.pictureStatus()).toMatchObject({ languages: [], total: 1, pending: 0 })
  expect(await pdfs.forSearch(0, true)).toBeNull()
  expect(await pdfs.textOfPicture(hashOfName('a.png'), 1_000)).toEqual({ kind: 'off' })
  change({ languages: ['eng'] })
  await answer('a.png eng', 'plums')
  await hasLeft(0)
  expect([await find('plums'), await find('plums', false)]).toEqual([['a.png'], []])
})

test('PDFs come first, then one picture at a time from the newest, and a new PDF overtakes', async () => {
  const names = ['lease.pdf', 'old.png', 'middle.png', 'new.png']
  const { pdfs, clock, isReading, answer } = setUp(names, ['eng'])
  await answer('lease.pdf plain', 'rent')
  await isReading('new.png eng')
  clock.advance(overtakeMs)
  expect((await pdfs.forSearch(60_000))?.unread()).toBe(0)
  names.push('bill.pdf')
  pdfs.filesChanged()
  await isReading('new.png eng', 'bill.pdf plain')
  await answer('bill.pdf plain', 'sum')
  await answer('new.png eng', '')
  await isReading('middle.png eng')
  expect(await pdfs.pictureStatus()).toMatchObject({ total: 3, pending: 2 })
})

test('the battery stops a reading without counting it, and a picture is still read on request', async () => {
  const { pdfs, change, isReading, answer, hasLeft } = setUp(['old.png', 'new.png'], ['eng'])
  for (let turn = 0; turn <= attemptsMax; turn++) {
    change({ isPaused: false })
    await isReading('new.png eng')
    change({ isPaused: true })
    await isReading()
  }
  await pdfs.forSearch(60_000, true)
  const text = pdfs.textOfPicture(hashOfName('old.png'), 60_000)
  await answer('old.png eng', 'plums\npears')
  expect(await text).toEqual({ kind: 'text', text: 'plums\npears' })
  expect(await pdfs.pictureStatus()).toMatchObject({ pending: 1, isPaused: true })
  change({ isPaused: false })
  await answer('new.png eng', '')
  await hasLeft(0)
})

test('other languages read all again, and the former text is found until then', async () => {
  const { change, isReading, answer, find, hasLeft } = setUp(['old.png', 'new.png'], ['eng'])
  await answer('new.png eng', 'plums')
  await answer('old.png eng', 'fahre')
  await hasLeft(0)
  change({ languages: ['deu'] })
  await isReading('new.png deu')
  expect(await find('fahre')).toEqual(['old.png'])
  change({ languages: ['eng', 'deu'] })
  await answer('new.png eng+deu', 'plums')
  await answer('old.png eng+deu', 'ferry')
  await hasLeft(0)
  expect([await find('fahre'), await find('ferry')]).toEqual([[], ['old.png']])
})

test('a scan is recognized once, also over a restart, and is marked again when that is off', async () => {
  const first = setUp(['scan.pdf'], ['eng'])
  await first.answer('scan.pdf plain', '')
  await first.answer('scan.pdf eng', 'deposit')
  await first.hasLeft(0)
  const { pdfs, change, answer, find } = setUp(['scan.pdf'], ['eng'], first.disk.afterKill())
  expect(await pdfs.pictureStatus()).toMatchObject({ total: 1, pending: 0 })
  expect(await find('deposit')).toEqual(['scan.pdf'])
  change({ languages: [] })
  await answer('scan.pdf plain', '')
  expect((await pdfs.forSearch(60_000))?.unsearchable()).toBe(1)
  expect(await find('deposit')).toEqual([])
  expect(await pdfs.pictureStatus()).toMatchObject({ total: 1, pending: 0 })
})

const stateOf = async (pdfs: AttachmentTexts, path: string) =>
  (await pdfs.addSearchability([{ path, hash: hashOfName(path) } as never]))[0].search

test('a scan with typed words is partly searchable until it is recognized', async () => {
  const { pdfs, change, answer, find, hasLeft } = setUp(['scan.pdf'], [])
  await answer('scan.pdf plain', 'phone', 'scanned')
  await pdfs.forSearch(60_000)
  expect(await stateOf(pdfs, 'scan.pdf')).toEqual({ state: 'partial', reason: 'scanned' })
  change({ languages: ['eng'] })
  await answer('scan.pdf eng', 'phone deposit')
  await hasLeft(0)
  expect(await stateOf(pdfs, 'scan.pdf')).toEqual({ state: 'searchable' })
  expect(await find('deposit')).toEqual(['scan.pdf'])
})

test('[P21] typed words are found during recognition, on battery, and after each kill', async () => {
  let device = setUp(['scan.pdf'], ['eng'])
  await device.answer('scan.pdf plain', 'phone', 'scanned')
  await device.isReading('scan.pdf eng')
  device.change({ isPaused: true })
  await device.isReading()
  expect(await device.find('phone')).toEqual(['scan.pdf'])
  device.change({ isPaused: false })
  for (let kill = 0; kill < attemptsMax; kill++) {
    await device.isReading('scan.pdf eng')
    expect(await device.find('phone')).toEqual(['scan.pdf'])
    device = setUp(['scan.pdf'], ['eng'], device.disk.afterKill())
  }
  await device.hasLeft(0)
  expect(await device.find('phone')).toEqual(['scan.pdf'])
  expect(await stateOf(device.pdfs, 'scan.pdf')).toEqual({ state: 'partial', reason: 'failed' })
})

test.each(['failed', 'damaged', 'too-slow', 'too-large'] as const)(
  '[P21] typed words outlast a recognition that ends as %s before their page',
  async (reason) => {
    const { pdfs, disk, readings, answer, isReading, find, hasLeft } = setUp(['scan.pdf'], ['eng'])
    await answer('scan.pdf plain', 'phone', 'scanned')
    await isReading('scan.pdf eng')
    const [{ report }] = readings
    report({ kind: 'end', reason, isReusable: false })
    await hasLeft(0)
    expect(await find('phone')).toEqual(['scan.pdf'])
    expect(await stateOf(pdfs, 'scan.pdf')).toEqual({ state: 'partial', reason })
    expect(await setUp(['scan.pdf'], ['eng'], disk.afterKill()).find('phone')).toEqual(['scan.pdf'])
  },
)

test('what 0.7.0 read is read again once, except a picture with many words', async () => {
  const names = ['scan.pdf', 'letter.png', 'turned.png', 'tilted.png']
  const old = setUp(names, ['eng'])
  await old.answer('scan.pdf plain', 'phone')
  await old.answer('tilted.png eng', '')
  await old.answer('turned.png eng', 'uapou')
  await old.answer('letter.png eng', Array.from({ length: 50 }, (_, at) => `plums${at}`).join(' '))
  await old.hasLeft(0)
  const disk = old.disk.afterKill()
  for (const name of names)
    await disk.write(textFileOf(hashOfName(name)), 0, Buffer.from('quire-pdf-text 1 3 '))
  const { answer, isReading, find, hasLeft } = setUp(names, ['eng'], disk)
  await isReading('scan.pdf plain')
  expect(await find('phone')).toEqual(['scan.pdf'])
  await answer('scan.pdf plain', 'phone', 'scanned')
  await answer('tilted.png eng', '')
  await answer('turned.png eng', 'norden')
  await answer('scan.pdf eng', 'phone deposit')
  await hasLeft(0)
  const next = setUp(names, ['eng'], disk.afterKill())
  expect(await next.pdfs.pictureStatus()).toMatchObject({ total: 4, pending: 0 })
  const found = await Promise.all(
    ['deposit', 'norden', 'plums7', 'uapou'].map((word) => next.find(word)),
  )
  expect(found).toEqual([['scan.pdf'], ['turned.png'], ['letter.png'], []])
})

test('each page of a scan has its own limit of time', async () => {
  const { pdfs, clock, readings, answer, isReading, hasLeft } = setUp(['scan.pdf'], ['eng'])
  await answer('scan.pdf plain', '')
  await isReading('scan.pdf eng')
  const [{ report }] = readings
  clock.advance(pdfLimits.recognitionMsMax - 1)
  report({ kind: 'page', text: 'rent', words: ['rent'] })
  clock.advance(pdfLimits.recognitionMsMax - 1)
  expect(readings.size).toBe(1)
  clock.advance(1)
  await hasLeft(0)
  const file = { path: 'scan.pdf', hash: hashOfName('scan.pdf') }
  expect(await pdfs.addSearchability([file as never])).toMatchObject([
    { search: { state: 'partial', reason: 'too-slow' } },
  ])
})

test('a picture during which the device was killed three times is given up', async () => {
  let disk = new WatchedDisk()
  for (let kill = 0; kill < attemptsMax; kill++) {
    await setUp(['a.png'], ['eng'], disk).isReading('a.png eng')
    disk = disk.afterKill()
  }
  const { pdfs } = setUp(['a.png'], ['eng'], disk)
  expect(await pdfs.textOfPicture(hashOfName('a.png'), 1_000)).toEqual({ kind: 'unreadable' })
})

test('a text is removed with its picture, and all are when reading is turned off', async () => {
  const names = ['old.png', 'new.png']
  const { change, answer, hasLeft, hasTexts } = setUp(names, ['eng'])
  await answer('new.png eng', 'plums')
  await answer('old.png eng', 'pears')
  await hasLeft(0)
  names.pop()
  change({})
  await hasTexts(1)
  change({ languages: [] })
  await hasTexts(0)
})
