/** A code between two members of one group adds nobody. It connects them, also if one was away while the other was added [E35]. */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { withProven } from '../../core/cluster/discovery/member-addresses.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import type { JoinerInfo, MemberClaim, PairedJoiner } from '../../network/identity/pairing.ts'
import { isOlderCopy } from '../../network/transport/hello-verdict.ts'
import type { PairingMember } from './pairing-member.ts'

/** What a device has said about itself, after the code was proven. */
type OtherDevice = Pick<JoinerInfo, 'name' | 'addresses' | 'member'>

/** What the other device is to this one's group. */
export type Relation =
  /** It is alone, or in another group. */
  | { readonly kind: 'foreign' }
  /** A member that only lacks a link. It must keep its id, or the group would lose its vote. */
  | { readonly kind: 'member'; readonly id: DeviceId }
  /** It says that it was added after all that this device has applied. */
  | { readonly kind: 'unconfirmed'; readonly id: DeviceId; readonly record: MemberRecord }
  /** It was removed, or is an older copy of a member. It can return only under a new id. */
  | { readonly kind: 'former' }
  /** Its id is in use: here, or by a member that is connected. */
  | { readonly kind: 'duplicate' }
  /** It names this group, but the log contradicts it. */
  | { readonly kind: 'stranger' }

export type Relink = Extract<Relation, { readonly kind: 'member' | 'unconfirmed' }>

export function isRelink(relation: Relation): relation is Relink {
  return relation.kind === 'member' || relation.kind === 'unconfirmed'
}

/** Null if this device is alone, or no longer counts as a member. */
export function claimOf(member: PairingMember): MemberClaim | null {
  const { selfId: id, identity, self, machine, roster, files } = member
  const record = machine.state.members.get(id)
  if (record === undefined || self.isRemoved || self.isFenced) return null
  if (roster.memberIds().length < 2) return null
  return {
    clusterId: identity.clusterId,
    id,
    pin: identity.credential.pin,
    addedAt: record.addedAt,
    applied: machine.index,
    boot: identity.bootCounter,
    lastIndex: files.storage.lastIndex(),
  }
}

export function relationTo(member: PairingMember, other: OtherDevice): Relation {
  const { selfId, identity, self, machine, roster, network, outdatedMembers, files } = member
  const { member: claim } = other
  if (claim?.clusterId !== identity.clusterId || self.isRemoved || self.isFenced)
    return { kind: 'foreign' }
  const { id } = claim
  if (id === selfId) return { kind: 'duplicate' }
  const record =
    machine.state.members.get(id) ?? roster.addressBook().find((each) => each.id === id)
  if (record === undefined) return relationToUnknown(member, other, claim)
  if (record.removedAt !== null || outdatedMembers.has(id)) return { kind: 'former' }
  if (claim.pin !== record.pin) return { kind: 'stranger' }
  if (network.isOnline(id)) return { kind: 'duplicate' }
  // A copy that knows this device gets as far as its hello, which retires its id [E12].
  const knowsThisDevice = claim.applied >= (machine.state.members.get(selfId)?.addedAt ?? 0)
  const isCopy = !knowsThisDevice && isOlderCopy(claim, files.peerRecords.get(id))
  return isCopy ? { kind: 'former' } : { kind: 'member', id }
}

function relationToUnknown(
  { machine }: PairingMember,
  { name, addresses }: OtherDevice,
  claim: MemberClaim,
): Relation {
  const { id, pin, addedAt, applied } = claim
  if (addedAt <= machine.index || applied < addedAt) return { kind: 'stranger' }
  const record = { id, name, addresses, pin, addedAt, removedAt: null, removedBy: null }
  return { kind: 'unconfirmed', id, record }
}

/** Lets the other device in, durably. Call before telling anybody that the two are connected. */
export async function admitRelink(
  member: PairingMember,
  relink: Relink,
): Promise<Outcome<null, Message>> {
  try {
    if (relink.kind === 'unconfirmed') await member.unconfirmed.add(relink.record)
    return ok(null)
  } catch (error) {
    return fail(
      message('relink.not-stored', '{name} couldn’t save the connection: {cause}.', {
        name: member.machine.state.members.get(member.selfId)?.name ?? '',
        cause: causeOf(error),
      }),
    )
  }
}

/** On a device that shows a joiner's code, and is called `name`: another member has typed it. */
export async function acceptRelink(
  member: PairingMember,
  other: OtherDevice,
  name: string,
): Promise<Outcome<null, Message>> {
  const relation = relationTo(member, other)
  // This device has not noticed yet that its link is dead, or the hello will show a copy.
  if (relation.kind === 'duplicate') return ok(null)
  if (!isRelink(relation)) return fail(notMemberMessage(other.name, name))
  const admitted = await admitRelink(member, relation)
  if (admitted.ok) void member.memberAddresses.link(relation.id, other.addresses)
  return admitted
}

/** The last step on the device where the code was typed, after the other has agreed. */
export async function finishRelink(
  member: PairingMember,
  relink: Relink,
  { address, joiner: { name, addresses: reported } }: Pick<PairedJoiner, 'address' | 'joiner'>,
): Result<null> {
  const addresses = withProven(address, reported)
  const reachable =
    relink.kind === 'member' ? relink : { ...relink, record: { ...relink.record, addresses } }
  const admitted = await admitRelink(member, reachable)
  if (!admitted.ok) return failWith('not-now', admitted.error)
  if (await member.memberAddresses.linkProven(relink.id, address, reported)) return ok(null)
  return failWith(
    'not-now',
    message(
      'pairing.already-member',
      '{name} is already in your group, but couldn’t be reached. Keep both devices online for a moment.',
      { name },
    ),
  )
}

/** `name` is a former member or a stranger in the eyes of `member`. */
export function notMemberMessage(name: string, member: string): Message {
  return message(
    'relink.not-member',
    '{name} is no longer in the group of {member}. To add it again, choose “Show a code” on {name}, and enter that code on {member}.',
    { name, member },
  )
}
