/** [ER1] Decides when a member erases what was deleted permanently: by itself after a pause, or at once on request. */

import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import { QuietTimer } from '../../logic/scheduling/quiet-timer.ts'
import { isTransient } from '../../storage/disk/durable.ts'
import type { HostPorts } from '../ports/host-ports.ts'
import type { LogScrubber } from './log-scrubber.ts'

/** It begins when no entry was applied for `quietMs`, or after `waitMsMax` if they do not stop. */
export const eraseTimes = { quietMs: 60_000, waitMsMax: 3_600_000 }
/** Erasing writes all notes again, so the deletions of this time share one run. A failed one is repeated as often. */
export const eraseEveryMs = 15 * 60_000

/**
 * `no-room`: the disk is full or read-only. `busy`: a snapshot is being sent, a rename is under way, or a store does not answer. `stopped`: this device does not
 * sync, or cannot write its files.
 */
export type NotErased = 'no-room' | 'busy' | 'stopped'

export interface EraserPorts extends HostPorts<'clock' | 'log'> {
  readonly scrubber: LogScrubber
  /** Why the log cannot go now. */
  blocker(): NotErased | null
  /** Resolves when the other stores hold nothing deleted. False: one of them is busy. */
  eraseStores(): Promise<boolean>
}

export class Eraser {
  readonly #ports: EraserPorts
  readonly #timer: QuietTimer
  readonly #lock = new Lock()
  /** The run before this one may have ended too soon. */
  #mayBeDue = true
  #notBefore = Number.NEGATIVE_INFINITY
  #cancelWait: () => void = () => undefined
  #isRunning = false

  constructor(ports: EraserPorts) {
    this.#ports = ports
    this.#timer = new QuietTimer(ports.clock, eraseTimes, () => this.#onQuiet())
  }

  start(): void {
    this.#isRunning = true
    this.#timer.start()
  }

  stop(): void {
    this.#isRunning = false
    this.#timer.stop()
    this.#cancelWait()
  }

  /** Resolves when nothing is being erased. */
  settled(): Promise<void> {
    return this.#lock.settled()
  }

  onApplied(applied: Applied): void {
    if (this.#ports.scrubber.onApplied(applied)) this.#mayBeDue = true
    if (this.#mayBeDue) this.#timer.onChanged()
  }

  /** A snapshot has replaced the state. */
  onRestored(): void {
    this.#mayBeDue = true
    this.#timer.onChanged()
  }

  /** Whether something that was deleted permanently may still be on this device's disk. */
  isDue(): Promise<boolean> {
    return this.#ports.scrubber.isDue()
  }

  /** Resolves when all that was applied before the call is erased. */
  eraseNow(): Promise<Outcome<void, NotErased>> {
    return this.#lock.run(() => this.#erase(true))
  }

  async #onQuiet(): Promise<void> {
    const { clock } = this.#ports
    if (this.#mayBeDue && clock.now() >= this.#notBefore) {
      this.#mayBeDue = false
      const erased = await this.#lock.run(() => this.#erase(false))
      if (!erased.ok) this.#mayBeDue = true
    }
    this.#cancelWait()
    if (this.#mayBeDue && this.#isRunning)
      this.#cancelWait = clock.after(Math.max(0, this.#notBefore - clock.now()), () =>
        this.#timer.onChanged(),
      )
  }

  async #erase(isRequested: boolean): Promise<Outcome<void, NotErased>> {
    const { clock, log, scrubber, blocker, eraseStores } = this.#ports
    try {
      const isDue = await scrubber.isDue()
      if (!isDue && !isRequested) return ok(undefined)
      if (isDue) this.#notBefore = clock.now() + eraseEveryMs
      const blocked = this.#isRunning ? blocker() : 'stopped'
      if (blocked !== null) return fail(blocked)
      if (!(await (isDue ? scrubber.scrub(eraseStores) : eraseStores()))) return fail('busy')
      if (isDue) log.info('app: what was deleted is erased')
      return ok(undefined)
    } catch (error) {
      this.#notBefore = clock.now() + eraseEveryMs
      if (this.#isRunning) log.warn(`app: what was deleted is not erased yet: ${error}`)
      return fail(isTransient(error) ? 'no-room' : 'stopped')
    }
  }
}
