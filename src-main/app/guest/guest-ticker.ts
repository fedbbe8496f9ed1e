import type { Clock } from '../../../src-shared/basics/clock.ts'

/** At rest a tick is this many times longer. */
const restSlowdown = 10
/** Ticks without a change after which it rests. */
const quietTicks = 30

/** Ticks a guest quickly only after a change. At rest everything still happens, so a change that wakes nobody is merely slower. */
export class GuestTicker {
  readonly #clock: Clock
  readonly #tickMs: number
  readonly #tick: (isResting: boolean) => void
  #stopClock: (() => void) | null = null
  #quiet = 0

  constructor(clock: Clock, tickMs: number, tick: (isResting: boolean) => void) {
    this.#clock = clock
    this.#tickMs = tickMs
    this.#tick = tick
  }

  start(): void {
    const isResting = this.#quiet >= quietTicks
    this.#stopClock?.()
    this.#stopClock = this.#clock.every(this.#tickMs * (isResting ? restSlowdown : 1), () => {
      if (!isResting && ++this.#quiet >= quietTicks) this.start()
      this.#tick(isResting)
    })
  }

  wake(): void {
    const wasResting = this.#quiet >= quietTicks
    this.#quiet = 0
    if (wasResting && this.#stopClock !== null) this.start()
  }

  stop(): void {
    this.#stopClock?.()
    this.#stopClock = null
  }
}
