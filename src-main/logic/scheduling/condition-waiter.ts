import type { Clock } from '../../../src-shared/basics/clock.ts'

interface Waiting {
  readonly holds: () => boolean
  settle(held: boolean): void
}

/** Waits for conditions without polling: the owner calls `check` whenever one may have become true. */
export class ConditionWaiter {
  readonly #clock: Clock
  readonly #waiting = new Set<Waiting>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Resolves to true as soon as the condition holds, to false after `ms` or on `close`. */
  until(holds: () => boolean, ms: number): Promise<boolean> {
    if (holds()) return Promise.resolve(true)
    return new Promise((resolve) => {
      const waiting: Waiting = {
        holds,
        settle: (held) => {
          if (!this.#waiting.delete(waiting)) return
          stopClock()
          resolve(held)
        },
      }
      const stopClock = this.#clock.after(ms, () => waiting.settle(false))
      this.#waiting.add(waiting)
    })
  }

  check(): void {
    for (const waiting of [...this.#waiting]) if (waiting.holds()) waiting.settle(true)
  }

  close(): void {
    for (const waiting of [...this.#waiting]) waiting.settle(false)
  }
}
