/** Texts that were edited outside Quire: by `quire edit`, in the mirror, or in a file that is imported again. */

import { afterEach, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { linksOn, notesOn, versionsOf } from '../../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const trip = (day) => `Trip\n\nWe leave on ${day}.\n\nPack light.\n`
const create = async (device) =>
  applied(await device.notes.create({ body: trip('Monday') }, wait)).id
const conflicts = async (device, id) => value(await versionsOf(device).reviews(id))
const sides = [{ mine: 'We leave on Sunday.', theirs: 'We leave on Tuesday.' }]
const sunday = { base: trip('Monday'), body: trip('Sunday') }

test('a merge lists its conflict with both sides, also after many changes; a clean one lists none', async () => {
  const device = await house.start('Laptop')
  const id = await create(device)
  applied(await device.notes.putText(id, { body: trip('Tuesday'), baseRev: null }, wait))
  // More changes than a note remembers as revisions.
  for (let count = 0; count < 70; count++) applied(await device.notes.appendText(id, 'x', wait))
  const clean = { base: trip('Monday'), body: trip('Monday').replace('Trip', 'Holiday') }
  applied(await notesOn(device).mergeText(id, clean, wait))
  expect(await conflicts(device, id)).toEqual([])
  applied(await notesOn(device).mergeText(id, sunday, wait))
  applied(await notesOn(device).mergeText(id, sunday, wait))
  const listed = await conflicts(device, id)
  expect(listed).toMatchObject([{ kind: 'text', places: sides }])
  value(await versionsOf(device).resolve(id, { review: listed[0].id, as: 'mine' }, wait))
  expect(await linksOn(device).text(id)).toBe(
    trip('Sunday').replace('Trip', 'Holiday') + 'x\n'.repeat(70),
  )
})

test('conflicts with unsynced edits are listed once they sync, also without a known base', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  const one = await house.start('One', dirs[0])
  let two = await house.start('Two', dirs[1])
  await house.pair(one, two)
  await house.settled([one, two])
  const known = await create(one)
  const unknown = await create(one)
  const port = Number(two.peerAddress.split(':').at(-1))
  await house.stop(two)
  const put = (id, day) => one.notes.putText(id, { body: trip(day), baseRev: null }, { ms: 0 })
  value(await put(unknown, 'Friday'))
  for (const id of [known, unknown]) value(await put(id, 'Tuesday'))
  value(await notesOn(one).mergeText(known, sunday, { ms: 0 }))
  value(await notesOn(one).mergeText(unknown, { ...sunday, base: trip('Saturday') }, { ms: 0 }))
  two = await house.start('Two', dirs[1], { listen: { host: '127.0.0.1', port } })
  await until('all edits', async () => (await one.status()).outbox.pending === 0)
  expect(await conflicts(one, known)).toMatchObject([{ places: sides }])
  expect(await conflicts(one, unknown)).toMatchObject([{ places: null }])
  expect(await linksOn(one).text(unknown)).toMatch(/Tuesday.*Sunday/s)
})
