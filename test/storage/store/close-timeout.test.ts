import { expect, test } from 'vitest'
import { NoteStore, roundNotesMax } from '../../../src-main/storage/store/note-store.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const at = '2030-01-01T00:00:00.000Z'

function note(n: number): Note {
  const metadata = { title: null, body: `note ${n}`, tags: [], fields: {}, trashed: false }
  const times = { createdAt: at, updatedAt: at }
  const id = n.toString(16).padStart(32, '0')
  const rest = { origin: null, seqs: {}, recent: [], conflicts: [], chain: '' }
  return { id, rev: 1, index: n, ...metadata, ...times, ...rest }
}

test('a close that times out stops after the current round, and the rest is rebuilt', async () => {
  const disk = new LyingDisk()
  const clock = new ManualClock()
  const store = new NoteStore(disk, { clock, dir: 'notes' })
  const notes = Array.from({ length: 3 * roundNotesMax }, (_, n) => note(n + 1))
  store.reconcile(notes, notes.length)
  let renames = 0
  disk.fault = ({ verb }) => {
    if (verb === 'rename' && ++renames === 1) clock.advance(100)
    return null
  }
  await store.close(100)
  expect(store.waiting()).toBe(2 * roundNotesMax)
  disk.fault = () => null
  const again = new NoteStore(disk, { clock, dir: 'notes' })
  again.reconcile(notes, notes.length)
  await again.flush()
  expect(again.durableIndex()).toBe(notes.length)
  await again.close()
})

test('a close that times out does not wait for the check of all files, and changes none', async () => {
  const disk = new LyingDisk()
  const clock = new ManualClock()
  const notes = Array.from({ length: 100 }, (_, n) => note(n + 1))
  const first = new NoteStore(disk, { clock, dir: 'notes' })
  first.reconcile(notes, notes.length)
  await first.close()
  const before = disk.files()
  const store = new NoteStore(disk, { clock, dir: 'notes' })
  store.reconcile(notes, notes.length)
  let reads = 0
  disk.fault = ({ verb }) => {
    if (verb === 'read' && ++reads === 20) clock.advance(100)
    return null
  }
  await store.close(100)
  expect(reads).toBeLessThan(50)
  expect(disk.files()).toEqual(before)
})
