/** The errors that every call of a device may return. */

import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { type CallError, type Text, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'

/** Each kind is one row of the local API's table of problems; the window shows the message. */
export type ApiErrorKind =
  | 'malformed' //            400 invalid, or over a limit other than size
  | 'wrong-code' //           403
  | 'outside-notebooks' //    403 the change would reach beyond the request's notebooks
  | 'not-found' //            404 no such note, or purged
  | 'no-such-file' //         404
  | 'unknown-device' //       404 no such member, or nobody nearby under that ref
  | 'not-now' //              409 the reason is in the message; nothing was changed
  | 'name-taken' //           409 another note in that notebook has the name
  | 'changed-meanwhile' //    409 the note was not deleted: another device had changed it
  | 'to-confirm' //           409 more than one may expect: repeat the request, confirmed
  | 'rev-too-old' //          409 the base is no longer known: read again
  | 'newcomer-has-notes' //   409 the code is unspent: repeat the request with `notes`
  | 'passphrase-needed' //    409 repeat the request with the backup's `passphrase`
  | 'wrong-passphrase' //     409
  | 'code-burnt' //           410 three wrong tries
  | 'code-expired' //         410 two minutes are over, or it was closed
  | 'removed' //              410 this device was removed from its group
  | 'too-large' //            413
  | 'does-not-fit' //         422 the changes do not fit the text
  | 'invalid-view' //         422 the cause and its place are in the message
  | 'no-article' //           422 nothing to clip: the reason is in the message
  | 'locked' //               423 the device is locked
  | 'unreachable' //          503 nobody answers at that address
  | 'unavailable' //          503 no majority answered in time
  | 'stopped' //              503 this device takes no more writes: disk full or broken, or a newer version is needed

export interface ApiError extends CallError {
  readonly kind: ApiErrorKind
}

/** The result of a call that may fail. */
export type Result<T> = Promise<Outcome<T, ApiError>>

export const noSuchNote: ApiError = userError(
  'not-found',
  message('note.not-found', 'This note doesn’t exist.'),
)

export function notNow(text: Text): ApiError {
  return userError('not-now', text)
}

export function failWith(kind: ApiErrorKind, text: Text): Outcome<never, ApiError> {
  return fail(userError(kind, text))
}
