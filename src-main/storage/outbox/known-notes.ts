/**
 * The outbox's memory of what its log holds for each note, so that a keystroke can be written as a small delta. A note's base text
 * is the committed text that its pending commands apply to.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import type { BaseChange, PendingNote } from '../../logic/edits/pending.ts'
import {
  type CommitPosition,
  emptyPending,
  type OutboxChange,
  pendingLength,
  updateFrom,
} from './update.ts'

/** Notes with nothing pending whose text stays cached: when online, each burst of typing starts from such a note. */
export const idleNotesMax = 4
/** A note up to this size, in UTF-16 units, is written in full, so that it does not depend on earlier frames. */
export const wholeLengthMax = 1024
/** A longer note is written in full after this many deltas or changes, because replay copies its text for each. */
export const updatesMax = 1000

interface Known {
  readonly pending: PendingNote
  /** Sequence number of the frame with the note's last update. */
  readonly sequence: number
  /** Deltas and changes since the note was last written in full. */
  readonly updates: number
  readonly length: number
}

/** Committed changes of a base text that are not written yet. They lead to the text `to`. */
interface UnwrittenChanges extends BaseChange {
  readonly to: string
}

/** The logged state of all notes with pending commands, and of a few that recently had some. */
export class KnownNotes {
  /** In the order in which they became pending. */
  readonly #pending = new Map<NoteId, Known>()
  readonly #idle = new Map<NoteId, Known>()
  readonly #unwritten = new Map<NoteId, UnwrittenChanges>()
  #length = 0

  /** Collects a change of the base text for the note's next update. Several add up while nothing is pending, or during a write. */
  recordBaseChange({ noteId, baseText: to }: PendingNote, change: BaseChange): void {
    const known = this.#get(noteId)
    const last = this.#unwritten.get(noteId)
    if (known === undefined || to.length <= wholeLengthMax || to === last?.to) return
    const { from, changes } =
      last?.to === change.from
        ? { from: last.from, changes: [...last.changes, ...change.changes] }
        : change
    const weight = changes.reduce((sum, each) => sum + weightOf(each), 0)
    if (changes.length > updatesMax || weight > to.length) this.#unwritten.delete(noteId)
    else this.#unwritten.set(noteId, { from, changes, to })
  }

  /** The update that brings the log to `pending`. Null if the log needs none. */
  updateTo(pending: PendingNote, committed: CommitPosition): OutboxChange | null {
    const { noteId, commands } = pending
    if (commands.length === 0 && !this.#pending.has(noteId)) return null
    const known = this.#get(noteId)
    const isWhole =
      known === undefined || known.updates >= updatesMax || pendingLength(pending) <= wholeLengthMax
    const before = isWhole ? emptyPending(noteId) : known.pending
    const update = updateFrom(before, pending, this.#takeUnwritten(before, pending))
    return { after: isWhole ? 0 : known.sequence, committed, ...update }
  }

  /** Drops a base text that would not shorten the next update: a short one, or that of a note just created (an import). */
  withoutIdleText(pending: PendingNote): PendingNote {
    const { noteId, commands, baseText } = pending
    if (commands.length > 0) return pending
    const isNew = this.#pending.get(noteId)?.pending.base === 0
    return isNew || baseText.length <= wholeLengthMax ? emptyPending(noteId) : pending
  }

  /** Whether all logged commands of the note have been sent. */
  isAllSent(noteId: NoteId): boolean {
    const { commands, sentCount } = this.#pending.get(noteId)?.pending ?? emptyPending(noteId)
    return sentCount === commands.length
  }

  /** Records that frame `sequence` holds this state. `update` is what was written; without it, the note was written in full. */
  put(pending: PendingNote, sequence: number, update?: OutboxChange): void {
    const { noteId, commands } = pending
    const isWhole = update === undefined || update.after === 0
    const updates = isWhole ? 0 : (this.#get(noteId)?.updates ?? 0) + (update.changes?.length || 1)
    const [home, other] =
      commands.length > 0 ? [this.#pending, this.#idle] : [this.#idle, this.#pending]
    this.#forget(other, noteId)
    const length = pendingLength(pending)
    this.#length += length - (home.get(noteId)?.length ?? 0)
    home.set(noteId, { pending, sequence, updates, length })
    const [oldest] = this.#idle.keys()
    if (oldest === undefined || this.#idle.size <= idleNotesMax) return
    this.#forget(this.#idle, oldest)
    this.#unwritten.delete(oldest)
  }

  get pending(): readonly PendingNote[] {
    return Array.from(this.#pending.values(), ({ pending }) => pending)
  }

  get all(): readonly PendingNote[] {
    return [...this.pending, ...Array.from(this.#idle.values(), ({ pending }) => pending)]
  }

  /** Roughly the length of a log without garbage. */
  get length(): number {
    return this.#length
  }

  /** The changes between the two base texts, if they are known. Collecting starts again at the later text. */
  #takeUnwritten(
    before: PendingNote,
    { noteId, baseText }: PendingNote,
  ): UnwrittenChanges['changes'] | null {
    const unwritten = this.#unwritten.get(noteId)
    this.#unwritten.set(noteId, { from: baseText, changes: [], to: baseText })
    return unwritten?.from === before.baseText && unwritten.to === baseText
      ? unwritten.changes
      : null
  }

  #get(noteId: NoteId): Known | undefined {
    return this.#pending.get(noteId) ?? this.#idle.get(noteId)
  }

  #forget(notes: Map<NoteId, Known>, noteId: NoteId): void {
    this.#length -= notes.get(noteId)?.length ?? 0
    notes.delete(noteId)
  }
}
