import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'

/**
 * A real-time clock that a test can speed up at any moment, also for timers that are already running. Deadlines shrink too: add
 * attachments at the real speed, or one slow fsync gives them a suffix.
 */
export class FastClock implements Clock {
  #speed = 1
  #ahead = 0
  #from = 0

  hurry(speed: number): void {
    this.#ahead = this.now()
    this.#from = performance.now()
    this.#speed = speed
  }

  now(): number {
    return this.#ahead + (performance.now() - this.#from) * this.#speed
  }

  wall(): string {
    return systemClock.wall()
  }

  after(ms: number, call: () => void): () => void {
    const due = this.now() + ms
    let timer = setTimeout(poll, 1)
    const self = this
    function poll(): void {
      if (self.now() >= due) call()
      else timer = setTimeout(poll, Math.min(10, (due - self.now()) / self.#speed))
    }
    return () => clearTimeout(timer)
  }

  every(ms: number, call: () => void): () => void {
    let stop = this.after(ms, again)
    const self = this
    function again(): void {
      stop = self.after(ms, again)
      call()
    }
    return () => stop()
  }
}
