/** The errors of a write, and the response for each way in which its commands can end. */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { reviewedAlready } from '../../../logic/replicated/apply.ts'
import { changedSinceSeen } from '../../../logic/replicated/purging.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { WriteOutcome } from '../documents/open-note.ts'
import { doesNotFit } from './metadata-edit.ts'
import { reviewedElsewhere, type Written } from './write-requests.ts'

export const notSaved: ApiError = userError(
  'stopped',
  message(
    'write.disk-error',
    'This change was not saved because of a disk error. It may still be saved if the disk recovers, so check the note before you repeat it.',
  ),
)

const notPurged: ApiError = userError(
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

/** A null `outcome` means that the commands are saved here, but were not applied within the caller's wait. */
export function writeResult(
  document: Document,
  outcome: WriteOutcome | null,
): Outcome<Written, ApiError> {
  const { noteId: id, note } = document
  if (outcome === null) return ok({ state: 'saved', id, rev: note?.rev ?? 0 })
  switch (outcome.kind) {
    case 'applied':
      return ok({ state: 'applied', id, rev: outcome.rev, index: outcome.index })
    case 'gone':
      return fail(
        userError(
          'not-found',
          message(
            'note.deleted-elsewhere',
            'This note was permanently deleted on another device. Your unsynced edits were saved as a new note.',
          ),
        ),
      )
    case 'refused':
      if (outcome.reason === reviewedAlready) return fail(reviewedElsewhere)
      if (outcome.reason === changedSinceSeen) return fail(notPurged)
      return fail(doesNotFit(outcome.reason))
    case 'removed':
      return fail(
        userError('removed', message('status.removed', 'This device was removed from its group.')),
      )
  }
}
