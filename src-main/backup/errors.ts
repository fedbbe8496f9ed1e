import { causeOf, type Text, TextError } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import { DiskFailed } from '../disk/disk.ts'

/** A backup that cannot be made or read. The message is for the user. */
export class BackupError extends TextError {
  override readonly name = 'BackupError'
}

export const newerBackup = message(
  'backup.newer',
  'This backup was made by a newer version of Quire. Update Quire to open it.',
)

export function damaged(part: Text): BackupError {
  return new BackupError(
    message('backup.checksum', 'The backup is damaged: {part} doesn’t match its checksum.', {
      part,
    }),
  )
}

/** Any error of a backup, as a message for the user. */
export function explained(error: unknown, folder: string): BackupError {
  return error instanceof BackupError ? error : new BackupError(reasonOf(error, folder))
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
  if (code === 'ENOSPC' || failure === 'full')
    return message(
      'backup.no-space',
      'There isn’t enough space for a backup in {folder}, or for its test restore on this device.',
      { folder },
    )
  return message('backup.unusable', '{folder} can’t be used: {cause}.', {
    folder,
    cause: causeOf(error),
  })
}
