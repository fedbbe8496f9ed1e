import { expect, test } from 'vitest'
import { dayHours } from '../../../src-main/core/cluster/roles.ts'
import type { ApiError } from '../../../src-main/core/requests/errors.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Member } from '../member.ts'
import type { Profile } from '../profile.ts'
import type { World } from '../world.ts'
import {
  confOf,
  endWell,
  forGood,
  leaderOf,
  onlyCandidate,
  openStory,
  writeThrough,
} from './story.ts'

const hourMs = 100
const dayMs = dayHours * hourMs
/** The app chooses the voters, and days are short. */
const short = { churn: 'asked', hourMs } as const

const votersOf = (member: Member): number[] => member.confState().voters.map(Number).sort()

/** Advances time until the condition holds, and returns every configuration that the member had meanwhile. */
async function confsUntil(world: World, member: Member, holds: () => boolean): Promise<string[]> {
  const seen = new Set<string>()
  const isThere = await world.until(() => {
    seen.add(confOf(member))
    return holds()
  }, 20 * dayMs)
  expect(isThere, `${[...seen].join(' | ')}; ${world.violations}`).toBe(true)
  return [...seen]
}

/** A group in which three members vote, including the leader. The others are learners. */
async function threeOf(
  founders: number,
  over: Partial<Profile> = {},
): Promise<{ world: World; leader: Member }> {
  const world = await openStory({ ...short, founders, ...over })
  const leader = await leaderOf(world)
  await confsUntil(world, leader, () => world.all.every((each) => votersOf(each).length === 3))
  return { world, leader }
}

/** A person asks for it there, and time goes on meanwhile. */
async function awaitRequest(
  world: World,
  request: Promise<Outcome<null, ApiError>>,
): Promise<void> {
  let response: Outcome<null, ApiError> | null = null
  void request.then((outcome) => {
    response = outcome
  })
  await world.until(() => response !== null, 20_000)
  expect(response, `${world.violations}`).toEqual({ ok: true, value: null })
}

function copiesOf(world: World, leader: Member): readonly Member[] {
  return leader
    .confState()
    .learners.map((id) => world.member(Number(id)))
    .sort((a, b) => a.id - b.id)
}

function othersVoting(world: World, leader: Member): readonly Member[] {
  return votersOf(leader)
    .filter((id) => id !== leader.id)
    .map((id) => world.member(id))
}

test('a voter offline for a day is swapped with the most available learner in one change, and returns as a learner', async () => {
  const { world, leader } = await threeOf(5)
  const [seldom, often] = copiesOf(world, leader)
  const [away, stays] = othersVoting(world, leader)
  if (!seldom || !often || !away || !stays) throw new Error('there are five')
  world.crash(seldom, 6 * hourMs)
  await world.run(60 * hourMs)
  world.crash(away, forGood)
  const wentAt = world.schedule.now / 1_000
  await writeThrough(world, leader)
  const before = votersOf(leader)
  const after = [leader.id, stays.id, often.id].sort()
  const seen = await confsUntil(world, leader, () => `${votersOf(leader)}` === `${after}`)
  expect(world.schedule.now / 1_000 - wentAt).toBeGreaterThanOrEqual(dayMs)
  await confsUntil(world, leader, () => leader.confState().votersOutgoing.length === 0)
  // From the one to the other in one step: nowhere in between do fewer vote.
  expect(seen).toHaveLength(2)
  expect(seen[1]).toContain(`(${before.join(' ')})`)
  await writeThrough(world, often)
  world.start(away)
  await endWell(world)
  expect(votersOf(await leaderOf(world))).toEqual(after)
  expect(away.standing).toBe('up')
})

test('two offline voters are replaced a day apart, also if the leader changes meanwhile', async () => {
  const world = await openStory({ ...short, founders: 7 })
  let leader = await leaderOf(world)
  await awaitRequest(world, world.process(leader.id).group.setVoterLimit(5))
  await confsUntil(world, leader, () => votersOf(leader).length === 5)
  await world.run(2 * dayMs)
  const [first, second, next] = othersVoting(world, leader)
  if (!first || !second || !next) throw new Error('five vote')
  for (const member of [first, second]) world.crash(member, forGood)
  const awayOnes = () => votersOf(leader).filter((id) => id === first.id || id === second.id)
  await confsUntil(world, leader, () => awayOnes().length === 1)
  const exchangedAt = world.schedule.now / 1_000
  await confsUntil(world, leader, () => leader.confState().votersOutgoing.length === 0)
  await awaitRequest(world, world.process(leader.id).group.lead(String(next.id)))
  leader = await leaderOf(world, [leader.id])
  await confsUntil(world, leader, () => awayOnes().length === 0)
  expect(world.schedule.now / 1_000 - exchangedAt).toBeGreaterThanOrEqual(dayMs)
  await endWell(world)
})

test('no voter is swapped without a majority, and the swap happens once one returns', async () => {
  const { world, leader } = await threeOf(5)
  const [first, second] = othersVoting(world, leader)
  if (!first || !second) throw new Error('three vote')
  const before = votersOf(leader)
  for (const member of [first, second]) world.crash(member, forGood)
  await world.run(3 * dayMs)
  for (const { process } of world.running) {
    expect(process?.replica.confState.voters.map(Number).sort()).toEqual(before)
  }
  world.start(first)
  const back = await leaderOf(world)
  await confsUntil(world, back, () => !votersOf(back).includes(second.id))
  expect(votersOf(back)).toContain(first.id)
  await endWell(world)
})

test('a learner is promoted on request, and five vote when the limit is five', async () => {
  const { world, leader } = await threeOf(5)
  const [copy] = copiesOf(world, leader)
  if (!copy) throw new Error('there are copies')
  const { group } = world.process(copy.id)
  await awaitRequest(world, group.letVote(String(copy.id)))
  expect(votersOf(leader)).toContain(copy.id)
  expect(votersOf(leader)).toHaveLength(3)
  await awaitRequest(world, group.setVoterLimit(5))
  await confsUntil(world, leader, () => votersOf(leader).length === 5)
  await endWell(world)
})

test('[E17] chosen voters stay: through later choices, a restart of all, and days offline', async () => {
  const { world, leader } = await threeOf(6)
  const picked = copiesOf(world, leader)
  const ids = picked.map(({ id }) => id).sort()
  for (const [at, { id }] of picked.entries()) {
    await awaitRequest(world, world.process(id).group.letVote(String(id)))
    const voters = votersOf(await leaderOf(world))
    expect(voters).toEqual(expect.arrayContaining(picked.slice(0, at + 1).map((each) => each.id)))
    await world.run(1_000)
    const all = [...world.running]
    for (const member of all) world.crash(member, forGood)
    for (const member of all) world.start(member)
    await leaderOf(world)
    await world.run(3_000)
  }
  const now = await leaderOf(world)
  const [away] = othersVoting(world, now)
  if (!away) throw new Error('three vote')
  world.crash(away, forGood)
  await world.run(2 * dayMs)
  expect(votersOf(await leaderOf(world))).toEqual(ids)
  world.start(away)
  await endWell(world)
})

/** Ten seconds must be too short for a visitor to notice an absence by itself. */
const longHourMs = 10_000

/** Two of three voters have been off for over a day, while the third and a learner ran. Those two have just restarted. */
async function withTwoVotersOff() {
  const { world, leader: daily } = await threeOf(4, { hourMs: longHourMs })
  const [learner] = copiesOf(world, daily)
  const [visitor, absent] = othersVoting(world, daily)
  if (!learner || !visitor || !absent) throw new Error('there are four')
  await world.run(1_000)
  for (const member of [visitor, absent]) world.crash(member, forGood)
  await world.run((dayHours + 2) * longHourMs)
  for (const member of [daily, learner]) world.crash(member, forGood)
  for (const member of [daily, learner]) world.start(member)
  return { world, daily, learner, visitor, absent }
}

test.each(['visitor', 'daily'] as const)(
  '[E17] a majority of ten seconds makes the swap that is due, with the %s voter as leader',
  async (elected) => {
    const story = await withTwoVotersOff()
    const { world, daily, learner, visitor, absent } = story
    onlyCandidate(world, story[elected].id)
    world.start(visitor)
    await world.run(10_000)
    world.crash(visitor, forGood)
    world.network.censor = (message) => message
    expect(votersOf(daily)).toEqual([daily.id, learner.id, visitor.id].sort())
    await writeThrough(world, learner)
    world.start(absent)
    await endWell(world)
    expect(absent.standing).toBe('up')
  },
)

test('[E17] a short majority does not swap a voter that another has just met', async () => {
  const { world, daily, learner, visitor, absent } = await withTwoVotersOff()
  const before = [daily.id, visitor.id, absent.id].sort()
  for (const member of [daily, learner]) world.crash(member, forGood)
  for (const member of [visitor, absent]) world.start(member)
  await world.run(3_000)
  for (const member of [visitor, absent]) world.crash(member, forGood)
  onlyCandidate(world, daily.id)
  for (const member of [daily, learner, visitor]) world.start(member)
  await world.run(10_000)
  expect([daily.isLeader, votersOf(daily)]).toEqual([true, before])
  await endWell(world)
})
