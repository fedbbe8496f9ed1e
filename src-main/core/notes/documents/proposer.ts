/**
 * Gets this device's edits into the Raft log. A note's pending commands, its queue, are written to the outbox, proposed to the
 * leader once they are durable [E1], and proposed again until they are applied, because Raft may lose a proposal without notice. No
 * other module may send a note's command from this device.
 *
 * Versions that waited for the group go as one bundle, which takes effect whole [A9].
 *
 * A queue may also hold parcels: commands that devices exchanged while they had no leader. Each device that holds a parcel may
 * propose it, so the holders take turns.
 */

import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { beginsBacklog, markBundle, takeBundle } from '../../../logic/edits/bundles.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { Carried } from '../../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { markSent, resend, takeProposals } from '../../../logic/edits/sending.ts'
import { pendingEditCount } from '../../../logic/edits/trash-records.ts'
import type { TransientFailure } from '../../../storage/disk/disk.ts'
import { isTransient } from '../../../storage/disk/durable.ts'
import type { Outbox } from '../../../storage/outbox/outbox.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { BundleEncoder, nextEntries, takesTurns } from './bundle-encoder.ts'
import { CommandEncoder } from './command-encoder.ts'
import { DiskRetry, Stopped } from './disk-retry.ts'
import { InFlight } from './in-flight.ts'
import { isIdle, type OpenNote, waitingSince } from './open-note.ts'
import type { ProposalGate } from './proposal-gate.ts'
import { Scrubber } from './scrubber.ts'

export interface ProposerPorts extends HostPorts<'clock' | 'offload'> {
  readonly outbox: Outbox
  /** Hands an entry to the leader. Fails when there is none. */
  propose(entry: Uint8Array): Outcome<void, unknown>
  readonly gate: Pick<ProposalGate, 'admits' | 'storedPartsOf' | 'unfinishedNoteOf'>
  isRemoved(id: DeviceId): boolean
  /** How long this device waits for other holders to propose these parcels, before it does so itself. */
  parcelDelayMs(carried: Carried): number
  /** Reports why the disk refuses edits; null: it accepts them again. */
  blocked(failure: TransientFailure | null): void
  /** The disk failed for good. */
  failed(error: unknown): void
  /** Nothing keeps the note open any more. */
  idle(open: OpenNote): void
}

/** An unanswered proposal is resent after this long. That is safe: a command is applied only once. */
export const resendMs = 2_000
/** Resending makes a slow link slower, so the timeout grows with the bytes in flight, up to a maximum. */
export const resendBytesPerMs = 32
export const resendMsMax = 20_000
/** Committed commands leave the outbox with the next keystroke's write. After a pause this long, they get a write of their own. */
export const typingPauseMs = 500

/** What is about to be proposed for a note, and the document that counts it as proposed. */
interface Prepared {
  readonly document: Document
  readonly commands: readonly NoteCommand[]
  /** Null: a command is too long. */
  entries(): readonly Uint8Array[] | null
}

export class Proposer {
  readonly scrubber: Scrubber
  readonly #ports: ProposerPorts
  /** Notes with commands pending. */
  readonly #pending = new Map<NoteId, OpenNote>()
  readonly #inFlight = new InFlight()
  /** Notes held back by the in-flight limits, in order. */
  readonly #waitingForRoom = new Set<NoteId>()
  readonly #encoder: CommandEncoder
  readonly #bundles: BundleEncoder
  /** A bundle of which only the first `count` parts are proposed. */
  #turn: { readonly noteId: NoteId; readonly series: string; readonly count: number } | null = null
  #mayPropose = false
  /** When a message to the leader was last reported lost. */
  #lostAt = Number.NEGATIVE_INFINITY
  #putAt = Number.NEGATIVE_INFINITY
  readonly #diskRetry: DiskRetry
  #isStopped = false

  constructor(ports: ProposerPorts) {
    this.#ports = ports
    this.scrubber = new Scrubber(ports.outbox)
    this.#encoder = new CommandEncoder(ports.offload, ports.failed)
    this.#bundles = new BundleEncoder(ports.offload, ports.failed)
    this.#diskRetry = new DiskRetry(ports.clock, (reason) => ports.blocked(reason))
  }

  /** The number of pending commands, and when the oldest was made. */
  get sizes(): { readonly commands: number; readonly oldest: string | null } {
    let commands = 0
    let oldest: string | null = null
    for (const { document } of this.#pending.values()) {
      commands += pendingEditCount(document.pending)
      const at = document.pending.commands[0]?.at ?? null
      if (at !== null && (oldest === null || at < oldest)) oldest = at
    }
    return { commands, oldest }
  }

  /** The disk refuses writes, and some of the note's pending commands are only in memory. */
  isUnsaved({ document, durable }: OpenNote): boolean {
    // Compare the commands only: marking them as sent does not make them unsaved.
    return this.#diskRetry.isFailing && document.pending.commands !== durable?.commands
  }

  /** Once the proposer is stopped, `saveAndSend` and `saveOnly` write nothing. */
  get isStopped(): boolean {
    return this.#isStopped
  }

  get pending(): Iterable<OpenNote> {
    return this.#pending.values()
  }

  get noteIds(): Iterable<NoteId> {
    return this.#pending.keys()
  }

  /**
   * Ends a burst of typing: marks the note's commands as sent, saves the queue, and proposes them after the fsync. Resolves when the
   * queue is durable. Rejects when the disk is full or broken; the queue then stays in memory for a retry.
   */
  saveAndSend(open: OpenNote): Promise<void> {
    open.cancelBurst?.()
    open.cancelBurst = null
    if (beginsBacklog(open.document)) this.#markBundle(open)
    open.document = markSent(open.document, undefined, this.#mayPropose)
    if (open.document.pending !== open.lastPut) open.savedAt = this.#ports.clock.now()
    return this.saveOnly(open)
  }

  /** Saves the queue but marks no further command as sent, so that the next keystrokes can still join the last one. */
  saveOnly(open: OpenNote): Promise<void> {
    const { noteId, pending } = open.document
    if (pending.commands.length > 0) this.#pending.set(noteId, open)
    else this.#removePending(noteId)
    if (pending === open.lastPut || this.#isStopped) return open.saving
    open.lastPut = pending
    this.#putAt = this.#ports.clock.now()
    open.saving = this.#put(open, pending)
    // The note was purged, perhaps before its creation was ever sent.
    if (pending.commands.length === 0 && open.document.note === null) this.scrubber.erase(noteId)
    return open.saving
  }

  /** Resolves when the current queue is durable, however long the disk is full. Rejects if the disk breaks or the proposer stops. */
  async whenDurable(open: OpenNote): Promise<void> {
    for (let { saving } = open; ; { saving } = open) {
      try {
        return await saving
      } catch (error) {
        if (!isTransient(error)) throw error
      }
      await this.#diskRetry.whenWritable()
      if (this.#isStopped) throw new Stopped()
      if (open.saving === saving) return // the note has nothing pending any more
    }
  }

  /** Call when commands may have left the note's queue, or were rebased. Saves the queue and proposes what is next. */
  onQueueChanged(open: OpenNote): void {
    // If nothing of ours was in flight, another device has made this progress, and keeps its turn with the parcels.
    if (!this.#inFlight.has(open.document.noteId)) open.yieldedAt = this.#ports.clock.now()
    if (open.document.proposedSeq === 0) this.#inFlight.remove(open.document.noteId)
    this.saveAndSend(open).catch(() => undefined) // #put has reported the error
    this.#propose(open)
  }

  /**
   * Proposing needs a leader, and a state that this device can trust. Call it for each new leader too: everything is then resent,
   * because proposals to the previous one may be lost.
   */
  setMayPropose(mayPropose: boolean): void {
    this.#mayPropose = mayPropose
    if (!mayPropose) return
    for (const open of this.#pending.values()) {
      open.yieldedAt = this.#ports.clock.now()
      this.#markBundle(open)
      this.saveAndSend(open).catch(() => undefined) // #put has reported the error
      this.#resend(open)
    }
    this.#proposeWaiting()
  }

  /** Proposes the note's first parcel again, but only after the other holders have had their turn. */
  yieldToOtherHolders(open: OpenNote): void {
    open.yieldedAt = this.#ports.clock.now()
    this.#resend(open)
  }

  /** Tries the commands that the gate has held back, without waiting for the next tick. */
  proposeHeld(): void {
    for (const open of this.#pending.values()) this.#propose(open)
  }

  /** Call after entries were applied. Proposes the next parts of a long bundle once the log has those before them. */
  continueBundle(): void {
    const turn = this.#turn
    const open = turn && this.#pending.get(turn.noteId)
    if (!turn || !open) return
    if (this.#ports.gate.storedPartsOf(open.document.client, turn.series) < turn.count) return
    this.#turn = null
    this.#resend(open)
  }

  /** Call when a message to the leader was lost. What is in flight is then resent after `resendMs`, however large it is. */
  onMessageLost(): void {
    this.#lostAt = this.#ports.clock.now()
  }

  /** Does the outbox's deferred work, retries failed writes, and resends the proposals that have timed out. */
  tick(): void {
    const now = this.#ports.clock.now()
    if (now - this.#putAt >= typingPauseMs) this.#ports.outbox.flushDeferred()
    if (!this.#isStopped) this.scrubber.tick(now)
    if (this.#diskRetry.isDue()) this.#saveAll()
    if (!this.#mayPropose) return
    const transferMs = Math.max(resendMs, this.#inFlight.bytes / resendBytesPerMs)
    const timeoutMs = Math.min(resendMsMax, transferMs)
    for (const open of this.#pending.values()) {
      const waitMs = open.proposedAt <= this.#lostAt ? resendMs : timeoutMs
      if (open.document.proposedSeq > 0 && now - open.proposedAt < waitMs) continue
      // The link may have been down unnoticed, while more versions were written.
      if ((open.document.proposedSeq > 0 || isHeldUp(open, now)) && this.#markBundle(open))
        this.saveAndSend(open).catch(() => undefined) // #put has reported the error
      this.#resend(open)
    }
    this.#proposeWaiting()
  }

  /** Stops proposing and saving. */
  stop(): void {
    this.#isStopped = true
    for (const open of this.#pending.values()) open.cancelBurst?.()
    this.#diskRetry.release()
  }

  async #put(open: OpenNote, pending: PendingNote): Promise<void> {
    try {
      await this.#ports.outbox.put(pending, open.document.baseChange)
    } catch (error) {
      this.#onDiskFailure(open, error)
      throw error
    }
    this.#onDiskSuccess()
    open.durable = pending
    if (isIdle(open)) this.#ports.idle(open)
    else this.#propose(open)
  }

  #onDiskFailure(open: OpenNote, error: unknown): void {
    if (!isTransient(error)) return this.#ports.failed(error)
    // Otherwise the retry would take the queue for written, and skip it.
    open.lastPut = open.durable ?? { ...open.lastPut, commands: [] }
    this.#diskRetry.recordFailure(error.failure)
  }

  /** A write has succeeded. If earlier ones failed, the other notes' queues are saved now too. */
  #onDiskSuccess(): void {
    if (!this.#diskRetry.isFailing) return
    this.#diskRetry.end()
    this.#saveAll()
    this.#diskRetry.release()
  }

  #saveAll(): void {
    for (const open of this.#pending.values()) {
      this.saveAndSend(open).catch(() => undefined) // #put has reported the error
    }
  }

  /** Returns whether the queue has changed, and must be saved. */
  #markBundle(open: OpenNote): boolean {
    const { document } = open
    if (this.#mayPropose) open.document = markBundle(document)
    if (open.document.pending === document.pending) return false
    open.bundledAt = this.#ports.clock.now()
    return true
  }

  #resend(open: OpenNote): void {
    this.#inFlight.remove(open.document.noteId)
    open.document = resend(open.document)
    this.#propose(open)
  }

  #proposeWaiting(): void {
    for (const id of this.#waitingForRoom) {
      if (!this.#inFlight.hasRoom) return
      this.#waitingForRoom.delete(id)
      const open = this.#pending.get(id)
      if (open !== undefined) this.#propose(open)
    }
  }

  /** Proposes the note's commands that are durable, marked as sent and not in flight. If it cannot yet, a later tick retries. */
  #propose(open: OpenNote): void {
    if (!this.#mayPropose || this.#isStopped || open.durable === null) return
    const { noteId, pending } = open.document
    const { clock, parcelDelayMs } = this.#ports
    if (pending.carried && clock.now() < open.yieldedAt + parcelDelayMs(pending.carried)) return
    if (!this.#inFlight.has(noteId) && !this.#inFlight.hasRoom) {
      this.#waitingForRoom.add(noteId)
      return
    }
    const retry = () => this.#propose(open)
    const prepared = this.#prepare(open.document, open.durable, retry)
    if (prepared === null) return
    if (!this.#ports.gate.admits(open.document, prepared.commands, retry)) {
      // Reserve the note's slot. If none were free after the gate's catch-up, the note would have to catch up again.
      this.#inFlight.add(noteId, 0)
      return
    }
    open.document = prepared.document
    open.proposedAt = this.#ports.clock.now()
    const entries = prepared.entries()
    if (entries === null || !entries.every((entry) => this.#ports.propose(entry).ok)) {
      open.document = resend(open.document) // the next tick tries again
      return
    }
    const bytes = entries.reduce((sum, entry) => sum + entry.length, 0)
    this.#inFlight.add(noteId, bytes)
  }

  /** Null: nothing can be proposed now. If that is because a thread is encoding it, `ready` is called afterwards. */
  #prepare(document: Document, durable: PendingNote, ready: () => void): Prepared | null {
    const { gate, isRemoved } = this.#ports
    const taken = takeBundle(document, durable, isRemoved)
    if (taken === 'waiting') return null
    if (taken === null) return this.#prepareSingly(document, durable, ready)
    const encoded = this.#bundles.encode(taken.bundle, document.client, ready)
    if (encoded === 'waiting') return null
    // The group will reject one of the first parcels. That is handled for a single one.
    if (encoded === null) return this.#prepareSingly(document, durable, ready)
    if (this.#isAnothersTurn(document) && takesTurns(encoded)) return null
    const { bundle } = taken
    const commands =
      bundle.kind === 'commands'
        ? bundle.commands
        : bundle.list.parcels.map(({ command }) => command)
    const entries = (): readonly Uint8Array[] => {
      const { series } = encoded
      const storedCount = gate.storedPartsOf(document.client, series)
      const next = nextEntries(encoded, storedCount)
      const count = storedCount + next.length
      if (count < encoded.entries.length) this.#turn = { noteId: document.noteId, series, count }
      return next
    }
    return { document: taken.document, commands, entries }
  }

  /** The log keeps one series of each device. Two long bundles that took turns would replace each other's parts forever. */
  #isAnothersTurn({ client, noteId }: Document): boolean {
    const unfinished = this.#ports.gate.unfinishedNoteOf(client)
    return unfinished !== undefined && unfinished !== noteId && this.#inFlight.has(unfinished)
  }

  #prepareSingly(before: Document, durable: PendingNote, ready: () => void): Prepared | null {
    const { document, commands } = takeProposals(before, durable, this.#ports.isRemoved)
    if (commands.length === 0) return null
    if (!commands.every((each) => this.#encoder.isReady(each, ready))) return null
    return { document, commands, entries: () => this.#entriesOf(commands) }
  }

  #entriesOf(commands: readonly NoteCommand[]): readonly Uint8Array[] | null {
    const all: Uint8Array[] = []
    for (const command of commands) {
      const entries = this.#encoder.entries(command)
      if (entries === null) return null
      all.push(...entries)
    }
    return all
  }

  #removePending(noteId: NoteId): void {
    this.#pending.delete(noteId)
    this.#waitingForRoom.delete(noteId)
    this.#inFlight.remove(noteId)
    this.#proposeWaiting()
  }
}

/** Whether a durable queue has waited as long as for an answer, without being proposed. Each bundle gets that time too, so typing cannot starve it. */
function isHeldUp(open: OpenNote, now: number): boolean {
  const since = Math.max(waitingSince(open) ?? now, open.bundledAt)
  return open.durable === open.document.pending && now - since >= resendMs
}
