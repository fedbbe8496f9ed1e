/** Backups and the mirror. */

import { z } from 'zod'
import type { CallError } from '../i18n/fields.ts'
import { encodingOffer, reportLines } from './imports.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  type Public,
  string,
  stringOrNull,
  translation,
} from './public-schema.ts'

export const backupFields = {
  /** The backup's own folder. */
  path: string,
  /** ISO 8601 UTC. */
  createdAt: string,
  /** The name of the device that made it. */
  device: string,
  /** The group that it was made in; empty if the backup is unreadable. */
  clusterId: string,
  /** How many notes are outside the trash, and how many in it. */
  notes: int,
  trashed: int,
  files: int,
  /** The canvases and view specs outside the trash that are not among `files`. Absent for a backup of 0.6.0 or earlier. */
  dataNotes: int.optional(),
  /** Attachments whose bytes the device did not have. */
  missingFiles: int,
  /** Notes that the device could not read. */
  missingNotes: int,
  /** The last trial restore succeeded. */
  verified: boolean,
  isEncrypted: boolean,
  /** This device lacks the key, so the backup needs its passphrase or the recovery code. `device` is then empty, and the counts are 0. */
  isLocked: boolean,
}
export const backupInfo = namedObject('Backup', () => backupFields)
export type BackupInfo = Public<typeof backupInfo>

const backupSecrets = ['recovery-code', 'collection-passphrase', 'backup-passphrase'] as const
export type BackupSecret = (typeof backupSecrets)[number]

export type DeletedBackups = Public<typeof deletedBackups>
export const deletedBackups = object(() => ({
  /** Their paths. */
  deleted: z.array(string),
  /** How many plain backups in this device’s set were not deleted. */
  kept: int,
}))

export type BackupStatus = Public<typeof backupStatus>
export const backupStatus = namedObject('BackupStatus', () => ({
  /** Where the daily backup goes; null: there is none. */
  folder: stringOrNull,
  /** Where the last backup went, daily or not. */
  lastFolder: stringOrNull,
  isRunning: boolean,
  /** When the last verified backup was made. */
  verifiedAt: stringOrNull,
  /** Why the last attempt failed; null: it succeeded. */
  error: stringOrNull,
  errorI18n: translation,
  /** Present if it failed because this device’s backups are missing from this folder. */
  missingIn: string.optional(),
  isOverdue: boolean,
  /** Present if the last verified backup lacks attachments: how many. */
  missingFiles: int.optional(),
  /** New backups are encrypted. */
  isEncrypted: boolean,
  /** Each of these opens the next backup. */
  opensWith: z.array(z.enum(backupSecrets)),
  /** Says so if older ones are not. */
  warning: stringOrNull,
  warningI18n: translation,
  /** Present while older backups cannot be cleaned up. Quire keeps trying. */
  cleanupError: string.optional(),
  cleanupErrorI18n: translation,
}))

/** `note` is an id, and `attachment` a path in Quire. It has one of the two. */
export type DeletedFile = Public<typeof deletedFile>
const deletedFile = object(() => ({
  path: string,
  note: string.optional(),
  attachment: string.optional(),
}))

export type MirrorStatus = Public<typeof mirrorStatus>
export const mirrorStatus = namedObject('MirrorStatus', () => ({
  folder: string,
  isUpToDate: boolean,
  /** Why the folder cannot be updated now. Quire keeps trying. */
  error: stringOrNull,
  errorI18n: translation,
  /** Present while a device of another group mirrors the folder too. */
  warning: string.optional(),
  warningI18n: translation,
  /** The first files that could not be read or written. */
  skipped: reportLines,
  /** The number of notes that the folder's changes would create or rewrite, while the mirror waits for that to be confirmed. */
  unconfirmed: int.optional(),
  /** Present while a file needs an encoding, and once one is chosen. */
  encoding: encodingOffer.optional(),
  /** The first files that were deleted in the folder and written again, until the user has decided about them. Absent: none. */
  deleted: z.array(deletedFile).optional(),
}))

export type BackedUpNote = Public<typeof backedUpNote>
export const backedUpNote = object(() => ({
  id: string,
  title: string,
  updatedAt: string,
  trashed: boolean,
  /** For a canvas or a view spec, whose title is its file name. */
  dataKind: z.enum(['canvas', 'base']).optional(),
}))

/**
 * What was lost to damage. edits: those not yet synced. details: all but the text of a note. `name` is a title or an attachment's
 * path.
 */
export type MissingPart = Public<typeof missingPart>
const missingPart = object(() => ({
  kind: z.enum(['note', 'edits', 'details', 'history', 'attachment']),
  name: string,
  id: string.optional(),
}))

export type BackupContents = Public<typeof backupContents>
export const backupContents = object(() => ({
  /** Newest first. */
  notes: z.array(backedUpNote),
  isDamaged: boolean,
  missing: z.array(missingPart),
  /** The backup to try instead of a damaged one. */
  older: backupInfo.nullable(),
}))

/**
 * What a restore of single notes does not bring, although it is not damaged. not-backed-up: an attachment whose bytes the backup’s device
 * lacked. not-linked: one that no note shows, if all notes were chosen. history-too-large: the versions of a note.
 */
export type LeftOutPart = Public<typeof leftOutPart>
const leftOutPart = object(() => ({
  reason: z.enum(['not-backed-up', 'not-linked', 'history-too-large']),
  name: string,
}))

export type Restored = Public<typeof restoredNotes>
export const restoredNotes = object(() => ({
  /** `id` is new if the note had been deleted permanently. */
  restored: z.array(z.object({ from: string, id: string })),
  missing: z.array(missingPart),
  leftOut: z.array(leftOutPart),
}))

export interface RestoreError extends CallError {
  /** What a partial restore would leave out. Null: it would fail too. */
  readonly missing?: readonly MissingPart[] | null
  readonly older?: BackupInfo | null
}
