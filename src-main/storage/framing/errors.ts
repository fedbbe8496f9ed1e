import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { sentences } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { DiskFailed } from '../disk/disk.ts'

/**
 * Why a directory is not opened. The journal never guesses: unless damage is a proven torn tail,
 * it reports the damage and changes nothing.
 *
 * - damaged: bytes that were once acknowledged do not read back.
 * - behind-its-mark: the log ends before the position that the mark records: it was cut or is
 *   an older copy. Its member may have promised what it no longer knows: it must neither vote nor
 *   lead and comes back under a new id; a group of one asks doctor.
 * - newer-format: written by a newer version of the app.
 * - disk: an I/O error while reading or repairing; starting again may help.
 */
export interface JournalError {
  readonly kind: 'damaged' | 'behind-its-mark' | 'newer-format' | 'disk'
  readonly file: string
  /** Bytes from the start of the file; null when it is the whole file or a missing one. */
  readonly offset: number | null
  /** Index of the affected log entry, if known. */
  readonly entryIndex: number | null
  /** What was found, in plain words. */
  readonly message: string
  /** What a person can do, in plain words. */
  readonly advice: string
}

/** A problem that was repaired without losing acknowledged data. */
export interface JournalNotice {
  readonly kind:
    | 'torn-tail' // a write that never finished was cut off; its bytes are set aside
    | 'mark-repaired' // one of the two copies of the durable mark was unreadable
    | 'reserve-repaired' // the reserve file was missing, unreadable or used
    | 'snapshot-fallback' // the newest snapshot was unreadable; the one before it and the log replace it
    | 'snapshot-set-aside' // an unreadable snapshot that nothing needs
    | 'cleaned' // half-made files of an interrupted step
    | 'not-repaired' // the disk is full or read-only: the log is read anyway, and repaired when there is space
  readonly file: string
  readonly message: string
}

const alone = message(
  'log.advice-alone',
  'If this is your only device, restore a backup, or export the readable notes with “quire doctor --export FILE” and import them into an empty data directory.',
)

export const advices: Readonly<Record<JournalError['kind'], Message>> = {
  damaged: sentences(
    message(
      'log.advice-damaged',
      'Don’t delete anything. If you have other devices, remove this device there and add it again to get all your notes back.',
    ),
    alone,
  ),
  'behind-its-mark': sentences(
    message(
      'log.advice-behind',
      'Part of the log is missing, as after restoring an older copy. In a group, add the device again as a new device to get all your notes back.',
    ),
    alone,
  ),
  'newer-format': message('log.advice-newer', 'Update Quire on this device.'),
  disk: message('log.advice-disk', 'Check the disk and its permissions, then start Quire again.'),
}

export interface ErrorLocation {
  readonly file: string
  readonly offset?: number | null
  readonly entryIndex?: number | null
}

export function journalError(
  kind: JournalError['kind'],
  location: ErrorLocation,
  message: string,
): JournalError {
  const { file, offset = null, entryIndex = null } = location
  return { kind, file, offset, entryIndex, message, advice: advices[kind].text }
}

export function failDamaged(
  location: ErrorLocation,
  message: string,
): Outcome<never, JournalError> {
  return fail(journalError('damaged', location, message))
}

export function newerFormat(location: ErrorLocation): JournalError {
  return journalError('newer-format', location, 'It has a format that this version does not know.')
}

export function readError(cause: DiskFailed): JournalError {
  return journalError('disk', cause, `It cannot be read: ${cause.message}.`)
}
