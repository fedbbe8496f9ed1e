import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'

/** Derives note ids from the ids of another app. The formula must never change, or later imports would double their notes. */
export class KeyedIds {
  readonly #isLive: (id: NoteId) => boolean
  readonly #isGiven: (id: NoteId) => boolean
  /** How often each key has occurred in this import. */
  readonly #occurrences = new Map<string, number>()

  /** `isLive`: the note exists outside the trash. `isGiven`: any note has or had the id. */
  constructor(isLive: (id: NoteId) => boolean, isGiven: (id: NoteId) => boolean) {
    this.#isLive = isLive
    this.#isGiven = isGiven
  }

  /**
   * The id of the note with this key, or else a free one. If the note was trashed or purged here, it is imported again under
   * another id. Null: it is deleted in both apps.
   */
  next(key: string, isTrashed: boolean): NoteId | null {
    const occurrence = this.#occurrences.get(key) ?? 0
    this.#occurrences.set(key, occurrence + 1)
    for (let generation = 0; ; generation++) {
      const id = textHash(`${key}\n${occurrence}\n${generation}`).slice(0, 32)
      if (this.#isLive(id) || !this.#isGiven(id)) return id
      if (isTrashed) return null
    }
  }
}
