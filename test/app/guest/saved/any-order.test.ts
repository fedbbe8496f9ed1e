/** Invariant I30. Each note has a random story of its own, so that one set of devices tries them all. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { cases, firstSeed } from '../../../support/volume.ts'
import { value, wait } from '../../support/devices.ts'
import { TestPhone } from '../test-phone.ts'
import { add, Home, importZip, notesOf, noWait, replace, saveAll } from './home.ts'

/** So few values that changes are repeated and taken back. */
const anyChange = fc.oneof(
  fc.record({ dose: fc.constantFrom(5, 10, 15) }),
  fc.record({ milk: fc.constantFrom(0, 1, 2) }),
  fc.record({ tags: fc.subarray(['health', 'home']) }),
  fc.record({ notebook: fc.constantFrom(null, 'Home', 'Work') }),
  fc.record({ pinned: fc.boolean() }),
)
const anyStory = fc.record({
  /** Before the backup, twice during the week, twice unsent, and after the imports. */
  periods: fc.array(fc.array(anyChange, { maxLength: 3 }), { minLength: 6, maxLength: 6 }),
  /** What the importing device writes before each import. */
  buses: fc.array(fc.constantFrom(7, 7, 9, 79), { minLength: 4, maxLength: 4 }),
})
const start = { dose: 5, milk: 1, bus: 7, tags: [], notebook: null, pinned: false }
const listOf = (milk: number) => `- tea\n${'- milk\n'.repeat(milk)}`
const textOf = ({ dose, milk, bus }) =>
  `# Plan\n\nTake ${dose} mg\n\nCall back\n\n${listOf(milk)}\nCall back\n\nBus ${bus}\n`

async function change(on, id: string, { dose, milk, ...details }): Promise<void> {
  if (dose !== undefined) await replace(on, id, /\d+ mg/, `${dose} mg`)
  else if (milk !== undefined) await replace(on, id, /- tea\n(- milk\n)*/, listOf(milk))
  else if (on instanceof TestPhone) value(await on.engine.device.notes.edit(id, details, noWait))
  else value(await on.notes.edit(id, details, wait))
}

test('[I30] the zips of two phones, in any order and again, give each edit once and take none back', async () => {
  const home = await Home.open()
  const stories = await fc.sample(anyStory, cases(24, 20))
  const ids = await Promise.all(stories.map(() => add(home.host, textOf(start))))
  const live = (on, period: number) =>
    Promise.all(
      stories.map(async ({ periods }, at) => {
        for (const each of periods[period]) await change(on, ids[at], each)
      }),
    )
  const expected = (period: number, turn: number) =>
    Object.fromEntries(
      stories.map(({ periods, buses }, at) => {
        const now = Object.assign(
          { ...start, bus: buses[turn] },
          ...periods.slice(0, period + 1).flat(),
        )
        const { tags, notebook, pinned } = now
        const rest = { title: null, trashed: false, conflicts: 0 }
        return [ids[at], { body: textOf(now), tags, notebook, pinned, ...rest }]
      }),
    )
  await live(home.host, 0)
  const restore = await home.backUp()
  const putBack = await home.copyFolder()
  const zips: Uint8Array[] = []
  await live(home.host, 1)
  zips[1] = await saveAll(await home.pair())
  const phone = await home.pair()
  await live(phone, 2)
  await home.synced(phone)
  zips[2] = await saveAll(phone)
  await home.host.phones.turnOff()
  for (const period of [3, 4]) {
    await live(phone, period)
    zips[period] = await saveAll(phone)
  }

  const devices = [home.host, await restore(), await putBack(), await home.newDevice()]
  const orders = await fc.sample(fc.shuffledSubarray([1, 2, 3, 4], { minLength: 4 }), {
    seed: firstSeed(20),
    numRuns: devices.length,
  })
  for (const [number, device] of devices.entries()) {
    const order = orders[number]
    let reached = device === home.host ? 2 : 0
    for (const [turn, period] of order.entries()) {
      if (number === 3 && turn === 0) await importZip(device, zips[period])
      await Promise.all(
        stories.map(({ buses }, at) => replace(device, ids[at], /Bus \d+/, `Bus ${buses[turn]}`)),
      )
      await importZip(device, zips[period])
      reached = Math.max(reached, period)
      expect(await notesOf(device), `device ${number}, ${order} at ${period}`).toEqual(
        expected(reached, turn),
      )
    }
    await live(device, 5)
    for (const period of order) await importZip(device, zips[period])
    expect(await notesOf(device)).toEqual(expected(5, 3))
  }
})
