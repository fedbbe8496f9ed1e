/** The window's calls for backups and the mirror, and their responses. */
import { z } from 'zod'
import { isNoteId, type NoteId } from '../base/ids.ts'
import type { Translatable } from '../i18n/fields.ts'
import { call } from './call.ts'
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
  /** The last trial restore succeeded. */
  readonly verified: boolean
}

export interface BackupStatus extends Translatable<'error'> {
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
}

export interface MirrorStatus extends Translatable<'error'> {
  readonly folder: string
  readonly isUpToDate: boolean
  /** Why the folder cannot be updated now. Quire keeps trying. */
  readonly error: string | null
  /** The first files that could not be read or written. */
  readonly skipped: readonly ReportLine[]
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

export const folderPathLengthMax = 4096
export const restoredNotesMax = 100_000

export const folderPath = z.string().min(1).max(folderPathLengthMax)
export const oneBackup = z.strictObject({ path: folderPath })
export const backupSchedule = z.strictObject({ folder: folderPath.nullable() })
export const notesToRestore = z.strictObject({
  path: folderPath,
  ids: z.array(z.string().refine(isNoteId, '32 hexadecimal digits')).min(1).max(restoredNotesMax),
})

export const backupCalls = {
  /** Newest first: the backups in `folder`, or with null in all folders that this device has used. */
  'backups/list': call(backupSchedule).returns<readonly BackupInfo[]>(),
  'backups/create': call(z.strictObject({ folder: folderPath })).tries<BackupInfo>(),
  'backups/schedule': call(backupSchedule).tries<BackupStatus>(),
  'backups/verify': call(oneBackup).tries<BackupInfo>(),
  'backups/notes': call(oneBackup).tries<readonly BackedUpNote[]>(),
  'backups/restore': call(notesToRestore).tries<readonly RestoredNote[]>(),
  'mirror/choose': call(backupSchedule).tries<MirrorStatus | null>(),
} as const
