/**
 * The two devices of a queued addition tell each other whether it is canceled, and which group it is for. The dialing side knows the
 * other's key from the pairing. It proves itself by the addition's token, because a joiner that has canceled has deleted its key.
 *
 *   queue-check {token, state…}  ->
 *                                <-  queue-state {state…}
 */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type PairingLink, stepMs } from './pairing.ts'
import type { QueueState } from './pairing-message.ts'
import { PairingSession } from './pairing-session.ts'

export interface QueueCheck extends QueueState {
  readonly token: string
}

/** Null if the other device did not respond. */
export async function sendQueueCheck(
  link: PairingLink,
  clock: Clock,
  check: QueueCheck,
): Promise<QueueState | null> {
  const session = new PairingSession(link, clock)
  session.send({ kind: 'queue-check', ...check })
  const response = await session.next(stepMs)
  session.close()
  return response.ok && response.value.kind === 'queue-state' ? response.value : null
}

/** `respond` returns null for a token that it does not know. The other side then learns nothing. */
export async function serveQueueCheck(
  link: PairingLink,
  clock: Clock,
  respond: (check: QueueCheck) => Promise<QueueState | null>,
): Promise<void> {
  const session = new PairingSession(link, clock)
  try {
    const request = await session.next(stepMs)
    if (!request.ok || request.value.kind !== 'queue-check') return
    const state = await respond(request.value)
    if (state !== null) session.send({ kind: 'queue-state', ...state })
  } finally {
    session.close()
  }
}
