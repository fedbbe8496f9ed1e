/**
 * The entry point for every edit of a note on this device, from a window or a script. Each note has one document, which all editors
 * share: its committed text with this device's pending commands on top.
 *
 * An edit takes three steps: logic/edits computes the new document, the windows get the change, and the proposer saves and sends the
 * commands. log-follower.ts handles the other direction, the changes that the group has committed.
 */

import { assert } from '../../../../src-shared/basics/assert.ts'
import { type NoteId, newNoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { StepBatch, WindowId } from '../../../../src-shared/ipc/contract.ts'
import { type TextStep, unknownAuthor } from '../../../../src-shared/ipc/steps.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { type Document, withSteps } from '../../../logic/edits/document.ts'
import { applyMetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { type Creation, createDocument } from '../../../logic/edits/opening.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { withSeen } from '../../../logic/edits/preconditions.ts'
import { rescuePurged } from '../../../logic/edits/rejected-commands.ts'
import {
  type PushError,
  push,
  pushRestored,
  recordOfStepConflict,
  stepsSince,
} from '../../../logic/edits/window-steps.ts'
import { CarriedNotes } from '../carrying/carried-notes.ts'
import { isTyping } from '../carrying/typing.ts'
import { LogFollower } from './log-follower.ts'
import { lastSeqOf, type OpenNote } from './open-note.ts'
import { type DocumentsPorts, OpenNotes } from './open-notes.ts'
import { WriteOrder } from './write-order.ts'

/** The first keystroke is sent at once; those that follow within this time become one command. */
export const burstMs = 50

/** A note that stays open in its windows while the device replaces its membership, as when it joins another group. */
export interface Handover {
  readonly noteId: NoteId
  readonly windows: readonly WindowId[]
  readonly version: number
  readonly text: string
}

export class Documents {
  /** Shared by all writers of this membership. */
  readonly writeOrder = new WriteOrder()
  readonly #ports: DocumentsPorts
  readonly #notes: OpenNotes
  readonly log: LogFollower
  readonly carried: CarriedNotes
  #lastKeystroke: OpenNote['lastKeystroke'] = null

  constructor(ports: DocumentsPorts, versionFloor: number) {
    this.#ports = ports
    this.#notes = new OpenNotes(ports, versionFloor)
    this.carried = new CarriedNotes(ports, this.#notes)
    this.log = new LogFollower(ports, this.#notes, this.carried)
  }

  get versionFloor(): number {
    return this.#notes.versionFloor
  }

  /** Reopens the notes that the outbox held at startup. */
  resume(pending: readonly PendingNote[]): void {
    for (const each of pending.filter(({ carried }) => carried)) this.log.resume(each)
    for (const each of pending.filter(({ carried }) => !carried)) {
      const { noteId } = each
      // An older release did not record which log index a command's author had seen, and knew of no rename.
      const seen = withSeen(each, this.#notes.committedNote(noteId), 0)
      const open = this.#notes.add(this.#notes.documentOf(noteId, seen), each)
      open.editTimes = [{ seq: lastSeqOf(open.document), at: Number.NEGATIVE_INFINITY }]
      if (this.#ports.state().purged.has(noteId)) this.#notes.handlePurge(open)
      else this.#notes.update(open, this.#notes.withoutOutdated(open))
    }
    this.#notes.eraseDeleted()
  }

  /** See `GroupContact.isLive`. */
  isLive(id: NoteId, rev: number): boolean {
    return this.#ports.contact.isLive(id, rev)
  }

  /** Undefined unless the note is open or has pending commands. */
  get(id: NoteId): Document | undefined {
    return this.#notes.byId.get(id)?.document
  }

  /** Null unless the note has pending commands. */
  pending(id: NoteId): Document | null {
    const document = this.get(id)
    return document !== undefined && document.pending.commands.length > 0 ? document : null
  }

  /** Whether a command of the note has been pending for `debounceMs`. */
  isWaiting(id: NoteId, debounced: { isWaiting(open: OpenNote): boolean }): boolean {
    const open = this.#notes.byId.get(id)
    return open !== undefined && debounced.isWaiting(open)
  }

  /** The disk refuses writes, and the note's latest edits are only in memory. */
  isUnsaved(id: NoteId): boolean {
    const open = this.#notes.byId.get(id)
    return open !== undefined && this.#ports.proposer.isUnsaved(open)
  }

  *withPending(): Iterable<Document> {
    for (const { document } of this.#notes.byId.values()) {
      if (document.pending.commands.length > 0) yield document
    }
  }

  /** Notes whose creation is still pending. */
  *pendingCreations(): Iterable<Document> {
    for (const document of this.withPending()) if (document.note === null) yield document
  }

  // ---- windows -----------------------------------------------------------------------------------------------------

  /** Null when there is no such note. */
  openFor(id: NoteId, window: WindowId): Document | null {
    const open = this.find(id)
    if (open === null) return null
    open.windows.add(window)
    return open.document
  }

  closeFor(id: NoteId, window: WindowId): void {
    const open = this.#notes.byId.get(id)
    if (open === undefined) return
    open.windows.delete(window)
    this.#flushBurst(open)
    this.#notes.release(open)
  }

  closeAllFor(window: WindowId): void {
    for (const id of [...this.#notes.byId.keys()]) this.closeFor(id, window)
  }

  /** Applies the steps that a window has typed, and starts saving them. `whenDurable` tells when they are on disk. `amend` adds what is saved with them. */
  push(
    request: StepBatch,
    window: WindowId,
    amend = (_before: Document, after: Document): Document => after,
  ): Outcome<{ readonly version: number }, PushError | { readonly kind: 'no-note' }> {
    const open = this.find(request.id)
    if (open === null) return fail({ kind: 'no-note' })
    const { version, steps, conflict, isRestoration } = request
    const merged = conflict && recordOfStepConflict(open.document, conflict)
    const apply = isRestoration ? pushRestored : push
    const pushed = apply(open.document, version, steps, this.#ports.clock.wall(), merged)
    if (!pushed.ok) {
      this.#notes.release(open)
      return pushed
    }
    open.windows.add(window)
    this.#notes.setDocument(open, amend(open.document, pushed.value))
    open.lastKeystroke = { at: this.#ports.clock.now(), version: open.document.version }
    this.#lastKeystroke = open.lastKeystroke
    this.#saveKeystroke(open)
    return ok({ version: open.document.version })
  }

  /** Whether the user has just typed in any note. */
  get isUserTyping(): boolean {
    return isTyping({ lastKeystroke: this.#lastKeystroke }, this.#ports.clock.now())
  }

  /** Resolves when the note's edits so far are durable; rejects if the disk breaks or the proposer stops. */
  async whenDurable(id: NoteId): Promise<void> {
    const open = this.#notes.byId.get(id)
    if (open !== undefined) await this.#ports.proposer.whenDurable(open)
  }

  /** The steps that a window at `version` has missed. Null: they are no longer known, and the window must reopen the note. */
  pull(id: NoteId, version: number): StepBatch | null {
    const open = this.#notes.byId.get(id)
    const steps = open === undefined ? null : stepsSince(open.document, version)
    return steps === null ? null : { id, version, steps }
  }

  // ---- edits from scripts and menus ---------------------------------------------------------------------------------

  /** See `OpenNotes.find`. */
  find(id: NoteId): OpenNote | null {
    return this.#notes.find(id)
  }

  /** `requested`: the preferred id. If it is taken, the note gets a new one. */
  create(note: Omit<Creation, 'at'>, requested: NoteId | null = null): Outcome<OpenNote, string> {
    const created = this.planCreation(note, requested)
    return created.ok ? ok(this.#notes.addUnsaved(created.value)) : created
  }

  /** The document that `create` would make. */
  planCreation(note: Omit<Creation, 'at'>, requested: NoteId | null): Outcome<Document, string> {
    const isFree = requested !== null && !this.isIdTaken(requested)
    const noteId = isFree ? requested : newNoteId(this.#ports.random)
    const opening = { noteId, client: this.#ports.client, version: this.#notes.nextVersion() }
    const created = createDocument(opening, { ...note, at: this.#ports.clock.wall() })
    return created.ok ? created : fail(created.error.reason)
  }

  /**
   * Brings a note from another group under its id. If the note exists here, the texts are merged; if it was purged, the text
   * becomes a new note. Resolves when it is durable.
   */
  async bring(noteId: NoteId, note: Creation, isTrashed: boolean): Promise<void> {
    const { client, state, proposer } = this.#ports
    const known = this.#notes.committedNote(noteId)
    const opening = { noteId, client, version: this.#notes.nextVersion() }
    // A merge can leave more tags than a new note may have.
    const created = createDocument(opening, { ...note, tags: note.tags.slice(0, tagsMax) })
    assert(created.ok, 'a note that was valid in its old group is valid here')
    if (state().purged.has(noteId)) {
      const rescued = rescuePurged(created.value)
      const open = rescued === null ? null : this.#notes.rescue(rescued)
      if (open !== null) await proposer.saveAndSend(open)
      return
    }
    const trashed =
      isTrashed && known === null
        ? applyMetadataEdit(created.value, { kind: 'trash' }, note.at)
        : created
    const { pending } = trashed.ok ? trashed.value : created.value
    await proposer.saveAndSend(this.#notes.addUnsaved(this.#notes.documentOf(noteId, pending)))
  }

  /** Opens a note that is not open yet, with these pending commands. Resolves when they are durable. */
  enqueue(pending: PendingNote): Promise<void> {
    return this.#ports.proposer.saveAndSend(this.openWith(pending))
  }

  /** The same, but it saves nothing yet. */
  openWith(pending: PendingNote): OpenNote {
    const open = this.#notes.addUnsaved(this.#notes.documentOf(pending.noteId, pending))
    open.document = this.#notes.withoutOutdated(open)
    return open
  }

  /** Replaces the note's document by an edited one. Resolves when the edit is durable; rejects if the write fails. */
  edit(open: OpenNote, document: Document): Promise<void> {
    this.#notes.setDocument(open, document)
    return this.#ports.proposer.saveAndSend(open)
  }

  release(open: OpenNote): void {
    this.#notes.release(open)
  }

  // ---- closing, and changing the membership ------------------------------------------------------------------------

  /** Resolves when all edits are durable; rejects if a write fails. */
  async flush(): Promise<void> {
    const saving = [...this.#notes.byId.values()].map((open) =>
      this.#ports.proposer.saveAndSend(open),
    )
    await Promise.all(saving)
  }

  /** The notes that windows have open, for the next membership's `takeOver`. */
  handover(): readonly Handover[] {
    return [...this.#notes.byId.values()]
      .filter(({ windows }) => windows.size > 0)
      .map(({ document: { noteId, version, text }, windows }) => {
        return { noteId, windows: [...windows], version, text }
      })
  }

  /** Reopens the previous membership's notes. Windows get any difference in the text as one step. */
  takeOver(handovers: readonly Handover[]): void {
    for (const { noteId, windows, version, text } of handovers) {
      const open = this.find(noteId)
      if (open === null) continue
      for (const window of windows) open.windows.add(window)
      const before: Document = { ...open.document, version, steps: [] }
      const steps: TextStep[] =
        text === before.text ? [] : [{ author: unknownAuthor, changes: diff(text, before.text) }]
      open.document = before
      this.#notes.setDocument(open, withSteps(before, steps))
    }
  }

  /** Whether the id is taken, by a note that is committed, purged or still pending. */
  isIdTaken(id: NoteId): boolean {
    const { notes, purged } = this.#ports.state()
    return notes.has(id) || purged.has(id) || this.#notes.byId.has(id)
  }

  /** The note's revision and log index, even if it was purged since. Null: its creation is not committed. */
  committedPosition(id: NoteId): { readonly rev: number; readonly index: number } | null {
    const { notes, purged } = this.#ports.state()
    const tombstone = purged.get(id)
    const { rev, index } = notes.get(id) ?? { rev: 0, index: tombstone?.index }
    return index === undefined ? null : { rev, index }
  }

  /** Sends the first keystroke at once and batches the next ones. Saving is never delayed. */
  #saveKeystroke(open: OpenNote): void {
    const { clock, proposer } = this.#ports
    const wait = open.savedAt + burstMs - clock.now()
    const isBurst = open.cancelBurst !== null || wait > 0
    if (isBurst) open.cancelBurst ??= clock.after(wait, () => this.#flushBurst(open))
    const saving = isBurst ? proposer.saveOnly(open) : proposer.saveAndSend(open)
    saving.catch(() => undefined) // the proposer has reported the error
  }

  #flushBurst(open: OpenNote): void {
    if (open.cancelBurst === null) return
    this.#ports.proposer.saveAndSend(open).catch(() => undefined) // the proposer has reported the error
  }
}
