/**
 * What the device keeps in memory for a note that is being edited: its document, how far its pending commands are saved and
 * proposed, and who waits for them. A seq is a command's number among one device's commands on the note.
 */
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import type { AppliedChange, Note } from '../../../../src-shared/notes/replicated/note.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { DateWatch } from '../../../logic/edits/later-date.ts'
import type { Stamp } from '../../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'

/** A caller that waits for its pending commands to be applied. */
export interface Waiter {
  /** Seq of its last command. `renumberWaiters` updates it if that command gets a higher seq, but not for a lower one. */
  seq: number
  settle(outcome: WriteOutcome): void
}

export type WriteOutcome =
  | { readonly kind: 'applied'; readonly rev: number; readonly index: number }
  /** Another device purged the note; any pending text went into a new note. */
  | { readonly kind: 'gone' }
  | { readonly kind: 'refused'; readonly reason: string }
  /** This device is not a member any more. */
  | { readonly kind: 'removed' }

/** A note that a window has open, or that has pending commands. */
export interface OpenNote {
  document: Document
  readonly windows: Set<WindowId>
  readonly waiters: Set<Waiter>
  /** The newest state of the queue that is known to be on disk; null: none yet. Only its commands may be proposed. */
  durable: PendingNote | null
  /** The state of the queue that was last passed to `Outbox.put`. Its write may still be running. */
  lastPut: PendingNote
  /** Resolves when `lastPut` is durable; rejects if the write fails. */
  saving: Promise<void>
  /** Monotonic times of the last `Proposer.saveAndSend` and the last proposal. */
  savedAt: number
  proposedAt: number
  /** When versions were last added to its bundle. */
  bundledAt: number
  /** When the pending commands up to each seq were made; ascending in seq and time. */
  editTimes: readonly EditTime[]
  /** While a long merge, a read of the history or a wait for more versions runs, the applied changes wait here. Null: none does. */
  deferredChanges: readonly AppliedChange[] | null
  /**
   * What was applied since the document last caught up. `stamps` identify the commands, and are collected only while the note has
   * parcels. `note` is the result of the last one. `hasHistory`: the stamps include those from the note's history.
   */
  applied: { stamps: Stamp[]; note: Note | null; hasHistory: boolean }
  /** Set from the first command that is applied beside pending ones, until none is left. */
  dateWatch: DateWatch | null
  /** The monotonic time from which this device waits for other holders to propose the note's parcels. Progress restarts it. */
  yieldedAt: number
  /** The monotonic time of a window's last edit, and the version that it made. */
  lastKeystroke: { readonly at: number; readonly version: number } | null
  /** Set while keystrokes are being batched; cancels the batch's timer without saving. */
  cancelBurst: (() => void) | null
}

interface EditTime {
  readonly seq: number
  readonly at: number
}

/**
 * After a power cut the group may know seqs that the outbox has lost (see `markSent`). The pending commands then get higher
 * seqs, and their waiters must follow.
 */
export function renumberWaiters({ document, waiters }: OpenNote, before: PendingNote): void {
  const { commands } = document.pending
  const first = commands[0]
  const last = commands.at(-1)
  const was = before.commands.findLast(({ at, kind }) => at === last?.at && kind === last.kind)
  if (first === undefined || last === undefined || was === undefined) return
  const shift = last.seq - was.seq
  if (shift <= 0) return
  for (const waiter of waiters) if (waiter.seq >= first.seq - shift) waiter.seq += shift
}

/** Monotonic time of the oldest pending command, if any. */
export function waitingSince({ document, editTimes }: OpenNote): number | null {
  if (document.pending.commands.length === 0) return null
  if (document.pending.carried !== undefined) return Number.NEGATIVE_INFINITY
  return editTimes[0]?.at ?? Number.NEGATIVE_INFINITY
}

/** Whether the note can be closed. */
export function isIdle({ document, windows, waiters, cancelBurst }: OpenNote): boolean {
  const isEmpty = document.pending.commands.length === 0
  return isEmpty && windows.size === 0 && waiters.size === 0 && cancelBurst === null
}

export function newOpenNote(document: Document, durable: PendingNote | null): OpenNote {
  return {
    document,
    windows: new Set(),
    waiters: new Set(),
    durable,
    lastPut: durable ?? document.pending,
    saving: Promise.resolve(),
    savedAt: Number.NEGATIVE_INFINITY,
    proposedAt: 0,
    bundledAt: Number.NEGATIVE_INFINITY,
    editTimes: [],
    deferredChanges: null,
    lastKeystroke: null,
    applied: noneApplied(),
    dateWatch: null,
    yieldedAt: Number.NEGATIVE_INFINITY,
    cancelBurst: null,
  }
}

/** The document of a purged note, with the newest state of the note that this device has seen. */
export function beforePurge({ document, applied }: OpenNote): Document {
  const { note } = applied
  const isNewer =
    note !== null && (document.note === null || touchedAt(note) > touchedAt(document.note))
  return isNewer ? { ...document, note } : document
}

export function noneApplied(): OpenNote['applied'] {
  return { stamps: [], note: null, hasHistory: false }
}

/** Records the time of newly queued commands. */
export function recordEditTime(open: OpenNote, now: number): void {
  const first = open.document.pending.commands[0]?.seq ?? Number.POSITIVE_INFINITY
  const last = lastSeqOf(open.document)
  const editTimes = open.editTimes.filter(({ seq }) => seq >= first)
  if (last > (editTimes.at(-1)?.seq ?? 0)) editTimes.push({ seq: last, at: now })
  open.editTimes = editTimes
}

export function lastSeqOf({ pending }: Document): number {
  return pending.commands.at(-1)?.seq ?? 0
}

/** The seq that a write waits for. With parcels, seqs may still change, so it waits until nothing is pending. */
export function awaitedSeqOf(document: Document): number {
  return document.pending.carried === undefined ? lastSeqOf(document) : Number.POSITIVE_INFINITY
}

/** Settles the waiters whose commands are applied. */
export function settleAppliedWaiters({ waiters, document }: OpenNote): void {
  const { note, client, pending } = document
  if (waiters.size === 0 || note === null) return
  const last = note.seqs[client]
  for (const waiter of [...waiters]) {
    const isApplied = last !== undefined && last.seq >= waiter.seq
    if (!isApplied && pending.commands.length > 0) continue
    waiters.delete(waiter)
    const { rev, index } = last ?? note
    waiter.settle({ kind: 'applied', rev, index })
  }
}

/** Settles the waiters that wait for `fromSeq` or a later command. */
export function settleWaiters({ waiters }: OpenNote, outcome: WriteOutcome, fromSeq = 0): void {
  const settled = [...waiters].filter(({ seq }) => seq >= fromSeq)
  for (const waiter of settled) waiters.delete(waiter)
  for (const waiter of settled) waiter.settle(outcome)
}
