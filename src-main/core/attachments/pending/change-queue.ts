/** Keeps the pending renames, trashings and restorings of attachments in a durable queue, in the order in which they were made. Its time `at` identifies each. */
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { fileKey, type NamedFile } from '../../../../src-shared/files/file.ts'
import { type FileChange, keysOf } from '../changes/change.ts'
import { DurableQueue } from './durable-queue.ts'
import { changeFiles } from './formats.ts'
import type { Store, StorePorts } from './ports.ts'

export class ChangeQueue implements Store {
  readonly #ports: StorePorts
  readonly #stored: DurableQueue<FileChange>
  /** By their numbers in the durable queue, oldest first. */
  readonly #changes = new Map<number, FileChange>()
  /** After a start: the numbers of the changes that are done, until this device has applied them again. */
  readonly #awaitingReplay = new Set<number>()
  readonly #writeLock = new Lock()
  #lastTimestampMs = 0

  constructor(ports: StorePorts) {
    this.#ports = ports
    this.#stored = new DurableQueue(ports, changeFiles)
  }

  async open(listing: readonly string[]): Promise<void> {
    await this.#stored.open(listing, (number, change) => {
      this.#hold(number, change)
      if (change.doneAt !== undefined) this.#awaitingReplay.add(number)
    })
    this.#retireReplayed()
  }

  get size(): number {
    return this.#changes.size
  }

  /** What this device shows on top of the file table, oldest first. */
  get pending(): readonly FileChange[] {
    return [...this.#changes.values()]
  }

  /** The changes that are still to be committed, with their numbers, oldest first. */
  *waiting(): Iterable<readonly [number, FileChange]> {
    for (const entry of this.#changes) if (entry[1].doneAt === undefined) yield entry
  }

  /** Whether the last pending trashing or restoring of this file is a restoring that is not committed yet. */
  isRestoring(file: NamedFile): boolean {
    const last = this.pending.findLast(
      (change) =>
        change.action.kind !== 'rename' &&
        change.hashes.includes(file.hash) &&
        keysOf(change).includes(fileKey(file)),
    )
    return last?.action.kind === 'restore' && last.doneAt === undefined
  }

  /** Resolves to the change's number when it is durable. */
  add(change: Omit<FileChange, 'at'>): Promise<number> {
    const ms = Math.max(Date.parse(this.#ports.clock.wall()), this.#lastTimestampMs + 1)
    this.#lastTimestampMs = ms
    return this.#append({ ...change, at: new Date(ms).toISOString() })
  }

  /** Takes over the changes of this device's former membership, also those that only its group has committed. */
  async adopt(changes: readonly FileChange[]): Promise<void> {
    const held = new Set(this.pending.map(({ at }) => at))
    for (const { doneAt: _, ...change } of changes) {
      if (!held.has(change.at)) await this.#append(change)
    }
  }

  /** A change applies only while its file has one of these contents. */
  setHashes(changes: readonly FileChange[], hashes: readonly string[]): Promise<void> {
    const times = new Set(changes.map(({ at }) => at))
    return this.#writeLock.run(async () => {
      for (const [number, before] of [...this.#changes].filter(([, { at }]) => times.has(at))) {
        const change = { ...before, hashes }
        await this.#stored.save(change, number)
        this.#changes.set(number, change)
        this.#ports.updated({ kind: 'all' })
      }
    })
  }

  /**
   * Call when a change is committed or dropped, and before the next one is proposed. A restart must not carry it out again, on a file
   * that later changes have renamed; but it must show it until it has applied the log that far.
   */
  finish(number: number): Promise<void> {
    return this.#writeLock.run(async () => {
      const change = this.#changes.get(number)
      if (change === undefined) return
      const doneAt = this.#ports.applied()
      await this.#stored.save({ ...change, doneAt }, number)
      this.#retire(number, doneAt)
    })
  }

  tick(): void {
    this.#retireReplayed()
    this.#stored.sweep()
  }

  #retireReplayed(): void {
    for (const number of this.#awaitingReplay) {
      const doneAt = this.#changes.get(number)?.doneAt ?? 0
      if (doneAt <= this.#ports.applied()) this.#retire(number, doneAt)
    }
  }

  #retire(number: number, doneAt: number): void {
    this.#changes.delete(number)
    this.#awaitingReplay.delete(number)
    this.#stored.retire(number, doneAt)
    this.#ports.updated({ kind: 'all' })
  }

  #append(change: FileChange): Promise<number> {
    return this.#writeLock.run(async () => {
      const number = await this.#stored.save(change)
      this.#hold(number, change)
      return number
    })
  }

  #hold(number: number, change: FileChange): void {
    this.#lastTimestampMs = Math.max(this.#lastTimestampMs, Date.parse(change.at))
    this.#changes.set(number, change)
    this.#ports.updated({ kind: 'change', change })
  }
}
