import { expect, test, vi } from 'vitest'
import type { Member } from '../member.ts'
import { writeAt } from '../people.ts'
import type { Process } from '../process.ts'
import type { World } from '../world.ts'
import { endWell, forGood, leaderOf, openStory, others, writeThrough } from './story.ts'

async function comesToRest(world: World, { ticker }: Process): Promise<void> {
  expect(await world.until(() => ticker.isIdle, 8_000)).toBe(true)
}

/** One of two members, at rest without the other. */
async function alone(role: 'leader' | 'follower' = 'leader') {
  const world = await openStory({ founders: 2 })
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  const member = role === 'leader' ? leader : (others(world, leader)[0] as Member)
  const peer = others(world, member)[0] as Member
  const process = world.process(member.id)
  world.crash(peer, forGood)
  expect(await world.until(() => process.leader === 0n, 15_000)).toBe(true)
  await comesToRest(world, process)
  return { world, member, peer, process }
}

test.each(['leader', 'follower'] as const)(
  '[E19] a former %s that is alone ticks every two seconds, and looks at no pending edit',
  async (role) => {
    const { world, member, peer, process } = await alone(role)
    for (let n = 0; n < 20; n++) writeAt(world, member, 0)
    await world.run(100)
    expect(process.ticker.isIdle).toBe(false)
    await comesToRest(world, process)
    expect(process.proposer.sizes.commands).toBeGreaterThan(0)
    const ticks = vi.spyOn(process.replica, 'tick')
    const scans = [
      vi.spyOn(process.proposer, 'pending', 'get'),
      vi.spyOn(process.proposer, 'sizes', 'get'),
      vi.spyOn(process.documents, 'withPending'),
      vi.spyOn(process.attachments.pending, 'tick'),
    ]
    await world.run(120_000)
    expect(ticks).toHaveBeenCalledTimes(60)
    for (const scan of scans) expect(scan).not.toHaveBeenCalled()
    world.start(peer)
    await endWell(world)
  },
)

test.each([0, 700, 21_300, 300_000])(
  'a waiting edit commits within three seconds of a return after %i ms of rest',
  async (restMs) => {
    const { world, member, peer, process } = await alone()
    writeAt(world, member, 0)
    await world.run(100)
    await comesToRest(world, process)
    await world.run(restMs)
    world.start(peer)
    expect(await world.until(() => process.proposer.sizes.commands === 0, 3_000)).toBe(true)
    await endWell(world)
  },
)

test('a read of a resting member times out after the usual time, and it rests again', async () => {
  const { world, process } = await alone()
  let isOver = false
  void process.replica.read(50).then(() => {
    isOver = true
  })
  await world.run(4_800)
  expect(isOver).toBe(false)
  expect(await world.until(() => isOver, 400)).toBe(true)
  await comesToRest(world, process)
})

test('a member that starts alone comes to rest', async () => {
  const { world, member } = await alone()
  writeAt(world, member, 0)
  await world.run(100)
  world.crash(member, 1)
  await world.run(8_000)
  expect(world.process(member.id).ticker.isIdle).toBe(true)
})
