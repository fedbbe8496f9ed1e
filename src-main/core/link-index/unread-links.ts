import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { viewLinkSign } from '../../logic/evaluator/view-links.ts'
import type { NoteReader } from './note-reader.ts'
import type { WorkQueue } from './work-queue.ts'

/** With more unindexed notes than this, none is scanned, and they are assumed to contain links. */
export const unreadScannedMax = 200

/** Whether the notes that are not indexed yet may contain links. Each version of a text without links is scanned only once. */
export class UnreadLinks {
  readonly #unread: Pick<WorkQueue, 'size' | 'ids'>
  readonly #notes: Pick<NoteReader, 'heldText'>
  readonly #linkless = new Set<NoteId>()

  constructor(unread: Pick<WorkQueue, 'size' | 'ids'>, notes: Pick<NoteReader, 'heldText'>) {
    this.#unread = unread
    this.#notes = notes
  }

  /** Call when the note has changed, and when it is read. */
  forget(id: NoteId): void {
    this.#linkless.delete(id)
  }

  /** Errs towards true. */
  mayExist(): boolean {
    if (this.#unread.size > unreadScannedMax) return true
    for (const id of this.#unread.ids()) {
      if (this.#linkless.has(id)) continue
      const text = this.#notes.heldText(id)
      if (text === null || /\][(:]/.test(text) || viewLinkSign.test(text)) return true
      this.#linkless.add(id)
    }
    return false
  }
}
