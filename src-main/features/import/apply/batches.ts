/** Stores a large import as it goes, so that its texts leave memory, and hands what the reader has derived to the search. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { snapshotBytes } from '../../../consensus/replica/snapshots.ts'
import type { ParsedText } from '../../../core/derived/derive-text.ts'
import { DiskFailed } from '../../../storage/disk/disk.ts'
import type { ImportParts } from './existing-notes.ts'

/**
 * In UTF-16 units: about 8,000 notes. Only texts that a snapshot holds leave memory, so a smaller batch would free none. A smaller
 * import leaves the storing to the background, and so answers sooner.
 */
export const batchLengthMax = snapshotBytes

export class Batches {
  readonly #member: ImportParts
  #length = 0
  #hasDerived = false

  constructor(member: ImportParts) {
    this.#member = member
  }

  get isFull(): boolean {
    return this.#length >= batchLengthMax
  }

  created(id: NoteId, text: string, derived: ParsedText | undefined): void {
    this.#length += text.length
    if (derived === undefined) return
    this.#hasDerived = true
    this.#member.derived.adopt(id, text, derived)
  }

  /** Does now what the background would do after the import. Notes that the group has not committed stay in memory. */
  async store(): Promise<void> {
    const { history, files, derived, replica, texts, self } = this.#member
    this.#length = 0
    if (self.writeBlocker() !== null) return
    await Promise.all([history.flush(), files.store.flush().catch(leaveToStore), derived.flush()])
    await replica.snapshotIfDue()
    await texts.evictIdle()
  }

  /** Afterwards a search reads none of the derived texts. */
  async end(): Promise<void> {
    if (this.#hasDerived) await this.#member.derived.flush()
  }
}

/** The store reports its failure and tries again. The log has the notes. */
function leaveToStore(cause: unknown): void {
  if (!(cause instanceof DiskFailed)) throw cause
}
