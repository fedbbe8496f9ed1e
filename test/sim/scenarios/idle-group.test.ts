import { expect, test } from 'vitest'
import type { Member } from '../member.ts'
import { writeAt } from '../people.ts'
import type { World } from '../world.ts'
import { endWell, forGood, leaderOf, openStory, others, writeThrough } from './story.ts'

const idle = (world: World) => world.running.filter(({ process }) => process?.ticker.isIdle)

async function comesToRest(world: World): Promise<void> {
  expect(await world.until(() => idle(world).length === world.running.length, 15_000)).toBe(true)
}

async function atRest() {
  const world = await openStory()
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  await comesToRest(world)
  await world.run(5_500)
  return { world, leader, follower: others(world, leader)[0] as Member }
}

/** Collects the types of raft's messages from now on. */
function overheard(world: World): string[] {
  const types: string[] = []
  world.network.censor = (message) => {
    types.push(message.type)
    return message
  }
  return types
}

test('[E19] an idle group sends only a heartbeat every two seconds', async () => {
  const { world } = await atRest()
  const traffic = overheard(world)
  await world.run(30_000)
  expect(new Set(traffic)).toEqual(new Set(['MsgHeartbeat', 'MsgHeartbeatResp']))
  expect(traffic).toHaveLength(4 * 15)
  await endWell(world)
})

test('an edit in an idle group commits at once, wakes all members, and does not count as offline', async () => {
  const { world, follower } = await atRest()
  const traffic = overheard(world)
  await writeThrough(world, follower, 50)
  expect(idle(world)).toEqual([])
  expect(follower.process?.contact.isOfflineEdit(world.schedule.now / 1_000)).toBe(false)
  await comesToRest(world)
  expect(traffic).not.toContain('MsgPreVote')
  await endWell(world)
})

test('a member that wakes without a message of Raft wakes the others', async () => {
  const { world, follower } = await atRest()
  follower.process?.ticker.wake()
  await world.run(50)
  expect(idle(world)).toEqual([])
  await endWell(world)
})

test('a frozen leader of an idle group is replaced within one election once somebody writes', async () => {
  const { world, leader, follower } = await atRest()
  world.pause(leader, 30_000)
  const word = writeAt(world, follower, 5_000)
  await world.run(50)
  expect(idle(world)).toEqual([leader])
  expect(await world.until(() => word?.acknowledgement === 'applied', 2_200)).toBe(true)
  await endWell(world)
})

test('a frozen leader of an idle group is replaced within eight seconds without writes', async () => {
  const { world, leader } = await atRest()
  world.pause(leader, 30_000)
  expect(await world.until(() => world.leader() !== leader, 8_000)).toBe(true)
  await endWell(world)
})

test('a frozen leader is also replaced when its links stay open', async () => {
  const { world, leader } = await atRest()
  world.network.censor = (message) => (message.from === BigInt(leader.id) ? null : message)
  expect(await world.until(() => idle(world).length < 3, 6_100)).toBe(true)
  await endWell(world)
})

test('an unconfirmed read times out after the usual time', async () => {
  const { world, leader, follower } = await atRest()
  world.pause(leader, 30_000)
  let isOver = false
  void follower.process?.replica.read(5).then(() => {
    isOver = true
  })
  expect(await world.until(() => isOver, 600)).toBe(true)
})

test('two members go idle while the third is off, and it follows the leader as soon as it returns', async () => {
  const { world, leader, follower } = await atRest()
  world.crash(follower, forGood)
  await writeThrough(world, leader)
  await comesToRest(world)
  world.start(follower)
  expect(await world.until(() => follower.process?.leader === BigInt(leader.id), 900)).toBe(true)
  await endWell(world)
})

test('a follower with an undelivered edit keeps its leader from going idle', async () => {
  const { world, leader, follower } = await atRest()
  world.network.censor = (message) => (message.type === 'MsgProp' ? null : message)
  writeAt(world, follower, 0)
  await world.run(50)
  const isWrong = () =>
    idle(world).includes(follower) || follower.process?.leader !== BigInt(leader.id)
  expect(await world.until(isWrong, 20_000)).toBe(false)
  await endWell(world)
})

test('a follower whose work the leader cannot see wakes it, and does not campaign', async () => {
  const { world, follower } = await atRest()
  const traffic = overheard(world)
  for (let step = 0; step < 20; step++) {
    follower.process?.ticker.wake()
    await world.run(500)
    expect(await world.until(() => idle(world).length === 0, 50)).toBe(true)
  }
  expect(traffic).not.toContain('MsgPreVote')
  await endWell(world)
})

test('an acknowledgement that was lost is given again', async () => {
  const { world, leader } = await atRest()
  world.network.censor = (message) => (message.type === 'MsgAppResp' ? null : message)
  const word = writeAt(world, leader, 5_000)
  await world.run(100)
  world.network.censor = (message) => message
  expect(await world.until(() => word?.acknowledgement === 'applied', 500)).toBe(true)
})
