import { advance } from '../../../src-main/logic/edits/advance.ts'
import { type Document, noneOffline, shownNoteOf } from '../../../src-main/logic/edits/document.ts'
import { applyMetadataEdit } from '../../../src-main/logic/edits/metadata-edits.ts'
import { createDocument, openDocument } from '../../../src-main/logic/edits/opening.ts'
import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import { textAfter } from '../../../src-main/logic/edits/queue.ts'
import { handleResult } from '../../../src-main/logic/edits/rejected-commands.ts'
import { resolve } from '../../../src-main/logic/edits/resolving.ts'
import { markSent, resend, takeProposals } from '../../../src-main/logic/edits/sending.ts'
import { reviewedAlready } from '../../../src-main/logic/replicated/apply.ts'
import { type Applied, applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import {
  freeze,
  loadedNote,
  type NotesState,
  newState,
} from '../../../src-main/logic/replicated/state.ts'
import type { ReviewChoice } from '../../../src-shared/notes/replicated/command.ts'
import type { AppliedChange } from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { encodeState } from '../../support/encode-state.ts'
import type { Merges } from './merges.ts'
import { Window } from './window.ts'
import type { LogEntry } from './world.ts'

export type Snapshot = { readonly index: number; readonly records: readonly Uint8Array[] }

interface Write {
  readonly noteId: string
  readonly pending: PendingNote
}

/** One install: its state, its outbox on a slow disk, its documents and its windows. */
export class Device {
  readonly id: string
  readonly #inFlight: number
  readonly #clock: () => string
  state: NotesState = newState()
  applied = 0
  isOnline = true
  windows: Window[] = []
  documents = new Map<string, Document>()
  /** What a crash leaves of the outbox. */
  #disk = new Map<string, PendingNote>()
  #writes: Write[] = []
  #lastPut = new Map<string, PendingNote>()
  #checkpoint: Snapshot = { index: 0, records: encoded(this.state) }
  #boots = 1
  #openings = 0

  readonly #merges: Merges

  constructor(id: string, inFlight: number, clock: () => string, merges: Merges) {
    this.id = id
    this.#merges = merges
    this.#inFlight = inFlight
    this.#clock = clock
  }

  create(noteId: string, body: string): void {
    const note = { title: null, body, tags: [], fields: {}, origin: null, at: this.#clock() }
    const opening = { noteId, client: this.id, version: this.#nextVersion() }
    const created = createDocument(opening, note)
    if (!created.ok) throw new Error(created.error.reason)
    this.documents.set(noteId, created.value)
  }

  openWindow(noteId: string): Window {
    const window = new Window(
      `${this.id}/${this.#boots}/${this.#openings++}`,
      this.document(noteId),
    )
    this.windows.push(window)
    return window
  }

  document(noteId: string): Document {
    const known = this.documents.get(noteId)
    if (known !== undefined) return known
    const note = loadedNote(this.state, noteId) ?? null
    const pending = this.#disk.get(noteId) ?? null
    const opening = { noteId, client: this.id, note, pending }
    const document = openDocument({ ...opening, version: this.#nextVersion() })
    this.#merged(document)
    this.documents.set(noteId, document)
    return document
  }

  #nextVersion(): number {
    return this.#boots * 2 ** 32 + this.#openings++ * 2 ** 20
  }

  pushWindow(window: Window, isResponseLost: boolean): void {
    const before = this.document(window.noteId)
    this.documents.set(window.noteId, window.push(before, this.#clock(), isResponseLost))
  }

  visibleTags(noteId: string): readonly string[] {
    return shownNoteOf(this.document(noteId))?.tags ?? []
  }

  tag(noteId: string, add: readonly string[], remove: readonly string[]): void {
    const result = applyMetadataEdit(
      this.document(noteId),
      { kind: 'tags', add, remove },
      this.#clock(),
    )
    if (!result.ok) throw new Error(result.error.reason)
    this.documents.set(noteId, result.value)
  }

  /** Ends a review; `changes` go with it. False when it was ended already, here or by somebody else. */
  resolve(
    noteId: string,
    request: { receipt: number; as: ReviewChoice; changes: Changes | null },
  ): boolean {
    const resolved = resolve(this.document(noteId), request, this.#clock())
    if (resolved.ok) this.documents.set(noteId, resolved.value)
    else if (resolved.error.reason !== reviewedAlready) throw new Error(resolved.error.reason)
    return resolved.ok
  }

  /** Marks what may leave and hands every pending note that changed to the disk. */
  save(): void {
    for (const [noteId, before] of this.documents) {
      const document = markSent(before, this.#inFlight)
      this.documents.set(noteId, document)
      if (this.#lastPut.get(noteId) === document.pending) continue
      this.#lastPut.set(noteId, document.pending)
      this.#writes.push({ noteId, pending: document.pending })
    }
  }

  /** The disk finishes its oldest write; answers what is durable now. */
  finishWrite(): PendingNote | null {
    const write = this.#writes.shift()
    if (write === undefined) return null
    if (write.pending.commands.length === 0) this.#disk.delete(write.noteId)
    else this.#disk.set(write.noteId, write.pending)
    return write.pending
  }

  get isSaved(): boolean {
    return this.#writes.length === 0
  }

  /** Entries to propose, one list a command. */
  propose(): readonly (readonly Uint8Array[])[] {
    const proposed: (readonly Uint8Array[])[] = []
    for (const [noteId, durable] of this.#disk) {
      const { document, commands } = takeProposals(this.document(noteId), durable)
      this.documents.set(noteId, document)
      for (const command of commands) {
        const entries = encodeCommand(command)
        if (!entries.ok) throw new Error('a command is too long')
        proposed.push(entries.value)
      }
    }
    return proposed
  }

  resend(): void {
    for (const [noteId, document] of this.documents) this.documents.set(noteId, resend(document))
  }

  /** Applies a run of entries, then lets each document take in what happened to its note. */
  apply(
    entries: readonly LogEntry[],
    { isReceived, isOffline }: { isReceived: boolean; isOffline: boolean },
  ): void {
    const received = new Map<string, AppliedChange[]>()
    const responses: Extract<Applied, { kind: 'note' }>[] = []
    for (const entry of entries) {
      if (entry.index !== this.applied + 1) throw new Error('a gap in the log')
      this.applied = entry.index
      const applied = applyEntry(this.state, entry.data, entry)
      if (applied.kind === 'newer' || applied.kind === 'malformed') throw new Error(applied.kind)
      if (applied.kind === 'torn' && applied.client === this.id) this.resend()
      if (applied.kind !== 'note') continue
      const { noteId } = applied.command
      const changes = received.get(noteId) ?? []
      if (applied.change !== null && isReceived) changes.push(applied.change)
      received.set(noteId, changes)
      if (applied.command.client === this.id) responses.push(applied)
    }
    const offlineUpTo = isOffline ? Number.POSITIVE_INFINITY : noneOffline
    for (const [noteId, changes] of received) this.#advance(noteId, changes, offlineUpTo)
    for (const { command, result } of responses) {
      const document = this.documents.get(command.noteId)
      if (document === undefined) continue
      const response = handleResult(document, command, result)
      if (response.rejection !== null && response.rejection !== reviewedAlready)
        throw new Error(`given up: ${response.rejection}`)
      // Somebody was quicker with a review: what the choice had taken out is there again.
      if (response.rejection !== null)
        this.#merges.recordArrivals(document.text, response.document.text)
      this.documents.set(command.noteId, response.document)
    }
  }

  #advance(noteId: string, received: readonly AppliedChange[], offlineUpTo: number): void {
    const document = this.documents.get(noteId)
    const note = loadedNote(this.state, noteId)
    if (document === undefined || note === undefined) return
    const after = advance(document, note, received, offlineUpTo)
    this.documents.set(noteId, after)
    if (after.pending.merges !== document.pending.merges) this.#merged(after)
  }

  /** Shows the merges that the document has on their way, as they were made. */
  #merged({ pending }: Document): void {
    let base = ''
    let theirs = ''
    let written = ''
    let committed: string | null = null
    let last = 0
    const parts = (pending.merges ?? []).flatMap(({ start, parts }) => {
      let after = start
      return parts.map(({ written, result }) => {
        const before = after
        after = splice(before, written)
        return { before, after, result }
      })
    })
    for (const { before, after: mine, result } of parts) {
      const at = pending.commands.findIndex(
        (each) => each.kind === 'note.change' && each.changes === result,
      )
      // The group has the beginning of the spell: what the others had before it is not known here any more.
      const isPart = before === committed
      if (at < 0 || isPart) committed = mine
      if (at < 0) continue
      const text = textAfter(pending.baseText, pending.commands.slice(0, at))
      if (isPart) {
        this.#merges.recordArrivals(text, splice(text, result))
        continue
      }
      // Commands of one spell are merged with what the others had before the first of them. A choice in a review ends it.
      const between = pending.commands.slice(last, at)
      const isNew = between.some((each) => each.kind === 'note.change' && each.resolves)
      if (base === '' || isNew || before !== written) {
        base = before
        theirs = text
      }
      last = at
      written = mine
      this.#merges.made({ base, mine, theirs, merged: splice(text, result) })
    }
  }

  checkpoint(): Snapshot {
    this.#checkpoint = { index: this.applied, records: encoded(this.state) }
    return this.#checkpoint
  }

  install(snapshot: Snapshot): void {
    this.state = decoded(snapshot)
    this.applied = snapshot.index
    this.#checkpoint = snapshot
    for (const noteId of this.documents.keys()) this.#advance(noteId, [], Number.POSITIVE_INFINITY)
  }

  /**
   * Loses everything that is not on disk and starts again from the checkpoint. What it had applied since then it learns
   * again from the log: after a power cut the disk may not know how far that went.
   */
  crash(): void {
    this.#boots++
    this.#writes = []
    this.#lastPut.clear()
    this.documents.clear()
    this.windows = []
    this.install(this.#checkpoint)
    for (const [noteId, pending] of this.#disk) {
      this.#lastPut.set(noteId, pending)
      this.document(noteId)
    }
  }

  get isIdle(): boolean {
    const pending = [...this.documents.values()].some((one) => one.pending.commands.length > 0)
    return !pending && this.isSaved && this.windows.every((window) => !window.hasUnsent)
  }
}

function encoded(state: NotesState): readonly Uint8Array[] {
  return [...encodeState(freeze(state))].map((record) => record.bytes)
}

function decoded(snapshot: Snapshot): NotesState {
  const reading = snapshotReader()
  for (const bytes of snapshot.records) {
    const read = readRecord(reading, bytes)
    if (!read.ok) throw new Error('a snapshot record does not read')
  }
  const state = finishReading(reading)
  if (!state.ok) throw new Error('a snapshot does not read')
  return state.value
}
