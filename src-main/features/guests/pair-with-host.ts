import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { type UserError, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { cleanName } from '../../network/identity/name.ts'
import { type DialPorts, dialHost } from './host-socket.ts'
import type { Pairing, PairingRefusal } from './link-protocol.ts'

type PairingFailure = PairingRefusal | 'unreachable'

/** Longer than any code, and short enough for the first message. */
const typedCodeLengthMax = 32

export interface PairingRequest {
  /** "https://HOST:PORT" */
  readonly origin: string
  /** As it was typed. */
  readonly code: string
  readonly name: string
  /** The code was right, and the host asks its user. */
  confirming?(hostName: string): void
}

const texts: Readonly<Record<PairingFailure, Message>> = {
  'wrong-code': message('phone.wrong-code', 'That code is wrong. Check it and try again.'),
  burnt: message(
    'phone.burnt',
    'A wrong code was entered too often. Get a new code on your computer.',
  ),
  'no-code': message(
    'phone.no-code',
    'That code is no longer valid. Get a new code on your computer.',
  ),
  declined: message('phone.declined', 'This phone was declined on your computer.'),
  expired: message(
    'phone.unconfirmed',
    'This phone wasn’t confirmed in time. Get a new code on your computer.',
  ),
  failed: message('phone.failed', 'Your computer couldn’t add this phone. Look there to see why.'),
  unreachable: message(
    'phone.unreachable',
    'Can’t reach your computer. Check that Quire is running there, and that both are on the same network.',
  ),
}

/** Resolves when the host's user has answered, or that has failed. After any failure the phone can pair again. */
export function pairWithHost(
  ports: DialPorts,
  request: PairingRequest,
): Promise<Outcome<Pairing, UserError<PairingFailure>>> {
  const code = request.code.normalize('NFKC').replace(/[\s-]/g, '').slice(0, typedCodeLengthMax)
  const first = { kind: 'pair', code, name: cleanName(request.name) } as const
  return new Promise((resolve) => {
    const failWith = (kind: PairingFailure): void => resolve(fail(userError(kind, texts[kind])))
    const socket = dialHost(ports, request.origin, first, {
      message: (answer) => {
        if (answer.kind === 'confirming') return request.confirming?.(answer.hostName)
        if (answer.kind === 'paired') resolve(ok(answer.pairing))
        else failWith(answer.kind === 'refused' ? answer.reason : 'failed')
        socket.close()
      },
      closed: () => failWith('unreachable'),
    })
  })
}
