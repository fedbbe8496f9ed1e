import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { LateTimers } from './late-timers.ts'
import { electionTicks, heartbeatTicks } from './raft-settings.ts'

/** In an idle group a tick is this many times longer, which gives a heartbeat every 2 s. */
const restSlowdown = 10
/** Ticks without work after which a leader lets its group idle. */
const quietTicks = 30
/** Lower than the leader's: a follower starts counting later, and its clock may be slower. */
const followerQuietTicks = quietTicks / 2
/** An idle follower wakes after this many missed heartbeats, and uses the normal election timeout again. */
const heartbeatsMissedMax = 2

type Pace = 'active' | 'idle' | 'isolated'

export interface TickerPorts {
  readonly clock: Clock
  readonly tickMs: number
  tick(): void
  isLeader(): boolean
  /** Nothing is pending here; on a leader, every connected member has also acknowledged the whole log. */
  isIdle(): boolean
  /** No leader is known, no device is connected, and nothing here counts ticks. Pending edits wait for a link. */
  isIsolated(): boolean
  /** The little that an isolated member has to do. Its cost must not depend on what is pending. */
  tickIsolated(): void
  /** Sends `heartbeatMs` to all other members. */
  announce(): void
  transferLeadership(): void
  /** Lets this member vote for another leader. */
  forgetLeader(): void
}

/**
 * Ticks a member, ten times slower while the group is idle [E19]. Raft only counts ticks, so heartbeats and election timeouts
 * stretch alike. If members disagree about idling, the cost is at most one pre-vote, which wakes them all. An isolated member
 * rests too.
 */
export class Ticker {
  readonly #ports: TickerPorts
  readonly #timers: LateTimers
  #tickedAt = 0
  #stopClock: (() => void) | null = null
  #pace: Pace = 'active'
  #quiet = 0
  #leaderContactAt = 0

  constructor(ports: TickerPorts) {
    this.#ports = ports
    this.#timers = new LateTimers(ports.tickMs)
  }

  get isIdle(): boolean {
    return this.#pace !== 'active'
  }

  /** Current length of a tick, in normal ticks. */
  get slowdown(): number {
    return this.isIdle ? restSlowdown : 1
  }

  /** The heartbeat interval that this member expects. */
  get heartbeatMs(): number {
    return heartbeatTicks * this.#ports.tickMs * this.slowdown
  }

  start(): void {
    const { clock, tickMs } = this.#ports
    this.#stopClock?.()
    this.#tickedAt = clock.now()
    const intervalMs = this.isIdle ? this.heartbeatMs : tickMs
    this.#stopClock = clock.every(intervalMs, () => {
      const now = clock.now()
      this.#timers.record(now - this.#tickedAt - intervalMs)
      this.#tickedAt = now
      if (this.#pace === 'isolated') this.#tickIsolated()
      else if (this.#timers.areLate) this.#tickLate(now)
      else if (this.#pace === 'idle') this.#tickIdle()
      else this.#tick()
    })
  }

  stop(): void {
    this.#stopClock?.()
    this.#stopClock = null
  }

  /** Called when there is work, or a link opens or closes. */
  wake(): void {
    this.#quiet = 0
    if (this.isIdle) this.#switchTo('active')
  }

  /** Raft has more to do than heartbeats. The campaigns of an isolated member reach nobody, so they do not count. */
  onRaftWork(): void {
    if (!this.#ports.isIsolated()) this.wake()
  }

  /** For work that wakes no idle group, but that `tickIsolated` leaves out. */
  wakeIfIsolated(): void {
    if (this.#pace === 'isolated' || this.#ports.isIsolated()) this.wake()
  }

  recordLeaderContact(): void {
    this.#leaderContactAt = this.#ports.clock.now()
  }

  /** Takes another member's `heartbeatMs`. Any member can wake the group; only the leader can let it idle. */
  setPeerHeartbeat(heartbeatMs: number, isByLeader: boolean): void {
    const { tickMs, isIdle, announce } = this.#ports
    if (heartbeatMs <= heartbeatTicks * tickMs) {
      if (this.isIdle) this.wake()
    } else if (isByLeader && !this.isIdle) {
      if (this.#quiet >= followerQuietTicks && isIdle()) this.#switchTo('idle')
      else announce()
    }
  }

  #tick(): void {
    const { tick, isLeader, isIdle, isIsolated } = this.#ports
    tick()
    if (++this.#quiet < quietTicks) return
    if (isIsolated()) this.#switchTo('isolated')
    else if (isLeader() && isIdle()) this.#switchTo('idle')
  }

  #tickIsolated(): void {
    if (this.#ports.isIsolated()) this.#ports.tickIsolated()
    else this.wake()
  }

  #tickIdle(): void {
    const { clock, tick, isLeader, isIdle } = this.#ports
    const isMissed = clock.now() - this.#leaderContactAt > heartbeatsMissedMax * this.heartbeatMs
    if (!isIdle() || (isMissed && !isLeader())) return this.wake()
    for (let ticks = 0; ticks < heartbeatTicks; ticks++) tick()
  }

  /** Raft counts ticks, so a member with late timers would lead badly, and would trust a dead leader for minutes. */
  #tickLate(now: number): void {
    const { tick, tickMs, isLeader, isIsolated, transferLeadership, forgetLeader } = this.#ports
    // Until the transfer is done, every tick sends a heartbeat.
    for (let ticks = 0; ticks < (isLeader() ? heartbeatTicks : 1); ticks++) tick()
    if (this.#timers.shouldTransfer(isLeader(), now)) transferLeadership()
    const silentMs = now - this.#leaderContactAt
    const silentMsMax = Math.max(electionTicks * tickMs, heartbeatsMissedMax * this.heartbeatMs)
    if (!isLeader() && silentMs > silentMsMax) forgetLeader()
    if (isIsolated() && ++this.#quiet >= quietTicks) this.#switchTo('isolated')
  }

  #switchTo(pace: Pace): void {
    if (this.#stopClock === null) return
    this.#pace = pace
    this.start()
    this.#ports.announce()
  }
}
