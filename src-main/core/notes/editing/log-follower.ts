import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { advance, mergesLong, noneOffline } from '../../../../src-shared/notes/editing/advance.ts'
import type { Document } from '../../../../src-shared/notes/editing/document.ts'
import { handleResult } from '../../../../src-shared/notes/editing/rejected-commands.ts'
import { resend } from '../../../../src-shared/notes/editing/sending.ts'
import type { Applied } from '../../../../src-shared/notes/replicated/apply-entry.ts'
import type { AppliedChange } from '../../../../src-shared/notes/replicated/note.ts'
import { changedSinceSeen } from '../../../../src-shared/notes/replicated/purging.ts'
import type { LongMerges, Merging } from './long-merges.ts'
import { type OpenNote, renumberWaiters, settleAppliedWaiters, settleWaiters } from './open-note.ts'
import type { DocumentsPorts, OpenNotes } from './open-notes.ts'

/** Brings the open notes up to date with what the group has applied, and merges their pending edits with it. */
export class LogFollower {
  readonly #ports: DocumentsPorts
  readonly #notes: OpenNotes
  /** Changes applied in the current batch of entries. */
  #appliedInBatch = new Map<NoteId, AppliedChange[]>()

  constructor(ports: DocumentsPorts, notes: OpenNotes) {
    this.#ports = ports
    this.#notes = notes
  }

  /** Collects an applied entry; documents catch up at the end of the batch (`settle`). */
  applied(applied: Applied): void {
    switch (applied.kind) {
      case 'note':
        if (applied.change !== null && applied.change.client !== this.#ports.client) {
          this.#ports.contact.arrived(applied.command.noteId, applied.change.rev)
        }
        if (this.#notes.byId.has(applied.command.noteId)) this.#appliedTo(applied)
        return
      case 'torn': {
        const open = this.#notes.byId.get(applied.noteId)
        if (open === undefined || applied.client !== this.#ports.client) return
        this.#notes.moved(open, resend(open.document))
        return
      }
      default:
        return
    }
  }

  /** Called after each batch of applied entries. */
  settle(): void {
    if (this.#appliedInBatch.size === 0) return
    const received = this.#appliedInBatch
    this.#appliedInBatch = new Map()
    for (const [id, changes] of received) {
      const open = this.#notes.byId.get(id)
      if (open !== undefined) this.#catchUp(open, changes)
    }
  }

  /** The whole state was replaced. `isSuspect`: the previous state may have been damaged. */
  restored(isSuspect = false): void {
    for (const open of [...this.#notes.byId.values()]) {
      // Base -1 matches no revision, which forces a diff between the old text and the new one.
      const { document } = open
      if (isSuspect) open.document = { ...document, pending: { ...document.pending, base: -1 } }
      this.#catchUp(open, [])
    }
  }

  /** The highest seq of the commands that were made out of contact with the group. */
  #offlineUpTo({ made }: OpenNote): number {
    return made.findLast(({ at }) => this.#ports.contact.madeOffline(at))?.seq ?? noneOffline
  }

  #appliedTo({ command, result, change }: Extract<Applied, { kind: 'note' }>): void {
    const received = this.#appliedInBatch.get(command.noteId) ?? []
    if (change !== null) received.push(change)
    this.#appliedInBatch.set(command.noteId, received)
    const open = this.#notes.byId.get(command.noteId)
    if (open === undefined || command.client !== this.#ports.client) return
    if (result.kind === 'removed') return settleWaiters(open, { kind: 'removed' })
    if (result.kind !== 'gap' && result.kind !== 'invalid') return
    if (result.kind === 'invalid' && result.reason === changedSinceSeen) return // see withoutOutdated
    const response = handleResult(open.document, command, result)
    if (response.rescued !== null) this.#notes.rescue(response.rescued)
    this.#notes.moved(open, response.document)
    if (response.rejection === null) return
    settleWaiters(open, { kind: 'refused', reason: response.rejection })
    this.#ports.gaveUp(command.noteId, response.rejection)
  }

  #catchUp(open: OpenNote, received: readonly AppliedChange[]): void {
    const { noteId } = open.document
    const note = this.#notes.committedNote(noteId)
    if (note !== null && open.late !== null) open.late = [...open.late, ...received]
    else if (note !== null) {
      if (note !== open.document.note) {
        const { document } = open
        const merging = { document, note, received, offlineUpTo: this.#offlineUpTo(open) }
        const { longMerges } = this.#ports
        if (longMerges !== null && mergesLong(document, note, received, merging.offlineUpTo)) {
          void this.#mergeLong(open, merging, longMerges)
          return
        }
        this.#advanced(open, advance(document, note, received, merging.offlineUpTo))
      }
      settleAppliedWaiters(open)
      this.#notes.release(open)
    } else if (this.#ports.state().purged.has(noteId)) this.#notes.bury(open)
  }

  #advanced(open: OpenNote, document: Document): void {
    const { pending } = open.document
    this.#notes.setDocument(open, document)
    renumberWaiters(open, pending)
    this.#notes.moved(open, this.#notes.withoutOutdated(open))
  }

  /** The document keeps its text until the merge ends. A local edit meanwhile restarts the merge. */
  async #mergeLong(open: OpenNote, merging: Merging, merge: LongMerges): Promise<void> {
    const { document, received } = merging
    open.late = []
    const merged = await merge(merging)
    const { late } = open
    open.late = null
    if (this.#notes.byId.get(document.noteId) !== open) return
    // A resend replaces the document object, but is no edit.
    const isSame =
      open.document.pending === document.pending && open.document.version === document.version
    if (isSame) this.#advanced(open, merged)
    this.#catchUp(open, isSame ? late : [...received, ...late])
  }
}
