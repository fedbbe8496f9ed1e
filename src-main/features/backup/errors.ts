import {
  causeOf,
  listOf,
  quoteName,
  sentences,
  type Text,
  TextError,
  userError,
} from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { describeMissing } from '../../../src-shared/ipc/backup-missing.ts'
import type { MissingPart } from '../../../src-shared/ipc/backups.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { isOutOfSpace } from '../../storage/host/system-error.ts'

/** A backup that cannot be made or read. The message is for the user. */
export class BackupError extends TextError {
  override readonly name = 'BackupError'
}

export const newerBackup = message(
  'backup.newer',
  'This backup was made by a newer version of Quire. Update Quire to open it.',
)

export function checksumError(part: Text): BackupError {
  return new BackupError(
    message('backup.checksum', 'The backup is damaged: {part} doesn’t match its checksum.', {
      part,
    }),
  )
}

/** A message names this many missing parts, and counts the others. */
const namedPartsMax = 5

export class DamagedAttachment extends BackupError {
  readonly hash: string
  /** Relative to the set. */
  readonly file: string

  /** `names`: of the attachments with this content. */
  constructor(hash: string, file: string, names: readonly string[]) {
    super(
      message(
        'backup.attachment-damaged',
        'The backup is damaged: the attachment {file} is missing or doesn’t match its checksum.',
        { file: names.length === 0 ? file : listOf(names.map(quoteName), namedPartsMax) },
      ),
    )
    this.hash = hash
    this.file = file
  }
}

/** A partial restore would succeed, without `missing`. */
export class PartlyDamaged extends BackupError {
  readonly missing: readonly MissingPart[]

  constructor(damage: BackupError | null, missing: readonly MissingPart[]) {
    const cause = damage?.messageI18n ?? message('backup.partly-damaged', 'The backup is damaged.')
    const parts = listOf(missing.map(describeMissing), namedPartsMax)
    const loss =
      missing.length === 0
        ? message('backup.nothing-lost', 'All notes can still be restored.')
        : message('backup.lost', 'These can’t be restored: {parts}.', { parts })
    super(sentences(cause, loss))
    this.missing = missing
  }
}

export function setMissing(folder: string): Message {
  return message(
    'backup.set-missing',
    'This device’s backups are missing from {folder}, so no backup was made. Is its disk connected?',
    { folder },
  )
}

/** This device has backed up to the folder before, and its set is not there. */
export class SetMissing extends BackupError {
  constructor(folder: string) {
    super(setMissing(folder))
  }
}

export function notAFolder(path: string): Message {
  return message('backup.not-a-folder', '{path} is a file, not a folder of backups.', { path })
}

const passphraseMessages = {
  needed: message(
    'backup.passphrase-needed',
    'This backup is encrypted and needs its passphrase or the recovery code.',
  ),
  wrong: message('backup.passphrase-wrong', 'Wrong passphrase.'),
  'wrong-secret': message('backup.secret-wrong', 'Wrong passphrase or recovery code.'),
  'wrong-code': message(
    'backup.code-wrong',
    'That isn’t the recovery code. This backup was made before a passphrase was added, so only the code opens it.',
  ),
  'wrong-or-recovery-damaged': message(
    'backup.code-unsure',
    'Wrong passphrase or recovery code, or the backup’s file recovery.json is damaged.',
  ),
  'wrong-or-damaged': message(
    'backup.passphrase-unsure',
    'Wrong passphrase, or the backup’s file identity.age is damaged.',
  ),
  unavailable: message(
    'backup.key-unavailable',
    'The key for encrypted backups is missing, or locked in the system keychain. Unlock the keychain and use the desktop app, or set the passphrase again.',
  ),
}

export class PassphraseError extends BackupError {
  readonly reason: keyof typeof passphraseMessages

  constructor(reason: keyof typeof passphraseMessages) {
    super(passphraseMessages[reason])
    this.reason = reason
  }
}

export function apiErrorOf(error: unknown, folder: string): ApiError {
  if (error instanceof SetMissing) return userError('to-confirm', causeOf(error))
  if (!(error instanceof PassphraseError))
    return userError('not-now', causeOf(toBackupError(error, folder)))
  const isNeeded = error.reason === 'needed' || error.reason === 'unavailable'
  return userError(isNeeded ? 'passphrase-needed' : 'wrong-passphrase', causeOf(error))
}

/** Any error of a backup, as a message for the user. */
export function toBackupError(error: unknown, folder: string): BackupError {
  return error instanceof BackupError ? error : new BackupError(reasonOf(error, folder))
}

/** Windows gives a missing permission the same code. */
export function heldReason(path: string): Text {
  return message(
    'backup.held',
    'Another program is using {path}, or Quire isn’t allowed to change it. If OneDrive, Dropbox or the like syncs the folder, wait until it has finished, or choose another folder.',
    { path },
  )
}

function reasonOf(error: unknown, folder: string): Text {
  const { code } = error as NodeJS.ErrnoException
  const failure = error instanceof DiskFailed ? error.failure : null
  if (code === 'ENOENT' || failure === 'missing')
    return message(
      'backup.unavailable',
      '{folder} isn’t available, or a part of it is missing. Is its disk connected?',
      { folder },
    )
  if (isOutOfSpace(error) || failure === 'full')
    return message(
      'backup.no-space',
      'There isn’t enough space for a backup in {folder}, or for its test restore on this device.',
      { folder },
    )
  if (failure === 'busy') return heldReason(folder)
  return message('backup.unusable', '{folder} can’t be used: {cause}.', {
    folder,
    cause: causeOf(error),
  })
}
