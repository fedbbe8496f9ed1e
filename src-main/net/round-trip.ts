import type { Clock } from '../../src-shared/base/clock.ts'
import { tripEveryMs } from './limits.ts'

/** Upper estimate of a peer's round-trip time: the smoothed time plus four times its deviation (RFC 6298 §2). */
export class RoundTrip {
  readonly #clock: Clock
  #asked: { readonly mark: number; readonly at: number } | null = null
  #askedAt = Number.NEGATIVE_INFINITY
  #next = 1
  #smoothedMs: number | null = null
  #deviationMs = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Null: not measured yet. */
  get ms(): number | null {
    return this.#smoothedMs === null ? null : this.#smoothedMs + 4 * this.#deviationMs
  }

  /** Returns the number for a measuring ping, or null if none is due. Negative, to differ from the numbers of SendWindow. */
  due(slowdown = 1): number | null {
    const now = this.#clock.now()
    if (now - this.#askedAt < tripEveryMs * slowdown) return null
    this.#askedAt = now
    this.#asked = { mark: -this.#next++, at: now }
    return this.#asked.mark
  }

  answered(mark: number): void {
    if (this.#asked?.mark !== mark) return
    const ms = this.#clock.now() - this.#asked.at
    this.#asked = null
    const smoothed = this.#smoothedMs
    this.#deviationMs =
      smoothed === null ? ms / 2 : 0.75 * this.#deviationMs + 0.25 * Math.abs(smoothed - ms)
    this.#smoothedMs = smoothed === null ? ms : 0.875 * smoothed + 0.125 * ms
  }
}
