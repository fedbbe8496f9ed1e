/** What to tell the user about a backup that cannot be restored as it is. */
import { causeOf, sentences, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { RestoreError } from '../../../src-shared/ipc/backups.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Cipher } from './age.ts'
import { apiErrorOf, PartlyDamaged, PassphraseError } from './errors.ts'
import { backupBefore } from './folder.ts'

export type Refusal = ApiError & RestoreError

export async function refusalOf(
  error: unknown,
  path: string,
  cipher: Cipher | null,
): Promise<Refusal> {
  const isFinal = error instanceof PassphraseError && !error.reason.endsWith('damaged')
  const missing = error instanceof PartlyDamaged ? error.missing : null
  return {
    ...apiErrorOf(error, path),
    missing,
    older: isFinal ? null : await backupBefore(path, cipher, missing ?? []),
  }
}

/** For a terminal or a script. The window has buttons instead. */
export function withAdvice(refusal: Refusal): ApiError {
  const { kind, missing = null, older = null } = refusal
  const advice: Message[] = []
  if (missing !== null)
    advice.push(
      message(
        'backup.advice-partial',
        'To restore the rest, add --partial, or set “partial” to true in the API.',
      ),
    )
  if (older !== null)
    advice.push(
      message('backup.advice-older', 'You can try the older backup: {path}', { path: older.path }),
    )
  return userError(kind, sentences(causeOf(refusal), ...advice))
}

/** Likewise, for a folder from which this device's backups are missing. */
export function withStartAdvice(error: ApiError): ApiError {
  if (error.kind !== 'to-confirm') return error
  const advice = message(
    'backup.advice-start-new',
    'To start new backups there, add --start-new, or set “startNew” to true in the API.',
  )
  return userError(error.kind, sentences(causeOf(error), advice))
}
