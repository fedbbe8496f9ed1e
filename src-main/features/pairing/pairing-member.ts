/** The interfaces between pairing and the device's memberships, which app/membership implements. */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { JoiningProgress } from '../../../src-shared/ipc/devices.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { MemberAddresses } from '../../core/cluster/discovery/member-addresses.ts'
import type { Group } from '../../core/cluster/group.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { LostExchange } from '../../core/cluster/lost-exchange.ts'
import type { OutdatedMembers } from '../../core/cluster/outdated-members.ts'
import type { ReplicationStatus } from '../../core/cluster/replication/replication-status.ts'
import type { Roster } from '../../core/cluster/roster.ts'
import type { UnconfirmedMembers } from '../../core/cluster/unconfirmed-members.ts'
import type { Recovery } from '../../core/data-dir/recover.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { Credential } from '../../network/identity/credential.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { Invitation } from '../../network/identity/pairing.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'

/** What both sides of pairing need of the current membership. */
export interface PairingMember {
  readonly selfId: DeviceId
  readonly identity: Identity
  readonly self: Pick<
    LocalMember,
    'leaderId' | 'isRemoved' | 'isFenced' | 'isLeaving' | 'groupBlocker'
  >
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly files: Pick<Recovery, 'storage' | 'peerRecords'>
  readonly unconfirmed: Pick<UnconfirmedMembers, 'add'>
  readonly roster: Pick<
    Roster,
    | 'members'
    | 'otherRecords'
    | 'isOnline'
    | 'memberIds'
    | 'addressBook'
    | 'joinStageOf'
    | 'needsUpdate'
    | 'versionOf'
  >
  readonly group: Pick<Group, 'add' | 'announceFor' | 'remove' | 'removeThroughPeers' | 'canChange'>
  readonly memberAddresses: Pick<MemberAddresses, 'of' | 'keep' | 'link' | 'linkProven'>
  readonly replication: Pick<ReplicationStatus, 'row'>
  readonly network: Pick<PeerNetwork, 'isOnline' | 'membersChanged'>
  readonly lostExchange: Pick<LostExchange, 'sendToAll'>
  readonly outdatedMembers: Pick<OutdatedMembers, 'has' | 'isDeadlocked'>
  readonly conditions: ConditionWaiter
  readonly attachments: Pick<Attachments, 'dataFiles'>
}

/** The parameters for joining a group, once the code is proven. */
export interface JoinRequest {
  readonly invitation: Invitation
  /** Name of the device that adds this one. */
  readonly host: string
  /** Where this device has proven the host's code; null if it showed the code itself. */
  readonly dialed: { readonly hostId: DeviceId; readonly address: string } | null
  /** The new key, with which this device was paired. */
  readonly credential: Credential
  /** `join` returns after this long without progress; the join continues in the background. */
  readonly idleMs: number
  onProgress(progress: JoiningProgress): void
}

/** A join in progress: the new membership runs beside the old one until it takes over. */
export interface ActiveJoin {
  /** Name of the device that adds this one. */
  readonly host: string
  /** Resolves when the new membership has taken over or was abandoned. The error is a message for the user. */
  readonly ended: Promise<Outcome<null, Text>>
}
