import { userError } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { composedLengthMax } from '../../../../src-shared/ipc/links.ts'
import { type ApiError, notNow } from '../../../core/requests/errors.ts'

const refusal = (reason: Message): ApiError => userError('does-not-fit', reason)

export const errors = {
  empty: refusal(message('extract.empty', 'Select some text first.')),
  properties: refusal(message('extract.properties', 'Select text below the properties.')),
  partial: refusal(
    message(
      'extract.partial',
      'The selection holds only part of a link, a table, code or other formatting. Select all of it, or none.',
    ),
  ),
  unclosed: refusal(
    message(
      'merge.unclosed',
      'The other note ends in a code block or a comment. Close that first.',
    ),
  ),
  attachment: refusal(
    message(
      'compose.attachment',
      'Another file has the same path as an attachment in this text. Rename one of them first.',
    ),
  ),
  same: refusal(message('merge.same', 'Choose a different note.')),
  kind: refusal(message('compose.kind', 'Canvases, bases and drawings can’t be merged or split.')),
  long: refusal(
    message(
      'compose.long',
      'Notes of more than {max, number} characters can’t be merged or split.',
      { max: composedLengthMax },
    ),
  ),
  trashed: notNow(message('compose.trashed', 'The note is in Trash. Restore it first.')),
  changed: notNow(message('compose.changed', 'The note changed in the meantime. Try again.')),
  copyStays: notNow(
    message('extract.copy-stays', 'Undone. The new note stays, because there were edits since.'),
  ),
} as const
