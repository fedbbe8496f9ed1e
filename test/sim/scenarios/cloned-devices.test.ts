import { expect, test } from 'vitest'
import { LyingDisk } from '../../support/lying-disk.ts'
import { lose } from '../copies.ts'
import type { Member } from '../member.ts'
import type { World } from '../world.ts'
import { confBecomes, endWell, leaderOf, openStory, others, writeThrough } from './story.ts'

/** One of those who follow, and what the others were told of it. */
async function followerOf(world: World): Promise<Member> {
  const leader = await leaderOf(world)
  const [follower] = others(world, leader)
  if (follower === undefined) throw new Error('there are several')
  for (let n = 0; n < 5; n++) await writeThrough(world, leader)
  // The leader tells now and then how far each has come.
  await world.run(1_000)
  return follower
}

async function isRecognized(world: World): Promise<void> {
  const { recognized } = world
  expect(await world.until(() => world.recognized > recognized, 20_000)).toBe(true)
}

test('22 (etcd#3504, etcd#13509): a wiped device is rejected under its old id and rejoins under a new one', async () => {
  const world = await openStory({ churn: 'asked' })
  const wiped = await followerOf(world)
  const left = new LyingDisk()
  await left.makeDir('identity')
  for (const name of ['identity/identity.json', 'identity/met.json']) {
    left.tamper(name, wiped.disk.files().get(name) ?? null)
  }
  world.injectsFaults = true
  lose(world, wiped)
  world.startCopy(wiped, left)
  await isRecognized(world)
  const isIn = (): boolean => world.all.length === 4 && world.member(4).process !== null
  expect(await world.until(isIn, 20_000)).toBe(true)
  const rest = world.all.filter((each) => each !== wiped)
  await confBecomes(world, rest, `${rest.map(({ id }) => id).join(' ')} +`)
  await endWell(world)
})

test('22 (etcd#20269): of two processes with one identity the copy is rejected, and the device goes on', async () => {
  const world = await openStory()
  const device = await followerOf(world)
  const image = device.disk.copy()
  world.crash(device, 1)
  expect(await world.until(() => device.process?.isOpen === true, 5_000)).toBe(true)
  await world.run(1_000)
  world.startCopy(device, image)
  await isRecognized(world)
  await writeThrough(world, device)
  await endWell(world)
})

test('22 (etcd#10254): a backup started in place of its device is rejected, also after the leader crashed', async () => {
  const world = await openStory({ churn: 'asked' })
  const device = await followerOf(world)
  const image = device.disk.copy()
  world.crash(device, 1)
  expect(await world.until(() => device.process?.isOpen === true, 5_000)).toBe(true)
  await world.run(1_000)
  const leader = await leaderOf(world)
  lose(world, device)
  world.crash(leader, 2_000)
  world.startCopy(device, image)
  await isRecognized(world)
  const rest = world.all.filter((each) => each !== device)
  await confBecomes(world, rest, `${rest.map(({ id }) => id).join(' ')} +`)
  await endWell(world)
})
