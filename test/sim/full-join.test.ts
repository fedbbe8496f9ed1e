import { expect, test } from 'vitest'
import { seedRange } from '../support/volume.ts'
import { drawJoinStory, FullJoin, playFullJoin } from './full-disks/joining.ts'
import { statusOf } from './joining/rejoin.ts'
import { Travels } from './joining/traveling.ts'
import { JoiningWorld } from './joining/world.ts'

test.each([
  ['nothing is free', { free: 0 }, 'refused'],
  ['the log does not fit', { free: 200_000 }, 'refused'],
  ['the snapshot does not fit', { free: 200_000, isBySnapshot: true }, 'refused'],
  ['the log fits, but not the note files', { free: 520_000 }, 'refused'],
  ['the note files fit, but not their history', { free: 1_523_130 }, 'refused'],
  ['the free space is unknown', { free: 200_000, isUnmeasured: true }, 'refused'],
  ['the code was typed on it', { free: 200_000, isReverse: true }, 'refused'],
  ['all fits', { free: 2_000_000 }, 'joined'],
])('[E36] a device is added, and %s', async (_, story, ending) => {
  expect(await playFullJoin(1, story)).toBe(ending)
})

test.each(seedRange(10))('[E36] seed %i: the disk fills during a join', async (seed) => {
  expect(['joined', 'refused']).toContain(await playFullJoin(seed, drawJoinStory(seed)))
})

test.each(seedRange(4))('[E36] seed %i: a killed join resumes on a full disk', async (seed) => {
  const scene = new FullJoin(new JoiningWorld(seed), {})
  const { world, host, joiner, disk } = scene
  await scene.begin()
  joiner.changesLeft = 30 + world.dice.below(150)
  void world.pair(host, joiner)
  await world.run(2_000)
  world.end(joiner, false)
  disk.fill()
  world.start(joiner)
  await world.run(20_000)
  disk.free(20_000_000)
  await scene.requireEdit(2_000)
  if ((await statusOf(world, joiner.device)).members.length === 1) {
    expect([...joiner.disk.files().keys()].filter((name) => /^joining/.test(name))).toEqual([])
    await world.run(130_000)
    const { members } = await statusOf(world, host.device)
    expect(members.filter(({ removed }) => !removed)).toHaveLength(1)
    expect((await scene.add()).ok).toBe(true)
  }
  await scene.requireJoined()
})

test('[E36] a queued device without room gives up, says why, and is removed', async () => {
  const world = new JoiningWorld(1)
  const travels = new Travels(world)
  const { laptop, home } = travels
  await travels.begin()
  await world.ask(laptop.device.notes.create({ body: 'Minutes\n'.repeat(40_000) }, { ms: 0 }), 999)
  const before = home.device.id
  const id = await travels.queue()
  await travels.go('work')
  home.disk.capacity = [...home.disk.files().values()].reduce(
    (sum, { length }) => sum + length,
    9e4,
  )
  await travels.go('home')
  expect((await home.device.pairing.state()).detail).toContain('has no room')
  world.write(home)
  await world.run(1_000)
  expect([home.device.id, await travels.bodiesOn(home)]).toEqual([before, ['word 2.', 'word 4.']])
  await travels.go('work')
  expect(await travels.memberIdsOn(laptop)).not.toContain(id)
})
