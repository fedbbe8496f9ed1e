import type { Clock } from '../../../src-shared/basics/clock.ts'

interface Waiting {
  readonly host: string
  readonly go: () => void
}

/**
 * A fair rate limiter: releases one waiter every `gapMs`. The least recently served host goes first, so a host that floods
 * delays only itself.
 */
export class Turns {
  readonly #clock: Clock
  readonly #gapMs: number
  readonly #waiting = new Set<Waiting>()
  /** Hosts by their last turn, the latest last. */
  readonly #served = new Set<string>()
  #isPaused = false

  constructor(clock: Clock, gapMs: number) {
    this.#clock = clock
    this.#gapMs = gapMs
  }

  /** Resolves at the caller's turn, or without using a turn if `closed` resolves first. */
  async next(host: string, closed: Promise<void>): Promise<void> {
    await new Promise<void>((go) => {
      const waiting = { host, go }
      this.#waiting.add(waiting)
      void closed.then(() => {
        this.#waiting.delete(waiting)
        go()
      })
      this.#serveNext()
    })
  }

  #serveNext(): void {
    if (this.#isPaused) return
    const order = [...this.#served]
    const [next] = [...this.#waiting].sort((a, b) => order.indexOf(a.host) - order.indexOf(b.host))
    if (next === undefined) return
    this.#waiting.delete(next)
    this.#served.delete(next.host)
    this.#served.add(next.host)
    this.#isPaused = true
    this.#clock.after(this.#gapMs, () => {
      this.#isPaused = false
      this.#serveNext()
    })
    next.go()
  }
}
