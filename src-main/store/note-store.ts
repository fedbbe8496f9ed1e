import type { NoteId } from '../../src-shared/base/ids.ts'
import type { HeldNote } from '../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'
import type { DiskFailed } from '../disk/disk.ts'
import type { StoredNote } from './note-file.ts'

/**
 * The applied notes as files, one each. A write-behind projection of the log: no acknowledgement waits for it, and it can
 * always be rebuilt.
 */
export interface NoteStore {
  /** Null if the note has no intact file. The next `reflect` rewrites a damaged file. */
  read(noteId: NoteId): Promise<StoredNote | null>
  /** Whether exactly this state of the note is durable and no newer state is queued. */
  holds(note: HeldNote): boolean
  /** Queues the note's current state and returns at once. The last call per note wins. */
  reflect(note: Note): void
  /** The note was purged by the command at this index. Returns at once. */
  purged(noteId: NoteId, index: number): void
  /**
   * Passes all notes as of `index`: call at every start and after the whole state was replaced. Returns at once. Missing,
   * damaged, outdated and surplus files are repaired in the background; until then the durable index is 0.
   */
  reconcile(notes: Iterable<Note>, index: number): void
  /** Everything that was reflected with an index up to this one is durable here. 0 while nothing is known. */
  durableIndex(): number
  /** Notes that wait to be written. */
  waiting(): number
  /** Why the last attempt to write failed; null: it succeeded. */
  lastFailure(): DiskFailed | null
  /** Calls `listener` whenever writing starts or stops failing. */
  onFailureChange(listener: () => void): void
  /** Resolves when everything reflected before is durable; rejects with `DiskFailed` when the disk refuses it. */
  flush(): Promise<void>
  /** Flushes and stops; after `withinMs` only the current round is finished. The next start rebuilds unwritten notes. */
  close(withinMs?: number): Promise<void>
}
