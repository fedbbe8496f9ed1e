/** Deleting older versions: they leave the disk, and the retained ones stay complete, verifiable and available to peers. */
import { expect, test } from 'vitest'
import { authorField, authorValue } from '../../../src-main/storage/history-files/authors.ts'
import type { HistoryFrame } from '../../../src-main/storage/history-files/frames.ts'
import { fetchedBytesMax, type History } from '../../../src-main/storage/history-files/history.ts'
import { encodeFile } from '../../../src-main/storage/history-files/history-file.ts'
import { textAt, versionsOf } from '../../../src-main/storage/history-files/note-history.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { one, setting } from '../../logic/replicated/commands.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { Author, noteId, openHistory, readHistory } from './support.ts'

const complete = `history/${noteId}.hist`
const part = `history/${noteId}.part`

async function bytesOf(disk: LyingDisk, name: string): Promise<string> {
  return new TextDecoder().decode(await disk.read(name, 0, fetchedBytesMax))
}

async function framesOf(disk: LyingDisk, name = complete): Promise<HistoryFrame[]> {
  const frames: HistoryFrame[] = []
  await readHistory(disk, [name], (frame) => frames.push(frame))
  return frames
}

async function fileOf(history: History): Promise<Uint8Array> {
  const chunk = await history.readChunk(noteId, 0, fetchedBytesMax)
  if (chunk === null) throw new Error('not complete')
  return chunk.bytes.slice()
}

/** Revision n puts "<n>" at the end and takes out what the one before put there: only its history has that. */
function writeUpTo(author: Author, rev: number, ...listening: readonly History[]): Author {
  while (author.note.rev < rev) {
    const { body, rev: before } = author.note
    author.edit(body.length - `<${before}>`.length, body.length, `<${before + 1}>`, ...listening)
  }
  return author
}

/** What of the past is there, as it must be: nothing before the kept version, and all since. */
async function expectRetained(history: History, author: Author, from: number): Promise<void> {
  const noteHistory = await history.read(author.note)
  expect(noteHistory.isComplete).toBe(true)
  expect(versionsOf(noteHistory).map(({ rev }) => rev)).toEqual(
    author.texts.slice(from).map((_, at) => author.note.rev - at),
  )
  for (const [rev, text] of author.texts.entries()) {
    if (rev > 0) expect(textAt(noteHistory, rev), `revision ${rev}`).toBe(rev < from ? null : text)
  }
}

const begun = (...listening: readonly History[]) => new Author(3).begin('<1>', ...listening)

test('[H5] older versions are deleted from the disk, and retained ones are unchanged across restarts', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 100, history)
  author.title('T', history).forget(90, history)
  await history.flush()
  const bytes = await bytesOf(disk, complete)
  for (const rev of [1, 50, 88, 89]) expect(bytes).not.toContain(`<${rev}>`)
  for (const rev of [90, 99, 100]) expect(bytes).toContain(`<${rev}>`)
  await expectRetained(history, author, 90)
  writeUpTo(author, 105, history)
  await history.close(1_000)
  const again = openHistory(disk, [author.note])
  await expectRetained(again.history, author, 90)
  writeUpTo(author, 110, again.history)
  await expectRetained(again.history, author, 90)
  expect(await disk.list('history')).toHaveLength(2) // with the mark
})

test('pruning works at the first version, at the newest, and a second time', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 5, history)
  author.forget(1, history)
  await expectRetained(history, author, 1)
  author.forget(2, history)
  await expectRetained(history, author, 2)
  author.forget(5, history)
  await expectRetained(history, author, 5)
  expect((await framesOf(disk)).map(({ kind }) => kind).slice(0, 3)).toEqual([
    'start',
    'step',
    'text',
  ])
  author.forget(3, history)
  await expectRetained(history, author, 5)
})

test('a power cut at any moment leaves the old file or the new one, and the next start goes on with it', async () => {
  for (let cut = 1; cut < 40; cut++) {
    const disk = new LyingDisk()
    const before = openHistory(disk)
    const author = writeUpTo(begun(before.history), 20, before.history)
    await before.history.close(1_000)
    for (const { name } of await disk.list('history')) await disk.sync(`history/${name}`)
    await disk.syncDir('history')
    disk.fault = ({ number }) => (number >= cut ? { kind: 'cut' } : null)
    author.forget(15, before.history)
    const { history } = openHistory(disk, [author.note])
    await history.flush().catch(() => undefined)
    const dice = new Dice(cut)
    const healed = disk.crash(() => dice.chance(50))
    const after = openHistory(healed, [author.note])
    await after.history.flush()
    for (const { name } of await healed.list('history')) {
      if (name.endsWith('.tmp')) continue
      expect(await bytesOf(healed, `history/${name}`), `cut at ${cut}`).not.toContain('<14>')
    }
    const noteHistory = await after.history.read(author.note)
    for (let rev = 15; rev <= 20; rev++) expect(textAt(noteHistory, rev)).toBe(author.texts[rev])
    expect(textAt(noteHistory, 14)).toBeNull()
  }
})

test('a start prunes an unpruned file and does not rewrite a pruned one', async () => {
  const disk = new LyingDisk()
  const first = openHistory(disk)
  const author = writeUpTo(begun(first.history), 9, first.history)
  await first.history.flush()
  author.forget(6) // nobody here heard of it before the power went
  const second = openHistory(disk, [author.note])
  await second.history.flush()
  expect(await bytesOf(disk, complete)).not.toContain('<5>')
  const written: string[] = []
  disk.fault = ({ verb, name }) => {
    if (verb === 'write') written.push(name)
    return null
  }
  await openHistory(disk, [author.note]).history.flush()
  expect(written).toEqual([])
})

test('pruning during a write waits for the changes that came with it', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 3, history)
  let isFirst = true
  disk.fault = ({ verb, name }) => {
    if (verb === 'write' && name === complete && isFirst) {
      isFirst = false
      writeUpTo(author, 9, history).forget(7, history)
    }
    return null
  }
  await history.flush()
  expect(isFirst).toBe(false)
  await expectRetained(history, author, 7)
  expect(await bytesOf(disk, complete)).not.toContain('<6>')
})

test('[H5] pruning is retried on a full disk, and pruned versions are not listed or served meanwhile', async () => {
  const disk = new LyingDisk()
  const { history, failures } = openHistory(disk)
  const author = writeUpTo(begun(history), 9, history)
  await history.flush()
  author.forget(6, history)
  disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  expect(await history.readChunk(noteId, 0, fetchedBytesMax)).toBeNull()
  await expectRetained(history, author, 6)
  disk.fault = () => null
  await fileOf(history)
  expect(await bytesOf(disk, complete)).not.toContain('<5>')
  expect(failures).toEqual([])
})

/** A holder's file, of a note with a hundred revisions of which those before 90 are forgotten. */
async function holderOf(isCut: 'whole' | 'earlier' | 'cut') {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 60, history)
  if (isCut !== 'whole') author.forget(50, history)
  writeUpTo(author, 100, history)
  await history.flush()
  // It writes on, and has no space for a second file.
  const isFull = ({ verb, name }: { verb: string; name: string }) =>
    verb === 'write' && name.endsWith('.tmp')
  disk.fault = (step) =>
    isCut !== 'cut' && isFull(step) ? { kind: 'fail', failure: 'full' } : null
  author.forget(90, history).title('T', history)
  writeUpTo(author, 103, history)
  await history.flush()
  return { author, disk, file: () => disk.read(complete, 0, fetchedBytesMax) }
}

test.each(['whole', 'earlier', 'cut'] as const)(
  'a device with a snapshot receives only the retained versions from a file that is %s',
  async (isCut) => {
    const { author, file } = await holderOf(isCut)
    const disk = new LyingDisk()
    const { history } = openHistory(disk, [author.note])
    expect(await history.lacking(10)).toEqual([noteId])
    expect(await history.adopt(noteId, await file())).toBe(true)
    await expectRetained(history, author, 90)
    expect(await bytesOf(disk, complete)).not.toContain('<89>')
    expect(await history.lacking(10)).toEqual([])
    writeUpTo(author, 105, history)
    await expectRetained(history, author, 90)
    const third = openHistory(new LyingDisk(), [author.note])
    expect(await third.history.adopt(noteId, await fileOf(history))).toBe(true)
    await expectRetained(third.history, author, 90)
  },
)

test('versions after a gap are kept, and only earlier ones are fetched', async () => {
  const { author, file } = await holderOf('cut')
  const { history } = openHistory(new LyingDisk(), [author.note])
  const before = await file()
  writeUpTo(author, 103 + recentChangesMax + 5, history)
  expect((await history.read(author.note)).isComplete).toBe(false)
  expect(await history.adopt(noteId, before)).toBe(true)
  await expectRetained(history, author, 90)
})

test('a received history with another first link, text, author or change, or too few versions, is rejected', async () => {
  const { author, disk, file } = await holderOf('cut')
  const frames = await framesOf(disk)
  const [first, second, third, ...rest] = frames
  if (first?.kind !== 'start' || second?.kind !== 'step' || third?.kind !== 'text') {
    throw new Error('not what a cut file begins with')
  }
  const { command } = second
  const forged: readonly (readonly HistoryFrame[])[] = [
    [{ ...first, chain: first.chain.replace(/^./, '!') }, second, third, ...rest],
    [{ ...first, rev: first.rev - 1 }, second, { ...third, rev: third.rev - 1 }, ...rest],
    [{ ...first, rev: first.rev + 1 }, second, { ...third, rev: third.rev + 1 }, ...rest],
    [first, second, { ...third, body: third.body.replace('9', '8') }, ...rest],
    [first, { ...second, command: { ...command, client: '1002' } }, third, ...rest],
    [first, { ...second, index: second.index - 1 }, third, ...rest],
    [first, second, ...rest],
    [first, third, ...rest],
    [second, third, ...rest],
    [first, first, second, third, ...rest],
    rest,
    [],
  ]
  const { history } = openHistory(new LyingDisk(), [author.note])
  for (const [at, each] of forged.entries()) {
    expect(await history.adopt(noteId, encodeFile(each)), `forged ${at}`).toBe(false)
  }
  const bytes = await file()
  expect(await history.adopt(noteId, bytes.subarray(0, bytes.length - 1))).toBe(false)
  // One that has to keep more takes no less.
  const more = {
    ...author.note,
    historyStart: { rev: 89, text: author.note.historyStart?.text ?? '' },
  }
  expect(await openHistory(new LyingDisk(), [more]).history.adopt(noteId, bytes)).toBe(false)
  const { historyStart: _start, ...all } = author.note
  expect(await openHistory(new LyingDisk(), [all]).history.adopt(noteId, bytes)).toBe(false)
  expect(await history.adopt(noteId, bytes)).toBe(true)
})

test('a retained text that differs from the committed one is not shown as intact, while the rest and a peer’s copy are', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 9, history)
  await history.flush()
  const { note } = author
  const recent = note.recent.filter(({ rev }) => rev > 6)
  const rotten = { ...note, recent, historyStart: { rev: 6, text: 'f'.repeat(64) } }
  const again = openHistory(disk, [rotten])
  const noteHistory = await again.history.read(rotten)
  expect((await disk.list('history')).map(({ name }) => name)).toEqual([`${noteId}.part`])
  expect(await bytesOf(disk, part)).not.toContain('<5>')
  expect(versionsOf(noteHistory).map(({ rev }) => rev)).toEqual([9, 8, 7])
  expect(await again.history.lacking(10)).toEqual([noteId])
})

test('a fully pruned file is deleted, and missing versions are fetched', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 5, history)
  await history.flush()
  const holder = await holderOf('cut')
  history.onReplaced([holder.author.note])
  await history.flush()
  expect(await disk.list('history')).toEqual([])
  expect(await history.lacking(10)).toEqual([noteId])
  expect(await history.adopt(noteId, await holder.file())).toBe(true)
  await expectRetained(history, holder.author, 90)
  expect(author.note.rev).toBe(5)
})

test('purging a note after pruning leaves no files', async () => {
  const disk = new LyingDisk()
  const { history } = openHistory(disk)
  const author = writeUpTo(begun(history), 5, history).forget(4, history)
  const header = { noteId, client: '1001', seq: author.seq(), at: author.note.createdAt }
  author.do({ kind: 'note.purge', ...header }, history)
  await history.flush()
  expect(await disk.list('history')).toEqual([])
})

test('brought versions keep their author when the command that named it is forgotten, also on a device that fetches them', async () => {
  const { history } = openHistory(new LyingDisk())
  const author = begun(history)
  const name = (value: string | null) =>
    author.do(setting(authorField, value, { seq: author.seq() }), history)
  name(authorValue(one, { deviceId: '7', deviceName: 'Old desktop' }))
  writeUpTo(author, 6, history)
  name(null)
  writeUpTo(author, 7, history)
  const authorsIn = async (each: History) =>
    versionsOf(await each.read(author.note)).map(
      ({ deviceId, deviceName }) => deviceName ?? deviceId,
    )
  for (const before of [3, 5]) {
    author.forget(before, history)
    await history.flush()
  }
  const other = openHistory(new LyingDisk(), [author.note]).history
  expect(await other.adopt(noteId, await fileOf(history))).toBe(true)
  for (const each of [history, other])
    expect(await authorsIn(each)).toEqual([one, 'Old desktop', 'Old desktop'])
})
