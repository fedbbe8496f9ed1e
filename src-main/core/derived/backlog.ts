import type { NoteId } from '../../../src-shared/basics/ids.ts'

/** Fewer notes are derived within a second or two, and searched quickly without that. */
export const backlogNotesMin = 1_000

/** The notes that wait to be derived. */
export class Backlog {
  readonly #ids = new Set<NoteId>()
  readonly #changed: () => void

  /** `changed` is called whenever `roughSize` has. */
  constructor(changed: () => void) {
    this.#changed = changed
  }

  get ids(): Iterable<NoteId> {
    return this.#ids
  }

  /** Rounded down to a multiple of `backlogNotesMin`. */
  get roughSize(): number {
    return this.#ids.size - (this.#ids.size % backlogNotesMin)
  }

  set(id: NoteId, isWaiting: boolean): void {
    const before = this.roughSize
    if (isWaiting) this.#ids.add(id)
    else this.#ids.delete(id)
    if (this.roughSize !== before) this.#changed()
  }
}
