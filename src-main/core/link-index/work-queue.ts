import type { NoteId } from '../../../src-shared/basics/ids.ts'

/** Other work gets a turn this often, in ms. */
export const sliceMs = 4

/** Notes that need some work. A note stays in the queue until work that began after its last change has ended. */
export class WorkQueue {
  readonly #work: (id: NoteId) => Promise<void> | null
  readonly #waiting = new Set<NoteId>()
  readonly #running = new Map<NoteId, Promise<void>>()

  /** `work` returns null if it is done at once. */
  constructor(work: (id: NoteId) => Promise<void> | null) {
    this.#work = work
  }

  get size(): number {
    return this.#waiting.size + this.#running.size
  }

  ids(): readonly NoteId[] {
    return [...this.#waiting, ...this.#running.keys()]
  }

  add(id: NoteId): void {
    this.#waiting.add(id)
  }

  /** Does the work that the note needs now. Null: it is done. */
  finish(id: NoteId): Promise<void> | null {
    const running = this.#running.get(id)
    if (running !== undefined) return running.then(() => this.finish(id) ?? undefined)
    if (!this.#waiting.delete(id)) return null
    const work = this.#work(id)?.finally(() => this.#running.delete(id)) ?? null
    if (work !== null) this.#running.set(id, work)
    return work
  }
}
