import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { type Ancestor, ancestorsOf, type Parent } from '../../core/data-dir/parent-file.ts'
import { type Invitation, invitedAncestorsMax } from '../../network/identity/pairing.ts'
import type { PairingMember } from './pairing-member.ts'

export interface InvitationPorts {
  /** This device's current addresses. */
  readonly addresses: readonly string[]
  readonly member: PairingMember
  /** The group that ours was recovered from. */
  readonly parent: Parent | null
}

export function invitedAncestors({ parent }: Pick<InvitationPorts, 'parent'>): readonly Ancestor[] {
  const nearest = ancestorsOf(parent).slice(0, invitedAncestorsMax)
  return nearest.map(({ clusterId, index }) => ({ clusterId, index }))
}

/** What the host tells a joiner of its group. */
export function invitationFor(
  ports: InvitationPorts,
  { id }: { readonly id: DeviceId },
  bring: boolean,
): Invitation {
  const { member, addresses } = ports
  // Our own addresses in the log may be from another network.
  const members = member.roster
    .addressBook()
    .filter(({ isUnconfirmed }) => !isUnconfirmed)
    .map((record) => (record.id === member.selfId ? { ...record, addresses } : record))
  const ancestors = invitedAncestors(ports)
  return { clusterId: member.identity.clusterId, id, members, bring, ancestors }
}
