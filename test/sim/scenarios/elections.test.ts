import { expect, test } from 'vitest'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { readAt } from '../people.ts'
import {
  endWell,
  forGood,
  isolate,
  leaderOf,
  onlyCandidate,
  onSync,
  openStory,
  others,
  writeThrough,
} from './story.ts'

test('1: a vote that was not on disk at a power cut was never sent', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const [first, second] = others(world, leader)
  if (first === undefined || second === undefined) throw new Error('there are three')
  world.crash(leader, Number.POSITIVE_INFINITY)
  onSync(first, null)
  // Neither can win: the first cannot write what it promises, not even to itself.
  await world.run(6_000)
  expect(world.running.some(({ isLeader }) => isLeader)).toBe(false)
  world.crash(first, 1)
  await leaderOf(world)
  await endWell(world)
})

test('2 (canonical/raft#429): a candidate does not win with entries that are not yet on its disk', async () => {
  const world = await openStory()
  const old = await leaderOf(world)
  const [boaster, other] = others(world, old)
  if (boaster === undefined || other === undefined) throw new Error('there are three')
  onSync(boaster, null)
  world.network.cut(old.id, other.id)
  const { last } = boaster.durable.log
  expect(old.process?.replica.propose(new Uint8Array([1])).ok).toBe(true)
  expect(await world.until(() => boaster.believed.last > last, 1_000)).toBe(true)
  world.crash(old, forGood)
  for (let round = 0; round < 30; round++) {
    boaster.process?.replica.campaign()
    await world.run(200)
    expect(boaster.isLeader, 'its own vote waits for its disk').toBe(false)
  }
  expect(boaster.durable.log.last).toBe(last)
  world.crash(boaster, 1)
  await leaderOf(world)
  await endWell(world)
})

test('3 (etcd-io/raft#8): votes of an earlier term do not count in a later one', async () => {
  const world = await openStory()
  const old = await leaderOf(world)
  const [candidate, voter] = others(world, old)
  if (candidate === undefined || voter === undefined) throw new Error('there are three')
  const late: Message[] = []
  world.crash(old, Number.POSITIVE_INFINITY)
  onlyCandidate(world, candidate.id, (message) => {
    if (message.type !== 'MsgVoteResp') return message
    late.push(message)
    return null
  })
  for (let round = 0; round < 100 && new Set(late.map(({ term }) => term)).size < 2; round++) {
    candidate.process?.replica.campaign()
    await world.run(100)
  }
  const [first] = late
  if (first === undefined) throw new Error('somebody voted')
  expect({ reject: first.reject, isOld: first.term < candidate.term }).toEqual({
    reject: false,
    isOld: true,
  })
  for (let n = 0; n < 3; n++) candidate.process?.receive(first)
  await world.run(50)
  expect(candidate.isLeader).toBe(false)
  await endWell(world)
})

test('4 (consul#1782): a member that was away for long changes neither leader nor term', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const [away] = others(world, leader)
  if (away === undefined) throw new Error('there are three')
  const { term } = leader
  isolate(world, away)
  await world.run(15_000)
  world.network.healAll()
  await world.run(5_000)
  expect({ term: leader.term, isLeader: leader.isLeader }).toEqual({ term, isLeader: true })
  await endWell(world)
})

test('5 (raft-rs#84, etcd#8525): a member whose term ran ahead of its leader’s is heard, and follows again', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const [ahead] = others(world, leader)
  if (ahead === undefined) throw new Error('there are three')
  // It is told to take over, and nobody hears that it would.
  world.network.censor = (message) => (message.type === 'MsgVote' ? null : message)
  leader.process?.replica.transferLeadership(BigInt(ahead.id))
  expect(await world.until(() => ahead.term > leader.term, 1_000)).toBe(true)
  isolate(world, ahead)
  await world.run(3_000)
  expect(ahead.term).toBeGreaterThan(leader.term)
  world.network.censor = (message) => message
  world.network.healAll()
  const isOne = (): boolean => new Set(world.all.map(({ term }) => term)).size === 1
  expect(await world.until(isOne, 5_000)).toBe(true)
  await writeThrough(world, await leaderOf(world))
  await endWell(world)
})

test('5 (canonical/raft#281): a pre-vote granted by a member with a much older term counts', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const [ahead, behind] = others(world, leader)
  if (ahead === undefined || behind === undefined) throw new Error('there are three')
  isolate(world, behind)
  for (let round = 0; round < 5; round++) {
    const { term } = world.leader() ?? leader
    const to = world.leader() === leader ? ahead : leader
    world.leader()?.process?.replica.transferLeadership(BigInt(to.id))
    expect(await world.until(() => to.isLeader && to.term > term, 5_000)).toBe(true)
  }
  const last = world.leader() ?? leader
  const next = last === leader ? ahead : leader
  world.crash(last, forGood)
  onlyCandidate(world, next.id)
  world.network.healAll()
  const { term } = behind
  expect((await leaderOf(world)).id).toBe(next.id)
  expect(next.term).toBeGreaterThan(term + 4)
  await endWell(world)
})

test('6 (etcd 7b8cdf3): a freshly started member that knows no leader votes at once', async () => {
  const world = await openStory()
  await world.run(1_000) // all logs are equal, so any member can win
  for (const member of world.all) world.crash(member, forGood)
  const [first, ...rest] = world.all
  if (first === undefined) throw new Error('there are three')
  world.start(first)
  await world.run(5_000)
  for (const member of rest) world.start(member)
  expect(await world.until(() => rest.every(({ process }) => process?.isOpen), 500)).toBe(true)
  first.process?.replica.campaign()
  expect(await world.until(() => first.isLeader, 300)).toBe(true)
  await endWell(world)
})

test('7 (etcd#20418): a leader that slept and was replaced serves no stale read', async () => {
  const world = await openStory()
  const sleeper = await leaderOf(world)
  await writeThrough(world, sleeper)
  world.pause(sleeper, 8_000)
  const next = await leaderOf(world, [sleeper.id])
  await writeThrough(world, next)
  await world.until(() => sleeper.incarnation?.pausedUntil === world.schedule.now, 10_000)
  for (let n = 0; n < 20; n++) {
    readAt(world, sleeper)
    await world.run(50)
  }
  expect(world.history.reads).toBeGreaterThan(0)
  await endWell(world)
})

test('9 (etcd#3879): a new leader reads only after it has committed in its own term', async () => {
  const world = await openStory()
  const before = await leaderOf(world)
  await world.run(1_000)
  const { commit } = before.status()?.hardState ?? { commit: 0 }
  // What is committed is acknowledged, and the followers are not told that it is.
  world.network.censor = (message) =>
    ({ ...message, commit: Math.min(message.commit, commit) }) as Message
  await writeThrough(world, before)
  expect(before.status()?.hardState.commit).toBeGreaterThan(commit)
  world.crash(before, Number.POSITIVE_INFINITY)
  world.network.censor = (message) => (message.type === 'MsgApp' ? null : message)
  const elected = (): boolean => world.leader()?.process?.leader === BigInt(world.leader()?.id ?? 0)
  expect(await world.until(elected, 20_000)).toBe(true)
  const after = world.leader()
  if (after === undefined) throw new Error('somebody leads')
  readAt(world, after)
  await world.run(500)
  expect(world.history.reads, 'it knows nothing to read yet').toBe(0)
  world.network.censor = (message) => message
  await world.run(3_000)
  expect(world.history.reads).toBe(1)
  await endWell(world)
})

test('10 (etcd e9e525d): a leader counts itself only when its own disk has the entry', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const [follower] = others(world, leader)
  if (follower === undefined) throw new Error('there are three')
  await world.run(1_000)
  isolate(world, follower)
  onSync(leader, null)
  const { commit } = leader.status()?.hardState ?? { commit: 0 }
  expect(leader.process?.replica.propose(new Uint8Array([1])).ok).toBe(true)
  await world.run(800)
  const [, other] = others(world, leader)
  expect(other?.durable.log.last).toBe(commit + 1)
  expect(leader.status()?.hardState.commit).toBe(commit)
  world.crash(leader, 100)
  await endWell(world)
})

test('seed 806201085: a candidate whose term is not on its disk does not win by the votes of the others', async () => {
  const world = await openStory()
  await world.run(1_000) // the candidate needs no write before it may campaign
  const old = await leaderOf(world)
  const [candidate] = others(world, old)
  if (candidate === undefined) throw new Error('there are three')
  onlyCandidate(world, candidate.id)
  onSync(candidate, null)
  const { term } = candidate
  old.process?.replica.transferLeadership(BigInt(candidate.id))
  await world.run(500)
  // It would forget this term in a crash, win it again, and write other entries under the same numbers.
  expect([candidate.term, candidate.isLeader]).toEqual([term + 1, false])
  world.crash(candidate, 1)
  await leaderOf(world)
  await endWell(world)
})

test('a member that waits for an update installs no snapshot, and so keeps voting', async () => {
  const world = await openStory({ snapshotEntries: 5, trailingEntries: 0 })
  const leader = await leaderOf(world)
  const [outdated] = others(world, leader)
  if (outdated === undefined) throw new Error('there are three')
  const { machine } = world.process(outdated.id)
  machine.apply = () => new Promise(() => undefined)
  Object.defineProperty(machine, 'isWaiting', { value: true })
  await writeThrough(world, leader)
  isolate(world, outdated)
  for (let words = 0; words < 12; words++) await writeThrough(world, leader)
  world.network.healAll()
  await world.run(5_000)
  world.crash(leader, forGood)
  expect(await world.until(() => world.leader() !== undefined, 20_000)).toBe(true)
})
