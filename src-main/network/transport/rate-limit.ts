import type { Clock } from '../../../src-shared/basics/clock.ts'
import { framesAtOnceMax, framesPerMs } from './limits.ts'

/** Token bucket that limits the rate of frames from one member. */
export class RateLimit {
  readonly #clock: Clock
  #left = framesAtOnceMax
  #at: number

  constructor(clock: Clock) {
    this.#clock = clock
    this.#at = clock.now()
  }

  /** Takes one token. Returns how long the caller must pause reading, in ms. */
  take(): number {
    const now = this.#clock.now()
    this.#left = Math.min(framesAtOnceMax, this.#left + (now - this.#at) * framesPerMs)
    this.#at = now
    this.#left -= 1
    return this.#left >= 0 ? 0 : Math.ceil(-this.#left / framesPerMs)
  }
}
