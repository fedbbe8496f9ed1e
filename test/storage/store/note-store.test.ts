import { expect, test } from 'vitest'
import { roundNotesMax } from '../../../src-main/storage/store/note-store.ts'
import {
  settleMs,
  settleMsMax,
  waitingLengthMax,
} from '../../../src-main/storage/store/waiting-notes.ts'
import { originAt } from '../../logic/replicated/commands.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { begun, count, fileOf, loaded, note, noteId, opened, settled } from './examples.ts'

/** Until the first file is being written. */
async function writing(disk: WatchedDisk): Promise<void> {
  while (count(disk, 'write') === 0) await null
}

test('opening writes nothing, and a store that nothing happens to writes nothing at its close', async () => {
  const disk = new WatchedDisk()
  const { store } = opened(disk)
  await store.close()
  expect(disk.calls).toEqual([])
})

test('a stored note survives a restart with all its fields', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  const full = note(1, 7, {
    rev: 3,
    title: 'Titel “ü”',
    body: 'one\r\ntwo\u2028\0😀\ufeff',
    tags: ['a', 'b'],
    fields: { pinned: true },
    trashed: true,
    origin: originAt('a/b.md', true),
    seqs: { '12': { seq: 4, at: 'x', rev: 3, index: 7 } },
    recent: [
      {
        rev: 3,
        index: 7,
        term: 1,
        client: '12',
        seq: 4,
        at: 'x',
        changes: [1, [0, 'a', '']],
        removed: '',
      },
    ],
  })
  store.reflect(full)
  store.reflect(note(2, 8))
  await store.close()
  const { notes, found, damaged } = await loaded(disk.afterPowerCut(() => false))
  expect(notes).toEqual([full, note(2, 8)])
  expect(found.map(({ index }) => index).sort()).toEqual([7, 8])
  expect(damaged).toEqual([])
})

test('a removed note stays removed after a restart', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  store.reflect(note(1, 1))
  store.reflect(note(2, 2))
  await store.flush()
  store.onPurged(noteId(1), 3)
  store.onPurged(noteId(9), 4)
  await store.close()
  const { notes } = await loaded(disk.afterPowerCut(() => false))
  expect(notes).toEqual([note(2, 2)])
})

test('writes are debounced, so many updates of a note write one file', async () => {
  const disk = new WatchedDisk()
  const { store, clock } = begun(disk)
  for (let index = 1; index <= 1_000; index++) store.reflect(note(1, index))
  expect(store.waiting()).toBe(1)
  clock.advance(settleMs - 1)
  await settled()
  expect(disk.fileNames()).toEqual([])
  clock.advance(1)
  await settled()
  expect(store.waiting()).toBe(0)
  expect(count(disk, 'sync')).toBe(1)
  expect((await loaded(disk)).notes).toEqual([note(1, 1_000)])
})

test('a constantly changing note is still written, and a long one less often', async () => {
  const disk = new WatchedDisk()
  const { store, clock } = opened(disk)
  const long = 'x'.repeat(2_000_000)
  let files = 0
  for (let tick = 1; tick <= 60; tick++) {
    store.reflect(note(1, tick))
    store.reflect(note(2, tick, { body: long }))
    clock.advance(settleMs)
    await settled()
    files = disk.calls.filter((call) => call === `sync ${fileOf(1)}.tmp`).length
    expect(files).toBe(tick)
  }
  expect(settleMsMax).toBe(30_000)
  expect(disk.calls.filter((call) => call === `sync ${fileOf(2)}.tmp`)).toHaveLength(2)
})

test('a short note does not wait for the long one that came before it', async () => {
  const disk = new WatchedDisk()
  const { store, clock } = opened(disk)
  store.reflect(note(1, 1, { body: 'x'.repeat(1_000_000) }))
  store.reflect(note(2, 2))
  clock.advance(settleMs)
  await settled()
  expect(disk.fileNames()).toContain(fileOf(2))
  expect(store.durableIndex()).toBe(0)
  clock.advance(settleMsMax)
  await settled()
  expect(store.durableIndex()).toBe(2)
})

test('above a limit of pending text, notes are written without delay', async () => {
  const disk = new WatchedDisk()
  const { store, clock } = opened(disk)
  const body = 'x'.repeat(waitingLengthMax / 4)
  for (const number of [1, 2, 3, 4]) store.reflect(note(number, number, { body }))
  clock.advance(0)
  await settled()
  expect(disk.fileNames()).toEqual([])
  store.reflect(note(5, 5))
  clock.advance(0)
  await settled()
  expect(store.waiting()).toBe(0)
})

test('a round of many notes takes one fsync of the directory', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  for (let number = 0; number <= roundNotesMax; number++) store.reflect(note(number, number + 1))
  await store.flush()
  expect(count(disk, 'sync')).toBe(roundNotesMax + 1)
  // The root for the directory itself, and two rounds.
  expect(count(disk, 'syncDir')).toBe(1 + 2)
})

test('the durable index is just below the oldest unwritten change', async () => {
  const disk = new WatchedDisk()
  const { store, clock } = opened(disk)
  store.reconcile([], 0)
  await store.flush()
  expect(store.durableIndex()).toBe(0)
  store.reflect(note(1, 5))
  store.reflect(note(2, 6))
  expect(store.durableIndex()).toBe(4)
  await store.flush()
  expect(store.durableIndex()).toBe(6)
  store.reflect(note(1, 8))
  store.reflect(note(1, 9))
  expect(store.durableIndex()).toBe(7)
  clock.advance(settleMs)
  await settled()
  expect(store.durableIndex()).toBe(9)
})

test('a change that arrives while its note is being written is written too', async () => {
  const disk = new WatchedDisk()
  const { store } = opened(disk)
  store.reflect(note(1, 1))
  const flushing = store.flush()
  await writing(disk)
  store.reflect(note(1, 2))
  store.reflect(note(2, 3))
  await flushing
  await store.flush()
  expect(store.durableIndex()).toBe(3)
  expect((await loaded(disk.afterPowerCut(() => false))).notes).toEqual([note(1, 2), note(2, 3)])
})

test('a note whose file is up to date is not written again', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  first.store.reflect(note(1, 1))
  await first.store.close()
  const { store } = opened(disk)
  await store.read(noteId(1))
  const syncs = count(disk, 'sync')
  store.reflect(note(1, 1))
  await store.close()
  expect(count(disk, 'sync')).toBe(syncs)
})

test('replayed states that are older than a note’s file are not written', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  first.store.reflect(note(1, 9))
  await first.store.close()
  const { store } = opened(disk)
  for (const index of [5, 7, 9]) store.reflect(note(1, index))
  await store.flush()
  expect(disk.calls.filter((call) => call === `sync ${fileOf(1)}.tmp`)).toHaveLength(1)
  expect(store.durableIndex()).toBe(9)
})

test('the same index with a different history is written as a new state', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  first.store.reflect(note(1, 9))
  await first.store.close()
  const { store } = opened(disk)
  const other = note(1, 9, { chain: 'another', body: 'another' })
  store.reflect(other)
  await store.close()
  expect((await loaded(disk)).notes).toEqual([other])
})

test('reconciling writes missing, outdated and damaged files, removes surplus ones, and leaves the rest', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  for (const number of [1, 2, 3, 4, 5]) first.store.reflect(note(number, number))
  await first.store.close()
  await disk.remove(fileOf(2))
  disk.put(fileOf(3), disk.get(fileOf(3)).slice(0, 40))
  const now = [note(1, 1), note(2, 2), note(3, 3), note(4, 14), note(6, 15)]
  for (const isLoaded of [false, true]) {
    const copy = disk.afterKill()
    const { store, clock } = opened(copy)
    if (isLoaded) await store.read(noteId(1))
    store.reconcile(now, 20)
    clock.advance(settleMs)
    await settled()
    clock.advance(settleMs)
    await settled()
    expect(store.durableIndex()).toBe(20)
    const written = copy.calls.filter((call) => call.startsWith('sync '))
    expect(written.sort()).toEqual([2, 3, 4, 6].map((number) => `sync ${fileOf(number)}.tmp`))
    const after = await loaded(copy.afterPowerCut(() => false))
    expect(after.notes).toEqual(now)
    expect(after.damaged).toEqual([])
  }
})

test('a pending write of a note that the replaced state lacks leaves no file', async () => {
  const disk = new WatchedDisk()
  const { store } = opened(disk)
  await store.read(noteId(1))
  store.reflect(note(1, 1))
  const flushing = store.flush()
  await writing(disk)
  store.reflect(note(2, 2))
  store.reconcile([note(3, 30)], 30)
  await flushing
  await store.flush()
  const { notes } = await loaded(disk.afterPowerCut(() => false))
  expect(notes).toEqual([note(3, 30)])
})

test('nothing is reported as durable until a reconciled state is on disk', async () => {
  const disk = new WatchedDisk()
  const { store, clock } = opened(disk)
  store.reconcile([note(1, 50)], 60)
  store.reflect(note(2, 61))
  await store.read(noteId(1))
  expect(store.durableIndex()).toBe(0)
  clock.advance(settleMs)
  await settled()
  expect(store.durableIndex()).toBe(61)
})

test('a different state at the same index is written', async () => {
  const disk = new WatchedDisk()
  const first = begun(disk)
  first.store.reflect(note(1, 9))
  await first.store.close()
  const { store } = opened(disk)
  store.reconcile([note(2, 8)], 9)
  await store.close()
  const { notes } = await loaded(disk)
  expect(notes).toEqual([note(2, 8)])
})

test('a write rejected by a full disk does not later overwrite newer data', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  await store.flush()
  disk.calls = []
  disk.fails = (verb) => (verb === 'rename' ? 'full' : null)
  store.reflect(note(1, 1))
  const flushing = store.flush()
  await writing(disk)
  store.reflect(note(1, 2))
  await expect(flushing).rejects.toMatchObject({ failure: 'full' })
  disk.fails = () => null
  await store.flush()
  expect((await loaded(disk)).notes).toEqual([note(1, 2)])
})

test('the file of a purged note is removed, even if the round that wrote it failed', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  await store.flush()
  disk.fails = (verb, name) => (verb === 'rename' && name.includes(noteId(2)) ? 'full' : null)
  store.reflect(note(1, 1))
  store.reflect(note(2, 2))
  await expect(store.flush()).rejects.toMatchObject({ failure: 'full' })
  store.onPurged(noteId(1), 3)
  disk.fails = () => null
  await store.flush()
  const { notes } = await loaded(disk)
  expect(notes).toEqual([note(2, 2)])
})

test('an empty state empties the directory', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  first.store.reflect(note(1, 1))
  await first.store.close()
  const { store } = opened(disk)
  store.reconcile([], 5)
  await store.close()
  expect((await loaded(disk)).notes).toEqual([])
})

test('a single note can be read', async () => {
  const disk = new WatchedDisk()
  const { store } = opened(disk)
  store.reflect(note(1, 1))
  await store.flush()
  expect(await store.read(noteId(1))).toEqual({ note: note(1, 1), index: 1 })
  expect(await store.read(noteId(2))).toBeNull()
  disk.put(fileOf(1), new Uint8Array(3))
  expect(await store.read(noteId(1))).toBeNull()
})

test('a note’s file keeps the released property names', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  const full = note(1, 7, { origin: originAt('a.md', false), historyStart: { rev: 2, text: 'f' } })
  store.reflect(full)
  await store.close()
  const stored = Buffer.from(disk.get(fileOf(1))).toString()
  for (const part of ['"taken":{"source":', '"receipts":[],"chain"', '"kept":{"rev":2,']) {
    expect(stored).toContain(part)
  }
  expect((await loaded(disk)).notes).toEqual([full])
})
