import { expect, test } from 'vitest'
import type { Word } from '../history.ts'
import type { Member } from '../member.ts'
import { writeAt } from '../people.ts'
import type { World } from '../world.ts'
import { endWell, forGood, isolate, leaderOf, openStory, others, writeThrough } from './story.ts'

function oneOf(members: readonly Member[]): Member {
  const [first] = members
  if (first === undefined) throw new Error('there is nobody')
  return first
}

test('43 (atomix#466): a device whose leader changes under every write commits all of them', async () => {
  const world = await openStory()
  const writer = oneOf(others(world, await leaderOf(world)))
  const words: (Word | null)[] = []
  for (let round = 0; round < 10; round++) {
    // What it hands to the leader that goes never gets there.
    world.network.censor = (message) => (message.type === 'MsgProp' ? null : message)
    words.push(writeAt(world, writer, 60_000))
    const leader = await leaderOf(world)
    const next = oneOf(others(world, leader).filter((each) => each !== writer))
    await world.run(5 + 11 * round)
    leader.process?.replica.transferLeadership(BigInt(next.id))
    expect(await world.until(() => next.isLeader, 5_000)).toBe(true)
    world.network.censor = (message) => message
    await world.run(20)
  }
  const isDone = (): boolean => words.every((word) => word?.acknowledgement === 'applied')
  expect(await world.until(isDone, 1_000)).toBe(true)
  await endWell(world)
})

test('43 (raft-rs#115): a write accepted by a deposed leader is kept and committed later, not reported as failed', async () => {
  const world = await openStory()
  const old = await leaderOf(world)
  isolate(world, old)
  const words = [1, 2, 3].map(() => writeAt(world, old, 1_000))
  const next = await leaderOf(world, [old.id])
  await writeThrough(world, next)
  await world.run(1_000)
  expect(words.map((word) => word?.acknowledgement)).toEqual(['saved', 'saved', 'saved'])
  world.network.healAll()
  const at = world.process(old.id)
  expect(await world.until(() => at.proposer.sizes.commands === 0, 10_000)).toBe(true)
  await endWell(world)
})

test('41 (etcd#9067): without a leader a write is saved at once, and committed when one is elected', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  for (const member of others(world, leader)) world.crash(member, forGood)
  await world.until(() => !leader.isLeader, 10_000)
  const requestedAt = world.schedule.now
  const word = writeAt(world, leader, 0)
  expect(await world.until(() => word?.acknowledgement === 'saved', 1_000)).toBe(true)
  expect((world.schedule.now - requestedAt) / 1_000).toBeLessThan(300)
  world.crash(leader, 100)
  await endWell(world)
})

test('42 (rabbitmq/ra#145, curvine#676): a device that lost power with commands in flight resends them, and each applies once', async () => {
  const world = await openStory()
  await writeThrough(world, await leaderOf(world))
  for (let round = 0; round < 6; round++) {
    const leader = await leaderOf(world)
    const writer = oneOf(others(world, leader))
    // The writer hears of nothing new: not that its word is agreed on, and not after its start either.
    writer.skipsCatchUp = true
    world.network.censor = (message) =>
      message.to === BigInt(writer.id) && message.type === 'MsgApp' ? null : message
    const word = writeAt(world, writer, 10_000)
    const isCommitted = (): boolean => textsOf(world, leader).includes(word?.character ?? '?')
    expect(await world.until(isCommitted, 1_000)).toBe(true)
    const { last } = leader.believed
    world.crash(writer, 50)
    expect(await world.until(() => leader.believed.last > last, 10_000), 'once more').toBe(true)
    world.network.censor = (message) => message
    const isThere = (): boolean => writer.process?.machine.index === leader.believed.last
    expect(await world.until(isThere, 9_000)).toBe(true)
    await world.run(500)
  }
  await endWell(world)
})

test('42 (fluree#1716): a device that was restored from a snapshot knows which of its commands are in it', async () => {
  const world = await openStory({ snapshotEntries: 4, trailingEntries: 0 })
  await writeThrough(world, await leaderOf(world))
  for (let round = 0; round < 5; round++) {
    const leader = await leaderOf(world)
    const writer = oneOf(others(world, leader))
    const { snapshot } = writer.durable
    // A word that is written into an older text waits until its writer hears of the newer one.
    const isThere = (): boolean => writer.process?.machine.index === leader.believed.last
    expect(await world.until(isThere, 10_000)).toBe(true)
    // It gets no entry, and no commit index beyond what it has.
    world.network.censor = (message) =>
      message.to === BigInt(writer.id) && message.type === 'MsgApp' ? null : message
    const word = writeAt(world, writer, 20_000)
    const isCommitted = (): boolean => textsOf(world, leader).includes(word?.character ?? '?')
    expect(await world.until(isCommitted, 1_000)).toBe(true)
    isolate(world, writer)
    world.network.censor = (message) => message
    expect(world.process(writer.id).proposer.sizes.commands, 'it has not heard').toBe(1)
    for (let n = 0; n < 8; n++) await writeThrough(world, leader)
    world.network.healAll()
    const isRestored = (): boolean => writer.durable.snapshot > snapshot
    expect(await world.until(isRestored, 10_000)).toBe(true)
    expect(await world.until(() => word?.acknowledgement === 'applied', 1_000)).toBe(true)
  }
  await endWell(world)
})

/** All notes of this member, one after the other. */
function textsOf(world: World, { id }: Member): string {
  return [...world.process(id).machine.state.notes.values()].map(({ body }) => body).join('')
}
