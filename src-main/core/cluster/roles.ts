import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { MaxVoters } from '../../../src-shared/members/member.ts'
import { majority } from './status-sentence.ts'

/** A member as its leader knows it. */
export interface RoleView {
  readonly id: DeviceId
  readonly role: 'voter' | 'learner'
  /** Raft's match index. For the leader itself: its last index. */
  readonly match: number
  /** The leader has heard from the member recently. Always true for the leader itself. */
  readonly active: boolean
  /** Index of the entry that added the member. */
  readonly addedAt: number
  /**
   * Progress of the join. `silent`: added, but the log has no entry from it. `announced`: the log has one, but the device has not
   * switched to the new membership yet. `complete`: the device has switched.
   */
  readonly joined: 'silent' | 'announced' | 'complete'
  /** Hours of uptime in the last week. */
  readonly hours: number
  /** Whole hours since any member heard from this one. */
  readonly away: number
  /** Set if the user made it a voter; a later choice has a higher number. */
  readonly chosenAt?: number | undefined
  /** The applied index in its last report as a learner; null if there is none. */
  readonly reportedIndex: number | null
}

export interface GroupRoles {
  readonly leaderId: DeviceId
  readonly commit: number
  readonly members: readonly RoleView[]
  /** The user's limit on the number of voters; null if never set. */
  readonly voterLimit: MaxVoters | null
  /** Index of the last entry that added or removed a member. */
  readonly membersChangedAt: number
  /** The voters have not changed for a day. */
  readonly isSettled: boolean
}

export type RoleChange =
  | { readonly kind: 'promote' | 'demote'; readonly id: DeviceId }
  /** The learner `by` and the voter `id` swap roles in one configuration change. */
  | { readonly kind: 'exchange'; readonly id: DeviceId; readonly by: DeviceId }
  /** The leader `id` is the voter that has to give way, so another voter must lead first. */
  | { readonly kind: 'hand-over'; readonly id: DeviceId }

/** A voter may be swapped out after this many hours away. Also the minimum time between automatic swaps. */
export const dayHours = 24
/** Entries that a learner may lag and still count as caught up: under constant writes it always lags a little. */
export const promoteLagMax = 256

/**
 * At most three by default, which tolerates one failure. If the user allows more, the count is odd: an even count needs a larger
 * majority and tolerates no more failures (thesis §4.2).
 */
export function targetVoterCount(members: number, maxVoters: MaxVoters = 3): number {
  const count = maxVoters === 'all' ? members : Math.min(members, maxVoters)
  return count > 3 && count % 2 === 0 ? count - 1 : count
}

/** The next single change for the leader to propose (thesis §4.1); null if none is needed or possible now. */
export function nextRoleChange(group: GroupRoles): RoleChange | null {
  const voters = votersOf(group)
  const targetCount = targetVoterCount(group.members.length, group.voterLimit ?? undefined)
  if (voters.length < targetCount) return promotion(group, voters)
  if (voters.length > targetCount)
    return isKnownWhoIsOn(group, voters) ? demotion(group, voters) : null
  return exchange(group, voters)
}

/**
 * The change that makes this learner a voter at the user's request; null if it cannot vote now. A voter that was chosen earlier is
 * demoted only if all voters are chosen and it is the oldest, or if its device has been offline for a day and no other voter can be
 * demoted.
 */
export function changeToVote(group: GroupRoles, id: DeviceId): RoleChange | null {
  const voters = votersOf(group)
  const copy = group.members.find((member) => member.id === id && member.role === 'learner')
  if (copy === undefined) return null
  if (voters.length < targetVoterCount(group.members.length, group.voterLimit ?? undefined)) {
    return mayVote(copy, voters, group.commit) ? { kind: 'promote', id } : null
  }
  const going = [...dispensable(group, voters), ...voters.filter(isLongOffline)].find(
    (voter) => replacementFor(group, voter.id, id) !== null,
  )
  if (going === undefined) return null
  if (going.id === group.leaderId) return { kind: 'hand-over', id: going.id }
  return { kind: 'exchange', id: going.id, by: id }
}

/** The voters that may lose their vote, in that order: those that the user did not choose, or else the oldest choice. */
function dispensable(group: GroupRoles, voters: readonly RoleView[]): readonly RoleView[] {
  const all = [...firstToGo(group, voters), ...voters.filter(({ id }) => id === group.leaderId)]
  const oldest = Math.min(...all.map(({ chosenAt = 0 }) => chosenAt))
  return all.filter(({ chosenAt = 0 }) => chosenAt === oldest)
}

function isLongOffline({ active, away }: RoleView): boolean {
  return !active && away >= dayHours
}

function votersOf({ members }: GroupRoles): readonly RoleView[] {
  return members.filter((member) => member.role === 'voter')
}

function promotion(group: GroupRoles, voters: readonly RoleView[]): RoleChange | null {
  const learners = group.members.filter((member) => member.role === 'learner').sort(bestFirst)
  const best =
    learners.find((learner) => mayVote(learner, voters, group.commit)) ??
    learners.find((learner) => mayVoteWhileOffline(group, learner))
  return best === undefined ? null : { kind: 'promote', id: best.id }
}

/** A third voter leaves the majority at two, so the other two can go on without it [E33]. */
function mayVoteWhileOffline(group: GroupRoles, learner: RoleView): boolean {
  const voters = votersOf(group)
  if (voters.length !== 2) return false
  // It reports only once it has taken over. Without the last change, it would refuse a voter that it has never heard of.
  if (learner.reportedIndex === null || learner.reportedIndex < group.membersChangedAt) return false
  // Two majorities that never meet can fork the log. Comparing the logs then keeps the words of both [E34].
  return voters.every(({ active, match }) => active && match >= group.membersChangedAt)
}

/**
 * The learner must be online and caught up (thesis §4.2.1). It and each voter must have the entry that added the other: without
 * that entry one would reject the other's hello, and the two could not form a majority.
 */
function mayVote(learner: RoleView, voters: readonly RoleView[], commit: number): boolean {
  // Until it has switched, the device could restart in its old membership and leave the group without a majority.
  if (learner.joined !== 'complete') return false
  if (!learner.active || commit - learner.match > promoteLagMax) return false
  const after = [...voters, learner]
  if (!after.every((voter) => voter.match >= learner.addedAt)) return false
  if (!voters.every((voter) => learner.match >= voter.addedAt)) return false
  return after.filter((voter) => voter.active).length >= majority(after.length)
}

/** The learner that replaces a leaving member: the chosen one, or the best one. Null if none is needed or eligible. */
export function stepsIn(
  group: GroupRoles,
  going: DeviceId,
  chosen: DeviceId | null = null,
): DeviceId | null {
  const staying = votersOf(group).filter(({ id }) => id !== going)
  const targetCount = targetVoterCount(group.members.length - 1, group.voterLimit ?? undefined)
  return staying.length >= targetCount ? null : replacementFor(group, going, chosen)
}

/**
 * The learner that may replace a voter in one joint change. The remaining active voters must be a majority of the old
 * configuration, because leaving the joint configuration depends on their votes.
 */
export function replacementFor(
  group: GroupRoles,
  going: DeviceId,
  chosen: DeviceId | null,
): DeviceId | null {
  const voters = votersOf(group)
  const staying = voters.filter(({ id }) => id !== going)
  if (staying.length === voters.length) return null
  if (staying.filter((voter) => voter.active).length < majority(voters.length)) return null
  const ready = group.members
    .filter((member) => member.role === 'learner' && mayVote(member, staying, group.commit))
    .filter(({ id }) => chosen === null || id === chosen)
    .sort(bestFirst)
  return ready[0]?.id ?? null
}

/** Swaps a voter that has been away for a day with the learner that has the most uptime, unless the user chose it. At most once a day. */
function exchange(group: GroupRoles, voters: readonly RoleView[]): RoleChange | null {
  if (!group.isSettled) return null
  const longOffline = firstToGo(group, voters).find(
    (voter) => voter.chosenAt === undefined && isLongOffline(voter),
  )
  const by = longOffline === undefined ? null : replacementFor(group, longOffline.id, null)
  return longOffline === undefined || by === null
    ? null
    : { kind: 'exchange', id: longOffline.id, by }
}

/** Demotes one surplus voter, if an active majority remains. */
function demotion(group: GroupRoles, voters: readonly RoleView[]): RoleChange | null {
  const [worst] = dispensable(group, voters)
  if (worst === undefined) return null
  const left = voters.filter((voter) => voter !== worst)
  if (left.filter((voter) => voter.active).length < majority(left.length)) return null
  return { kind: worst.id === group.leaderId ? 'hand-over' : 'demote', id: worst.id }
}

/**
 * Unless the user asked for it, a demotion waits for a day of uptime data, to choose the right voter. An even number of
 * voters does not wait, because it is worse than one voter fewer.
 */
function isKnownWhoIsOn({ voterLimit, members }: GroupRoles, voters: readonly RoleView[]): boolean {
  if (voterLimit !== null || voters.length % 2 === 0) return true
  return members.some(({ hours }) => hours >= dayHours)
}

/** Voters in demotion order: offline first, then by least uptime, then by most lag. Excludes the leader. */
function firstToGo({ leaderId }: GroupRoles, voters: readonly RoleView[]): readonly RoleView[] {
  return voters
    .filter(({ id }) => id !== leaderId)
    .sort(
      (a, b) =>
        Number(a.active) - Number(b.active) ||
        b.away - a.away ||
        a.hours - b.hours ||
        a.match - b.match ||
        b.addedAt - a.addedAt,
    )
}

function bestFirst(a: RoleView, b: RoleView): number {
  return b.hours - a.hours || b.match - a.match || a.addedAt - b.addedAt
}
