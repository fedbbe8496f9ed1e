/** What a member does at each tick, and when it counts as idle. */

import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { FormatNotice } from '../../core/cluster/format-notice.ts'
import { ElectionPace } from '../../core/cluster/timing/election-pace.ts'
import { electionTicks } from '../../core/cluster/timing/raft-settings.ts'
import { listWaitingHere } from '../api/status/waiting.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'
import type { Ticks } from './replication-parts.ts'

/** After this many ticks without a report, the leader counts as gone. */
const silenceTicks = 2 * electionTicks

type Parts = FeatureParts & GroupParts

export function createTicks(member: Parts): Ticks {
  const { clock, events } = member.options
  const pace = new ElectionPace(member.tickMs)
  const formatNotice = new FormatNotice({
    selfId: member.selfId,
    clock,
    selfEntry: () => member.machine.state.members.get(member.selfId),
    hasLeader: () => member.self.leaderId !== null && !member.self.isRemoved,
    // A refused or lost proposal is retried.
    propose: (entry) => void member.replica.propose(entry),
  })
  const isLeader = () => member.self.leaderId === member.selfId
  const report = (): void => {
    if (isLeader()) member.progress.report()
    else member.progress.reportUptime(member.replica.basicStatus()?.hardState.term ?? 0)
  }
  const tick = (): void => {
    const { replica, replication } = member
    member.contact.tick()
    member.commitExchange.tick(member.self.leaderId !== null, () => member.others())
    member.memberExchange.tick(member.self.leaderId !== null)
    member.unreachedJoiners.tick()
    member.logs.tick()
    member.logFetcher.tick()
    replica.setElectionTick(electionTick(member, pace))
    replica.tick()
    member.documents.log.mergeAwaited()
    member.proposer.tick()
    member.carrier.tick()
    member.overwritten.tick()
    member.renames.tick()
    member.attachments.tick()
    if (member.self.mayAnnounce) formatNotice.tick()
    countHours(member)
    member.chosenVoters.tick()
    member.absences.tick()
    reportToPeers(member)
    member.roomReports.tick(() => member.attachments.fetcher.measureShortage())
    report()
    if (isLeader()) member.changes.settleRoles()
    if (replication.tick(silenceTicks)) events.status()
    // A learner never starts an election, so without this it would never forget a dead leader.
    if (!isLeader() && replication.isSilent(silenceTicks)) replica.forgetLeader()
    member.debounced.tick()
    member.confirmed.tick()
    member.arrivals.tick()
    member.unmet.tick()
    member.comparison.tick(member.ticker.slowdown)
    member.repair.tick()
  }
  return {
    tick,
    isIdle: () => hasNothingWaiting(member) && (!isLeader() || haveAllCaughtUp(member)),
    isIsolated: () => isIsolated(member),
    tickIsolated: () => tickIsolated(member, pace),
    announce: () => {
      const { isIdle, heartbeatMs } = member.ticker
      member.contact.allowGap(isIdle ? heartbeatMs : 0)
      member.progress.hurry()
      report()
    },
  }
}

/** A full disk is retried, and a read times out, by ticks. */
function isIsolated(member: Parts): boolean {
  const { self, replica, network, guests, debounced } = member
  if (self.leaderId !== null || replica.isReading || !debounced.isSettled) return false
  if (self.failure !== null && self.failure.kind !== 'outdated') return false
  const isLinked = ({ id }: MemberRecord) => network.isOnline(id)
  return guests.online().length === 0 && !member.roster.otherRecords().some(isLinked)
}

/** Leaves out what needs a peer, and what only follows a change: both wake the ticker. */
function tickIsolated(member: Parts, pace: ElectionPace): void {
  // Otherwise the campaigns of these days would count as lost elections, and slow the next one.
  member.replica.setElectionTick(electionTick(member, pace))
  member.replica.tick()
  member.documents.log.mergeAwaited()
  member.proposer.tick()
  member.attachments.tickUpkeep()
  member.roomReports.tick(() => member.attachments.fetcher.measureShortage())
  countHours(member)
  member.confirmed.tick()
  member.arrivals.tick()
  member.unmet.tick()
}

function hasNothingWaiting({ self, proposer, attachments, renames }: Parts): boolean {
  const { leaderId, failure } = self
  if (proposer.sizes.commands > 0 || attachments.pending.needsTicks) return false
  return leaderId !== null && failure === null && !renames.isRenaming
}

/** Ignores offline members: a reconnection wakes the group. */
function haveAllCaughtUp(member: Parts): boolean {
  const roles = member.roles()
  if (roles?.commit !== member.replica.logEnd.index) return false
  return roles.members.every(({ id, match, joined }) => {
    if (joined === 'silent') return false // A new member's deadline is counted in ticks.
    return match === roles.commit || !member.network.isOnline(id)
  })
}

/** The election timeout for the current round-trip times to the other voters. */
function electionTick(member: Parts, pace: ElectionPace): number {
  const { replica, network, selfId, self } = member
  const { voters } = replica.confState
  const others = voters.map(String).filter((id) => id !== selfId && network.isOnline(id))
  return pace.ticks({
    leaderId: self.leaderId,
    campaigns: replica.basicStatus()?.campaigns ?? 0,
    trips: others.map((id) => ({ id, ms: network.roundTripMs(id) })),
    voters: voters.length,
  })
}

function reportToPeers(member: Parts): void {
  const { options, machine, selfId, peers, logs } = member
  // Until it has taken over, this device may still return to its old group.
  if (options.beginning.kind === 'join') return
  const isLearner = machine.state.confState.learners.includes(BigInt(selfId))
  const own = { applied: isLearner ? machine.index : null, waiting: listWaitingHere(member).length }
  member.memberReports.tick(
    own,
    peers.online().filter((id) => logs.isMatched(id)),
  )
}

function countHours(member: Parts): void {
  member.files.hours.sample({
    members: member.others(),
    voters: member.replica.confState.voters.map(String),
    isHere: (id) => member.roster.isOnline(id) === true,
  })
}
