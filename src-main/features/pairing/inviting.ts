import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, sentences, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { withProven } from '../../core/cluster/discovery/member-addresses.ts'
import { type ApiError, failWith } from '../../core/requests/errors.ts'
import { codeCheck } from '../../network/identity/code-check.ts'
import { newCredential } from '../../network/identity/credential.ts'
import { pairWith } from '../../network/identity/pair-with.ts'
import type { JoinerInfo, PairedJoiner, Side } from '../../network/identity/pairing.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import { dialFirstAvailable, pairingDialer } from '../../network/transport/pairing-link.ts'
import { type AdmissionPorts, chooseAdmission } from './admission.ts'
import { type AddResult, canceled } from './attempt.ts'
import type { CodePorts } from './code-ports.ts'
import { collectionsText, describeJoin, mismatchWarning } from './collection-names.ts'
import { follows, joinerMustLeaveFirst } from './following.ts'
import { invitedAncestors } from './invitation.ts'
import { alreadyMemberMessage } from './join-messages.ts'
import type { JoinByCode } from './joiner-info.ts'
import { toApiError } from './pairing-errors.ts'
import type { PairingMember } from './pairing-member.ts'
import {
  claimOf,
  finishRelink,
  isRelink,
  type Relation,
  type Relink,
  relationTo,
} from './relinking.ts'

export interface InvitingPorts extends AdmissionPorts, Pick<CodePorts, 'clock'> {
  readonly channel: ChannelOf
  readonly side: Side
  /** Called if the dialed device is hosting (reverse pairing), which makes this device the joiner. */
  joinByCode(entry: JoinByCode): Promise<AddResult>
  /** Recovers the group, and then repeats the request. */
  recoverAndInvite(request: InviteRequest): Promise<AddResult>
}

/** What the user has typed and chosen. */
export interface AddChoices {
  readonly code: string
  /** The user has agreed to bring the joiner's notes into the group. */
  readonly bring: boolean
  /** The user has agreed to a recovery, if the group is deadlocked by a copy [E12]. */
  readonly recover?: boolean
  /** Without a majority, let the addition wait instead of refusing it. */
  readonly queue?: boolean
  /** If the two collections have different names, leave the code unspent and ask the user. */
  readonly checkCollections?: boolean
  /** If the code would take this device out of a group with other members, leave it unspent and ask the user. */
  readonly checkLeaving?: boolean
}

export interface InviteRequest extends AddChoices {
  /** The joiner's addresses, the most likely first. */
  readonly addresses: readonly string[]
  /** The joiner's name, if discovery currently sees it. */
  readonly discoveredName: string | null
}

/**
 * Adds a joiner; runs on any member. Checks the code, the collections' names, the consent to bring the joiner's notes, and that the
 * group can commit. Only then is the code consumed and the leader asked for the change.
 */
export async function invite(ports: InvitingPorts, request: InviteRequest): Promise<AddResult> {
  const { random, clock, member, side, attempt } = ports
  // This device may turn out to be the joiner, and a new membership needs a new key.
  const credential = newCredential(random)
  const { addresses, code, bring, queue = false, checkCollections, checkLeaving } = request
  const [address = ''] = addresses
  const dialOne = pairingDialer(ports.channel(credential), clock)
  const dial = dialFirstAvailable(dialOne, addresses, clock)
  const { pin } = credential
  const paired = await pairWith({ address, code, pin, dial, check: codeCheck(random), clock })
  if (!paired.ok) {
    const isBlocked = request.discoveredName !== null && paired.error.kind === 'unreachable'
    return fail(isBlocked ? firewallError(request.discoveredName) : toApiError(paired.error))
  }
  const { joiner, abandon } = paired.value
  if (attempt.isCanceled) {
    abandon()
    return fail(canceled)
  }
  attempt.onCancel(abandon)
  if (joiner.isHost) {
    const choices = { bring, queue, checkCollections, checkLeaving, attempt }
    return ports.joinByCode({ paired: paired.value, credential, ...choices })
  }
  const blocker = member.self.groupBlocker()
  if (blocker !== null) {
    abandon()
    return fail(blocker)
  }
  const relation = relationTo(member, joiner)
  if (isRelink(relation)) return relink(ports, paired.value, relation)
  const stays = membershipBlocker(ports, joiner, relation)
  if (stays !== null) {
    abandon()
    return failWith('not-now', stays)
  }
  const mismatch = checkCollections ? mismatchWarning(joiner, side) : null
  if (mismatch !== null) {
    paired.value.postpone(side)
    return failWith('to-confirm', mismatch)
  }
  if (request.recover && needsRecovery(member, joiner, bring)) {
    abandon()
    return ports.recoverAndInvite(request)
  }
  const error = invitationBlocker(ports, paired.value, bring)
  // A former member, or one that was left out of a recovery, has no group to wait for, though it may not know that.
  const isLeftOut =
    relation.kind === 'former' || follows(joiner.present?.clusterId, invitedAncestors(ports))
  const candidate: JoinerInfo = isLeftOut ? { ...joiner, mayQueue: true } : joiner
  const admit = error === null ? await chooseAdmission(ports, candidate, queue) : fail(error)
  if (!admit.ok) {
    if (error?.kind === 'newcomer-has-notes') paired.value.postpone(side)
    else abandon()
    const cause = member.outdatedMembers.isDeadlocked ? deadlocked : admit.error
    return fail(error ?? withValidCode(cause))
  }
  if (attempt.isCanceled) return fail(canceled)
  const kept = await member.memberAddresses.keep(joiner.id, paired.value.address)
  if (!kept.ok) {
    abandon()
    return fail(withValidCode(kept.error))
  }
  const confirmed = await paired.value.confirm({ id: member.selfId, ...side, bring })
  if (!confirmed.ok) return fail(toApiError(confirmed.error))
  if (attempt.isCanceled) return fail(canceled)
  const reached = { ...joiner, addresses: withProven(paired.value.address, joiner.addresses) }
  const added = await admit.value(
    ports,
    { ...paired.value, joiner: reached, reject: abandon },
    bring,
  )
  if (!added.ok) return added
  return ok({ ...added.value, ...collectionsText({ joiner, host: side }, !added.value.queued) })
}

/** The device that shows the code is a member already. */
async function relink(
  ports: InvitingPorts,
  paired: PairedJoiner,
  relation: Relink,
): Promise<AddResult> {
  const { member, side, attempt } = ports
  attempt.finalize(null)
  const claim = claimOf(member)
  const from = claim === null ? undefined : { member: claim, addresses: ports.addresses }
  const agreed = await paired.linked({ id: member.selfId, name: side.name, bring: false }, from)
  if (!agreed.ok) return fail(toApiError(agreed.error))
  const linked = await finishRelink(member, relation, paired)
  return linked.ok ? ok({ deviceId: relation.id, reconnected: true }) : linked
}

/** Whether only the vote of a retired id is missing to add the joiner. */
function needsRecovery(member: PairingMember, joiner: JoinerInfo, bring: boolean): boolean {
  return (bring || !joiner.hasNotes) && member.outdatedMembers.isDeadlocked
}

/** Why the joiner stays in the group that it has; null if it may change to this one. */
function membershipBlocker(
  ports: InvitingPorts,
  joiner: JoinerInfo,
  relation: Relation,
): Message | null {
  const reason = joinerMustLeaveFirst(joiner, invitedAncestors(ports))
  return reason !== null && relation.kind === 'duplicate'
    ? alreadyMemberMessage(joiner.name)
    : reason
}

function firewallError(name: string): ApiError {
  return userError(
    'unreachable',
    message(
      'pairing.firewall',
      'A firewall on {name} is blocking the connection. Run the command shown below its code, or show a code here and enter it there.',
      { name },
    ),
  )
}

/** Why the joiner cannot be added now; null if it can. These checks do not consume the code. */
function invitationBlocker(
  { side: host }: InvitingPorts,
  { joiner }: PairedJoiner,
  bring: boolean,
): ApiError | null {
  if (joiner.hasNotes && !bring) {
    const text = message(
      'pairing.has-notes',
      '{name} already has notes. To add it, include its notes; the code is still valid.',
      { name: joiner.name },
    )
    return {
      ...userError('newcomer-has-notes', sentences(text, describeJoin({ joiner, host }))),
      ...collectionsText({ joiner, host }),
    }
  }
  return null
}

/** Only our own members are unreachable. The joiner answered, and the same code may be typed again. */
const deadlocked: ApiError = userError(
  'not-now',
  message(
    'pairing.deadlocked',
    'Your other device came back as an older copy, so there is no majority. Add --recover, or “recover” in the API, to start a new group first.',
  ),
)

function withValidCode(error: ApiError): ApiError {
  return userError(
    error.kind === 'unavailable' ? 'not-now' : error.kind,
    message('pairing.code-still-valid', '{cause} The code is still valid.', {
      cause: causeOf(error),
    }),
  )
}
