/** Undoing one old change, on real devices. */
import { afterEach, expect, test } from 'vitest'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { run, versionsOf } from '../../app/support/operations.ts'

let household = new Household()

afterEach(async () => {
  await household.close()
  household = new Household()
})

const route = 'POST /v1/notes/{id}/history/revert'

async function written(device, first: string, ...bodies: string[]) {
  const { id } = applied(await device.notes.create({ body: first }, wait))
  for (const body of bodies) applied(await device.notes.putText(id, { body, baseRev: null }, wait))
  return id
}

test('a revert is previewed, makes one new version, and changes nothing when it is repeated', async () => {
  const device = await household.start('Laptop')
  const id = await written(device, 'Milk\nEggs\nTea\n', 'Milk\nTea\n', 'Milk\nTea\nRice\n')
  const range = { id, from: 1, to: 2 }
  const text = 'Milk\nEggs\nTea\nRice\n'
  expect(value(await run(device, 'notes/revert-preview', range))).toEqual({
    from: 1,
    to: 2,
    current: 'Milk\nTea\nRice\n',
    text,
    isOverlapping: false,
  })
  expect(applied(await run(device, route, range, wait)).rev).toBe(4)
  expect(applied(await run(device, route, range, wait)).rev).toBe(4)
  expect(await textOf(device, id)).toBe(text)
})

test('a bad range, a deleted version and an unknown note are rejected', async () => {
  const device = await household.start('Laptop')
  const id = await written(device, 'a', 'a b', 'a b c', 'a b c d')
  await versionsOf(device).forget(id, 2, wait)
  const kindOf = async (from: number, to: number, note = id) =>
    errorOf(await run(device, route, { id: note, from, to }, wait)).kind
  expect([await kindOf(3, 3), await kindOf(3, 2)]).toEqual(['malformed', 'malformed'])
  for (const [from, to] of [
    [0, 2],
    [1, 2],
    [2, 5],
  ])
    expect(await kindOf(from, to)).toBe('not-found')
  expect(await kindOf(2, 3, 'a'.repeat(32))).toBe('not-found')
  applied(await run(device, route, { id, from: 2, to: 3 }, wait))
  expect(await textOf(device, id)).toBe('a b d')
})

test('an offline revert keeps unconfirmed edits, and those of another device', async () => {
  const dirs = [await household.newDir(), await household.newDir()]
  const laptop = await household.start('Laptop', dirs[0])
  const desktop = await household.start('Desktop', dirs[1])
  await household.pair(laptop, desktop)
  const id = await written(laptop, 'Milk\nTea\n', 'Milk\nBeer\nTea\n')
  await until('both have it', async () => (await textOf(desktop, id)) === 'Milk\nBeer\nTea\n')
  await household.stop(laptop)
  value(await desktop.notes.appendText(id, 'Rice', { ms: 0 }))
  await household.stop(desktop)
  const alone = await household.start('Laptop', dirs[0])
  value(await alone.notes.putText(id, { body: 'Jam\nMilk\nBeer\nTea\n', baseRev: null }, { ms: 0 }))
  expect(value(await run(alone, route, { id, from: 1, to: 2 })).state).toBe('saved')
  const back = await household.start('Desktop', dirs[1])
  await until('all is merged', async () => (await textOf(back, id)) === 'Jam\nMilk\nTea\nRice\n')
})
