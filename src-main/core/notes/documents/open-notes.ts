import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { StepBatch, WindowId } from '../../../../src-shared/ipc/contract.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { openDocument } from '../../../logic/edits/opening.ts'
import type { Stamp } from '../../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { withSeen } from '../../../logic/edits/preconditions.ts'
import { rescuePurged } from '../../../logic/edits/rejected-commands.ts'
import { withdrawOutdated } from '../../../logic/edits/withdrawal.ts'
import { changedSinceSeen } from '../../../logic/replicated/purging.ts'
import { loadedNote, type NotesState } from '../../../logic/replicated/state.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import type { GroupContact } from './group-contact.ts'
import type { LongMerges } from './long-merges.ts'
import {
  awaitedSeqOf,
  beforePurge,
  isIdle,
  newOpenNote,
  type OpenNote,
  recordEditTime,
  settleWaiters,
} from './open-note.ts'
import type { Proposer } from './proposer.ts'

export interface DocumentsPorts extends HostPorts<'clock' | 'random' | 'offload'> {
  readonly client: DeviceId
  /** The device is removed, but still takes edits [E12]. One that the group refuses then stays saved here. */
  outlivesRemoval?(): boolean
  /** The applied state; read-only. */
  readonly state: () => NotesState
  readonly proposer: Proposer
  readonly contact: GroupContact
  /** Null: long merges run on the main thread. */
  readonly longMerges: LongMerges | null
  /** Loads the note's text; null: already loaded. */
  load(id: NoteId): Promise<void> | null
  /** The commands in the note's history, as far as this device has it or can fetch it. */
  history(id: NoteId): Promise<readonly Stamp[]>
  /** Work in the background has failed. */
  failed(error: unknown): void
  /** Steps of a note's text, for the windows that have it open. */
  stepped(batch: StepBatch, windows: readonly WindowId[]): void
  /** What the list shows of the note may have changed. */
  changed(id: NoteId): void
  /** The group refused an edit; its text is kept in a separate note. */
  onEditRejected(id: NoteId, reason: string): void
  /** This device's purge was withdrawn, because another device has changed the note. */
  onPurgeWithdrawn(note: Note): void
  /** The applied log index, and the highest that is known to be committed. Absent: every batch brings all that is known. */
  logProgress?(): { readonly applied: number; readonly committed: number }
  /** See `BulkRenames.mustPrecede`. Absent: this device renames nothing. */
  awaitsRename?(document: Document): boolean
  /** A guest's edits reach the log only as parcels. */
  readonly isGuest?: boolean
}

/**
 * The table of the notes that a window has open or that have pending commands. Local edits, committed changes and parcels all
 * replace a note's document through this class, so that the windows and the proposer learn of it.
 */
export class OpenNotes {
  readonly #ports: DocumentsPorts
  readonly #open = new Map<NoteId, OpenNote>()
  /** Above every version that any window may remember [D3]. */
  #versionFloor: number

  constructor(ports: DocumentsPorts, versionFloor: number) {
    this.#ports = ports
    this.#versionFloor = versionFloor
  }

  get byId(): ReadonlyMap<NoteId, OpenNote> {
    return this.#open
  }

  /** The first version of a document that is being opened. */
  nextVersion(): number {
    return ++this.#versionFloor
  }

  get versionFloor(): number {
    let floor = this.#versionFloor
    for (const { document } of this.#open.values()) floor = Math.max(floor, document.version)
    return floor
  }

  /** Opens the note if needed; its text must be in memory. Null: no such note. Release it with `release`. */
  find(id: NoteId): OpenNote | null {
    const known = this.#open.get(id)
    if (known !== undefined) return known
    return this.committedNote(id) === null ? null : this.add(this.documentOf(id, null), null)
  }

  /** Closes the note, unless a window, a waiter, a pending command or an unwritten change still needs it. */
  release(open: OpenNote): void {
    if (!isIdle(open) || open.lastPut !== open.document.pending) return
    const { noteId, version } = open.document
    if (this.#open.get(noteId) !== open) return
    this.#versionFloor = Math.max(this.#versionFloor, version)
    this.#open.delete(noteId)
  }

  /** The note in the applied state. An open note's text is always in memory. */
  committedNote(id: NoteId): Note | null {
    return loadedNote(this.#ports.state(), id) ?? null
  }

  /** Replaces the document, and sends the new steps to its windows. */
  setDocument(open: OpenNote, document: Document): void {
    const before = open.document
    open.document = this.#withSeen(document)
    recordEditTime(open, this.#ports.clock.now())
    const { noteId, version, pending } = document
    if (pending.carried !== undefined)
      for (const each of open.waiters) each.seq = awaitedSeqOf(document)
    if (version > before.version && open.windows.size > 0) {
      const steps = document.steps.slice(before.version - version)
      this.#ports.stepped({ id: noteId, version: before.version, steps }, [...open.windows])
    }
    if (before !== document) this.#ports.changed(noteId)
  }

  /** Records in new commands which log index their author has seen. Purges and renames are checked against it. */
  #withSeen(document: Document): Document {
    const lastRename = this.#ports.state().renames.at(-1)?.index ?? 0
    const pending = withSeen(document.pending, document.note, lastRename)
    return pending === document.pending ? document : { ...document, pending }
  }

  /** Returns the document without the commands whose preconditions no longer hold. A withdrawn purge is reported to the user. */
  withoutOutdated(open: OpenNote): Document {
    const { document, purge } = withdrawOutdated(open.document, this.#ports.state().renames)
    if (purge === null || document.note === null) return document
    settleWaiters(open, { kind: 'refused', reason: changedSinceSeen }, purge.seq)
    this.#ports.onPurgeWithdrawn(document.note)
    return document
  }

  add(document: Document, durable: PendingNote | null): OpenNote {
    const open = newOpenNote(this.#withSeen(document), durable)
    this.#open.set(document.noteId, open)
    return open
  }

  /** Adds a document whose commands the outbox does not hold yet. */
  addUnsaved(document: Document): OpenNote {
    const open = this.add(document, null)
    open.lastPut = { ...document.pending, commands: [] }
    this.#ports.changed(document.noteId)
    return open
  }

  /** A document of the note as it is applied here, with these commands on top. */
  documentOf(
    noteId: NoteId,
    pending: PendingNote | null,
    note = this.committedNote(noteId),
  ): Document {
    const { client } = this.#ports
    return openDocument({ noteId, client, note, pending, version: this.nextVersion() })
  }

  /** Like `setDocument`, and also has the proposer save and send the new queue. */
  update(open: OpenNote, document: Document): void {
    this.setDocument(open, document)
    this.#ports.proposer.onQueueChanged(open)
  }

  /**
   * Drops the pending commands of a purged note. If another device purged it without these edits, their text becomes a new note,
   * unless the caller has seen to that (`isRescued`).
   */
  handlePurge(open: OpenNote, isRescued = false): void {
    const { document } = open
    const purged = this.#ports.state().purged.get(document.noteId)
    const rescued = isRescued ? null : rescuePurged(beforePurge(open), purged)
    if (rescued !== null) {
      this.rescue(rescued)
      this.#ports.onEditRejected(
        document.noteId,
        'the note was permanently deleted on another device',
      )
    }
    const isOurs = purged?.client === this.#ports.client
    const rev = document.note?.rev ?? 0
    const index = purged?.index ?? 0
    settleWaiters(open, isOurs ? { kind: 'applied', rev, index } : { kind: 'gone' })
    open.windows.clear()
    const { carried: _parcels, merges: _merges, ...pending } = document.pending
    this.update(open, { ...document, note: null, pending: { ...pending, commands: [] } })
  }

  /** See `Scrubber.eraseDeleted`. An open note is skipped here, and erased through `handlePurge`. */
  eraseDeleted(): void {
    const { proposer, state } = this.#ports
    proposer.scrubber.eraseDeleted(state(), (id) => this.#open.has(id))
  }

  /** Creates the new note that holds rescued text, from its pending creation. Null: that note exists already. */
  rescue(pending: PendingNote): OpenNote | null {
    const { noteId } = pending
    if (this.#open.has(noteId) || this.#ports.state().notes.has(noteId)) return null
    const open = this.addUnsaved(this.documentOf(noteId, pending))
    this.#ports.proposer.onQueueChanged(open)
    return open
  }
}
