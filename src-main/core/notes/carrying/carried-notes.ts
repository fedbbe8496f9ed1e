/**
 * What the exchange of parcels does to a note's document. A parcel is a pending command that is sealed: it no longer changes, so
 * other devices can store, show and propose it. carrier.ts does the networking.
 */
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { longTextLength } from '../../../logic/edits/advance.ts'
import { type Document, shownNoteOf } from '../../../logic/edits/document.ts'
import {
  addHolder,
  canCarry,
  hasSealable,
  receive,
  replayAll,
  seal,
} from '../../../logic/edits/parcels/carrying.ts'
import { keyOf, type Parcel } from '../../../logic/edits/parcels/parcel.ts'
import { withoutEffect } from '../../../logic/edits/parcels/proposal.ts'
import {
  addRescuedText,
  findUnapplied,
  markRescued,
  rescueIdOf,
  rescueParcels,
  type UnappliedEdits,
} from '../../../logic/edits/parcels/rescue.ts'
import { filterUnmarked, rescuedField } from '../../../logic/edits/parcels/rescue-marks.ts'
import { isSameForm } from '../../../logic/edits/rejected-commands.ts'
import { holdsRewriteInTrash } from '../../../logic/edits/rewrites/in-trash.ts'
import { reviewedAlready } from '../../../logic/replicated/apply.ts'
import { offloadFor } from '../../../logic/scheduling/offload.ts'
import { restoreIdentities } from '../documents/long-merges.ts'
import { beforePurge, type OpenNote } from '../documents/open-note.ts'
import type { DocumentsPorts, OpenNotes } from '../documents/open-notes.ts'
import { appliedIndexOf, fromShipment, type Shipment } from './parcel-codec.ts'
import { interruptsLine, isTyping } from './typing.ts'

/** A device's announcement of the parcels that it holds for one note. */
export interface Offer {
  readonly id: NoteId
  /** The log index of the note's last command on that device (`appliedIndexOf`). */
  readonly index: number
  readonly keys: readonly string[]
}

type MayTake = (author: DeviceId) => boolean

/** Seals and receives parcels. If the group rejects a parcel or has purged its note, the text is rescued into a new note. */
export class CarriedNotes {
  readonly #ports: DocumentsPorts
  readonly #notes: OpenNotes
  readonly #replaying = new WeakSet<OpenNote>()

  constructor(ports: DocumentsPorts, notes: OpenNotes) {
    this.#ports = ports
    this.#notes = notes
  }

  /** Turns the note's pending commands into parcels. Resolves when they are durable, or the write has failed. */
  seal(open: OpenNote): Promise<void> {
    if (open.deferredChanges === null && this.#maySeal(open.document))
      this.#notes.update(open, seal(open.document))
    return open.saving.catch(() => undefined) // the proposer has reported the error
  }

  /** Whether every pending command of the note that can become a parcel is one. */
  isSealed({ document }: OpenNote): boolean {
    return canCarry(document) && !hasSealable(document)
  }

  /**
   * Recomputes the text from the parcels. While some of them were being committed, the document kept the text on its screen, which
   * may differ from what the other holders show [G11].
   */
  async replayKept(open: OpenNote): Promise<void> {
    const { document } = open
    if (open.deferredChanges !== null || this.#replaying.has(open) || !this.#maySeal(document))
      return
    if (isTyping(open, this.#ports.clock.now())) return
    this.#replaying.add(open)
    try {
      const offload = offloadFor(this.#ports.offload, document.text.length)
      const replayed = restoreIdentities(
        await offload.run(replayAll, document),
        document,
        document.note,
      )
      if (this.#mayReplace(open, document, replayed)) this.#notes.update(open, replayed)
    } finally {
      this.#replaying.delete(open)
    }
  }

  /** The note's parcels. Null unless the outbox holds all of them, because nothing is sent before it is durable [D1]. */
  durableParcels({ document, durable }: OpenNote): readonly Parcel[] | null {
    const parcels = document.pending.carried?.parcels
    return parcels === durable?.carried?.parcels && canCarry(document) ? (parcels ?? null) : null
  }

  recordHolder(open: OpenNote, peer: DeviceId): void {
    const document = addHolder(open.document, peer)
    if (document === open.document) return
    this.#notes.setDocument(open, document)
    this.#ports.proposer.saveOnly(open).catch(() => undefined) // the proposer has reported the error
  }

  /** The keys of the offered parcels that are not durable here. Null: none can be accepted now. */
  missingKeys({ id, index, keys }: Offer): readonly string[] | null {
    const { notes, purged } = this.#ports.state()
    const open = this.#notes.byId.get(id)
    if (purged.has(id) || appliedIndexOf(notes.get(id) ?? null) !== index) return null
    if (open !== undefined && !this.#maySeal(open.document)) return null
    const held = new Set(open?.durable?.carried?.parcels.map(({ command }) => keyOf(command)))
    return keys.filter((key) => !held.has(key))
  }

  /**
   * Resolves to true when the parcels are durable. `mayTake` is asked at the last moment: while the text loads or merges, this
   * device may begin to move to another group, and a parcel that it confirmed then would stay behind.
   */
  async receive(shipment: Shipment, mayTake: MayTake = () => true): Promise<boolean> {
    const { id } = shipment
    await this.#ports.load(id)
    if (this.#ports.state().purged.has(id)) return false
    const open = this.#notes.find(id) ?? this.#notes.add(this.#notes.documentOf(id, null), null)
    try {
      return await this.#receive(open, shipment, mayTake)
    } finally {
      this.#notes.release(open)
    }
  }

  /**
   * Call when the state machine has rejected `command` as invalid. If it was proposed for the first parcel, its text is rescued, and
   * a command without effect is proposed in its place, so that the later parcels can follow.
   */
  async onRejected(open: OpenNote, command: NoteCommand, reason: string): Promise<void> {
    const { noteId, note, replay } = open.document
    // A repeated creation, or a conflict that was resolved already, is visible in the note, and the next proposal adapts to it.
    if (!replay?.next || note === null || command.kind === 'note.create') return
    const { next } = replay
    const { client, seq } = next.command
    if (reason === reviewedAlready || !isSameForm(next.command, { ...command, client, seq })) return
    if (command.kind === 'note.change') await this.#rescue(open.document, null)
    this.#ports.onEditRejected(noteId, reason)
    const now = open.document.replay
    if (now?.next !== next) return
    const empty = { ...next, command: withoutEffect(note, next.command), run: null }
    this.#notes.update(open, { ...open.document, replay: { ...now, next: empty }, proposedSeq: 0 })
  }

  /** Resolves when the text that the purged note lacked is durable in another note. */
  async rescuePurged(open: OpenNote, purged: Purged): Promise<void> {
    const document = beforePurge(open)
    const unapplied = findUnapplied(document, purged, open.applied.stamps)
    if (unapplied.parcels.length + unapplied.unsealed.length === 0) return
    if (!(await this.#rescue(document, unapplied))) return
    this.#ports.onEditRejected(
      document.noteId,
      'the note was permanently deleted on another device',
    )
  }

  async #receive(open: OpenNote, shipment: Shipment, mayTake: MayTake): Promise<boolean> {
    const { document } = open
    const isSameIndex = appliedIndexOf(document.note) === shipment.index
    if (open.deferredChanges !== null || !isSameIndex || !this.#maySeal(document)) return false
    const arriving = fromShipment(shipment, document)
    if (arriving === null) return false
    const isLong = document.text.length >= longTextLength && arriving.start !== document.text
    const received = isLong
      ? restoreIdentities(
          await this.#ports.offload.run(receive, document, arriving),
          document,
          document.note,
        )
      : receive(document, arriving)
    if (!this.#mayReplace(open, document, received)) return false
    if (!arriving.parcels.every(({ command }) => mayTake(command.client))) return false
    this.#notes.update(open, received)
    return open.saving.then(
      () => !this.#ports.proposer.isStopped,
      () => false, // the proposer has reported the error
    )
  }

  /** Receiving and replaying seal this device's own commands too. */
  #maySeal(document: Document): boolean {
    if (!this.#ports.isGuest && holdsRewriteInTrash(document)) return false
    return canCarry(document) && !this.#ports.awaitsRename?.(document)
  }

  /** Whether `next`, which was computed from `before`, is still up to date and would not disturb the user's typing. */
  #mayReplace(open: OpenNote, before: Document, next: Document): boolean {
    if (open.document !== before || this.#notes.byId.get(before.noteId) !== open) return false
    const now = this.#ports.clock.now()
    return !isTyping(open, now) && !interruptsLine(open, next, now)
  }

  /**
   * Saves the document's text in its rescue note, whose id every holder derives alike. Returns false if another holder has rescued
   * all of it already. `unapplied`: the edits that the purged note lacked; null if the note still exists, and keeps its parcels.
   */
  async #rescue(document: Document, unapplied: UnappliedEdits | null): Promise<boolean> {
    const { parcels = [], unsealed = [] } = unapplied ?? {}
    const { state, proposer, clock, load } = this.#ports
    let id = rescueIdOf(document.noteId)
    let left = parcels
    // The rescue note may have been purged too. Its tombstone says which parcels it had.
    for (; ; id = rescueIdOf(id)) {
      await load(id)
      const purged = state().purged.get(id)
      if (purged === undefined) break
      left = filterUnmarked(left, purged.rescued)
    }
    const known = this.#notes.find(id)
    if (known !== null)
      left = filterUnmarked(left, shownNoteOf(known.document)?.fields[rescuedField])
    // The rescue note records the unsealed edits too. Otherwise another holder's rescue would be assumed to contain them.
    const edits = [...left, ...unsealed]
    const isNeeded = unapplied === null || edits.length > 0
    const open = known ?? (isNeeded ? this.#notes.rescue(rescueParcels(document, id, edits)) : null)
    if (open === null) return false
    if (isNeeded && known !== null) {
      const at = clock.wall()
      const whole = addRescuedText(known.document, document.text, at)
      this.#notes.update(open, markRescued(whole, edits, at))
    }
    // Wait even if an earlier call made the rescue note: the parcels must stay on disk until it is durable.
    await proposer.whenDurable(open)
    this.#notes.release(open)
    return isNeeded
  }
}
