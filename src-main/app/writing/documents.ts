/**
 * The notes that are being edited on this device: one document for each, whoever edits it. Everything that changes one
 * goes through here, in three steps: the pure model takes it in, the windows are told, the courier carries it on.
 *
 * Over 300 lines: each method is one way into the same table of open notes, and all keep the same three steps.
 */
import { assert } from '../../../src-shared/base/assert.ts'
import type { Clock } from '../../../src-shared/base/clock.ts'
import { type DeviceId, type NoteId, newNoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import type { UpdatesFrom, WindowId } from '../../../src-shared/ipc/contract.ts'
import { advance, mergesLong, noneApart } from '../../../src-shared/notes/editing/advance.ts'
import { diff } from '../../../src-shared/notes/editing/diff.ts'
import {
  type Document,
  type TextStep,
  withUpdates,
} from '../../../src-shared/notes/editing/document.ts'
import { answered, bury } from '../../../src-shared/notes/editing/giving-up.ts'
import { inherited } from '../../../src-shared/notes/editing/inherit.ts'
import {
  type Creation,
  createDocument,
  openDocument,
} from '../../../src-shared/notes/editing/opening.ts'
import type { PendingNote } from '../../../src-shared/notes/editing/pending.ts'
import { resend } from '../../../src-shared/notes/editing/sending.ts'
import {
  missedSince,
  type PushRefused,
  push,
} from '../../../src-shared/notes/editing/window-steps.ts'
import { wish } from '../../../src-shared/notes/editing/wishes.ts'
import type { Applied } from '../../../src-shared/notes/replicated/apply-entry.ts'
import type { AppliedChange, Note } from '../../../src-shared/notes/replicated/note.ts'
import { awakeNote, type NotesState } from '../../../src-shared/notes/replicated/state.ts'
import type { Steady } from '../reading/steady.ts'
import type { Courier } from './courier.ts'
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

export interface DocumentsPorts {
  readonly client: DeviceId
  /** The applied state; to be read. */
  readonly state: () => NotesState
  readonly courier: Courier
  readonly contact: GroupContact
  readonly clock: Clock
  readonly random: Random
  /** Null: long ones are made in one turn as well. */
  readonly longMerges: LongMerges | null
  /** Steps of a note's text, for the windows that have it open. */
  stepped(steps: UpdatesFrom, windows: readonly WindowId[]): void
  /** What the list shows of the note may have changed. */
  changed(id: NoteId): void
  /** Something could not be taken by the group; the words are kept in a note of their own. */
  gaveUp(id: NoteId, reason: string): void
}

/** The first keystroke leaves at once; what follows within this is one command. */
export const burstMs = 50

/** A window's open notes as another membership's documents take them over. */
export interface Handover {
  readonly noteId: NoteId
  readonly windows: readonly WindowId[]
  readonly version: number
  readonly text: string
}

export class Documents {
  readonly #ports: DocumentsPorts
  readonly #open = new Map<NoteId, OpenNote>()
  /** Above every version that any window may remember [D3]. */
  #versionFloor: number
  /** Changes applied in the run of entries that is under way. */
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

  /** What the outbox held when it was opened. */
  resume(pending: readonly PendingNote[]): void {
    for (const each of pending) {
      const note = this.#agreed(each.noteId)
      const { noteId } = each
      const opening = { noteId, client: this.#ports.client, note, pending: each }
      const open = this.#add(openDocument({ ...opening, version: ++this.#versionFloor }), each)
      open.made = [{ seq: lastSeqOf(open.document), at: Number.NEGATIVE_INFINITY }]
      if (this.#ports.state().purged.has(noteId)) this.#bury(open)
      else this.#moved(open, open.document)
    }
  }

  /** True: another device's change came in just now, as it was made. */
  isLive(id: NoteId, rev: number): boolean {
    return this.#ports.contact.isLive(id, rev)
  }

  /** Of a note that is open or has something pending; undefined for any other. */
  get(id: NoteId): Document | undefined {
    return this.#open.get(id)?.document
  }

  /** True: something of the note has waited for the group for a while. */
  isWaiting(id: NoteId, steady: Steady): boolean {
    const open = this.#open.get(id)
    return open !== undefined && steady.isWaiting(open)
  }

  /** True: the disk is full, and what was written last into the note is in memory only. */
  isUnsaved(id: NoteId): boolean {
    const open = this.#open.get(id)
    return open !== undefined && this.#ports.courier.isUnsaved(open)
  }

  /** Those that the group has not agreed to as they are shown here. */
  *withPending(): Iterable<Document> {
    for (const { document } of this.#open.values()) {
      if (document.pending.commands.length > 0) yield document
    }
  }

  /** Notes that only exist here yet. */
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
    ask: UpdatesFrom,
    window: WindowId,
  ): Outcome<{ readonly version: number }, PushRefused | { readonly kind: 'no-note' }> {
    const open = this.find(ask.id)
    if (open === null) return fail({ kind: 'no-note' })
    const pushed = push(open.document, ask.version, ask.updates, this.#ports.clock.wall())
    if (!pushed.ok) return pushed
    open.windows.add(window)
    this.#take(open, pushed.value)
    this.#gather(open)
    return ok({ version: open.document.version })
  }

  /** Resolves when all that was typed into the note until now is durable; rejects when this device will not see to that. */
  async kept(id: NoteId): Promise<void> {
    const open = this.#open.get(id)
    if (open !== undefined) await this.#ports.courier.kept(open)
  }

  /** Null: not known (any more); open it again. */
  pull(id: NoteId, version: number): UpdatesFrom | null {
    const open = this.#open.get(id)
    const updates = open === undefined ? null : missedSince(open.document, version)
    return updates === null ? null : { id, version, updates }
  }

  // ---- edits by name -----------------------------------------------------------------------------------------------

  /** The note, opened if it was not, for which it has to be awake; null when there is none. Give it back with `letGo`. */
  find(id: NoteId): OpenNote | null {
    const known = this.#open.get(id)
    if (known !== undefined) return known
    const note = this.#agreed(id)
    if (note === null) return null
    const opening = { noteId: id, client: this.#ports.client, note, pending: null }
    return this.#add(openDocument({ version: ++this.#versionFloor, ...opening }), null)
  }

  /** `wanted`: the id that it had elsewhere; it gets another one where that was given already. */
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
   * Takes in a note of another group under its id. Where the note is here already the two texts become one, and where it
   * was deleted for ever its words become a note of their own. Resolves when it is durable.
   */
  async bring(noteId: NoteId, note: Creation, isTrashed: boolean): Promise<void> {
    const { client, state, courier } = this.#ports
    const known = this.#agreed(noteId)
    const opening = { noteId, client, version: ++this.#versionFloor }
    const created = createDocument(opening, note)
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
   * Takes in what this device left pending under a former name in this group. Resolves when it is durable; false: the group
   * has no such note, or none any more.
   */
  async adopt(left: PendingNote, before: DeviceId): Promise<boolean> {
    const { client, courier } = this.#ports
    const { noteId } = left
    const note = this.#agreed(noteId)
    if (note === null) return false
    const pending = inherited(left, note, { before, now: client })
    if (pending.commands.length === 0) return true
    const document = openDocument({ noteId, client, note, pending, version: ++this.#versionFloor })
    const open = this.#add(document, { ...pending, commands: [] })
    open.durable = null
    this.#ports.changed(noteId)
    await courier.save(open)
    return true
  }

  /** Takes in an edit of this device. Resolves when it is durable; rejects when the disk takes it not. */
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

  /** One entry was applied. What it means for a document is taken in at the end of the run. */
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

  /** A run of entries is over. */
  settle(): void {
    if (this.#heard.size === 0) return
    const heard = this.#heard
    this.#heard = new Map()
    for (const [id, changes] of heard) {
      const open = this.#open.get(id)
      if (open !== undefined) this.#catchUp(open, changes)
    }
  }

  /** The whole state was replaced. `isSuspect`: what was here before it may not have been what the group agreed to. */
  restored(isSuspect = false): void {
    for (const open of [...this.#open.values()]) {
      // Of no revision: then the way from the old text to the new one is their difference.
      const { document } = open
      if (isSuspect) open.document = { ...document, pending: { ...document.pending, base: -1 } }
      this.#catchUp(open, [])
    }
  }

  // ---- the end -----------------------------------------------------------------------------------------------------

  /** Resolves when all that was typed is durable; rejects when the disk takes it not. */
  async flush(): Promise<void> {
    const saving = [...this.#open.values()].map((open) => this.#ports.courier.save(open))
    await Promise.all(saving)
  }

  /** What windows have open, for the documents of another membership. */
  handover(): readonly Handover[] {
    return [...this.#open.values()]
      .filter(({ windows }) => windows.size > 0)
      .map(({ document: { noteId, version, text }, windows }) => {
        return { noteId, windows: [...windows], version, text }
      })
  }

  /** Goes on where another membership's documents stopped: what lies between the texts is one step. */
  takeOver(handed: readonly Handover[]): void {
    for (const { noteId, windows, version, text } of handed) {
      const open = this.find(noteId)
      if (open === null) continue
      for (const window of windows) open.windows.add(window)
      const before: Document = { ...open.document, version, updates: [] }
      const steps: TextStep[] =
        text === before.text ? [] : [{ client: noteId, changes: diff(text, before.text) }]
      open.document = before
      this.#take(open, withUpdates(before, steps))
    }
  }

  isGiven(id: NoteId): boolean {
    const { notes, purged } = this.#ports.state()
    return notes.has(id) || purged.has(id) || this.#open.has(id)
  }

  /** As the group has it. What is open here never rests. */
  #agreed(id: NoteId): Note | null {
    return awakeNote(this.#ports.state(), id) ?? null
  }

  /** The document is another one: the windows are told the steps between. */
  #take(open: OpenNote, document: Document): void {
    const before = open.document
    open.document = document
    noteWhenMade(open, this.#ports.clock.now())
    const { noteId, version, updates } = document
    if (version > before.version && open.windows.size > 0) {
      const steps = updates.slice(before.version - version)
      this.#ports.stepped({ id: noteId, version: before.version, updates: steps }, [
        ...open.windows,
      ])
    }
    if (before !== document) this.#ports.changed(noteId)
  }

  /** The last number that was made without knowing what comes in now. */
  #apartUpTo({ made }: OpenNote): number {
    return made.findLast(({ at }) => this.#ports.contact.madeApart(at))?.seq ?? noneApart
  }

  #add(document: Document, durable: PendingNote | null): OpenNote {
    const open = newlyOpen(document, durable)
    this.#open.set(document.noteId, open)
    return open
  }

  #moved(open: OpenNote, document: Document): void {
    this.#take(open, document)
    this.#ports.courier.moved(open)
  }

  /** Typing: the first step leaves at once, the next ones together. All are durable as soon as the disk can. */
  #gather(open: OpenNote): void {
    const { clock, courier } = this.#ports
    const wait = open.savedAt + burstMs - clock.now()
    const isBurst = open.stopBurst !== null || wait > 0
    if (isBurst) open.stopBurst ??= clock.after(wait, () => this.#flushBurst(open))
    const saving = isBurst ? courier.keep(open) : courier.save(open)
    saving.catch(() => undefined) // the courier has told what went wrong
  }

  #flushBurst(open: OpenNote): void {
    if (open.stopBurst === null) return
    this.#ports.courier.save(open).catch(() => undefined) // the courier has told what went wrong
  }

  #appliedTo({ command, result, change }: Extract<Applied, { kind: 'note' }>): void {
    const heard = this.#heard.get(command.noteId) ?? []
    if (change !== null) heard.push(change)
    this.#heard.set(command.noteId, heard)
    const open = this.#open.get(command.noteId)
    if (open === undefined || command.client !== this.#ports.client) return
    if (result.kind === 'removed') return settleWaiters(open, { kind: 'removed' })
    if (result.kind !== 'gap' && result.kind !== 'invalid') return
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
    this.#moved(open, document)
    renumberWaiters(open, pending)
  }

  /** Until it is merged the note stays as it is here; when somebody wrote into it meanwhile the merge is made again. */
  async #mergeLong(open: OpenNote, merging: Merging, merge: LongMerges): Promise<void> {
    const { document, heard } = merging
    open.late = []
    const merged = await merge(merging)
    const { late } = open
    open.late = null
    if (this.#open.get(document.noteId) !== open) return
    // What only left for the group again is the same.
    const isSame =
      open.document.pending === document.pending && open.document.version === document.version
    if (isSame) this.#advanced(open, merged)
    this.#catchUp(open, isSame ? late : [...heard, ...late])
  }

  /** Purged: by us, and then it is done; or by others, and then our words become a note of their own. */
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

  /** Null when it was done before. */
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
