import { expect, test } from 'vitest'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { scaled, stride } from '../../support/volume.ts'
import type { Member } from '../member.ts'
import { writeAt } from '../people.ts'
import type { World } from '../world.ts'
import {
  change,
  endWell,
  forGood,
  isolate,
  leaderOf,
  onSync,
  openStory,
  others,
  writeThrough,
} from './story.ts'

function oneOf(members: readonly Member[]): Member {
  const [first] = members
  if (first === undefined) throw new Error('there is nobody')
  return first
}

function propose(member: Member, bytes: number): boolean {
  return member.process?.replica.propose(new Uint8Array(bytes).fill(1)).ok === true
}

/** From now on this member's process dies at its nth disk call. */
function dieAtVerb(world: World, member: Member, verb: number): void {
  const usual = member.disk.fault
  let left = verb
  member.disk.fault = (call) => {
    if (--left > 0) return usual(call)
    world.crash(member, 20)
    return { kind: 'cut' }
  }
}

test('22 (etcd#10254): a voter whose log tail is corrupt refuses to start, and never reports a shorter log', async () => {
  const world = await openStory({ kind: 'anything' })
  const leader = await leaderOf(world)
  const wiped = oneOf(others(world, leader))
  for (let n = 0; n < 5; n++) await writeThrough(world, leader)
  await world.run(2_000)
  world.crash(wiped, forGood)
  for (const [name, content] of wiped.disk.files()) {
    if (/^wal\/\d/.test(name)) wiped.disk.tamper(name, content.subarray(0, content.length >> 1))
  }
  wiped.isRotten = true
  world.start(wiped)
  expect(await world.until(() => wiped.standing === 'refused', 5_000)).toBe(true)
  await writeThrough(world, leader)
  await endWell(world)
})

test('28 (etcd#10219): a follower restarts after a crash at any disk call of a snapshot installation', async () => {
  const world = await openStory({ snapshotEntries: 3, trailingEntries: 0 })
  for (let verb = 1; verb <= 40; verb += stride) {
    const leader = await leaderOf(world)
    const behind = oneOf(others(world, leader))
    const { snapshot } = behind.durable
    isolate(world, behind)
    for (let n = 0; n < 5; n++) await writeThrough(world, leader)
    world.network.healAll()
    dieAtVerb(world, behind, verb)
    await world.run(400)
    world.crash(behind, 10)
    expect(await world.until(() => behind.durable.snapshot > snapshot, 10_000)).toBe(true)
  }
  await endWell(world)
})

test('30 (etcd#6368): a power cut at any disk call around a new segment or snapshot keeps all acknowledged files', async () => {
  const world = await openStory({ segmentBytes: 2_048, snapshotEntries: 6, trailingEntries: 1 })
  for (let verb = 1; verb <= 30; verb += stride) {
    const leader = await leaderOf(world)
    for (const member of world.all) dieAtVerb(world, member, verb)
    for (let n = 0; n < 4; n++) writeAt(world, leader)
    await world.run(300)
  }
  for (const member of world.all) world.crash(member, 10)
  await endWell(world)
})

test('36 (etcd-io/raft#31, #36): a long uncommitted tail is overwritten, by entries and by a snapshot', async () => {
  for (const trailingEntries of [5_000, 0]) {
    const world = await openStory({ snapshotEntries: 20, trailingEntries })
    const old = await leaderOf(world)
    isolate(world, old)
    for (let n = 0; n < 400; n++) propose(old, 20)
    const next = await leaderOf(world, [old.id])
    for (let n = 0; n < 45; n++) await writeThrough(world, next)
    // Who leads when they meet knows of no entry before its snapshot, and asks from its end on.
    const third = oneOf(others(world, old).filter((each) => each !== next))
    next.process?.replica.transferLeadership(BigInt(third.id))
    expect(await world.until(() => third.isLeader, 5_000)).toBe(true)
    world.network.healAll()
    await writeThrough(world, third)
    expect(await world.until(() => old.durable.log.last === third.believed.last, 10_000)).toBe(true)
    await endWell(world)
  }
})

test('37 (etcd-io/raft#54): a follower whose answers were lost again and again is not left behind by a full in-flight window', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const behind = oneOf(others(world, leader))
  for (let round = 0; round < scaled(6, 2); round++) {
    world.network.cut(behind.id, leader.id)
    // Two megabytes: with what was sent before, more than may be in flight.
    for (let n = 0; n < 40; n++) expect(propose(leader, 50_000)).toBe(true)
    await world.run(600)
    world.network.healAll()
    const isThere = (): boolean => behind.durable.log.last === leader.believed.last
    expect(await world.until(isThere, 5_000)).toBe(true)
  }
  await endWell(world)
})

test('37 (cockroach#31618): a leader at its uncommitted-size limit accepts proposals again after a commit', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  isolate(world, leader)
  let proposed = 0
  while (propose(leader, 1_000_000)) proposed++
  expect(proposed).toBeGreaterThan(1)
  world.network.healAll()
  await writeThrough(world, leader)
  await endWell(world)
})

test('38 (etcd#10063, cockroach#28918): entries committed together that exceed one page are all applied in order', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  await world.run(1_000)
  const { commit } = leader.status()?.hardState ?? { commit: 0 }
  // Nobody is heard to have anything, until all of it is there: three pages at once.
  world.network.censor = (message) => (message.type === 'MsgAppResp' ? null : message)
  for (let n = 0; n < 30; n++) expect(propose(leader, 100_000)).toBe(true)
  await world.run(500)
  expect(leader.status()?.hardState.commit).toBe(commit)
  world.network.censor = (message) => message
  const { last } = leader.believed
  const isApplied = (member: Member): boolean => member.process?.machine.index === last
  expect(await world.until(() => world.all.every(isApplied), 5_000)).toBe(true)
  for (const member of world.all) world.crash(member, 50)
  await endWell(world)
})

test('39 (canonical/raft#353, #357): elections proceed while a member receives a snapshot', async () => {
  const world = await openStory({ snapshotEntries: 3, trailingEntries: 0, delayMsMax: 60 })
  for (let round = 0; round < 6; round++) {
    const leader = await leaderOf(world)
    const behind = oneOf(others(world, leader))
    isolate(world, behind)
    for (let n = 0; n < 6; n++) await writeThrough(world, leader)
    world.network.healAll()
    const isComing = (): boolean => behind.process?.replica.applied !== leader.believed.last
    await world.until(isComing, 50)
    world.crash(leader, 400)
    for (let n = 0; n < 4; n++) {
      behind.process?.replica.campaign()
      await world.run(100)
    }
  }
  await endWell(world)
})

test('19 (raft-rs#269): a brand-new member starts from a snapshot and then votes', async () => {
  const world = await openStory({ newcomers: 1, snapshotEntries: 4, trailingEntries: 0 })
  const leader = await leaderOf(world)
  for (let n = 0; n < 12; n++) await writeThrough(world, leader)
  await change(leader, [['AddLearnerNode', 4]])
  const joiner = world.member(4)
  world.start(joiner)
  expect(await world.until(() => joiner.durable.snapshot > 0, 10_000)).toBe(true)
  await change(leader, [['AddNode', 4]])
  await writeThrough(world, leader)
  const voted: Message[] = []
  world.network.censor = (message) => {
    if (message.type === 'MsgVoteResp' && message.from === 4n) voted.push(message)
    return message
  }
  world.crash(leader, forGood)
  await leaderOf(world, [leader.id])
  expect(voted.length + (joiner.isLeader ? 1 : 0)).toBeGreaterThan(0)
  await endWell(world)
})

test('35 (canonical/raft#264): a killed process’s unsynced writes are synced before anything relies on them', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const killed = oneOf(others(world, leader))
  await world.run(2_000) // No write of the election is left that the next one would wait behind.
  const { last } = killed.durable.log
  onSync(killed, null)
  await writeThrough(world, leader)
  await world.run(50) // The other follower may have been quicker.
  expect(killed.durable.log.last).toBe(last)
  isolate(world, killed)
  // The system goes on: what was written is there, and in its memory only.
  const { disk } = killed
  const cut = disk.crash.bind(disk)
  disk.crash = () => disk
  world.crash(killed, 5)
  expect(await world.until(() => killed.process?.isOpen === true, 5_000)).toBe(true)
  const found = killed.durable.log.last
  expect(found).toBeGreaterThan(last)
  // Then the power goes, and takes whatever was not synced.
  disk.crash = () => cut(() => false)
  world.crash(killed, 5)
  expect(await world.until(() => killed.process?.isOpen === true, 5_000)).toBe(true)
  expect(killed.durable.log.last).toBeGreaterThanOrEqual(found)
  await endWell(world)
})
