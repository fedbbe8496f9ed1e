import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Disk } from '../disk/disk.ts'
import { readIfThere, replaceFile, syncOrFail, unlessTransient, writeAll } from '../disk/durable.ts'
import { failDamaged, type JournalError, newerFormat } from '../framing/errors.ts'
import { bufferOf } from '../framing/u64.ts'
import {
  decodeMark,
  encodeMark,
  type JournalMark,
  markFileBytes,
  markSlotBytes,
} from './mark-format.ts'

export const markName = 'wal/mark'
export const markStart = { file: markName, offset: 0 }

/** The slot that is written without a sync of its own; the other changes only after this was synced. */
const ridingSlot = 0
const syncedSlot = 1

export interface MarkRead {
  readonly mark: JournalMark
  /** Slots that could not be read: none or one. */
  readonly badSlots: readonly number[]
  /** The two slots disagree: the member did not stop cleanly, or was not idle. */
  readonly isUneven: boolean
}

/** Null when there is no mark: then there was never a log. */
export async function readMark(disk: Disk): Promise<Outcome<MarkRead | null, JournalError>> {
  const read = await readIfThere(disk, markName, 0, markFileBytes + 1)
  if (read === null) return ok(null)
  const bytes = bufferOf(read)
  const slots = [ridingSlot, syncedSlot].map((slot) =>
    decodeMark(bytes.subarray(slot * markSlotBytes, (slot + 1) * markSlotBytes)),
  )
  const isNewer = slots.some((slot) => !slot.ok && slot.error.kind === 'newer-format')
  if (isNewer) return fail(newerFormat(markStart))
  const marks = slots.flatMap((slot) => (slot.ok ? [slot.value] : []))
  const [first, second = first] = marks
  if (first === undefined || second === undefined || bytes.length !== markFileBytes) {
    const message = 'It has a wrong length, or neither of its two copies matches its checksum.'
    return failDamaged(markStart, message)
  }
  if (!first.journal.equals(second.journal)) {
    return failDamaged(markStart, 'Its two copies belong to different directories.')
  }
  return ok({
    mark: first.sequence >= second.sequence ? first : second,
    badSlots: slots.flatMap((slot, number) => (slot.ok ? [] : [number])),
    isUneven: first.sequence !== second.sequence,
  })
}

/** The first mark of a new journal: it says that there is nothing yet. */
export async function createMark(disk: Disk, mark: JournalMark): Promise<void> {
  const slot = encodeMark(mark)
  await replaceFile(disk, markName, Buffer.concat([slot, slot]))
}

/**
 * Writes wal/mark, which records the durable end of the log in two slots. The riding slot is written without a sync; it covers
 * only synced records, so any version that survives is true. When the log is idle, both slots are written and synced one after
 * the other, so that one is always intact.
 */
export class JournalMarkFile {
  readonly #disk: Disk
  #working: Promise<boolean> | null = null
  /** False at first, and after a failed write. */
  #isSyncedSlotChecked = false

  constructor(disk: Disk) {
    this.#disk = disk
  }

  /** Writes the riding slot without a sync; null if a write is in progress. A full or read-only disk resolves to false. */
  ride(mark: JournalMark): Promise<boolean> | null {
    if (this.#working !== null) return null
    return this.#work(() => this.#putRiding(mark))
  }

  /** True: both slots are durable. False: the disk is full or read-only. */
  async settle(mark: JournalMark): Promise<boolean> {
    while (this.#working !== null) await this.#working
    return this.#work(async () => {
      await this.#putRiding(mark)
      await this.#writeSyncedSlot(mark)
    })
  }

  /** A crash or a full disk may have torn the synced slot. The riding slot is then the only whole one, until that is repaired. */
  async #putRiding(mark: JournalMark): Promise<void> {
    if (!this.#isSyncedSlotChecked) {
      const read = await readMark(this.#disk)
      if (read.ok && read.value?.badSlots.includes(syncedSlot)) await this.#writeSyncedSlot(mark)
      this.#isSyncedSlotChecked = true
    }
    await this.#put(ridingSlot, mark)
  }

  async #writeSyncedSlot(mark: JournalMark): Promise<void> {
    await syncOrFail(this.#disk, markName)
    await this.#put(syncedSlot, mark)
    await syncOrFail(this.#disk, markName)
  }

  async #put(slot: number, mark: JournalMark): Promise<void> {
    await writeAll(this.#disk, markName, slot * markSlotBytes, encodeMark(mark))
  }

  #work(work: () => Promise<void>): Promise<boolean> {
    // An older mark is still true, so a full disk need not stop the member.
    const working = unlessTransient(work())
      .then((isWritten) => {
        if (!isWritten) this.#isSyncedSlotChecked = false
        return isWritten
      })
      .finally(() => {
        this.#working = null
      })
    this.#working = working
    return working
  }
}
