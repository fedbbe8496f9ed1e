import { expect, test } from 'vitest'
import { membersOn } from '../app/support/operations.ts'
import { newSeeds, scaledList } from '../support/volume.ts'
import { statusOf } from './joining/rejoin.ts'
import { JoiningWorld } from './joining/world.ts'
import { runWorld } from './seeds.ts'

test.each(scaledList([1, 3, 4, 21, 22], 3))(
  'seed %i: both machines of a copied folder come back with every word',
  async (seed) => {
    const { acknowledged } = await runWorld('copied', seed)
    expect(acknowledged).toBeGreaterThan(3)
  },
)

test('the original stays writable if it was the leader, and was killed just as its copy turned up', async () => {
  await runWorld('copied', 1492501005)
})

test('the older copy is refused if the newer one led only for a moment, however often it has started', async () => {
  const world = new JoiningWorld(1)
  world.injectsFaults = false
  const desk = world.add()
  const laptop = world.add()
  await world.run(1_000)
  await world.ask(world.pair(desk, laptop), 60_000)
  await world.run(3_000)
  const leaderOnDesk = async () => (await statusOf(world, desk.device)).cluster.leaderId
  const lead = ({ device }) => membersOn(device).lead(device.id)
  await world.ask(lead(desk), 10_000)
  await world.run(1_000)
  world.end(laptop, false)
  const older = laptop.disk.copy()
  world.start(laptop)
  await world.run(1_000)
  await world.ask(lead(desk), 10_000)
  const { id } = laptop.device
  void lead(laptop)
  while ((await leaderOnDesk()) !== id) await world.run(1)

  world.wires.isolate(laptop.host)
  world.end(laptop, false)
  laptop.disk = older
  for (let starts = 0; starts < 3; starts++) {
    world.end(laptop, false)
    world.start(laptop)
    await world.run(500)
  }
  world.wires.heal()
  await world.run(20_000)
  expect((await statusOf(world, laptop.device)).copy).toBe('older')
})

test.each(newSeeds(60))('new seed %i: both machines of a copied folder come back', async (seed) => {
  await runWorld('copied', seed)
})
