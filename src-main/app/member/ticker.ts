import type { Clock } from '../../../src-shared/base/clock.ts'
import { heartbeatTicks } from './raft-settings.ts'

/** At rest a tick lasts so many times as long: a heartbeat every 2 s. */
export const restSlowdown = 10
/** Ticks without work after which a leader lets its group rest. */
export const quietTicks = 30
/** A follower's count began a little later than its leader's, and its clock may be slower. */
const followerQuietTicks = quietTicks / 2
/** A follower that has missed so many heartbeats at rest counts the ordinary timeout again. */
const heartbeatsMissedMax = 2

export interface TickerPorts {
  readonly clock: Clock
  readonly tickMs: number
  tick(): void
  isLeader(): boolean
  /** Nothing waits here; and on a leader, every member in reach has acknowledged the whole log. */
  isIdle(): boolean
  /** `heartbeatMs` is to be told to all other members. */
  announce(): void
}

/**
 * Gives a member its ticks, ten times slower while the group rests [E19]. Raft counts as ever, so heartbeats and election
 * timeouts stretch alike. Members that disagree about it cost at most a pre-vote, which wakes them all.
 */
export class Ticker {
  readonly #ports: TickerPorts
  #stopClock: (() => void) | null = null
  #isResting = false
  #quiet = 0
  #leaderHeardAt = 0

  constructor(ports: TickerPorts) {
    this.#ports = ports
  }

  get isResting(): boolean {
    return this.#isResting
  }

  /** How many ordinary ticks one lasts now. */
  get slowdown(): number {
    return this.#isResting ? restSlowdown : 1
  }

  /** How often this member expects its leader to be heard. */
  get heartbeatMs(): number {
    return heartbeatTicks * this.#ports.tickMs * this.slowdown
  }

  start(): void {
    const { clock, tickMs } = this.#ports
    this.#stopClock?.()
    this.#stopClock = this.#isResting
      ? clock.every(this.heartbeatMs, () => this.#tickAtRest())
      : clock.every(tickMs, () => this.#tick())
  }

  stop(): void {
    this.#stopClock?.()
    this.#stopClock = null
  }

  /** There is work, or a link came or went. */
  wake(): void {
    this.#quiet = 0
    if (this.#isResting) this.#switchTo('awake')
  }

  heardLeader(): void {
    this.#leaderHeardAt = this.#ports.clock.now()
  }

  /** Another member's `heartbeatMs`. Anybody can wake the group; only its leader can let it rest. */
  told(heartbeatMs: number, isByLeader: boolean): void {
    const { tickMs, isIdle, announce } = this.#ports
    if (heartbeatMs <= heartbeatTicks * tickMs) {
      if (this.#isResting) this.wake()
    } else if (isByLeader && !this.#isResting) {
      if (this.#quiet >= followerQuietTicks && isIdle()) this.#switchTo('resting')
      else announce()
    }
  }

  #tick(): void {
    const { tick, isLeader, isIdle } = this.#ports
    tick()
    if (++this.#quiet >= quietTicks && isLeader() && isIdle()) this.#switchTo('resting')
  }

  #tickAtRest(): void {
    const { clock, tick, isLeader, isIdle } = this.#ports
    const isMissed = clock.now() - this.#leaderHeardAt > heartbeatsMissedMax * this.heartbeatMs
    if (!isIdle() || (isMissed && !isLeader())) return this.wake()
    for (let ticks = 0; ticks < heartbeatTicks; ticks++) tick()
  }

  #switchTo(pace: 'resting' | 'awake'): void {
    if (this.#stopClock === null) return
    this.#isResting = pace === 'resting'
    this.start()
    this.#ports.announce()
  }
}
