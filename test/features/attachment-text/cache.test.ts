/** The cache of PDF texts, on an inspectable disk and a manual clock. */
import { afterEach, expect, test } from 'vitest'
import { WordTable } from '../../../src-main/core/derived/word-table.ts'
import {
  AttachmentTexts,
  busyMsMax,
  changeDelayMs,
  idleMs,
  retryMs,
  startDelayMs,
} from '../../../src-main/features/attachment-text/attachment-texts.ts'
import { pdfLimits } from '../../../src-main/features/attachment-text/limits.ts'
import {
  arrivalMsMax,
  attemptsMax,
  overtakeMs,
  slowAttemptsMax,
} from '../../../src-main/features/attachment-text/text-cache.ts'
import { unusableTexts } from '../../../src-main/features/attachment-text/text-check.ts'
import { encodeText } from '../../../src-main/features/attachment-text/text-codec.ts'
import { textDir, textFileOf } from '../../../src-main/features/attachment-text/text-dir.ts'
import { writeAll } from '../../../src-main/storage/disk/durable.ts'
import { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import { until } from '../../app/support/devices.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { startReader } from '../../support/built-reader.ts'
import { pdfOf } from '../../support/sample-pdfs.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { hashOf } from './support.ts'

const lease = pdfOf(['The rent.', 'The deposit.'])
const leaseFile = textFileOf(hashOf(lease))
const opened: AttachmentTexts[] = []
afterEach(() => Promise.all(opened.splice(0).map((pdfs) => pdfs.close())))

function setUp(
  files: Buffer[],
  disk = new WatchedDisk(),
  limits = pdfLimits,
  startProcess = startReader,
) {
  const clock = new ManualClock()
  const here = new Set(files.map(hashOf))
  /** The hashes whose bytes were read, and what holds a read up. */
  const reads = [] as string[]
  const holds = new Map<string, Promise<void>>()
  const records = () =>
    files.map((bytes, at) => ({
      source: '',
      path: `${at}.pdf`,
      type: 'application/pdf',
      state: 'active',
      hash: hashOf(bytes),
      size: bytes.length,
    }))
  async function* stream(hash: string) {
    reads.push(hash)
    await holds.get(hash)
    yield files.find((bytes) => hashOf(bytes) === hash) ?? Buffer.alloc(0)
  }
  const pdfs = new AttachmentTexts({
    disk,
    clock,
    limits,
    startProcess,
    log: { warn: () => {} },
    changed: () => {},
    contents: { hashes: async () => here, read: async () => new Uint8Array(0), stream },
    attachments: { records, links: { scanChanged: () => true } },
  } as never)
  opened.push(pdfs)
  pdfs.start()
  const states = async () =>
    (await pdfs.addSearchability(records() as never[])).map(({ search }) => search)
  const isRead = async () => (await states()).every(({ state }) => state !== 'pending')
  const settled = async () => {
    await until('all are read', () => {
      clock.advance(0)
      return isRead()
    })
    return states()
  }
  /** The pages on which the word is found. */
  const find = async (word: string) => {
    const terms = new Set([new SearchTerm(word)])
    const query = {
      terms,
      wanted: terms,
      isNamed: () => false,
      slice: () => null,
      isInTime: () => true,
    }
    const found = (await (await pdfs.forSearch(0))?.find(query)) ?? new Map()
    return Promise.all([...found.values()].map(async (file) => (await file.bestPage())?.page))
  }
  return { pdfs, disk, clock, here, reads, holds, states, settled, find }
}

/** A disk with the text of `lease`. */
async function filled(): Promise<WatchedDisk> {
  const { disk, settled } = setUp([lease])
  await settled()
  return disk.afterKill()
}

let once: Promise<WatchedDisk> | undefined
async function cached(): Promise<WatchedDisk> {
  once ??= filled()
  return (await once).afterKill()
}

test('a start touches nothing, and a later one reads no PDF again', async () => {
  const { disk, clock, reads, find } = setUp([lease], await cached())
  clock.advance(startDelayMs - 1)
  await new Promise(setImmediate)
  expect(disk.calls).toEqual([])
  expect(await find('deposit')).toEqual([2])
  expect(reads).toEqual([])
})

test('[P12] a text that was cached before all accents were joined is read again', async () => {
  const paper = pdfOf(['Deux th´eor`emes.'])
  const text = {
    pages: [Buffer.from('Deux théor`emes.')],
    words: new WordTable({ ascii: '', other: '', lists: new Uint8Array(0) }),
  }
  const current = encodeText(hashOf(paper), { pages: 1, reason: null, attempts: 1 }, text)
  const former = Buffer.from(current)
  former.write('quire-pdf-text 1 2 ')
  const disk = new WatchedDisk()
  await disk.makeDir(textDir)
  await writeAll(disk, textFileOf(hashOf(paper)), 0, former)
  const { settled, find, reads } = setUp([paper], disk)
  await settled()
  expect([await find('théorèmes'), reads]).toEqual([[1], [hashOf(paper)]])
})

test('[P15] a word that no PDF has reads nothing, and one that it has reads one page', async () => {
  const { disk, find } = setUp([lease], await cached())
  await find('rent')
  disk.calls = []
  expect([await find('zebra'), disk.calls]).toEqual([[], []])
  expect([await find('dep'), disk.calls]).toEqual([[2], [`read ${leaseFile}`]])
})

test('reading waits while notes are being written', async () => {
  const { pdfs, clock, disk, states, settled } = setUp([lease])
  pdfs.postpone()
  clock.advance(idleMs - 1)
  expect(await states()).toEqual([{ state: 'pending' }])
  await new Promise(setImmediate)
  expect(disk.fileNames()).toEqual([])
  clock.advance(1)
  expect(await settled()).toEqual([{ state: 'searchable' }])
})

test('writing without a pause postpones the reading only up to a limit', async () => {
  const { pdfs, clock, disk, states, settled } = setUp([lease])
  for (let ms = 0; ms < busyMsMax - 1; ms++) {
    pdfs.postpone()
    clock.advance(1)
  }
  pdfs.postpone()
  expect(await states()).toEqual([{ state: 'pending' }])
  await new Promise(setImmediate)
  expect(disk.fileNames()).toEqual([])
  clock.advance(1)
  expect(await settled()).toEqual([{ state: 'searchable' }])
})

test('[P12] doctor finds a change of any byte, and the PDF is read again', async () => {
  const disk = await cached()
  const bytes = disk.get(leaseFile)
  expect(await unusableTexts(disk)).toEqual([])
  for (const at of bytes.keys()) {
    for (const changed of [bytes.with(at, (bytes[at] as number) ^ 1), bytes.slice(0, at)]) {
      disk.put(leaseFile, changed)
      expect(await unusableTexts(disk), `at ${at}`).toEqual([leaseFile])
    }
  }
  const { find, settled, reads } = setUp([lease], disk)
  await find('deposit')
  await settled()
  expect([await find('deposit'), reads.length]).toEqual([[2], 1])
})

test('[P13] the text of a file that is gone is removed after a start, at a close, and when the disk allows it', async () => {
  const closed = setUp([], await cached())
  await closed.pdfs.close()
  expect(closed.disk.fileNames()).toEqual([])

  const { disk, clock } = setUp([], await cached())
  disk.fails = (verb) => (verb === 'remove' ? 'read-only' : null)
  clock.advance(startDelayMs)
  await until('the next try is planned', () => clock.alarms > 0)
  disk.fails = () => null
  clock.advance(retryMs)
  await until('it is removed', () => disk.fileNames().length === 0)
})

test('[P13] a PDF that is deleted while it is read leaves nothing', async () => {
  const files = [lease]
  const { pdfs, disk, clock, reads } = setUp(files)
  clock.advance(startDelayMs)
  await until('reading has begun', () => reads.length > 0)
  files.pop()
  pdfs.filesChanged()
  clock.advance(changeDelayMs)
  await pdfs.close()
  expect(disk.fileNames()).toEqual([])
})

test('[P11] a slow PDF does not block later ones', async () => {
  const slow = pdfOf(['Slow.'])
  const { clock, holds, reads, states } = setUp([slow, lease])
  let release = () => {}
  holds.set(
    hashOf(slow),
    new Promise((resolve) => {
      release = resolve
    }),
  )
  await states()
  await until('the smaller has begun', () => reads.length === 1)
  clock.advance(overtakeMs)
  await until('the other is read', async () => (await states())[1].state === 'searchable')
  expect((await states())[0]).toEqual({ state: 'pending' })
  release()
})

test('[P11] only a PDF within the lower limits overtakes; a larger one is read in its turn', async () => {
  const slow = pdfOf(['Slow.'])
  const [fits, larger] = [1, 2].map((extra) => Buffer.concat([lease, Buffer.alloc(extra, '\n')]))
  const limits = { ...pdfLimits, fileBytesMax: 4 * fits.length }
  const { clock, disk, holds, reads, states, settled } = setUp(
    [slow, fits, larger],
    undefined,
    limits,
  )
  let release = () => {}
  holds.set(
    hashOf(slow),
    new Promise((resolve) => {
      release = resolve
    }),
  )
  await states()
  await until('the smallest has begun', () => reads.length === 1)
  clock.advance(overtakeMs)
  const file = textFileOf(hashOf(larger))
  await until(
    'the larger is put off, without an attempt',
    () => disk.fileNames().includes(file) && Buffer.from(disk.get(file)).includes('"attempts":0'),
  )
  expect((await states()).map(({ state }) => state)).toEqual(['pending', 'searchable', 'pending'])
  release()
  expect(await settled()).toEqual(Array(3).fill({ state: 'searchable' }))
})

test.each([
  ['failed', attemptsMax],
  ['too-slow', slowAttemptsMax],
] as const)('[P14] a PDF that has %s is tried %i times', async (reason, most) => {
  const after = async (attempts: number) => {
    const disk = new WatchedDisk()
    await disk.makeDir(textDir)
    await disk.write(leaseFile, 0, encodeText(hashOf(lease), { pages: 0, reason, attempts }, null))
    return (await setUp([lease], disk).states())[0]
  }
  expect(await after(most - 1)).toEqual({ state: 'pending' })
  expect(await after(most)).toEqual({ state: 'not-searchable', reason })
})

test('[P14] an attempt counts if the process is killed, and not if it is closed', async () => {
  const { pdfs, disk, reads, states } = setUp([lease])
  const attempts = () => /"attempts":(\d)/.exec(Buffer.from(disk.get(leaseFile)).toString())?.[1]
  await states()
  await until('reading has begun', () => reads.length > 0)
  expect(attempts()).toBe('1')
  await pdfs.close()
  expect(attempts()).toBe('0')
})

test.each([
  [1, { state: 'searchable' }, [2]],
  [2, { state: 'partial', reason: 'too-large' }, []],
])('[P11] a PDF whose reader is killed %i times is %o', async (kills, state, pages) => {
  let starts = 0
  const startProcess: typeof startReader = (file, args, events) => {
    if (++starts > kills) return startReader(file, args, events)
    let isKilled = false
    const child = startReader(file, args, {
      ...events,
      message(report) {
        if (isKilled) return
        events.message(report)
        isKilled = report.kind === 'page'
        if (isKilled) child.kill()
      },
    })
    return child
  }
  const { disk, settled, find } = setUp([lease], undefined, undefined, startProcess)
  expect(await settled()).toEqual([state])
  expect([await find('rent'), await find('deposit'), starts]).toEqual([[1], pages, 2])
  expect(await setUp([lease], disk.afterKill()).states()).toEqual([state])
})

test('on a full disk the text stays in memory; a file over the limit is not opened', async () => {
  const disk = new WatchedDisk()
  disk.fails = (verb) => (verb === 'write' ? 'full' : null)
  const limits = { ...pdfLimits, fileBytesMax: lease.length }
  const { settled, find } = setUp([lease, Buffer.concat([lease, Buffer.from('\n')])], disk, limits)
  expect(await settled()).toEqual([
    { state: 'searchable' },
    { state: 'not-searchable', reason: 'too-large' },
  ])
  expect(await find('deposit')).toEqual([2])
})

test.each([
  [0, { state: 'searchable' }, [2, 2]],
  [1, { state: 'not-searchable', reason: 'failed' }, [2]],
])(
  'texts that a full disk refuses are %i bytes over the limit of memory',
  async (over, second, pages) => {
    // The same text, under another hash.
    const files = [lease, Buffer.concat([lease, Buffer.from('\n')])]
    const heldBytesMax = 2 * (await cached()).get(leaseFile).length - over
    const disk = new WatchedDisk()
    disk.fails = (verb) => (verb === 'write' ? 'full' : null)
    const { settled, find } = setUp(files, disk, { ...pdfLimits, heldBytesMax })
    expect(await settled()).toEqual([{ state: 'searchable' }, second])
    expect(await find('deposit')).toEqual(pages)
  },
)

test.each([
  [100, 100],
  [60_000, arrivalMsMax],
])('a search that may wait %i ms waits %i for bytes that do not come', async (waitMs, ms) => {
  const { pdfs, clock, here, states } = setUp([lease])
  here.clear()
  await states()
  let unread: number | undefined
  void pdfs.forSearch(waitMs).then((files) => {
    unread = files?.unread()
  })
  await new Promise(setImmediate)
  clock.advance(ms - 1)
  await new Promise(setImmediate)
  expect(unread).toBeUndefined()
  clock.advance(ms === waitMs ? 1 : 500)
  expect(await until('the answer', () => unread)).toBe(1)
})
