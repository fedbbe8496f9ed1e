import type { Clock } from '../../../src-shared/base/clock.ts'

/** A guest may send this much at once, and then this much in each second. */
export const requestsAtOnceMax = 512
export const requestsPerSecondMax = 256
export const requestBytesAtOnceMax = 32 * 1024 * 1024
export const requestBytesPerSecondMax = 4 * 1024 * 1024

/** Limits the rate of one guest's requests, over all its connections. */
export class Allowance {
  readonly #clock: Pick<Clock, 'now'>
  #requests = requestsAtOnceMax
  #bytes = requestBytesAtOnceMax
  #refilledAt: number

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock
    this.#refilledAt = clock.now()
  }

  /** False: a request of this size must be refused now. */
  take(bytes: number): boolean {
    const now = this.#clock.now()
    const seconds = (now - this.#refilledAt) / 1_000
    this.#refilledAt = now
    this.#requests = Math.min(requestsAtOnceMax, this.#requests + seconds * requestsPerSecondMax)
    this.#bytes = Math.min(requestBytesAtOnceMax, this.#bytes + seconds * requestBytesPerSecondMax)
    if (this.#requests < 1 || this.#bytes < bytes) return false
    this.#requests--
    this.#bytes -= bytes
    return true
  }
}
