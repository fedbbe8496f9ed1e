import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, type Text, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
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
  provenMs,
  silentHostMs,
  stepMs,
} from './pairing.ts'
import type { PairingMessage } from './pairing-message.ts'
import { PairingSession, type Silence } from './pairing-session.ts'
import { isFromOldRelease } from './releases.ts'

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
  const dialed = await request.dial(request.address)
  if (!dialed.ok) return reject(dialed.error.kind, causeOf(dialed.error))
  const session = new PairingSession(dialed.value, request.clock)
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
  const shared = await expectReply(session, ['share'], stepMs)
  if (!shared.ok) return shared
  const proof = typed.prove(shared.value.share)
  if (proof === null) return reject('malformed', notQuire)
  session.send({ kind: 'proof', proof })
  const welcome = await expectReply(session, ['welcome'], stepMs)
  if (!welcome.ok) return welcome
  const { joiner, proof: theirs, keepAlive } = welcome.value
  // The peer must prove the code too: an impostor could simply accept any code.
  if (!typed.accepts(theirs)) return reject('malformed', notQuire)
  if (joiner.pin !== link.pin) return reject('malformed', notQuire)
  if (isFromOldRelease({ version: joiner.version, keepAlive })) {
    session.send({ kind: 'abandon' })
    return reject('not-allowed', updateFirst(joiner.name))
  }
  return ok({
    joiner,
    address: link.address,
    confirm: async (host) => {
      session.send({ kind: 'confirm', host })
      const confirmed = await expectReply(session, ['confirmed'], stepMs)
      if (!confirmed.ok) session.close()
      return confirmed.ok ? ok(null) : confirmed
    },
    complete: (invitation) => sendInvitation(session, invitation),
    abandon: () => {
      session.send({ kind: 'abandon' })
      session.close()
    },
    postpone: (from) => {
      session.send({ kind: 'abandon', from })
      session.close()
    },
    linked: async (host, from) => {
      session.send({ kind: 'linked', host, ...(from && { from }) })
      const isAnswered = from !== undefined && joiner.member !== undefined
      const reply = isAnswered ? await expectReply(session, ['confirmed'], provenMs) : ok(null)
      session.close()
      return reply.ok ? ok(null) : reply
    },
    requestJoin: async (asked) => {
      session.send({ kind: 'join-request', ...asked, keepAlive: true })
      const reply = await expectDecision(session, request.clock)
      if (reply.ok) return reply
      session.close()
      return fail({ ...reply.error, triesLeft: null })
    },
    joined: (error) => {
      if (error === null) session.send({ kind: 'joined' })
      else session.send({ kind: 'refused', refused: 'failed', message: error, triesLeft: null })
      session.close()
    },
  })
}

/** Sends the invitation. A joiner that is added may have joined without a response; a queued one must confirm. */
export async function sendInvitation(
  session: PairingSession,
  invitation: Invitation,
): Promise<Outcome<null, PairingError>> {
  session.send({ kind: 'invitation', invitation })
  if (invitation.queueToken !== undefined) {
    const stored = await expectReply(session, ['joined'], joiningMs)
    session.close()
    return stored.ok ? ok(null) : stored
  }
  const received = await session.next(joiningMs)
  session.close()
  if (!received.ok || received.value.kind !== 'refused') return ok(null)
  const { refused, message, triesLeft } = received.value
  return fail({ kind: refused, message, triesLeft })
}

type Reply<K extends PairingMessage['kind']> = Extract<PairingMessage, { kind: K }>

/** The host's reply to a join request. Each `keep-alive` before it extends the wait, up to `joinRequestTimeoutMs`. */
async function expectDecision(
  session: PairingSession,
  clock: Clock,
): Promise<Outcome<Reply<'invitation' | 'linked'>, PairingError>> {
  const deadline = clock.now() + joinRequestTimeoutMs
  for (let leftMs = joinRequestTimeoutMs; leftMs > 0; leftMs = deadline - clock.now()) {
    const kinds = ['invitation', 'linked', 'keep-alive'] as const
    const reply = await expectReply(session, kinds, Math.min(silentHostMs, leftMs))
    if (!reply.ok) return reply
    if (reply.value.kind !== 'keep-alive') return ok(reply.value)
  }
  return reject(...silenceErrors['timed-out'])
}

async function expectReply<K extends PairingMessage['kind']>(
  session: PairingSession,
  kinds: readonly K[],
  ms: number,
): Promise<Outcome<Reply<K>, PairingError>> {
  const received = await session.next(ms)
  if (!received.ok) return reject(...silenceErrors[received.error])
  const response = received.value
  if (kinds.some((kind) => kind === response.kind)) return ok(response as Reply<K>)
  if (response.kind !== 'refused') return reject('malformed', notQuire)
  return fail({ kind: response.refused, message: response.message, triesLeft: response.triesLeft })
}

const notQuire = message(
  'pairing.not-quire',
  'The device at that address didn’t respond like Quire. Check the address.',
)

const disconnected = message(
  'pairing.disconnected',
  'The other device closed the connection. Try again.',
)
const silenceErrors: Record<Silence, [PairingErrorKind, Message]> = {
  closed: ['failed', disconnected],
  'timed-out': ['timed-out', pairingErrorMessages['timed-out']],
  malformed: ['malformed', notQuire],
}

function reject(kind: PairingErrorKind, text: Text): Outcome<never, PairingError> {
  return fail({ ...userError(kind, text), triesLeft: null })
}
