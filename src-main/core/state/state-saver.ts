import { DiskFailed } from '../../storage/disk/disk.ts'
import { isTransient } from '../../storage/disk/durable.ts'
import type { StateFile } from '../../storage/store/state-file.ts'
import type { HostPorts } from '../ports/host-ports.ts'
import type { StateMachine } from './machine.ts'

/** How long after a change the state is stored, or its storing is tried again, in ms. */
export const saveAfterMs = 5_000

export interface StateSaverPorts extends HostPorts<'clock' | 'log'> {
  readonly machine: StateMachine
  readonly file: StateFile
  /** Something would be lost if a start did not replay the entries that are applied now. */
  needsReplay(): boolean
  /** Instead of `saveAfterMs`. */
  readonly afterMs?: number | undefined
}

/** Decides when the state machine's lowdb is written: after the log, and without delaying any acknowledgment. */
export class StateSaver {
  readonly #ports: StateSaverPorts
  #stopClock: (() => void) | null = null
  #work: Promise<unknown> = Promise.resolve()
  #isStarted = false
  #isStopped = false
  #isWriting = false
  /** The file holds what was deleted, or a state that was replaced. */
  #mustRemove = false

  constructor(ports: StateSaverPorts) {
    this.#ports = ports
  }

  /** Call once the log is replayed. */
  start(): void {
    this.#isStarted = true
    this.scheduleSave()
  }

  scheduleSave(): void {
    if (this.#stopClock !== null || this.#isStopped) return
    const { clock, afterMs = saveAfterMs } = this.#ports
    this.#stopClock = clock.after(afterMs, () => {
      this.#stopClock = null
      if (this.#isWriting) this.scheduleSave()
      else this.#save()
    })
  }

  /** Removes the file now. The next write makes a new one. */
  erase(): void {
    if (this.#mustRemove) return
    this.#mustRemove = true
    this.#remove()
  }

  /** Resolves when the removal is over. False: the file is still there. */
  async whenErased(): Promise<boolean> {
    if (this.#mustRemove) await this.#work
    return !this.#mustRemove
  }

  /** The state in memory may be wrong, so the next start must rebuild it from snapshot and log. */
  distrust(): void {
    this.#isStopped = true
    this.erase()
  }

  /** Writes what has changed, unless that takes longer than `withinMs`. */
  async close(withinMs: number): Promise<void> {
    const { clock, file } = this.#ports
    const stopDeadline = clock.after(withinMs, () => {
      this.#isStopped = true
      file.abandon()
    })
    await this.#work
    this.#save()
    this.#isStopped = true
    this.#stopClock?.()
    await this.#work
    stopDeadline()
  }

  #save(): void {
    const { machine, file, needsReplay } = this.#ports
    if (this.#mustRemove) return this.#remove()
    if (!this.#isStarted || this.#isStopped || machine.isWaiting) return
    if (machine.index === 0 || file.holds(machine.index)) return
    if (needsReplay()) return this.scheduleSave()
    this.#isWriting = true
    this.#track(
      machine.db.write().finally(() => {
        this.#isWriting = false
      }),
    )
  }

  #remove(): void {
    this.scheduleSave()
    this.#track(
      this.#ports.file.remove().then(() => {
        this.#mustRemove = false
      }),
    )
  }

  #track(work: Promise<void>): void {
    const onFailure = (cause: unknown): void => {
      if (isTransient(cause)) return this.scheduleSave()
      this.#isStopped = true
      const reason = cause instanceof DiskFailed ? cause.message : String(cause)
      this.#ports.log.error(`store: ${reason}; the next start replays more of the log`)
    }
    this.#work = Promise.all([this.#work, work.catch(onFailure)])
  }
}
