import { expect, test } from 'vitest'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { writeAt } from '../people.ts'
import {
  change,
  confBecomes,
  confOf,
  endWell,
  forGood,
  isolate,
  leaderOf,
  openStory,
  others,
  writeThrough,
} from './story.ts'

const requests = new Set(['MsgVote', 'MsgPreVote'])

test('12 (raft-dev 2015, atomix/copycat#23): a new leader changes nothing before it has committed in its own term', async () => {
  const world = await openStory({ founders: 4, newcomers: 1 })
  const old = await leaderOf(world)
  // The old leader has added 5, and nobody else has heard of it.
  isolate(world, old)
  await change(old, [['AddLearnerNode', 5]])
  const [first] = others(world, old)
  if (first === undefined) throw new Error('there are four')
  let next = first
  world.network.censor = (message) => {
    const isNews = message.type === 'MsgApp' && message.from !== BigInt(old.id)
    return isNews && message.entries.length > 0 ? null : message
  }
  const isElected = (): boolean => world.all.some((each) => each !== old && each.isLeader)
  expect(await world.until(isElected, 20_000)).toBe(true)
  next = world.all.find((each) => each !== old && each.isLeader) ?? first
  const { last } = next.believed
  await change(next, [['RemoveNode', old.id]])
  await world.run(300)
  const { storage } = world.process(next.id)
  expect(next.believed.last).toBeGreaterThan(last)
  // Beside the empty entry that stands for the change, members may announce which format they read.
  const added = storage.entries(last + 1, next.believed.last + 1, Number.POSITIVE_INFINITY)
  expect(added.value[0]).toMatchObject({ data: null })
  expect(new Set(added.value.map(({ type }) => type))).toEqual(new Set(['EntryNormal']))
  world.network.censor = (message) => message
  world.start(world.member(5))
  await endWell(world)
  expect(confOf(await leaderOf(world))).toBe('1 2 3 4 +')
})

test('14 (etcd#12134, raft-rs#226): a member with an unapplied committed change does not campaign', async () => {
  const world = await openStory({ founders: 3, newcomers: 1 })
  const leader = await leaderOf(world)
  const [slow] = others(world, leader)
  if (slow === undefined) throw new Error('there are three')
  let goOn: () => void = () => undefined
  const stuck = new Promise<void>((settle) => {
    goOn = settle
  })
  const { machine } = world.process(slow.id)
  const apply = machine.apply.bind(machine)
  machine.apply = async (entries) => {
    await stuck
    return apply(entries)
  }
  await writeThrough(world, leader)
  await change(leader, [['AddLearnerNode', 4]])
  await confBecomes(world, [leader], '1 2 3 + 4')
  await world.run(1_000)
  expect(confOf(slow)).toBe('1 2 3 +')
  const requested: Message[] = []
  world.network.censor = (message) => {
    if (requests.has(message.type) && message.from === BigInt(slow.id)) requested.push(message)
    return message
  }
  world.process(slow.id).replica.campaign()
  await world.run(200)
  expect(requested).toEqual([])
  goOn()
  world.start(world.member(4))
  await endWell(world)
})

test('17 (etcd abb533c, raft-rs#58): a member that has not learned of its promotion still votes', async () => {
  const world = await openStory({ founders: 3, newcomers: 1 })
  const leader = await leaderOf(world)
  await change(leader, [['AddLearnerNode', 4]])
  const learner = world.member(4)
  world.start(learner)
  await confBecomes(world, [leader, learner], '1 2 3 + 4')
  await writeThrough(world, leader)
  world.network.cut(leader.id, 4)
  await change(leader, [['AddNode', 4]])
  await confBecomes(world, others(world, learner), '1 2 3 4 +')
  world.crash(leader, forGood)
  expect(confOf(learner)).toBe('1 2 3 + 4')
  // Three of four are left, and one of them takes itself for a learner.
  expect(await world.until(() => world.leader() !== undefined, 20_000)).toBe(true)
  await endWell(world)
})

test('17 (etcd db54973, hashicorp/raft#483): an isolated learner requests no votes', async () => {
  const world = await openStory({ founders: 3, newcomers: 1 })
  const leader = await leaderOf(world)
  await change(leader, [['AddLearnerNode', 4]])
  const learner = world.member(4)
  world.start(learner)
  await confBecomes(world, [leader, learner], '1 2 3 + 4')
  // For a joiner that has yet to write its first entry, another voter would ask to lead [N16].
  const hasSpoken = () => world.process(leader.id).machine.state.members.get('4').reads > 0
  expect(await world.until(hasSpoken, 10_000)).toBe(true)
  const { term } = leader
  let requested = 0
  world.network.censor = (message) => {
    if (requests.has(message.type) && message.from === 4n) requested++
    return message
  }
  for (const { id } of others(world, learner)) world.network.cut(id, 4)
  await world.run(10_000)
  expect({ asked: requested, term: leader.term, own: learner.term }).toEqual({
    asked: 0,
    term,
    own: term,
  })
  await endWell(world)
})

test('18 (etcd#19563): a promotion survives a power cut on all members right after it', async () => {
  const world = await openStory({ founders: 3, newcomers: 1 })
  const leader = await leaderOf(world)
  await change(leader, [['AddLearnerNode', 4]])
  const learner = world.member(4)
  world.start(learner)
  await confBecomes(world, [leader, learner], '1 2 3 + 4')
  await change(leader, [['AddNode', 4]])
  await confBecomes(world, [leader], '1 2 3 4 +')
  for (const member of world.all) world.crash(member, 100)
  await leaderOf(world)
  await confBecomes(world, world.all, '1 2 3 4 +')
  await endWell(world)
})

test('18 (etcd#21737): updating a learner does not promote it, and the member table matches the configuration', async () => {
  const world = await openStory({ founders: 3, newcomers: 1 })
  const leader = await leaderOf(world)
  await change(leader, [['AddLearnerNode', 4]])
  world.start(world.member(4))
  await confBecomes(world, world.all, '1 2 3 + 4')
  await change(leader, [['UpdateNode', 4]])
  await writeThrough(world, leader)
  await endWell(world)
  for (const member of world.all) {
    expect(confOf(member)).toBe('1 2 3 + 4')
    const { members } = world.process(member.id).machine.state
    expect([...members.keys()].sort()).toEqual(['1', '2', '3', '4'])
  }
})

test('19 (etcd#10864): a returning voter installs a snapshot in which it is a learner', async () => {
  const world = await openStory({ founders: 4, snapshotEntries: 4, trailingEntries: 0 })
  const leader = await leaderOf(world)
  const [away] = others(world, leader)
  if (away === undefined) throw new Error('there are four')
  isolate(world, away)
  await change(leader, [['AddLearnerNode', away.id]])
  for (let n = 0; n < 12; n++) await writeThrough(world, leader)
  expect(await world.until(() => leader.durable.snapshot > away.believed.last, 5_000)).toBe(true)
  world.network.healAll()
  expect(await world.until(() => away.durable.snapshot > 0, 10_000)).toBe(true)
  await endWell(world)
  expect(away.confState().learners).toEqual([BigInt(away.id)])
})

test('20 (canonical/raft#250): an uncommitted change is dropped when a snapshot replaces the log that held it', async () => {
  const world = await openStory({ newcomers: 1, snapshotEntries: 4, trailingEntries: 0 })
  const old = await leaderOf(world)
  isolate(world, old)
  await change(old, [['AddLearnerNode', 4]])
  const next = await leaderOf(world, [old.id])
  for (let n = 0; n < 12; n++) await writeThrough(world, next)
  expect(await world.until(() => next.durable.snapshot > old.believed.last, 5_000)).toBe(true)
  world.network.healAll()
  expect(await world.until(() => old.durable.snapshot > 0, 10_000)).toBe(true)
  expect(confOf(old)).toBe('1 2 3 +')
  expect(old.process?.replica.status()?.configuration.learners).toEqual([])
  await endWell(world)
})

test('21 (logcabin#56, influxdb#872): a member unaware of its removal changes neither leader nor term', async () => {
  const world = await openStory({ founders: 4 })
  const leader = await leaderOf(world)
  const [removed] = others(world, leader)
  if (removed === undefined) throw new Error('there are four')
  isolate(world, removed)
  await change(leader, [['RemoveNode', removed.id]])
  const rest = others(world, removed)
  await confBecomes(world, rest, `${rest.map(({ id }) => id).join(' ')} +`)
  const { term } = leader
  // What the others have to say does not reach it, what it asks reaches them.
  for (const { id } of rest) world.network.heal(removed.id, id)
  let requested = 0
  world.network.censor = (message) => {
    if (requests.has(message.type) && message.from === BigInt(removed.id)) requested++
    return message
  }
  for (let times = 0; times < 40; times++) {
    removed.process?.replica.campaign()
    await world.run(50)
  }
  expect(requested).toBeGreaterThan(0)
  expect({ term: leader.term, isLeader: leader.isLeader }).toEqual({ term, isLeader: true })
  await endWell(world)
})

test('21 (logcabin#205, hashicorp/raft#524): a leader that removes itself is followed by another, and falls silent', async () => {
  const world = await openStory({ founders: 4 })
  const old = await leaderOf(world)
  await change(old, [['RemoveNode', old.id]])
  const rest = others(world, old)
  await confBecomes(world, rest, `${rest.map(({ id }) => id).join(' ')} +`)
  let requested = 0
  world.network.censor = (message) => {
    if (requests.has(message.type) && message.from === BigInt(old.id)) requested++
    return message
  }
  while (old.process !== null) {
    old.process.replica.campaign()
    await world.run(50)
  }
  expect(requested).toBe(0)
  const next = await leaderOf(world, [old.id])
  await writeThrough(world, next)
  await endWell(world)
})

test('23 (etcd FAQ, etcd#21669): a second device that has not started yet does not block the group', async () => {
  const world = await openStory({ founders: 1, newcomers: 1 })
  const only = await leaderOf(world)
  await change(only, [['AddLearnerNode', 2]])
  await confBecomes(world, [only], '1 + 2')
  await writeThrough(world, only)
  await world.run(10_000)
  expect(writeAt(world, only)).not.toBe(null)
  await writeThrough(world, only)
  world.start(world.member(2))
  await endWell(world)
})

test('25 (etcd fdf77ae): a change that would leave no voter is not applied', async () => {
  const world = await openStory({ founders: 3 })
  const leader = await leaderOf(world)
  await change(leader, [
    ['RemoveNode', 1],
    ['RemoveNode', 2],
    ['RemoveNode', 3],
  ])
  await writeThrough(world, leader)
  await endWell(world)
  expect(confOf(leader)).toBe('1 2 3 +')
})
