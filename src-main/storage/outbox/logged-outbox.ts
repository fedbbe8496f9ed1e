/**
 * The open outbox: it keeps this device's edits durable until the group has committed them. Puts are batched and appended to a log
 * file as deltas. The log is compacted into a new file when it holds too much garbage (superseded updates), or deleted text.
 */
import { assert } from '../../../src-shared/basics/assert.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { writeJson } from '../../../src-shared/basics/json.ts'
import type { BaseChange, PendingNote } from '../../logic/edits/pending.ts'
import { noOffload, type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../disk/disk.ts'
import { isTransient } from '../disk/durable.ts'
import { payloadBytesMax } from './frame.ts'
import { KnownNotes } from './known-notes.ts'
import { type FoundLogs, OutboxWriter } from './outbox-writer.ts'
import {
  type CommitPosition,
  commandCount,
  emptyPending,
  hasContent,
  type OutboxChange,
  pendingLength,
  updateFrom,
  updateLength,
} from './update.ts'
import { toStoredUpdate } from './update-codec.ts'

/** Garbage allowed before compaction, in a file with few pending notes. */
const garbageBytesMax = 4 * 1024 * 1024
/** Approximate size limit of a batch. Further notes wait for the next batch. */
export const batchLengthMax = 4 * 1024 * 1024
/** File bytes per UTF-16 unit before compaction. Above six, because a JSON escape takes six bytes. */
const bytesPerUnitMax = 8

/** A log with more updates is compacted when the outbox closes, because a start reads each by itself. */
export const updatesAtCloseMax = 1_000

/** The id in the placeholder update of a log without notes. */
const noNoteId: NoteId = '0'.repeat(32)

/** Counts durable data only, not queued puts. */
export interface OutboxSizes {
  readonly notes: number
  readonly commands: number
  /** Bytes of the log file, garbage included. */
  readonly fileBytes: number
}

export interface LogOptions {
  /** Relative to the disk's root, without a slash at the end. */
  readonly dir: string
  /** Overrides the default limit. */
  readonly garbageBytesMax?: number
  /** Encodes long updates. */
  readonly offload?: Offload
}

/** There is one for each data directory. `openOutbox` in outbox.ts creates it. */
export class LoggedOutbox {
  readonly #writer: OutboxWriter
  #known = new KnownNotes()
  #committed: CommitPosition
  /** At most one state per note. The note's document holds the same state, so this costs little memory. */
  #queue = new Map<NoteId, Waiting>()
  /** Removals of committed commands, deferred to the next write. Safe, because a repeated command is recognized by its number. */
  #deferred = new Map<NoteId, Waiting>()
  /** Notes of which the file holds anything, pending or not. */
  #logged: Set<NoteId>
  /** Notes whose earlier states must leave the file. */
  readonly #erased = new Set<NoteId>()
  /** Erased notes whose pending edits still need an earlier text, which may be the deleted one. They are erased again afterward. */
  readonly #erasedLater = new Set<NoteId>()
  #isScrubDue = false
  /** The failure after which nothing is written any more. */
  #failed: { readonly cause: unknown } | null = null
  #draining: Promise<void> | null = null
  #earlierWrite: Promise<unknown> | null = null
  #isClosed = false
  /** After a full disk, compaction is postponed until the file has this size. */
  #compactAtBytes = 0
  /** Since the last compaction. */
  #appendedUpdates = 0

  readonly #garbageBytesMax: number
  readonly #offload: Offload

  constructor(disk: Disk, options: LogOptions, found: FoundPending) {
    this.#offload = options.offload ?? noOffload
    this.#writer = new OutboxWriter(disk, options.dir, found)
    this.#garbageBytesMax = options.garbageBytesMax ?? garbageBytesMax
    for (const pending of found.pending) this.#known.put(pending, 0)
    this.#committed = found.committed
    this.#logged = new Set(found.logged)
  }

  /**
   * Replaces the note's whole pending state and resolves when it is durable. Exception: a put that only clears sent commands
   * may resolve at once and be written at the next `flushDeferred`. Calls during a write share the next fsync, and the last put per
   * note wins. Rejects with `DiskFailed`: after `full` and `read-only` the note is unchanged and the caller may retry; any
   * other failure is final, also for later calls.
   *
   * `change` led to the note's base text, and is written in its place. Without it the old and the new text are compared.
   */
  put(pending: PendingNote, change: BaseChange | null = null): Promise<void> {
    if (change !== null) this.#known.recordBaseChange(pending, change)
    const { noteId, commands } = pending
    const isUrgent = this.#draining !== null || !this.#known.isAllSent(noteId)
    if (commands.length === 0 && !isUrgent) {
      this.#deferred.set(noteId, { pending, callers: [] })
      return Promise.resolve()
    }
    return new Promise((resolve, reject) => {
      assert(!this.#isClosed, 'nothing is put into a closed outbox')
      if (this.#failed !== null) return reject(this.#failed.cause)
      const callers = this.#queue.get(noteId)?.callers ?? []
      callers.push({ resolve, reject })
      // Move the note to the end of the queue, so that this put cannot become durable before earlier puts.
      this.#queue.delete(noteId)
      this.#queue.set(noteId, { pending, callers })
      this.#draining ??= this.#drain()
    })
  }

  /** What is put from now on becomes durable only after this write of another file, which must not reject. */
  putAfter(write: Promise<unknown>): void {
    this.#earlierWrite = write
  }

  /** Call when typing pauses: removes committed commands from the log, unless another write has done so. */
  flushDeferred(): void {
    if (this.#deferred.size > 0) this.#draining ??= this.#drain()
  }

  /** Text of the note was deleted for good: the next `scrub` removes all but what is pending of it then [O5]. */
  erase(noteId: NoteId): void {
    // A write in progress may be the note's first.
    if (this.#logged.has(noteId) || this.#draining !== null) this.#erased.add(noteId)
  }

  /** The notes of which the file holds anything, and which may therefore need erasing. */
  get loggedNoteIds(): readonly NoteId[] {
    return [...this.#logged]
  }

  /** Whether deleted text may be on disk. That includes an old file that a crash has left behind after a compaction. */
  get needsScrub(): boolean {
    return this.#failed === null && (this.#erased.size > 0 || this.#writer.hasLeftovers)
  }

  /** Compacts the log, after the puts that wait. If the disk is full or a file is busy, `needsScrub` stays true. */
  scrub(): void {
    if (!this.needsScrub || this.#isClosed) return
    this.#isScrubDue = true
    this.#draining ??= this.#drain()
  }

  /** Resolves when the `scrub` is done, also of the notes whose removal was deferred. False: deleted text is left. */
  async scrubNow(): Promise<boolean> {
    if (this.needsScrub) this.flushDeferred()
    this.scrub()
    await this.#draining
    return !this.needsScrub
  }

  /** Reports an applied entry. Later puts may depend on it, so they also record that it is committed. */
  recordApplied(at: CommitPosition): void {
    if (at.index > this.#committed.index) this.#committed = at
  }

  sizes(): OutboxSizes {
    const { pending } = this.#known
    return { notes: pending.length, commands: commandCount(pending), fileBytes: this.#writer.size }
  }

  /** Waits for earlier puts, and compacts a log that would slow the next start. A put after closing is a bug. */
  async close(): Promise<void> {
    if (this.#erased.size > 0) this.scrub()
    this.#isClosed = true
    this.flushDeferred()
    await this.#draining
    if (this.#failed !== null || this.#appendedUpdates <= updatesAtCloseMax) return
    this.#appendedUpdates = 0
    // The old log stays valid if this fails.
    await this.#compact([]).catch(() => undefined)
  }

  /** Group commit: puts that arrive during a write form the next batch. */
  async #drain(): Promise<void> {
    await null // Puts of the same turn share one batch.
    do {
      const batch = this.#dequeueBatch()
      if (this.#earlierWrite !== null) await this.#earlierWrite
      try {
        if (this.#failed !== null) throw this.#failed.cause
        await this.#write(
          Array.from(batch.values(), ({ pending }) => this.#known.withoutIdleText(pending)),
        )
        for (const [noteId, { pending }] of batch) {
          if (!holdsEarlierText(pending) && this.#erasedLater.delete(noteId)) this.erase(noteId)
        }
        for (const { callers } of batch.values()) for (const each of callers) each.resolve()
      } catch (cause) {
        if (!isTransient(cause)) this.#failed ??= { cause }
        for (const waiting of batch.values()) this.#reject(waiting, cause)
      }
      if (this.#isScrubDue && this.#queue.size === 0) await this.#scrub()
    } while (this.#queue.size > 0 || this.#isScrubDue)
    this.#draining = null
  }

  async #scrub(): Promise<void> {
    this.#isScrubDue = false
    // A note whose removal is deferred waits for the next scrub.
    const erased = [...this.#erased].filter((noteId) => !this.#deferred.has(noteId))
    for (const noteId of erased) this.#erased.delete(noteId)
    const logged = erased.filter((noteId) => this.#logged.has(noteId))
    if (this.#failed !== null || (logged.length === 0 && !this.#writer.hasLeftovers)) return
    const pending = new Set(this.#known.pending.map(({ noteId }) => noteId))
    for (const each of this.#known.pending) {
      if (holdsEarlierText(each) && erased.includes(each.noteId)) this.#erasedLater.add(each.noteId)
    }
    const cleared = logged.filter((noteId) => !pending.has(noteId)).map(emptyPending)
    try {
      if (await this.#compact(cleared)) return
    } catch (cause) {
      if (!isTransient(cause)) this.#failed ??= { cause }
    }
    for (const noteId of logged) this.#erased.add(noteId)
  }

  #dequeueBatch(): Map<NoteId, Waiting> {
    // Deferred removals join this write: text that moved to another note must not be in both notes after a crash.
    const batch = this.#deferred
    this.#deferred = new Map()
    let length = 0
    for (const [noteId, waiting] of this.#queue) {
      const more = pendingLength(waiting.pending)
      if (length > 0 && length + more > batchLengthMax) break
      length += more
      batch.set(noteId, waiting)
      this.#queue.delete(noteId)
    }
    return batch
  }

  #reject({ pending, callers }: Waiting, cause: unknown): void {
    if (pending.commands.length === 0) this.#deferred.set(pending.noteId, { pending, callers: [] })
    for (const each of callers) each.reject(cause)
  }

  async #write(batch: readonly PendingNote[]): Promise<void> {
    const updates = batch.flatMap((pending) => {
      const update = this.#known.updateTo(pending, this.#committed)
      return update === null ? [] : [{ pending, update }]
    })
    if (updates.length === 0) return
    if (this.#isCompactionDue() && (await this.#compact(batch))) return
    const bytes = await Promise.all(updates.map(({ update }) => this.#encode(update)))
    for (const { update } of updates) if (hasContent(update)) this.#logged.add(update.noteId)
    const sequence = await this.#writer.append(bytes)
    this.#appendedUpdates += updates.length
    for (const { pending, update } of updates) {
      this.#known.put(pending, sequence, update)
    }
  }

  #isCompactionDue(): boolean {
    const { isAppendable, size, sizeAtSwitch } = this.#writer
    if (!isAppendable) return true
    if (size < this.#compactAtBytes) return false
    const garbage = size - this.#garbageBytesMax
    return garbage > 2 * sizeAtSwitch || garbage > bytesPerUnitMax * this.#known.length
  }

  /** Compacts into a new file. False if there is no space for it but the old file is still appendable. */
  async #compact(batch: readonly PendingNote[]): Promise<boolean> {
    const next = new KnownNotes()
    for (const pending of [...this.#known.all, ...batch]) next.put(pending, 0)
    try {
      await this.#writer.switchTo(
        this.#encodeInFull(next.all, this.#committed),
        ({ pending }, sequence) => next.put(pending, sequence),
      )
    } catch (failure) {
      if (!isTransient(failure) || !this.#writer.isAppendable) throw failure
      this.#compactAtBytes = this.#writer.size + this.#garbageBytesMax
      return false
    }
    this.#known = next
    const written = next.all.filter((pending) => pendingLength(pending) > 0)
    this.#logged = new Set(written.map(({ noteId }) => noteId))
    this.#compactAtBytes = 0
    this.#appendedUpdates = 0
    return true
  }

  /** Encodes each note in full, one at a time to limit memory use. */
  async *#encodeInFull(notes: readonly PendingNote[], committed: CommitPosition) {
    // Only updates record the commit position, so there must be one [O3].
    for (const pending of notes.length > 0 ? notes : [emptyPending(noNoteId)]) {
      const update = { ...updateFrom(emptyPending(pending.noteId), pending), after: 0, committed }
      yield { pending, bytes: await this.#encode(update) }
    }
  }

  async #encode(update: OutboxChange): Promise<Uint8Array> {
    const stored = toStoredUpdate(update)
    const bytes = await offloadFor(this.#offload, updateLength(update)).run(writeJson, stored)
    assert(bytes.length + 2 <= payloadBytesMax, 'what is pending of one note fits one frame')
    return bytes
  }
}

function holdsEarlierText({ commands, merges, carried }: PendingNote): boolean {
  return commands.length > 0 && (merges ?? carried) !== undefined
}

interface FoundPending extends FoundLogs {
  readonly pending: readonly PendingNote[]
  readonly committed: CommitPosition
  readonly logged: readonly NoteId[]
}

interface Waiting {
  readonly pending: PendingNote
  readonly callers: { resolve(): void; reject(cause: unknown): void }[]
}
