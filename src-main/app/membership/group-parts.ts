/** Creates and wires the parts of a membership that deal with the other members. Over 300 lines, to show the wiring in one place. */

import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { ok } from '../../../src-shared/base/outcome.ts'
import { votersWish } from '../../../src-shared/members/table.ts'
import { Reaching } from '../../cluster/discovery/member-addresses.ts'
import { isDifference } from '../../cluster/failure.ts'
import {
  forkedAsk,
  forkedMs,
  provesLeadersFork,
  provesOwnFork,
  provesOwnLoss,
} from '../../cluster/forked-log.ts'
import { Group } from '../../cluster/group.ts'
import { GroupChanges } from '../../cluster/group-changes.ts'
import { OutdatedMembers, outdatedAsk } from '../../cluster/outdated-members.ts'
import { ProgressReports } from '../../cluster/replication/progress-reports.ts'
import { Roster } from '../../cluster/roster.ts'
import { writeAside } from '../../data-dir/quarantine-notes.ts'
import { isTransient } from '../../disk/durable.ts'
import type { NetworkEvents, StatusTable } from '../../net/network.ts'
import { Peers } from '../../net/peer-requests.ts'
import { isPlainHeartbeat, type Message } from '../../raft/message.ts'
import type { RawNode } from '../../raft/raw-node.ts'
import { Replica } from '../../replica/replica.ts'
import { StateComparison } from '../../state/state-comparison.ts'
import type { HashesVerdict } from '../../state/state-hashes.ts'
import { StateRepair } from '../../state/state-repair.ts'
import type { Inside } from './context.ts'
import type { Member } from './membership.ts'
import type { MemberNetwork } from './membership-options.ts'

export function makeRoster(member: Member, inside: Inside): Roster {
  const { machine, selfId } = member
  const { addresses, beginning } = inside.options
  const { hints, hours } = inside.files
  return new Roster({
    selfId,
    table: () => machine.state.members,
    index: () => machine.index,
    confState: () => member.replica.confState,
    seeds: beginning.kind === 'join' ? beginning.members : [],
    isLinked: (id) => member.network.isOnline(id),
    row: (id) => member.holdings.row(id),
    holdsAll: (id) => member.progress.holdsAll(id),
    hints: (id) => (id === selfId ? addresses() : hints.of(id)),
    hours,
  })
}

export function makeProgress(member: Member, inside: Inside): ProgressReports {
  const { machine, selfId, holdings, byIndex } = member
  const { events } = inside.options
  const { peerRecords, hours } = inside.files
  return new ProgressReports({
    selfId,
    heartbeatMs: () => member.ticker.heartbeatMs,
    holdings,
    byIndex,
    hours,
    raft: () => member.replica.status(),
    applied: () => machine.index,
    present: () => member.roster.memberIds(),
    isOnline: (id) => member.network.isOnline(id),
    isJoining: (id) => member.roster.isJoining(id),
    broadcast: (table) => member.network.broadcastStatus(table),
    heard: (table) => peerRecords.heard(table),
    bootOf: (id) =>
      id === selfId ? member.identity.bootCounter : (peerRecords.get(id)?.boot ?? null),
    notes: (ids) => events.notes(ids),
    status: () => events.status(),
  })
}

export function makeNetwork(member: Member, inside: Inside): MemberNetwork {
  const { peerRecords, storage } = inside.files
  return inside.options.network({
    members: () => member.roster.addressBook(),
    lives: peerRecords,
    lastIndex: () => storage.lastIndex(),
    term: () => member.replica.basicStatus()?.hardState.term ?? 0,
    slowdown: () => member.ticker.slowdown,
    events: networkEvents(member, inside),
  })
}

export function makePeers(member: Member): Peers {
  const { network, selfId } = member
  return new Peers({
    online: () => member.roster.memberIds().filter((id) => id !== selfId && network.isOnline(id)),
    ask: (to, name, body, ms) => network.ask(to, name, body, ms),
  })
}

export function makeReaching(member: Member, inside: Inside): Reaching {
  const { selfId, network, peers, conditions } = member
  return new Reaching({
    selfId,
    addressBook: () => member.roster.addressBook(),
    hints: inside.files.hints,
    network,
    peers,
    conditions,
  })
}

export function makeComparison(member: Member, inside: Inside): StateComparison {
  return new StateComparison({
    selfId: member.selfId,
    version: inside.options.version,
    hashes: () => member.machine.hashes,
    peers: member.peers,
    wall: () => inside.options.clock.wall(),
    judged: (verdict) => inside.compared(verdict),
  })
}

export function makeRepair(member: Member, inside: Inside): StateRepair {
  const { log, disk } = inside.options
  const isLeader = () => member.leaderId === member.selfId
  return new StateRepair({
    selfId: member.selfId,
    isNeeded: () => member.trouble?.kind === 'differs',
    leaderId: () => member.leaderId,
    handOver: () => inside.handOver(),
    lastIndex: () => inside.files.storage.lastIndex(),
    setAside: async () => {
      await member.texts.wakeAll()
      await writeAside(disk, member.machine.index, member.view.exported())
    },
    hold: (isHeld) => member.replica.holdAppends(isHeld),
    isReceiving: () => member.network.incoming !== null,
    peers: member.peers,
    mended: () => member.comparison.hurry(),
    reach: (index, ms) => {
      if (member.machine.index <= index) member.replica.propose(new Uint8Array(0))
      return member.conditions.until(() => member.machine.index > index, ms)
    },
    canSend: () => isLeader() && !isDifference(member.trouble),
    send: (to) => member.replica.sendState(BigInt(to)),
    conditions: member.conditions,
    log,
  })
}

export function makeChanges(member: Member): GroupChanges {
  return new GroupChanges({
    selfId: member.selfId,
    leaderId: () => member.leaderId,
    members: () => member.roster.members(),
    record: (id) => member.machine.state.members.get(id),
    roles: () => rolesOf(member),
    read: (ticksMax) => member.replica.read(ticksMax),
    propose: (change) => member.replica.proposeConfChange(change),
    transferTo: (id) => member.replica.transferLeadership(BigInt(id)),
    peers: member.peers,
    conditions: member.conditions,
  })
}

export function makeGroup(member: Member, inside: Inside): Group {
  return new Group({
    selfId: member.selfId,
    leaderId: () => member.leaderId,
    members: () => member.roster.members(),
    record: (id) => member.machine.state.members.get(id),
    wish: () => votersWish(member.machine.state.members),
    peers: member.peers,
    proposeEntry: (entry) => member.replica.propose(entry),
    isRemoved: () => member.isRemoved,
    left: () => member.retire(inside.removalInLog() ?? { index: 0, by: member.selfId }),
    wall: () => inside.options.clock.wall(),
    conditions: member.conditions,
  })
}

export function makeOutdated(member: Member, inside: Inside): OutdatedMembers {
  const { events } = inside.options
  member.peers.on(forkedAsk, z.null(), (_, from) => {
    standStill(inside, from)
    return ok(null)
  })
  return new OutdatedMembers({
    peers: member.peers,
    conditions: member.conditions,
    isOnline: (id) => member.network.isOnline(id),
    isMember: (id) => member.roster.memberIds().includes(id),
    remove: (id) => member.group.remove(id, null),
    sessionOf: (id) => inside.files.peerRecords.get(id)?.session,
    hasLeader: () => member.leaderId !== null,
    found: (id) => {
      member.holdings.found(id)
      events.status()
    },
    lost: (id) => {
      inside.files.peerRecords.disown(id)
      member.holdings.lost(id)
      events.notes(member.machine.state.notes.keys())
      events.status()
    },
  })
}

export function makeReplica(member: Member, inside: Inside, raw: RawNode): Replica {
  const { random, log, limits } = inside.options
  const { storage, journal, applied, confState } = inside.files
  const needsLog = () => member.history.hasBacklog
  const ports = { journal, transport: member.network, machine: member.machine, log, needsLog }
  const nonce = random.bytes(8)
  const events = inside.replicaEvents
  const snapshotLimits = limits?.snapshots
  const options = { raw, storage, ports, events, nonce, confState, applied, snapshotLimits }
  return new Replica(options)
}

export function networkEvents(member: Member, inside: Inside): NetworkEvents {
  return {
    onMessage: (message) => {
      if (stopsForkedLog(member, inside, message)) return
      if (!isPlainHeartbeat(message)) member.ticker.wake()
      if (message.type === 'MsgHeartbeat') member.ticker.heardLeader()
      member.replica.receive(message)
    },
    onUnreachable: (id) => {
      member.replica.reportUnreachable(BigInt(id))
      if (id === member.leaderId) member.courier.lost()
    },
    onStatus: (from, table) => {
      member.ticker.told(table.heartbeatMs ?? 0, from === member.leaderId)
      if (table.hours !== undefined) return inside.files.hours.told(from, table.hours)
      if (from !== member.leaderId) return
      member.progress.hear(table)
      hearHours(member, inside, table)
    },
    onAsk: (from, name, body) => member.peers.answerPeer(from, name, body),
    onHello: (from, { addresses, members, isJoining }) => {
      member.roster.heard(from, isJoining)
      member.conditions.check()
      member.reaching.heard(from, addresses)
      const others = members.filter(({ id }) => id !== from && id !== member.selfId)
      const isMoved = inside.files.hints.told(others)
      if (member.roster.learn(members) || isMoved) member.network.membersChanged()
      inside.options.events.status()
    },
    onPresence: (id, online) => {
      member.ticker.wake()
      if (online) member.attachments.meet()
      if (online) member.agreement.met(id)
      if (online) member.comparison.met(id)
      member.presence.met(id, online)
      member.conditions.check()
      inside.options.events.status()
    },
    onRefused: (bye, known) => inside.refused(bye, known),
    onDisowned: (id) => {
      inside.options.log.warn(`app: ${id} came with an older copy of its files`)
      void member.outdatedMembers.add(id)
    },
    receiveSnapshot: (_from, message) => receiveSnapshot(member, inside, message),
    onSnapshot: (message, staged) => member.replica.receiveSnapshot(message, staged),
    onBroken: (error) => member.halt(error),
  }
}

/** True: the message must not reach raft. */
function stopsForkedLog(member: Member, inside: Inside, message: Message): boolean {
  const status = member.replica.basicStatus()
  if (status === null) return false
  const termAt = (index: number) => {
    const found = inside.files.storage.term(index)
    return found.ok ? found.value : null
  }
  const from = String(message.from)
  if (provesOwnLoss(message, status)) {
    void member.peers.ask(from, outdatedAsk, null, forkedMs)
    standStill(inside, from, { isProven: true })
  } else if (provesOwnFork(message, status)) standStill(inside, from)
  else if (provesLeadersFork(message, status, termAt)) {
    void member.peers.ask(from, forkedAsk, null, forkedMs)
  } else return false
  return true
}

function standStill(inside: Inside, from: DeviceId, how = { isProven: false }): void {
  inside.options.log.warn(`app: the log of ${from} shows that this one has lost entries`)
  inside.markForgetful(how)
}

async function receiveSnapshot(
  member: Member,
  inside: Inside,
  message: Message,
): ReturnType<NetworkEvents['receiveSnapshot']> {
  const metadata = message.snapshot?.metadata
  if (metadata === undefined) return null
  if (metadata.index <= member.replica.applied) {
    // The bytes are not needed, but raft's answer is: without it the leader would offer this snapshot for ever.
    if (!stopsForkedLog(member, inside, message)) member.replica.receive(message)
    return null
  }
  // Its installation would wait for an update of the app, and every vote would wait behind it.
  if (member.machine.isWaiting) return null
  try {
    return await inside.files.journal.receiveSnapshot(metadata)
  } catch (error) {
    if (!isTransient(error)) throw error
    return null // the leader tries again, and by then there may be space
  }
}

/** Takes the leader's uptime figures, which also cover members that this device has not met. */
function hearHours(member: Member, inside: Inside, { rows }: StatusTable): void {
  for (const { id, hours, silence } of rows) {
    if (id === member.selfId) continue
    if (hours !== undefined) inside.files.hours.told(id, hours)
    if (silence !== undefined) inside.files.hours.toldSilence(id, silence)
  }
}

export function rolesOf(member: Member): ReturnType<Roster['roles']> {
  const status = member.replica.status()
  if (status === null || member.leaderId !== member.selfId) return null
  return member.roster.roles(status)
}

/** Records the result of a state comparison. A difference blocks writes until it is resolved. */
export function takeVerdict(
  member: Member,
  { options, health, handOver }: Inside,
  verdict: HashesVerdict,
): void {
  if (verdict.kind === 'alone') return
  const { log, events } = options
  const line = `app: the state at ${verdict.index} was compared: ${verdict.kind}`
  if (verdict.kind === 'agreed') log.info(line)
  else log.error(`${line}, others: ${verdict.others.join(', ')}`)
  const nameOf = (id: DeviceId) => member.machine.state.members.get(id)?.name ?? id
  if (!health.judged(verdict, nameOf)) return
  if (member.trouble !== null) void handOver()
  member.conditions.check()
  events.status()
}
