/** What the user is told of versions that this device lacks. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { alternativesOf, sentences, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { ApiError } from '../../core/requests/errors.ts'

export interface Losses {
  lossOf(id: NoteId): Promise<Message | null>
}

const offline = message(
  'history.offline',
  'This version is only on another device, which is offline. Try again when it is back.',
)

export async function versionUnavailable(losses: Losses, id: NoteId): Promise<ApiError> {
  return userError('not-now', (await losses.lossOf(id)) ?? offline)
}

/** `folders`: where this device has backed up. */
export function versionsLost(folders: readonly string[]): Message {
  const loss = message(
    'history.lost',
    'Some versions of this note are damaged or missing, and no device has its whole history.',
  )
  return sentences(loss, backupAdvice(folders))
}

export function backupAdvice(folders: readonly string[]): Message {
  if (folders.length === 0)
    return message(
      'history.lost-no-backup',
      'Only a backup may have them, and this device has made none.',
    )
  return message('history.lost-backups', 'An earlier backup in {folders} may have them.', {
    folders: alternativesOf(folders),
  })
}
