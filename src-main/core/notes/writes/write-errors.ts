import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { ApiError } from '../../requests/errors.ts'

export const notSaved: ApiError = userError(
  'stopped',
  message(
    'write.disk-error',
    'This change was not saved because of a disk error. It may still be saved if the disk recovers, so check the note before you repeat it.',
  ),
)

export const notPurged: ApiError = userError(
  'changed-meanwhile',
  message(
    'note.changed-elsewhere',
    'The note wasn’t deleted because it was changed on another device.',
  ),
)

export const unreadable: ApiError = userError(
  'stopped',
  message('note.unreadable', 'Couldn’t read this note from the disk. Nothing was changed.'),
)
