/** Error messages about attachments. */
import { addressOf, type FileRecord, fileBytesMax } from '../../../src-shared/files/file.ts'
import { listOf, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { AddFileError } from '../../storage/contents/contents.ts'
import { type ApiError, notNow } from '../requests/errors.ts'
import { type FilesByKey, otherFileAt } from './changes/change.ts'

export const noSuchFile: ApiError = userError(
  'no-such-file',
  message('attachment.not-found', 'This file doesn’t exist.'),
)

export function notHere({ path, on, addedOn, lacksRoom, isSkipped }: FileInfo): ApiError {
  if (lacksRoom && on.length > 0) {
    return notNow(
      message('attachment.no-room', 'This device has no room for “{path}”. It is on {devices}.', {
        path,
        devices: listOf(on),
      }),
    )
  }
  if (isSkipped && on.length > 0) {
    return notNow(
      message(
        'attachment.skipped',
        '“{path}” is on {devices}. Try again when {count, plural, one {that device is} other {one of them is}} online.',
        { path, devices: listOf(on), count: on.length },
      ),
    )
  }
  return notNow(
    on.length === 0
      ? message(
          'attachment.last-seen-on',
          '“{path}” isn’t on this device yet. It was last seen on {device}.',
          { path, device: addedOn ?? '' },
        )
      : message('attachment.only-on', '“{path}” isn’t on this device yet. It is on {devices}.', {
          path,
          devices: listOf(on),
        }),
  )
}

export const notCommitted: ApiError = notNow(
  message(
    'attachment.not-changed',
    'Couldn’t change the attachment: too few devices are online, or it was changed on another device. Try again.',
  ),
)

export const tooManyChanges: ApiError = notNow(
  message(
    'attachment.too-many-changes',
    'Too many changes to attachments are waiting to sync. Try again once enough devices are online.',
  ),
)

export const replacingErrors = {
  notUsed: userError(
    'changed-meanwhile',
    message('attachment.not-used', 'Nothing was replaced: this note no longer uses the file.'),
  ),
  inTrash: userError('does-not-fit', message('attachment.note-in-trash', 'This note is in Trash.')),
  otherKind: userError(
    'malformed',
    message(
      'attachment.other-kind',
      'Nothing was replaced. A note, canvas or base can’t be exchanged for another kind of file.',
    ),
  ),
  changed: userError(
    'changed-meanwhile',
    message('attachment.changed-since', 'Not undone: the file has changed since.'),
  ),
  gone: userError(
    'no-such-file',
    message(
      'attachment.former-gone',
      'Not undone: the old file was deleted permanently, or isn’t on this device.',
    ),
  ),
} satisfies Record<string, ApiError>

export function purgeNeedsGroup(path: string): ApiError {
  return notNow(
    message(
      'attachment.purge-needs-group',
      '“{path}” wasn’t deleted permanently. That needs more than half of your devices online.',
      { path },
    ),
  )
}

export function reusedNameNeedsGroup(name: string): ApiError {
  return notNow(
    message(
      'attachment.name-needs-group',
      'Another file has or had the name “{name}”, so links could show the wrong one. Choose another name, or try again when more than half of your devices are online.',
      { name },
    ),
  )
}

export function addError(name: string, error: AddFileError): ApiError {
  const kinds = { 'too-large': 'too-large', 'broken-off': 'not-now', disk: 'stopped' } as const
  return userError(kinds[error.kind], addErrorMessage(name, error))
}

function addErrorMessage(name: string, error: AddFileError): Message {
  switch (error.kind === 'disk' ? error.failure : error.kind) {
    case 'too-large':
      return message(
        'attachment.too-large',
        '“{name}” is larger than {max} GiB, so it wasn’t added.',
        { name, max: fileBytesMax / 2 ** 30 },
      )
    case 'broken-off':
      return message('attachment.interrupted', 'Adding “{name}” was interrupted. Add it again.', {
        name,
      })
    case 'full':
      return message(
        'attachment.disk-full',
        'There is no space on the disk for “{name}”. Free up some space and add it again.',
        { name },
      )
    case 'busy':
      return message(
        'attachment.busy',
        'Another program was using “{name}”, so it wasn’t added. Try again.',
        { name },
      )
    case 'read-only':
      return message(
        'attachment.read-only',
        'The disk is read-only, so “{name}” couldn’t be added.',
        { name },
      )
    default:
      return message(
        'attachment.disk-failed',
        'The disk failed while saving “{name}”. Restart Quire and add it again.',
        { name },
      )
  }
}

export function waitsForGroup(path: string): Message {
  return message(
    'attachment.replacement-waits',
    'The new content of “{path}” is saved on this device. It syncs once enough devices are online.',
    { path },
  )
}

/** Returns an error if another of the `files` has this path. */
export function takenError(files: FilesByKey, file: FileRecord, to: string): ApiError | null {
  const other = otherFileAt(files, file, to)
  if (other === null) return null
  const path = addressOf(other)
  return userError(
    'name-taken',
    other.state === 'trashed'
      ? message(
          'attachment.name-deleted',
          'A deleted file is named “{path}”. Delete it permanently, or choose another name.',
          { path },
        )
      : message('attachment.name-taken', 'There is already a file named “{path}”.', { path }),
  )
}

export function unusablePath(path: string): ApiError {
  return userError(
    'malformed',
    message(
      'attachment.bad-path',
      '“{path}” can’t be a file name on every system. Choose another name.',
      { path },
    ),
  )
}
