import type { DeviceId, NoteId } from '../../basics/ids.ts'
import type { FieldMap, FieldSetting, MergeRule } from './field-map.ts'
import type { Origin } from './note.ts'
import type { Changes } from './splice.ts'

/** The header of a note command. `seq` counts from 1 per (client, note), across all kinds. `at` is never used for ordering. */
interface CommandHeader {
  readonly noteId: NoteId
  readonly client: DeviceId
  readonly seq: number
  /** ISO 8601 UTC. */
  readonly at: string
  /**
   * A log index: of the note's last command that the author of a purge saw, or else of the last rename that the author knew. It is
   * kept in the outbox and travels beside the command (`inFormat2`), so it is in no tuple and no chain.
   */
  readonly seen?: number
  /** Only in the outbox: the command is a move of a rename, and holds while the note has this notebook or tag. */
  readonly replaces?: string
  /** Only in the outbox: the id of a rename whose entry of format 2 makes this move unnecessary. */
  readonly renameId?: string
}

export interface CreateNote extends CommandHeader {
  readonly kind: 'note.create'
  readonly title: string | null
  readonly body: string
  readonly tags: readonly string[]
  readonly fields: FieldMap
  readonly origin: Origin | null
  /** Original dates of a note that was written elsewhere; default: `at`. ISO 8601 UTC. */
  readonly createdAt?: string
  readonly updatedAt?: string
}

/** The note's file was imported again. */
interface SetOrigin extends CommandHeader {
  readonly kind: 'note.origin'
  readonly origin: Origin
}

/** The original form of a change that was merged with conflicting changes. See `TextConflictRecord` for the fields. */
export interface MergedFrom {
  readonly base: number
  readonly changes: Changes | null
  readonly over: readonly [number, number]
}

/** `mine` is the later, merged edit; `theirs` is the edit committed first. `both` and `done` keep the text. */
export type ReviewChoice = 'mine' | 'theirs' | 'both' | 'done'

/** Ends the review of a conflict record. */
export interface Resolution {
  /** Identifies the conflict: the log index of the command that made it. The outbox and backups store this property's name. */
  readonly receipt: number
  readonly as: ReviewChoice
}

/** Compare-and-set: applied only when `base` is the note's rev. */
export interface ChangeNote extends CommandHeader {
  readonly kind: 'note.change'
  readonly base: number
  readonly changes: Changes
  /** The conflict that the merge of this change has met. The outbox and backups store this property's name. */
  readonly receipt?: MergedFrom
  /** Makes the text change and the end of the review atomic. */
  readonly resolves?: Resolution
}

export interface SetTitle extends CommandHeader {
  readonly kind: 'note.title'
  readonly title: string | null
  /** The title that the author saw. If the note has another title by then, that one is saved in a conflict record. */
  readonly before: string | null
}

/** Ends a review without a text change. For a title conflict, `theirs` restores the overwritten title. */
export interface ResolveConflict extends CommandHeader, Resolution {
  readonly kind: 'note.resolve'
}

/** Sets any field, including fields that only newer app versions know. */
export interface SetField extends CommandHeader, FieldSetting {
  readonly kind: 'note.set'
  readonly merge: MergeRule
}

/** Sets the original dates of a note that was written elsewhere. An absent date is unchanged. ISO 8601 UTC. */
export interface DateNote extends CommandHeader {
  readonly kind: 'note.dates'
  readonly createdAt?: string
  readonly updatedAt?: string
}

/** Tags are added and removed, never replaced: two devices that tag at once keep both tags. */
export interface EditTags extends CommandHeader {
  readonly kind: 'note.tags'
  readonly add: readonly string[]
  readonly remove: readonly string[]
}

interface TrashNote extends CommandHeader {
  readonly kind: 'note.trash'
}

interface RestoreNote extends CommandHeader {
  readonly kind: 'note.restore'
}

export interface PurgeNote extends CommandHeader {
  readonly kind: 'note.purge'
  /** Only in the outbox: the chain of the note that the author saw. */
  readonly chain?: string
  /** Only in the outbox: how many parcels of other devices the author saw, and are not applied yet. */
  readonly covers?: number
}

/** Every device deletes the revisions before `before`. `text` is the hash of the text at that revision, from the proposer. */
export interface ForgetHistory extends CommandHeader {
  readonly kind: 'note.forget'
  readonly before: number
  readonly text: string
}

export type NoteCommand =
  | CreateNote
  | ChangeNote
  | SetTitle
  | SetField
  | SetOrigin
  | DateNote
  | EditTags
  | ResolveConflict
  | ForgetHistory
  | TrashNote
  | RestoreNote
  | PurgeNote

/** The same on every member. Only `applied` consumes the command's seq. */
export type Result =
  | { readonly kind: 'applied'; readonly rev: number; readonly index: number }
  | { readonly kind: 'duplicate'; readonly rev: number; readonly index: number }
  /** `base` is not the note's rev: map over what came between and propose again. */
  | { readonly kind: 'stale'; readonly rev: number }
  /** A command before this one never arrived. */
  | { readonly kind: 'gap'; readonly expected: number }
  | { readonly kind: 'invalid'; readonly reason: string }
  /** The client is tombstoned. */
  | { readonly kind: 'removed' }
  /** The note was purged, or never created. */
  | { readonly kind: 'no-note' }
