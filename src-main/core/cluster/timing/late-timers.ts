import { electionTicks } from './raft-settings.ts'

/** A tick is late if it comes this many ticks after its time: every second one sends a heartbeat, so followers then time out. */
const lateTicksMin = electionTicks / 2 - 1
/** Timers run late once two or more ticks in a row were late, by this many ticks in all. One stall, or a busy moment, is not that. */
const lateRunTicksMin = 10 * electionTicks
/** If all members run late, leadership moves at most this often, in ticks. */
const transferPauseTicks = 30 * electionTicks

/** Notices that the system delays this process's timers while its sockets stay quick, as App Nap does on macOS. */
export class LateTimers {
  readonly #tickMs: number
  #lateTicks = 0
  #lateMs = 0
  #isTransferring = false
  #resumesAt = Number.NEGATIVE_INFINITY

  constructor(tickMs: number) {
    this.#tickMs = tickMs
  }

  get areLate(): boolean {
    return this.#lateTicks >= 2 && this.#lateMs >= lateRunTicksMin * this.#tickMs
  }

  /** Records how long after its time a tick came. */
  record(delayMs: number): void {
    const isLate = delayMs >= lateTicksMin * this.#tickMs
    this.#lateTicks = isLate ? this.#lateTicks + 1 : 0
    this.#lateMs = isLate ? this.#lateMs + delayMs : 0
  }

  /** Call at each tick while `areLate`. False for a while after this member has given leadership up. */
  shouldTransfer(isLeader: boolean, now: number): boolean {
    if (!isLeader || now < this.#resumesAt) {
      if (this.#isTransferring) this.#resumesAt = now + transferPauseTicks * this.#tickMs
      this.#isTransferring = false
      return false
    }
    this.#isTransferring = true
    return true
  }
}
