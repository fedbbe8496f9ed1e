import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { AuthorOf } from '../../logic/edits/parcels/authors.ts'
import {
  noOffload,
  type Offload,
  offloadFor,
  turnLengthMax,
} from '../../logic/scheduling/offload.ts'
import { DiskFailed } from '../disk/disk.ts'
import { isTransient } from '../disk/durable.ts'
import { without } from './forgotten.ts'
import { encodeFrames } from './frames.ts'
import { NewerHistory } from './history-file.ts'
import type { HistoryFiles } from './history-files.ts'
import { completeFile, repairFile } from './repair.ts'
import type { LoggedSteps, Repair } from './salvage.ts'
import { countWithin, following, lengthOf, type WaitingStep } from './waiting-steps.ts'

/** Applied commands are written when none has come for this long, in ms, so that they are batched. */
export const flushMs = 1_000
/** Without such a pause, the first of them waits this long. */
export const putOffMsMax = 10_000
/** Commands of more notes than this take longer to write than a close waits. */
export const backlogNotesMax = 200
/** Interval between fsyncs, in ms. Until then the log or another device has the commands. */
export const syncMs = 30_000
/** A close syncs at most this many files. More would hold it up, and the log has their commands. */
const closeSyncsMax = 32
/** Retry delay after a full or read-only disk, in ms. */
const retryMs = 5_000
/** While the disk is not writable, all queued steps are dropped above this many UTF-16 units, to be fetched from other devices. */
export const waitingLengthMax = 32 * 1024 * 1024

export interface HistoryOptions {
  readonly clock: Clock
  /** Relative to the disk's root, without a slash at the end. */
  readonly dir: string
  /** Encodes and decodes long commands. */
  readonly offload?: Offload
  /** Instead of `syncMs`. */
  readonly syncMs?: number | undefined
  /** The device that wrote a command. Default: its client. */
  readonly authorOf?: AuthorOf
  /** For repairing a damaged file. It must not reject. */
  readonly loggedSteps?: LoggedSteps | undefined
  /** Called on a fatal error. Nothing more is written in this run. */
  failed(error: unknown): void
}

/** Commands were not written, and only a start can replay them. */
export class HistoryIncomplete extends Error {
  override readonly name = 'HistoryIncomplete'
}

interface ReportedStep extends WaitingStep {
  /** The log entry that applied it. */
  readonly entryIndex: number
}

/** Writes applied commands to the history files in the background, and removes and trims files. */
export class HistoryWriter {
  readonly #files: HistoryFiles
  readonly #options: HistoryOptions
  /** For each note: its unwritten steps, and the note after the last one. */
  readonly #waiting = new Map<NoteId, { readonly steps: ReportedStep[]; note: Note }>()
  #waitingLength = 0
  readonly #purged = new Set<NoteId>()
  /** Notes whose files may still hold forgotten versions. */
  readonly #forgetting = new Map<NoteId, Note>()
  #syncedAt: number
  /** Log index of the last reported command. */
  #index = 0
  /** Everything up to this index was written in an earlier run; null: not read yet. */
  #writtenBefore: number | null = null
  #timer: { readonly at: number; cancel(): void } | null = null
  /** When the first and the last command since the last flush were reported; null: none was. */
  #burst: { readonly first: number; last: number } | null = null
  readonly #lock = new Lock()
  /** The last write found the disk full or read-only. */
  #isDiskUnwritable = false
  /** More than `backlogNotesMax` notes have waited, and the write that takes them has not ended. */
  #isFarBehind = false
  #postponements = 0
  #isStopped = false
  /** Steps were dropped, so only a replay of the log can bring them back on this device. */
  #hasFailed = false
  /** The deadline of `close` has passed. */
  #isHurried = false
  /** Called when a repair has left a gap. */
  onGap: () => void = () => undefined

  constructor(files: HistoryFiles, options: HistoryOptions) {
    this.#files = files
    this.#options = options
    this.#syncedAt = options.clock.now()
  }

  /** Much is unwritten, as during an import. A start gets it from the log again, unless a snapshot has covered it by then. */
  get hasBacklog(): boolean {
    return this.#isFarBehind && !this.#isDiskUnwritable && !this.#isStopped
  }

  /** Nothing that was reported so far needs to be replayed from the log, even after a power cut. */
  get isDurable(): boolean {
    const queued = this.#waiting.size + this.#purged.size + this.#forgetting.size
    return queued === 0 && !this.#files.hasDirty && !this.#hasFailed
  }

  /** `note` is the state after the step. */
  add(note: Note, added: ReportedStep): void {
    this.#index = added.entryIndex
    if (this.#isStopped || this.#index <= (this.#writtenBefore ?? 0)) return
    const waiting = this.#waiting.get(note.id) ?? { steps: [], note }
    waiting.steps.push(added)
    waiting.note = note
    this.#waiting.set(note.id, waiting)
    this.#waitingLength += lengthOf(added.step)
    this.#isFarBehind ||= this.#waiting.size > backlogNotesMax
    if (this.#isDiskUnwritable && this.#waitingLength > waitingLengthMax) this.#forgetWaiting()
    const now = this.#options.clock.now()
    this.#burst ??= { first: now, last: now }
    this.#burst.last = now
    this.#arm(flushMs)
  }

  remove(id: NoteId): void {
    this.#dequeue(id)
    this.#forgetting.delete(id)
    this.#purged.add(id)
    this.#arm(flushMs)
  }

  /** Removes the versions before the note's `historyStart` from its file. */
  trim(note: Note): void {
    this.#forgetting.set(note.id, note)
    this.#arm(flushMs)
  }

  isTrimming(id: NoteId): boolean {
    return this.#forgetting.has(id)
  }

  /** Until the result is called, a backlog waits for a pause or a `flush`, however long. The log is retained for it. */
  postpone(): () => void {
    this.#postponements++
    return () => void this.#postponements--
  }

  /** Writes all queued commands. They are not necessarily synced. */
  async flush(): Promise<void> {
    this.#timer?.cancel()
    this.#timer = null
    this.#burst = null
    if (!this.#isStopped) await this.inTurn(() => this.#writeAll())
  }

  /** Writes and syncs all queued commands, so that the log may go. Rejects if some are only in the log. */
  async sync(): Promise<void> {
    this.#syncedAt = Number.NEGATIVE_INFINITY
    await this.flush()
    await this.inTurn(async () => {
      if (this.#isDiskUnwritable)
        throw new DiskFailed('full', this.#options.dir, 'it is not written')
      if (this.#isStopped || this.#hasFailed) throw new HistoryIncomplete()
      if (this.#files.hasDirty) await this.#files.sync()
    })
  }

  /** Stops writing after `withinMs`. Unwritten commands are recovered from the log or from another device. */
  async close(withinMs: number): Promise<void> {
    const stopClock = this.#options.clock.after(withinMs, () => {
      this.#isHurried = true
    })
    await this.flush()
    if (!this.#isStopped) await this.inTurn(() => this.#finish()).catch(() => undefined)
    stopClock()
    this.#isStopped = true
    this.#timer?.cancel()
  }

  /** Checks what is due after `ms`, unless an earlier check is scheduled. */
  #arm(ms: number): void {
    const { clock } = this.#options
    const at = clock.now() + ms
    if (this.#isStopped || (this.#timer !== null && this.#timer.at <= at)) return
    this.#timer?.cancel()
    const cancel = clock.after(ms, () => {
      this.#timer = null
      const waitMs = this.#flushAt() - clock.now()
      if (waitMs > 0) this.#arm(waitMs)
      else void this.flush()
    })
    this.#timer = { at, cancel }
  }

  /** Erasing waits for no pause. */
  #flushAt(): number {
    if (this.#burst === null || this.#purged.size + this.#forgetting.size > 0) return 0
    if (this.#postponements > 0 && this.hasBacklog) return this.#burst.last + flushMs
    return Math.min(this.#burst.last + flushMs, this.#burst.first + putOffMsMax)
  }

  /** Serializes access to the files. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    return this.#lock.run(work)
  }

  /** Call in turn. Repairs the note's file if it is damaged, with its queued steps. `goal` is the note's state after them. */
  async repair(id: NoteId, goal: Repair['goal']): Promise<void> {
    if (this.#isStopped) return
    const steps = [...(this.#waiting.get(id)?.steps ?? [])]
    const repair = { goal: steps.at(-1)?.after ?? goal, steps }
    if (await repairFile(this.#files, id, repair, this.#options.loggedSteps)) this.onGap()
  }

  /** Call in turn. Takes from the log what the note's file lacks before its queued steps. */
  async complete(id: NoteId, goal: Repair['goal']): Promise<void> {
    const { loggedSteps } = this.#options
    if (this.#isStopped || loggedSteps === undefined) return
    const written = this.#waiting.get(id)?.steps[0]?.before ?? goal
    await completeFile(this.#files, id, written, loggedSteps)
  }

  async #writeAll(): Promise<void> {
    if (this.#isStopped) return // an earlier flush has failed; its emptied queue must not be marked as written
    try {
      await this.#skipWritten()
      for (const id of [...this.#purged]) {
        await this.#files.remove(id)
        this.#purged.delete(id)
      }
      for (const id of [...this.#waiting.keys()]) if (!this.#isHurried) await this.#write(id)
      for (const note of [...this.#forgetting.values()]) if (!this.#isHurried) await this.#cut(note)
      if (!this.#isHurried) await this.#sync()
      this.#isDiskUnwritable = false
      if (this.#isFarBehind && this.#waiting.size === 0) this.#syncSoon()
      this.#isFarBehind = this.#waiting.size > backlogNotesMax
    } catch (error) {
      this.#isDiskUnwritable = isTransient(error)
      if (this.#isDiskUnwritable) return this.#arm(retryMs)
      this.#isStopped = true
      this.#forgetWaiting()
      this.#options.failed(error)
    }
  }

  /** A start replays commands that are already written. Dropping them here avoids reading their files. */
  async #skipWritten(): Promise<void> {
    if (this.#writtenBefore !== null) return
    const written = await this.#files.mark()
    this.#writtenBefore = written
    for (const [id, { steps }] of [...this.#waiting]) {
      this.#dequeue(id, steps.filter(({ entryIndex }) => entryIndex <= written).length)
    }
  }

  async #finish(): Promise<void> {
    const { hasDirty, dirtyCount } = this.#files
    if (hasDirty && dirtyCount <= closeSyncsMax && !this.#isHurried) await this.#files.sync()
    await this.#mark()
  }

  /** If the mark turns out to be ahead of the files, the chain reveals it and the missing commands are fetched. */
  async #mark(): Promise<void> {
    if (this.#waiting.size > 0 || this.#purged.size > 0 || this.#index === 0) return
    await this.#files.setMark(this.#index)
  }

  async #write(id: NoteId): Promise<void> {
    const waiting = this.#waiting.get(id)
    if (waiting === undefined) return
    const { steps, note } = waiting
    const offload = this.#options.offload ?? noOffload
    const count = countWithin(steps, turnLengthMax(offload))
    const isPart = count < steps.length
    let state = await this.#files.state(id).catch(nullIfNewer)
    // A newer app will find the gap, and fetch these steps from another device.
    if (state === null) return this.#dequeue(id)
    if (state.isTorn) {
      await this.repair(id, note)
      state = await this.#files.state(id)
      if (state.isTorn) return // dropped meanwhile
    }
    const { frames, walk } = following(state.walk, steps.slice(0, count), note)
    const length = frames.reduce((sum, frame) => sum + lengthOf(frame), 0)
    const bytes = await offloadFor(offload, length).run(encodeFrames, frames)
    await this.#files.append(id, state, { bytes, walk })
    this.#isDiskUnwritable = false
    if (this.#waiting.get(id) !== waiting) return // dropped during the write
    this.#dequeue(id, count)
    if (isPart && !this.#isHurried) await this.#write(id)
  }

  /** Rewrites a note's file without the forgotten versions, but only once its queued steps are written. */
  async #cut(note: Note): Promise<void> {
    const { id, historyStart } = note
    if (this.#waiting.has(id)) return
    if (historyStart !== undefined && !(await this.#files.isWithoutOlder(id, historyStart))) {
      // The release that wrote a newer file trims it at its next start.
      const read = await this.#files.readAll(id).catch(nullIfNewer)
      if (read !== null) {
        await this.#files.keepIfDamaged(id)
        const left = without(read.frames, note, historyStart)
        await (left.length === 0 ? this.#files.remove(id) : this.#files.replace(id, left))
      }
    }
    if (this.#forgetting.get(id) === note) this.#forgetting.delete(id)
  }

  /** The state is stored only after the sync, and without it the start after an import is slow. */
  #syncSoon(): void {
    this.#syncedAt = Number.NEGATIVE_INFINITY
    this.#arm(flushMs)
  }

  async #sync(): Promise<void> {
    if (!this.#files.hasDirty) return
    const { clock } = this.#options
    const wait = this.#syncedAt + (this.#options.syncMs ?? syncMs) - clock.now()
    if (wait > 0) return this.#arm(wait)
    await this.#files.sync(() => this.#isHurried)
    await this.#mark()
    this.#syncedAt = clock.now()
  }

  /** Drops the note's first `count` steps; by default all. */
  #dequeue(id: NoteId, count = Number.POSITIVE_INFINITY): void {
    const steps = this.#waiting.get(id)?.steps ?? []
    for (const { step } of steps.splice(0, count)) this.#waitingLength -= lengthOf(step)
    if (steps.length === 0) this.#waiting.delete(id)
  }

  /** Bounds memory while the disk accepts no writes. The dropped steps become a gap that other devices can fill. */
  #forgetWaiting(): void {
    this.#hasFailed = true
    this.#waiting.clear()
    this.#waitingLength = 0
  }
}

function nullIfNewer(error: unknown): null {
  if (error instanceof NewerHistory) return null
  throw error
}
