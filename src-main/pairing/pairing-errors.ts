/** Errors of the pairing protocol as errors of the API. */
import { causeOf, userError } from '../../src-shared/i18n/fields.ts'
import type { PairingRefused, PairingRefusedKind } from '../identity/pairing.ts'
import { refusalMessages, wrongCode } from '../identity/refusal-messages.ts'
import type { RefusalKind, Refused } from '../requests/errors.ts'

const kinds: Readonly<Record<PairingRefusedKind, RefusalKind>> = {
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

export function asRefused(refused: PairingRefused): Refused {
  const { kind, triesLeft } = refused
  // The other device sends English. Its standard texts are known here, and can be translated.
  const isStandard = kind === 'wrong-code' || refused.message === refusalMessages[kind].text
  if (!isStandard) return userError(kinds[kind], causeOf(refused))
  return userError(kinds[kind], triesLeft === null ? refusalMessages[kind] : wrongCode(triesLeft))
}
