/** Work is dead. The laptop has accepted the code of its successor, here the desktop at home, and then recovers. */
import { expect, test } from 'vitest'
import { roundMs } from '../../src-main/features/pairing/queue/addition-queue.ts'
import { waitingDaysMax } from '../../src-main/features/pairing/queue/queue-entries.ts'
import { dayMs } from '../../src-shared/time/local-time.ts'
import { seedRange } from '../support/volume.ts'
import { statusOf } from './joining/rejoin.ts'
import { Travels } from './joining/traveling.ts'
import { JoiningWorld } from './joining/world.ts'

async function accepted(seed = 1) {
  const world = new JoiningWorld(seed)
  const travels = new Travels(world)
  await travels.begin()
  const { laptop, home } = travels
  const id = await travels.queue()
  const recover = async () => (await world.ask(laptop.device.group.recover(laptop.name), 9_000))?.ok
  const detailsOn = async (machine) => (await travels.queuedOn(machine)).map(({ detail }) => detail)
  const expectFinished = async (as = id) => {
    const words = world.words.map(({ text }) => text).sort()
    expect(home.device.id).toBe(as)
    for (const machine of [laptop, home]) {
      expect(await travels.bodiesOn(machine)).toEqual(words)
      expect(await travels.queuedOn(machine)).toEqual([])
      expect((await statusOf(world, machine.device)).sentence).toBe(
        'All notes are on both devices.',
      )
    }
    expect(world.violations).toEqual([])
  }
  return { world, travels, laptop, home, id, recover, detailsOn, expectFinished }
}

test('[E37] both texts mention recovery, and the addition finishes after it', async () => {
  const { world, laptop, home, recover, detailsOn, expectFinished } = await accepted()
  for (const machine of [laptop, home])
    expect(await detailsOn(machine)).toEqual([expect.stringContaining('This device is lost')])
  const states = []
  home.device.subscribe(({ event }) => states.push(event.state), ['pairing'])
  world.write(laptop)
  expect(await recover()).toBe(true)
  await world.run(5_000)
  await expectFinished()
  expect([...new Set(states)]).toEqual(['joined'])
})

test('[E37] the new device may be off meanwhile, and unable to accept connections', async () => {
  const { world, laptop, home, recover, detailsOn, expectFinished } = await accepted()
  world.end(home, true)
  expect(await recover()).toBe(true)
  const channel = world.wires.channel.bind(world.wires)
  world.wires.channel = (...owner) => {
    const whole = channel(...owner)
    return {
      ...whole,
      connect: (to, ...rest) => whole.connect(to === home.host ? '' : to, ...rest),
    }
  }
  world.end(laptop, true)
  world.start(laptop)
  await world.run(130_000)
  expect(await detailsOn(laptop)).toEqual([
    'device 2 will be added when it is online together with this device.',
  ])
  world.start(home)
  await world.run(8_000)
  await expectFinished()
})

test.each(['laptop', 'home'])('[E37] after the recovery, %s can still cancel', async (who) => {
  const story = await accepted()
  const { world, travels, laptop, home, id } = story
  world.wires.isolate(home.host)
  await story.recover()
  expect((await world.ask(story[who].device.pairing.queue.cancel(id), 5_000)).ok).toBe(true)
  world.wires.heal()
  await world.run(2 * roundMs)
  expect(await story.detailsOn(who === 'home' ? laptop : home)).toEqual([
    `${story[who].name} canceled the pairing. No notes were changed.`,
  ])
  expect(await travels.memberIdsOn(laptop)).toHaveLength(1)
  expect(await travels.bodiesOn(home)).toEqual(['word 2.'])
})

test('[E37] an addition that the lost group has committed needs a new code, which ends both notices', async () => {
  const { world, travels, laptop, home, recover, expectFinished } = await accepted()
  await travels.go('work')
  world.end(travels.atWork[0], true)
  await world.run(8_000)
  expect(await recover()).toBe(true)
  await travels.go('home')
  for (const machine of [laptop, home])
    expect(await travels.queuedOn(machine)).toMatchObject([{ state: 'ended' }])
  expect(await world.ask(world.pair(laptop, home), 60_000)).toBe(true)
  await world.run(5_000)
  await expectFinished(home.device.id)
})

test('a new code ends the notices of an addition that has lapsed', async () => {
  const { world, travels, laptop, home } = await accepted()
  for (const { incarnation } of [laptop, home]) incarnation.aheadMs += waitingDaysMax * dayMs
  await world.run(2 * roundMs)
  const id = await travels.queue()
  await world.run(1_000)
  for (const machine of [laptop, home])
    expect(await travels.queuedOn(machine)).toMatchObject([{ id, state: 'waiting' }])
})

test('[E10] without a waiting addition, a recovery makes a new key', async () => {
  const { world, laptop, id, recover } = await accepted()
  const pin = async () => (await laptop.device.member()).identity.credential.pin
  const before = await pin()
  await world.ask(laptop.device.pairing.queue.cancel(id), 5_000)
  await recover()
  expect(await pin()).not.toBe(before)
})

test.each(seedRange(6))('[E37] seed %i: either is killed at any write', async (seed) => {
  const { world, travels, laptop, home, recover, expectFinished } = await accepted(seed)
  const { dice } = world
  const victim = seed % 2 === 0 ? home : laptop
  victim.changesLeft = dice.below(victim === home ? dice.pick([30, 250]) : 220)
  await recover()
  await world.run(3_000)
  victim.changesLeft = Number.POSITIVE_INFINITY
  await travels.go('home', 2_000)
  const { cluster } = await statusOf(world, laptop.device)
  if (cluster.leaderId === null && (await travels.memberIdsOn(laptop)).length === 2)
    if (!(await travels.memberIdsOn(laptop)).includes(home.device.id)) await recover()
  await world.run(2 * roundMs)
  await expectFinished()
})
