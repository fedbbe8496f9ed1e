import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Outbox } from '../../../storage/outbox/outbox.ts'

/** A scrub rewrites the whole outbox, so the deletions of this time share one. */
const scrubEveryMs = 2_000

/** Erases permanently deleted text from the outbox [O5]. */
export class Scrubber {
  readonly #outbox: Outbox
  #scrubbedAt = Number.NEGATIVE_INFINITY

  constructor(outbox: Outbox) {
    this.#outbox = outbox
  }

  /** The note or its older versions were deleted. */
  erase(noteId: NoteId): void {
    this.#outbox.erase(noteId)
  }

  /** For deletions that this run has not seen as entries: they came in a snapshot, or before a restart. */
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
