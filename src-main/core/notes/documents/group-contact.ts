import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'

/** An edit that was pending longer, or a change that arrived longer ago, does not count as live typing. */
export const liveMs = 5_000
/** A longer gap between ticks means that the process slept or was suspended. */
export const sleptMs = 1_000
/** For this long after contact returns, incoming changes count as backlog. */
export const catchingUpMs = 1_000
/** Without a leader for this long, a device is cut off from its group. An election takes less. */
const cutOffMs = 3_000
/** An applied entry proves the contact for this long. Writes that follow each other at once then need no other proof. */
export const provenMs = 20
/** How many arrivals are remembered; older ones count as not live. */
const arrivalsMax = 4_096

interface Arrival {
  readonly noteId: NoteId
  readonly rev: number
  readonly at: number
  /** It arrived without a leader, or just after contact returned, so it may have been made long before. */
  readonly isBacklog: boolean
}

/**
 * Tracks whether this device is in contact with its group, which means that it is awake and has a leader. That tells live typing
 * from offline edits: when two edits change the same line, only an offline one gets a conflict record. Members cannot disagree about
 * this, because the author decides and the record is part of its command.
 */
export class GroupContact {
  readonly #clock: Clock
  readonly #cutOffMs: number
  /** Start of the current unbroken contact; null: no contact. */
  #since: number | null = null
  #lostAt: number
  #refreshedAt: number
  #gapMs = 0
  #appliedAt = Number.NEGATIVE_INFINITY
  #arrivals: Arrival[] = []

  /** `expectsLeader`: false for a guest, which has no election to wait for. */
  constructor(clock: Clock, expectsLeader = true) {
    this.#clock = clock
    this.#cutOffMs = expectsLeader ? cutOffMs : 0
    this.#refreshedAt = clock.now()
    this.#lostAt = clock.now()
  }

  /** Only a device that is cut off offers its pending edits to the devices that it meets. */
  get isCutOff(): boolean {
    return this.#since === null && this.#clock.now() - this.#lostAt >= this.#cutOffMs
  }

  /** Whether a majority was in reach a moment ago. Having a leader does not show that: its loss is noticed only after a timeout. */
  get isProven(): boolean {
    return this.#clock.now() - this.#appliedAt <= provenMs
  }

  /** Call when entries were applied. */
  recordProgress(): void {
    this.#appliedAt = this.#clock.now()
  }

  setHasLeader(hasLeader: boolean): void {
    this.#refresh()
    if (!hasLeader && this.#since !== null) this.#lostAt = this.#clock.now()
    if (!hasLeader) this.#since = null
    else this.#since ??= this.#clock.now()
  }

  /** Called after system sleep, which breaks the contact. */
  onWake(): void {
    if (this.#since !== null) this.#since = this.#clock.now()
  }

  /** Must be called regularly: a gap counts as sleep. */
  tick(): void {
    this.#refresh()
  }

  /** Ticks are now `ms` apart on purpose, because the group is idle. */
  allowGap(ms: number): void {
    this.#refresh()
    this.#gapMs = ms
  }

  /** Whether a pending edit made at `at` counts as an offline edit, when it is merged with the changes that arrive now. */
  isOfflineEdit(at: number): boolean {
    const now = this.#refresh()
    return now - at > liveMs || this.#since === null || at < this.#since + catchingUpMs
  }

  /** Call when a change by another device is applied. */
  recordArrival(noteId: NoteId, rev: number): void {
    const at = this.#refresh()
    const isBacklog = this.#since === null || at < this.#since + catchingUpMs
    this.#arrivals.push({ noteId, rev, at, isBacklog })
    if (this.#arrivals.length > 2 * arrivalsMax) this.#arrivals.splice(0, arrivalsMax)
  }

  /** Whether the change arrived recently and not as backlog. An edit that does not include it then counts as live typing. */
  isLive(noteId: NoteId, rev: number): boolean {
    const now = this.#refresh()
    const arrival = this.#arrivals.findLast((each) => each.noteId === noteId && each.rev === rev)
    return arrival !== undefined && !arrival.isBacklog && now - arrival.at <= liveMs
  }

  /** Restarts the period of contact if the process has slept since the last call. Returns the current time. */
  #refresh(): number {
    const now = this.#clock.now()
    if (this.#since !== null && now - this.#refreshedAt > sleptMs + this.#gapMs) this.#since = now
    this.#refreshedAt = now
    return now
  }
}
