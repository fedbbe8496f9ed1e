/** The laptop has recovered without the others. Two of them come back together, so their old group has a leader. */
import { expect, test } from 'vitest'
import { membersOn } from '../../app/support/operations.ts'
import { seedRange } from '../../support/volume.ts'
import type { Machine } from '../joining/machine.ts'
import { statusOf } from '../joining/rejoin.ts'
import { JoiningWorld } from '../joining/world.ts'

/** The desktop, the NAS and the laptop vote. The tablet is lost. */
async function leftBehind(seed = 1, marker = '- ') {
  const world = new JoiningWorld(seed)
  const [laptop, desktop, nas, tablet] = Array.from({ length: 4 }, () => world.add())
  await world.run(1_000)
  for (const machine of [desktop, nas, tablet]) {
    expect(await world.ask(world.pair(laptop, machine), 60_000)).toBe(true)
    await world.run(2_000)
  }
  const created = laptop.device.notes.create({ body: 'Groceries\n\n- tea\n- milk' }, { ms: 5_000 })
  const { id } = (await world.ask(created, 6_000)).value
  await world.run(2_000)
  const items: string[] = []
  const append = async ({ device }: Machine): Promise<void> => {
    const item = `${marker}item ${items.length + 1}.`
    items.push(item)
    expect((await world.ask(device.notes.appendText(id, item, { ms: 0 }), 60_000)).ok).toBe(true)
  }
  const status = (machine: Machine) => statusOf(world, machine.device)
  const textOn = async ({ device }: Machine): Promise<string> => {
    const { value } = await world.ask(device.notes.read(id, { linearizable: false }), 5_000)
    return value.draft ?? value.body
  }

  for (const machine of [desktop, nas, tablet]) world.end(machine, false)
  await world.run(6_000)
  expect((await world.ask(laptop.device.group.recover(laptop.name), 9_000)).ok).toBe(true)
  await append(laptop)
  for (const machine of [desktop, nas]) world.start(machine)
  await world.run(8_000)
  for (const machine of [desktop, nas, desktop]) {
    await append(machine)
    world.write(machine)
    await world.run(1_000)
  }
  expect(await status(desktop)).toMatchObject({
    cluster: { leaderId: expect.any(String) },
    outbox: { pending: 0 },
  })

  const hasFollowed = async (machine: Machine) =>
    (await status(machine))?.cluster.id === (await status(laptop))?.cluster.id
  const expectEachWordOnce = async (): Promise<void> => {
    await world.run(30_000)
    const text = await textOn(laptop)
    const lines = text.split('\n').filter((line) => line !== '')
    expect(lines.sort()).toEqual(['Groceries', '- tea', '- milk', ...items].sort())
    for (const machine of [laptop, desktop, nas]) {
      expect(await hasFollowed(machine)).toBe(true)
      expect(await textOn(machine)).toBe(text)
      const titles = (await world.ask(machine.device.notes.all(), 5_000)).map(({ title }) => title)
      expect(titles.sort()).toEqual(['Groceries', ...world.words.map(({ text }) => text)].sort())
    }
    expect(world.violations).toEqual([])
  }
  const helpers = { append, status, textOn, hasFollowed, expectEachWordOnce }
  return { world, laptop, desktop, nas, tablet, ...helpers }
}

async function typeCode(world: JoiningWorld, typist: Machine, shower: Machine, isHost = false) {
  const { pairing } = shower.device
  const shown = await world.ask(isHost ? pairing.host(true) : pairing.open(), 5_000)
  if (!shown.ok) return shown
  const { address, code } = shown.value
  const adding = typist.device.pairing.add({ ref: null, address, code, bring: true, queue: true })
  await world.run(1_000)
  if (isHost) await pairing.respond(true)
  return world.ask(adding, 90_000)
}

test.for([
  ['the leader', 'shows'],
  ['the leader', 'types'],
  ['the other', 'shows'],
  ['the other', 'types'],
])('[E47] both follow with their edits if %s comes first, and %s the code', async ([who, how]) => {
  const { world, laptop, desktop, nas, status, append, expectEachWordOnce } = await leftBehind()
  const isLeader = (await status(desktop)).device.role === 'leader'
  for (const machine of isLeader === (who === 'the leader') ? [desktop, nas] : [nas, desktop]) {
    const followed = await (how === 'shows'
      ? typeCode(world, laptop, machine)
      : typeCode(world, machine, laptop, true))
    expect(followed).toMatchObject({ ok: true })
    for (const writer of [desktop, nas]) await append(writer)
    await world.run(6_000)
  }
  await expectEachWordOnce()
})

test.for(seedRange(12))(
  '[E47] they write and are killed while they follow (seed %i)',
  async (seed) => {
    const { world, laptop, desktop, nas, append, hasFollowed, expectEachWordOnce } =
      await leftBehind(seed)
    const { dice } = world
    for (const machine of dice.chance(50) ? [desktop, nas] : [nas, desktop]) {
      const pairing = world.pair(laptop, machine)
      for (let edits = dice.below(6); edits > 0; edits--) {
        await world.run(dice.below(150))
        await append(dice.pick([desktop, nas]))
      }
      await world.run(dice.below(300))
      if (dice.chance(70)) world.crash(dice.pick([machine, machine, laptop, desktop, nas]), 500)
      await world.ask(pairing, 20_000)
      await world.run(10_000)
      if (await hasFollowed(machine)) continue
      // The kill came before the invitation. The group drops the silent device first.
      await world.run(130_000)
      if (!(await hasFollowed(machine)))
        expect(await world.ask(world.pair(laptop, machine), 90_000)).toBe(true)
    }
    await expectEachWordOnce()
  },
)

test.for(seedRange(10))(
  '[E47] both write paragraphs all through the switch (seed %i)',
  async (seed) => {
    const { world, laptop, desktop, nas, append, expectEachWordOnce } = await leftBehind(seed, '')
    const { dice } = world
    for (const machine of dice.chance(50) ? [desktop, nas] : [nas, desktop]) {
      let isOver = false
      const pairing = world.pair(laptop, machine).finally(() => {
        isOver = true
      })
      while (!isOver) {
        await append(dice.pick([machine, machine, desktop, nas]))
        await world.run(dice.below(10))
      }
      expect(await pairing).toBe(true)
      await world.run(6_000)
    }
    await expectEachWordOnce()
  },
)

test('[E47] the second follows with one code while the new group has no majority', async () => {
  const { world, laptop, desktop, nas, expectEachWordOnce } = await leftBehind()
  expect(await typeCode(world, laptop, desktop)).toMatchObject({ ok: true })
  await world.run(4_000)
  world.end(desktop, false)
  await world.run(6_000)
  expect(await typeCode(world, laptop, nas)).toMatchObject({ value: { queued: true } })
  world.start(desktop)
  await expectEachWordOnce()
})

test('[E47] the lost device does not follow, and gets nothing from those that have', async () => {
  const { world, laptop, desktop, nas, tablet, ...group } = await leftBehind()
  for (const machine of [desktop, nas]) await typeCode(world, laptop, machine)
  world.start(tablet)
  await group.append(desktop)
  await world.run(120_000)
  expect(await group.hasFollowed(tablet)).toBe(false)
  expect(await group.textOn(tablet)).toBe('Groceries\n\n- tea\n- milk')
  const files = [...tablet.disk.files().values()]
  expect(files.filter((file) => file.includes('- item') || file.includes('word 1.'))).toEqual([])
  await group.expectEachWordOnce()
})

test('[E47] a device with a leader joins no other group, whichever shows the code', async () => {
  const { world, desktop, nas, status } = await leftBehind()
  const stranger = world.add()
  await world.run(2_000)
  const { id } = desktop.device
  const leaveFirst = { error: { message: expect.stringContaining('Leave that group') } }
  expect(await typeCode(world, stranger, desktop)).toMatchObject(leaveFirst)
  expect((await desktop.device.pairing.state()).state).toBe('waiting')
  await desktop.device.pairing.close()
  expect(await typeCode(world, desktop, stranger, true)).toMatchObject(leaveFirst)
  expect(await typeCode(world, nas, desktop)).toMatchObject({
    error: { message: expect.stringContaining('already in a group with') },
  })
  expect(desktop.device.id).toBe(id)
  expect((await status(stranger)).members).toHaveLength(1)
  expect((await status(nas)).members).toHaveLength(4)
})

test('a device that cannot leave its old group is told how to follow', async () => {
  const { world, desktop } = await leftBehind()
  const { id } = desktop.device
  const { allowed, lines } = await world.ask(membersOn(desktop.device).consequences(id), 1_000)
  expect(allowed).toBe(false)
  expect(lines.join(' ')).toContain('show a code here under Devices, Advanced')
})
