import type { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import type { StoredNote } from '../../../src-main/storage/store/note-file.ts'
import { NoteStore } from '../../../src-main/storage/store/note-store.ts'
import { scan } from '../../../src-main/storage/store/scan.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import type { WatchedDisk } from '../../support/watched-disk.ts'

export const dir = 'notes'

export function noteId(number: number): string {
  return number.toString(16).padStart(32, '0')
}

export function fileOf(number: number): string {
  return `${dir}/${noteId(number)}.json`
}

/** The number of disk calls so far. */
export function count(disk: WatchedDisk, verb: string): number {
  return disk.calls.filter((call) => call.startsWith(`${verb} `)).length
}

export function note(number: number, index: number, parts: Partial<Note> = {}): Note {
  return {
    id: noteId(number),
    rev: 1,
    index,
    title: null,
    body: `note ${number} at ${index}`,
    tags: [],
    fields: {},
    trashed: false,
    createdAt: '2026-01-01T00:00:00.000Z',
    updatedAt: '2026-01-01T00:00:00.000Z',
    origin: null,
    seqs: {},
    recent: [],
    conflicts: [],
    chain: `chain ${number} ${index}`,
    ...parts,
  }
}

export interface Opened {
  readonly store: NoteStore
  readonly clock: ManualClock
  readonly failures: DiskFailed[]
}

export function opened(disk: WatchedDisk): Opened {
  const clock = new ManualClock()
  const failures: DiskFailed[] = []
  const failed = (failure: DiskFailed) => void failures.push(failure)
  return { store: new NoteStore(disk, { clock, dir, failed }), clock, failures }
}

/** Opens an empty store, as for a new group. */
export function begun(disk: WatchedDisk): Opened {
  const fresh = opened(disk)
  fresh.store.reconcile([], 0)
  return fresh
}

/** What a start would read from the directory: notes by id, and the damaged files. */
export async function loaded(disk: WatchedDisk) {
  const { store } = opened(disk)
  const { files, damaged } = await scan(disk, dir)
  const read = await Promise.all([...files.keys()].map((id) => store.read(id)))
  const found = read.filter((stored): stored is StoredNote => stored !== null)
  const notes = found.map((stored) => stored.note).sort((a, b) => (a.id < b.id ? -1 : 1))
  return { store, damaged, notes, found }
}

/** Waits until the work that timers have started is done. The simulated disk needs only event loop turns. */
export async function settled(): Promise<void> {
  for (let turn = 0; turn < 50; turn++) await new Promise((resolve) => setImmediate(resolve))
}
