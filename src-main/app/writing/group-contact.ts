import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'

/** What waited longer was made apart from whatever came meanwhile, and what came longer ago was there to be seen. */
export const liveMs = 5_000
/** A process that was not seen for so long slept, or was stopped: its group went on without it. */
export const sleptMs = 1_000
/** After a break: what was agreed to meanwhile is still coming in. */
export const catchingUpMs = 1_000
/** Arrivals that are remembered; beyond it the oldest count as seen. */
export const arrivalsMax = 4_096

interface Arrival {
  readonly noteId: NoteId
  readonly rev: number
  readonly at: number
  readonly isLate: boolean
}

/**
 * Whether this device was in touch with its group while somebody else's edit was made: then two people type side by side and
 * see it; else they were apart, and a merge on one line is worth a receipt. It decides nothing that others could see
 * differently: the receipt travels in the command.
 */
export class GroupContact {
  readonly #clock: Clock
  /** By the clock: in touch without a break since then; null: apart. */
  #since: number | null = null
  #seenAt: number
  #gapMs = 0
  #arrivals: Arrival[] = []

  constructor(clock: Clock) {
    this.#clock = clock
    this.#seenAt = clock.now()
  }

  led(isLed: boolean): void {
    this.#look()
    if (!isLed) this.#since = null
    else this.#since ??= this.#clock.now()
  }

  /** The machine slept, or the process was stopped: somebody who knows says so. */
  woke(): void {
    if (this.#since !== null) this.#since = this.#clock.now()
  }

  /** Often: a gap is a sleep. */
  tick(): void {
    this.#look()
  }

  /** From now on ticks are so many ms apart on purpose. */
  allowGap(ms: number): void {
    this.#look()
    this.#gapMs = ms
  }

  /** What was made here at that time, and still waits, knew nothing of what comes in now. */
  madeApart(at: number): boolean {
    const now = this.#look()
    return now - at > liveMs || this.#since === null || at < this.#since + catchingUpMs
  }

  /** A change of another device was applied. */
  arrived(noteId: NoteId, rev: number): void {
    const at = this.#look()
    const isLate = this.#since === null || at < this.#since + catchingUpMs
    this.#arrivals.push({ noteId, rev, at, isLate })
    if (this.#arrivals.length > 2 * arrivalsMax) this.#arrivals.splice(0, arrivalsMax)
  }

  /** True: it came just now, as it was made; an edit that does not know of it yet was made beside it. */
  isLive(noteId: NoteId, rev: number): boolean {
    const now = this.#look()
    const arrival = this.#arrivals.findLast((each) => each.noteId === noteId && each.rev === rev)
    return arrival !== undefined && !arrival.isLate && now - arrival.at <= liveMs
  }

  #look(): number {
    const now = this.#clock.now()
    if (this.#since !== null && now - this.#seenAt > sleptMs + this.#gapMs) this.#since = now
    this.#seenAt = now
    return now
  }
}
