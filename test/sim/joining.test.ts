import { expect, test } from 'vitest'
import { logTruncated } from '../../src-main/core/cluster/failure.ts'
import { membersOn } from '../app/support/operations.ts'
import { newSeeds, scaledList } from '../support/volume.ts'
import type { Machine } from './joining/machine.ts'
import { rejoin, stepsNamed } from './joining/rejoin.ts'
import { reunite } from './joining/reunion.ts'
import { JoiningWorld } from './joining/world.ts'
import { runWorld } from './seeds.ts'

async function twoMachines(log?: (line: string) => void) {
  const world = new JoiningWorld(1, log)
  const machines = [world.add(), world.add()] as const
  await world.run(1_000)
  for (const machine of machines) world.write(machine)
  await world.run(1_000)
  return { world, machines }
}

const membersAt = async (world: JoiningWorld, { device }: Machine) =>
  (await world.ask(device?.status(), 1_000))?.members.filter(({ removed }) => !removed).length

const invitationAt = ({ disk }: Machine) => String(disk.files().get('joining/invitation.json'))

test('two devices pair by code, and keep the notes of both', async () => {
  const { world, machines } = await twoMachines()
  expect(await world.ask(world.pair(...machines), 60_000)).toBe(true)
  await rejoin(world)
  await reunite(world)
  expect(await Promise.all(machines.map((machine) => membersAt(world, machine)))).toEqual([2, 2])
  expect([world.violations, world.words.length]).toEqual([[], 2])
})

test('the checker detects a lost word and a stuck device', async () => {
  const { world, machines } = await twoMachines()
  const [writer] = machines
  const status = await world.ask(writer.device?.status(), 1_000)
  if (status === null) throw new Error('it answers')
  world.words.push({ text: 'never written', noteId: '', writer, at: 0, isForgiven: false })
  await reunite(world)
  expect(world.violations).toEqual(['no word is lost: never written'])
  expect(stepsNamed({ ...status, trouble: 'Something is wrong.' })).toEqual([])
  expect(stepsNamed({ ...status, trouble: 'Add it again with a new code.' })).toEqual(['code'])
})

test('a learner whose leader is lost reports that nobody responds, and may recover', async () => {
  const { world, machines } = await twoMachines()
  const [host, copy] = machines
  void world.pair(host, copy)
  const isCopy = async (): Promise<boolean> => {
    const status = await world.ask(copy.device?.status(), 1_000)
    return status?.device.role === 'learner' && status.cluster.leaderId !== null
  }
  for (let polls = 0; !(await isCopy()); polls++) {
    expect(polls).toBeLessThan(5_000)
    await world.step()
  }
  await world.lose(host)
  await world.run(10_000)
  const status = await world.ask(copy.device?.status(), 1_000)
  expect(status?.cluster.leaderId).toBe(null)
  expect(status?.sentence).toContain('offline')
  const would = await world.ask(copy.device?.group.recovering(), 1_000)
  expect(would?.allowed).toBe(true)
  world.write(copy)
  await world.run(100)
  const recovered = await world.ask(copy.device?.group.recover(would?.confirm ?? ''), 30_000)
  expect(recovered?.ok).toBe(true)
  await rejoin(world)
  await reunite(world)
  expect(world.violations).toEqual([])
})

test.each(scaledList([0, 3, 6, 9]))(
  'a device that crashes %i changes into a membership switch completes it',
  async (changes) => {
    const { world, machines } = await twoMachines()
    const [host, joiner] = machines
    void world.pair(host, joiner)
    const isMoving = () => [...joiner.disk.files().keys()].some((name) => name.startsWith('old/'))
    while (!isMoving()) await world.step()
    joiner.changesLeft = changes
    while (world.crashes === 0) await world.step()
    world.start(joiner)
    await world.run(10_000)
    expect(world.violations).toEqual([])
    expect(await Promise.all(machines.map((machine) => membersAt(world, machine)))).toEqual([2, 2])
  },
)

test('a cloned directory edited on its own brings its edits when it is added by code', async () => {
  const { world, machines } = await twoMachines()
  const [original] = machines
  const copy = world.add(original.disk.copy())
  await world.run(1_000)
  const id = world.words.find(({ writer }) => writer === original)?.noteId ?? ''
  const older = (await world.ask(original.device?.notes.all(), 1_000))?.length
  const shared = 'word of both'
  for (const { device } of [original, copy]) {
    const baseRev = 1
    const body = device === copy.device ? `${shared}, and the copy's` : shared
    expect(
      (await world.ask(device?.notes.putText(id, { body, baseRev }, { ms: 5_000 }), 6_000))?.ok,
    ).toBe(true)
  }
  for (const machine of [original, copy]) world.write(machine)
  await world.run(1_000)
  expect(await world.ask(world.pair(original, copy), 60_000)).toBe(true)
  await world.run(5_000)
  const notes = (await world.ask(original.device?.notes.all(), 1_000)) ?? []
  expect(notes).toHaveLength((older ?? 0) + 2)
  const read = await world.ask(original.device?.notes.read(id, { linearizable: false }), 1_000)
  expect(read?.ok === true && read.value.body).toContain('and the copy')
})

test('pairing again with a member that seemed offline keeps its identity', async () => {
  const reported: string[] = []
  const { world, machines } = await twoMachines((line) => reported.push(line))
  const [host, member] = machines
  for (const joiner of [world.add(), member]) {
    await world.run(1_000)
    expect(await world.ask(world.pair(host, joiner), 60_000)).toBe(true)
  }
  await world.run(2_000)
  const before = await world.ask(member.device?.status(), 1_000)
  // It starts while nobody answers: it has met nobody yet, may show a code, and looks for the others again only later.
  world.wires.isolate(member.host)
  // Its power goes: the others do not hear of that, and take it for one that is here.
  world.end(member, true)
  world.start(member)
  while (member.device === null) await world.step()
  await world.run(100)
  world.wires.heal()
  const added = world.pair(host, member)
  // At once, with its reason: an addition of which nothing is heard is taken back after two minutes.
  expect(await world.ask(added, 30_000)).toBe(false)
  expect(reported.filter((line) => line.includes('device 1 is told')).at(-1)).toContain(
    'already in a group',
  )
  await world.run(10_000)
  const after = await world.ask(member.device?.status(), 1_000)
  expect(after?.device.id).toBe(before?.device.id)
  expect(await membersAt(world, host)).toBe(3)
  await rejoin(world)
  expect(world.violations).toEqual([])
})

/** Two devices in one group. One is cut off and lost after it learns that a word is committed, before the other learns that. */
async function lostWithSafeWord() {
  const { world, machines } = await twoMachines()
  const [host, member] = machines
  expect(await world.ask(world.pair(host, member), 60_000)).toBe(true)
  await world.run(5_000)
  host.device?.subscribe(() => world.wires.isolate(host.host), ['applied'])
  world.write(host)
  await world.run(1_000)
  const [word] = world.words.slice(-1)
  await world.lose(host)
  expect([word?.isForgiven, world.words.length]).toEqual([false, 3])
  const there = (await world.ask(member.device?.notes.all(), 1_000)) ?? []
  expect(there.some(({ id }) => id === word?.noteId)).toBe(false)
  await world.run(5_000)
  return { world, member }
}

test('a word that was safe on two devices is there when one is lost and the other recovers', async () => {
  const { world, member } = await lostWithSafeWord()
  const would = await world.ask(member.device?.group.recovering(), 1_000)
  const recovered = await world.ask(member.device?.group.recover(would?.confirm ?? ''), 30_000)
  expect(recovered?.ok).toBe(true)
  await reunite(world)
  expect(world.violations).toEqual([])
})

test('a word that was safe on two devices comes along when one is lost and the other joins another group', async () => {
  const { world, member } = await lostWithSafeWord()
  const third = world.add()
  await world.run(1_000)
  expect(await world.ask(world.pair(third, member), 60_000)).toBe(true)
  await reunite(world)
  expect(world.violations).toEqual([])
})

test('of two processes on one directory one goes on, and the other ends as soon as it wakes', async () => {
  const world = new JoiningWorld(1)
  const machine = world.add(undefined, true)
  await world.run(2_000)
  world.write(machine)
  await world.run(1_000)
  const first = machine.incarnation
  world.startBeside(machine, 3_000)
  await world.run(20_000)
  expect([machine.incarnation === first, first?.isAlive]).toEqual([true, true])
  world.startBeside(machine, 60_000)
  await world.run(30_000)
  expect([machine.incarnation === first, first?.isAlive]).toEqual([false, true])
  world.write(machine)
  await world.run(40_000)
  expect([machine.incarnation?.isAlive, first?.isAlive]).toEqual([true, false])
  await rejoin(world)
  await reunite(world)
  expect([world.violations, world.words.length]).toEqual([[], 2])
})

test('joining resumes after a power cut that lost all unsynced writes', async () => {
  const { world, machines } = await twoMachines()
  const [host, joiner] = machines
  void world.pair(host, joiner)
  while (!joiner.disk.files().has('joining/invitation.json')) await world.step()
  await world.run(20)
  const { disk } = joiner
  world.end(joiner, true)
  joiner.disk = disk.crash(() => false)
  world.start(joiner)
  await world.run(30_000)
  expect(await Promise.all(machines.map((machine) => membersAt(world, machine)))).toEqual([2, 2])
})

test('the same seed gives the same run of whole devices', async () => {
  const hashes = [await runWorld('joining', 6), await runWorld('joining', 6)].map(
    ({ hash }) => hash,
  )
  expect(hashes[0]).toBe(hashes[1])
})

test('a restored backup’s offline edits are brought into the recovered group (seed 801736606)', async () => {
  const { world, machines } = await twoMachines()
  const [host, joiner] = machines
  const backup = host.disk.copy()
  await world.ask(world.pair(host, joiner), 60_000)
  await world.run(5_000)
  world.end(host, false)
  host.disk = backup
  world.isMaimed = true
  world.start(host)
  await world.run(2_000)
  world.write(host)
  await rejoin(world)
  await world.ask(world.pair(joiner, host), 60_000)
  await reunite(world)
  expect(world.violations).toEqual([])
})

test('a new code typed while an earlier join takes over does no harm (seed 801736775)', async () => {
  const { world, machines } = await twoMachines()
  const [host, joiner] = machines
  const other = world.add()
  void world.pair(host, joiner)
  while (!invitationAt(joiner).includes('"isHeard":false')) await world.step()
  world.end(joiner, false)
  world.start(joiner)
  while (joiner.device === null) await world.step()
  const pairing = await world.ask(joiner.device.pairing.open(), 1_000)
  if (!pairing?.ok) throw new Error('it shows a code')
  while (!invitationAt(joiner).includes('"isHeard":true')) await world.step()
  const { address, code } = pairing.value
  await world.ask(
    other.device?.pairing.add({ ref: null, address, code: code ?? '', bring: true }),
    120_000,
  )
  await rejoin(world)
  await reunite(world)
  expect(world.violations).toEqual([])
})

test('a joiner’s copy makes no note safe before the join completes (seed 801737147)', async () => {
  const { world, machines } = await twoMachines()
  const [host, joiner] = machines
  const badges = async () =>
    new Set((await host.device?.notes.all())?.map(({ durability }) => durability.state))
  void world.pair(host, joiner)
  while (!invitationAt(joiner).includes('"isHeard":true')) await world.step()
  world.end(joiner, false)
  await world.run(5_000)
  expect(await badges()).toEqual(new Set(['saved']))
  world.start(joiner)
  await world.run(20_000)
  expect(await badges()).toEqual(new Set(['all']))
})

test('a device dialed by its own clone stays in its group (seed 801760000)', async () => {
  const { world, machines } = await twoMachines()
  const [original, other] = machines
  const copy = world.add(original.disk.copy())
  await world.run(1_000)
  void world.pair(copy, original)
  while (!original.disk.files().has('joining/identity/identity.json')) await world.step()
  world.end(original, false)
  world.start(original)
  await world.run(2_000)
  await world.ask(world.pair(original, other), 60_000)
  await world.run(60_000)
  expect(await membersAt(world, other)).toBe(2)
})

test('a device that left while it waited for a joiner can be added again (seed 801761485)', async () => {
  const { world, machines } = await twoMachines()
  const [host, other] = machines
  const silent = world.add()
  await world.ask(world.pair(host, other), 60_000)
  await world.run(3_000)
  void world.pair(host, silent)
  while (!invitationAt(silent).includes('"isHeard":false')) await world.step()
  world.end(silent, true)
  await world.ask(host.device && membersOn(host.device).remove(host.device.id), 60_000)
  await world.run(15_000)
  expect(await world.ask(world.pair(other, host), 60_000)).toBe(true)
})

test.each([
  [802100482, 0],
  [802101617, 20],
])(
  'seed %i: a sole voter that comes back from a backup and writes %i notes is stopped',
  async (_, notes) => {
    const { world, machines } = await twoMachines()
    const [host, joiner] = machines
    void world.pair(host, joiner)
    while (!invitationAt(joiner).includes('"isHeard":false')) await world.step()
    const backup = host.disk.copy()
    for (let words = 0; words < 5; words++) world.write(host)
    while (!invitationAt(joiner).includes('"isHeard":true')) await world.step()
    while (joiner.disk.files().has('joining/invitation.json')) await world.step()
    for (const machine of machines) world.end(machine, false)
    host.disk = backup
    joiner.disk.tamper('identity/met.json', null) // it is written seconds later
    world.start(host)
    await world.run(1_000)
    for (let words = 0; words < notes; words++) world.write(host)
    await world.run(1_000)
    world.start(joiner)
    await world.run(20_000)
    expect(world.violations).toEqual([])
    expect((await host.device?.status())?.trouble).toBe(logTruncated.message)
  },
)

test('seed 803100895: a rejected copy whose host dies while adding it gets in with a second code', async () => {
  await runWorld('joining', 803100895)
})

const namedSeeds: [number, string][] = [
  [808900432, 'a copy that is let in while its original acknowledges more breaks nothing'],
  [809500178, 'a sole voter that has not met its copy yet is not at rest'],
  [809501037, 'a host that is still being added itself is waited for'],
  [809600035, 'a host that is rejected while its newcomer moves in can be added again at once'],
  [809600897, 'two devices that have both moved are told where the other is'],
  [809601021, 'where only rejected copies are left, one of them recovers'],
  [809611450, 'a device that is waited for may just become usable'],
  [14100105, 'a process that waited for its directory gets it after another has died'],
]

test.each(scaledList(namedSeeds))('seed %i: %s', async (seed) => {
  await runWorld('joining', seed)
})

test.each(newSeeds(40))(
  'new seed %i: devices that join and leave groups lose no word',
  async (seed) => {
    await runWorld('joining', seed)
  },
)
