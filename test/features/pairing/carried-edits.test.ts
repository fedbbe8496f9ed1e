/** Carried edits are applied once, whichever of their carriers get new ids. */
import { cp } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import {
  carriedNotes,
  carriedPair,
  deliver,
  packed,
  route,
  saved,
  settledNotes,
  shipmentsOf,
} from '../../app/support/carried.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { membersOn, notesOn, run, versionsOf } from '../../app/support/operations.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function recover(device: Device): Promise<void> {
  await until('it may recover', async () => (await device.group.recovering()).allowed)
  value(await device.group.recover((await device.group.recovering()).confirm))
}

async function authorsOf(device: Device, id: string): Promise<string[]> {
  const { versions } = value(await versionsOf(device).list(id, { limit: 9, cursor: null }))
  return versions.map(({ deviceId }) => deviceId)
}

test('Recover keeps carried edits under their author, who later joins and adds only what is new', async () => {
  const { desktop, ofLaptop, laptopId, list, fresh } = await carriedPair(house)
  const formerId = desktop.id
  value(await desktop.notes.putText(list, { body: `${packed}- map\n`, baseRev: null }, saved))
  await recover(desktop)
  const withMap = [`${packed}- map\n`, ['camping'], 0]
  expect(await settledNotes(desktop)).toEqual([withMap, carriedNotes[1]])
  expect(await authorsOf(desktop, list)).toEqual([formerId, laptopId, formerId])
  expect(await authorsOf(desktop, fresh)).toEqual([laptopId, laptopId])
  const ticked = route.replace('[ ]', '[x]')
  applied(await desktop.notes.putText(fresh, { body: ticked, baseRev: null }, wait))

  const laptop = await ofLaptop.start()
  value(await laptop.notes.putText(fresh, { body: `${route}Camp\n`, baseRev: null }, saved))
  await house.pair(desktop, laptop, true)
  expect(await settledNotes(laptop)).toEqual([withMap, [`${ticked}Camp\n`, ['maps'], 0]])
  expect(await authorsOf(laptop, fresh)).toEqual([laptopId, desktop.id, laptopId, laptopId])
  const activity = await until('it has arrived', async () => {
    const { events } = await run(desktop, 'GET /v1/activity', { limit: 99 })
    return events.find(({ kind, notes }) => kind === 'arrived' && notes?.length === 1)
  })
  expect(activity.sentence).toContain('Laptop')
})

test('a run of parcels that conflicts in a recovered group leaves one review, which names its author', async () => {
  const { desktop, ofLaptop, laptopId, list } = await carriedPair(house)
  await recover(desktop)
  await settledNotes(desktop)
  const withTent = (tent: string) => ({ body: packed.replace('tent', tent), baseRev: null })
  applied(await desktop.notes.putText(list, withTent('hammock'), wait))
  const laptop = await ofLaptop.start()
  for (const tent of ['tarp', 'tarp and pegs']) {
    value(await laptop.notes.putText(list, withTent(tent), saved))
    await shipmentsOf(laptop)
  }
  await house.pair(desktop, laptop, true)
  const [[text]] = await settledNotes(laptop)
  for (const word of ['hammock', 'tarp', 'pegs', 'stove']) expect(text?.split(word)).toHaveLength(2)
  expect(value(await versionsOf(laptop).reviews(list))).toMatchObject([
    { kind: 'text', deviceId: laptopId },
  ])
})

test('an author that rejoins its group under a new id commits nothing twice', async () => {
  const { desktop, ofLaptop, list } = await carriedPair(house)
  // Desktop alone has no majority, so it takes the old Laptop to commit. A copy of its folder from before then rejoins.
  const copy = await house.newDir()
  await cp(ofLaptop.dir, copy, { recursive: true })
  const laptop = await ofLaptop.start()
  expect(await settledNotes(desktop)).toEqual(carriedNotes)
  const later = packed.replace('- stove\n', '- gas stove\n')
  applied(await desktop.notes.putText(list, { body: later, baseRev: null }, wait))
  value(await membersOn(desktop).remove(laptop.id))
  await house.stop(laptop)
  const back = await house.start('Laptop', copy)
  await house.pair(desktop, back, true)
  expect(await settledNotes(back)).toEqual([[later, ['camping'], 0], carriedNotes[1]])
})

test('two holders that join an unrelated group bring each word and tag once', async () => {
  const { desktop, ofLaptop } = await carriedPair(house)
  const office = await house.start('Office')
  await house.pair(office, desktop, true)
  expect(await settledNotes(desktop)).toEqual(carriedNotes)
  const laptop = await ofLaptop.start()
  await house.pair(office, laptop, true)
  expect(await settledNotes(laptop)).toEqual(carriedNotes)
})

test('a tag that a third device renames is rewritten once in a text that two devices carry', async () => {
  const names = ['Desktop', 'Office', 'Laptop']
  const dirs = await Promise.all(names.map(() => house.newDir()))
  const ports = [await unassignedPort(), await unassignedPort(), await unassignedPort()]
  const start = (at: number) =>
    house.start(names[at], dirs[at], { listen: { host: '127.0.0.1', port: ports[at] } })
  let desktop = await start(0)
  let office = await start(1)
  let laptop = await start(2)
  for (const joiner of [office, laptop]) await house.pair(desktop, joiner)
  await house.settled([desktop, office, laptop])
  const { id } = applied(await desktop.notes.create({ body: 'Old #trip\n' }, wait))
  for (const each of [office, laptop]) await until('it has it', () => textOf(each, id))
  for (const each of [desktop, office]) await house.stop(each)
  value(await laptop.notes.create({ body: route }, saved))
  const shipments = await shipmentsOf(laptop)
  await house.stop(laptop)
  desktop = await start(0)
  await deliver(shipments, desktop)
  await house.stop(desktop)
  office = await start(1)
  value(await notesOn(office).renameAll({ what: 'tag', from: 'trip', to: 'journey' }, saved))
  ;[desktop, laptop] = await Promise.all([start(0), start(2)])
  const renamed = [
    ['Old #journey\n', [], 0],
    [route.replace('#trip', '#journey'), [], 0],
  ]
  for (const each of [desktop, laptop, office]) {
    await expect.poll(() => settledNotes(each), { timeout: 20_000 }).toEqual(renamed)
  }
})
