import { expect, test } from 'vitest'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { tickMs } from '../../../src-main/core/cluster/timing/raft-settings.ts'
import type { Member } from '../member.ts'
import { readAt } from '../people.ts'
import type { World } from '../world.ts'
import { endWell, forGood, isolate, leaderOf, openStory, others, writeThrough } from './story.ts'

/** Freezes this process's clock. */
function stopClock(world: World, member: Member): void {
  world.process(member.id).replica.tick = () => undefined
}

function oneOf(members: readonly Member[]): Member {
  const [first] = members
  if (first === undefined) throw new Error('there is nobody')
  return first
}

test('8 (etcd 926a44a, raft-rs#141): a deposed leader whose clock has stopped serves no stale read', async () => {
  const world = await openStory()
  const old = await leaderOf(world)
  await writeThrough(world, old)
  stopClock(world, old)
  isolate(world, old)
  const next = await leaderOf(world, [old.id])
  await writeThrough(world, next)
  expect(old.isLeader, 'it does not know better').toBe(true)
  for (let n = 0; n < 20; n++) {
    readAt(world, old)
    await world.run(50)
  }
  expect(world.history.reads).toBe(0)
  world.crash(old, 10)
  await endWell(world)
})

test('7 (etcd#20418, redisraft#19): a late response to an earlier read does not confirm a later one', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const reader = oneOf(others(world, leader))
  const late: Message[] = []
  world.network.censor = (message) => {
    if (message.type !== 'MsgReadIndexResp') return message
    late.push(message)
    return null
  }
  readAt(world, reader)
  expect(await world.until(() => late.length > 0, 1_000)).toBe(true)
  // It waits so long, is told no, and nobody hears of the first question again.
  await world.run(4_000)
  for (const member of world.all) if (member !== reader) world.network.cut(member.id, reader.id)
  await writeThrough(world, leader)
  readAt(world, reader)
  await world.run(10)
  for (const message of late) reader.process?.receive(message)
  await world.run(50)
  expect(world.history.reads).toBe(0)
  await endWell(world)
})

test('7 (etcd#21375, #21387): the confirmation of an earlier read does not confirm a later one', async () => {
  const world = await openStory()
  const old = await leaderOf(world)
  await writeThrough(world, old)
  const late: Message[] = []
  world.network.censor = (message) => {
    if (message.to !== BigInt(old.id) || message.type !== 'MsgHeartbeatResp') return message
    if (message.context !== null && message.context.length > 0) late.push(message)
    return null
  }
  readAt(world, old)
  expect(await world.until(() => late.length > 1, 1_000)).toBe(true)
  stopClock(world, old)
  isolate(world, old)
  const next = await leaderOf(world, [old.id])
  await writeThrough(world, next)
  expect(old.isLeader, 'it does not know better').toBe(true)
  readAt(world, old)
  for (let n = 0; n < 2; n++) {
    for (const message of late) old.process?.receive(message)
    await world.run(20)
  }
  expect(world.history.reads, 'the earlier one').toBe(1)
  world.crash(old, 10)
  await endWell(world)
})

test('7: a follower that is slow to apply serves a read only after applying the read index', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const slow = oneOf(others(world, leader))
  const { machine } = world.process(slow.id)
  const apply = machine.apply.bind(machine)
  let goOn: () => void = () => undefined
  const stuck = new Promise<void>((settle) => {
    goOn = settle
  })
  machine.apply = async (entries) => {
    await stuck
    return apply(entries)
  }
  await writeThrough(world, leader)
  readAt(world, slow)
  await world.run(1_000)
  expect(world.history.reads).toBe(0)
  goOn()
  expect(await world.until(() => world.history.reads === 1, 100)).toBe(true)
  await endWell(world)
})

test('9 (canonical/raft#336): reads asked of a new leader before its first commit are all answered after it', async () => {
  const world = await openStory()
  const before = await leaderOf(world)
  await writeThrough(world, before)
  world.crash(before, forGood)
  world.network.censor = (message) =>
    message.type === 'MsgApp' && message.entries.length > 0 ? null : message
  const isElected = (): boolean => world.running.some(({ isLeader }) => isLeader)
  expect(await world.until(isElected, 20_000)).toBe(true)
  for (const member of world.running) for (let n = 0; n < 5; n++) readAt(world, member)
  await world.run(1_000)
  expect(world.history.reads).toBe(0)
  world.network.censor = (message) => message
  await leaderOf(world)
  expect(await world.until(() => world.history.reads === 10, 50)).toBe(true)
  await endWell(world)
})

test('51 (freenet#2976): after eight hours of sleep the group is ready within three seconds, even if all missed ticks fire', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  const { term } = leader
  const hours = 8 * 3_600_000
  for (const member of world.all) world.pause(member, hours)
  await world.run(hours)
  for (const member of world.all) {
    for (let missed = 0; missed < hours / tickMs; missed++) world.process(member.id).replica.tick()
  }
  const woke = world.schedule.now
  let sent = 0
  world.network.censor = (message) => {
    sent++
    return message
  }
  await world.run(100)
  expect(sent, 'no storm').toBeLessThan(1_000)
  const next = await leaderOf(world)
  await writeThrough(world, next)
  expect((world.schedule.now - woke) / 1_000).toBeLessThan(3_000)
  expect(next.term - term).toBeLessThan(5)
  await endWell(world)
})

test('51 (vorta#2537): a leader whose clock hid a sleep serves no read before a majority responds', async () => {
  const world = await openStory()
  const sleeper = await leaderOf(world)
  await writeThrough(world, sleeper)
  world.pause(sleeper, 60_000)
  const next = await leaderOf(world, [sleeper.id])
  await writeThrough(world, next)
  await world.until(() => sleeper.incarnation?.pausedUntil === world.schedule.now, 90_000)
  await world.until(() => (sleeper.incarnation?.pausedUntil ?? 0) <= world.schedule.now, 90_000)
  // It wakes and is asked before it has heard anybody.
  world.network.censor = (message) => (message.to === BigInt(sleeper.id) ? null : message)
  expect(sleeper.isLeader).toBe(true)
  readAt(world, sleeper)
  await world.run(2_500)
  expect(world.history.reads).toBe(0)
  await endWell(world)
})

test('40 (etcd#22214): one member’s stalled disk blocks no read on the others', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const stuck = oneOf(others(world, leader))
  stuck.disk.fault = () => new Promise(() => undefined)
  for (let round = 1; round <= 10; round++) {
    await writeThrough(world, leader, 1_000)
    for (const member of world.all) if (member !== stuck) readAt(world, member)
    expect(await world.until(() => world.history.reads === 2 * round, 1_000)).toBe(true)
  }
  world.crash(stuck, 10)
  await endWell(world)
})
