/** All notes as they were at a position in the log, and what has changed since. */
import type { NoteId } from '../basics/ids.ts'
import type { CallError } from '../i18n/fields.ts'
import type { FieldName } from '../notes/fields.ts'
import type { NameChange } from '../notes/replicated/renaming.ts'
import type { NoteSummary } from './contract.ts'

export interface Moment {
  /** A position in the log; 0: before every change. */
  readonly index: number
  /** When the last change up to there was made, by its author's clock; null: there is none. */
  readonly at: string | null
}

/**
 * `missing`: this device lacks the note's history. `deleted`: that version was deleted permanently. In both cases the note may
 * not even have existed. `partial`: its text is known, but its title, tags or fields were deleted with older versions.
 */
export const historyMarks = ['missing', 'deleted', 'partial'] as const
export type HistoryMark = (typeof historyMarks)[number]

export function isUnknown(mark: HistoryMark | undefined): mark is 'missing' | 'deleted' {
  return mark === 'missing' || mark === 'deleted'
}

/** With `missing`: why no device's history has that moment. */
export interface MissingCause {
  /** The note was on a device that had not been paired or had not synced yet. */
  readonly arrivedLater?: true
  /** The canvas or view spec was not a note yet. If it existed, it was an attachment. */
  readonly wasAttachment?: true
}

export function missingCauseOf({ arrivedLater, wasAttachment }: MissingCause): MissingCause {
  return { ...(arrivedLater && { arrivedLater }), ...(wasAttachment && { wasAttachment }) }
}

export interface PastSummary extends NoteSummary, MissingCause {
  /** Absent: all of it is known. Otherwise today's values stand for those that are not. */
  readonly history?: HistoryMark
}

/** What can happen to a note, the weightiest first. `changed`: anything else, or something unknown. */
export const actionKinds = [
  'imported',
  'trashed',
  'created',
  'restored',
  'renamed',
  'moved',
  'archived',
  'edited',
  'tagged',
  'changed',
] as const
export type ActionKind = (typeof actionKinds)[number]

export interface BurstAction extends Pick<Burst, 'notes' | 'firstNote'> {
  readonly kind: ActionKind
}

/** A note that went to Trash because it was merged into another. */
export interface NoteMerge {
  readonly id: NoteId
  readonly into: NoteId
}

/** Changes that follow each other without a pause. */
export interface Burst {
  /** The position just before it. */
  readonly before: number
  readonly from: string
  readonly to: string
  readonly notes: number
  /** One of them. */
  readonly firstNote: NoteId
  /** Each note counts once, under the weightiest thing that happened to it. What `merges` explains is left out. */
  readonly actions: readonly BurstAction[]
  /** Of notebooks and tags. */
  readonly renames: readonly NameChange[]
  readonly merges: readonly NoteMerge[]
}

export type RestoreScope =
  | { readonly kind: 'all' }
  | { readonly kind: 'notebook'; readonly notebook: string }
  | { readonly kind: 'note'; readonly id: NoteId }

export type Aspect = 'text' | 'title' | 'tags' | FieldName

export interface PastChange extends MissingCause {
  readonly id: NoteId
  /** As it was, if that is known. */
  readonly title: string
  /** What has happened since. A note that was `added` or `recovered` from Trash goes there; an unknown one stays as it is. */
  readonly kind: 'edited' | 'trashed' | 'added' | 'recovered' | 'missing' | 'deleted'
  /** Present if the note was `trashed` by a merge: the title of the note that has its text. */
  readonly mergedInto?: string
  /** What restoring sets back. */
  readonly aspects: readonly Aspect[]
  /** Present if the note has come into the notebook that is restored, and only leaves it again. */
  readonly onlyMovesTo?: string | null
  /** It has text that no majority has yet, and that no moment shows. */
  readonly isWaiting: boolean
}

export interface PastFileChange {
  /** Today's. */
  readonly path: string
  /** What has happened since. `gone`: it was deleted permanently. `content-gone`: it was replaced, and the former content was. */
  readonly kind: 'deleted' | 'replaced' | 'gone' | 'content-gone'
}

export function isGoneForGood({ kind }: PastFileChange): boolean {
  return kind === 'gone' || kind === 'content-gone'
}

export interface Restored {
  /** Names the restoration for its undo. */
  readonly undo: string
  readonly restored: number
  /** The attachments that came back. */
  readonly files: number
  /** Notes and attachments. */
  readonly failed: number
  /** Why the first of them failed. */
  readonly error: CallError | null
}
