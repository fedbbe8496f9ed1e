import type { NoteId } from '../../../../src-shared/basics/ids.ts'

/**
 * A lock for each note, which keeps its writes in their order of arrival even if one waits for a thread or for the note's text. A
 * free lock is taken synchronously, so that the document has the edit in the caller's turn.
 */
export class WriteOrder {
  /** For each note with a write in progress: the writes that wait behind it. */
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
