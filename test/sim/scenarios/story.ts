import { expect } from 'vitest'
import type {
  ConfChangeTransition,
  ConfChangeType,
} from '../../../src-main/consensus/raft/entry.ts'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import type { Fault } from '../../support/lying-disk.ts'
import { memberContext } from '../devices.ts'
import type { Member } from '../member.ts'
import { writeAt } from '../people.ts'
import { type Profile, quietProfile } from '../profile.ts'
import { rest } from '../run.ts'
import { World } from '../world.ts'

/** A group without random faults, whose leader has committed an entry. */
export async function openStory(over: Partial<Profile> = {}, seed = 1): Promise<World> {
  const world = new World({ seed, profile: { ...quietProfile, ...over } })
  world.injectsFaults = false
  for (const member of world.all) if (member.isFounder) world.start(member)
  await leaderOf(world)
  return world
}

/** Waits for a leader that has committed in its term. */
export async function leaderOf(world: World, without: readonly number[] = []): Promise<Member> {
  const leads = (member: Member): boolean => {
    const commit = member.status()?.hardState.commit ?? 0
    const hasCommitted = member.believed.termAt(commit) === member.term
    return member.isLeader && hasCommitted && !without.includes(member.id)
  }
  const found = await world.until(() => world.running.some(leads), 20_000)
  expect(found, `somebody leads; ${world.violations}`).toBe(true)
  const leaders = world.running.filter(leads).sort((a, b) => b.term - a.term)
  return leaders[0] as Member
}

/** Writes, and waits until the write is acknowledged as committed. */
export async function writeThrough(world: World, member: Member, ms = 20_000): Promise<void> {
  const word = writeAt(world, member, ms)
  expect(word, `member ${member.id} takes a word`).not.toBe(null)
  const done = await world.until(() => word?.acknowledgement === 'applied', ms)
  expect(done, `the word of ${member.id} is applied; ${world.violations}`).toBe(true)
}

/** Drops all messages to and from the member. */
export function isolate(world: World, member: Member): void {
  for (const { id } of world.all) {
    world.network.cut(member.id, id)
    world.network.cut(id, member.id)
  }
}

export function others(world: World, member: Member): Member[] {
  return world.all.filter(({ id }) => id !== member.id)
}

/** Replaces the sync of the member's disk with this fault from now on; null: the sync never returns. */
export function onSync(member: Member, fault: Fault | null): void {
  const usual = member.disk.fault
  member.disk.fault = (call) => {
    if (call.verb !== 'sync') return usual(call)
    return fault ?? new Promise(() => undefined)
  }
}

/** Drops the vote requests of all other members. `rule` filters the remaining messages. */
export function onlyCandidate(
  world: World,
  id: number,
  rule: (message: Message) => Message | null = (message) => message,
): void {
  world.network.censor = (message) => {
    const requests = message.type === 'MsgVote' || message.type === 'MsgPreVote'
    return requests && message.from !== BigInt(id) ? null : rule(message)
  }
}

export type Change = readonly ['AddNode' | 'RemoveNode' | 'UpdateNode' | 'AddLearnerNode', number]

/** Proposes a configuration change on this member. An empty list leaves a joint configuration. */
export function change(
  member: Member,
  changes: readonly Change[],
  transition: ConfChangeTransition = 'ConfChangeTransitionAuto',
) {
  const { process } = member
  if (process === null) throw new Error(`${member.id} does not run`)
  return process.replica.proposeConfChange({
    kind: 'v2',
    transition,
    changes: changes.map(([type, id]) => ({
      type: `ConfChange${type}` satisfies ConfChangeType,
      nodeId: BigInt(id),
    })),
    context: memberContext(changes[0]?.[1] ?? member.id, member.id),
  })
}

/** Voters and learners, and in brackets the outgoing voters, as this member has applied them. */
export function confOf(member: Member): string {
  const { voters, learners, votersOutgoing } = member.confState()
  const before = votersOutgoing.length === 0 ? '' : ` (${votersOutgoing.join(' ')})`
  return `${voters.join(' ')} + ${learners.join(' ')}${before}`.replace(' +  ', ' + ').trim()
}

export async function confBecomes(world: World, members: readonly Member[], conf: string) {
  const isThere = await world.until(() => members.every((each) => confOf(each) === conf), 10_000)
  expect(isThere, `${members.map(confOf).join(' | ')} becomes ${conf}; ${world.violations}`).toBe(
    true,
  )
}

/** The member is not restarted automatically. */
export const forGood = Number.POSITIVE_INFINITY

/** Ends all faults, waits until the group is idle, and checks all invariants. */
export async function endWell(world: World): Promise<void> {
  world.network.censor = (message) => message
  await rest(world)
  expect(world.violations).toEqual([])
}
