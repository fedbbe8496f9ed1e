import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { isPlainHeartbeat, type Message } from '../../consensus/raft/message.ts'
import {
  forkedMs,
  forkedRequest,
  provesLeadersFork,
  provesLocalFork,
  provesLocalLoss,
} from '../../core/cluster/forks/forked-log.ts'
import { outdatedRequest } from '../../core/cluster/outdated-members.ts'
import type { StatusTable } from '../../network/transport/member-messages.ts'
import type { NetworkEvents } from '../../network/transport/network.ts'
import { isTransient } from '../../storage/disk/durable.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'
import type { Lifecycle } from './lifecycle.ts'

type Parts = FeatureParts & GroupParts

/** Passes what arrives from the other members on to the parts. */
export function networkEvents(member: Parts, lifecycle: Lifecycle): NetworkEvents {
  member.peers.on(forkedRequest, z.null(), (_, from) => {
    fenceForLoss(member, lifecycle, from)
    return ok(null)
  })
  return {
    onMessage: (message) => {
      if (member.logs.holds(message) || stopsForkedLog(member, lifecycle, message)) return
      if (!isPlainHeartbeat(message)) member.ticker.wake()
      if (message.type === 'MsgHeartbeat') member.ticker.recordLeaderContact()
      member.replica.receive(message)
    },
    onUnreachable: (id) => {
      member.replica.reportUnreachable(BigInt(id))
      if (id === member.self.leaderId) member.proposer.onMessageLost()
    },
    onStatus: (from, table) => {
      member.ticker.setPeerHeartbeat(table.heartbeatMs ?? 0, from === member.self.leaderId)
      member.roomReports.receive(from, table)
      if (table.hours !== undefined) return member.files.hours.recordReported(from, table.hours)
      if (from !== member.self.leaderId) return
      member.progress.receive(table)
      receiveUptime(member, table)
    },
    onRequest: (from, name, body) => member.peers.handleFromPeer(from, name, body),
    onHello: (from, hello) => {
      // Its table would outlast a record that the log does not confirm [E35].
      const isUnconfirmed = member.roster.listUnconfirmed().some(({ id }) => id === from)
      const members = isUnconfirmed ? [] : hello.members
      member.lostExchange.send(from)
      member.revocationExchange.send(from)
      member.roster.onHello(from, hello)
      if (hello.lastIndex !== null && member.replication.disprove(from, hello.lastIndex))
        member.options.events.notes(member.machine.state.notes.keys())
      member.conditions.check()
      member.memberAddresses.onHello(from, hello)
      const others = members.filter(({ id }) => id !== from && id !== member.selfId)
      const isMoved = member.files.hints.recordReported(others)
      if (member.roster.learn(members) || isMoved) member.network.membersChanged()
      member.options.events.status()
    },
    onPresence: (id, online) => {
      member.ticker.wake()
      if (online) member.attachments.onPeerConnected()
      if (online) member.fetcher.onPeerConnected()
      member.logs.onPresence(id, online)
      if (online) member.commitExchange.onConnected(id)
      if (online) member.chosenVoters.onConnected(id)
      if (online) member.absences.onConnected(id)
      if (online) void member.unmet.onConnected(id)
      if (online) member.progress.hurry()
      if (!online) member.confirmed.save()
      member.carrier.onConnectionChange(id)
      member.presence.onConnectionChange(id, online)
      member.conditions.check()
      member.options.events.status()
    },
    onRejected: (bye, known) => {
      member.options.log.warn(`app: refused by ${bye.from ?? 'a stranger'}: ${bye.reason}`)
      if (!known) return
      if (bye.reason === 'removed') lifecycle.retire({ index: bye.index ?? 0, by: bye.by })
      if (bye.reason === 'clone' || bye.reason === 'forgetful')
        lifecycle.fencePermanently(bye.reason)
    },
    onTooOld: (id, hello) => {
      member.roster.onHello(id, hello)
      member.memberReports.markOlder(id)
      member.conditions.check()
    },
    onRefusedKey: (pin) => member.unmet.onRefusedKey(pin),
    onHungUp: (pin) => member.unmet.onHungUp(pin),
    onFenced: (id) => {
      member.options.log.warn(`app: ${id} connected with an outdated copy of its data directory`)
      void member.outdatedMembers.add(id)
    },
    receiveSnapshot: (_from, message) => receiveSnapshot(member, lifecycle, message),
    onSnapshot: (message, staged) => member.replica.receiveSnapshot(message, staged),
    onBroken: (error) => lifecycle.halt(error),
  }
}

/** True: the message must not reach raft. */
function stopsForkedLog(member: Parts, lifecycle: Lifecycle, message: Message): boolean {
  const status = member.replica.basicStatus()
  if (status === null) return false
  const termAt = (index: number) => {
    const found = member.files.storage.term(index)
    return found.ok ? found.value : null
  }
  const from = String(message.from)
  if (provesLocalLoss(message, status)) {
    void member.peers.request(from, outdatedRequest, null, forkedMs)
    fenceForLoss(member, lifecycle, from, { isProven: true })
  } else if (provesLocalFork(message, status)) fenceForLoss(member, lifecycle, from)
  else if (provesLeadersFork(message, status, termAt)) {
    void member.peers.request(from, forkedRequest, null, forkedMs)
  } else return false
  return true
}

function fenceForLoss(
  member: Parts,
  lifecycle: Lifecycle,
  from: DeviceId,
  how = { isProven: false },
): void {
  member.options.log.warn(`app: the log of ${from} shows that this one has lost entries`)
  // Stored only if proven: a stale leader can look so too.
  if (how.isProven) lifecycle.fencePermanently('forgetful')
  else lifecycle.fence('forgetful')
}

async function receiveSnapshot(
  member: Parts,
  lifecycle: Lifecycle,
  message: Message,
): ReturnType<NetworkEvents['receiveSnapshot']> {
  const metadata = message.snapshot?.metadata
  if (metadata === undefined) return null
  if (!(await member.logs.mayReplaceFrom(String(message.from)))) return null
  if (metadata.index <= member.replica.applied) {
    // The bytes are not needed, but raft's answer is: without it the leader would offer this snapshot forever.
    if (!stopsForkedLog(member, lifecycle, message)) member.replica.receive(message)
    return null
  }
  // Its installation would wait for an update of the app, and every vote would wait behind it.
  if (member.machine.isWaiting) return null
  try {
    return await member.files.journal.receiveSnapshot(metadata)
  } catch (error) {
    if (!isTransient(error)) throw error
    return null // the leader tries again, and by then there may be space
  }
}

/** Takes the leader's uptime figures, which also cover members that this device has never connected to. */
function receiveUptime(member: Parts, { rows }: StatusTable): void {
  for (const { id, hours, silence } of rows) {
    if (id === member.selfId) continue
    if (hours !== undefined) member.files.hours.recordReported(id, hours)
    if (silence !== undefined) member.files.hours.recordSilence(id, silence)
  }
}
