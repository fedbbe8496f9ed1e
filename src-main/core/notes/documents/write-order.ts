import type { NoteId } from '../../../../src-shared/base/ids.ts'

/** Keeps the writes to a note in the order of their arrival, although one may wait for a thread or for the note's text. */
export class WriteOrder {
  /** For each note with a write under way: the writes behind it. */
  readonly #waiting = new Map<NoteId, (() => void)[]>()

  /** Resolves when the earlier writes have left; null if there are none. Each call needs its `leave`. */
  enter(id: NoteId): Promise<void> | null {
    const waiting = this.#waiting.get(id)
    if (waiting !== undefined) return new Promise((resolve) => waiting.push(resolve))
    this.#waiting.set(id, [])
    return null
  }

  leave(id: NoteId): void {
    const next = this.#waiting.get(id)?.shift()
    if (next === undefined) this.#waiting.delete(id)
    else next()
  }
}
