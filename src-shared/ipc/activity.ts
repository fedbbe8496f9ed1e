/** The activity log: what happened on this device and in its group, as kinds and ids. */

import type { DeviceId, NoteId } from '../basics/ids.ts'
import type { AssistantConnection } from './assistants.ts'

/** The log keeps this many events, and drops the oldest. */
export const activityEventsMax = 1_000
/** An event names this many notes, and counts the others. */
export const activityNotesMax = 50
export const activityPageSize = 100

/** Kinds whose `count` is the number of different notes. */
const noteKinds = [
  'arrived',
  'arrived-directly',
  'merged',
  'conflict',
  'trashed',
  'deleted',
  'versions-deleted',
  'notes-restored',
  'assistant',
  'replaced',
  'kept-both',
  'revived',
  'link-changed',
] as const

/** A change of an attachment that was made without a majority, and no longer fitted when there was one. */
const droppedKinds = [
  'file-not-renamed',
  'file-not-trashed',
  'file-not-restored',
  'file-name-taken',
] as const

const problemKinds = [
  'backup-failed',
  'trouble',
  'edits-lost',
  'mirror-failed',
  'mirror-skipped',
  'older-copy',
  ...droppedKinds,
] as const

/** Stored and public: only ever added to. */
export const activityKinds = [
  ...noteKinds,
  ...problemKinds,
  'attachments',
  'online',
  'offline',
  'added',
  'removed',
  'voter',
  'non-voter',
  'joined',
  'recovered',
  'restored',
  'backup',
  'trouble-ended',
  'mirror-resumed',
] as const

/** Why something failed. Never an error's own text, which may name a note or its file. */
export const activityReasons = [
  'full',
  'read-only',
  'busy',
  'halted',
  'outdated',
  'clone',
  'forgetful',
  'differs',
  'disputed',
  'note-files',
  'unavailable',
  'key',
  'git',
  'unconfirmed',
  'other',
  'name-taken',
  'file-changed',
  'file-deleted',
] as const

export type ActivityKind = (typeof activityKinds)[number]
export type NoteKind = (typeof noteKinds)[number]
export type ActivityReason = (typeof activityReasons)[number]

/** One line of the log. It stands for a run of similar occurrences from `since` to `at`. */
export interface ActivityEvent {
  /** Stays the same while the run grows. */
  readonly id: number
  readonly kind: ActivityKind
  /** ISO 8601 UTC, by this device's clock. */
  readonly since: string
  readonly at: string
  readonly device: DeviceId | null
  readonly reason: ActivityReason | null
  /** Of notes, of attachments, or else of occurrences. */
  readonly count: number
  /** The first `activityNotesMax`. */
  readonly notes: readonly NoteId[]
  /** Only for the kinds `assistant` and `replaced`. */
  readonly assistant?: AssistantConnection
  /** Only for the `droppedKinds`, while the attachment exists. It is looked up when the log is listed. */
  readonly path?: string
  /** Only for the kind `link-changed`, while one of the notes has the link: its path as it is written. It is looked up likewise. */
  readonly link?: string
}

export interface ActivityPage<Event = ActivityEvent> {
  /** Newest first. */
  readonly events: readonly Event[]
  readonly total: number
}

export function isNoteKind(kind: ActivityKind): kind is NoteKind {
  return (noteKinds as readonly string[]).includes(kind)
}

export function isProblem(kind: ActivityKind): boolean {
  return kind === 'link-changed' || (problemKinds as readonly string[]).includes(kind)
}
