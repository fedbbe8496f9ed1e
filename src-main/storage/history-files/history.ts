import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import { type HeldNote, isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type {
  AppliedChange,
  HistoryStart,
  Note,
} from '../../../src-shared/notes/replicated/note.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import { noOffload } from '../../logic/scheduling/offload.ts'
import { type Disk, DiskFailed, nullIfDiskFailed } from '../disk/disk.ts'
import { isTransient } from '../disk/durable.ts'
import { keptSteps } from './forgotten.ts'
import type { HistoryFrame, HistoryMark, StepFrame } from './frames.ts'
import { NewerHistory } from './history-file.ts'
import { HistoryFiles } from './history-files.ts'
import { type HistoryOptions, HistoryWriter } from './history-writer.ts'
import { historyOf, type NoteHistory } from './note-history.ts'
import { verifyHistory } from './verified.ts'
import { beginning } from './walk.ts'

/** Largest history file that is sent to another device. */
export const fetchedBytesMax = 64 * 1024 * 1024

export interface AppliedStep {
  readonly command: NoteCommand
  /** The note afterwards. */
  readonly note: Note
  readonly change: AppliedChange | null
}

/**
 * Stores every command that changed a note, in one file per note. Write-behind: no acknowledgement waits for it, and it is not
 * part of the replicated state. Commands missing after a crash or a snapshot are recorded as a gap, fetched from another
 * device, and verified against the chain in the note's record.
 */
export class History {
  readonly #files: HistoryFiles
  readonly #clock: Clock
  readonly #writer: HistoryWriter
  readonly #authorOf: HistoryOptions['authorOf']
  /** Each note's state after its last reported command. */
  readonly #known = new Map<NoteId, HistoryMark>()
  /** The first kept version of each note whose older versions were forgotten. */
  readonly #historyStarts = new Map<NoteId, HistoryStart>()
  /** Notes that a snapshot has changed, so their files lack commands. */
  readonly #behind = new Set<NoteId>()
  #adoptions = 0

  constructor(disk: Disk, options: HistoryOptions) {
    this.#files = new HistoryFiles(disk, options.dir, options.offload ?? noOffload)
    this.#clock = options.clock
    this.#authorOf = options.authorOf
    this.#writer = new HistoryWriter(this.#files, {
      ...options,
      loggedSteps: async (id) =>
        keptSteps((await options.loggedSteps?.(id)) ?? [], this.#historyStarts.get(id)),
    })
  }

  get hasBacklog(): boolean {
    return this.#writer.hasBacklog
  }

  /** Counts the files that were completed from other devices. What a reader found missing may be there once it has risen. */
  get adoptions(): number {
    return this.#adoptions
  }

  get isDurable(): boolean {
    return this.#writer.isDurable
  }

  /** Call at startup with all notes. Their files are assumed to hold the commands reported so far. */
  begin(notes: Iterable<HeldNote>): void {
    for (const note of notes) this.#track(note)
  }

  /** Call with all notes after the whole state was replaced. The commands in between were never reported here. */
  onReplaced(notes: Iterable<Note>): void {
    const before = new Map(this.#known)
    this.#known.clear()
    for (const note of notes) {
      this.#track(note)
      if (before.get(note.id)?.chain !== note.chain) this.#behind.add(note.id)
      before.delete(note.id)
    }
    for (const id of before.keys()) this.onPurged(id)
  }

  /** A command was applied. Returns at once. `entryIndex`: the entry that applied it, which is a later one for a bundle's commands. */
  onApplied(
    { command, note, change }: AppliedStep,
    { index, term }: LogPosition,
    entryIndex = index,
  ): void {
    const before = this.#known.get(note.id) ?? beginning
    if (before.chain === note.chain) return // the command had no effect
    const mark = { rev: note.rev, index, chain: note.chain }
    this.#known.set(note.id, mark)
    if (command.kind === 'note.forget') this.#forgetOlder(note)
    const step: StepFrame = { kind: 'step', index, term, command, removed: change?.removed ?? '' }
    this.#writer.add(note, { before, step, after: mark, entryIndex })
  }

  /** The note was deleted permanently, and so is its history. */
  onPurged(id: NoteId): void {
    this.#known.delete(id)
    this.#behind.delete(id)
    this.#historyStarts.delete(id)
    this.#writer.remove(id)
  }

  /** Writes what waits, and removes the files of these notes: a start does not replay a purge that a snapshot covers. */
  async sweep(purged: ReadonlyMap<NoteId, unknown>): Promise<void> {
    for (const id of await this.#files.noteIds()) if (purged.has(id)) this.onPurged(id)
    await this.#writer.inTurn(() => this.#files.removeUnfinished())
    await this.flush()
  }

  /** Reads the files of the notes that have changed after this log index, and repairs them while the log has their commands. */
  async repairSince(index: number): Promise<void> {
    await this.flush()
    for (const [id, mark] of [...this.#known]) {
      if (mark.index <= index) continue
      await this.#writer
        .inTurn(() => this.#check(id))
        .catch((error: unknown) => {
          // A disk with room can take the repair later. A file that stays unreadable must not hold up erasing.
          if (isTransient(error)) throw error
          noFramesIfUnreadable(error)
        })
    }
  }

  async #check(id: NoteId): Promise<void> {
    await this.#files.readAll(id)
    const known = this.#known.get(id)
    if (known === undefined) return
    await this.#writer.repair(id, known)
    await this.#writer.complete(id, known)
  }

  /** The note's history, as far as this device has it. */
  async read(note: Note): Promise<NoteHistory> {
    return historyOf(note, await this.frames(note.id), this.#authorOf)
  }

  /** The commands that changed the note, oldest first, as far as this device has them. */
  async commands(id: NoteId): Promise<readonly NoteCommand[]> {
    return (await this.frames(id)).flatMap((frame) => (frame.kind === 'step' ? frame.command : []))
  }

  /** Calls `listener` when a damaged file has been found to lack commands. */
  onGap(listener: () => void): void {
    this.#writer.onGap = listener
  }

  /** The note's file, as far as it is readable. A damaged one is repaired. */
  async frames(id: NoteId): Promise<readonly HistoryFrame[]> {
    await this.flush()
    return this.#writer.inTurn(() => this.#readAndRepair(id).catch(noFramesIfUnreadable))
  }

  async #readAndRepair(id: NoteId): Promise<readonly HistoryFrame[]> {
    const { frames } = await this.#files.readAll(id)
    const { isTorn, walk } = await this.#files.state(id)
    const known = this.#known.get(id)
    // What follows the note's last command may be an interrupted write, which a start is about to repeat.
    if (!isTorn || known === undefined || known.chain === walk.chain) return frames
    // A disk that takes no repair can still be read.
    await this.#writer.repair(id, known).catch(nullIfDiskFailed)
    return (await this.#files.readAll(id)).frames
  }

  /** The same for several notes, whose files are read at the same time. It renews what the writer knows only of the damaged ones. */
  async framesOfEach(ids: readonly NoteId[]): Promise<readonly (readonly HistoryFrame[])[]> {
    await this.flush()
    return this.#writer.inTurn(async () => {
      const reading = ids.map((id) => this.#files.readFrames(id).catch(noFramesIfUnreadable))
      const intact = await Promise.all(reading)
      return Array.fromAsync(
        ids,
        (id, at) => intact[at] ?? this.#readAndRepair(id).catch(noFramesIfUnreadable),
      )
    })
  }

  /** A chunk of the note's file for another device; null when it is not complete here. */
  async readChunk(
    id: NoteId,
    from: number,
    bytesMax: number,
  ): Promise<{ readonly bytes: Uint8Array; readonly size: number } | null> {
    await this.flush()
    return this.#writer.inTurn(async () => {
      if ((await this.#files.state(id)).isTorn) await this.#readAndRepair(id)
      const { name, size, walk } = await this.#files.state(id)
      if (this.#writer.isTrimming(id)) return null // the file still holds forgotten versions
      if (name === null || !walk.isComplete || size > fetchedBytesMax) return null
      const bytes = await this.#files.read(name, from, Math.min(size, from + bytesMax))
      return { bytes, size }
    })
  }

  /** Imports another device's file. Returns false and changes nothing if the file does not match the note's chain. */
  async adopt(id: NoteId, bytes: Uint8Array): Promise<boolean> {
    await this.flush()
    return this.#writer.inTurn(async () => {
      const { frames: local, walk } = await this.#files.readAll(id)
      const known = this.#known.get(id)
      if (known === undefined) return false
      const isBehind = walk.chain !== known.chain
      if (!isBehind && walk.isComplete) return this.#markComplete(id)
      // If our frames after the last gap reach the note's current state, only the part before the gap is needed.
      const historyStart = this.#historyStarts.get(id) ?? null
      const gap = isBehind ? -1 : local.findLastIndex((frame) => isGapAfter(frame, historyStart))
      const mark = gap < 0 ? known : (local[gap] as HistoryMark & HistoryFrame)
      const found = await verifyHistory(bytes, { mark, historyStart }, () => sleep(this.#clock))
      if (found === null) return false
      await this.#files.replace(id, gap < 0 ? found : [...found, ...local.slice(gap + 1)])
      return this.#markComplete(id)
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
    const isLacking = (id: NoteId): boolean => !complete.has(id) || this.#behind.has(id)
    return this.#known.keys().filter(isLacking).take(countMax).toArray()
  }

  flush(): Promise<void> {
    return this.#writer.flush()
  }

  sync(): Promise<void> {
    return this.#writer.sync()
  }

  postpone(): () => void {
    return this.#writer.postpone()
  }

  close(withinMs: number): Promise<void> {
    return this.#writer.close(withinMs)
  }

  #track(note: HeldNote): void {
    const { id, rev, index, chain } = note
    this.#known.set(id, { rev, index, chain })
    this.#forgetOlder(note)
  }

  #forgetOlder(note: HeldNote): void {
    if (note.historyStart === undefined) return
    this.#historyStarts.set(note.id, note.historyStart)
    // A start finds a note without its text only in a state that was stored after the trimming.
    if (isLoaded(note)) this.#writer.trim(note)
  }

  #markComplete(id: NoteId): true {
    this.#behind.delete(id)
    this.#adoptions++
    return true
  }
}

/** The note's record still has the recent versions. */
function noFramesIfUnreadable(error: unknown): readonly HistoryFrame[] {
  if (error instanceof DiskFailed || error instanceof NewerHistory) return []
  throw error
}

/** A gap at the first kept version does not count, because that version's text must be fetched as well. */
function isGapAfter(frame: HistoryFrame, historyStart: HistoryStart | null): boolean {
  return frame.kind === 'gap' && (historyStart === null || frame.rev > historyStart.rev)
}
