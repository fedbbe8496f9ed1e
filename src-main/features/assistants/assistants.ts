/** The part of this module that a device always has. The rest loads when there is something to record, to show or to remove. */

import { Lock } from '../../../src-shared/basics/lock.ts'
import type { ActivityEvent } from '../../../src-shared/ipc/activity.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import { assistantsDir } from '../../core/data-dir/layout.ts'
import type { Confirm, NoteChange, Recorder } from '../../core/notes/writes/recorder.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import type { AssistantsPorts } from './ports.ts'
import type { Review } from './review.ts'

/** A kill may have come between a permanent deletion and its sweep, which is repeated this long after a start. */
export const lateSweepMs = 60_000

export class Assistants implements Recorder {
  readonly #ports: AssistantsPorts
  #review: Promise<Review> | null = null
  readonly #lock = new Lock()
  #isSweepQueued = false
  #isRunning = false
  #isClosed = false
  #cancelLateSweep: () => void = () => undefined

  constructor(ports: AssistantsPorts) {
    this.#ports = ports
  }

  /** Call when the log is replayed. */
  start(): void {
    this.#isRunning = true
    this.#cancelLateSweep = this.#ports.clock.after(lateSweepMs, () => this.sweep())
  }

  review(): Promise<Review> {
    this.#review ??= import('./review.ts').then(({ Review }) => new Review(this.#ports))
    return this.#review
  }

  async record(connection: AssistantConnection, planned: NoteChange): Result<Confirm> {
    const { records } = await this.review()
    if (this.#isClosed) return failWith('stopped', 'Quire is quitting. Nothing was changed.')
    return records.record(connection, planned)
  }

  /** One for each connection. */
  async events(): Promise<readonly ActivityEvent[]> {
    return (await this.#reviewIfUsed())?.events() ?? []
  }

  onApplied(applied: Applied): void {
    if (applied.kind !== 'note') return
    const { kind } = applied.command
    if (kind === 'note.purge' || kind === 'note.forget') this.sweep()
  }

  sweep(): void {
    if (this.#isSweepQueued || !this.#isRunning) return
    this.#isSweepQueued = true
    this.eraseDeleted().catch(this.#ports.warn)
  }

  /** Resolves when a sweep is done. Rejects as the disk does. */
  eraseDeleted(): Promise<void> {
    return this.#lock.run(async () => {
      this.#isSweepQueued = false
      await (await this.#reviewIfUsed())?.records.sweep()
    })
  }

  /** Erasing has removed the files, except one that was being written. */
  erase(): void {
    this.#clean(async () => (await this.#review)?.records.inTurn((store) => store.clear()))
  }

  async close(): Promise<void> {
    this.#isRunning = false
    this.#isClosed = true
    this.#cancelLateSweep()
    this.#clean(async () => (await this.#review)?.records.settled())
    await this.#lock.settled()
  }

  #clean(work: () => Promise<void>): void {
    void this.#lock.run(work).catch(this.#ports.warn)
  }

  async #reviewIfUsed(): Promise<Review | null> {
    const isUsed = this.#review !== null || (await this.#ports.disk.names(assistantsDir)).length > 0
    return isUsed ? this.review() : null
  }
}
