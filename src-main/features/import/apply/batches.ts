/** Decides when an import's history and note files are written: after its answer, or earlier if a batch is full. */
import { DiskFailed } from '../../../storage/disk/disk.ts'
import type { ImportParts } from './existing-notes.ts'

/** Of text in UTF-8: about 65,000 notes of 2 KB. Storing a batch takes longer than importing it, so only memory limits its size. */
export const batchBytesMax = 128 * 1024 * 1024

export class Batches {
  readonly #member: ImportParts
  readonly #bytesMax: number
  #bytes = 0

  constructor(member: ImportParts, bytesMax = batchBytesMax) {
    this.#member = member
    this.#bytesMax = bytesMax
  }

  /** [H4] A snapshot must not overtake the history, however short the notes are, and whatever else has filled the log. */
  get isFull(): boolean {
    return this.#bytes >= this.#bytesMax || this.#member.replica.isSnapshotUrgent
  }

  /** Keeps the background's writing from competing with the import. The outbox or the log has each note. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const resumeHistory = this.#member.history.postpone()
    const resumeFiles = this.#member.files.store.postpone()
    try {
      return await work()
    } finally {
      resumeHistory()
      resumeFiles()
    }
  }

  countText(text: string): void {
    this.#bytes += Buffer.byteLength(text)
  }

  /** Does now what the background would do after the import. Notes that the group has not committed stay in memory. */
  async store(): Promise<void> {
    const { history, files, replica, texts, self } = this.#member
    this.#bytes = 0
    if (self.writeBlocker() !== null) return
    await Promise.all([history.flush(), files.store.flush().catch(leaveToStore)])
    await replica.snapshotIfDue()
    await texts.evictIdle()
  }
}

/** The store reports its failure and tries again. The log has the notes. */
function leaveToStore(cause: unknown): void {
  if (!(cause instanceof DiskFailed)) throw cause
}
