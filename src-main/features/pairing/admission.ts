/** Adds a joiner whose code is proven, now or through the queue, whichever of the two devices showed the code. */
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, englishOf, sentences } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { majority } from '../../core/cluster/status-sentence.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { hasSpoken } from '../../logic/replicated/members/table.ts'
import type { JoinerInfo, PairedJoiner, PendingJoin } from '../../network/identity/pairing.ts'
import { queueTokenBytes } from '../../network/identity/schemas.ts'
import { type AddResult, type Attempt, canceled } from './attempt.ts'
import type { CodePorts } from './code-ports.ts'
import { type InvitationPorts, invitationFor } from './invitation.ts'
import type { PairingMember } from './pairing-member.ts'
import type { AdditionQueue } from './queue/addition-queue.ts'
import { hostObstacle, type Stalls } from './stalls.ts'

export interface AdmissionPorts extends InvitationPorts, Pick<CodePorts, 'random' | 'log'> {
  readonly queue: Pick<AdditionQueue, 'enqueue' | 'blocker' | 'dismissEnded'>
  readonly stalls: Pick<Stalls, 'watch'>
  readonly attempt: Attempt
}

/** Without a leader a join cannot progress; the user is told so after this time. */
const leaderlessMs = 10_000
/** How long to wait for the joiner to switch memberships, so that it is ready when the user sees success. */
const takeoverMs = 60_000

type Admission = typeof admitJoiner

/** How the joiner can be added: now, or else through the queue, if both devices agree to that. Has no side effects. */
export async function chooseAdmission(
  { member, queue }: AdmissionPorts,
  joiner: JoinerInfo,
  mayQueue: boolean,
): Result<Admission> {
  const can = await member.group.canChange()
  if (can.ok) return ok(admitJoiner)
  if (!mayQueue || !mayGetMajority(member)) return can
  if (joiner.mayQueue) {
    const blocker = queue.blocker()
    return blocker === null ? ok(queueJoiner) : failWith('not-now', blocker)
  }
  const cannotWait = message(
    'pairing.cannot-queue',
    '{name} can’t wait for them, because it is still in a group.',
    { name: joiner.name },
  )
  return failWith(can.error.kind, sentences(causeOf(can.error), cannotWait))
}

/** A voter that has come back as an old copy never votes again. */
function mayGetMajority({ roster, outdatedMembers }: PairingMember): boolean {
  const voters = roster.members().filter(({ role }) => role === 'voter')
  return voters.filter(({ id }) => !outdatedMembers.has(id)).length >= majority(voters.length)
}

/** Sends the invitation before the commit. The queue does the rest. */
async function queueJoiner(
  ports: AdmissionPorts,
  paired: Pick<PendingJoin, 'joiner' | 'complete' | 'reject'>,
  bring: boolean,
): Promise<AddResult> {
  const { id, name, addresses, pin, reads = 1 } = paired.joiner
  const token = ports.random.bytes(queueTokenBytes).toHex()
  const entry = { id, hostId: ports.member.selfId, token, peer: { name, addresses, pin }, reads }
  const queued = await ports.queue.enqueue(entry, async () => {
    const stored = await paired.complete({
      ...invitationFor(ports, paired.joiner, bring),
      queueToken: token,
    })
    if (!stored.ok) return fail(causeOf(stored.error))
    return ports.attempt.finalize(null) ? stored : fail(causeOf(canceled))
  })
  if (queued.ok) {
    await ports.queue.dismissEnded(name)
    return ok({ deviceId: id, queued: true })
  }
  paired.reject(englishOf(queued.error))
  return failWith('not-now', queued.error)
}

/** Adds an approved joiner, sends it the invitation, and waits until it has joined. */
async function admitJoiner(
  ports: AdmissionPorts,
  paired: Pick<PendingJoin, 'joiner' | 'complete' | 'reject'>,
  bring: boolean,
): Promise<AddResult> {
  const { member } = ports
  const { id, name, addresses, pin } = paired.joiner
  const added = await member.group.add({ id, name, addresses: [...addresses], pin })
  if (!added.ok) {
    paired.reject(added.error.message)
    return added
  }
  // Without the invitation, the joiner cannot read the log.
  if (!ports.attempt.finalize({ deviceId: id })) {
    await member.group.remove(id, null)
    return fail(canceled)
  }
  const response = sendInvitation(ports, paired, bring)
  const waiting = waitForJoiner(member, paired.joiner, response)
  const { result, stall } = await ports.stalls.watch(waiting, () => hostObstacle(member, id, name))
  if (!result.ok) return failWith(result.error.kind, sentences(causeOf(result.error), stall))
  await ports.queue.dismissEnded(name)
  return ok({ deviceId: id })
}

/** The joiner's reply to its invitation. `error` is null unless it cannot join. */
interface InvitationReply {
  error: string | null
}

/** Removes the joiner at once if it reports that it cannot join. The leader removes a silent one after a timeout. */
function sendInvitation(
  ports: AdmissionPorts,
  paired: Pick<PairedJoiner, 'joiner' | 'complete'>,
  bring: boolean,
): InvitationReply {
  const { member, log } = ports
  const response: InvitationReply = { error: null }
  const { id } = paired.joiner
  const completeOrRemove = async (): Promise<void> => {
    const joined = await paired.complete(invitationFor(ports, paired.joiner, bring))
    if (joined.ok) return
    response.error = joined.error.message
    log.warn(`app: ${id} was added to the group but failed to join: ${response.error}`)
    await member.group.remove(id, null)
  }
  void completeOrRemove()
  return response
}

/** Resolves when the joiner has responded as a member. Fails if it was removed again, or if this device can no longer commit. */
async function waitForJoiner(
  member: PairingMember,
  { id, name }: PairedJoiner['joiner'],
  response: InvitationReply,
): Result<null> {
  const record = () => member.machine.state.members.get(id)
  const isRemoved = () => record() === undefined || record()?.removedAt !== null
  // Stop waiting if this device can no longer write. It may have to be added again itself, which is blocked while it adds another.
  const isStopped = () => member.self.groupBlocker() !== null
  while (!(await member.conditions.until(() => hasSpoken(record()) || isRemoved(), leaderlessMs))) {
    if (member.self.isRemoved) {
      return failWith(
        'removed',
        message('pairing.host-left', 'This device left its group before {name} responded.', {
          name,
        }),
      )
    }
    if (member.self.leaderId !== null && !isStopped()) continue
    return failWith(
      'unavailable',
      message(
        'pairing.added-no-majority',
        '{name} was added, but not enough devices are online. It will finish joining when they are back.',
        { name },
      ),
    )
  }
  const hasSwitched = () => member.roster.joinStageOf(id) === 'complete'
  await member.conditions.until(() => hasSwitched() || isRemoved() || isStopped(), takeoverMs)
  if (isRemoved() || response.error !== null)
    return failWith('not-now', whyNotAdded(name, record()?.removedBy === id, response.error))
  return ok(null)
}

/** A joiner removes itself only if it has no room [E36]. */
function whyNotAdded(name: string, hasWithdrawn: boolean, cause: string | null): Message {
  if (cause !== null)
    return message('pairing.newcomer-failed', '{name} wasn’t added. It reported: {cause}', {
      name,
      cause,
    })
  if (hasWithdrawn) {
    return message(
      'pairing.newcomer-full',
      '{name} wasn’t added, because its disk has no room for your notes. Its own notes are unchanged. Free up some space on it, and try again.',
      { name },
    )
  }
  return message(
    'pairing.newcomer-silent',
    '{name} didn’t respond, so it wasn’t added. Its notes are unchanged; show a new code there to try again.',
    { name },
  )
}
