import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { AppliedChange, Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { advance, needsLongMerge, withLaterTyping } from '../../../logic/edits/advance.ts'
import { type Document, noneOffline } from '../../../logic/edits/document.ts'
import { withLaterDate } from '../../../logic/edits/later-date.ts'
import { needsHistory } from '../../../logic/edits/parcels/carrying.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import { handleResult } from '../../../logic/edits/rejected-commands.ts'
import { keepPurge, keepTrashRecord } from '../../../logic/edits/rewrites/in-trash.ts'
import { resend } from '../../../logic/edits/sending.ts'
import type { Applied } from '../../../logic/replicated/apply-entry.ts'
import { changedSinceSeen } from '../../../logic/replicated/purging.ts'
import { deletesText } from '../../state/deletions.ts'
import type { CarriedNotes } from '../carrying/carried-notes.ts'
import { watchCommand, watchSnapshot } from './date-watching.ts'
import type { LongMerges, Merging } from './long-merges.ts'
import {
  noneApplied,
  type OpenNote,
  renumberWaiters,
  settleAppliedWaiters,
  settleWaiters,
} from './open-note.ts'
import type { DocumentsPorts, OpenNotes } from './open-notes.ts'

type AppliedToNote = Extract<Applied, { kind: 'note' }>
type AfterCatchUp = (isCaughtUp: boolean) => void

/**
 * Brings the open notes up to date with the entries that the state machine has applied. Own commands that are committed leave the
 * note's queue, and the others are rebased onto the new text. If the group has rejected an edit or purged its note, the text is
 * rescued into a new note.
 *
 * A note may have parcels (`pending.carried`): uncommitted edits that devices have passed to each other, and that any holder may
 * propose. The stamps (client, seq and time) of the applied commands tell which of them are committed.
 */
export class LogFollower {
  readonly #ports: DocumentsPorts
  readonly #notes: OpenNotes
  readonly #carried: CarriedNotes
  /** Changes applied in the current batch of entries. */
  #appliedInBatch = new Map<NoteId, AppliedChange[]>()
  /** The notes whose offline edits are merged once the log is applied up to this index. */
  readonly #awaitedIndices = new Map<OpenNote, number>()
  readonly #afterCatchUp = new Map<OpenNote, readonly AfterCatchUp[]>()

  constructor(ports: DocumentsPorts, notes: OpenNotes, carried: CarriedNotes) {
    this.#carried = carried
    this.#ports = ports
    this.#notes = notes
  }

  /** Call for each applied entry. Its change is only collected here; the documents catch up in `finishBatch`. */
  onApplied(applied: Applied): void {
    switch (applied.kind) {
      case 'note':
        if (applied.change !== null && applied.change.client !== this.#ports.client) {
          this.#ports.contact.recordArrival(applied.command.noteId, applied.change.rev)
        }
        // Text that was deleted permanently must not stay in the outbox's files.
        if (deletesText(applied)) this.#ports.proposer.scrubber.erase(applied.command.noteId)
        if (this.#notes.byId.has(applied.command.noteId)) this.#onNoteCommand(applied)
        return
      case 'torn': {
        // A long command or a bundle lacked one of its parts in the log, so it must be proposed again.
        const open = this.#notes.byId.get(applied.noteId)
        if (open === undefined) return
        // If it was a parcel, another device that holds it may be proposing too, and the two would interrupt each other again.
        if (open.document.pending.carried !== undefined)
          return this.#ports.proposer.yieldToOtherHolders(open)
        if (applied.client !== this.#ports.client) return
        this.#notes.update(open, resend(open.document))
        return
      }
      default:
        return
    }
  }

  /** Called after each batch of applied entries. */
  finishBatch(): void {
    this.#ports.contact.recordProgress()
    const received = this.#appliedInBatch
    if (received.size > 0) this.#appliedInBatch = new Map()
    for (const [id, changes] of received) {
      const open = this.#notes.byId.get(id)
      if (open === undefined) continue
      const isDeferred = this.#meetsOfflineText(open, changes) && this.#awaitLog(open, changes)
      if (!isDeferred) this.#catchUp(open, changes)
    }
    this.mergeAwaited()
    this.#ports.proposer.continueBundle()
  }

  /** Call when a snapshot has replaced the whole state. `isSuspect`: the previous state may have been damaged. */
  onRestored(isSuspect = false): void {
    this.#notes.eraseDeleted()
    for (const open of [...this.#notes.byId.values()]) {
      // Base -1 matches no revision, which forces a diff between the old text and the new one.
      const { document } = open
      watchSnapshot(open, this.#notes.committedNote(document.noteId), this.#ports.clock.wall())
      if (isSuspect) open.document = { ...document, pending: { ...document.pending, base: -1 } }
      this.#catchUp(open, [])
    }
    this.mergeAwaited()
  }

  /** Reopens a note with parcels from the outbox. Catching up may need its history. */
  resume(pending: PendingNote): void {
    const open = this.#notes.add(this.#notes.documentOf(pending.noteId, pending, null), pending)
    this.#ports.proposer.onQueueChanged(open)
    this.#catchUp(open, [])
  }

  /** The highest seq of the commands that were made out of contact with the group. */
  #offlineUpTo({ editTimes }: OpenNote): number {
    return editTimes.findLast(({ at }) => this.#ports.contact.isOfflineEdit(at))?.seq ?? noneOffline
  }

  #onNoteCommand(applied: AppliedToNote): void {
    const { command, result, change } = applied
    const received = this.#appliedInBatch.get(command.noteId) ?? []
    if (change !== null) received.push(change)
    this.#appliedInBatch.set(command.noteId, received)
    const open = this.#notes.byId.get(command.noteId)
    if (open === undefined) return
    open.applied.note = applied.note ?? open.applied.note
    const isOurs = command.client === this.#ports.client
    const isApart = Math.max(open.document.offlineUpTo, this.#offlineUpTo(open)) !== noneOffline
    watchCommand(open, applied, isApart, this.#ports.clock.wall())
    // `removed`: this device is no longer a member of the group.
    if (isOurs && result.kind === 'removed') {
      if (!this.#ports.outlivesRemoval?.()) settleWaiters(open, { kind: 'removed' })
      return
    }
    if (open.document.pending.carried !== undefined)
      return this.#onCommandWithParcels(open, applied)
    if (!isOurs) return
    if (result.kind !== 'gap' && result.kind !== 'invalid') return
    // A purge of a note that another device has changed. `withoutOutdated` withdraws it when the document catches up.
    if (result.kind === 'invalid' && result.reason === changedSinceSeen) return
    const response = handleResult(open.document, command, result)
    if (response.rescued !== null) this.#notes.rescue(response.rescued)
    this.#notes.update(open, response.document)
    if (response.rejection === null) return
    settleWaiters(open, { kind: 'refused', reason: response.rejection })
    this.#ports.onEditRejected(command.noteId, response.rejection)
  }

  #onCommandWithParcels(open: OpenNote, { command, result, byRename }: AppliedToNote): void {
    const { client, seq, at } = command
    if (result.kind === 'applied' && !byRename) open.applied.stamps.push({ client, seq, at })
    if (result.kind !== 'invalid') return
    this.#carried.onRejected(open, command, result.reason).catch(this.#ports.failed)
  }

  /**
   * Calls `action` once the note's document has what is applied: at once, unless a merge or a wait for the log holds it back. It gets
   * false if the device stops first.
   */
  whenCaughtUp(id: NoteId, action: AfterCatchUp): void {
    const open = this.#notes.byId.get(id)
    if (open === undefined || open.deferredChanges === null) action(true)
    else this.#afterCatchUp.set(open, [...(this.#afterCatchUp.get(open) ?? []), action])
  }

  stop(): void {
    for (const open of this.#afterCatchUp.keys()) this.#endWaits(open, false)
  }

  /** Advances the document to the note's applied state. `received` are the text changes that led there, as far as they are known. */
  #catchUp(open: OpenNote, received: readonly AppliedChange[]): void {
    this.#advance(open, received)
    const isPurged = this.#ports.state().purged.has(open.document.noteId)
    if (open.deferredChanges === null || isPurged) this.#endWaits(open, true)
  }

  #endWaits(open: OpenNote, isCaughtUp: boolean): void {
    for (const action of this.#afterCatchUp.get(open) ?? [])
      queueMicrotask(() => action(isCaughtUp))
    this.#afterCatchUp.delete(open)
  }

  #advance(open: OpenNote, received: readonly AppliedChange[]): void {
    const { document } = open
    const note = this.#notes.committedNote(document.noteId)
    if (note !== null && open.deferredChanges !== null)
      open.deferredChanges = [...open.deferredChanges, ...received]
    else if (note !== null) {
      if (note !== document.note) {
        const { stamps, hasHistory } = open.applied
        if (!hasHistory && needsHistory(document.pending, note, stamps)) {
          this.#readHistory(open).catch(this.#ports.failed)
          return
        }
        const merging = { document, note, received, offlineUpTo: this.#offlineUpTo(open), stamps }
        const { longMerges } = this.#ports
        if (longMerges !== null && needsLongMerge(document, note, received, merging.offlineUpTo)) {
          void this.#mergeLong(open, merging, longMerges)
          return
        }
        this.#acceptMerge(open, advance(document, note, received, merging.offlineUpTo, stamps))
      }
      settleAppliedWaiters(open)
      this.#notes.release(open)
    } else {
      const purged = this.#ports.state().purged.get(document.noteId)
      if (purged === undefined) return
      if (document.pending.carried === undefined) this.#notes.handlePurge(open)
      else this.#handlePurgeWithParcels(open, purged).catch(this.#ports.failed)
    }
  }

  /**
   * Reads the note's history, and then catches up. A snapshot shows that a parcel's seq was consumed, but only the history shows
   * whether by that parcel or by another command.
   */
  async #readHistory(open: OpenNote): Promise<void> {
    open.deferredChanges = []
    const history = await this.#ports.history(open.document.noteId)
    const { deferredChanges, applied } = open
    open.deferredChanges = null
    const stamps = [
      ...history.map(({ client, seq, at }) => ({ client, seq, at })),
      ...applied.stamps,
    ]
    open.applied = { ...applied, stamps, hasHistory: true }
    if (this.#notes.byId.get(open.document.noteId) === open) this.#catchUp(open, deferredChanges)
  }

  /** Handles a purged note that has parcels. They stay until their text is durable in another note, with anything typed meanwhile. */
  async #handlePurgeWithParcels(open: OpenNote, purged: Purged): Promise<void> {
    for (let text: string | null = null; text !== open.document.text;) {
      text = open.document.text
      await this.#carried.rescuePurged(open, purged)
    }
    if (open.document.pending.commands.length > 0) this.#notes.handlePurge(open, true)
  }

  #acceptMerge(open: OpenNote, document: Document): void {
    const { pending } = open.document
    const isOnBase = document.note?.rev === document.pending.base
    // More commands may have been applied while a thread merged. Their stamps are still needed.
    const isNewest = document.note === this.#notes.committedNote(document.noteId)
    if (pending.carried !== undefined && isOnBase && isNewest) open.applied = noneApplied()
    const kept = keepPurge(open.document, document, this.#ports.state().renames)
    this.#notes.setDocument(open, keepTrashRecord(open.document, kept, this.#ports.clock.wall()))
    renumberWaiters(open, pending)
    this.#notes.update(open, this.#notes.withoutOutdated(open))
    if (isNewest) this.#correctDate(open)
  }

  /** [D14] */
  #correctDate(open: OpenNote): void {
    if (open.document.pending.commands.length > 0) return
    const date = open.dateWatch?.correction ?? null
    open.dateWatch = null
    if (date === null) return
    // The correction is no part of a write, so nobody waits for it.
    settleAppliedWaiters(open)
    this.#notes.update(open, withLaterDate(open.document, date))
  }

  /** Merges in a thread. The document keeps its text until the merge ends. Typing on other lines is added then; other edits restart it. */
  async #mergeLong(open: OpenNote, merging: Merging, merge: LongMerges): Promise<void> {
    const { document, received } = merging
    open.deferredChanges = []
    // Later typing must leave the commands alone that are being merged.
    open.document = { ...document, openVersion: null }
    const merged = await merge(merging)
    const { deferredChanges, document: now } = open
    open.deferredChanges = null
    if (this.#notes.byId.get(document.noteId) !== open) return
    // A resend replaces the document object, but is no edit.
    const isSame = now.pending === document.pending && now.version === document.version
    const result = isSame ? merged : withLaterTyping(document, merged, now)
    if (result !== null) this.#acceptMerge(open, result)
    this.#catchUp(open, result === null ? [...received, ...deferredChanges] : deferredChanges)
  }

  /** Whether another device's changes have to be merged with offline edits or parcels. */
  #meetsOfflineText(open: OpenNote, received: readonly AppliedChange[]): boolean {
    const { noteId, pending, offlineUpTo } = open.document
    if (open.deferredChanges !== null || pending.commands.length === 0) return false
    if (received.every(({ client }) => client === this.#ports.client)) return false
    if (this.#notes.committedNote(noteId) === null) return false
    const upTo = pending.carried
      ? Number.POSITIVE_INFINITY
      : Math.max(offlineUpTo, this.#offlineUpTo(open))
    return pending.commands.some((command) => raisesRev(command) && command.seq <= upTo)
  }

  /**
   * A device that catches up passes through versions that the group has replaced. Its user must not see a merge with one of them, or
   * type on it [D13]. Returns whether the note waits for the rest of the log.
   */
  #awaitLog(open: OpenNote, received: readonly AppliedChange[]): boolean {
    const progress = this.#ports.logProgress?.()
    if (progress === undefined || progress.applied >= progress.committed) return false
    open.deferredChanges = received
    this.#awaitedIndices.set(open, progress.committed)
    return true
  }

  /** Merges the notes whose wait for the log is over. Call it at each tick too: a change of members is no batch, and a sender may leave. */
  mergeAwaited(): void {
    if (this.#awaitedIndices.size === 0) return
    const { applied = 0, committed = 0 } = this.#ports.logProgress?.() ?? {}
    for (const [open, index] of [...this.#awaitedIndices]) {
      if (applied < Math.min(index, committed)) continue
      this.#awaitedIndices.delete(open)
      const arrived = open.deferredChanges ?? []
      open.deferredChanges = null
      if (this.#notes.byId.get(open.document.noteId) === open) this.#catchUp(open, arrived)
    }
  }
}
