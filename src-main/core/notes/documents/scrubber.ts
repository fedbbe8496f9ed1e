import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Outbox } from '../../../storage/outbox/outbox.ts'

/** A scrub rewrites the whole outbox, so all deletions within this interval share one. */
const scrubEveryMs = 2_000

/** Schedules the rewriting of the outbox after permanent deletions, because its log file still holds the deleted text [O5]. */
export class Scrubber {
  readonly #outbox: Outbox
  #scrubbedAt = Number.NEGATIVE_INFINITY

  constructor(outbox: Outbox) {
    this.#outbox = outbox
  }

  /** Call when the note or its older versions were deleted permanently. */
  erase(noteId: NoteId): void {
    this.#outbox.erase(noteId)
  }

  /** Finds the deletions that this run has not seen as entries, because they came in a snapshot or before a restart. */
  eraseDeleted({ notes }: NotesState, isOpen: (id: NoteId) => boolean): void {
    for (const id of this.#outbox.loggedNoteIds) {
      const note = notes.get(id)
      if (note === undefined ? !isOpen(id) : note.historyStart !== undefined) this.erase(id)
    }
  }

  tick(now: number): void {
    if (!this.#outbox.needsScrub || now - this.#scrubbedAt < scrubEveryMs) return
    this.#scrubbedAt = now
    this.#outbox.scrub()
  }
}
