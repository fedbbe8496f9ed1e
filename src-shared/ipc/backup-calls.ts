/** The responses of the window's calls for backups and the mirror. */
import type { NoteId } from '../base/ids.ts'
import type { Translatable } from '../i18n/fields.ts'
import type { CallError } from './call.ts'
import type { ReportLine } from './imports.ts'

export interface BackupInfo {
  /** The backup's own folder. */
  readonly path: string
  /** ISO 8601 UTC. */
  readonly createdAt: string
  /** The name of the device that made it. */
  readonly device: string
  /** The group that it was made in; empty if the backup is unreadable. */
  readonly clusterId: string
  /** How many notes are outside the trash, and how many in it. */
  readonly notes: number
  readonly trashed: number
  readonly files: number
  /** Attachments whose bytes the device did not have. */
  readonly missingFiles: number
  /** Notes that the device could not read. */
  readonly missingNotes: number
  /** The last trial restore succeeded. */
  readonly verified: boolean
  readonly isEncrypted: boolean
  /** This device lacks the key, so the backup needs its passphrase. `device` is then empty, and the counts are 0. */
  readonly isLocked: boolean
}

export interface BackupStatus extends Translatable<'error' | 'warning'> {
  /** Where the daily backup goes; null: there is none. */
  readonly folder: string | null
  /** Where the last backup went, daily or not. */
  readonly lastFolder: string | null
  readonly isRunning: boolean
  /** When the last verified backup was made. */
  readonly verifiedAt: string | null
  /** Why the last attempt failed; null: it succeeded. */
  readonly error: string | null
  readonly isOverdue: boolean
  /** New backups are encrypted. */
  readonly isEncrypted: boolean
  /** Says so if older ones are not. */
  readonly warning: string | null
}

export interface MirrorStatus extends Translatable<'error'> {
  readonly folder: string
  readonly isUpToDate: boolean
  /** Why the folder cannot be updated now. Quire keeps trying. */
  readonly error: string | null
  /** The first files that could not be read or written. */
  readonly skipped: readonly ReportLine[]
  /** The number of notes that the folder's changes would create or rewrite, while the mirror waits for that to be confirmed. */
  readonly unconfirmed?: number
}

export interface BackedUpNote {
  readonly id: NoteId
  readonly title: string
  readonly updatedAt: string
  readonly trashed: boolean
}

/** `id` is new if the note had been deleted permanently. */
export interface RestoredNote {
  readonly from: NoteId
  readonly id: NoteId
}

/** What damage has cost. edits: those not yet synced. details: all but the text of a note. `name` is a title or an attachment's path. */
export interface MissingPart {
  readonly kind: 'note' | 'edits' | 'details' | 'history' | 'attachment'
  readonly name: string
  readonly id?: NoteId
}

export interface BackupContents {
  /** Newest first. */
  readonly notes: readonly BackedUpNote[]
  readonly isDamaged: boolean
  readonly missing: readonly MissingPart[]
  /** The backup to try instead of a damaged one. */
  readonly older: BackupInfo | null
}

export interface Restored {
  readonly restored: readonly RestoredNote[]
  readonly missing: readonly MissingPart[]
}

export interface RestoreError extends CallError {
  /** What a partial restore would leave out. Null: it would fail too. */
  readonly missing?: readonly MissingPart[] | null
  readonly older?: BackupInfo | null
}
