import type { Clock } from '../../../src-shared/basics/clock.ts'
import { tripEveryMs } from './limits.ts'

/** Upper estimate of a peer's round-trip time: the smoothed time plus four times its deviation (RFC 6298 §2). */
export class RoundTrip {
  readonly #clock: Clock
  #pendingPing: { readonly mark: number; readonly at: number } | null = null
  #requestedAt = Number.NEGATIVE_INFINITY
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
    if (now - this.#requestedAt < tripEveryMs * slowdown) return null
    this.#requestedAt = now
    this.#pendingPing = { mark: -this.#next++, at: now }
    return this.#pendingPing.mark
  }

  onPong(mark: number): void {
    if (this.#pendingPing?.mark !== mark) return
    const ms = this.#clock.now() - this.#pendingPing.at
    this.#pendingPing = null
    const smoothed = this.#smoothedMs
    this.#deviationMs =
      smoothed === null ? ms / 2 : 0.75 * this.#deviationMs + 0.25 * Math.abs(smoothed - ms)
    this.#smoothedMs = smoothed === null ? ms : 0.875 * smoothed + 0.125 * ms
  }
}
