import { DiskFailed } from '../disk/disk.ts'

/** A backup that cannot be made or read. The message is for the user. */
export class BackupError extends Error {
  override readonly name = 'BackupError'
}

export function damaged(part: string): BackupError {
  return new BackupError(`The backup is damaged: ${part} doesn’t match its checksum.`)
}

/** Any error of a backup, as a message for the user. */
export function explained(error: unknown, folder: string): BackupError {
  if (error instanceof BackupError) return error
  const { code, message } = error as NodeJS.ErrnoException
  const failure = error instanceof DiskFailed ? error.failure : null
  if (code === 'ENOENT' || failure === 'missing') {
    return new BackupError(
      `${folder} isn’t available, or a part of it is missing. Is its disk connected?`,
    )
  }
  if (code === 'ENOSPC' || failure === 'full') {
    return new BackupError(
      `There isn’t enough space for a backup in ${folder}, or for its trial restore on this device.`,
    )
  }
  return new BackupError(`${folder} can’t be used: ${message}.`)
}
