import { expect, test } from 'vitest'
import { scaled } from '../../support/volume.ts'
import { memberContext } from '../devices.ts'
import { writeAt } from '../people.ts'
import { endWell, leaderOf, onSync, openStory, others, writeThrough } from './story.ts'

test('26 (etcd#14370): in a group of one, nothing is acknowledged before the log is on disk', async () => {
  const world = await openStory({ founders: 1 })
  const only = await leaderOf(world)
  await writeThrough(world, only)
  await world.run(1_000)
  const { commit } = only.status()?.hardState ?? { commit: 0 }
  onSync(only, null)
  const word = writeAt(world, only, 3_000)
  expect(only.process?.replica.propose(new Uint8Array([1])).ok).toBe(true)
  await world.run(5_000)
  expect(word?.acknowledgement).toBe('nothing')
  expect(only.status()?.hardState.commit).toBe(commit)
  world.crash(only, 1)
  await endWell(world)
})

test('27 (etcd#13766): after a crash at any moment, the data matches the applied index', async () => {
  const world = await openStory({ snapshotEntries: 5, trailingEntries: 2, segmentBytes: 2_048 })
  for (let round = 0; round < scaled(12, 4); round++) {
    for (const member of world.running) writeAt(world, member)
    await world.run(200 + 37 * round)
    for (const member of world.all) world.crash(member, 1 + round)
    await leaderOf(world)
  }
  expect(Math.min(...world.all.map(({ durable }) => durable.snapshot))).toBeGreaterThan(0)
  await endWell(world)
})

test('29 (etcd#5230): a torn write is truncated, and nothing before it', async () => {
  const world = await openStory({ sectorBytes: 64, syncMsMax: 30, verbUsMax: 2_000 }, 3)
  for (let round = 0; round < scaled(25); round++) {
    const member = world.dice.pick(world.all)
    for (let n = 0; n < 4; n++) writeAt(world, world.dice.pick(world.all))
    await world.run(20 + world.dice.below(200))
    world.crash(member, 30)
  }
  await endWell(world)
})

test('33 (canonical/raft#321): a leader whose disk is full hands over, and loses nothing', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  leader.disk.capacity = 0
  writeAt(world, leader)
  const [other] = others(world, leader)
  if (other === undefined) throw new Error('there are three')
  const next = await world.until(() => {
    if (world.schedule.now % 7 === 0) writeAt(world, other, 0)
    return world.leader()?.id !== leader.id && world.leader() !== undefined
  }, 20_000)
  expect(next).toBe(true)
  await writeThrough(world, other)
  await endWell(world)
})

test('34 (PostgreSQL 2018): after a failed fsync a member acknowledges nothing more, and restarts from its disk', async () => {
  const world = await openStory({ brokenVerb: 1 })
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  const { crashes } = world
  onSync(leader, { kind: 'fail', failure: 'broken' })
  leader.process?.replica.propose(new Uint8Array([1]))
  expect(await world.until(() => world.crashes > crashes, 5_000)).toBe(true)
  await leaderOf(world)
  await endWell(world)
})

test('39 (etcd#18055): back-to-back snapshots survive a leader change during a transfer', async () => {
  const world = await openStory({ snapshotEntries: 3, trailingEntries: 0, delayMsMax: 40 })
  const behind = others(world, await leaderOf(world))[0]
  if (behind === undefined) throw new Error('there are three')
  for (let round = 0; round < 5; round++) {
    world.crash(behind, Number.POSITIVE_INFINITY)
    const leader = await leaderOf(world)
    for (let n = 0; n < 6; n++) await writeThrough(world, leader)
    world.start(behind)
    await world.run(20 + 60 * round)
    const next = world.running.find(({ id }) => id !== leader.id && id !== behind.id)
    leader.process?.replica.transferLeadership(BigInt(next?.id ?? 0))
    await world.run(1_500)
  }
  expect(behind.durable.snapshot).toBeGreaterThan(0)
  await endWell(world)
})

test('39 (etcd#18055): a snapshot that is due while the last is being written waits for it', async () => {
  const world = await openStory({ snapshotEntries: 1, trailingEntries: 0, verbUsMax: 30_000 })
  await leaderOf(world)
  for (let n = 0; n < 30; n++) {
    for (const member of world.running) writeAt(world, member, 60_000)
    await world.run(25)
    if (n % 10 === 9) for (const member of world.all) world.crash(member, 50)
    if (n % 10 === 9) await leaderOf(world)
  }
  await endWell(world)
  for (const { durable } of world.all) expect(durable.snapshot).toBeGreaterThan(0)
})

test('23 (etcd FAQ): a joiner is added as a learner, so a group with one member down still commits', async () => {
  const world = await openStory({ newcomers: 1 })
  const leader = await leaderOf(world)
  const [down] = others(world, leader)
  if (down === undefined) throw new Error('there are three')
  world.crash(down, Number.POSITIVE_INFINITY)
  const nodeId = 4n
  await leader.process?.replica.proposeConfChange({
    kind: 'v2',
    transition: 'ConfChangeTransitionAuto',
    changes: [{ type: 'ConfChangeAddLearnerNode', nodeId }],
    context: memberContext(4, leader.id),
  })
  const isAdded = () => leader.confState().learners.includes(nodeId)
  expect(await world.until(isAdded, 5_000)).toBe(true)
  await writeThrough(world, leader)
  world.start(world.member(4))
  await endWell(world)
  expect(world.process(4).machine.index).toBeGreaterThan(0)
})

test('41, 42 (etcd#3587, cockroach#10602): a command in flight when the leader dies is applied once', async () => {
  const world = await openStory()
  for (let round = 0; round < 6; round++) {
    const leader = await leaderOf(world)
    const [other] = others(world, leader)
    if (other === undefined) throw new Error('there are three')
    // Its leader's answers are lost: it must ask again, of the next leader, for what is committed already.
    world.network.censor = (message) =>
      message.from === BigInt(leader.id) && message.to === BigInt(other.id) ? null : message
    const word = writeAt(world, other, 30_000)
    await world.run(30)
    world.crash(leader, 700)
    world.network.censor = (message) => message
    expect(await world.until(() => word?.acknowledgement === 'applied', 30_000)).toBe(true)
  }
  await endWell(world)
})

test('seed 3177: a device that is added after the log was cut gets a snapshot that names it', async () => {
  const world = await openStory({ newcomers: 1, snapshotEntries: 10, trailingEntries: 0 })
  const leader = await leaderOf(world)
  const isCut = (): boolean => leader.durable.snapshot > 0
  for (let n = 0; n < 30 && !isCut(); n++) {
    await writeThrough(world, leader)
    await world.run(50)
  }
  expect(isCut()).toBe(true)
  await leader.process?.replica.proposeConfChange({
    kind: 'v2',
    transition: 'ConfChangeTransitionAuto',
    changes: [{ type: 'ConfChangeAddLearnerNode', nodeId: 4n }],
    context: memberContext(4, leader.id),
  })
  world.start(world.member(4))
  const arrived = (): boolean => world.member(4).process?.machine.index === leader.believed.last
  expect(await world.until(arrived, 10_000)).toBe(true)
  await endWell(world)
})

test('a leader with a full disk hands over also when its first try is lost', async () => {
  const world = await openStory({ delayMsMax: 20 })
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  let tries = 0
  world.network.censor = (sent) => (sent.type === 'MsgTimeoutNow' && ++tries === 1 ? null : sent)
  leader.disk.capacity = 0
  world.process(leader.id).replica.propose(new Uint8Array(0))
  await leaderOf(world, [leader.id])
  await endWell(world)
})
