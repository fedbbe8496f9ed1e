import { expect, test } from 'vitest'
import { lostFile } from '../../../src-main/core/cluster/lost-file.ts'
import { attachLoose } from '../../features/import/loose-files.ts'
import type { Machine } from '../joining/machine.ts'
import { statusOf } from '../joining/rejoin.ts'
import { JoiningWorld } from '../joining/world.ts'

async function groupOf(count: number) {
  const world = new JoiningWorld(1)
  const machines = Array.from({ length: count }, () => world.add())
  await world.run(1_000)
  for (const machine of machines.slice(1)) {
    await world.ask(world.pair(machines[0], machine), 60_000)
    await world.run(2_000)
  }
  return { world, machines }
}

test('[E49] a lost voter and a lost learner are removed at the next majority, after a power cut', async () => {
  const { world, machines } = await groupOf(4)
  const [laptop, desktop, ...lost] = machines
  const answers = Object.fromEntries(lost.map(({ device }) => [device.id, 'lost']))
  const members = async () =>
    (await statusOf(world, laptop.device)).members.filter(({ removed }) => !removed)
  for (const machine of [desktop, ...lost]) world.end(machine, false)
  await world.run(6_000)
  expect(await world.ask(laptop.device.lost.mark(answers), 1_000)).toMatchObject({ ok: true })
  world.end(laptop, true)
  world.start(laptop)
  await world.run(10_000)
  expect((await members()).filter(({ isLost }) => isLost)).toHaveLength(2)
  world.start(desktop)
  await world.run(15_000)
  expect((await members()).map(({ name }) => name).sort()).toEqual([laptop.name, desktop.name])
  expect(laptop.disk.files().has(lostFile.path)).toBe(false)
  expect(world.violations).toEqual([])
})

function mark(world: JoiningWorld, on: Machine, id: string, answer = 'lost') {
  return world.ask(on.device.lost.mark({ [id]: answer }), 1_000)
}

/** Writes a note, and returns whether another machine's disk has it. */
async function writeOn(world: JoiningWorld, { device }: Machine) {
  const body = 'The new door code'
  expect(await world.ask(device.notes.create({ body }, { ms: 0 }), 5_000)).toMatchObject({
    ok: true,
  })
  return ({ disk }: Machine) => [...disk.files().values()].some((file) => file.includes(body))
}

async function namesOn(world: JoiningWorld, { device }: Machine) {
  const { members } = await statusOf(world, device)
  return members.flatMap(({ removed, name }) => (removed ? [] : [name])).sort()
}

test('[E49] a lost device that comes back gets nothing, also after a restart, until the mark is taken back', async () => {
  const { world, machines } = await groupOf(3)
  const [laptop, desktop, lost] = machines
  const { id } = lost.device
  for (const machine of [desktop, lost]) world.end(machine, false)
  await world.run(6_000)
  await mark(world, laptop, id)
  const isOn = await writeOn(world, laptop)
  world.start(lost)
  await world.run(10_000)
  expect(isOn(lost)).toBe(false)
  world.end(laptop, false)
  world.start(laptop)
  await world.run(10_000)
  expect(isOn(lost)).toBe(false)
  await mark(world, laptop, id, 'meets')
  await world.run(15_000)
  expect(isOn(lost)).toBe(true)
  expect(world.violations).toEqual([])
})

test('[E49] a lost device that is online and cannot be removed yet loses its link', async () => {
  const { world, machines } = await groupOf(3)
  const [laptop, desktop, lost] = machines
  world.end(desktop, false)
  await world.run(10_000)
  await mark(world, laptop, lost.device.id)
  const isOn = await writeOn(world, laptop)
  await world.run(10_000)
  expect(isOn(lost)).toBe(false)
  world.start(desktop)
  await world.run(30_000)
  expect(await namesOn(world, laptop)).toEqual([laptop.name, desktop.name])
  expect(isOn(desktop)).toBe(true)
  expect(world.violations).toEqual([])
})

test('[E49] a lost device that leads the others is removed through one of them', async () => {
  const { world, machines } = await groupOf(3)
  const [laptop, desktop, lost] = machines
  const { id } = lost.device
  for (const machine of [desktop, lost]) world.end(machine, false)
  await world.run(6_000)
  await mark(world, laptop, id)
  world.end(laptop, false)
  for (const machine of [desktop, lost]) world.start(machine)
  await world.run(10_000)
  const leading = lost.device.group.change(({ group }) => group.lead(id))
  expect(await world.ask(leading, 15_000)).toMatchObject({ ok: true })
  world.start(laptop)
  await world.run(20_000)
  expect(await namesOn(world, laptop)).toEqual([laptop.name, desktop.name])
  expect(world.violations).toEqual([])
})

test.for([0, 1])(
  '[E49] of two devices that are online, number %i removes the other with its vote',
  async (at) => {
    const { world, machines } = await groupOf(2)
    await world.run(3_000)
    await mark(world, machines[at], machines[1 - at].device.id)
    await world.run(10_000)
    expect(await namesOn(world, machines[at])).toEqual([machines[at].name])
    expect(world.violations).toEqual([])
  },
)

/** Three voters and two learners. Only the laptop is on, and has marked the third voter. */
async function afterMarking() {
  const { world, machines } = await groupOf(5)
  const [laptop, desktop, lost, home, office] = machines
  const [laptopId, desktopId, lostId] = machines.map(({ device }) => device.id)
  for (const machine of machines.slice(1)) world.end(machine, false)
  await world.run(6_000)
  await mark(world, laptop, lostId)
  const meet = async (...present: Machine[]): Promise<void> => {
    for (const machine of machines) if (!present.includes(machine)) world.end(machine, false)
    for (const machine of present) world.start(machine)
    await world.run(12_000)
  }
  return { world, laptop, desktop, lost, home, office, laptopId, desktopId, lostId, meet }
}

async function markedOn(world: JoiningWorld, { device }: Machine) {
  const { members } = await statusOf(world, device)
  return members.filter(({ isLost }) => isLost).map(({ name }) => name)
}

test('[E49] a mark, and its taking back, reach a device that never meets the one that made it', async () => {
  const { world, laptop, lost, home, office, lostId, meet } = await afterMarking()
  const isOn = await writeOn(world, laptop)
  await meet(laptop, home)
  await meet(home, office)
  expect(isOn(office)).toBe(true)
  world.end(office, true)
  await meet(office, lost)
  expect(isOn(lost)).toBe(false)
  const { members } = await statusOf(world, office.device)
  expect(members.find(({ id }) => id === lostId).markedOn).toBe(laptop.name)

  await meet(home)
  await mark(world, home, lostId, 'meets')
  await meet(home, laptop)
  expect(await markedOn(world, laptop)).toEqual([])
  await meet(laptop, office)
  await meet(office, lost)
  expect(isOn(lost)).toBe(true)
  expect(world.violations).toEqual([])
})

test('[E49] a member that is linked to the lost device hears of the mark before it gets a new note', async () => {
  const { world, laptop, lost, home, meet } = await afterMarking()
  const isOn = await writeOn(world, laptop)
  await meet(home, lost)
  await meet(home, lost, laptop)
  expect([isOn(home), isOn(lost)]).toEqual([true, false])
})

test('[E49] a stolen device that marks the owner’s gets no note and removes nobody', async () => {
  const { world, laptop, desktop, lost, home, office, laptopId, meet } = await afterMarking()
  await meet(laptop, home)
  await meet(lost, office)
  await mark(world, lost, laptopId)
  await world.run(2_000)
  await meet(home, office)
  const isOn = await writeOn(world, home)
  await meet(home, office, lost)
  expect([isOn(office), isOn(lost)]).toEqual([true, false])
  expect((await markedOn(world, office)).sort()).toEqual([laptop.name, lost.name])

  await mark(world, office, laptopId, 'meets')
  await meet(laptop, desktop, home, office)
  await world.run(15_000)
  expect(await namesOn(world, home)).toEqual(
    [laptop, desktop, home, office].map(({ name }) => name),
  )
  expect(world.violations).toEqual([])
})

test('[E49] a device ignores the marks of one that its own user has marked', async () => {
  const { world, laptop, desktop, lost, home, desktopId, meet } = await afterMarking()
  await meet(lost, home)
  await mark(world, lost, desktopId)
  await world.run(2_000)
  expect(await markedOn(world, home)).toEqual([desktop.name])
  await meet(laptop, home)
  expect(await markedOn(world, laptop)).toEqual([lost.name])
})

test('[E49] a device that is added again forgets the marks that a thief made on it', async () => {
  const { world, machines } = await groupOf(3)
  const [desktop, tablet, stolen] = machines
  const desktopId = desktop.device.id
  const stolenId = stolen.device.id
  for (const machine of [desktop, tablet]) world.end(machine, false)
  await world.run(6_000)
  await mark(world, stolen, desktopId)
  world.end(stolen, false)
  for (const machine of [desktop, tablet]) world.start(machine)
  await world.run(10_000)
  await mark(world, desktop, stolenId)
  await world.run(10_000)
  world.start(stolen)
  await world.run(10_000)
  await world.ask(world.pair(desktop, stolen), 60_000)
  await world.run(10_000)
  world.end(tablet, false)
  const isOn = await writeOn(world, desktop)
  await world.run(10_000)
  expect(isOn(stolen)).toBe(true)
  const { members } = await statusOf(world, stolen.device)
  expect(members.filter(({ isLost }) => isLost)).toEqual([])
})

test('before a recovery, an attachment whose bytes are not here is named', async () => {
  const { world, machines } = await groupOf(2)
  const [laptop, desktop] = machines
  await world.ask(attachLoose(desktop.device, 'scan.bin', Buffer.from('the lease')), 5_000)
  await world.run(3_000)
  const linesAfterRestart = async () => {
    for (const machine of machines) world.end(machine, false)
    world.start(laptop)
    await world.run(4_000)
    return (await world.ask(laptop.device.group.recovering(), 1_000)).lines
  }
  expect(await linesAfterRestart()).toContain('Nothing is known to be missing on this device.')
  const content = [...laptop.disk.files().keys()].find((path) => /^files\/\w{64}$/.test(path))
  await world.ask(laptop.disk.remove(content), 1_000)
  expect(await linesAfterRestart()).toContain('1 attachment is not on this device: “scan.bin”.')
})
