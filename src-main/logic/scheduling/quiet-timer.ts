import type { Clock } from '../../../src-shared/basics/clock.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'

/** More changes a second than people type. Such a flood is an import or a catch-up, which ends by itself. */
export const floodChangesPerSecond = 100

export interface QuietTimes {
  /** The work starts when nothing has changed for this long. */
  readonly quietMs: number
  /** If the changes do not stop, it waits this long at most, not counting a flood. */
  readonly waitMsMax: number
}

function isFlood(changes: number, ms: number): boolean {
  return changes > (floodChangesPerSecond * ms) / 1_000
}

/** Runs background work after changes, once they pause, so that it slows neither typing nor an import. Never twice at once. */
export class QuietTimer {
  readonly #clock: Clock
  readonly #times: QuietTimes
  readonly #work: () => Promise<void>
  #state: 'stopped' | 'idle' | 'busy' = 'stopped'
  /** Since the timer was set, or the work began. */
  #changes = 0
  #changedAt = Number.NEGATIVE_INFINITY
  /** When the running work last looked for a flood, and `#changes` then. */
  #checked = { at: 0, changes: 0 }
  #cancel: () => void = () => undefined

  constructor(clock: Clock, times: QuietTimes, work: () => Promise<void>) {
    this.#clock = clock
    this.#times = times
    this.#work = work
  }

  /** The first run comes after `delayMs`, with or without a change. */
  start(delayMs = this.#times.quietMs): void {
    this.#cancel()
    this.#state = 'busy'
    this.#wait(delayMs, this.#clock.now())
  }

  stop(): void {
    this.#state = 'stopped'
    this.#cancel()
  }

  onChanged(): void {
    this.#changedAt = this.#clock.now()
    if (this.#state === 'idle') this.start()
    this.#changes++
  }

  /** For the work, between its slices: it may have begun in a gap of a flood, and then waits for the rest of it. */
  async floodEnded(): Promise<void> {
    const { quietMs } = this.#times
    while (this.#state !== 'stopped') {
      const { at, changes } = this.#checked
      const now = this.#clock.now()
      if (now - at < quietMs) return
      this.#checked = { at: now, changes: this.#changes }
      if (!isFlood(this.#changes - changes, now - at)) return
      await sleep(this.#clock, quietMs)
    }
  }

  #wait(ms: number, since: number): void {
    const { quietMs, waitMsMax } = this.#times
    this.#changes = 0
    this.#cancel = this.#clock.after(ms, () => {
      const now = this.#clock.now()
      const left = Math.min(this.#changedAt + quietMs, since + waitMsMax) - now
      if (isFlood(this.#changes, Math.max(ms, quietMs))) this.#wait(quietMs, now)
      else if (left > 0) this.#wait(left, since)
      else void this.#run()
    })
  }

  async #run(): Promise<void> {
    this.#changes = 0
    this.#checked = { at: this.#clock.now(), changes: 0 }
    await this.#work()
    if (this.#state === 'stopped') return
    this.#state = 'idle'
    if (this.#changes > 0) this.start()
  }
}
