import { Lock } from '../../../src-shared/basics/lock.ts'
import { SyncFailed } from './durable.ts'

/**
 * A small file that is rewritten whole, in the background, whenever its content changes. After a failure (a full disk, a
 * virus scanner that holds the file) the next change tries again. A failed fsync is final: the file is not written again in this run.
 */
export class RewrittenFile {
  readonly #write: () => Promise<void>
  readonly #failed: (cause: unknown) => void
  readonly #lock = new Lock()
  #isQueued = false
  #isBroken = false

  /** `write` stores the content as it is when it is called. `failed` gets every failure. */
  constructor(write: () => Promise<void>, failed: (cause: unknown) => void) {
    this.#write = write
    this.#failed = failed
  }

  /** Changes made during a write share the next one. */
  scheduleWrite(): void {
    if (this.#isQueued) return
    this.#isQueued = true
    void this.#lock.run(async () => {
      this.#isQueued = false
      try {
        if (!this.#isBroken) await this.#write()
      } catch (cause) {
        this.#isBroken = cause instanceof SyncFailed
        this.#failed(cause)
      }
    })
  }

  /** Resolves when the changes so far are written, or have failed. */
  settled(): Promise<void> {
    return this.#lock.settled()
  }
}
