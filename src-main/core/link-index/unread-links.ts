import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { NoteReader } from './note-reader.ts'
import type { WorkQueue } from './work-queue.ts'

/** More unread notes than this are not looked through: one of them is taken to link. */
export const unreadScannedMax = 200

/** Whether the notes that the index has yet to read may hold links. Each version of a text without any is looked through once. */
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
      if (text === null || /\[\[|\][(:]/.test(text)) return true
      this.#linkless.add(id)
    }
    return false
  }
}
