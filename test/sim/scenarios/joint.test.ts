import { expect, test } from 'vitest'
import { decodeConfChangeV2 } from '../../../src-main/consensus/raft/wire/conf-change.ts'
import type { Member } from '../member.ts'
import type { World } from '../world.ts'
import {
  change,
  confBecomes,
  confOf,
  endWell,
  forGood,
  isolate,
  leaderOf,
  onSync,
  openStory,
  others,
  writeThrough,
} from './story.ts'

const explicit = 'ConfChangeTransitionJointExplicit'

/** Learners 4 and 5, which have caught up. */
async function withLearners(world: World): Promise<Member> {
  const leader = await leaderOf(world)
  await change(leader, [['AddLearnerNode', 4]])
  await confBecomes(world, [leader], '1 2 3 + 4')
  await change(leader, [['AddLearnerNode', 5]])
  for (const id of [4, 5]) world.start(world.member(id))
  await confBecomes(world, world.all, '1 2 3 + 4 5')
  return leader
}

/** The entries in this member's log that leave a joint configuration. */
function leaveEntries({ process }: Member): number {
  if (process === null) throw new Error('it does not run')
  const { storage } = process
  const read = storage.entries(storage.firstIndex(), storage.lastIndex() + 1, forGood)
  if (!read.ok) throw new Error('its log cannot be read')
  return read.value.filter(({ type, data }) => {
    if (type !== 'EntryConfChangeV2') return false
    const decoded = decodeConfChangeV2(data ?? new Uint8Array(0))
    return decoded.ok && decoded.value.changes.length === 0
  }).length
}

test('15 (etcd#12136): a joint configuration is left by the next leader, when the one that entered it is gone', async () => {
  const world = await openStory({ founders: 3, newcomers: 2 })
  const leader = await withLearners(world)
  await change(leader, [
    ['AddNode', 4],
    ['AddNode', 5],
  ])
  const isJoint = (): boolean => leader.confState().votersOutgoing.length > 0
  expect(await world.until(isJoint, 5_000)).toBe(true)
  world.crash(leader, forGood)
  const rest = others(world, leader)
  await confBecomes(world, rest, '1 2 3 4 5 +')
  await endWell(world)
})

test('15 (etcd bd3c759): a joint configuration is left once, also where other entries follow the change', async () => {
  const world = await openStory({ founders: 3, newcomers: 2, delayMsMax: 80 })
  const leader = await withLearners(world)
  await change(leader, [
    ['AddNode', 4],
    ['AddNode', 5],
  ])
  for (let n = 0; n < 100; n++) {
    leader.process?.replica.propose(new Uint8Array([1]))
    await world.run(2)
  }
  await confBecomes(world, world.all, '1 2 3 4 5 +')
  await world.run(2_000)
  expect(leaveEntries(leader)).toBe(1)
  await endWell(world)
})

test('15 (etcd#14538): all members learn at once that a joint configuration was left', async () => {
  const world = await openStory({ founders: 3, newcomers: 2 })
  const leader = await withLearners(world)
  await change(leader, [
    ['AddNode', 4],
    ['AddNode', 5],
  ])
  const hasLeft = (): boolean => world.all.every((each) => confOf(each) === '1 2 3 4 5 +')
  // A heartbeat comes every 200 ms; nobody waits for one.
  expect(await world.until(hasLeft, 150)).toBe(true)
  await endWell(world)
})

test('15 (etcd#11003): a member that restarts from a snapshot of a joint configuration is in it still', async () => {
  const world = await openStory({ newcomers: 2, snapshotEntries: 4, trailingEntries: 0 })
  const leader = await withLearners(world)
  await change(
    leader,
    [
      ['AddNode', 4],
      ['AddNode', 5],
    ],
    explicit,
  )
  await confBecomes(world, world.all, '1 2 3 4 5 + (1 2 3)')
  for (let n = 0; n < 9; n++) await writeThrough(world, leader)
  for (const member of world.all) world.crash(member, 50)
  const next = await leaderOf(world)
  await confBecomes(world, world.all, '1 2 3 4 5 + (1 2 3)')
  expect(Math.min(...world.all.map(({ durable }) => durable.snapshot))).toBeGreaterThan(0)
  await change(next, [])
  await confBecomes(world, world.all, '1 2 3 4 5 +')
  await endWell(world)
})

test('15 (raft-rs#416): a leaving voter accepts a snapshot that lists it only among the outgoing voters', async () => {
  const world = await openStory({ newcomers: 2, snapshotEntries: 4, trailingEntries: 0 })
  const leader = await withLearners(world)
  const [leaving] = others(world, leader)
  if (leaving === undefined) throw new Error('there are five')
  isolate(world, leaving)
  await change(
    leader,
    [
      ['AddNode', 4],
      ['AddLearnerNode', leaving.id],
    ],
    explicit,
  )
  const before = '(1 2 3)'
  const during = `${[1, 2, 3, 4].filter((id) => id !== leaving.id).join(' ')} + 5 ${before}`
  await confBecomes(world, others(world, leaving), during)
  for (let n = 0; n < 9; n++) await writeThrough(world, leader)
  expect(await world.until(() => leader.durable.snapshot > leaving.believed.last, 5_000)).toBe(true)
  world.network.healAll()
  const { snapshot } = leaving.durable
  expect(await world.until(() => leaving.durable.snapshot > snapshot, 9_000)).toBe(true)
  await confBecomes(world, [leaving], during)
  await change(leader, [])
  await endWell(world)
})

test('16 (etcd 5eb0a8c): a rejected change is not mistaken for leaving a joint configuration', async () => {
  const world = await openStory({ newcomers: 2 })
  const leader = await withLearners(world)
  await change(
    leader,
    [
      ['AddNode', 4],
      ['AddNode', 5],
    ],
    explicit,
  )
  const joint = '1 2 3 4 5 + (1 2 3)'
  await confBecomes(world, world.all, joint)
  await change(leader, [['RemoveNode', 5]])
  await change(leader, [['AddLearnerNode', 5]], explicit)
  await writeThrough(world, leader)
  await world.run(3_000)
  expect(new Set(world.all.map(confOf))).toEqual(new Set([joint]))
  expect(leaveEntries(leader)).toBe(0)
  await change(leader, [])
  await confBecomes(world, world.all, '1 2 3 4 5 +')
  await endWell(world)
})

test('13 (etcd#7625): after two voters are removed at once, the rest elect and commit without them', async () => {
  const world = await openStory({ founders: 5 })
  const leader = await leaderOf(world)
  const [first, second] = others(world, leader)
  if (first === undefined || second === undefined) throw new Error('there are five')
  await change(leader, [
    ['RemoveNode', first.id],
    ['RemoveNode', second.id],
  ])
  const stay = world.all.filter((each) => each !== first && each !== second)
  await confBecomes(world, stay, `${stay.map(({ id }) => id).join(' ')} +`)
  isolate(world, first)
  isolate(world, second)
  world.crash(leader, 3_000)
  const next = await leaderOf(world, [leader.id])
  await writeThrough(world, next)
  await endWell(world)
})

test('13 (etcd#5004): an applied configuration is still in force after a crash at any later time', async () => {
  const world = await openStory({ founders: 3, newcomers: 2, syncMsMax: 3 })
  for (let round = 0; round < 8; round++) {
    const leader = await leaderOf(world)
    const isIn = leader.confState().voters.includes(4n)
    const isKnown = leader.confState().learners.includes(4n)
    const kind = isIn || !isKnown ? 'AddLearnerNode' : 'AddNode'
    world.start(world.member(4))
    await change(leader, [[kind, 4]])
    await world.run(3 * round)
    for (const member of world.all) world.crash(member, 20)
    await leaderOf(world)
  }
  await endWell(world)
  expect(new Set(world.running.map(confOf)).size).toBe(1)
})

test('seed 801336226: a member that installs a joint-configuration snapshot still accepts its outgoing voters', async () => {
  const world = await openStory({ newcomers: 2, snapshotEntries: 4, trailingEntries: 0 })
  const leader = await withLearners(world)
  const [away, near] = others(world, leader)
  if (away === undefined || near === undefined) throw new Error('there are five')
  isolate(world, away)
  await change(
    leader,
    [
      ['RemoveNode', leader.id],
      ['AddNode', 4],
    ],
    explicit,
  )
  const during = `${[1, 2, 3, 4].filter((id) => id !== leader.id).join(' ')} + 5 (1 2 3)`
  await confBecomes(world, others(world, away), during)
  for (let n = 0; n < 9; n++) await writeThrough(world, near)
  expect(await world.until(() => leader.durable.snapshot > away.believed.last, 5_000)).toBe(true)
  world.network.healAll()
  await confBecomes(world, [away], during)
  await world.run(1_000)
  expect(leader.standing).toBe('up')
  await change(leader, [])
  await endWell(world)
})

test('[R4] a member whose torn write kept two changes and lost the commit index is not elected by the old voters', async () => {
  const world = await openStory({ newcomers: 1 })
  const leader = await leaderOf(world)
  const [leaving, lagging, joiner] = others(world, leader)
  if (!leaving || !lagging || !joiner) throw new Error('there are four')
  void change(leader, [['AddLearnerNode', joiner.id]])
  world.start(joiner)
  await world.run(2_000)
  // Like an outdated app, it votes on and applies nothing more. So it cannot tell others what is committed.
  world.process(leaving.id).machine.apply = () => new Promise(() => undefined)
  await writeThrough(world, leader)
  const to = BigInt(lagging.id)
  world.network.censor = (sent) => (sent.to === to && sent.type === 'MsgApp' ? null : sent)
  void change(leader, [
    ['AddNode', joiner.id],
    ['AddLearnerNode', leaving.id],
  ])
  await world.run(1_000)
  onSync(lagging, null)
  world.network.censor = (sent) => sent
  await world.run(1_000)
  const torn = lagging.disk.copy()
  const [name = '', bytes = []] =
    [...torn.files()].findLast(([each]) => each.startsWith('wal/0')) ?? []
  torn.tamper(name, Uint8Array.from(bytes.slice(0, -10)))
  world.crash(lagging, forGood)
  lagging.disk = torn
  for (const one of [leader.id, joiner.id]) {
    for (const other of [leaving.id, lagging.id]) {
      world.network.cut(one, other)
      world.network.cut(other, one)
    }
  }
  world.start(lagging)
  await writeThrough(world, leader)
  await world.run(12_000)
  expect(lagging.believed.last).toBe(leader.believed.last - 1)
  expect([lagging.isLeader, world.violations]).toEqual([false, []])
})

test('a joint configuration is left also after a transfer that failed, though nobody writes', async () => {
  const world = await openStory({ newcomers: 1 })
  const leader = await leaderOf(world)
  const [staying, leaving, joiner] = others(world, leader)
  if (!staying || !leaving || !joiner) throw new Error('there are four')
  void change(leader, [['AddLearnerNode', joiner.id]])
  world.start(joiner)
  await world.run(2_000)
  world.network.censor = (sent) => (sent.type === 'MsgTimeoutNow' ? null : sent)
  await change(leader, [
    ['AddNode', joiner.id],
    ['AddLearnerNode', leaving.id],
  ])
  world.process(leader.id).replica.transferLeadership(BigInt(staying.id))
  await world.run(500)
  expect(leader.confState().votersOutgoing).toHaveLength(3)
  await world.run(3_000)
  expect(leader.confState().votersOutgoing).toEqual([])
})
