/**
 * Pairing on the device where the user types the code. Normally this is a member, which connects to the joiner, proves the code, adds
 * the joiner to the group and sends it an invitation. If the code turns out to be a member's, this device joins instead.
 */
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { causeOf, sentences, textField, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { Parent } from '../../core/data-dir/parent-file.ts'
import { type ApiError, failWith } from '../../core/requests/errors.ts'
import { dataNotesFormat } from '../../logic/replicated/format.ts'
import { hasSpoken } from '../../logic/replicated/members/table.ts'
import { codeCheck } from '../../network/identity/code-check.ts'
import { type Credential, newCredential } from '../../network/identity/credential.ts'
import { updateFirst } from '../../network/identity/error-messages.ts'
import { pairWith } from '../../network/identity/pair-with.ts'
import type {
  JoinerInfo,
  PairedJoiner,
  PendingJoin,
  PresentGroup,
} from '../../network/identity/pairing.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import { dialFirstAvailable, pairingDialer } from '../../network/transport/pairing-link.ts'
import type { CodePorts } from './code-ports.ts'
import { toApiError } from './pairing-errors.ts'
import type { PairingMember } from './pairing-member.ts'

export type AddResult = Outcome<{ readonly deviceId: DeviceId }, ApiError>

export interface InvitingPorts extends Pick<CodePorts, 'clock' | 'random' | 'log'> {
  readonly channel: ChannelOf
  /** This device's current addresses. */
  readonly addresses: readonly string[]
  readonly member: PairingMember
  readonly name: string
  /** The group that ours was recovered from. */
  readonly parent: Parent | null
  /** Called if the dialed device is hosting (reverse pairing), which makes this device the joiner. */
  joinByCode(entry: JoinByCode): Promise<AddResult>
  /** Recovers the group, and then repeats the request. */
  recoverAndInvite(request: InviteRequest): Promise<AddResult>
}

/** What this device needs to join the group of the member whose code was typed here. */
export interface JoinByCode {
  readonly paired: PairedJoiner
  /** The key used for pairing. It becomes this device's key as a member. */
  readonly credential: Credential
  readonly addresses: readonly string[]
  /** The user has agreed to migrate this device's notes into the group. */
  readonly bring: boolean
}

export interface InviteRequest {
  /** The joiner's addresses, the most likely first. */
  readonly addresses: readonly string[]
  readonly code: string
  /** The user has agreed to migrate the joiner's notes into the group. */
  readonly bring: boolean
  /** The user has agreed to a recovery, if the group is deadlocked by a copy [E12]. */
  readonly recover: boolean
  /** The joiner's name, if discovery currently sees it. */
  readonly discoveredName: string | null
}

/** Without a leader a join cannot progress; the user is told so after this time. */
const leaderlessMs = 10_000
/** How long to wait for the joiner to switch memberships, so that it is ready when the user sees success. */
const takeoverMs = 60_000

/**
 * Adds a joiner; runs on any member. Checks the code, then the consent to bring the joiner's notes, then that the group can
 * commit. Only then is the code consumed and the leader asked for the change.
 */
export async function invite(ports: InvitingPorts, request: InviteRequest): Promise<AddResult> {
  const { random, clock, member } = ports
  // This device may turn out to be the joiner, and a new membership needs a new key.
  const credential = mayJoin(member) ? newCredential(random) : member.identity.credential
  const { addresses, code, bring } = request
  const [address = ''] = addresses
  const dialOne = pairingDialer(ports.channel(credential), clock)
  const dial = dialFirstAvailable(dialOne, addresses, clock)
  const { pin } = credential
  const paired = await pairWith({ address, code, pin, dial, check: codeCheck(random), clock })
  if (!paired.ok) {
    const isBlocked = request.discoveredName !== null && paired.error.kind === 'unreachable'
    return fail(isBlocked ? firewallError(request.discoveredName) : toApiError(paired.error))
  }
  const { joiner } = paired.value
  const { present } = joiner
  if (joiner.isHost) return ports.joinByCode({ paired: paired.value, credential, addresses, bring })
  const blocker = member.self.groupBlocker()
  if (blocker !== null) {
    paired.value.abandon()
    return fail(blocker)
  }
  if (present !== undefined && isDisconnectedMember(member, present)) {
    paired.value.linked({ id: member.selfId, name: ports.name, bring: false })
    if (await member.memberAddresses.link(present.id, addresses))
      return ok({ deviceId: present.id })
    return failWith(
      'not-now',
      message(
        'pairing.already-member',
        '{name} is already in your group, but couldn’t be reached. Keep both devices online for a moment.',
        { name: joiner.name },
      ),
    )
  }
  if (request.recover && needsRecovery(member, joiner, bring)) {
    paired.value.abandon()
    return ports.recoverAndInvite(request)
  }
  const error = await invitationBlocker(member, paired.value, bring)
  if (error !== null) {
    paired.value.abandon()
    return fail(error)
  }
  const confirmed = await paired.value.confirm({ id: member.selfId, name: ports.name, bring })
  if (!confirmed.ok) return fail(toApiError(confirmed.error))
  const { abandon } = paired.value
  return admitJoiner(ports, { ...paired.value, reject: abandon }, bring)
}

/** Whether only the vote of a retired id is missing to add the joiner. */
function needsRecovery(member: PairingMember, joiner: JoinerInfo, bring: boolean): boolean {
  const isWelcome = checkJoinerFormat(member, joiner) === null && (bring || !joiner.hasNotes)
  return isWelcome && member.outdatedMembers.isDeadlocked
}

/** Whether the device may join a group without leaving its own first: it is alone or removed, or has no leader that could remove it. */
export function mayJoin({ roster, self }: PairingMember): boolean {
  const { isRemoved, leaderId } = self
  return isRemoved || leaderId === null || roster.members().every(({ isSelf }) => isSelf)
}

/** Adds an approved joiner, sends it the invitation, and waits until it has joined. */
export async function admitJoiner(
  ports: InvitingPorts,
  paired: Pick<PendingJoin, 'joiner' | 'complete' | 'reject'>,
  bring: boolean,
): Promise<AddResult> {
  const { member } = ports
  const { id, name, addresses, pin } = paired.joiner
  // The group may have switched its format while the user was asked.
  const outdated = checkJoinerFormat(member, paired.joiner)
  const added =
    outdated !== null
      ? fail(outdated)
      : await member.group.add({ id, name, addresses: [...addresses], pin })
  if (!added.ok) {
    paired.reject(added.error.message)
    return added
  }
  const response = sendInvitation(ports, paired, bring)
  const reply = await waitForJoiner(member, paired.joiner, response)
  return reply.ok ? ok({ deviceId: id }) : reply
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

/**
 * True if the device is a current member that only lost contact. It must keep its id, or the group would lose its vote. It is a
 * clone instead if that member is online, or if it does not know this device.
 */
export function isDisconnectedMember(
  member: PairingMember,
  { clusterId, id, others }: PresentGroup,
): boolean {
  const { identity, selfId, roster, network, outdatedMembers } = member
  if (clusterId !== identity.clusterId || !others.includes(selfId)) return false
  return roster.memberIds().includes(id) && !network.isOnline(id) && !outdatedMembers.has(id)
}

/**
 * A warning that the joiner's notes would arrive without their history, or null. Only old releases omit `reads`, and they migrate none.
 */
export function historyWarning({ name, hasNotes, reads }: JoinerInfo): Message | null {
  if (!hasNotes || reads !== undefined) return null
  return message(
    'pairing.history-left',
    '{name} runs an older version of Quire, so the version history of its notes won’t be included. To keep the history, update Quire on {name} first.',
    { name },
  )
}

/** Why the joiner must be updated before it can join; null if it reads the format that the group uses. */
export function checkJoinerFormat(
  { machine, attachments }: PairingMember,
  { name, reads = 1, outdatedPhone }: JoinerInfo,
): ApiError | null {
  // A group may hold a canvas or a base as a note before the entry that raises its format is applied.
  const format = Math.max(
    machine.state.format,
    attachments.dataFiles.size > 0 ? dataNotesFormat : 1,
  )
  return reads >= format ? null : userError('not-now', updateFirst(outdatedPhone ?? name))
}

/** Why the joiner cannot be added now; null if it can. These checks do not consume the code. */
async function invitationBlocker(
  member: PairingMember,
  { joiner }: PairedJoiner,
  bring: boolean,
): Promise<ApiError | null> {
  const outdated = checkJoinerFormat(member, joiner)
  if (outdated !== null) return outdated
  if (joiner.hasNotes && !bring) {
    const text = message(
      'pairing.has-notes',
      '{name} already has notes. To add it, include its notes; the code is still valid.',
      { name: joiner.name },
    )
    const warning = historyWarning(joiner)
    const error = userError('newcomer-has-notes', sentences(text, warning))
    return warning === null ? error : { ...error, ...textField('warning', warning) }
  }
  const can = await member.group.canChange()
  if (can.ok) return null
  // Only our own members are unreachable. The joiner answered, and the same code may be typed again.
  const kind = can.error.kind === 'unavailable' ? 'not-now' : can.error.kind
  return userError(
    kind,
    message('pairing.code-still-valid', '{cause} The code is still valid.', {
      cause: causeOf(can.error),
    }),
  )
}

/** The joiner's reply to its invitation. `error` is null unless it cannot join. */
interface InvitationReply {
  error: string | null
}

/** Removes the joiner at once if it reports that it cannot join. The leader removes a silent one after a timeout. */
function sendInvitation(
  { member, log, addresses, parent }: InvitingPorts,
  paired: Pick<PairedJoiner, 'joiner' | 'complete'>,
  bring: boolean,
): InvitationReply {
  const response: InvitationReply = { error: null }
  const { clusterId } = member.identity
  const { id } = paired.joiner
  // Our own addresses in the log may be from another network.
  const members = member.roster
    .addressBook()
    .map((record) => (record.id === member.selfId ? { ...record, addresses } : record))
  const completeOrRemove = async (): Promise<void> => {
    const joined = await paired.complete({ clusterId, id, members, bring, parent })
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
): Promise<Outcome<null, ApiError>> {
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
  if (isRemoved()) {
    const cause = response.error
    const text =
      cause === null
        ? message(
            'pairing.newcomer-silent',
            '{name} didn’t respond, so it wasn’t added. Its notes are unchanged; show a new code there to try again.',
            { name },
          )
        : message('pairing.newcomer-failed', '{name} wasn’t added. It reported: {cause}', {
            name,
            cause,
          })
    return failWith('not-now', text)
  }
  const hasSwitched = () => member.roster.joinStageOf(id) === 'complete'
  await member.conditions.until(() => hasSwitched() || isStopped(), takeoverMs)
  return ok(null)
}
