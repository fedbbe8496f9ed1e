import type { ConditionWaiter } from '../../src-shared/base/condition-waiter.ts'
import type { DeviceId } from '../../src-shared/base/ids.ts'
import type { Outcome } from '../../src-shared/base/outcome.ts'
import type { Text } from '../../src-shared/i18n/fields.ts'
import type { JoiningProgress } from '../../src-shared/ipc/devices.ts'
import type { MemberAddresses } from '../cluster/discovery/member-addresses.ts'
import type { Group } from '../cluster/group.ts'
import type { LocalMember } from '../cluster/local-member.ts'
import type { OutdatedMembers } from '../cluster/outdated-members.ts'
import type { Roster } from '../cluster/roster.ts'
import type { Credential } from '../identity/credential.ts'
import type { Identity } from '../identity/identity.ts'
import type { Invitation } from '../identity/pairing.ts'
import type { PeerNetwork } from '../net/peer-network.ts'
import type { StateMachine } from '../state/machine.ts'

/** What both sides of pairing need of the current membership. */
export interface PairingMember {
  readonly selfId: DeviceId
  readonly identity: Identity
  readonly self: Pick<LocalMember, 'leaderId' | 'isRemoved' | 'isFenced' | 'writeBlocker'>
  readonly machine: Pick<StateMachine, 'state'>
  readonly roster: Pick<Roster, 'members' | 'memberIds' | 'addressBook' | 'joined'>
  readonly group: Pick<Group, 'add' | 'remove' | 'canChange'>
  readonly memberAddresses: Pick<MemberAddresses, 'link'>
  readonly network: Pick<PeerNetwork, 'isOnline'>
  readonly outdatedMembers: Pick<OutdatedMembers, 'has'>
  readonly conditions: ConditionWaiter
}

export interface Joining {
  readonly invitation: Invitation
  /** Name of the device that adds this one. */
  readonly host: string
  /** The new key, with which this device was paired. */
  readonly credential: Credential
  /** `join` returns after this long without progress; the join continues in the background. */
  readonly idleMs: number
  progressed(progress: JoiningProgress): void
}

/** A join that is under way. */
export interface Entering {
  /** Name of the device that adds this one. */
  readonly host: string
  /** Resolves when the new membership has taken over or was abandoned. The error is a message for the user. */
  readonly ended: Promise<Outcome<null, Text>>
}
