import type { Clock } from '../../../src-shared/basics/clock.ts'

/** Throttles a job: it runs soon after the first request, then at most once per `gapMs`. */
export class Coalesced {
  readonly #clock: Clock
  readonly #gapMs: number
  readonly #job: () => void
  #lastAt = Number.NEGATIVE_INFINITY
  #cancel: (() => void) | null = null
  #closed = false

  constructor(clock: Clock, gapMs: number, job: () => void) {
    this.#clock = clock
    this.#gapMs = gapMs
    this.#job = job
  }

  request(): void {
    if (this.#cancel !== null || this.#closed) return
    const wait = Math.max(0, this.#lastAt + this.#gapMs - this.#clock.now())
    this.#cancel = this.#clock.after(wait, () => {
      this.#cancel = null
      this.#lastAt = this.#clock.now()
      this.#job()
    })
  }

  close(): void {
    this.#closed = true
    this.#cancel?.()
  }
}
