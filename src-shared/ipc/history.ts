/** A note's versions, and the merges that wait for a review. */

import { z } from 'zod'
import type { Translatable } from '../i18n/fields.ts'
import { dataKindSchema } from './note-schemas.ts'
import { int, object, type Public, string, stringOrNull, strings } from './public-schema.ts'

export const versionFields = () => ({
  rev: int,
  index: int,
  term: int,
  deviceId: string,
  /** Given if the version was brought from another group, whose devices are no members here. */
  deviceName: string.optional(),
  /** Its author's wall clock. */
  at: string,
  /** Only on request: no majority has it yet. Its `index` and `term` are 0, and a merge may change its `rev` and its text. */
  pending: z.literal(true).optional(),
})
export const noteVersion = object(versionFields)

/** A revision of a note's text, and who made it. */
export interface NoteVersion extends Public<typeof noteVersion> {
  /** How much shorter it made the text, in UTF-16 units; 0 when it did not. */
  readonly shrank: number
  /** Only in a list of versions. Absent for the note's creation. */
  readonly extent?: EditExtent
  /** Only in a list of versions: this is the file that the note was imported from. */
  readonly isImported?: true
  /** Only in a list of versions: the titles given while this was the newest version, oldest first. */
  readonly renames?: readonly Rename[]
  /** Only on a phone, which has the text but not the edit that made it. `at` is the note's creation, and `deviceId` is empty. */
  readonly isUndated?: true
}

/** A title is not part of the text, so a rename makes no version. */
interface Rename {
  readonly index: number
  readonly at: string
  /** Null: the note's own title was removed. */
  readonly title: string | null
}

/** The range of the earlier text from an edit's first change to its last, and how much it changed. In UTF-16 units. */
export interface EditExtent {
  readonly from: number
  readonly to: number
  readonly added: number
  readonly removed: number
  /** The longest unchanged stretch between two of its changes. */
  readonly gap: number
  /** The length of the earlier text. */
  readonly length: number
}

export interface HistoryPage extends Translatable<'loss'> {
  /** Newest first. */
  readonly versions: readonly NoteVersion[]
  /** Null: this was the last page. */
  readonly cursor: string | null
  /** False: this device lacks some versions. */
  readonly isComplete: boolean
  /** Present if no other device has them either. It names the backups. */
  readonly loss?: string
  readonly kept: RetainedHistory
}

/** What every device keeps of a note's versions. */
export type RetainedHistory = Public<typeof retainedHistory>
export const retainedHistory = object(() => ({
  /** The oldest kept revision. */
  from: int,
  /** The time of that revision; null if this device does not know it. */
  at: stringOrNull,
  policy: z.enum(['everything', 'since']),
}))

/** What a note still holds beside its versions after "Delete older versions". */
export type HistoryRemains = Public<typeof historyRemains>
export const historyRemains = object(() => ({
  /** Each with its notebook. */
  formerNames: strings,
  /** The path of the file that the note was imported from. */
  importedFrom: stringOrNull,
}))

/** What "Delete older versions" on the current version would do beside deleting versions. */
export interface ForgetPreview extends Pick<HistoryRemains, 'importedFrom'> {
  /** There is a former name, an earlier title or a part of an imported file to erase. */
  readonly hasRecords: boolean
  readonly erasedNames: readonly string[]
  /** The former names that stay, because a link needs them. */
  readonly neededNames: readonly string[]
  /** The titles of the notes that link here, if a name is erased. Their older versions may have it in a link. */
  readonly linkers: readonly string[]
}

export interface VersionWithText extends NoteVersion {
  readonly text: string
  /** Identifies the text. Given if pending versions were asked for. */
  readonly hash?: string
}

/** What restoring a version would write. */
export interface RestorePreview {
  /** The version's text, with its links spelled for the targets that they had. */
  readonly text: string
  /** One of them opens something else all the same, as when its target is in Trash. */
  readonly hasMissingLinks: boolean
}

/** What undoing an old change would do. */
export interface RevertPreview {
  /** The revisions that were asked for. */
  readonly from: number
  readonly to: number
  /** Today's text, with pending edits. */
  readonly current: string
  readonly text: string
  /** Later edits changed the same passages. They stay, so some of the old change may stay too, or stand beside the older text. */
  readonly isOverlapping: boolean
  /** That of the version `to`. Given if pending versions were asked for. */
  readonly hash?: string
}

/** Where some parts of a selection came from. */
export interface TextOrigin {
  /**
   * `added`: typed or pasted in `version`. `created`, `imported`: part of the first version. `older`: part of `version`, the oldest
   * that is kept. `unavailable`: older than what this device has of the history. `pending`: not safe yet, and
   * pending versions were not asked for.
   */
  readonly kind: 'added' | 'created' | 'imported' | 'older' | 'unavailable' | 'pending'
  /** It is pending, and another device may have written it. */
  readonly isCarried?: true
  /** Of edits that follow each other closely, the last. */
  readonly version: NoteVersion | null
  /** The version that last moved or restored the text; null if none did. */
  readonly placed: NoteVersion | null
  /** Relative to the selection, in order. */
  readonly spans: readonly { readonly from: number; readonly to: number }[]
}

/** A note that held the words at `rev` and has them no longer. `at` and the device are those of that version. */
export type DeletedMatch = Public<typeof deletedMatch>
export const deletedMatch = object(() => ({
  noteId: string,
  dataKind: dataKindSchema,
  rev: int,
  at: string,
  deviceId: string,
  deviceName: string.optional(),
  pending: z.literal(true).optional(),
  excerpt: string,
  /** The next version, which deleted the words; null if that is not known here, or is pending and was not asked for. */
  deleted: noteVersion.nullable(),
}))

export interface DeletedSearchProgress {
  readonly query: string
  readonly state: 'running' | 'done' | 'canceled'
  /** In notes. */
  readonly searched: number
  readonly total: number
  /** The latest deletion first. */
  readonly matches: readonly DeletedMatch[]
  /** The search ended at its limit of matches. */
  readonly hasMore: boolean
  /** False: some versions are only on devices that cannot be reached. */
  readonly isComplete: boolean
}

/** What some devices wrote in a conflict. */
const conflictVersion = object(() => ({
  /** For the choice `{ version }`. */
  id: string,
  deviceIds: strings,
  text: string,
  /** What replaces `now` if this version is chosen. Absent if it equals `text`. */
  keeping: string.optional(),
}))

/** One conflict in a merge. `before` and `after` are the surrounding text on the same lines. */
export type ReviewConflict = Public<typeof conflict>
const conflict = object(() => ({
  mine: string,
  theirs: string,
  now: string,
  before: string,
  after: string,
  /** The text before both edits. Absent for a removal, where `theirs` is that text. */
  original: string.optional(),
  /** What replaces `now` if that side is chosen: its version, with undisputed and later edits. Absent if it equals `mine` or `theirs`. */
  keepingMine: string.optional(),
  keepingTheirs: string.optional(),
  /** The range of `now` in the note's text with this device's pending edits, in UTF-16 units. In a canvas, that of its node or edge. */
  from: int,
  to: int,
  /** Oldest first. Given if `mine` by `deviceId` and `theirs` by `others` do not tell all, as after several merges. */
  versions: z.array(conflictVersion).optional(),
  /** Its other passages, if those of another conflict lie in between. A choice leaves only one of them and `now`. */
  elsewhere: z.array(object(() => ({ now: string, from: int, to: int }))).optional(),
}))

/** Where a conflict stands, without its sides. The fields are those of `ReviewConflict`. */
export type ConflictExcerpt = Public<typeof conflictExcerpt>
export const conflictExcerpt = object(() => ({
  now: string,
  before: string,
  after: string,
  from: int,
  to: int,
}))

/** The user's choice for one conflict; `both` keeps the merged text. */
export type ConflictChoice = SideChoice | { readonly version: string }
export type SideChoice = 'mine' | 'theirs' | 'both' | { readonly text: string }

/** The note's text just before and after a choice, for its undo. */
export interface ChoiceEdit {
  readonly before: string
  readonly after: string
}

const merge = {
  /** The id for `notes/resolve`: the revision, or "title". */
  id: string,
  /** The revision that the merge made. */
  rev: int,
  /** The device whose edit was merged into the committed text: the "mine" side. */
  deviceId: string,
  /** When that edit was written, by its author's clock. The time of the merge is not recorded. */
  at: string,
}

/** A text or title that two devices edited while they were disconnected. */
export type Review = Public<typeof mergeReview>
export const mergeReview = z.union([
  object(() => ({
    ...merge,
    kind: z.literal('text'),
    /** The revision that the edit was made at. */
    base: int,
    /** First and last revision that it was merged with. */
    over: z.tuple([int, int]),
    others: strings,
    /** When the newest of those revisions was written; absent if this device does not know. The merge came after it. */
    othersAt: string.optional(),
    /** Null: this device cannot show the two edits side by side. The text contains both. */
    places: z.array(conflict).nullable(),
    /** Another app's save, which may be stale, removed words. The text lacks them, and `theirs` has them. */
    isRemoval: z.literal(true).optional(),
    /** Such a save brought deleted words back. The text has them, and `theirs` lacks them. */
    isReturn: z.literal(true).optional(),
    /** It stands for the conflicts that newer ones have displaced, from `rev` on. Only the history has their versions. */
    isDisplaced: z.literal(true).optional(),
  })),
  object(() => ({
    ...merge,
    kind: z.literal('title'),
    lost: string,
    /** The device that gave the lost title; absent if this device does not know. */
    lostDeviceId: string.optional(),
    title: stringOrNull,
  })),
])
