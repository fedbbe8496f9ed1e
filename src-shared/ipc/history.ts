/** A note's versions, and the merges that wait for a review. */
import type { DeviceId } from '../base/ids.ts'

/** A revision of a note's text, and who made it. */
export interface NoteVersion {
  readonly rev: number
  readonly index: number
  readonly term: number
  readonly deviceId: DeviceId
  /** Given if the version was migrated from another group, whose devices are no members here. */
  readonly deviceName?: string
  /** Its author's wall clock. */
  readonly at: string
  /** How much shorter it made the text, in UTF-16 units; 0 when it did not. */
  readonly shrank: number
}

export interface HistoryPage {
  /** Newest first. */
  readonly versions: readonly NoteVersion[]
  /** Null: this was the last page. */
  readonly cursor: string | null
  /** False: some versions are still only on other devices. */
  readonly isComplete: boolean
  readonly kept: RetainedHistory
}

/** What every device keeps of a note's versions. */
export interface RetainedHistory {
  /** The oldest kept revision. */
  readonly from: number
  /** The time of that revision; null if this device does not know it. */
  readonly at: string | null
  readonly policy: 'everything' | 'since'
}

export interface VersionWithText extends NoteVersion {
  readonly text: string
}

/** One conflict in a merge. `before` and `after` are the surrounding text on the same lines. */
export interface ReviewConflict {
  readonly mine: string
  readonly theirs: string
  readonly now: string
  readonly before: string
  readonly after: string
}

/** The user's choice for one conflict; `both` keeps the merged text. */
export type ConflictChoice = 'mine' | 'theirs' | 'both' | { readonly text: string }

interface Reviewable {
  /** The id for `notes/resolve`: the revision, or "title". */
  readonly id: string
  /** The revision that the merge made. */
  readonly rev: number
  /** The device whose edit was merged into the committed text: the "mine" side. */
  readonly deviceId: DeviceId
  readonly at: string
}

/** A text or title that two devices edited while they were disconnected. */
export type Review =
  | (Reviewable & {
      readonly kind: 'text'
      /** The revision that the edit was made at. */
      readonly base: number
      /** First and last revision that it was merged with. */
      readonly over: readonly [number, number]
      readonly others: readonly DeviceId[]
      /** Null: this device cannot show the two edits side by side. The text contains both. */
      readonly places: readonly ReviewConflict[] | null
      /** Another app's save, which may be stale, removed words. The text lacks them, and `theirs` has them. */
      readonly isRemoval?: true
    })
  | (Reviewable & {
      readonly kind: 'title'
      readonly lost: string
      readonly title: string | null
    })
