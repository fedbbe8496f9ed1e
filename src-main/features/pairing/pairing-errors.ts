/** Converts errors of the pairing protocol into errors of the API. */
import { causeOf, userError } from '../../../src-shared/i18n/fields.ts'
import type { ApiError, ApiErrorKind } from '../../core/requests/errors.ts'
import { pairingErrorMessages, wrongCode } from '../../network/identity/error-messages.ts'
import type { PairingError, PairingErrorKind } from '../../network/identity/pairing.ts'

const kinds: Readonly<Record<PairingErrorKind, ApiErrorKind>> = {
  'wrong-code': 'wrong-code',
  burnt: 'code-burnt',
  expired: 'code-expired',
  closed: 'code-expired',
  busy: 'not-now',
  'not-allowed': 'not-now',
  unreachable: 'unreachable',
  'timed-out': 'unreachable',
  malformed: 'malformed',
  failed: 'not-now',
}

export function toApiError(error: PairingError): ApiError {
  const { kind, triesLeft } = error
  // The other device sends English. Its standard texts are known here, and can be translated.
  const isStandard = kind === 'wrong-code' || error.message === pairingErrorMessages[kind].text
  if (!isStandard) return userError(kinds[kind], causeOf(error))
  return userError(
    kinds[kind],
    triesLeft === null ? pairingErrorMessages[kind] : wrongCode(triesLeft),
  )
}
