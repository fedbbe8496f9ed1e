import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { TransientFailure } from '../../../storage/disk/disk.ts'

/** How often a full disk is tried again. */
export const diskRetryMs = 1_000

/** Tracks a period in which the disk is full, read-only or busy, and tells the proposer when to retry its writes. */
export class DiskRetry {
  readonly #clock: Clock
  readonly #onFailure: (failure: TransientFailure | null) => void
  /** Time of the last attempt; null: the disk accepts writes. */
  #triedAt: number | null = null
  readonly #waiting = new Set<() => void>()

  /** `onFailure` gets the reason when writes begin to fail, and null when they work again. */
  constructor(clock: Clock, onFailure: (failure: TransientFailure | null) => void) {
    this.#clock = clock
    this.#onFailure = onFailure
  }

  get isFailing(): boolean {
    return this.#triedAt !== null
  }

  recordFailure(failure: TransientFailure): void {
    const isNew = !this.isFailing
    this.#triedAt = this.#clock.now()
    if (isNew) this.#onFailure(failure)
  }

  /** Returns true at most once per `diskRetryMs` while writes fail. The caller must then retry. */
  isDue(): boolean {
    const now = this.#clock.now()
    if (this.#triedAt === null || now - this.#triedAt < diskRetryMs) return false
    this.#triedAt = now
    return true
  }

  end(): void {
    this.#triedAt = null
    this.#onFailure(null)
  }

  /** Resolves when the disk accepts writes again, or the proposer stops. */
  whenWritable(): Promise<void> {
    if (!this.isFailing) return Promise.resolve()
    return new Promise((resolve) => this.#waiting.add(resolve))
  }

  /** Resolves the promises of `whenWritable`. */
  release(): void {
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    for (const resolve of waiting) resolve()
  }
}

/** The proposer was stopped while the disk was still full. */
export class Stopped extends Error {
  override readonly name = 'Stopped'
}
