import type { Clock } from '../../../src-shared/basics/clock.ts'
import { markIdleMs, markRideMs, markRidesMax } from '../framing/limits.ts'
import type { JournalMarkFile } from './mark-file.ts'
import type { JournalMark } from './mark-format.ts'

export interface MarkSchedulerOptions {
  readonly mark: JournalMarkFile
  readonly clock: Clock
  /** The durable end of the log; null after a fatal error, which stops all writing. */
  current(): JournalMark | null
  failed(cause: unknown): void
}

/**
 * Schedules writes of the mark. An unsynced write follows shortly after each durable batch, so that a killed process leaves a
 * recent mark. A synced write follows when the log is idle, and periodically under constant load.
 */
export class MarkScheduler {
  readonly #options: MarkSchedulerOptions
  #waitsFor: 'nothing' | 'ride' | 'quiet' = 'nothing'
  #cancel: () => void = () => undefined
  #rides = 0

  constructor(options: MarkSchedulerOptions) {
    this.#options = options
  }

  /** Call when the durable end of the log has advanced. */
  onDurable(): void {
    if (this.#waitsFor === 'ride') return
    this.#await('ride', markRideMs)
  }

  /** No timer of ours is called after this. */
  stop(): void {
    this.#cancel()
    this.#waitsFor = 'nothing'
  }

  /** Writes and syncs both slots. False if the disk is full or read-only. */
  async settle(): Promise<boolean> {
    const current = this.#options.current()
    this.#rides = 0
    return current === null || (await this.#options.mark.settle(current))
  }

  #await(what: 'ride' | 'quiet', ms: number): void {
    this.#cancel()
    this.#waitsFor = what
    const due = what === 'ride' ? () => this.#ride() : () => this.#settleSoon()
    this.#cancel = this.#options.clock.after(ms, due)
  }

  #ride(): void {
    const { mark, failed } = this.#options
    const current = this.#options.current()
    this.#rides += 1
    if (current === null || this.#rides >= markRidesMax) return this.#settleSoon()
    mark.ride(current)?.catch(failed)
    this.#await('quiet', markIdleMs)
  }

  #settleSoon(): void {
    this.#waitsFor = 'nothing'
    this.settle().then((isWritten) => {
      // Retry after a full disk, unless a newer batch has already set a timer.
      if (!isWritten && this.#waitsFor === 'nothing') this.#await('quiet', markIdleMs)
    }, this.#options.failed)
  }
}
