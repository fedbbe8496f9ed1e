/**
 * The applied notes as files, one each. A write-behind projection of the log: no acknowledgement waits for it, and it can always
 * be rebuilt. A changed note waits for further changes (waiting-notes.ts). Due notes are written in rounds, several at a time:
 * temporary file, fsync, rename; then one directory fsync per round. A crash leaves each note's file complete, either old or new.
 */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import {
  type EvictedNote,
  type HeldNote,
  isLoaded,
} from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { noOffload, type Offload } from '../../logic/scheduling/offload.ts'
import { type Disk, DiskFailed, nullIfDiskFailed } from '../disk/disk.ts'
import { isTransient } from '../disk/durable.ts'
import type { StoredNote } from './note-file.ts'
import { readUnscanned, scan } from './scan.ts'
import { StoreDirectory } from './store-directory.ts'
import { settleMs, type WaitingNote, WaitingNotes } from './waiting-notes.ts'

/** Notes of one round: one fsync of the directory. */
export const roundNotesMax = 256
/** Retry delay after a transient failure, in ms. */
export const retryMs = 5_000

/** Longest postponement of writes while notes keep changing, in ms. It speeds up imports, and the log has the notes. */
export const putOffMsMax = 30_000

export interface StoreOptions {
  /** It takes no notes, and so holds none. */
  readonly isOff?: boolean
  /** Instead of `putOffMsMax`. */
  readonly putOffMs?: number | undefined
  readonly clock: Clock
  /** Relative to the disk's root, without a slash at the end. */
  readonly dir: string
  /** Encodes long notes. */
  readonly offload?: Offload
  /** Called once when a write has failed for good (a failed fsync, EIO): nothing more is written in this run. */
  readonly failed?: (failure: DiskFailed) => void
}

/** Null: this version of the note is nowhere else. */
type WholeOf = (note: EvictedNote) => Promise<Note | null>

const firstIndex = 1

export class NoteStore {
  readonly #disk: Disk
  readonly #clock: Clock
  readonly #options: StoreOptions
  readonly #waiting: WaitingNotes
  /** What is being written now. */
  readonly #inFlight = new Map<NoteId, WaitingNote>()
  #scanning: Promise<StoreDirectory> | null = null
  /** Null before the scan. */
  #directory: StoreDirectory | null = null
  /** The ids of all notes, from a `reconcile` before the scan. */
  #present: Set<NoteId> | null = null
  /** The evicted notes of that `reconcile`. They are many, and nearly all have their files, so they are not queued. */
  #unchecked: EvictedNote[] = []
  #wholeOf: WholeOf = async () => null
  /** The highest log index reported to the store. */
  #index = 0
  #timer: { readonly at: number; cancel(): void } | null = null
  /** Clock time of the earliest retry after a full disk. */
  #notBefore = 0
  #running: Promise<DiskFailed | null> | null = null
  #failure: DiskFailed | null = null
  #durableAtFailure = 0
  /** Of the last run, whether final or transient. */
  #lastFailure: DiskFailed | null = null
  #failureChanged: () => void = () => undefined
  #isClosed = false
  /** The deadline of `close` has passed. */
  #isHurried = false

  constructor(disk: Disk, options: StoreOptions) {
    this.#disk = disk
    this.#options = options
    this.#clock = options.clock
    this.#waiting = new WaitingNotes(options.putOffMs ?? putOffMsMax)
  }

  /** Null if the note has no intact file. The next `reflect` rewrites a damaged file. */
  async read(noteId: NoteId): Promise<StoredNote | null> {
    return this.#directory?.read(noteId) ?? readUnscanned(this.#disk, this.#options.dir, noteId)
  }

  /** Sets where the text of an evicted note comes from, if its file must be written again. */
  repairFrom(wholeOf: WholeOf): void {
    this.#wholeOf = wholeOf
  }

  /** Whether exactly this state of the note is durable and no newer state is queued. */
  holds(note: HeldNote): boolean {
    const isQueued = this.#waiting.has(note.id) || this.#inFlight.has(note.id)
    return !isQueued && this.#directory?.holds(note.id, note) === true
  }

  /** Queues the note's current state and returns at once. The last call per note wins. */
  reflect(note: Note): void {
    this.#present?.add(note.id)
    this.#reach(note.index)
    this.#put(note.id, note, note.index)
  }

  /** The note was purged by the command at this index. Returns at once. */
  onPurged(noteId: NoteId, index: number): void {
    this.#reach(index)
    this.#put(noteId, null, index)
  }

  /**
   * Passes all notes as of `index`: call at every start and after the whole state was replaced. Returns at once. Missing,
   * damaged, outdated and surplus files are repaired in the background; until then the durable index is 0.
   */
  reconcile(notes: Iterable<HeldNote>, index: number): void {
    if (this.#options.isOff) return
    this.#present = new Set()
    this.#unchecked = []
    this.#reach(index)
    for (const note of notes) {
      this.#present.add(note.id)
      if (isLoaded(note)) this.#put(note.id, note, firstIndex)
      else this.#unchecked.push(note)
    }
    if (this.#directory !== null) this.#compare(this.#directory)
    this.#armForRest()
  }

  /** Everything that was reflected with an index up to this one is durable here. 0 while nothing is known. */
  durableIndex(): number {
    if (this.#failure !== null) return this.#durableAtFailure
    if (this.#directory === null) return 0
    let lowest = this.#waiting.lowestSince() ?? this.#index + 1
    for (const { since } of this.#inFlight.values()) lowest = Math.min(lowest, since)
    return Math.max(0, Math.min(lowest - 1, this.#index))
  }

  /** Notes that wait to be written. */
  waiting(): number {
    return this.#waiting.size + this.#inFlight.size
  }

  /** Why the last attempt to write failed; null: it succeeded. */
  lastFailure(): DiskFailed | null {
    return this.#lastFailure
  }

  /** Calls `listener` whenever writing starts or stops failing. */
  onFailureChange(listener: () => void): void {
    this.#failureChanged = listener
  }

  postpone(): () => void {
    return this.#waiting.postpone()
  }

  /** Resolves when everything reflected before is durable; rejects with `DiskFailed` when a write fails. */
  async flush(): Promise<void> {
    await this.#running
    const failure = this.#isIdle() ? this.#failure : await this.#start(true)
    if (failure !== null) throw failure
  }

  /** Flushes and stops; after `withinMs` only the current round is finished. The next start rebuilds unwritten notes. */
  async close(withinMs = Number.POSITIVE_INFINITY): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    const hurry = () => {
      this.#isHurried = true
    }
    if (withinMs <= 0) hurry()
    const stopClock =
      withinMs > 0 && withinMs < Number.POSITIVE_INFINITY
        ? this.#clock.after(withinMs, hurry)
        : null
    // Notes that cannot be written now are rebuilt at the next start. A final failure was already reported.
    await this.flush().catch(nullIfDiskFailed)
    stopClock?.()
    this.#timer?.cancel()
  }

  #reach(index: number): void {
    if (this.#failure === null) this.#index = Math.max(this.#index, index)
  }

  /** `since`: index of the first command that the note's file may lack. */
  #put(noteId: NoteId, note: HeldNote | null, since: number): void {
    if (this.#failure !== null || this.#options.isOff) return
    const isQueued = this.#waiting.has(noteId) || this.#inFlight.has(noteId)
    if (!isQueued && this.#directory?.holds(noteId, note)) return
    this.#arm(this.#waiting.put(noteId, note, { since, now: this.#clock.now() }))
  }

  /** Schedules the files that evicted notes lack, and the removal of stored or queued notes that no longer exist. */
  #compare(directory: StoreDirectory): void {
    const present = this.#present
    this.#present = null
    if (present === null) return
    for (const note of this.#unchecked.splice(0)) {
      if (directory.holds(note.id, note)) directory.shareStrings(note)
      else if (!this.#waiting.has(note.id)) this.#put(note.id, note, firstIndex)
    }
    const ids = [...directory.ids(), ...this.#waiting.ids(), ...this.#inFlight.keys()]
    for (const id of ids) if (!present.has(id)) this.#put(id, null, firstIndex)
  }

  #scanOnce(): Promise<StoreDirectory> {
    this.#scanning ??= this.#scan().catch((cause: unknown) => {
      if (isTransient(cause)) this.#scanning = null
      throw cause
    })
    return this.#scanning
  }

  /** Reads the directory, once. */
  async #scan(): Promise<StoreDirectory> {
    const { dir, offload = noOffload } = this.#options
    const found = await scan(this.#disk, dir, () => this.#isHurried)
    const directory = new StoreDirectory(this.#disk, dir, found, offload)
    if (this.#isHurried) return directory // it may lack files, and nothing more is written
    this.#directory = directory
    this.#compare(directory)
    this.#armForRest()
    return directory
  }

  /** True if there is nothing to write, or the store has failed. */
  #isIdle(): boolean {
    if (this.#failure !== null) return true
    if (this.waiting() > 0) return false
    if (this.#directory === null) return this.#present === null
    return this.#directory.isTidy
  }

  /** Schedules a run for `due`, unless an earlier one is scheduled. */
  #arm(due: number): void {
    if (this.#running !== null || this.#isClosed) return
    const at = Math.max(due, this.#notBefore)
    if (this.#timer !== null && this.#timer.at <= at) return
    this.#timer?.cancel()
    const cancel = this.#clock.after(Math.max(0, at - this.#clock.now()), () => {
      this.#timer = null
      if (this.#waiting.size > 0 && this.#waiting.nextDue() > at) this.#armForRest()
      else void this.#start(false)
    })
    this.#timer = { at, cancel }
  }

  #armForRest(): void {
    if (this.#isIdle()) return
    // If no note is waiting, the run is for the scan or the cleanup.
    const isWaiting = this.#waiting.size > 0
    this.#arm(isWaiting ? this.#waiting.nextDue() : this.#clock.now() + settleMs)
  }

  /** One run at a time. Returns the failure that ended the run, or null. */
  async #start(isAll: boolean): Promise<DiskFailed | null> {
    this.#timer?.cancel()
    this.#timer = null
    this.#running ??= this.#run(isAll)
    return await this.#running
  }

  async #run(isAll: boolean): Promise<DiskFailed | null> {
    let failure: DiskFailed | null = null
    try {
      await this.#writeBehind(isAll)
    } catch (cause) {
      if (!(cause instanceof DiskFailed)) throw cause
      failure = cause
      this.#handleFailure(cause)
    }
    this.#running = null
    this.#notBefore = failure === null ? 0 : this.#clock.now() + retryMs
    this.#armForRest()
    const isChange = failure?.failure !== this.#lastFailure?.failure
    this.#lastFailure = failure
    if (isChange) this.#failureChanged()
    return failure
  }

  #handleFailure(failure: DiskFailed): void {
    for (const [id, each] of this.#inFlight) this.#waiting.restore(id, each)
    this.#inFlight.clear()
    if (isTransient(failure)) return
    this.#durableAtFailure = this.durableIndex()
    this.#failure = failure
    this.#waiting.clear()
    this.#options.failed?.(failure)
  }

  async #writeBehind(isAll: boolean): Promise<void> {
    if (this.#isHurried) return
    const directory = await this.#scanOnce()
    if (this.#isHurried) return
    const ids = isAll ? this.#waiting.ids() : this.#waiting.due(this.#clock.now())
    await directory.tidy()
    for (let at = 0; at < ids.length && !this.#isHurried; at += roundNotesMax) {
      await this.#round(directory, ids.slice(at, at + roundNotesMax))
    }
  }

  async #round(directory: StoreDirectory, ids: readonly NoteId[]): Promise<void> {
    for (const id of ids) {
      const waiting = this.#waiting.take(id)
      if (waiting === undefined) continue
      if (!directory.holds(id, waiting.note)) this.#inFlight.set(id, waiting)
      else if (waiting.note !== null) directory.shareStrings(waiting.note)
    }
    const notes = new Map<NoteId, Note | null>()
    for (const [id, { note }] of this.#inFlight) {
      const whole = note === null || isLoaded(note) ? note : await this.#wholeOf(note)
      if (whole !== null || note === null) notes.set(id, whole)
    }
    if (notes.size > 0) await directory.write(notes)
    this.#inFlight.clear()
  }
}
