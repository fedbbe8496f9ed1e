/** A history file with a flipped bit: what is served, what is kept, and what repairs it. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findCopies } from '../../../src-main/core/data-dir/copies.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { readWhole } from '../../../src-main/storage/disk/durable.ts'
import { headerBytes, readFrame } from '../../../src-main/storage/history-files/frames.ts'
import { fetchedBytesMax, type History } from '../../../src-main/storage/history-files/history.ts'
import { textAt, versionsOf } from '../../../src-main/storage/history-files/note-history.ts'
import { checkpointChanges } from '../../../src-main/storage/history-files/waiting-steps.ts'
import { SealedDisk } from '../../../src-main/storage/sealed/sealed-disk.ts'
import { flipBit, LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { cases, stride } from '../../support/volume.ts'
import { Author, completeName, noteId, openHistory } from './support.ts'

const name = completeName('history', noteId)
const lines = ['- milk\n', '- {"i":1} eggs\n', '- milk\n', '\n']

/** A list whose lines repeat, come and go, and which is renamed now and then. */
function type(author: Author, count: number, ...listening: readonly History[]): void {
  for (let n = 0; n < count; n++) {
    const { rev, body } = author.note
    if (rev % 3 === 2) author.edit(0, Math.min(9, body.length), '', ...listening)
    else author.edit(body.length, body.length, lines[rev % lines.length] ?? '', ...listening)
    if (rev % 40 === 39) author.title(`List ${rev % 80}`, ...listening)
  }
}

async function written(disk: Disk, count: number): Promise<Author> {
  const { history } = openHistory(disk)
  const author = new Author().begin('Shopping\n', history)
  for (let typed = 0; typed < count; typed += 10) {
    type(author, 10, history)
    await history.flush()
  }
  await history.sync()
  return author
}

/** The revisions that are not listed with their text. Fails if any text is wrong. */
async function lostOf(history: History, author: Author): Promise<number[]> {
  const read = await history.read(author.note)
  const texts = author.texts.map((_, rev) => textAt(read, rev))
  expect(texts).toEqual(texts.map((text, rev) => (text === null ? null : author.texts[rev])))
  const listed = new Set(versionsOf(read).map(({ rev }) => rev))
  const from = author.note.historyStart?.rev ?? 1
  return [...texts.keys()].filter((rev) => rev >= from && !(listed.has(rev) && texts[rev] !== null))
}

async function copiesOn(disk: Disk): Promise<Buffer[]> {
  const files = (await findCopies(disk)).flatMap((copy) => copy.files)
  return Promise.all(files.map((file) => readWhole(disk, file.name)))
}

function framesIn(bytes: Uint8Array) {
  const found = []
  for (let at = headerBytes; at < bytes.length;) {
    const read = readFrame(bytes, at)
    if (read.kind !== 'frame') throw new Error('The file is not sound.')
    found.push({ at, ...read })
    at += read.length
  }
  return found
}

/** The disk takes a few more bytes. */
function fillUp(disk: LyingDisk): void {
  let writes = 0
  disk.fault = ({ verb }) => {
    if (verb !== 'write') return null
    return ++writes === 1 ? { kind: 'short', bytes: 30 } : { kind: 'fail', failure: 'full' }
  }
}

/** By default, a bit of the change that made revision 100 flips. */
async function damaged(isHit = (frame) => frame.command?.base === 99) {
  const disk = new LyingDisk()
  const author = await written(disk, checkpointChanges + 100)
  const sound = await readWhole(disk, name)
  const hit = framesIn(sound).find(({ frame }) => isHit(frame))
  flipBit(disk, name, 8 * (hit.at + 20))
  return { disk, author, sound, bytes: await readWhole(disk, name) }
}

test('[H21] wherever a bit flips, at most one version is lost, and the file is kept before it changes', async () => {
  const first = new LyingDisk()
  const sound = await written(first, checkpointChanges + 40).then(() => readWhole(first, name))
  const starts = framesIn(sound).map(({ at }) => at)
  const places = fc.oneof(
    fc.nat(sound.length - 1),
    fc.nat(headerBytes + 8),
    fc.tuple(fc.constantFrom(...starts), fc.nat(7)).map(([at, more]) => at + more),
    fc.integer({ min: starts.at(-2), max: sound.length - 1 }),
  )
  const property = fc.asyncProperty(places, fc.nat(7), fc.boolean(), async (at, bit, isRead) => {
    fc.pre(at !== headerBytes - 1 || bit > 0) // Version 0 is read like version 1.
    const author = new Author().begin('Shopping\n')
    type(author, 300)
    const disk = first.copy()
    const bytes = Buffer.from(sound.with(at, sound[at] ^ (1 << bit)))
    disk.tamper(name, bytes)
    const { history, failures } = openHistory(disk, [author.note])
    if (isRead) expect((await lostOf(history, author)).length).toBeLessThanOrEqual(1)
    type(author, 70, history)
    await history.sync()
    const later = openHistory(disk.copy(), [author.note]).history
    expect((await lostOf(later, author)).length).toBeLessThanOrEqual(1)
    expect(await copiesOn(disk)).toEqual([bytes])
    expect(failures).toEqual([])
  })
  await fc.assert(property, cases(30))
})

test.each([
  ['the header', 3],
  ['the version', headerBytes - 1],
  ['a full text', null],
])('a bit in %s costs nothing, and other devices still get the file', async (_, at) => {
  const { disk, author, sound } = await damaged((frame) => frame.kind === 'text')
  if (at !== null) disk.tamper(name, sound.with(at, sound[at] ^ 4))
  const { history } = openHistory(disk, [author.note])
  expect(await lostOf(history, author)).toEqual([])
  const other = openHistory(new LyingDisk(), [author.note]).history
  const chunk = await history.readChunk(noteId, 0, fetchedBytesMax)
  expect(await other.adopt(noteId, chunk.bytes)).toBe(true)
  expect(await copiesOn(disk)).toHaveLength(1)
})

test('the versions between two damaged places are served if a full text is among them', async () => {
  const { disk, author, sound } = await damaged()
  const second = framesIn(sound).find(({ frame }) => frame.command?.base === 279)
  flipBit(disk, name, 8 * (second.at + 20))
  expect(await lostOf(openHistory(disk, [author.note]).history, author)).toEqual([100, 280])
})

test.each([true, false])('another device’s file repairs it; read before: %s', async (isRead) => {
  const { disk, author, sound, bytes } = await damaged()
  const { history } = openHistory(disk, [author.note])
  if (isRead) {
    expect(await lostOf(history, author)).toEqual([100])
    expect(await history.lacking(10)).toEqual([noteId])
    expect(await history.readChunk(noteId, 0, 100)).toBeNull()
  }
  expect(await history.adopt(noteId, sound)).toBe(true)
  expect(await lostOf(history, author)).toEqual([])
  expect(await copiesOn(disk)).toEqual([bytes])
})

test.each([
  ['before', 50, [100]],
  ['behind', 150, []],
])('older versions are deleted from a place %s the damage', async (_, before, lost) => {
  const { disk, author, bytes } = await damaged()
  const { history } = openHistory(disk, [author.note])
  author.forget(before, history)
  expect(await lostOf(history, author)).toEqual(lost)
  expect((await history.frames(noteId))[0]).toMatchObject({ kind: 'start', rev: before - 1 })
  expect(await copiesOn(disk)).toEqual([bytes])
})

test('a start finishes deleting older versions in a file whose first frame is damaged', async () => {
  const { disk, author } = await damaged((frame) => frame.command?.kind === 'note.create')
  author.forget(150)
  await openHistory(disk, [author.note]).history.flush()
  const [file] = (await disk.names('history')).filter((each) => each.startsWith(noteId))
  const [first] = framesIn(await readWhole(disk, `history/${file}`))
  expect(first.frame).toMatchObject({ kind: 'start', rev: 149 })
})

test('after a sync, which lets the log go, a power cut loses no version', async () => {
  const disk = new LyingDisk()
  const author = await written(disk, 30)
  const { history } = openHistory(
    disk.crash(() => false),
    [author.note],
  )
  expect(await lostOf(history, author)).toEqual([])
})

test('[H21] a power cut at any moment of the repair leaves the damaged file or its copy', async () => {
  const { disk: first, author, bytes } = await damaged()
  for (let cut = 1, isCut = true; isCut; cut += stride) {
    const disk = first.copy()
    let calls = 0
    disk.fault = () => (++calls >= cut ? { kind: 'cut' } : null)
    await openHistory(disk, [author.note]).history.frames(noteId)
    isCut = calls >= cut
    const left = disk.crash(() => cut % 2 === 0)
    expect(await lostOf(openHistory(left, [author.note]).history, author), `${cut}`).toEqual([100])
    expect(await copiesOn(left), `${cut}`).toEqual([bytes])
  }
})

test('on a full disk the file stays as it is and is served, and is repaired once there is room', async () => {
  const { disk, author, bytes } = await damaged()
  const { history, failures } = openHistory(disk, [author.note])
  fillUp(disk)
  type(author, 3, history)
  expect(await lostOf(history, author)).toEqual([100])
  expect([await readWhole(disk, name), await copiesOn(disk)]).toEqual([bytes, []])
  disk.fault = () => null
  type(author, 70, history)
  expect(await lostOf(history, author)).toEqual([100])
  expect([await copiesOn(disk), failures]).toEqual([[bytes], []])
})

test('a write that a full disk has interrupted is no damage, and leaves no copy', async () => {
  const disk = new LyingDisk()
  const author = await written(disk, 10)
  const { history } = openHistory(disk, [author.note])
  fillUp(disk)
  type(author, 3, history)
  await history.flush()
  disk.fault = () => null
  type(author, 70, history)
  expect([await lostOf(history, author), await copiesOn(disk)]).toEqual([[], []])
})

test('in an encrypted folder a bit costs the versions of one write, and the copy is encrypted', async () => {
  const stored = new LyingDisk()
  const sealed = () => new SealedDisk(stored, new Uint8Array(32).fill(7), seededRandom(1))
  const author = await written(sealed(), 300)
  const file = (await stored.list('history')).find((each) => each.name.endsWith('.hist'))
  flipBit(stored, `history/${file.name}`, 8 * Math.floor(file.size / 3))
  const disk = sealed()
  const bytes = await readWhole(disk, name)
  const { history } = openHistory(disk, [author.note])
  type(author, 1, history)
  expect(await lostOf(history, author)).toHaveLength(10)
  expect(await copiesOn(disk)).toEqual([bytes])
  for (const each of stored.files().keys()) {
    expect(each).not.toContain(noteId)
    expect((await readWhole(stored, each)).includes('milk')).toBe(false)
  }
})
