import { expect, test } from 'vitest'
import { membersMax } from '../../src-main/core/cluster/group-changes.ts'
import { roundMs } from '../../src-main/features/pairing/queue/addition-queue.ts'
import { waitingDaysMax } from '../../src-main/features/pairing/queue/queue-entries.ts'
import { newCredential } from '../../src-main/network/identity/credential.ts'
import { sendQueueCheck } from '../../src-main/network/identity/queue-check.ts'
import { dialQueuePeer } from '../../src-main/network/transport/pairing-link.ts'
import { dayMs } from '../../src-shared/time/local-time.ts'
import { membersOn } from '../app/support/operations.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { newSeeds, scaledList } from '../support/volume.ts'
import { statusOf } from './joining/rejoin.ts'
import { runTraveling, Travels } from './joining/traveling.ts'
import { JoiningWorld } from './joining/world.ts'
import { assertNoFaults, withCommand } from './seeds.ts'
import { virtualClock } from './virtual-clock.ts'

/** The laptop is at home, in a group with what is at work. */
async function atHome({ machinesAtWork = 1, options = {} } = {}) {
  const world = new JoiningWorld(1)
  world.optionsOf = () => options
  const travels = new Travels(world, machinesAtWork)
  await travels.begin()
  const { laptop, home, atWork } = travels
  const detailsOn = async (machine) => (await travels.queuedOn(machine)).map(({ detail }) => detail)
  const cancel = (machine, id) => world.ask(machine.device.pairing.queue.cancel(id), 20_000)
  return { world, travels, laptop, home, work: atWork[0], detailsOn, cancel }
}

test('an addition waits, outlasts the leader’s patience, and finishes without a leader from an old snapshot', async () => {
  const snapshots = { entries: 4, bytes: 2 ** 20, trailingEntries: 1, trailingBytes: 2 ** 20 }
  const story = await atHome({ options: { limits: { snapshots } } })
  const { world, travels, laptop, home, work, detailsOn } = story
  const id = await travels.queue()
  expect(await detailsOn(laptop)).toEqual([
    'device 2 will be added when device 1 and device 3 are online together. A device that is only switched off needs no recovery. Only if one is gone for good, choose “This device is lost” on its card.',
  ])
  expect(await detailsOn(home)).toEqual([expect.stringMatching(/^device 1 will add this device/)])
  world.write(home)
  await world.run(roundMs)
  expect(await travels.bodiesOn(home)).toEqual(['word 2.', 'word 4.'])
  expect(await travels.memberIdsOn(laptop)).not.toContain(id)
  expect((await statusOf(world, laptop.device)).sentence).not.toContain('unknown device')

  await travels.go('work', 130_000)
  expect(await travels.memberIdsOn(work)).toContain(id)
  expect(await travels.queuedOn(laptop)).toMatchObject([{ id, state: 'added', expiresAt: null }])

  await travels.go('home')
  const words = ['word 1.', 'word 2.', 'word 3.', 'word 4.']
  expect(await statusOf(world, home.device)).toMatchObject({
    device: { id, role: 'learner' },
    cluster: { leaderId: null },
    sentence: expect.not.stringContaining('Joining'),
  })
  expect((await home.device.pairing.state()).state).toBe('joined')
  for (const machine of [laptop, home]) {
    expect(await travels.bodiesOn(machine)).toEqual(words)
    expect(machine.disk.files().has('queued-additions.json')).toBe(false)
  }
  await travels.go('work')
  expect(await travels.bodiesOn(work)).toEqual(words)
  expect(world.violations).toEqual([])
})

test('a queued device finishes with a leader, and votes only afterwards', async () => {
  const { world, travels, home, work } = await atHome()
  const id = await travels.queue()
  world.start(work)
  await world.run(15_000)
  const status = await statusOf(world, home.device)
  expect(status.members.find(({ isSelf }) => isSelf)).toMatchObject({ id, role: 'voter' })
  expect(await travels.bodiesOn(work)).toEqual(['word 1.', 'word 2.', 'word 3.'])
})

test('without being asked to wait, the addition is refused and the code stays valid', async () => {
  const { world, travels, laptop, home } = await atHome()
  const { code, address } = (await world.ask(home.device.pairing.open(), 1_000)).value
  const request = { ref: null, address, code, bring: true }
  const refused = await world.ask(laptop.device.pairing.add(request), 10_000)
  expect(refused.error).toMatchObject({ kind: 'not-now' })
  expect(await travels.queuedOn(laptop)).toEqual([])
  const queued = await world.ask(laptop.device.pairing.add({ ...request, queue: true }), 10_000)
  expect(queued.value.queued).toBe(true)
  const again = await world.ask(home.device.pairing.open(), 1_000)
  expect(again.error.message).toContain('is waiting to join the group of device 1')
})

test.each(['laptop', 'home'])(
  'when %s cancels, the other learns it, and nothing is added',
  async (who) => {
    const story = await atHome()
    const { world, travels, laptop, home, work, detailsOn, cancel } = story
    const [one, other] = who === 'home' ? [home, laptop] : [laptop, home]
    const before = home.device.id
    const id = await travels.queue()
    expect((await cancel(one, id)).ok).toBe(true)
    await world.run(1_000)
    expect(await detailsOn(one)).toEqual([])
    expect(await detailsOn(other)).toEqual([
      `${one.name} canceled the pairing. No notes were changed.`,
    ])
    expect([...home.disk.files().keys()].filter((name) => name.startsWith('joining/'))).toEqual([])
    expect((await cancel(other, id)).ok).toBe(true)
    expect(await detailsOn(other)).toEqual([])
    expect(home.device.id).toBe(before)
    await travels.go('work')
    expect((await statusOf(world, work.device)).members).toHaveLength(2)
  },
)

test('the key of a canceled addition no longer hides the advice to use a code', async () => {
  const { world, travels, laptop, home, cancel } = await atHome()
  const id = await travels.queue()
  const [, pin] = /"pin":"(\w+)"/.exec(String(laptop.disk.files().get('queued-additions.json')))
  const { queue } = laptop.device.pairing
  expect(queue.hasKey(pin)).toBe(true)
  await cancel(home, id)
  await world.run(1_000)
  expect(queue.hasKey(pin)).toBe(false)
})

test('a device that cancels while its addition is committed elsewhere is removed again', async () => {
  const { world, travels, laptop, home, work, cancel } = await atHome()
  const id = await travels.queue()
  await travels.go('work')
  world.end(laptop, false)
  world.start(home)
  world.end(work, false)
  await world.run(1_000)
  expect((await cancel(home, id)).ok).toBe(true)
  await travels.go('home')
  expect(await travels.memberIdsOn(laptop)).toContain(id)
  expect(await travels.bodiesOn(home)).toEqual(['word 2.'])
  await travels.go('work')
  expect(await travels.memberIdsOn(work)).not.toContain(id)
})

test('after the commit, canceling on the member is an ordinary removal', async () => {
  const { world, travels, laptop, home, cancel } = await atHome()
  const id = await travels.queue()
  await travels.go('work')
  expect((await cancel(laptop, id)).ok).toBe(true)
  expect(await travels.memberIdsOn(laptop)).not.toContain(id)
  await travels.go('home')
  expect((await home.device.pairing.state()).state).toBe('failed')
  expect((await travels.queuedOn(home)).map(({ state }) => state)).not.toContain('waiting')
  expect((await statusOf(world, home.device)).members).toHaveLength(1)
})

test.each(['laptop', 'home'])(
  'the addition lapses on %s after 30 days, and not before',
  async (who) => {
    const story = await atHome()
    const { world, travels, laptop, home, detailsOn } = story
    await travels.queue()
    story[who].incarnation.aheadMs += waitingDaysMax * dayMs - 2.5 * roundMs
    await world.run(roundMs)
    expect(await travels.queuedOn(story[who])).toMatchObject([{ state: 'waiting' }])
    await world.run(3 * roundMs)
    expect(await detailsOn(story[who])).toEqual([expect.stringContaining('within 30 days')])
    for (const machine of [laptop, home])
      expect(await travels.queuedOn(machine)).toMatchObject([{ state: 'ended' }])
  },
)

test('the addition lapses when its member is removed', async () => {
  const { world, travels, laptop, home, work, detailsOn } = await atHome({ machinesAtWork: 2 })
  await travels.queue()
  const laptopId = laptop.device.id
  await travels.go('work', 0)
  world.end(laptop, false)
  await world.run(8_000)
  expect((await world.ask(membersOn(work.device).remove(laptopId), 20_000)).ok).toBe(true)
  await travels.go('work', 4_000)
  expect(await detailsOn(laptop)).toEqual([expect.stringContaining('this device left its group')])
  await travels.go('home')
  expect(await travels.queuedOn(home)).toMatchObject([{ state: 'ended' }])
})

test('a member that shows the code queues the addition only if both sides ask for it', async () => {
  const { world, travels, laptop, home } = await atHome()
  expect((await world.ask(laptop.device.pairing.host(), 1_000)).ok).toBe(false)
  const typeCode = async (queue: boolean) => {
    const { code, address } = (await world.ask(laptop.device.pairing.host(true), 1_000)).value
    const adding = home.device.pairing.add({ ref: null, address, code, bring: true, queue })
    await world.run(1_000)
    await laptop.device.pairing.respond(true)
    return world.ask(adding, 10_000)
  }
  expect((await typeCode(false)).error.message).toContain('Not enough devices are online')
  const { deviceId, queued } = (await typeCode(true)).value
  expect(queued).toBe(true)
  await travels.go('work')
  await travels.go('home')
  expect(home.device.id).toBe(deviceId)
})

test('only the token cancels an addition, and the token goes only to the paired key', async () => {
  const { world, travels, laptop, home } = await atHome()
  const channel = world.wires.channel(home.incarnation, home.host, newCredential(seededRandom(1)))
  const clock = virtualClock(world.schedule, home.incarnation, { driftPercent: 0, wallOffMs: 0 })
  const addresses = [laptop.device.peerAddress]
  const { pin } = (await laptop.device.member()).identity.credential
  const dial = (pin) => world.ask(dialQueuePeer(channel, clock, { addresses, pin }), 5_000)
  expect(await dial(pin), 'nothing is queued').toBe(null)
  await travels.queue()
  expect(await dial('0'.repeat(64))).toBe(null)
  const check = { token: '0'.repeat(32), isCanceled: true }
  expect(await world.ask(sendQueueCheck(await dial(pin), clock, check), 9_000)).toBe(null)
  expect(await travels.queuedOn(laptop)).toMatchObject([{ state: 'waiting' }])
})

test('additions that wait count towards the size of a group', async () => {
  const { travels, laptop } = await atHome()
  const { queue } = laptop.device.pairing
  const peer = { name: 'Pi', addresses: [], pin: 'a'.repeat(64) }
  const entry = { hostId: laptop.device.id, token: 'b'.repeat(32), peer, reads: 5 }
  const enqueue = (id: number) =>
    travels.world.ask(
      queue.enqueue({ ...entry, id: String(id) }, async () => ({ ok: true })),
      roundMs,
    )
  for (let id = 1; id <= membersMax - 3; id++) await enqueue(id)
  expect(queue.blocker()).toBe(null)
  await enqueue(membersMax)
  expect(queue.blocker()).toMatchObject({ code: 'group.full' })
})

test.each([...scaledList([4, 5, 6], 2), ...newSeeds(35)])(
  'seed %i: an addition waits through kills and cancellations',
  async (seed) => {
    // The command also plays the seed's year, which household.test.ts does here.
    await withCommand(`traveling --seed ${seed} --trace`, async () => {
      assertNoFaults((await runTraveling(seed)).violations)
    })
  },
)
