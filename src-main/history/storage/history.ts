/** Over 300 lines, because queueing, writing and forgetting share their state and run through one serial queue. */

import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import {
  noOffload,
  type Offload,
  offloadFor,
  turnLengthMax,
} from '../../../src-shared/base/offload.ts'
import type { LogPosition } from '../../../src-shared/notes/replicated/chain.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type {
  AppliedChange,
  HistoryStart,
  Note,
} from '../../../src-shared/notes/replicated/note.ts'
import { type Disk, DiskFailed } from '../../disk/disk.ts'
import { isTransient } from '../../disk/durable.ts'
import { without } from './forgotten.ts'
import { encodeFrames, type HistoryFrame, type HistoryMark, type StepFrame } from './frames.ts'
import { NewerHistory } from './history-file.ts'
import { HistoryFiles } from './history-files.ts'
import { historyOf, type NoteHistory } from './note-history.ts'
import { verified } from './verified.ts'
import { countWithin, following, lengthOf, type WaitingStep } from './waiting-steps.ts'
import { beginning } from './walk.ts'

/** Applied commands are written when none has come for this long, in ms, so that they are batched. */
export const flushMs = 1_000
/** Without such a pause, the first of them waits this long. */
export const putOffMsMax = 10_000
/** Commands of more notes than this take longer to write than a close waits. */
export const backlogNotesMax = 200
/** Interval between fsyncs, in ms. Until then the log or another device has the commands. */
export const syncMs = 30_000
/** Retry delay after a full or read-only disk, in ms. */
export const retryMs = 5_000
/** If the disk refuses writes, all queued steps are dropped above this many UTF-16 units, to be fetched from other devices. */
export const waitingLengthMax = 32 * 1024 * 1024
/** Largest history file that is sent to another device. */
export const fetchedBytesMax = 64 * 1024 * 1024

export interface HistoryOptions {
  readonly clock: Clock
  /** Relative to the disk's root, without a slash at the end. */
  readonly dir: string
  /** Encodes and decodes long commands. */
  readonly offload?: Offload
  /** Called on a fatal error. Nothing more is written in this run. */
  failed(error: unknown): void
}

export interface AppliedStep {
  readonly command: NoteCommand
  /** The note afterwards. */
  readonly note: Note
  readonly change: AppliedChange | null
}

interface Waiting {
  readonly steps: WaitingStep[]
  /** The note after the last step. */
  note: Note
}

/**
 * Stores every command that changed a note, in one file per note. Write-behind: no acknowledgement waits for it, and it is not
 * part of the replicated state. Commands missing after a crash or a snapshot are recorded as a gap, fetched from another
 * device, and verified against the chain in the note's record.
 */
export class History {
  readonly #files: HistoryFiles
  readonly #options: HistoryOptions
  /** Each note's state after its last reported command. */
  readonly #known = new Map<NoteId, HistoryMark>()
  #waiting = new Map<NoteId, Waiting>()
  #waitingLength = 0
  readonly #purged = new Set<NoteId>()
  /** The first kept version of each note whose older versions were forgotten. */
  readonly #historyStarts = new Map<NoteId, HistoryStart>()
  /** Notes whose files may still hold forgotten versions. */
  readonly #forgetting = new Map<NoteId, Note>()
  /** Notes that a snapshot has changed, so their files lack commands. */
  readonly #behind = new Set<NoteId>()
  #syncedAt: number
  /** Log index of the last reported command. */
  #index = 0
  /** Everything up to this index was written in an earlier run; null: not read yet. */
  #writtenBefore: number | null = null
  #timer: { readonly at: number; cancel(): void } | null = null
  /** When the first and the last command since the last flush were reported; null: none was. */
  #burst: { readonly first: number; last: number } | null = null
  #turn: Promise<unknown> = Promise.resolve()
  /** The last write found the disk full or read-only. */
  #isDiskUnwritable = false
  /** More than `backlogNotesMax` notes have waited, and the write that takes them has not ended. */
  #isFarBehind = false
  #isStopped = false
  /** The deadline of `close` has passed. */
  #isHurried = false

  constructor(disk: Disk, options: HistoryOptions) {
    this.#files = new HistoryFiles(disk, options.dir, options.offload ?? noOffload)
    this.#options = options
    this.#syncedAt = options.clock.now()
  }

  /** Much is unwritten, as during an import. A start gets it from the log again, unless a snapshot has covered it by then. */
  get hasBacklog(): boolean {
    return this.#isFarBehind && !this.#isDiskUnwritable && !this.#isStopped
  }

  /** Call at startup with all notes. Their files are assumed to hold the commands reported so far. */
  begin(notes: Iterable<Note>): void {
    for (const note of notes) this.#standsAt(note)
  }

  /** Call with all notes after the whole state was replaced. The commands in between were never reported here. */
  replaced(notes: Iterable<Note>): void {
    const before = new Map(this.#known)
    this.#known.clear()
    for (const note of notes) {
      this.#standsAt(note)
      if (before.get(note.id)?.chain !== note.chain) this.#behind.add(note.id)
      before.delete(note.id)
    }
    for (const id of before.keys()) this.purged(id)
  }

  /** A command was applied. Returns at once. */
  applied({ command, note, change }: AppliedStep, { index, term }: LogPosition): void {
    const before = this.#known.get(note.id) ?? beginning
    if (before.chain === note.chain) return // the command had no effect
    const mark = { rev: note.rev, index, chain: note.chain }
    this.#known.set(note.id, mark)
    this.#index = index
    if (command.kind === 'note.forget') this.#forgetOlder(note)
    if (this.#isStopped || index <= (this.#writtenBefore ?? 0)) return
    const step: StepFrame = { kind: 'step', index, term, command, removed: change?.removed ?? '' }
    const waiting = this.#waiting.get(note.id) ?? { steps: [], note }
    waiting.steps.push({ before, step, after: mark })
    waiting.note = note
    this.#waiting.set(note.id, waiting)
    this.#waitingLength += lengthOf(step)
    this.#isFarBehind ||= this.#waiting.size > backlogNotesMax
    if (this.#isDiskUnwritable && this.#waitingLength > waitingLengthMax) this.#forgetWaiting()
    const now = this.#options.clock.now()
    this.#burst ??= { first: now, last: now }
    this.#burst.last = now
    this.#arm(flushMs)
  }

  /** The note was deleted for ever, and so is its past. */
  purged(id: NoteId): void {
    this.#known.delete(id)
    this.#behind.delete(id)
    this.#dropWaiting(id)
    this.#historyStarts.delete(id)
    this.#forgetting.delete(id)
    this.#purged.add(id)
    this.#arm(flushMs)
  }

  /** The note's history, as far as this device has it. */
  async read(note: Note): Promise<NoteHistory> {
    return historyOf(note, await this.frames(note.id))
  }

  /** The commands that changed the note, oldest first, as far as this device has them. */
  async commands(id: NoteId): Promise<readonly NoteCommand[]> {
    return (await this.frames(id)).flatMap((frame) => (frame.kind === 'step' ? frame.command : []))
  }

  /** The note's file, as far as it is readable. */
  async frames(id: NoteId): Promise<readonly HistoryFrame[]> {
    await this.flush()
    const frames: HistoryFrame[] = []
    try {
      await this.#inTurn(() => this.#files.scan(id, (frame) => frames.push(frame)))
    } catch (error) {
      if (!(error instanceof DiskFailed) && !(error instanceof NewerHistory)) throw error
      frames.length = 0 // the note's record still has the recent versions
    }
    return frames
  }

  /** A piece of the note's file for another device; null when it is not complete here. */
  async readChunk(
    id: NoteId,
    from: number,
    bytesMax: number,
  ): Promise<{ readonly bytes: Uint8Array; readonly size: number } | null> {
    await this.flush()
    return this.#inTurn(async () => {
      const { name, size, walk } = await this.#files.state(id)
      if (this.#forgetting.has(id)) return null // the file still holds forgotten versions
      if (name === null || !walk.isComplete || size > fetchedBytesMax) return null
      const bytes = await this.#files.read(name, from, Math.min(size, from + bytesMax))
      return { bytes, size }
    })
  }

  /** Imports another device's file. Returns false and changes nothing if the file does not match the note's chain. */
  async adopt(id: NoteId, bytes: Uint8Array): Promise<boolean> {
    await this.flush()
    return this.#inTurn(async () => {
      const own: HistoryFrame[] = []
      const state = await this.#files.scan(id, (frame) => own.push(frame))
      const known = this.#known.get(id)
      if (known === undefined) return false
      const isBehind = state.walk.chain !== known.chain
      if (!isBehind && state.walk.isComplete) return this.#isWhole(id)
      // If our frames after the last gap reach the note's current state, only the part before the gap is needed.
      const historyStart = this.#historyStarts.get(id) ?? null
      const gap = isBehind ? -1 : own.findLastIndex((frame) => isGapAfter(frame, historyStart))
      const mark = gap < 0 ? known : (own[gap] as HistoryMark & HistoryFrame)
      const rest = () => new Promise<void>((done) => this.#options.clock.after(0, done))
      const found = await verified(bytes, { mark, historyStart }, rest)
      if (found === null) return false
      await this.#files.replace(id, gap < 0 ? found : [...found, ...own.slice(gap + 1)])
      return this.#isWhole(id)
    })
  }

  /** True if no history was written yet, so all existing notes lack theirs. */
  async isFresh(): Promise<boolean> {
    return (await this.#files.mark()) === 0
  }

  /** Notes whose history is incomplete on this device. */
  async lacking(countMax: number): Promise<readonly NoteId[]> {
    await this.flush()
    const complete = await this.#files.complete()
    const lacking: NoteId[] = []
    for (const id of this.#known.keys()) {
      if (lacking.length === countMax) break
      if (!complete.has(id) || this.#behind.has(id)) lacking.push(id)
    }
    return lacking
  }

  /** Writes all queued commands. They are not necessarily synced. */
  async flush(): Promise<void> {
    this.#timer?.cancel()
    this.#timer = null
    this.#burst = null
    if (!this.#isStopped) await this.#inTurn(() => this.#writeAll())
  }

  /** Stops writing after `withinMs`. Unwritten commands are recovered from the log or from another device. */
  async close(withinMs: number): Promise<void> {
    const stopClock = this.#options.clock.after(withinMs, () => {
      this.#isHurried = true
    })
    await this.flush()
    if (!this.#isStopped) await this.#inTurn(() => this.#mark()).catch(() => undefined)
    stopClock()
    this.#isStopped = true
    this.#timer?.cancel()
  }

  /** Looks at what is due after `ms`, unless an earlier look is planned. */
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
    return Math.min(this.#burst.last + flushMs, this.#burst.first + putOffMsMax)
  }

  /** Serializes access to the files. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const mine = this.#turn.then(work)
    this.#turn = mine.catch(() => undefined) // the caller gets the error
    return mine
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
      const isOld = ({ step }: WaitingStep) => step.index <= written
      for (const { step } of steps.filter(isOld)) this.#waitingLength -= lengthOf(step)
      steps.splice(0, steps.length, ...steps.filter((each) => !isOld(each)))
      if (steps.length === 0) this.#waiting.delete(id)
    }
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
    const state = await this.#files.state(id).catch((error: unknown) => {
      if (error instanceof NewerHistory) return null
      throw error
    })
    // A newer app will find the gap, and fetch these steps from another device.
    if (state === null) return this.#dropWaiting(id)
    const { frames, walk } = following(state.walk, steps.slice(0, count), note)
    const length = frames.reduce((sum, frame) => sum + lengthOf(frame), 0)
    const bytes = await offloadFor(offload, length).run(encodeFrames, frames)
    await this.#files.append(id, state, { bytes, walk })
    this.#isDiskUnwritable = false
    if (this.#waiting.get(id) !== waiting) return // dropped during the write
    for (const { step } of steps.splice(0, count)) this.#waitingLength -= lengthOf(step)
    if (steps.length === 0) this.#waiting.delete(id)
    else if (isPart && !this.#isHurried) await this.#write(id)
  }

  /** Rewrites a note's file without the forgotten versions, but only once its queued steps are written. */
  async #cut(note: Note): Promise<void> {
    const { id, historyStart } = note
    if (this.#waiting.has(id)) return
    if (historyStart !== undefined && !(await this.#files.isWithoutOlder(id, historyStart))) {
      const frames: HistoryFrame[] = []
      await this.#files.scan(id, (frame) => frames.push(frame))
      const left = without(frames, note, historyStart)
      await (left.length === 0 ? this.#files.remove(id) : this.#files.replace(id, left))
    }
    if (this.#forgetting.get(id) === note) this.#forgetting.delete(id)
  }

  async #sync(): Promise<void> {
    if (!this.#files.hasDirty) return
    const { clock } = this.#options
    const wait = this.#syncedAt + syncMs - clock.now()
    if (wait > 0) return this.#arm(wait)
    await this.#files.sync()
    await this.#mark()
    this.#syncedAt = clock.now()
  }

  #dropWaiting(id: NoteId): void {
    for (const { step } of this.#waiting.get(id)?.steps ?? []) this.#waitingLength -= lengthOf(step)
    this.#waiting.delete(id)
  }

  /** Bounds memory while the disk accepts no writes. The dropped steps become a gap that other devices can fill. */
  #forgetWaiting(): void {
    this.#waiting = new Map()
    this.#waitingLength = 0
  }

  #standsAt(note: Note): void {
    const { id, rev, index, chain } = note
    this.#known.set(id, { rev, index, chain })
    if (note.historyStart !== undefined) this.#forgetOlder(note)
  }

  #forgetOlder(note: Note): void {
    if (note.historyStart === undefined) return
    this.#historyStarts.set(note.id, note.historyStart)
    this.#forgetting.set(note.id, note)
    this.#arm(flushMs)
  }

  #isWhole(id: NoteId): true {
    this.#behind.delete(id)
    return true
  }
}

/** A gap at the first kept version does not count, because that version's text must be fetched as well. */
function isGapAfter(frame: HistoryFrame, historyStart: HistoryStart | null): boolean {
  return frame.kind === 'gap' && (historyStart === null || frame.rev > historyStart.rev)
}
