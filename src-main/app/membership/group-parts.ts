import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { Message } from '../../consensus/raft/message.ts'
import { AbsenceReports } from '../../core/cluster/absence-reports.ts'
import { Arrivals } from '../../core/cluster/arrivals.ts'
import { createCatchUp } from '../../core/cluster/catch-up/catch-up.ts'
import { CommitExchange } from '../../core/cluster/commit-exchange.ts'
import { MemberAddresses } from '../../core/cluster/discovery/member-addresses.ts'
import { UnreachedJoiners } from '../../core/cluster/discovery/unreached-joiners.ts'
import { isDifference } from '../../core/cluster/failure.ts'
import { LogComparison } from '../../core/cluster/forks/log-comparison.ts'
import { LogSamples } from '../../core/cluster/forks/log-samples.ts'
import { Group } from '../../core/cluster/group.ts'
import { GroupChanges } from '../../core/cluster/group-changes.ts'
import { LostExchange } from '../../core/cluster/lost-exchange.ts'
import { MemberExchange } from '../../core/cluster/member-exchange.ts'
import { OutdatedMembers } from '../../core/cluster/outdated-members.ts'
import { RevocationExchange } from '../../core/cluster/revocation-exchange.ts'
import { exportedNotes } from '../../core/note-files/note-outlines.ts'
import { OverwrittenEdits } from '../../core/notes/overwritten/overwritten-edits.ts'
import { DigestRecount } from '../../core/state/digest-recount.ts'
import { StateComparison } from '../../core/state/state-comparison.ts'
import type { HashesVerdict } from '../../core/state/state-hashes.ts'
import { StateRepair } from '../../core/state/state-repair.ts'
import { isQueued } from '../../features/pairing/invitation-file.ts'
import { voterLimitOf } from '../../logic/replicated/members/table.ts'
import { quarantineNotes } from '../doctor/quarantine-notes.ts'
import { catchUpTicks, type NoteParts } from './note-parts.ts'

/** The parts that change who is in the group, and that check this member's state against the others'. */
export type GroupParts = Readonly<ReturnType<typeof createGroupParts>>

/** None is called before the membership is complete. */
export interface GroupListeners {
  compared(verdict: HashesVerdict): void
  handOver(): Promise<void>
  /** A peer is connected, and has the same log. */
  matched(): void
  /** This device has left the group at its own request. */
  left(): void
  halt(error: unknown): void
  /** Takes a message of raft that has waited for the comparison of the logs. */
  deliver(message: Message): void
  /** This device's log has forked from that peer's, and gives way. */
  outvoted(by: DeviceId): void
  fetchHistory(id: NoteId): Promise<unknown>
}

export function createGroupParts(parts: NoteParts, listeners: GroupListeners) {
  const { options, files, machine, self, selfId, conditions } = parts
  const { roster, replica, network, peers, replication } = parts
  const { clock, log, events, beginning } = options
  const shared = {
    selfId,
    peers,
    conditions,
    leaderId: () => self.leaderId,
    members: () => roster.members(),
    record: (id: DeviceId) => machine.state.members.get(id),
    choose: (id: DeviceId) => parts.chosenVoters.choose(id),
  }
  const changes = new GroupChanges({
    ...shared,
    roles: parts.roles,
    read: (ticksMax) => replica.read(ticksMax),
    propose: (change) => replica.proposeConfChange(change),
    transferTo: (id) => replica.transferLeadership(BigInt(id)),
  })
  const group = new Group({
    ...shared,
    voterLimit: () => voterLimitOf(machine.state.members),
    proposeEntry: (entry) => replica.propose(entry),
    isRemoved: () => self.isRemoved,
    left: listeners.left,
    wall: () => clock.wall(),
  })
  const outdatedMembers = new OutdatedMembers({
    peers,
    conditions,
    isOnline: (id) => network.isOnline(id),
    isMember: (id) => roster.memberIds().includes(id),
    others: parts.others,
    remove: (id) => group.retire(id),
    sessionOf: (id) => files.peerRecords.get(id)?.session,
    hasLeader: () => self.leaderId !== null,
    found: (id) => {
      replication.clearLost(id)
      events.status()
    },
    lost: (id) => {
      files.peerRecords.fence(id)
      replication.markLost(id)
      events.notes(machine.state.notes.keys())
      events.status()
    },
  })
  const logSamples = new LogSamples({
    disk: options.disk,
    clock,
    log,
    stored: files.logSamples,
    storage: files.storage,
  })
  const logs: LogComparison = new LogComparison({
    samples: logSamples,
    selfId,
    peers,
    terms: files.storage,
    local: () => ({
      state: machine.state,
      // An entry that waits for an update has had no effect.
      index: machine.isWaiting ? machine.index - 1 : machine.index,
      frames: (id) => parts.history.frames(id),
    }),
    backing: () => {
      if (parts.isAlone()) return 'itself'
      return self.leaderId === null ? 'none' : 'majority'
    },
    sessionOf: (id) => files.peerRecords.get(id)?.session,
    deliver: listeners.deliver,
    matched: (id) => {
      logFetcher.onConnected(id)
      logFetcher.hurry(id)
      comparison.onConnected(id)
      parts.memberReports.onConnected(id)
      listeners.matched()
    },
    outvoted: listeners.outvoted,
  })
  const { logServer, logFetcher } = createCatchUp({
    ...parts,
    logs,
    log,
    isQueued: beginning.kind === 'join' && isQueued(beginning.members, selfId),
    journal: files.journal,
    taken: (from, index) => parts.progress.confirm(from, index),
    broken: listeners.halt,
  })
  const commitExchange = new CommitExchange({
    replica,
    peers,
    onReport: (from, committed) => {
      // The index alone could be that of a forked log.
      if (replica.hasCommitted(committed)) parts.progress.confirm(from, committed.index)
      logFetcher.onReport(from, committed.index)
    },
  })
  const arrivals = new Arrivals({
    selfId,
    clock,
    unfinished: () => roster.listStillJoining(),
    isOnline: (id) => roster.isOnline(id) === true,
    hasLeader: () => self.leaderId !== null,
    changed: () => events.status(),
  })
  const memberExchange = new MemberExchange({
    peers,
    addressBook: () => roster.addressBook(),
    learn: (members) => {
      if (!self.isClosed && roster.learn(members)) network.membersChanged()
    },
  })
  const memberAddresses = new MemberAddresses({
    selfId,
    network,
    peers,
    conditions,
    hints: files.hints,
    addressBook: () => roster.addressBook(),
  })
  const unreachedJoiners = new UnreachedJoiners({
    ...shared,
    isVoter: () => replica.confState.voters.includes(BigInt(selfId)),
    isSilent: (id) =>
      roster.joinStageOf(id) === 'silent' && replica.confState.learners.includes(BigInt(id)),
    isOfflineAtLeader: (id) => replication.row(id)?.online === false,
  })
  const comparison = new StateComparison({
    selfId,
    peers,
    version: options.version,
    isMatched: (id) => logs.isMatched(id),
    hashes: () => machine.hashes,
    wall: () => clock.wall(),
    judged: listeners.compared,
  })
  const repair = new StateRepair({
    selfId,
    peers,
    conditions,
    log,
    isNeeded: () => self.failure?.kind === 'differs',
    leaderId: () => self.leaderId,
    handOver: listeners.handOver,
    lastIndex: () => files.storage.lastIndex(),
    quarantine: async () => {
      await parts.texts.loadAll()
      await quarantineNotes(options.disk, machine.index, exportedNotes(parts.noteAccess))
    },
    hold: (isHeld) => replica.holdAppends(isHeld),
    isReceiving: () => network.incoming !== null,
    onRepaired: () => comparison.hurry(),
    reach: (index, ms) => {
      if (machine.index <= index) replica.propose(new Uint8Array(0))
      return conditions.until(() => machine.index > index, ms)
    },
    canSend: () => self.leaderId === selfId && !isDifference(self.failure),
    send: (to) => replica.sendState(BigInt(to)),
  })
  const recount = new DigestRecount({
    clock,
    recount: () => machine.recount(),
    failed: listeners.halt,
  })
  const overwritten = new OverwrittenEdits({
    ...parts,
    disk: options.disk,
    log,
    fetchHistory: listeners.fetchHistory,
    catchUp: async () =>
      self.leaderId === null ? logFetcher.isLevel : (await replica.read(catchUpTicks)).ok,
    isOnline: (id) => roster.isOnline(id),
    mayDecide: () => {
      const isCarrying = parts.contact.isCutOff && peers.online().length > 0
      return (self.mayPropose || isCarrying) && self.writeBlocker() === null && !machine.isWaiting
    },
  })
  return {
    changes,
    group,
    outdatedMembers,
    arrivals,
    absences: createAbsenceReports(parts),
    commitExchange,
    logs,
    logSamples,
    logServer,
    logFetcher,
    lostExchange: new LostExchange(peers, options.isProvisional ? undefined : options.lost?.()),
    revocationExchange: new RevocationExchange(peers, options.revocations),
    memberExchange,
    memberAddresses,
    unreachedJoiners,
    comparison,
    repair,
    recount,
    overwritten,
  }
}

function createAbsenceReports(parts: NoteParts): AbsenceReports {
  const { selfId, peers, files, self, replica } = parts
  return new AbsenceReports({
    selfId,
    peers,
    hours: files.hours,
    leaderId: () => self.leaderId,
    voters: () => replica.confState.voters.map(String),
    hasMet: (id) => files.peerRecords.get(id) !== undefined,
  })
}
