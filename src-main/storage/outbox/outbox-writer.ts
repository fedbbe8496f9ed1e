import type { Disk } from '../disk/disk.ts'
import {
  ifThere,
  isTransient,
  makeDurableDir,
  removeIfThere,
  syncDirOrFail,
  syncOrFail,
  unlessBusy,
  unlessTransient,
  writeAll,
} from '../disk/durable.ts'
import { encodeFrame, encodeHeader, headerBytes, type LogState } from './frame.ts'
import { logNameOf } from './outbox-files.ts'

/** Approximate frame size in a new file. A whole frame is held in memory while it is written. */
export const frameBytesTarget = 4 * 1024 * 1024

/** A log file, and the state in which it was found. Once it is replaced, the state decides whether it is deleted or quarantined. */
export interface Leftover {
  readonly name: string
  readonly state: LogState
}

export interface FoundLogs {
  /** Null in a new directory. */
  readonly current: Leftover | null
  readonly size: number
  readonly leftovers: readonly Leftover[]
  readonly highestGeneration: number
}

/**
 * Appends frames to the log file and replaces the file with a new one. The file found at startup is never appended to: the first
 * write of a run creates a new file. So opening changes nothing and needs no disk space.
 *
 * Rejects with `DiskFailed`; a transient failure may be retried.
 */
export class OutboxWriter {
  readonly #disk: Disk
  readonly #dir: string
  #current: Leftover | null
  #leftovers: readonly Leftover[]
  /** The highest generation ever started. After a failed switch it is above that of the current file. */
  #highestGeneration: number
  #generation = 0
  /** False: the next write must make a new file. */
  #isAppendable = false
  #size: number
  #sizeAtSwitch = 0
  #sequence = 0
  #hasDir = false

  constructor(disk: Disk, dir: string, found: FoundLogs) {
    this.#disk = disk
    this.#dir = dir
    this.#current = found.current
    this.#size = found.size
    this.#leftovers = found.leftovers
    this.#highestGeneration = found.highestGeneration
  }

  get isAppendable(): boolean {
    return this.#isAppendable
  }

  /** A replaced or half-written file still waits to be deleted. */
  get hasLeftovers(): boolean {
    return this.#leftovers.some(({ state }) => state === 'sound')
  }

  get size(): number {
    return this.#size
  }

  get sizeAtSwitch(): number {
    return this.#sizeAtSwitch
  }

  /** Appends one frame durably and returns its sequence number. After a rejection the log is unchanged. */
  async append(updates: readonly Uint8Array[]): Promise<number> {
    const { name } = this.#current as Leftover
    const frame = encodeFrame(this.#generation, this.#sequence + 1, updates)
    try {
      await writeAll(this.#disk, name, this.#size, frame)
    } catch (failure) {
      await this.#rollBack(name)
      throw failure
    }
    await syncOrFail(this.#disk, name)
    this.#size += frame.length
    this.#sequence += 1
    return this.#sequence
  }

  /**
   * Replaces the log with a new file of these updates; `onWritten` receives each update's sequence number. The old file stays
   * current until the rename is durable.
   */
  async switchTo<T extends { readonly bytes: Uint8Array }>(
    updates: AsyncIterable<T>,
    onWritten: (update: T, sequence: number) => void,
  ): Promise<void> {
    await this.#makeDir()
    // Clean up first: the new header records the state of the current file only, not of older files.
    await this.#clearLeftovers()
    this.#highestGeneration += 1
    const generation = this.#highestGeneration
    const name = `${this.#dir}/${logNameOf(generation)}`
    const temporary = `${name}.tmp`
    const { size, sequence } = await this.#writeNew(temporary, generation, updates, onWritten)
    await this.#rename(temporary, name)
    const before = this.#current
    this.#current = { name, state: 'sound' }
    this.#generation = generation
    if (before !== null) this.#leftovers = [...this.#leftovers, before]
    this.#isAppendable = true
    this.#size = size
    this.#sizeAtSwitch = size
    this.#sequence = sequence
    await unlessTransient(this.#clearLeftovers())
  }

  async #writeNew<T extends { readonly bytes: Uint8Array }>(
    temporary: string,
    generation: number,
    updates: AsyncIterable<T>,
    onWritten: (update: T, sequence: number) => void,
  ): Promise<{ size: number; sequence: number }> {
    const before = this.#current?.state ?? 'sound'
    let size = headerBytes
    let sequence = 0
    try {
      await writeAll(this.#disk, temporary, 0, encodeHeader(generation, before))
      for await (const group of groupIntoFrames(updates)) {
        sequence += 1
        const bytes = group.map((update) => update.bytes)
        const frame = encodeFrame(generation, sequence, bytes)
        await writeAll(this.#disk, temporary, size, frame)
        size += frame.length
        for (const update of group) onWritten(update, sequence)
      }
      await this.#disk.truncate(temporary, size)
      await syncOrFail(this.#disk, temporary)
      return { size, sequence }
    } catch (failure) {
      // The partial file may hold the last free space. If removal fails, the next start lists it as stale.
      await this.#disk.remove(temporary).catch(() => undefined)
      throw failure
    }
  }

  async #rename(temporary: string, name: string): Promise<void> {
    try {
      await this.#disk.rename(temporary, name)
    } catch (failure) {
      // The rename may have happened. The new file would then be current, so the old one must not be appended to.
      this.#isAppendable = false
      this.#leftovers = [...this.#leftovers, { name, state: 'sound' }]
      throw failure
    }
    await syncDirOrFail(this.#disk, this.#dir)
  }

  /** Deletes the replaced files that are intact, and quarantines the others. A busy file is left for the next call. */
  async #clearLeftovers(): Promise<void> {
    if (this.#leftovers.length === 0) return
    const held: Leftover[] = []
    for (const { name, state } of this.#leftovers) {
      if (state !== 'sound') await ifThere(this.#disk.rename(name, `${name}.${state}`))
      else if (!(await unlessBusy(removeIfThere(this.#disk, name)))) held.push({ name, state })
    }
    await syncDirOrFail(this.#disk, this.#dir)
    this.#leftovers = held
  }

  async #makeDir(): Promise<void> {
    if (this.#hasDir) return
    await makeDurableDir(this.#disk, this.#dir)
    this.#hasDir = true
  }

  /** Removes a partly written frame. If that fails, the file must not be appended to. */
  async #rollBack(name: string): Promise<void> {
    try {
      await this.#disk.truncate(name, this.#size)
    } catch (failure) {
      this.#isAppendable = false
      if (!isTransient(failure)) throw failure
    }
  }
}

async function* groupIntoFrames<T extends { readonly bytes: Uint8Array }>(
  updates: AsyncIterable<T>,
): AsyncIterable<T[]> {
  let group: T[] = []
  let bytes = 0
  for await (const update of updates) {
    group.push(update)
    bytes += update.bytes.length
    if (bytes < frameBytesTarget) continue
    yield group
    group = []
    bytes = 0
  }
  if (group.length > 0) yield group
}
