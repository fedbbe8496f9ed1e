import type { Clock } from '../../src-shared/base/clock.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { causeOf, type Text, userError } from '../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../src-shared/i18n/message.ts'
import { pairingErrorMessages, updateFirst } from './error-messages.ts'
import {
  type CodeCheck,
  codeDigits,
  type DialPairing,
  type Invitation,
  joiningMs,
  joinRequestTimeoutMs,
  longCodeDigits,
  type PairedJoiner,
  type PairingError,
  type PairingErrorKind,
  stepMs,
} from './pairing.ts'
import type { PairingMessage } from './pairing-message.ts'
import { PairingSession, type Silence } from './pairing-session.ts'

export interface PairWith {
  /** "HOST:PORT" of the joiner's peer listener. */
  readonly address: string
  /** As it was typed: spaces and dashes do not matter. */
  readonly code: string
  /** Pin of this device's key. */
  readonly pin: string
  readonly dial: DialPairing
  readonly check: CodeCheck
  readonly clock: Clock
}

/** The side where the code is typed: proves the code and receives the other device's description. */
export async function pairWith(request: PairWith): Promise<Outcome<PairedJoiner, PairingError>> {
  const code = request.code.replace(/[\s-]/g, '')
  if (!/^[0-9]+$/.test(code) || (code.length !== codeDigits && code.length !== longCodeDigits)) {
    return reject(
      'malformed',
      message('pairing.code-length', 'Enter the code’s six or ten digits.'),
    )
  }
  const dialled = await request.dial(request.address)
  if (!dialled.ok) return reject(dialled.error.kind, causeOf(dialled.error))
  const session = new PairingSession(dialled.value, request.clock)
  const proven = await prove(session, request, code)
  if (!proven.ok) session.close()
  return proven
}

async function prove(
  session: PairingSession,
  request: PairWith,
  code: string,
): Promise<Outcome<PairedJoiner, PairingError>> {
  const { link } = session
  const typed = request.check.typed(code, {
    typedPin: request.pin,
    shownPin: link.pin,
    exported: (label, length) => link.exported(label, length),
  })
  session.send({ kind: 'try', share: typed.share })
  const shared = await expectReply(session, 'share', stepMs)
  if (!shared.ok) return shared
  const proof = typed.prove(shared.value.share)
  if (proof === null) return reject('malformed', notOurs)
  session.send({ kind: 'proof', proof })
  const welcome = await expectReply(session, 'welcome', stepMs)
  if (!welcome.ok) return welcome
  const { joiner, proof: theirs } = welcome.value
  // The peer must prove the code too: an impostor could simply accept any code.
  if (!typed.accepts(theirs)) return reject('malformed', notOurs)
  if (joiner.pin !== link.pin) return reject('malformed', notOurs)
  if (link.isPeerOutdated()) {
    session.send({ kind: 'abandon' })
    return reject('not-allowed', updateFirst(joiner.name))
  }
  return ok({
    joiner,
    confirm: async (host) => {
      session.send({ kind: 'confirm', host })
      return settled(session, await expectReply(session, 'confirmed', stepMs))
    },
    complete: (invitation) => invited(session, invitation),
    abandon: () => {
      session.send({ kind: 'abandon' })
      session.close()
    },
    linked: (host) => {
      session.send({ kind: 'linked', host })
      session.close()
    },
    requestJoin: async (request) => {
      session.send({ kind: 'join-request', ...request })
      const received = await session.next(joinRequestTimeoutMs)
      if (
        received.ok &&
        (received.value.kind === 'invitation' || received.value.kind === 'linked')
      ) {
        return ok(received.value)
      }
      session.close()
      if (!received.ok) return reject(...silence(received.error))
      const { value } = received
      if (value.kind !== 'refused') return reject('malformed', notOurs)
      return fail({ kind: value.refused, message: value.message, triesLeft: null })
    },
    joined: (error) => {
      if (error === null) session.send({ kind: 'joined' })
      else session.send({ kind: 'refused', refused: 'failed', message: error, triesLeft: null })
      session.close()
    },
  })
}

/** Sends the invitation. Fails only if the joiner refuses: without a response it may still have joined. */
export async function invited(
  session: PairingSession,
  invitation: Invitation,
): Promise<Outcome<null, PairingError>> {
  session.send({ kind: 'invitation', invitation })
  const received = await session.next(joiningMs)
  session.close()
  if (!received.ok || received.value.kind !== 'refused') return ok(null)
  const { refused, message, triesLeft } = received.value
  return fail({ kind: refused, message, triesLeft })
}

type Reply<K extends PairingMessage['kind']> = Extract<PairingMessage, { kind: K }>

async function expectReply<K extends PairingMessage['kind']>(
  session: PairingSession,
  kind: K,
  ms: number,
): Promise<Outcome<Reply<K>, PairingError>> {
  const received = await session.next(ms)
  if (!received.ok) return reject(...silence(received.error))
  const response = received.value
  if (response.kind === kind) return ok(response as Reply<K>)
  if (response.kind !== 'refused') return reject('malformed', notOurs)
  return fail({ kind: response.refused, message: response.message, triesLeft: response.triesLeft })
}

function settled(
  session: PairingSession,
  outcome: Outcome<unknown, PairingError>,
): Outcome<null, PairingError> {
  if (outcome.ok) return ok(null)
  session.close()
  return outcome
}

const notOurs = message(
  'pairing.not-quire',
  'The device at that address didn’t respond like Quire. Check the address.',
)

function silence(reason: Silence): [PairingErrorKind, Message] {
  switch (reason) {
    case 'gone':
      return [
        'failed',
        message('pairing.disconnected', 'The other device closed the connection. Try again.'),
      ]
    case 'timed-out':
      return ['timed-out', pairingErrorMessages['timed-out']]
    case 'malformed':
      return ['malformed', notOurs]
  }
}

function reject(
  kind: PairingErrorKind,
  text: Text,
): { readonly ok: false; readonly error: PairingError } {
  return fail({ ...userError(kind, text), triesLeft: null })
}
