import type { RawNode } from '../../consensus/raft/raw-node.ts'
import type { ReplicaPorts } from '../../consensus/replica/options.ts'
import { Replica } from '../../consensus/replica/replica.ts'
import { ChosenVoters } from '../../core/cluster/chosen-voters.ts'
import { isAloneIn, othersIn } from '../../core/cluster/conf-state.ts'
import { MemberReports } from '../../core/cluster/member-reports.ts'
import { ProgressReports } from '../../core/cluster/replication/progress-reports.ts'
import { RoomReports } from '../../core/cluster/room-reports.ts'
import { Roster } from '../../core/cluster/roster.ts'
import { Ticker, type TickerPorts } from '../../core/cluster/timing/ticker.ts'
import { UnconfirmedMembers } from '../../core/cluster/unconfirmed-members.ts'
import { UnmetMembers } from '../../core/cluster/unmet-members.ts'
import type { NetworkEvents } from '../../network/transport/network.ts'
import { Peers } from '../../network/transport/peer-requests.ts'
import type { Core } from './core.ts'
import type { MemberNetwork } from './membership-options.ts'

/** The log's replica and its links to the other members. These parts refer to one another, so they are created together. */
export type ReplicationParts = Readonly<ReturnType<typeof createReplicationParts>>

/** None is called before the membership is complete. */
export interface ReplicationListeners {
  readonly network: NetworkEvents
  ticks(): Ticks
  transferLeadership(): void
  /** Leader, role or indices may have moved. */
  changed(): void
  halt(error: unknown): void
  /** A guest has none, because its log holds only committed entries. */
  readonly beforeOverwrite?: ReplicaPorts['beforeOverwrite']
}

export type Ticks = Pick<
  TickerPorts,
  'tick' | 'isIdle' | 'isIsolated' | 'tickIsolated' | 'announce'
>

export function createReplicationParts(core: Core, raw: RawNode, listeners: ReplicationListeners) {
  const { options, files, machine, selfId, self, replication, byIndex, history } = core
  const { addresses, beginning, disk, clock, random, log, events } = options
  const host = { disk, clock, log }
  const { hints, hours, peerRecords, storage, journal } = files
  const ticker = new Ticker({
    clock,
    tickMs: core.tickMs,
    isLeader: () => self.leaderId === selfId,
    tick: () => listeners.ticks().tick(),
    isIdle: () => listeners.ticks().isIdle(),
    isIsolated: () => listeners.ticks().isIsolated(),
    tickIsolated: () => listeners.ticks().tickIsolated(),
    announce: () => listeners.ticks().announce(),
    transferLeadership: listeners.transferLeadership,
    forgetLeader: () => replica.forgetLeader(),
  })
  const roster: Roster = new Roster({
    selfId,
    table: () => machine.state.members,
    index: () => machine.index,
    confState: () => replica.confState,
    seeds: beginning.kind === 'join' ? beginning.members : [],
    isLinked: (id) => network.isOnline(id),
    row: (id) => replication.row(id),
    holdsAll: (id) => progress.holdsAll(id),
    hints: (id) => (id === selfId ? addresses() : hints.of(id)),
    chosenAt: (id) => chosenVoters.chosenAt(id),
    reportOf: (id) => memberReports.of(id),
    hours,
  })
  const roomReports: RoomReports = new RoomReports({
    selfId,
    clock,
    isFull: () => self.failure?.kind === 'full',
    isLinked: (id) => network.isOnline(id),
    isOnline: (id) => roster.isOnline(id) === true,
    changed: () => events.status(),
  })
  const progress: ProgressReports = new ProgressReports({
    selfId,
    replication,
    byIndex,
    hours,
    heartbeatMs: () => ticker.heartbeatMs,
    raft: () => replica.status(),
    applied: () => machine.index,
    present: () => roster.memberIds(),
    isOnline: (id) => network.isOnline(id),
    isJoining: (id) => roster.isJoining(id),
    roomOf: (id) => roomReports.of(id),
    broadcast: (table) => network.broadcastStatus(table),
    onReport: (table) => peerRecords.record(table),
    bootOf: (id) =>
      id === selfId ? core.identity.bootCounter : (peerRecords.get(id)?.boot ?? null),
    notes: (ids) => events.notes(ids),
    status: () => events.status(),
  })
  const network: MemberNetwork = options.network({
    members: () => roster.addressBook(),
    lastingAddresses: (id) => hints.lasting.of(id),
    incarnations: peerRecords,
    lastIndex: () => storage.lastIndex(),
    term: () => replica.basicStatus()?.hardState.term ?? 0,
    slowdown: () => ticker.slowdown,
    events: listeners.network,
  })
  const peers = new Peers({
    online: () => roster.memberIds().filter((id) => id !== selfId && network.isOnline(id)),
    request: (to, name, body, ms) => network.request(to, name, body, ms),
  })
  const unconfirmed = new UnconfirmedMembers({
    disk,
    stored: files.unconfirmed,
    roster,
    changed: () => network.membersChanged(),
  })
  const unmet = new UnmetMembers({
    ...host,
    selfId,
    peers,
    stored: files.informed,
    table: () => machine.state.members,
    isOnline: (id) => roster.isOnline(id),
    hasMet: (id) => peerRecords.get(id) !== undefined,
    heldIndex: (id) => replication.confirmedIndex(id),
    isKnownKey: (pin) => roster.addressBook().some((record) => record.pin === pin),
    changed: () => events.status(),
  })
  const chosenVoters: ChosenVoters = new ChosenVoters({
    ...host,
    peers,
    stored: files.chosenVoters,
    applied: () => machine.index,
    votes: (id) => machine.state.confState.voters.includes(BigInt(id)),
    changed: () => events.status(),
  })
  const memberReports: MemberReports = new MemberReports({
    ...host,
    selfId,
    peers,
    boot: core.identity.bootCounter,
    stored: files.memberReports,
    others: () => roster.otherRecords().map(({ id }) => id),
    membersChangedAt: () => roster.membersChangedAt,
    changed: () => events.status(),
  })
  const replica: Replica = new Replica({
    raw,
    storage,
    ports: {
      journal,
      transport: network,
      machine,
      log,
      needsLog: () => history.hasBacklog,
      beforeOverwrite: listeners.beforeOverwrite,
    },
    events: {
      changed: listeners.changed,
      working: () => ticker.onRaftWork(),
      blocked: (reason) => core.blocked('log', reason),
      halted: listeners.halt,
    },
    nonce: random.bytes(8),
    confState: files.confState,
    applied: files.applied,
    snapshotLimits: options.limits?.snapshots,
  })
  return {
    ...core,
    ticker,
    roster,
    unconfirmed,
    unmet,
    progress,
    roomReports,
    network,
    peers,
    /** The devices that pending edits and attachments pass between: the other members, and the guests. */
    carriers: peers.including(core.guests),
    chosenVoters,
    memberReports,
    replica,
    /** All other voters and learners. */
    others: () => othersIn(replica.confState, selfId),
    /** Whether this member is the only voter. */
    isAlone: () => isAloneIn(replica.confState, selfId),
    /** Null unless this member leads. */
    roles: () => {
      const status = replica.status()
      return status === null || self.leaderId !== selfId ? null : roster.roles(status)
    },
  }
}
