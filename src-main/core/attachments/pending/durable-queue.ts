/**
 * Keeps changes to attachments on disk until the group has committed them, as one numbered file in `names/` for each item. The owner
 * of a queue holds the items in memory, proposes them, and calls `retire` when the file table shows that one has been applied.
 */
import type { Disk } from '../../../storage/disk/disk.ts'
import { makeDurableDir, SyncFailed } from '../../../storage/disk/durable.ts'
import { namesDir } from '../../notes/stored-list.ts'
import type { StorePorts } from './ports.ts'

export interface QueueFormat<Item> {
  /** Picks this queue's numbers from a listing of `names/`, oldest first. */
  numbersIn(listing: readonly string[]): readonly number[]
  pathOf(number: number): string
  /** Returns null if the file is missing or damaged. */
  read(disk: Disk, number: number): Promise<Item | null>
  /** Creates or replaces the file, atomically and durably. */
  write(disk: Disk, number: number, item: Item): Promise<void>
  remove(disk: Disk, number: number): Promise<void>
}

export class DurableQueue<Item> {
  readonly #ports: StorePorts
  readonly #format: QueueFormat<Item>
  /** For the number of each retired item, the log index that `savedCommit` must reach before its file may be removed. */
  readonly #retired = new Map<number, number>()
  #nextNumber = 1
  #syncFailure: SyncFailed | null = null

  constructor(ports: StorePorts, format: QueueFormat<Item>) {
    this.#ports = ports
    this.#format = format
  }

  /** Passes each item that an earlier run has left to `load`. `listing` has the names of the files in `names/`. */
  async open(
    listing: readonly string[],
    load: (number: number, item: Item) => void,
  ): Promise<void> {
    const { disk, log } = this.#ports
    for (const number of this.#format.numbersIn(listing)) {
      this.#nextNumber = Math.max(this.#nextNumber, number + 1)
      const item = await this.#format.read(disk, number)
      if (item === null) this.#ports.onUnreadable()
      if (item !== null) load(number, item)
      else log.error(`files: ${this.#format.pathOf(number)} cannot be read, and is ignored`)
    }
  }

  /** Appends an item, or replaces the one with this number. Resolves to its number once it is durable. */
  async save(item: Item, number = this.#nextNumber++): Promise<number> {
    const { disk, isClosed } = this.#ports
    if (isClosed()) throw new Error('Quire is closing, or this device has joined another group.')
    await this.#write(async () => {
      await makeDurableDir(disk, namesDir)
      await this.#format.write(disk, number, item)
    })
    return number
  }

  remove(number: number): Promise<void> {
    return this.#write(() => this.#format.remove(this.#ports.disk, number))
  }

  /**
   * Schedules the removal of an item that was applied by log `index`. The file stays until a restart would apply that entry too.
   * Otherwise a device that restarts offline would find the change neither here nor in the file table.
   * Without an `index`, the item waits only for what an earlier call has named.
   */
  retire(number: number, index = this.#retired.get(number) ?? 0): void {
    this.#retired.set(number, index)
  }

  /** Call once per tick. Starts `cleanUp` for each retired item that no restart needs any more. */
  sweep(cleanUp = (number: number) => this.remove(number)): void {
    for (const [number, index] of this.#retired) {
      if (index > this.#ports.savedCommit()) continue
      this.#retired.delete(number)
      cleanUp(number).catch((error: unknown) => this.logFailure(number, error))
    }
  }

  logFailure(number: number, error: unknown): void {
    const path = this.#format.pathOf(number)
    this.#ports.log.error(`files: ${path}: ${String(error)}; will retry at the next start`)
  }

  /** Refuses all writes after a failed fsync, because a later one might report success for data that was dropped. */
  async #write(write: () => Promise<void>): Promise<void> {
    if (this.#syncFailure !== null) throw this.#syncFailure
    try {
      await write()
    } catch (error) {
      if (error instanceof SyncFailed) this.#syncFailure = error
      throw error
    }
    // Concurrent writes share the directory, and only one of them may get its error.
    if (this.#syncFailure !== null) throw this.#syncFailure
  }
}
