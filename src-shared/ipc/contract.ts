/** The notes, presence and events that a device and its windows exchange. */

import type { z } from 'zod'
import type { DeviceId, NoteId } from '../basics/ids.ts'
import type { PairingState } from './devices.ts'
import type { LockStatus } from './encryption.ts'
import type { FileHit } from './files.ts'
import type { GuestStatus } from './guest.ts'
import type { LinksChanged } from './links.ts'
import type { newNote, noteEdit, summaryFields } from './note-schemas.ts'
import type { Public } from './public-schema.ts'
import type { Status } from './status.ts'
import type { Cursor, StepConflict, TextStep } from './steps.ts'

export interface NoteSummary extends Public<z.ZodObject<ReturnType<typeof summaryFields>>> {
  /** The first words after the title line, or else the properties; one line, at most 160 characters. */
  readonly preview: string
  /** Log index of the last command on this note; 0 while it exists only in this device's outbox. */
  readonly index: number
  /** The `#tags` in the text. Absent if there are none, or until the link index has read the note. */
  readonly inlineTags?: readonly string[]
  /** Present if the note came from a file, whose name goes before its first line as the derived title. */
  readonly hasFileName?: true
  /** Commands of this note that this device still holds in its outbox. */
  readonly pending: number
  /** Number of unreviewed merges; at least 1 with `hasCarriedConflicts`. */
  readonly reviews: number
  /** Present if edits that no majority has yet are in conflict. That cannot be reviewed until they are committed. */
  readonly hasCarriedConflicts?: true
}

/** A window loads the list in parts of this many notes, each of which takes a few milliseconds. */
export const summariesPerRequestMax = 500

/** A list row that is shown before the whole list, without its durability. */
export type FirstRow = Omit<NoteSummary, 'durability'>

export type Durability = NoteSummary['durability']

/** An open note. `version` is the device's local step counter, which windows synchronize on; it is not the revision. */
export interface OpenedNote {
  readonly summary: NoteSummary
  /** Changes with each run of the main process. Versions from different epochs are not comparable. */
  readonly epoch: string
  readonly version: number
  readonly text: string
}

export interface StepBatch {
  readonly id: NoteId
  readonly version: number
  readonly steps: readonly TextStep[]
  /** Only in a push. */
  readonly conflict?: StepConflict | undefined
  /** Only in a push: the steps bring back a part of an older version. */
  readonly isRestoration?: boolean | undefined
}

export type NewNote = Public<typeof newNote>
export type NoteEdit = Public<typeof noteEdit>
export type TagsEdit = NonNullable<NoteEdit['tags']>

export interface SearchHit {
  readonly id: NoteId
  /** One line of context for matches that the title does not show; "" if the title shows them all. */
  readonly excerpt: string
  /** The linked PDFs that have words of the query. */
  readonly files?: readonly FileHit[]
  /** Without them the note is no hit. `excerpt` is then that of the first. */
  readonly isOnlyInFiles?: true
}

/** A note that has only some of the words. */
export interface PartialHit extends SearchHit {
  /** As they were typed. */
  readonly missing: readonly string[]
}

/** More than a device has notes, so that a window can ask for every hit. */
export const searchLimitMax = 1_000_000

/** `best`: by score. `relevance`: title matches first, then the newest. Dates run from the newest, titles from A. */
export const searchSorts = ['best', 'relevance', 'edited', 'created', 'title'] as const
export type SearchSort = (typeof searchSorts)[number]

export interface SearchResult {
  /** In the order that was asked for. Those that only a PDF matches come last. */
  readonly hits: readonly SearchHit[]
  /** All matches in the searched scope, including those beyond the limit. */
  readonly total: number
  /** Matches outside the scope. The trash is searched only when it is the scope. */
  readonly elsewhere: number
  /** False: the search stopped at its limit or ran out of time, so the counts are lower bounds. */
  readonly isComplete: boolean
  /** PDFs that meet the query, and that no note links to. */
  readonly unlinkedFiles?: readonly FileHit[]
  /** How many PDFs were left out, because they have not arrived or been read yet. */
  readonly unreadFiles?: number
  /** How many PDFs could not be read, or only in part. */
  readonly unsearchableFiles?: number
  /** With `forms`: what to mark, as the sources of regular expressions with the flags `iu`. */
  readonly patterns?: readonly string[]
  /** With `partial`, if nothing was found: the notes with most of the rare words. They are not counted. */
  readonly partialHits?: readonly PartialHit[]
}

/** A note that another device has open. */
export interface Present {
  readonly id: DeviceId
  readonly name: string
  readonly note: NoteId
  /** Known for notes that are open here, in the device's text at `version`. */
  readonly cursors: readonly Cursor[]
  readonly version: number | null
}

export interface Presence {
  /** False: this device neither sends nor shows presence. */
  readonly on: boolean
  readonly present: readonly Present[]
}

/** Up to this many notes are deleted without confirmation. More need confirmation, and are restored together. */
export const bulkConfirmMin = 20

/** Events pushed to a window. Subscribe before fetching the state, so that no change is missed. */
export interface Events {
  status: Status
  /** Summaries that changed since the last event, and purged notes. */
  notes: { readonly changed: readonly NoteSummary[]; readonly gone: readonly NoteId[] }
  /** Steps of an open note, including the window's own. */
  note: StepBatch
  pairing: PairingState
  presence: Presence
  /** Files arrived, were removed or were named. A window that shows files must fetch them again. */
  files: null
  links: LinksChanged
  /** The activity log has changed. */
  activity: null
  /** What `phones/get` responds with has changed. */
  phones: null
  /** What `drafts/list` responds with has changed. After erasing, a window drops its own drafts too, or only the `discarded` one. */
  drafts: { readonly isErased: boolean; readonly discarded?: string }
  /** While the device is locked, a window gets no other event. */
  lock: LockStatus
  /** Only on a phone. */
  guest: GuestStatus
}

export type EventName = keyof Events

/** Identifies the calling window or page. Open notes are tracked per window. */
export type WindowId = string

export const eventNames = {
  status: true,
  notes: true,
  note: true,
  pairing: true,
  presence: true,
  files: true,
  links: true,
  activity: true,
  phones: true,
  drafts: true,
  lock: true,
  guest: true,
} as const satisfies Record<EventName, true>
