import type { DeviceId, NoteId } from '../../basics/ids.ts'
import type { FieldMap } from './field-map.ts'
import type { Changes } from './splice.ts'

/** One applied change of a note's text, as the ring of recent ones remembers it. */
export interface AppliedChange {
  /** The revision that it made: base + 1. */
  readonly rev: number
  /** Log position. */
  readonly index: number
  readonly term: number
  readonly client: DeviceId
  readonly seq: number
  /** Its author's wall clock, ISO 8601 UTC. */
  readonly at: string
  readonly changes: Changes
  /** The removed text, concatenated, so that the change can be inverted. */
  readonly removed: string
}

/** A client's last applied command on this note, and its result. */
export interface LastSeq {
  readonly seq: number
  /** The command's `at`. It lets the client distinguish two commands that used the same seq. */
  readonly at: string
  readonly rev: number
  readonly index: number
}

/**
 * Records a merge for the user to review: an offline edit and a committed edit changed the same line. The text contains both, and
 * the open review blocks no editing.
 */
export interface TextConflictRecord {
  readonly kind: 'text'
  /** The revision that the merged change made. */
  readonly rev: number
  readonly index: number
  readonly client: DeviceId
  readonly at: string
  /** The revision that the edit was made at. */
  readonly base: number
  /** The edit as it was made, on the text at `base`; null when it is too long to be shown beside the other. */
  readonly changes: Changes | null
  /** First and last revision that it was mapped over. */
  readonly over: readonly [number, number]
}

/** Records a title that was overwritten by a device that had not seen it. A note keeps only the newest such record. */
interface TitleConflictRecord {
  readonly kind: 'title'
  /** The note's revision at that time; a title does not raise it. */
  readonly rev: number
  readonly index: number
  readonly client: DeviceId
  readonly at: string
  /** The overwritten title. */
  readonly lost: string
}

export type ConflictRecord = TextConflictRecord | TitleConflictRecord

/**
 * A note as every member holds it after applying the same log. Immutable: apply returns a new one, which is what makes
 * a snapshot free of locks. Times are the proposers' wall clocks, shown and never compared.
 */
export interface Note {
  readonly id: NoteId
  /** Counts the changes of the text: 1 after the creation. Metadata does not raise it. */
  readonly rev: number
  /** Log index of the last command that changed anything here: what the durability badge is computed from. */
  readonly index: number
  /** Null: the title shown is derived from the text. */
  readonly title: string | null
  readonly body: string
  /** Sorted by code unit, without repeats. */
  readonly tags: readonly string[]
  readonly fields: FieldMap
  readonly trashed: boolean
  /** Absent: the whole history is kept. */
  readonly historyStart?: HistoryStart
  /** ISO 8601 UTC with milliseconds. */
  readonly createdAt: string
  readonly updatedAt: string
  /** Where an imported file came from; its BOM is kept here, out of the text. */
  readonly origin: Origin | null
  readonly seqs: Readonly<Record<DeviceId, LastSeq>>
  /** The newest changes, oldest first, without a gap up to `rev`; at most `recentChangesMax` with `recentLengthMax` of text. */
  readonly recent: readonly AppliedChange[]
  /** Merges that nobody has reviewed yet, oldest first; at most `conflictRecordsMax` with `conflictRecordsLengthMax` of changes. */
  readonly conflicts: readonly ConflictRecord[]
  /** SHA-256 (hex) chained over every command that changed this note, so that history fetched from anyone can be verified. */
  readonly chain: string
}

/** The start of the history after a `note.forget`. */
export interface HistoryStart {
  /** The first version that is kept: 2 or later. */
  readonly rev: number
  /** SHA-256 (hex) of that revision's text in UTF-8. It verifies the start of a history, because the chain covers only changes. */
  readonly text: string
}

export interface Origin {
  /** Relative path with `/`, as in the imported folder or zip. */
  readonly path: string
  readonly bom: boolean
  readonly imported: ImportState
}

/** The file's state at its last import, so that the next import applies only later changes. */
export interface ImportState {
  /** Name of the imported folder or zip; "" if there was none. */
  readonly source: string
  /** SHA-256 (hex) of the file's text, in UTF-8. */
  readonly text: string
  /** The note revision from which the file's text can be rebuilt. */
  readonly rev: number
  /** The changes from the text at `rev` to the file's text. Absent: the texts are equal. Null: too long to keep. */
  readonly changes?: Changes | null
}

/** The tombstone of a purged note. It keeps late commands from recreating the note. */
export interface Purged {
  readonly id: NoteId
  /** Log index of the purge, and whose command it was. */
  readonly index: number
  readonly client: DeviceId
  readonly seq: number
  /** From format 4 on: the note's last seqs. They tell a device that returns by snapshot which of its edits the note had. */
  readonly seqs?: Note['seqs']
  /** From format 4 on: the note's field `rescued`, if it had one. It names edits, and holds none of their text. */
  readonly rescued?: string
}

/** A long command whose parts have not all arrived. At most one per client. */
export interface Series {
  readonly client: DeviceId
  readonly noteId: NoteId
  readonly seq: number
  readonly series: string
  readonly of: number
  /** The parts received so far, in order. */
  readonly parts: readonly Uint8Array[]
}
