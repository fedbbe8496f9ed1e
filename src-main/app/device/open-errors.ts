/** Error messages for a data directory that cannot be opened. */

import { causeOf, type Translatable, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { newerFile } from '../../core/data-dir/recover-errors.ts'
import type { IdentityError } from '../../network/identity/identity.ts'

/**
 * in-use: another process uses the directory. locked: the vault does not release the key. encrypted: the folder's key was not given. The other kinds say what is wrong with
 * the directory or the port; nothing was changed.
 */
export interface DeviceOpenError extends Translatable<'message'> {
  readonly kind:
    | 'in-use'
    | 'locked'
    | 'encrypted'
    | 'damaged'
    | 'newer'
    | 'older'
    | 'disk'
    | 'listen'
  /** For a person: what happened, what was kept, what to do. */
  readonly message: string
}

export function fromIdentityError({ kind, file, message: cause }: IdentityError): DeviceOpenError {
  if (kind === 'newer') return newerFile(file)
  return userError(
    kind,
    message('start.identity', 'Couldn’t open {file}: {cause}.', { file, cause }),
  )
}

export function partMissing(missing: string, present: string): DeviceOpenError {
  return userError(
    'damaged',
    message(
      'start.part-missing',
      '{missing} is missing, but {present} is there. Restore the data folder from a backup, or start with an empty one and add this device to its group again.',
      { missing, present },
    ),
  )
}

export function inUse(dataDir: string, pid: number | null): DeviceOpenError {
  return userError(
    'in-use',
    pid === null
      ? message('start.in-use', 'The data folder {dataDir} is in use by another process.', {
          dataDir,
        })
      : message('start.in-use-by', 'The data folder {dataDir} is in use by process {pid}.', {
          dataDir,
          pid,
        }),
  )
}

export function unusable(dataDir: string, error: unknown): DeviceOpenError {
  return userError(
    'disk',
    message('start.unusable', 'The data folder {dataDir} can’t be used: {cause}.', {
      dataDir,
      cause: causeOf(error),
    }),
  )
}
