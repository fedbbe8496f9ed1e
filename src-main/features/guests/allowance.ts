import type { Clock } from '../../../src-shared/basics/clock.ts'

/** A guest may send this much at once, and then this much in each second. */
export const requestsAtOnceMax = 512
export const requestsPerSecondMax = 256
export const requestBytesAtOnceMax = 32 * 1024 * 1024
export const requestBytesPerSecondMax = 4 * 1024 * 1024

/** A token bucket. */
export class RateLimit {
  readonly #clock: Pick<Clock, 'now'>
  readonly #atOnceMax: number
  readonly #perSecondMax: number
  #left: number
  #refilledAt: number

  constructor(clock: Pick<Clock, 'now'>, atOnceMax: number, perSecondMax: number) {
    this.#clock = clock
    this.#atOnceMax = atOnceMax
    this.#perSecondMax = perSecondMax
    this.#left = atOnceMax
    this.#refilledAt = clock.now()
  }

  allows(amount: number): boolean {
    const now = this.#clock.now()
    const seconds = (now - this.#refilledAt) / 1_000
    this.#refilledAt = now
    this.#left = Math.min(this.#atOnceMax, this.#left + seconds * this.#perSecondMax)
    return this.#left >= amount
  }

  /** False: there is not so much left, and nothing was taken. */
  take(amount: number): boolean {
    if (!this.allows(amount)) return false
    this.#left -= amount
    return true
  }
}

/** Limits the rate of one guest's requests, over all its connections. */
export class Allowance {
  readonly #requests: RateLimit
  readonly #bytes: RateLimit

  constructor(clock: Pick<Clock, 'now'>) {
    this.#requests = new RateLimit(clock, requestsAtOnceMax, requestsPerSecondMax)
    this.#bytes = new RateLimit(clock, requestBytesAtOnceMax, requestBytesPerSecondMax)
  }

  /** False: a request of this size must be refused now. */
  take(bytes: number): boolean {
    return this.#requests.allows(1) && this.#bytes.take(bytes) && this.#requests.take(1)
  }
}
