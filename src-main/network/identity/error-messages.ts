import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { PairingErrorKind } from './pairing.ts'

export const pairingErrorMessages: Record<PairingErrorKind, Message> = {
  'wrong-code': message('pairing.wrong-code', 'Wrong code.'),
  burnt: message(
    'pairing.too-many-attempts',
    'A wrong code was entered three times, so this code no longer works. Show a new code on the other device; it will have ten digits.',
  ),
  expired: message('pairing.expired', 'The code has expired. Show a new one on the other device.'),
  closed: message('pairing.closed', 'The other device is no longer showing a code.'),
  busy: message('pairing.busy', 'The other device is busy with another request. Try again.'),
  'not-allowed': message('pairing.not-allowed', 'That can’t be done from this device.'),
  unreachable: message(
    'pairing.unreachable',
    'Couldn’t reach the other device. Check that it’s on the same network.',
  ),
  'timed-out': message('pairing.timed-out', 'The other device didn’t respond in time. Try again.'),
  malformed: message(
    'pairing.incompatible',
    'The two devices aren’t compatible. Update Quire on both.',
  ),
  failed: message('pairing.failed', 'The new device couldn’t join.'),
}

/** Shown on both devices when one of them runs a release that is refused [N19]. */
export function updateFirst(name: string): Message {
  return message(
    'pairing.update-first',
    'Update Quire on {name} first: its version is too old to sync with this one. Nothing was changed on either device.',
    { name },
  )
}

export function describeUnfinishedJoin(host: string): Message {
  return message('joining.unfinished', '{host} didn’t finish adding this device.', { host })
}

export function wrongInvitation(host: string): Message {
  return message('joining.wrong-invitation', '{host} sent an invitation for another device.', {
    host,
  })
}

export function wrongCode(left: number): Message {
  return message(
    'pairing.attempts-left',
    'Wrong code. {left, plural, =0 {No attempts left; show a new code on the other device} one {# attempt left} other {# attempts left}}.',
    { left },
  )
}
