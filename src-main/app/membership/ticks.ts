/** What a member does at each tick, and when it counts as idle. */

import { ElectionPace } from '../../cluster/timing/election-pace.ts'
import { electionTicks } from '../../cluster/timing/raft-settings.ts'
import { Ticker } from '../../cluster/timing/ticker.ts'
import type { Inside } from './context.ts'
import { rolesOf } from './group-parts.ts'
import type { Member } from './membership.ts'
import { makeFormatNotice } from './note-parts.ts'

/** After this many ticks without a report, the leader counts as gone. */
const silenceTicks = 2 * electionTicks

export function makeTicker(member: Member, inside: Inside): Ticker {
  const { clock, events } = inside.options
  const pace = new ElectionPace(inside.tickMs)
  const formatNotice = makeFormatNotice(member, inside)
  const isLeader = () => member.leaderId === member.selfId
  const report = (): void => {
    if (isLeader()) member.progress.tell()
    else member.progress.tellHours(member.replica.basicStatus()?.hardState.term ?? 0)
  }
  const tick = (): void => {
    const { replica, holdings } = member
    member.contact.tick()
    member.agreement.tick(member.leaderId !== null, () => member.others())
    replica.setElectionTick(electionTick(member, pace))
    replica.tick()
    member.courier.tick()
    member.renames.tick()
    member.attachments.tick()
    formatNotice.tick()
    countHours(member, inside)
    report()
    if (isLeader()) member.changes.settleRoles()
    if (holdings.tick(silenceTicks)) events.status()
    // A learner never starts an election, so without this it would never forget a dead leader.
    if (!isLeader() && holdings.isSilent(silenceTicks)) replica.forgetLeader()
    member.steady.tick()
    member.comparison.tick(member.ticker.slowdown)
    inside.repair().tick()
  }
  return new Ticker({
    clock,
    tickMs: inside.tickMs,
    tick,
    isLeader,
    isIdle: () => hasNothingWaiting(member) && (!isLeader() || haveAllCaughtUp(member)),
    announce: () => {
      const { isResting, heartbeatMs } = member.ticker
      member.contact.allowGap(isResting ? heartbeatMs : 0)
      member.progress.hurry()
      report()
    },
  })
}

function hasNothingWaiting({ leaderId, trouble, courier, attachments, renames }: Member): boolean {
  const pending = courier.sizes.commands + attachments.naming.pending.length
  return leaderId !== null && trouble === null && pending === 0 && !renames.isRenaming
}

/** Ignores offline members: a reconnection wakes the group. */
function haveAllCaughtUp(member: Member): boolean {
  const roles = rolesOf(member)
  if (roles?.commit !== member.replica.logEnd.index) return false
  return roles.members.every(({ id, match, joined }) => {
    if (joined === 'silent') return false // A new member's deadline is counted in ticks.
    return match === roles.commit || !member.network.isOnline(id)
  })
}

/** The election timeout for the current round-trip times to the other voters. */
function electionTick(member: Member, pace: ElectionPace): number {
  const { replica, network, selfId, leaderId } = member
  const { voters } = replica.confState
  const others = voters.map(String).filter((id) => id !== selfId && network.isOnline(id))
  return pace.ticks({
    leaderId,
    campaigns: replica.basicStatus()?.campaigns ?? 0,
    trips: others.map((id) => ({ id, ms: network.roundTripMs(id) })),
    voters: voters.length,
  })
}

function countHours(member: Member, { files }: Inside): void {
  files.hours.look({
    members: member.others(),
    voters: member.replica.confState.voters.map(String),
    isHere: (id) => member.roster.isOnline(id) === true,
  })
}
