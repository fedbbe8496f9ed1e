import { expect, test, vi } from 'vitest'
import {
  noOffload,
  type Offload,
  turnLengthMax,
} from '../../../src-main/logic/scheduling/offload.ts'
import {
  encodeFrames,
  encodeHeader,
  headerBytes,
} from '../../../src-main/storage/history-files/frames.ts'
import { fetchedBytesMax, type History } from '../../../src-main/storage/history-files/history.ts'
import { firstReadBytes } from '../../../src-main/storage/history-files/history-file.ts'
import {
  backlogNotesMax,
  flushMs,
  putOffMsMax,
  syncMs,
  waitingLengthMax,
} from '../../../src-main/storage/history-files/history-writer.ts'
import { textAt, versionsOf } from '../../../src-main/storage/history-files/note-history.ts'
import { charsPerTurn, verifyHistory } from '../../../src-main/storage/history-files/verified.ts'
import { checkpointChanges } from '../../../src-main/storage/history-files/waiting-steps.ts'
import { bodyBytesMax, recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { firstSeed, stride } from '../../support/volume.ts'
import { Author, completeName, createAll, noteId, openHistory, readHistory } from './support.ts'

/** The texts of all revisions as the history gives them. */
async function textsOf(history: History, author: Author): Promise<(string | null)[]> {
  const noteHistory = await history.read(author.note)
  expect(await history.framesOfEach([noteId])).toEqual([await history.frames(noteId)])
  return author.texts.map((_, rev) => textAt(noteHistory, rev))
}

async function fileOf(history: History): Promise<Uint8Array> {
  const chunk = await history.readChunk(noteId, 0, fetchedBytesMax)
  if (chunk === null) throw new Error('not complete')
  return chunk.bytes.slice()
}

function manyEdits(author: Author, count: number, ...listening: readonly History[]): void {
  for (let n = 0; n < count; n++) {
    const { length } = author.note.body
    author.edit(n % 3 === 0 ? 0 : length, length > 40 ? length : length, `${n} `, ...listening)
    if (n % 5 === 4) author.edit(0, 2, '', ...listening)
  }
}

test('every revision is stored with its text, author and log position', async () => {
  const { history } = openHistory(new LyingDisk())
  const author = new Author(7).begin('one', history)
  author.edit(3, 3, ' two', history).title('T', history).edit(0, 3, 'ONE', history)
  expect(await textsOf(history, author)).toEqual(['', 'one', 'one two', 'ONE two'])
  const noteHistory = await history.read(author.note)
  expect(noteHistory.isComplete).toBe(true)
  expect(versionsOf(noteHistory)).toMatchObject([
    { rev: 3, index: 4, term: 7, deviceId: '1001', at: '2026-11-20T10:00:00.000Z' },
    { rev: 2, index: 2 },
    { rev: 1, index: 1 },
  ])
})

test.each([
  [-1, 1],
  [0, 2],
  [1, 2],
])('a file of %i bytes beyond the first read takes %i reads', async (more, reads) => {
  const written = async (length: number) => {
    const disk = new LyingDisk()
    const { history } = openHistory(disk)
    new Author().begin('x'.repeat(length), history).title('T', history)
    return { disk, size: (await fileOf(history)).length }
  }
  const { disk } = await written(firstReadBytes + more - (await written(0)).size)
  const read = vi.spyOn(disk, 'read')
  const state = await readHistory(disk, [completeName('history', noteId)], () => undefined)
  expect(state).toMatchObject({ size: firstReadBytes + more, isTorn: false, walk: { index: 2 } })
  expect(read).toHaveBeenCalledTimes(reads)
})

test('long commands go to the thread a few at a time, and one flush writes them all', async () => {
  const sizes: unknown[] = []
  const run: Offload['run'] = async (work, ...args) => {
    if (Object.is(work, encodeFrames)) sizes.push((args[0] as readonly unknown[]).length)
    return work(...args)
  }
  const offload = { ...noOffload, lengthMin: 10_000, run }
  const { history } = openHistory(new LyingDisk(), [], offload)
  const text = (share: number) => 'x'.repeat(share * turnLengthMax(offload))
  const author = new Author().begin(text(2), history)
  for (let n = 0; n < 3; n++) author.edit(0, 0, text(0.4), history)
  await history.flush()
  expect(sizes).toEqual([1, 2, 1])
  expect(await textsOf(history, author)).toEqual(author.texts)
})

test('verifying the history of a long text yields after copying `charsPerTurn`', async () => {
  const { history } = openHistory(new LyingDisk())
  const author = new Author().begin('x'.repeat(charsPerTurn / 4), history)
  for (let n = 0; n < 11; n++) author.edit(n, n + 1, 'y', history)
  const { rev, index, chain } = author.note
  let rests = 0
  const goal = { mark: { rev, index, chain }, historyStart: null }
  expect(await verifyHistory(await fileOf(history), goal, async () => void rests++)).not.toBeNull()
  expect(rests).toBe(3)
})

test('far more revisions than the note remembers are kept, with periodic full texts', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = new Author().begin('', history)
  for (let part = 0; part < 4; part++) {
    manyEdits(author, checkpointChanges / 3, history)
    await history.flush()
  }
  expect(author.note.rev).toBeGreaterThan(3 * recentChangesMax)
  const frames: string[] = []
  await readHistory(disk, [`history/${noteId}.hist`], ({ kind }) => frames.push(kind))
  expect(frames.filter((kind) => kind === 'text')).toHaveLength(1)
  expect(await textsOf(history, author)).toEqual(author.texts)
})

test('writes are delayed until due, and flush soon when awaited', async () => {
  const disk = new LyingDisk()
  const { history, clock } = openHistory(disk)
  new Author().begin('one', history)
  clock.advance(flushMs - 1)
  expect(await disk.list('history')).toEqual([])
  clock.advance(1)
  for (let turn = 0; turn < 20; turn++) await new Promise((done) => setImmediate(done))
  expect(await disk.list('history')).toMatchObject([{ name: `${noteId}.hist` }])
})

/** When the disk is first asked to do this, in ms, if `action` is called every 100 ms. An earlier write still awaits its sync. */
async function firstCall(
  expected: string,
  action: (author: Author, history: History, ms: number) => void,
) {
  const disk = new LyingDisk()
  const { history, clock } = openHistory(disk)
  const author = new Author().begin('one', history)
  await history.flush()
  let isRequested = false
  disk.fault = ({ verb }) => {
    isRequested ||= verb === expected
    return null
  }
  let ms = 0
  for (; !isRequested; ms += 100) {
    action(author, history, ms)
    clock.advance(100)
    await new Promise((done) => setImmediate(done))
  }
  return ms
}

test.each([
  [0, flushMs],
  [3_000, 3_000 + flushMs],
  [syncMs, putOffMsMax],
])('%i ms of typing are written after %i ms', async (typingMs, writtenMs) => {
  const ms = await firstCall('write', (author, history, at) => {
    if (at <= typingMs) author.edit(0, 0, 'x', history)
  })
  expect(ms).toBe(writtenMs)
})

test.each([
  [backlogNotesMax, putOffMsMax],
  [backlogNotesMax + 1, 2 * putOffMsMax],
])('[H4] only a backlog can be postponed: %i notes wait %i ms', async (notes, waitedMs) => {
  let resume = (): void => undefined
  const ms = await firstCall('write', (author, history, at) => {
    if (at === 0) {
      resume = history.postpone()
      createAll(history, Array(notes - 1).fill('more'), 10)
    }
    if (at === 2 * putOffMsMax) resume()
    author.edit(0, 0, 'x', history)
  })
  expect(ms).toBeGreaterThanOrEqual(waitedMs)
  expect(ms).toBeLessThanOrEqual(waitedMs + flushMs)
})

test('the history of a purged note is deleted without waiting for a pause or a sync', async () => {
  const ms = await firstCall('remove', (_, history, at) => {
    if (at === 0) history.onPurged(noteId)
    createAll(history, ['more'], 2 + at)
  })
  expect(ms).toBe(flushMs)
})

test('pruned versions are deleted without waiting for a pause or a sync', async () => {
  const ms = await firstCall('rename', (author, history, at) => {
    if (at === 0) author.edit(0, 0, 'x', history).forget(2, history)
    createAll(history, ['more'], 10 + at)
  })
  expect(ms).toBe(flushMs)
})

test.each([
  ['complete writes', 60, Number.POSITIVE_INFINITY],
  ['short writes', 120, 90],
])(
  'a power cut at any moment of %s leaves a valid prefix, and replaying the log restores the rest',
  async (_, cuts, writeBytesMax) => {
    for (let cut = 1; cut < cuts; cut += stride) {
      const disk = new LyingDisk()
      const { history, clock } = openHistory(disk)
      disk.fault = ({ verb, number }) => {
        if (number >= cut) return { kind: 'cut' }
        return verb === 'write' ? { kind: 'short', bytes: writeBytesMax } : null
      }
      const author = new Author().begin('', history)
      for (let part = 0; part < 4; part++) {
        manyEdits(author, 5, history)
        await history.flush()
        clock.advance(syncMs / 2)
      }
      const dice = new Dice(firstSeed(0) + cut)
      const again = openHistory(disk.crash(() => dice.chance(50)))
      // The log is applied once more, from its beginning.
      const replayed = new Author().begin('', again.history)
      for (let part = 0; part < 4; part++) manyEdits(replayed, 5, again.history)
      expect(await textsOf(again.history, replayed), `cut at ${cut}`).toEqual(author.texts)
      expect((await again.history.read(replayed.note)).isComplete).toBe(true)
    }
  },
)

test('a torn or corrupt tail that holds no command is truncated, and leaves no copy of the versions', async () => {
  const disk = new LyingDisk()
  const first = openHistory(disk)
  const author = new Author().begin('one', first.history).edit(3, 3, ' two', first.history)
  await first.history.flush()
  const [entry] = await disk.list('history')
  const name = `history/${entry?.name}`
  await disk.write(name, entry?.size ?? 0, Uint8Array.of(9, 0, 0, 0, 1, 2))
  const again = openHistory(disk, [author.note])
  author.edit(0, 0, 'zero ', again.history)
  expect(await textsOf(again.history, author)).toEqual(author.texts)
  expect((await again.history.read(author.note)).isComplete).toBe(true)
  expect(await disk.list('history/aside')).toEqual([])
})

test('missing versions are reported as missing, and later ones are available', async () => {
  const author = new Author().begin('one')
  for (let n = 0; n < recentChangesMax + 5; n++) author.edit(0, 0, 'x')
  const disk = new LyingDisk()
  const { history } = openHistory(disk, [author.note])
  author.edit(0, 0, 'y', history)
  await history.flush()
  expect(await disk.list('history')).toMatchObject([{ name: `${noteId}.part` }])
  const noteHistory = await history.read(author.note)
  expect(noteHistory.isComplete).toBe(false)
  expect(textAt(noteHistory, author.note.rev - 1)).toBe(author.texts[author.note.rev - 1])
  expect(textAt(noteHistory, 2)).toBeNull()
  expect(await history.lacking(10)).toEqual([noteId])
  expect(await history.readChunk(noteId, 0, 100)).toBeNull()
})

test('versions right after a gap stay available after the note drops them from memory', async () => {
  const author = new Author().begin('one').edit(0, 0, 'x')
  const { history } = openHistory(new LyingDisk(), [author.note])
  author.edit(0, 0, 'y', history)
  const { rev } = author.note
  for (let n = 0; n < recentChangesMax + 5; n++) author.edit(0, 0, 'z', history)
  const noteHistory = await history.read(author.note)
  expect(textAt(noteHistory, rev)).toBe('yxone')
  expect(textAt(noteHistory, rev - 1)).toBe('xone')
  expect(textAt(noteHistory, rev - 2)).toBeNull()
  expect(versionsOf(noteHistory).at(-1)?.rev).toBe(rev)
})

test('a device with a snapshot receives history from a peer and appends its own', async () => {
  const holder = openHistory(new LyingDisk())
  const author = new Author().begin('one', holder.history)
  manyEdits(author, 100, holder.history)
  const disk = new LyingDisk()
  const { history } = openHistory(disk, [author.note])
  manyEdits(author, 3, holder.history, history)
  expect(await history.adopt(noteId, await fileOf(holder.history))).toBe(true)
  manyEdits(author, 3, holder.history, history)
  expect(await textsOf(history, author)).toEqual(author.texts)
  expect((await history.read(author.note)).isComplete).toBe(true)
  expect(await history.lacking(10)).toEqual([])
  const reopened = openHistory(disk, [author.note])
  expect(await textsOf(reopened.history, author)).toEqual(author.texts)
})

test('history is received for a note that has no history file yet', async () => {
  const holder = openHistory(new LyingDisk())
  const author = new Author().begin('one', holder.history)
  manyEdits(author, 100, holder.history)
  const { history } = openHistory(new LyingDisk(), [author.note])
  expect(await history.lacking(10)).toEqual([noteId])
  expect(await history.adopt(noteId, await fileOf(holder.history))).toBe(true)
  manyEdits(author, 2, history)
  expect(await textsOf(history, author)).toEqual(author.texts)
})

test('received history that differs by one letter or log position is rejected and changes nothing', async () => {
  const holder = openHistory(new LyingDisk())
  const author = new Author().begin('one', holder.history).edit(0, 0, 'x', holder.history)
  const true_ = await fileOf(holder.history)
  const forger = openHistory(new LyingDisk())
  new Author().begin('one', forger.history).edit(0, 0, 'y', forger.history)
  const elsewhere = openHistory(new LyingDisk())
  new Author(2).begin('one', elsewhere.history).edit(0, 0, 'x', elsewhere.history)
  const { history } = openHistory(new LyingDisk(), [author.note])
  for (const forged of [await fileOf(forger.history), await fileOf(elsewhere.history)]) {
    expect(await history.adopt(noteId, forged)).toBe(false)
  }
  expect(await history.adopt(noteId, true_.subarray(0, true_.length - 1))).toBe(false)
  expect(await history.adopt(noteId, new Uint8Array(0))).toBe(false)
  for (let at = 0; at < true_.length; at += 7) {
    const rotten = true_.slice()
    rotten[at] = (rotten[at] as number) ^ 1
    expect(await history.adopt(noteId, rotten), `byte ${at}`).toBe(false)
  }
  expect(await history.lacking(10)).toEqual([noteId])
  expect(await history.adopt(noteId, true_)).toBe(true)
})

test('purging a note deletes its history', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = new Author().begin('secret', history)
  await history.flush()
  author.do(
    { kind: 'note.purge', noteId, client: '1001', seq: author.seq(), at: author.note.createdAt },
    history,
  )
  await history.flush()
  expect(await disk.list('history')).toEqual([])
})

test('a full disk is retried, and a failed disk stops writing and is reported', async () => {
  const disk = new LyingDisk()
  const { history, failures } = openHistory(disk)
  const author = new Author().begin('one', history)
  disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  await history.flush()
  expect(failures).toEqual([])
  disk.fault = () => null
  author.edit(0, 0, 'x', history)
  expect(await textsOf(history, author)).toEqual(author.texts)
  disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'broken' } : null)
  author.edit(0, 0, 'y', history)
  await history.flush()
  expect(failures).toHaveLength(1)
  // What the record of the note remembers is known all the same.
  expect(await textsOf(history, author)).toEqual(author.texts)
})

test('[H4] what a killed run wrote is synced before it counts as durable', async () => {
  const disk = new LyingDisk()
  const killed = openHistory(disk).history
  new Author().begin('one', killed).edit(0, 0, 'x', killed)
  await killed.flush()
  const { history, clock } = openHistory(disk)
  const replayed = new Author().begin('one', history).edit(0, 0, 'x', history)
  await history.flush()
  expect(history.isDurable).toBe(false)
  clock.advance(syncMs)
  await history.flush()
  expect(history.isDurable).toBe(true)
  // The state is stored by now, so nothing is replayed after a power cut.
  const left = disk.crash(() => false)
  const read = await openHistory(left, [replayed.note]).history.read(replayed.note)
  expect(versionsOf(read).map(({ rev }) => rev)).toEqual([2, 1])
})

test('a start skips history files that are complete', async () => {
  const disk = new LyingDisk()
  const first = openHistory(disk)
  const author = new Author().begin('one', first.history).edit(0, 0, 'x', first.history)
  await first.history.close(1_000)
  const again = openHistory(disk)
  const inspected: string[] = []
  disk.fault = ({ name }) => {
    inspected.push(name)
    return null
  }
  const replayed = new Author().begin('one', again.history).edit(0, 0, 'x', again.history)
  await again.history.flush()
  expect(inspected.filter((name) => name.includes(noteId))).toEqual([])
  replayed.edit(0, 0, 'y', again.history)
  expect(await textsOf(again.history, replayed)).toEqual(replayed.texts)
  expect((await again.history.read(replayed.note)).isComplete).toBe(true)
  expect(author.texts).toHaveLength(3)
})

test('a mark that is corrupt or ahead of the files does no harm', async () => {
  for (const mark of ['{"version":1,"index":99}\n', '{"version":', '{"version":2,"index":1}\n']) {
    const disk = new LyingDisk()
    await disk.makeDir('history')
    await disk.write('history/mark.json', 0, new TextEncoder().encode(mark))
    const { history } = openHistory(disk)
    const author = new Author().begin('one', history)
    await history.flush()
    author.edit(0, 0, 'x', history)
    expect(await textsOf(history, author), mark).toEqual(author.texts)
  }
})

test('a start writes all versions of a bundle, also those whose index lies before the mark', async () => {
  const disk = new LyingDisk()
  const first = openHistory(disk).history
  const author = new Author().begin('one', first)
  const before = author.note
  // Another note's entry lies between the bundle's.
  createAll(first, ['two'], 3)
  await first.close(syncMs)
  const { history } = openHistory(disk, [before])
  const entryIndex = 4
  const ofBundle = { onApplied: (step, at) => history.onApplied(step, at, entryIndex) }
  for (const letter of 'abc') author.edit(0, 0, letter, ofBundle)
  await history.flush()
  expect((await history.frames(noteId)).map(({ kind, index }) => [kind, index])).toEqual(
    [1, 2, 3, entryIndex].map((index) => ['step', index]),
  )
})

test('history of a note edited while this device was offline is caught up from a peer', async () => {
  const holder = openHistory(new LyingDisk())
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = new Author().begin('one', holder.history, history)
  await history.flush()
  manyEdits(author, 100, holder.history)
  history.onReplaced([author.note])
  expect((await history.read(author.note)).isComplete).toBe(false)
  expect(await history.lacking(10)).toEqual([noteId])
  expect(await history.adopt(noteId, await fileOf(holder.history))).toBe(true)
  expect(await history.lacking(10)).toEqual([])
  manyEdits(author, 2, history)
  expect(await textsOf(history, author)).toEqual(author.texts)
})

test('a note edited again before catching up has a gap, which a peer fills', async () => {
  const holder = openHistory(new LyingDisk())
  const { history } = openHistory(new LyingDisk())
  const author = new Author().begin('one', holder.history, history)
  await history.flush()
  manyEdits(author, 100, holder.history)
  history.onReplaced([author.note])
  manyEdits(author, 3, holder.history, history)
  expect((await history.read(author.note)).isComplete).toBe(false)
  expect(await history.adopt(noteId, await fileOf(holder.history))).toBe(true)
  expect(await textsOf(history, author)).toEqual(author.texts)
  expect(await history.adopt(noteId, new Uint8Array(0))).toBe(true) // nothing is missing
})

test('a note purged while this device was offline leaves no history', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  new Author().begin('secret', history)
  await history.flush()
  history.onReplaced([])
  await history.flush()
  expect(await disk.list('history')).toEqual([])
})

/** Lets the history of a new note meet a full disk, which then has space again. */
async function failOnce(disk: LyingDisk, history: History): Promise<void> {
  new Author().begin('', history)
  disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  await history.flush()
  disk.fault = () => null
}

test.each([
  ['takes writes', 'nothing', 1, false],
  ['refused the last write', 'refuse', 0, false],
  ['refused the last write', 'refuse', 1, true],
  ['has taken a write again', 'recover', 1, false],
  ['has taken a removal since', 'remove', 1, false],
])('a disk that %s (%s), %i over the limit: versions are dropped: %s', async (...given) => {
  const [, before, over, isDropped] = given
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  if (before !== 'nothing') await failOnce(disk, history)
  if (before === 'remove') history.onPurged(noteId)
  if (before === 'recover' || before === 'remove') await history.flush()
  const long = 'x'.repeat(bodyBytesMax)
  const bodies = [...Array(waitingLengthMax / bodyBytesMax).fill(long), 'x'.repeat(over)]
  createAll(history, bodies, 2)
  await history.flush()
  expect((await history.lacking(1)).length > 0).toBe(isDropped)
})

test('a backlog lasts until its last note is written', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  createAll(history, Array(backlogNotesMax + 1).fill(''), 1)
  const seen = new Set<boolean>()
  disk.fault = () => {
    seen.add(history.hasBacklog)
    return null
  }
  await history.flush()
  expect([[...seen], history.hasBacklog]).toEqual([[true], false])
})

test.each([
  [backlogNotesMax, false],
  [backlogNotesMax + 1, true],
])('only a backlog is synced early: %i notes', async (count, isDurable) => {
  const { history, clock } = openHistory(new LyingDisk())
  createAll(history, Array(count).fill(''), 1)
  await history.flush()
  clock.advance(flushMs)
  await history.flush()
  expect(history.isDurable).toBe(isDurable)
})

test('a close does not wait for the sync of a backlog', async () => {
  const disk = new LyingDisk()
  const { history, clock } = openHistory(disk)
  createAll(history, Array(backlogNotesMax + 1).fill(''), 1)
  await history.flush()
  let syncs = 0
  disk.fault = ({ verb }) => {
    if (verb === 'sync' && ++syncs === 3) clock.advance(100)
    return null
  }
  await history.close(100)
  expect([syncs, history.isDurable]).toEqual([3, false])
})

test('a waiting flush does not mark versions as written when the disk failed', async () => {
  const disk = new LyingDisk()
  const { history, clock } = openHistory(disk)
  const author = new Author().begin('one', history)
  await history.flush()
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name.endsWith('.hist') ? { kind: 'fail', failure: 'broken' } : null
  author.edit(0, 0, 'x', history)
  const flushing = [history.flush(), history.flush()]
  clock.advance(syncMs)
  await Promise.all(flushing)
  expect(await disk.names('history')).toEqual([`${noteId}.hist`])
})

test('many unwritten notes are a backlog, unless the disk needs the space of the log', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  createAll(history, Array(backlogNotesMax).fill(''), 2)
  expect(history.hasBacklog).toBe(false)
  createAll(history, [''], 2 + backlogNotesMax)
  expect(history.hasBacklog).toBe(true)
  await failOnce(disk, history)
  expect(history.hasBacklog).toBe(false)
})

test('pending versions of a purged note do not count against the limit', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  await failOnce(disk, history)
  history.onPurged(noteId)
  for (let length = 0; length < waitingLengthMax; length += bodyBytesMax) {
    new Author().begin('x'.repeat(bodyBytesMax), history)
    history.onPurged(noteId)
  }
  const author = new Author().begin('one', history)
  await history.flush()
  expect(await history.lacking(1)).toEqual([])
  expect(await textsOf(history, author)).toEqual(['', 'one'])
})

test('a file of a newer version stays as it is, and does not end the writing of history', async () => {
  const disk = new LyingDisk()
  const author = new Author().begin('one')
  const name = completeName('history', noteId)
  const newer = encodeHeader().with(headerBytes - 1, 2)
  await disk.makeDir('history')
  await disk.write(name, 0, newer)
  const { history, failures } = openHistory(disk, [author.note])
  author.edit(3, 3, ' two', history)
  await history.flush()
  expect(failures).toEqual([])
  expect([...(await disk.read(name, 0, 100))]).toEqual([...newer])
})
