import type { NoteId } from '../../src-shared/base/ids.ts'
import type { PendingNote } from '../../src-shared/notes/editing/pending.ts'
import type { LogPlace } from '../../src-shared/notes/replicated/chain.ts'
import { noneOf, type OutboxChange, pendingUnits, updateFrom } from './update.ts'

/** Notes without anything pending whose text stays known: while one types online each burst begins with one of them. */
export const idleNotesMax = 4
/** A note that is no longer is written whole, so that no lost frame can cost it more than that frame. UTF-16 units. */
export const wholeUnitsMax = 1024
/** And a long one after so many updates: a start may have to make them one after the other, each with a copy of its text. */
export const updatesMax = 1000

interface Known {
  readonly pending: PendingNote
  /** Of the frame with its last update. */
  readonly sequence: number
  /** Since it was written whole. */
  readonly updates: number
  readonly units: number
}

/** What the log says of every note that matters: those with something pending, and a few that had. */
export class KnownNotes {
  /** In the order in which they became pending. */
  readonly #pending = new Map<NoteId, Known>()
  readonly #idle = new Map<NoteId, Known>()
  #units = 0

  /** Null: that is what the log says already. */
  updateTo(pending: PendingNote, agreed: LogPlace): OutboxChange | null {
    const { noteId, commands } = pending
    if (commands.length === 0 && !this.#pending.has(noteId)) return null
    const known = this.#get(noteId)
    const isWhole =
      known === undefined || known.updates >= updatesMax || pendingUnits(pending) <= wholeUnitsMax
    const update = updateFrom(isWhole ? noneOf(noteId) : known.pending, pending)
    return { after: isWhole ? 0 : known.sequence, agreed, ...update }
  }

  /** Nothing that the log has of the note is on this device alone. */
  hasLeft(noteId: NoteId): boolean {
    const { commands, sentCount } = this.#pending.get(noteId)?.pending ?? noneOf(noteId)
    return sentCount === commands.length
  }

  put(pending: PendingNote, sequence: number, isWhole: boolean): void {
    const { noteId, commands } = pending
    const updates = isWhole ? 0 : (this.#get(noteId)?.updates ?? 0) + 1
    const [home, other] =
      commands.length > 0 ? [this.#pending, this.#idle] : [this.#idle, this.#pending]
    this.#forget(other, noteId)
    const units = pendingUnits(pending)
    this.#units += units - (home.get(noteId)?.units ?? 0)
    home.set(noteId, { pending, sequence, updates, units })
    const [oldest] = this.#idle.keys()
    if (oldest !== undefined && this.#idle.size > idleNotesMax) this.#forget(this.#idle, oldest)
  }

  get pending(): readonly PendingNote[] {
    return Array.from(this.#pending.values(), ({ pending }) => pending)
  }

  get all(): readonly PendingNote[] {
    return [...this.pending, ...Array.from(this.#idle.values(), ({ pending }) => pending)]
  }

  /** Roughly the length of a log without garbage. */
  get units(): number {
    return this.#units
  }

  #get(noteId: NoteId): Known | undefined {
    return this.#pending.get(noteId) ?? this.#idle.get(noteId)
  }

  #forget(notes: Map<NoteId, Known>, noteId: NoteId): void {
    this.#units -= notes.get(noteId)?.units ?? 0
    notes.delete(noteId)
  }
}
