/**
 * The notes being edited on this device: one document each, shared by all editors. Every change has three steps: the pure model
 * applies it, the windows are notified, and the courier saves and sends it.
 *
 * Over 300 lines: all methods work on the same table of open notes, and follow the same three steps.
 */

import { assert } from '../../../src-shared/base/assert.ts'
import type { Clock } from '../../../src-shared/base/clock.ts'
import { type DeviceId, type NoteId, newNoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import type { StepBatch, WindowId } from '../../../src-shared/ipc/contract.ts'
import { advance, mergesLong, noneApart } from '../../../src-shared/notes/editing/advance.ts'
import { diff } from '../../../src-shared/notes/editing/diff.ts'
import {
  type Document,
  type TextStep,
  unknownAuthor,
  withSteps,
} from '../../../src-shared/notes/editing/document.ts'
import { type Former, inherited } from '../../../src-shared/notes/editing/inherit.ts'
import {
  type Creation,
  createDocument,
  openDocument,
} from '../../../src-shared/notes/editing/opening.ts'
import type { PendingNote } from '../../../src-shared/notes/editing/pending.ts'
import {
  inOtherLog,
  withdrawOutdated,
  withSeen,
} from '../../../src-shared/notes/editing/preconditions.ts'
import { answered, bury } from '../../../src-shared/notes/editing/refused-commands.ts'
import { resend } from '../../../src-shared/notes/editing/sending.ts'
import {
  missedSince,
  type PushRefused,
  push,
} from '../../../src-shared/notes/editing/window-steps.ts'
import { wish } from '../../../src-shared/notes/editing/wishes.ts'
import type { Applied } from '../../../src-shared/notes/replicated/apply-entry.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { AppliedChange, Note } from '../../../src-shared/notes/replicated/note.ts'
import { changedSinceSeen } from '../../../src-shared/notes/replicated/purging.ts'
import { awakeNote, type NotesState } from '../../../src-shared/notes/replicated/state.ts'
import type { Steady } from '../reading/debounced-status.ts'
import type { GroupContact } from './group-contact.ts'
import type { LongMerges, Merging } from './long-merges.ts'
import {
  answerWaiters,
  isIdle,
  lastSeqOf,
  newlyOpen,
  noteWhenMade,
  type OpenNote,
  renumberWaiters,
  settleWaiters,
} from './open-note.ts'
import type { Courier } from './proposer.ts'
import { WriteOrder } from './write-order.ts'

export interface DocumentsPorts {
  readonly client: DeviceId
  /** The applied state; read-only. */
  readonly state: () => NotesState
  readonly courier: Courier
  readonly contact: GroupContact
  readonly clock: Clock
  readonly random: Random
  /** Null: long merges run on the main thread. */
  readonly longMerges: LongMerges | null
  /** Steps of a note's text, for the windows that have it open. */
  stepped(batch: StepBatch, windows: readonly WindowId[]): void
  /** What the list shows of the note may have changed. */
  changed(id: NoteId): void
  /** The group refused an edit; its text is kept in a separate note. */
  gaveUp(id: NoteId, reason: string): void
  /** This device's purge was withdrawn, because another device has changed the note. */
  notPurged(note: Note): void
}

/** The first keystroke is sent at once; those that follow within this time become one command. */
export const burstMs = 50

/** An open note, as passed on to the next membership. */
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
  readonly #open = new Map<NoteId, OpenNote>()
  /** Above every version that any window may remember [D3]. */
  #versionFloor: number
  /** Changes applied in the current batch of entries. */
  #heard = new Map<NoteId, AppliedChange[]>()

  constructor(ports: DocumentsPorts, versionFloor: number) {
    this.#ports = ports
    this.#versionFloor = versionFloor
  }

  get versionFloor(): number {
    let floor = this.#versionFloor
    for (const { document } of this.#open.values()) floor = Math.max(floor, document.version)
    return floor
  }

  /** Reopens the notes that the outbox held at startup. */
  resume(pending: readonly PendingNote[]): void {
    for (const each of pending) {
      const note = this.#agreed(each.noteId)
      const { noteId } = each
      // An older app did not record what it had seen, and knew of no rename.
      const opening = { noteId, client: this.#ports.client, note, pending: withSeen(each, note, 0) }
      const open = this.#add(openDocument({ ...opening, version: ++this.#versionFloor }), each)
      open.made = [{ seq: lastSeqOf(open.document), at: Number.NEGATIVE_INFINITY }]
      if (this.#ports.state().purged.has(noteId)) this.#bury(open)
      else this.#moved(open, this.#withoutOutdated(open))
    }
  }

  /** See `GroupContact.isLive`. */
  isLive(id: NoteId, rev: number): boolean {
    return this.#ports.contact.isLive(id, rev)
  }

  /** Undefined unless the note is open or has pending commands. */
  get(id: NoteId): Document | undefined {
    return this.#open.get(id)?.document
  }

  /** Whether a command of the note has been pending for `steadyMs`. */
  isWaiting(id: NoteId, steady: Steady): boolean {
    const open = this.#open.get(id)
    return open !== undefined && steady.isWaiting(open)
  }

  /** The disk refuses writes, and the note's latest edits are only in memory. */
  isUnsaved(id: NoteId): boolean {
    const open = this.#open.get(id)
    return open !== undefined && this.#ports.courier.isUnsaved(open)
  }

  *withPending(): Iterable<Document> {
    for (const { document } of this.#open.values()) {
      if (document.pending.commands.length > 0) yield document
    }
  }

  /** Notes whose creation is still pending. */
  *uncreated(): Iterable<Document> {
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
    const open = this.#open.get(id)
    if (open === undefined) return
    open.windows.delete(window)
    this.#flushBurst(open)
    this.letGo(open)
  }

  windowGone(window: WindowId): void {
    for (const id of [...this.#open.keys()]) this.closeFor(id, window)
  }

  push(
    ask: StepBatch,
    window: WindowId,
  ): Outcome<{ readonly version: number }, PushRefused | { readonly kind: 'no-note' }> {
    const open = this.find(ask.id)
    if (open === null) return fail({ kind: 'no-note' })
    const pushed = push(open.document, ask.version, ask.steps, this.#ports.clock.wall())
    if (!pushed.ok) {
      this.letGo(open)
      return pushed
    }
    open.windows.add(window)
    this.#take(open, pushed.value)
    this.#gather(open)
    return ok({ version: open.document.version })
  }

  /** Resolves when the note's edits so far are durable; rejects if the disk breaks or the courier stops. */
  async kept(id: NoteId): Promise<void> {
    const open = this.#open.get(id)
    if (open !== undefined) await this.#ports.courier.kept(open)
  }

  /** Null: the steps since `version` are unknown, and the window must reopen the note. */
  pull(id: NoteId, version: number): StepBatch | null {
    const open = this.#open.get(id)
    const steps = open === undefined ? null : missedSince(open.document, version)
    return steps === null ? null : { id, version, steps }
  }

  // ---- edits from scripts and menus ---------------------------------------------------------------------------------

  /** Opens the note if needed; its text must be in memory. Null: no such note. Release it with `letGo`. */
  find(id: NoteId): OpenNote | null {
    const known = this.#open.get(id)
    if (known !== undefined) return known
    const note = this.#agreed(id)
    if (note === null) return null
    const opening = { noteId: id, client: this.#ports.client, note, pending: null }
    return this.#add(openDocument({ version: ++this.#versionFloor, ...opening }), null)
  }

  /** `wanted`: the preferred id. If it is taken, the note gets a new one. */
  create(note: Omit<Creation, 'at'>, wanted: NoteId | null = null): Outcome<OpenNote, string> {
    const isFree = wanted !== null && !this.isGiven(wanted)
    const noteId = isFree ? wanted : newNoteId(this.#ports.random)
    const opening = { noteId, client: this.#ports.client, version: ++this.#versionFloor }
    const created = createDocument(opening, { ...note, at: this.#ports.clock.wall() })
    if (!created.ok) return fail(created.error.reason)
    const nothing = { ...created.value.pending, commands: [] }
    const open = this.#add(created.value, nothing)
    open.durable = null
    this.#ports.changed(noteId)
    return ok(open)
  }

  /**
   * Imports a note from another group under its id. If the note exists here, the texts are merged; if it was purged, the text
   * becomes a new note. Resolves when it is durable.
   */
  async bring(noteId: NoteId, note: Creation, isTrashed: boolean): Promise<void> {
    const { client, state, courier } = this.#ports
    const known = this.#agreed(noteId)
    const opening = { noteId, client, version: ++this.#versionFloor }
    // A merge can leave more tags than a new note may have.
    const created = createDocument(opening, { ...note, tags: note.tags.slice(0, tagsMax) })
    assert(created.ok, 'a note that was taken in once can be taken in again')
    if (state().purged.has(noteId)) {
      const rescued = bury(created.value)
      const open = rescued === null ? null : this.#rescue(rescued)
      if (open !== null) await courier.save(open)
      return
    }
    const trashed =
      isTrashed && known === null ? wish(created.value, { kind: 'trash' }, note.at) : created
    const { pending } = trashed.ok ? trashed.value : created.value
    const document = openDocument({ ...opening, note: known, pending })
    const open = this.#add(document, { ...pending, commands: [] })
    open.durable = null
    this.#ports.changed(noteId)
    await courier.save(open)
  }

  /**
   * Takes over commands that this device left pending under a former id in this group. Resolves when they are durable; false:
   * the group has no such note.
   */
  async adopt(left: PendingNote, former: Omit<Former, 'now'>): Promise<boolean> {
    const note = this.#agreed(left.noteId)
    if (note === null) return false
    const pending = inOtherLog(inherited(left, note, { ...former, now: this.#ports.client }), note)
    if (pending.commands.length > 0) await this.enqueue(pending)
    return true
  }

  /** Takes a whole queue of commands for a note that is not open. Resolves when it is durable. */
  enqueue(pending: PendingNote): Promise<void> {
    const { client, courier } = this.#ports
    const { noteId } = pending
    const opening = { noteId, client, note: this.#agreed(noteId), version: ++this.#versionFloor }
    const open = this.#add(openDocument({ ...opening, pending }), { ...pending, commands: [] })
    open.document = this.#withoutOutdated(open)
    open.durable = null
    this.#ports.changed(noteId)
    return courier.save(open)
  }

  /** Takes a local edit. Resolves when it is durable; rejects if the write fails. */
  edit(open: OpenNote, document: Document): Promise<void> {
    this.#take(open, document)
    return this.#ports.courier.save(open)
  }

  letGo(open: OpenNote): void {
    if (!isIdle(open) || open.handed !== open.document.pending) return
    const { noteId, version } = open.document
    if (this.#open.get(noteId) !== open) return
    this.#versionFloor = Math.max(this.#versionFloor, version)
    this.#open.delete(noteId)
  }

  // ---- what the group decided --------------------------------------------------------------------------------------

  /** Collects an applied entry; documents catch up at the end of the batch (`settle`). */
  applied(applied: Applied): void {
    switch (applied.kind) {
      case 'note':
        if (applied.change !== null && applied.change.client !== this.#ports.client) {
          this.#ports.contact.arrived(applied.command.noteId, applied.change.rev)
        }
        if (this.#open.has(applied.command.noteId)) this.#appliedTo(applied)
        return
      case 'torn': {
        const open = this.#open.get(applied.noteId)
        if (open === undefined || applied.client !== this.#ports.client) return
        this.#moved(open, resend(open.document))
        return
      }
      default:
        return
    }
  }

  /** Called after each batch of applied entries. */
  settle(): void {
    if (this.#heard.size === 0) return
    const heard = this.#heard
    this.#heard = new Map()
    for (const [id, changes] of heard) {
      const open = this.#open.get(id)
      if (open !== undefined) this.#catchUp(open, changes)
    }
  }

  /** The whole state was replaced. `isSuspect`: the previous state may have been damaged. */
  restored(isSuspect = false): void {
    for (const open of [...this.#open.values()]) {
      // Base -1 matches no revision, which forces a diff between the old text and the new one.
      const { document } = open
      if (isSuspect) open.document = { ...document, pending: { ...document.pending, base: -1 } }
      this.#catchUp(open, [])
    }
  }

  // ---- the end -----------------------------------------------------------------------------------------------------

  /** Resolves when all edits are durable; rejects if a write fails. */
  async flush(): Promise<void> {
    const saving = [...this.#open.values()].map((open) => this.#ports.courier.save(open))
    await Promise.all(saving)
  }

  /** The notes that windows have open, for the next membership's `takeOver`. */
  handover(): readonly Handover[] {
    return [...this.#open.values()]
      .filter(({ windows }) => windows.size > 0)
      .map(({ document: { noteId, version, text }, windows }) => {
        return { noteId, windows: [...windows], version, text }
      })
  }

  /** Reopens the previous membership's notes. Windows get any difference in the text as one step. */
  takeOver(handed: readonly Handover[]): void {
    for (const { noteId, windows, version, text } of handed) {
      const open = this.find(noteId)
      if (open === null) continue
      for (const window of windows) open.windows.add(window)
      const before: Document = { ...open.document, version, steps: [] }
      const steps: TextStep[] =
        text === before.text ? [] : [{ author: unknownAuthor, changes: diff(text, before.text) }]
      open.document = before
      this.#take(open, withSteps(before, steps))
    }
  }

  isGiven(id: NoteId): boolean {
    const { notes, purged } = this.#ports.state()
    return notes.has(id) || purged.has(id) || this.#open.has(id)
  }

  /** The note's place in the log once its creation is committed, even if it was purged since. */
  committed(id: NoteId): { readonly rev: number; readonly index: number } | null {
    const { notes, purged } = this.#ports.state()
    const tombstone = purged.get(id)
    const { rev, index } = notes.get(id) ?? { rev: 0, index: tombstone?.index }
    return index === undefined ? null : { rev, index }
  }

  /** The note in the applied state. An open note's text is always in memory. */
  #agreed(id: NoteId): Note | null {
    return awakeNote(this.#ports.state(), id) ?? null
  }

  /** Replaces the document, and sends the new steps to its windows. */
  #take(open: OpenNote, document: Document): void {
    const before = open.document
    open.document = this.#withSeen(document)
    noteWhenMade(open, this.#ports.clock.now())
    const { noteId, version } = document
    if (version > before.version && open.windows.size > 0) {
      const steps = document.steps.slice(before.version - version)
      this.#ports.stepped({ id: noteId, version: before.version, steps }, [...open.windows])
    }
    if (before !== document) this.#ports.changed(noteId)
  }

  #withSeen(document: Document): Document {
    const lastRename = this.#ports.state().renames.at(-1)?.index ?? 0
    const pending = withSeen(document.pending, document.note, lastRename)
    return pending === document.pending ? document : { ...document, pending }
  }

  /** The document without the commands whose preconditions no longer hold. The author of a purge is told. */
  #withoutOutdated(open: OpenNote): Document {
    const { document, purge } = withdrawOutdated(open.document, this.#ports.state().renames)
    if (purge === null || document.note === null) return document
    settleWaiters(open, { kind: 'refused', reason: changedSinceSeen }, purge.seq)
    this.#ports.notPurged(document.note)
    return document
  }

  /** The highest seq of the commands that were made out of contact with the group. */
  #apartUpTo({ made }: OpenNote): number {
    return made.findLast(({ at }) => this.#ports.contact.madeApart(at))?.seq ?? noneApart
  }

  #add(document: Document, durable: PendingNote | null): OpenNote {
    const open = newlyOpen(this.#withSeen(document), durable)
    this.#open.set(document.noteId, open)
    return open
  }

  #moved(open: OpenNote, document: Document): void {
    this.#take(open, document)
    this.#ports.courier.moved(open)
  }

  /** Sends the first keystroke at once and batches the next ones. Saving is never delayed. */
  #gather(open: OpenNote): void {
    const { clock, courier } = this.#ports
    const wait = open.savedAt + burstMs - clock.now()
    const isBurst = open.stopBurst !== null || wait > 0
    if (isBurst) open.stopBurst ??= clock.after(wait, () => this.#flushBurst(open))
    const saving = isBurst ? courier.keep(open) : courier.save(open)
    saving.catch(() => undefined) // the courier has reported the error
  }

  #flushBurst(open: OpenNote): void {
    if (open.stopBurst === null) return
    this.#ports.courier.save(open).catch(() => undefined) // the courier has reported the error
  }

  #appliedTo({ command, result, change }: Extract<Applied, { kind: 'note' }>): void {
    const heard = this.#heard.get(command.noteId) ?? []
    if (change !== null) heard.push(change)
    this.#heard.set(command.noteId, heard)
    const open = this.#open.get(command.noteId)
    if (open === undefined || command.client !== this.#ports.client) return
    if (result.kind === 'removed') return settleWaiters(open, { kind: 'removed' })
    if (result.kind !== 'gap' && result.kind !== 'invalid') return
    if (result.kind === 'invalid' && result.reason === changedSinceSeen) return // see #withoutOutdated
    const answer = answered(open.document, command, result)
    if (answer.rescued !== null) this.#rescue(answer.rescued)
    this.#moved(open, answer.document)
    if (answer.refused === null) return
    settleWaiters(open, { kind: 'refused', reason: answer.refused })
    this.#ports.gaveUp(command.noteId, answer.refused)
  }

  #catchUp(open: OpenNote, heard: readonly AppliedChange[]): void {
    const { noteId } = open.document
    const note = this.#agreed(noteId)
    if (note !== null && open.late !== null) open.late = [...open.late, ...heard]
    else if (note !== null) {
      if (note !== open.document.note) {
        const { document } = open
        const merging = { document, note, heard, apartUpTo: this.#apartUpTo(open) }
        const { longMerges } = this.#ports
        if (longMerges !== null && mergesLong(document, note, heard, merging.apartUpTo)) {
          void this.#mergeLong(open, merging, longMerges)
          return
        }
        this.#advanced(open, advance(document, note, heard, merging.apartUpTo))
      }
      answerWaiters(open)
      this.letGo(open)
    } else if (this.#ports.state().purged.has(noteId)) this.#bury(open)
  }

  #advanced(open: OpenNote, document: Document): void {
    const { pending } = open.document
    this.#take(open, document)
    renumberWaiters(open, pending)
    this.#moved(open, this.#withoutOutdated(open))
  }

  /** The document keeps its text until the merge ends. A local edit meanwhile restarts the merge. */
  async #mergeLong(open: OpenNote, merging: Merging, merge: LongMerges): Promise<void> {
    const { document, heard } = merging
    open.late = []
    const merged = await merge(merging)
    const { late } = open
    open.late = null
    if (this.#open.get(document.noteId) !== open) return
    // A resend replaces the document object, but is no edit.
    const isSame =
      open.document.pending === document.pending && open.document.version === document.version
    if (isSame) this.#advanced(open, merged)
    this.#catchUp(open, isSame ? late : [...heard, ...late])
  }

  /** Handles a purged note. If another device purged it, the text of pending edits becomes a new note. */
  #bury(open: OpenNote): void {
    const { document } = open
    const purged = this.#ports.state().purged.get(document.noteId)
    const rescued = bury(document)
    if (rescued !== null) {
      this.#rescue(rescued)
      this.#ports.gaveUp(document.noteId, 'the note was deleted for ever on another device')
    }
    const isOurs = purged?.client === this.#ports.client
    const rev = document.note?.rev ?? 0
    const index = purged?.index ?? 0
    settleWaiters(open, isOurs ? { kind: 'applied', rev, index } : { kind: 'gone' })
    open.windows.clear()
    this.#moved(open, { ...document, note: null, pending: { ...document.pending, commands: [] } })
  }

  /** Null: the rescued note exists already. */
  #rescue(pending: PendingNote): OpenNote | null {
    const { noteId } = pending
    if (this.#open.has(noteId) || this.#ports.state().notes.has(noteId)) return null
    const opening = { noteId, client: this.#ports.client, note: null, pending }
    const document = openDocument({ ...opening, version: ++this.#versionFloor })
    const open = this.#add(document, { ...pending, commands: [] })
    open.durable = null
    this.#ports.changed(noteId)
    this.#ports.courier.moved(open)
    return open
  }
}
