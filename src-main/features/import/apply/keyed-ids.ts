import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'

/**
 * The note ids that follow from one key of another app. The formula must never change, or later imports would double their notes.
 *
 * Each note with the key has a slot, which says nothing about which note it is. A slot whose note was trashed or purged gets a new id.
 */
export class KeyedIds {
  /** The ids that notes had before this import: for each slot, oldest first. */
  readonly given: (readonly NoteId[])[] = []
  readonly #key: string
  readonly #isIdTaken: (id: NoteId) => boolean
  #slot = 0

  /** `isIdTaken`: any note has or had the id. */
  constructor(key: string, isIdTaken: (id: NoteId) => boolean) {
    this.#key = key
    this.#isIdTaken = isIdTaken
    for (;;) {
      const { given } = this.#idsIn(this.given.length)
      if (given.length === 0) break
      this.given.push(given)
    }
  }

  /** The id for a new note. `isLive`: a note outside the trash has the id. */
  next(isLive: (id: NoteId) => boolean): NoteId {
    for (;;) {
      const { given, free } = this.#idsIn(this.#slot++)
      if (!given.some(isLive)) return free
    }
  }

  #idsIn(slot: number): { readonly given: readonly NoteId[]; readonly free: NoteId } {
    const given: NoteId[] = []
    for (;;) {
      const id = textHash(`${this.#key}\n${slot}\n${given.length}`).slice(0, 32)
      if (!this.#isIdTaken(id)) return { given, free: id }
      given.push(id)
    }
  }
}
