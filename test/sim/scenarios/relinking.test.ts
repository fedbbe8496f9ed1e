import { expect, test } from 'vitest'
import { refusedKeyMs } from '../../../src-main/core/cluster/unmet-members.ts'
import { seedRange } from '../../support/volume.ts'
import { Replacement } from '../joining/replaced.ts'
import { JoiningWorld } from '../joining/world.ts'

const tightSnapshots = { entries: 4, bytes: 2 ** 20, trailingEntries: 1, trailingBytes: 2 ** 20 }

async function atWork(seed = 1, options = {}) {
  const world = new JoiningWorld(seed)
  world.optionsOf = () => options
  const story = new Replacement(world)
  await story.begin()
  return story
}

/** The old laptop is removed, and the new one has come home. Each has a word that the other lacks. */
async function atHome(seed = 1, options = {}) {
  const story = await atWork(seed, options)
  const { world, work, home, laptop } = story
  await story.remove(story.oldLaptop)
  world.write(work)
  await world.run(1_000)
  await story.only([home, laptop])
  world.write(home)
  world.write(laptop)
  await world.run(6_000)
  return story
}

const advisesCode = /show a code/

test.each([
  ['laptop', 'home', false, false],
  ['home', 'laptop', false, false],
  ['home', 'laptop', true, false],
  ['laptop', 'home', true, true],
])('[E35] %s types the code of %s (as a host: %s), and they sync', async (...row) => {
  const [typist, shower, host, wasAsked] = row
  const story = await atHome()
  const { world, home, laptop, work } = story
  const ids = [home.device.id, laptop.device.id]
  expect((await story.status(laptop)).sentence).toMatch(
    /device 2 hasn’t met this device.*a code.*under Add a device/,
  )
  expect((await story.status(home)).sentence).toMatch(/An unknown device .* show a code here/)
  const linked = await story.enterCode(story[typist], story[shower], { host })
  expect(linked).toMatchObject({ ok: true, value: { reconnected: true }, wasAsked })
  await story.level([home, laptop])
  expect([home.device.id, laptop.device.id]).toEqual(ids)
  expect(await story.travels.memberIdsOn(home)).toEqual(await story.travels.memberIdsOn(laptop))
  for (const machine of [home, laptop])
    expect((await story.status(machine)).sentence).not.toMatch(advisesCode)
  await story.only([work, laptop])
  await story.level([work])
  expect(world.violations).toEqual([])
})

test('[E35] at work, the new laptop says already that Home needs a code, and Home’s own addition never does', async () => {
  const story = await atWork()
  const { home, laptop } = story
  const unmetOn = async (machine) =>
    (await story.status(machine)).members.filter(({ isUnmet }) => isUnmet).map(({ name }) => name)
  expect(await unmetOn(laptop)).toEqual([home.name])
  expect((await story.status(laptop)).sentence, 'the old one may tell').not.toMatch(advisesCode)
  await story.remove(story.oldLaptop)
  expect((await story.status(laptop)).sentence).toMatch(advisesCode)
  await story.only([home, laptop])
  expect(await unmetOn(home)).toEqual([])
  story.world.end(laptop, false)
  await story.world.run(refusedKeyMs + 3_000)
  expect((await story.status(home)).sentence).not.toMatch(advisesCode)
})

test('[E35] Check connection on the new laptop says why Home rejects it', async () => {
  const { world, laptop, home } = await atHome()
  const { findings } = await world.ask(laptop.device.group.doctor(), 30_000)
  const { detail } = findings.find(({ what }) => what === `Connection to ${home.name}`)
  expect(detail).toMatch(/hasn’t met this device yet.*show a code/)
})

test('[E35] a device stops advising a code once a third has told the other of it', async () => {
  const story = await atWork()
  const { home, laptop, oldLaptop } = story
  await story.only([home, oldLaptop], 6_000)
  await story.only([laptop, oldLaptop])
  await story.only([laptop])
  const { sentence, members } = await story.status(laptop)
  expect(sentence).not.toMatch(advisesCode)
  expect(members.some(({ isUnmet }) => isUnmet)).toBe(false)
})

test('[E35] a laptop that has a leader types the code of a host, and stays in its group', async () => {
  const story = await atWork()
  const { world, home, laptop, work } = story
  await story.remove(story.oldLaptop)
  world.end(story.oldLaptop, false)
  // Home reaches only the laptop.
  const channel = world.wires.channel.bind(world.wires)
  world.wires.channel = (incarnation, from, credential) => {
    const whole = channel(incarnation, from, credential)
    const isCut = (to) => [from, to].includes(home.host) && [from, to].includes(work.host)
    return { ...whole, connect: (to, ...rest) => whole.connect(isCut(to) ? '' : to, ...rest) }
  }
  await story.only([home, laptop, work], 8_000)
  expect((await story.status(laptop)).cluster.leaderId).not.toBe(null)
  world.write(work)
  expect(await story.enterCode(laptop, home, { host: true })).toMatchObject({ ok: true })
  await story.level([home])
})

test('[E35] a host that declines a device that it has not heard of lets nothing pass', async () => {
  const story = await atHome()
  const { world, travels, home, laptop } = story
  const before = await travels.bodiesOn(laptop)
  const declined = await story.enterCode(laptop, home, { host: true, approves: false })
  expect(declined.error.message).toContain('declined')
  await world.run(10_000)
  expect(await travels.bodiesOn(laptop)).toEqual(before)
})

test('[E35] a removed desktop gets no note by a code, and returns under a new id', async () => {
  const story = await atWork()
  const { world, travels, home, laptop, work } = story
  const formerId = (await story.status(work)).members.find(({ name }) => name === home.name).id
  await story.remove(story.oldLaptop)
  await story.remove(home, formerId)
  world.write(work)
  await world.run(1_000)
  await story.only([home, laptop])
  const secret = world.words.at(-1).text
  for (const [typist, shower, host] of [
    [home, laptop, false],
    [laptop, home, true],
  ]) {
    const refused = await story.enterCode(typist, shower, { host })
    expect(refused.error.message).toMatch(/^device 2 is no longer in the group of device 4/)
    await shower.device.pairing.close()
  }
  const queued = await story.enterCode(laptop, home, { bring: true })
  expect(queued).toMatchObject({ value: { queued: true } })
  await world.run(10_000)
  expect([...home.disk.files().values()].some((file) => file.includes(secret))).toBe(false)
  await story.only([work, laptop], 10_000)
  await story.only([home, laptop])
  await story.level([home])
  expect(home.device.id).toBe(queued.value.deviceId)
  expect(await travels.memberIdsOn(home)).not.toContain(formerId)
})

test('[E35] the removed laptop gets nothing from Home once that has caught up, also by a code', async () => {
  const story = await atWork()
  const { world, travels, home, laptop, oldLaptop } = story
  const { id } = oldLaptop.device
  await story.only([story.work, oldLaptop, laptop], 8_000)
  await world.ask((await laptop.device.member()).group.letVote(laptop.device.id), 30_000)
  world.end(oldLaptop, false)
  await world.run(8_000)
  await story.remove(oldLaptop, id)
  await story.only([home, laptop])
  expect((await story.enterCode(laptop, home)).ok).toBe(true)
  await story.level([home])
  world.write(home)
  await world.run(6_000)
  await story.only([home, oldLaptop], 0)
  await story.until('the starts', async () => home.device !== null && oldLaptop.device !== null)
  expect((await story.enterCode(oldLaptop, home)).ok).toBe(false)
  await world.run(5_000)
  expect(await travels.bodiesOn(oldLaptop)).not.toContain(world.words.at(-1).text)
})

test('[E35] a record that the log does not confirm is dropped with its link, and reaches nobody else', async () => {
  const story = await atHome()
  const { world, home, laptop } = story
  const member = await home.device.member()
  const addedAt = member.machine.index + 1
  const record = { id: '77', name: 'Stranger', addresses: [], pin: 'a'.repeat(64), addedAt }
  await world.ask(member.unconfirmed.add({ ...record, removedAt: null, removedBy: null }), 1_000)
  const isListedOn = async ({ device }) =>
    (await device.member()).roster.addressBook().some(({ id }) => id === record.id)
  expect(await isListedOn(home)).toBe(true)
  await story.enterCode(laptop, home)
  await story.level([home, laptop])
  expect([await isListedOn(home), await isListedOn(laptop)]).toEqual([false, false])
  await story.only([home])
  expect(await isListedOn(home)).toBe(false)
})

test('[E35] once a code is answered, a power cut before any entry has passed needs no second one', async () => {
  const story = await atHome()
  const { world, home, laptop } = story
  const before = (await story.status(home)).cluster.appliedIndex
  const { address, code } = (await world.ask(home.device.pairing.open(), 1_000)).value
  void laptop.device.pairing.add({ ref: null, address, code, bring: false })
  while ((await home.device.pairing.state()).state === 'waiting') await world.step()
  for (const machine of [home, laptop]) world.end(machine, true)
  await story.only([home])
  expect((await story.status(home)).cluster.appliedIndex).toBe(before)
  world.start(laptop)
  await story.level([home, laptop])
})

test('[E35] a full disk refuses the code, says so, and the same code works later', async () => {
  const story = await atHome()
  const { world, home, laptop } = story
  const { address, code } = (await world.ask(home.device.pairing.open(), 1_000)).value
  const enter = () =>
    world.ask(laptop.device.pairing.add({ ref: null, address, code, bring: false }), 30_000)
  home.disk.capacity = 0
  expect((await enter()).error.message).toMatch(/^device 2 couldn’t save the connection/)
  home.disk.capacity = Number.POSITIVE_INFINITY
  expect((await enter()).ok).toBe(true)
  await story.level([home, laptop])
})

test.each(seedRange(4))('[E35] seed %i: either is killed at any write', async (seed) => {
  const story = await atHome(seed, seed % 2 === 0 ? { limits: { snapshots: tightSnapshots } } : {})
  const { world, home, laptop, work } = story
  const { dice } = world
  const [typist, shower] = dice.chance(50) ? [home, laptop] : [laptop, home]
  const host = dice.chance(40)
  dice.pick([home, home, laptop]).changesLeft = dice.below(dice.pick([6, 40]))
  const first = await story.enterCode(typist, shower, { host })
  await world.run(dice.below(2_000))
  await story.only([home, laptop])
  const isLinked = (await story.status(laptop)).members.some((each) => !each.isSelf && each.online)
  if (first?.ok) expect(isLinked).toBe(true)
  if (!isLinked) expect((await story.enterCode(typist, shower, { host })).ok).toBe(true)
  await story.level([home, laptop])
  await story.only([work, laptop])
  await story.level([work])
  expect(world.violations).toEqual([])
})

test('[E35] the laptop advises a code again when Home is put back to before they met, and only Home can dial', async () => {
  const story = await atHome()
  const { world, home, laptop } = story
  await story.only([laptop])
  const backup = home.disk.copy()
  await story.only([home, laptop])
  expect((await story.enterCode(home, laptop)).ok).toBe(true)
  await story.level([home, laptop])
  await story.only([laptop])
  home.disk = backup
  world.wires.route = (from) => (from === home.host ? laptop.host : null)
  expect((await story.status(laptop)).sentence).not.toMatch(advisesCode)
  await story.only([home, laptop])
  await world.run(10_000)
  expect((await story.status(laptop)).sentence).toMatch(/device 2 hasn’t met this device.*a code/)
})
