import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import {
  causeOf,
  listOf,
  sentences,
  type Text,
  type Translatable,
  userError,
} from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { DiskFailed, type TransientFailure } from '../../storage/disk/disk.ts'
import type { HashesVerdict } from '../state/state-hashes.ts'
import type { FenceReason } from './fenced-file.ts'

/** Why this device has stopped or refuses writes; `message` is for the user. */
export interface DeviceFailure extends Translatable<'message'> {
  /**
   * halted: a fatal error. outdated: the app needs an update. full, read-only, busy: the disk refuses writes. clone: the data is an
   * older copy, or also in use elsewhere. forgetful: the log lost acknowledged entries. forked: it has committed entries that
   * the others lack. differs: a majority has another state. disputed: the states differ, and none has a majority.
   */
  readonly kind: 'halted' | 'outdated' | TransientFailure | FenceReason | 'differs' | 'disputed'
  readonly message: string
  /** For `halted`: the error that was thrown. */
  readonly cause?: unknown
}

export function failureText(failure: DeviceFailure | null): Text | null {
  return failure === null ? null : causeOf(failure)
}

export function toHaltFailure(error: unknown): DeviceFailure {
  const advice = message(
    'trouble.halted-advice',
    'Your saved notes are safe; restart Quire to continue.',
  )
  return { ...userError('halted', sentences(haltReason(error), advice)), cause: error }
}

function haltReason(error: unknown): Message {
  const cause = causeOf(error)
  return error instanceof DiskFailed
    ? message('trouble.disk-failed', 'The disk failed, so Quire stopped saving ({cause}).', {
        cause,
      })
    : message('trouble.internal', 'Something went wrong, so Quire stopped saving ({cause}).', {
        cause,
      })
}

export const outdated: DeviceFailure = userError(
  'outdated',
  message(
    'trouble.outdated',
    'Another device runs a newer version of Quire. Your edits are saved here; update Quire on this device to sync again.',
  ),
)

const rejoinAdvice = message(
  'trouble.rejoin-advice',
  'Your notes and unsynced edits are kept. Add it again with a new code, or if your other devices are lost, choose “Recover with this copy” under Devices, Advanced.',
)

const clone: DeviceFailure = userError(
  'clone',
  sentences(
    message(
      'trouble.clone',
      'This device stopped syncing because its data is an older copy, or is also in use on another computer.',
    ),
    rejoinAdvice,
  ),
)

export const logTruncated: DeviceFailure = userError(
  'forgetful',
  sentences(
    message(
      'trouble.lost-log',
      'This device stopped syncing because some of its sync data is missing, or another computer has synced with a copy of its data.',
    ),
    rejoinAdvice,
  ),
)

const forked: DeviceFailure = userError(
  'forked',
  sentences(
    message(
      'trouble.forked',
      'This device stopped syncing because your other devices went on without some of its changes. That happens when one of them is put back from a backup.',
    ),
    rejoinAdvice,
  ),
)

export const fenceFailures: Readonly<Record<FenceReason, DeviceFailure>> = {
  clone,
  forgetful: logTruncated,
  forked,
}

export const diskFailures: Readonly<Record<TransientFailure, DeviceFailure>> = {
  full: userError(
    'full',
    message(
      'trouble.disk-full',
      'The disk is full, so changes can’t be saved. Keep Quire open and free up some space.',
    ),
  ),
  'read-only': userError(
    'read-only',
    message(
      'trouble.disk-read-only',
      'The disk is read-only, so changes can’t be saved. Keep Quire open until the disk is writable again.',
    ),
  ),
  busy: userError(
    'busy',
    message(
      'trouble.file-busy',
      'Another program is using one of Quire’s files, so changes can’t be saved. Keep Quire open and close that program.',
    ),
  ),
}

export const phoneStorageFull: DeviceFailure = userError(
  'full',
  message(
    'trouble.phone-full',
    'This phone’s storage is full. Saved edits are still sent. Free up some space to save new ones.',
  ),
)

const rejections: Readonly<Partial<Record<DeviceFailure['kind'], Message>>> = {
  full: message('write.disk-full', 'The disk is full; free up some space and try again.'),
  'read-only': message(
    'write.disk-read-only',
    'The disk is read-only; make it writable and try again.',
  ),
  busy: message(
    'write.file-busy',
    'Another program is using one of Quire’s files; try again in a moment.',
  ),
}

/** The response to a write during a failure. The status says that edits are kept, but a rejected write is not. */
export function rejectionOf(failure: DeviceFailure): Message {
  const notSaved = message('write.not-saved', 'This change was not saved.')
  if (failure.kind !== 'halted')
    return sentences(notSaved, rejections[failure.kind] ?? causeOf(failure))
  return sentences(notSaved, haltReason(failure.cause), message('write.restart', 'Restart Quire.'))
}

/** The note files are a copy of what the log holds, so writing goes on without them. */
export function storeFailureMessage({ failure, message: cause }: DiskFailed): Message {
  return failure === 'broken'
    ? message(
        'trouble.store-broken',
        'The note files on this device can’t be updated ({cause}), but your edits are still saved. Restart Quire to rebuild them.',
        { cause },
      )
    : message(
        'trouble.store-retrying',
        'The note files on this device can’t be updated ({cause}), but your edits are still saved. Quire keeps trying.',
        { cause },
      )
}

/**
 * The failure of a device whose state has diverged and whose app is outdated. It needs an update first, because it could not read the
 * state that would repair it.
 */
export function updateFirst(failure: DeviceFailure): DeviceFailure {
  const text = message(
    'trouble.update-first',
    '{trouble} Another device runs a newer version of Quire: update Quire on this device first.',
    { trouble: causeOf(failure) },
  )
  return userError(failure.kind, text)
}

/** The local state differs from another member's: reading and exporting work, writing does not. */
export function isDifference(failure: DeviceFailure | null): boolean {
  return failure?.kind === 'differs' || failure?.kind === 'disputed'
}

export function divergenceFailure(
  { kind, others }: Extract<HashesVerdict, { readonly others: unknown }>,
  nameOf: (id: DeviceId) => string,
): DeviceFailure {
  if (kind === 'outvoted') {
    return userError(
      'differs',
      message(
        'trouble.differs',
        'The notes on this device don’t match your other devices, so editing is paused. You can still read and export them, and your unsynced edits are kept.',
      ),
    )
  }
  return userError(
    'disputed',
    message(
      'trouble.disputed',
      'This device and {names} have different notes, so editing is paused. Export the notes on both, choose “Recover with this copy” on both (Devices, Advanced), then add one to the other with its notes.',
      { names: listOf(others.map(nameOf)) },
    ),
  )
}
