import { isDeepStrictEqual } from 'node:util'
import { NoteStore } from '../../../src-main/storage/store/note-store.ts'
import { scan } from '../../../src-main/storage/store/scan.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import type { LyingDisk } from '../../support/lying-disk.ts'
import type { Accuse, Checker } from './witness.ts'

/** The note files never claim an index that is not applied yet. */
export function filesStayBehind(accuse: Accuse): Checker {
  return {
    settled(member, { index }) {
      const reached = member.filesIndex()
      if (reached <= index) return
      accuse('files stay behind', `the files of ${member.id} say ${reached}, applied is ${index}`)
    },
  }
}

/** Checks that the flushed note files equal the state. Returns the difference, or null. */
export async function filesDiffer(disk: LyingDisk, notes: readonly Note[]): Promise<string | null> {
  const stored = new Map<NoteId, Note>()
  const store = new NoteStore(disk.copy(), { clock: new ManualClock(), dir: 'notes' })
  const { files } = await scan(disk.copy(), 'notes')
  for (const id of files.keys()) {
    const read = await store.read(id)
    if (read !== null) stored.set(id, read.note)
  }
  const other = notes.find((note) => {
    // A command without effect is counted in the note and changes nothing that its file is for.
    const { seqs } = note
    return !isDeepStrictEqual({ ...stored.get(note.id), seqs }, note)
  })
  if (other !== undefined) return `note ${other.id} has another file`
  return stored.size === notes.length ? null : `${stored.size} files of ${notes.length} notes`
}
