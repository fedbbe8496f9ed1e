/**
 * A note as its device edits it: the committed text plus the pending commands. Pure: every function takes a document and returns
 * the next one. opening.ts creates documents, window-steps.ts and metadata-edits.ts add the user's edits, sending.ts selects commands
 * to propose, and advance.ts and rejected-commands.ts handle the group's results.
 *
 * The caller must guarantee:
 *
 * [D1] Every new `pending` object is written to the outbox. Only commands that `takeProposals` returns for a durable record
 *      are proposed.
 * [D2] Every applied note is passed to `advance`, a purge to `rescuePurged`, and rejections of local commands to `handleResult`.
 * [D3] `version` never repeats for a note: each opening starts above every version that a window may remember.
 *
 * The functions guarantee:
 *
 * [D4] `text` is `pending.baseText` with the pending commands applied; `pending.baseText` is the text at rev `pending.base`.
 * [D5] A sent command keeps its seq and is only mapped, until it is applied.
 * [D6] The steps turn every text that a window was shown into the next.
 */
import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { TextStep } from '../../../src-shared/ipc/steps.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import type { EditMethod } from '../../../src-shared/rebasing/decision.ts'
import { outlineOfQueue } from './long-queues.ts'
import type { Replay } from './parcels/parcel.ts'
import type { BaseChange, PendingNote } from './pending.ts'
import { nextSeq } from './queue.ts'
import { type Rewrite, rewritesIn } from './rewrites/records.ts'
import { type ShownNote, withPendingCommands } from './shown-note.ts'
import type { OpenVersion } from './versions.ts'

export interface Document {
  readonly noteId: NoteId
  /** This device. */
  readonly client: DeviceId
  /** The applied note. Null until its creation is applied, or replayed after a restart. */
  readonly note: Note | null
  readonly pending: PendingNote
  /** The last change of `pending.baseText`, for the outbox; null: it is unknown. */
  readonly baseChange: BaseChange | null
  /** Pending commands up to this seq are merged by words, not mapped by characters: offline edits, and see `requireMerge`. 0: none. */
  readonly offlineUpTo: number
  /** Set while a program's edit may be among the pending commands. After a restart, they all count as offline edits. */
  readonly pendingMethod?: EditMethod | undefined
  /** Null: the next edit starts a new version, as after opening. */
  readonly openVersion: OpenVersion | null
  /** What the screen shows. */
  readonly text: string
  /** Counts the steps. Windows synchronize on it. */
  readonly version: number
  /** The newest steps, oldest first, up to `version`; at most `stepsMax` with `stepsLengthMax` of text. */
  readonly steps: readonly TextStep[]
  /** Up to this seq the commands were proposed in their present form; 0: none was. */
  readonly proposedSeq: number
  /**
   * Several commands may be in flight. False until the first command since the document was opened is confirmed, because only that shows
   * our seqs to be right. False again from a bundle until it is confirmed.
   */
  readonly mayPipeline: boolean
  /** The result of merging the note's parcels. Absent if it has none. */
  readonly replay?: Replay
}

/** The value of `offlineUpTo` when no pending command was made offline. Seqs start at 1. */
export const noneOffline = 0

/** How many steps a window may lag behind before it has to open the note again. */
export const stepsMax = 1024
/** Limit on the text in `steps`, in UTF-16 units. The newest update is always kept. */
export const stepsLengthMax = 4 * 1024 * 1024
/** Limit on sent but unconfirmed commands per note. */
export const inFlightMax = 4

export interface EditError {
  readonly kind: 'refused'
  /** Worded for the user. */
  readonly reason: string
}

/** Appends steps for the windows, raises the version, and drops the oldest steps beyond the limits. Does not change `text`. */
export function withSteps(document: Document, steps: readonly TextStep[]): Document {
  if (steps.length === 0) return document
  const all = [...document.steps, ...steps]
  let from = all.length - 1
  let length = weight(all[from] as TextStep)
  while (from > 0 && all.length - from < stepsMax) {
    length += weight(all[from - 1] as TextStep)
    if (length > stepsLengthMax) break
    from--
  }
  return { ...document, steps: all.slice(from), version: document.version + steps.length }
}

function weight({ changes }: TextStep): number {
  return weightOf(changes) - changes.length
}

/** The header of the next command. */
export function nextHeader(document: Document): {
  readonly noteId: NoteId
  readonly client: DeviceId
  readonly seq: number
} {
  const { noteId, client, note, pending } = document
  return { noteId, client, seq: nextSeq(pending, note?.seqs[client]?.seq ?? 0) }
}

export function shownNoteOf(document: Document): ShownNote | null {
  return withPendingCommands(document.note, document.pending, document.text)
}

export function dataKindOfDocument(document: Document): DataKind | null {
  return dataKindOf((document.note ?? shownNoteOf(document))?.fields)
}

export function rewritesOf({ note, pending }: Document): readonly Rewrite[] {
  return rewritesIn(note?.fields, outlineOfQueue(pending.commands))
}

/** The note was purged, locally or by the group, and accepts no more edits. */
export function isPurged(document: Document): boolean {
  const { note, pending } = document
  return isPurging(document) || (note === null && pending.commands.length === 0)
}

export function isPurging(document: Document): boolean {
  return outlineOfQueue(document.pending.commands).some(({ kind }) => kind === 'note.purge')
}

export function reject(reason: string): { readonly ok: false; readonly error: EditError } {
  return fail({ kind: 'refused', reason })
}

/**
 * Makes the pending edits merge with concurrent changes like offline edits, even while the device is online. Use it for an edit that
 * sets a whole value: mapping by characters would mix two values, or repeat a key.
 */
export function requireMerge(document: Document): Document {
  return { ...document, offlineUpTo: document.pending.commands.at(-1)?.seq ?? document.offlineUpTo }
}
