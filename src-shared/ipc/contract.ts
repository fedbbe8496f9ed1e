/**
 * The types of the data and events that a device and its windows exchange. The calls are listed in calls.ts.
 *
 * Over 300 lines, because it holds only declarations, which are easier to read in one place.
 */

import type { DeviceId, NoteId } from '../base/ids.ts'
import type { Text, Translatable } from '../i18n/fields.ts'
import type { Message } from '../i18n/message.ts'
import type { MaxVoters } from '../members/member.ts'
import type { Cursor } from '../notes/editing/cursors.ts'
import type { TextStep } from '../notes/editing/document.ts'
import type { FieldValues } from '../notes/fields.ts'
import type { BackupStatus, MirrorStatus } from './backup-calls.ts'
import type { CodePageGuess, ImportFormat, ReportLine } from './imports.ts'
import type { LinksChanged } from './links.ts'

// ---- notes -------------------------------------------------------------------------------------------------------

export interface NoteSummary extends FieldValues {
  readonly id: NoteId
  readonly title: string
  readonly titleDerived: boolean
  /** The first words after the title line, one line, at most 160 characters. */
  readonly preview: string
  readonly rev: number
  /** Log index of the last command on this note; 0 while it exists only in this device's outbox. */
  readonly index: number
  readonly tags: readonly string[]
  /** The `#tags` in the text. Absent if there are none, or until the link index has read the note. */
  readonly inlineTags?: readonly string[]
  readonly trashed: boolean
  readonly createdAt: string
  readonly updatedAt: string
  /** Commands of this note that this device still holds in its outbox. */
  readonly pending: number
  /** Number of unreviewed merges. */
  readonly reviews: number
  readonly durability: Durability
}

/** A list row that may have been saved before the last restart, so its durability is unknown. */
export type FirstRow = Omit<NoteSummary, 'durability'>

export interface Durability {
  /** `unsaved`: this device cannot write to its disk, and the last change is in memory only. */
  readonly state: 'unsaved' | 'saved' | 'safe' | 'all'
  /** Members that durably hold the last change, and the bytes of all files that the note shows; unknown is null. */
  readonly holders: number | null
  readonly members: number
  /** How many members hold the note's files. Present only if more members hold the text. */
  readonly filesOn?: number
}

/** An open note. `version` is the device's local step counter, which windows synchronise on; it is not the revision. */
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
}

export interface NewNote extends Partial<FieldValues> {
  /** Chosen by a window, so that asking again after a lost answer makes no second note. */
  readonly id?: NoteId
  readonly title?: string
  readonly body?: string
  readonly tags?: readonly string[]
  /** Original dates of a note that was written elsewhere. ISO 8601 UTC. */
  readonly createdAt?: string
  readonly updatedAt?: string
}

export interface NoteEdit extends Partial<FieldValues> {
  readonly id: NoteId
  /** Null removes the explicit title, so that the title is derived again. */
  readonly title?: string | null
  readonly tags?: TagsEdit
}

/** A delta, because sending the whole list would undo concurrent tag edits of other devices. */
export interface TagsEdit {
  readonly add: readonly string[]
  readonly remove: readonly string[]
}

/** A revision of a note's text, and who made it. */
export interface NoteVersion {
  readonly rev: number
  readonly index: number
  readonly term: number
  readonly deviceId: DeviceId
  /** Given if the version was brought along from another group, whose devices are no members here. */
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
    })
  | (Reviewable & {
      readonly kind: 'title'
      readonly lost: string
      readonly title: string | null
    })

export interface SearchHit {
  readonly id: NoteId
  /** One line of context for matches that the title does not show; "" if the title shows them all. */
  readonly excerpt: string
}

/** More than a device has notes, so that a window can ask for every hit. */
export const searchLimitMax = 1_000_000

export interface SearchResult {
  /** Title matches first. */
  readonly hits: readonly SearchHit[]
  /** All matches in the searched scope, including those beyond the limit. */
  readonly total: number
  /** Matches outside the scope. The trash is searched only when it is the scope. */
  readonly elsewhere: number
  /** False: the search stopped at its limit or ran out of time, so the counts are lower bounds. */
  readonly isComplete: boolean
}

export interface ImportReport {
  /** Number of created or changed notes. */
  readonly imported: number
  readonly unchanged: number
  readonly refused: readonly ReportLine[]
  /** What was imported, but not quite as it was. */
  readonly warnings?: readonly ReportLine[]
  /** These four are absent from the reports on single batches of files. `id` is for undo. */
  readonly id?: string
  readonly formats?: readonly ImportFormat[]
  readonly codePage?: CodePageGuess | null
  readonly isCancelled?: boolean
  /** File paths, by result. */
  readonly files: {
    readonly created: readonly string[]
    readonly changed: readonly string[]
    readonly unchanged: readonly string[]
    /** Pictures and attachments, new ones and those that were here already. */
    readonly attached: readonly string[]
    /** Notes from the other app's trash. They are not counted in `imported`. */
    readonly trashed?: readonly string[]
  }
}

/** Identifies an import, which may span several calls. */
export interface ImportRun {
  readonly run: string
  /** Name of the folder or zip; "" for single files. */
  readonly source: string
}

// ---- files -------------------------------------------------------------------------------------------------------

/** A picture or an attachment, and which devices hold it. */
export interface FileInfo {
  /** The import source, if any, and the path in it. This is the file's address in the local API. */
  readonly path: string
  /** SHA-256 of its bytes, hex. */
  readonly hash: string
  readonly size: number
  /** Media type, detected from the bytes. */
  readonly type: string
  readonly isTrashed: boolean
  /** Its bytes are on this device. */
  readonly isHere: boolean
  /** `holders` of the `members` have reported that they hold the bytes; `on` lists their names. */
  readonly holders: number
  readonly members: number
  readonly on: readonly string[]
  /** Only if no holder is known: the device on which the file was added. */
  readonly addedOn?: string
}

/** A file and the notes that link to it, including trashed notes. */
export interface ListedFile extends FileInfo {
  readonly notes: readonly NoteId[]
}

/** The data needed to link to a file that was just added. */
export interface AddedFile {
  /** Escaped for use as a Markdown link target. */
  readonly link: string
  readonly name: string
  readonly type: string
}

// ---- the group ---------------------------------------------------------------------------------------------------

export type DeviceRole =
  | 'leader'
  | 'follower'
  | 'candidate'
  | 'precandidate'
  | 'learner'
  | 'removed'

export interface MemberStatus {
  readonly id: DeviceId
  readonly name: string
  readonly role: 'voter' | 'learner'
  readonly online: boolean | null
  /** Highest log index that the member durably holds; null if unknown. */
  readonly matchIndex: number | null
  /** Notes it holds completely, of `notes.total`; null when unknown. */
  readonly holds: number | null
  readonly isLeader: boolean
  readonly isSelf: boolean
  readonly removed: boolean
  /** The member announces itself on the network but cannot be reached, as behind a firewall. */
  readonly isApart?: boolean
  readonly addresses: readonly string[]
  /** When this device last heard from the member, ISO 8601 UTC; null if not since startup. */
  readonly lastSeen: string | null
}

export interface Voting extends Translatable<'sentence'> {
  /** Maximum number of voters. */
  readonly most: MaxVoters
  /** Tells the user which devices vote and why; null if the group is so small that all vote. */
  readonly sentence: string | null
}

export interface Status
  extends Translatable<'trouble' | 'caution' | 'loss' | 'upgrade' | 'sentence'> {
  readonly device: { readonly id: DeviceId; readonly name: string; readonly role: DeviceRole }
  readonly cluster: {
    readonly id: string
    readonly term: number
    readonly leaderId: DeviceId | null
    readonly commitIndex: number
    readonly appliedIndex: number
  }
  readonly members: readonly MemberStatus[]
  readonly voting: Voting
  readonly notes: { readonly total: number }
  readonly outbox: { readonly pending: number; readonly oldest: string | null }
  /** Tells the user why this device acknowledges no writes; null if it works normally. */
  readonly trouble: string | null
  /** A warning about this machine, shown until the user dismisses it. */
  readonly caution: string | null
  /** Tells the user about local edits that could not be read at startup; null if none were lost, or once dismissed. */
  readonly loss: string | null
  /** Tells the user that the directory of an earlier release was converted; absent once dismissed, or paired again. */
  readonly upgrade?: string
  /** Notes that stayed although this device deleted them permanently, until the user dismisses them. Absent: none. */
  readonly keptNotes?: readonly KeptNote[]
  readonly sentence: string
  readonly steady: DisplayStatus
  readonly version: string
  /** Technical details (log size, addresses, paths), in display order. */
  readonly details: readonly { readonly label: string; readonly value: string }[]
  readonly diagnostics: Diagnostics
  readonly backup?: BackupStatus
  readonly mirror?: MirrorStatus | null
}

/** A status for display that ignores changes younger than a second. The rest of `Status` is instantaneous. */
export interface DisplayStatus extends Translatable<'sentence'> {
  readonly sentence: string
  /** Edits have waited on this device alone for a second. */
  readonly isWaiting: boolean
  /** Members that hold every note. */
  readonly whole: readonly DeviceId[]
}

/** The state of this device's storage. Counts are log entries, commands and notes; indexes are log indexes. */
export interface Diagnostics {
  /** Of the log, the outbox or the note files. `busy`: another program holds a file. `failed`: no retry before a restart. */
  readonly disk: 'fine' | 'full' | 'read-only' | 'busy' | 'failed'
  readonly log: { readonly first: number; readonly last: number; readonly entries: number }
  /** The next snapshot is due when `entriesSince` reaches `entriesMax`; sooner for long entries, later during an import. */
  readonly snapshot: {
    readonly index: number
    readonly entriesSince: number
    readonly entriesMax: number
  }
  /** The note files are written in the background and are complete up to `index`. */
  readonly store: {
    readonly index: number
    readonly behind: number
    readonly waiting: number
    /** Why they cannot be written now, for the user. Edits are saved all the same. */
    readonly failure?: string
    readonly failureI18n?: Message
  }
  readonly outbox: { readonly commands: number; readonly oldest: string | null }
  readonly stateHash: {
    readonly index: number
    readonly hash: string
    /** The last comparison with other devices in this run; null: none yet. */
    readonly compared: {
      readonly at: string
      readonly index: number
      readonly verdict: 'agreed' | 'confirmed' | 'outvoted' | 'disputed'
      readonly with: readonly string[]
    } | null
  }
}

/** The result of one diagnostic check, worded for the user. */
export interface Finding extends Translatable<'what' | 'detail'> {
  readonly what: string
  readonly state: 'good' | 'warn' | 'bad'
  readonly detail: string
}

export interface DoctorReport {
  /** ISO 8601 UTC. */
  readonly at: string
  readonly findings: readonly Finding[]
}

/** The result of trying a member at an address that the user typed. */
export interface Reached extends Translatable<'detail'> {
  readonly detail: string
}

export interface Nearby {
  readonly ref: string
  readonly name: string
  readonly address: string
  readonly state: 'waiting' | 'other'
}

export interface PairingState extends Translatable<'detail'> {
  readonly state:
    | 'closed'
    | 'waiting'
    | 'asking'
    | 'joining'
    | 'joined'
    | 'burnt'
    | 'expired'
    | 'failed'
  /** This device is a member and shows the code for a new device. In state `asking` the user must accept or reject. */
  readonly isHost?: true
  readonly code: string | null
  readonly expiresAt: string | null
  readonly address: string | null
  /** Other addresses of this device, best first. */
  readonly otherAddresses?: readonly string[]
  /** The shell command that opens the firewall, if one is known to be active on this machine. */
  readonly opening?: string
  /** What happened last, in plain words. */
  readonly detail: string | null
  /** Null if no transfer is running or nothing has arrived yet. */
  readonly progress: JoiningProgress | null
}

/** The snapshot comes first and is counted in bytes. The log entries after it are counted in changes. */
export interface JoiningProgress {
  readonly unit: 'bytes' | 'changes'
  readonly done: number
  readonly total: number
}

export type { CallError } from './call.ts'

// ---- presence ----------------------------------------------------------------------------------------------------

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

export interface Consequences {
  readonly allowed: boolean
  /** Sentences for the user, in order: the effect, the data that no other device holds, the reason for a refusal. */
  readonly lines: readonly string[]
  readonly linesI18n?: readonly Text[]
}

/** An irreversible action. The user must type `confirm` first. */
export interface DestructiveAction extends Consequences {
  readonly confirm: string
}

export interface Unsent {
  readonly id: NoteId
  readonly title: string
  /** Number of edits that only this device holds. */
  readonly pending: number
  readonly updatedAt: string
}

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
} as const satisfies Record<EventName, true>

/** A note that another device had changed when this one deleted it permanently. Title and place are as of then. */
export interface KeptNote {
  readonly id: NoteId
  readonly title: string
  readonly trashed: boolean
}
