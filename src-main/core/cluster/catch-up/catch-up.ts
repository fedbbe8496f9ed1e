import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { isMemberOf } from '../../../consensus/raft/entry.ts'
import type { Journal } from '../../../consensus/replica/ports.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { deletionsIn } from '../../state/deletions.ts'
import type { StateMachine } from '../../state/machine.ts'
import { isDifference } from '../failure.ts'
import type { LogComparison } from '../forks/log-comparison.ts'
import type { GuestPeers } from '../guest-peers.ts'
import type { LocalMember } from '../local-member.ts'
import type { Roster } from '../roster.ts'
import { LogFetcher } from './log-fetcher.ts'
import { LogServer } from './log-server.ts'

export interface CatchUpPorts extends HostPorts<'clock' | 'log'> {
  readonly selfId: DeviceId
  readonly self: LocalMember
  /** This membership began with an addition that was queued, so it may never meet a leader [E32]. */
  readonly isQueued: boolean
  readonly machine: Pick<StateMachine, 'state' | 'isWaiting'>
  readonly roster: Pick<Roster, 'otherRecords'>
  readonly replica: Replica
  readonly journal: Journal
  readonly network: { isOnline(id: DeviceId): boolean }
  readonly peers: Peers
  readonly logs: Pick<LogComparison, 'isMatched' | 'mayReplaceFrom'>
  readonly guests: Pick<GuestPeers, 'isAdmitted'>
  readonly conditions: ConditionWaiter
  taken(from: DeviceId, index: number): void
  broken(error: unknown): void
}

/** Both sides of passing committed entries between members, with the rules for who takes part. */
export function createCatchUp(ports: CatchUpPorts): {
  readonly logServer: LogServer
  readonly logFetcher: LogFetcher
} {
  const { selfId, self, machine, roster, network, peers, guests, logs } = ports
  const isInLog = (id: DeviceId): boolean => machine.state.members.get(id)?.removedAt === null
  /** A device whose state is in doubt must not spread it. */
  const isFit = (): boolean => !self.isRemoved && !self.isClosed && !isDifference(self.failure)
  const takesPart = (): boolean => isInLog(selfId) && isFit()
  /** Any other new device gets its log from the leader. */
  const mayTake = (): boolean => takesPart() || (ports.isQueued && isFit())
  /** Includes members that only a peer has named so far. The address book alone would include a removed outgoing voter [G8]. */
  const partners = (): readonly DeviceId[] =>
    roster
      .otherRecords()
      .map(({ id }) => id)
      .filter((id) => isInLog(id) || !machine.state.members.has(id))
  const hasOnlineLeader = (): boolean =>
    self.leaderId !== null && (self.leaderId === selfId || network.isOnline(self.leaderId))
  const logServer = new LogServer({
    ...ports,
    // A log that is ahead of a member's has that member's addition, unless it has forked.
    mayGiveTo: (id) =>
      takesPart() && (guests.isAdmitted(id) || (isInLog(id) && partners().includes(id))),
    withheldUpTo: (id) => (guests.isAdmitted(id) ? deletionsIn(machine.state).upTo : 0),
    addedAt: (id) => machine.state.members.get(id)?.addedAt ?? 0,
  })
  const logFetcher = new LogFetcher({
    ...ports,
    peers: {
      online: () => partners().filter((id) => network.isOnline(id) && logs.isMatched(id)),
      request: peers.request,
    },
    isNeeded: () => !hasOnlineLeader() && mayTake() && !machine.isWaiting,
    mayReplaceFrom: (id) => logs.mayReplaceFrom(id),
    accepts: (confState) => isMemberOf(confState, BigInt(selfId)),
  })
  return { logServer, logFetcher }
}
