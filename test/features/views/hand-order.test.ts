/** A board that is ordered by hand, on real devices. */

import { expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { numberWrite } from '../../../src-renderer/features/views/layouts/lanes.ts'
import type { ViewRow } from '../../../src-shared/ipc/views.ts'
import { numberBetween } from '../../../src-shared/views/hand-order.ts'
import { value } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { agreed, household, importVault, liveNotes } from '../import/vault.ts'

const names = ['Audit', 'Bill', 'Call', 'Draft', 'Email']
const vault = Object.fromEntries(
  names.map((name) => [`${name}.md`, '---\nstatus: open\nupdated: 2026-03-01\n---\nSoon\n']),
)
const board = (sort = 'order') =>
  `views: [{type: board, groupBy: status, handOrder: order, sort: [${sort}]}]`
const rowsOn = async (device: Device, source = board()): Promise<ViewRow[]> =>
  (await run(device, 'views/query', { source, offset: 0, limit: 9 })).rows
const namesOn = async (device: Device, source?: string) =>
  (await rowsOn(device, source)).map(({ name }) => name)
const datesOn = async (device: Device) =>
  Object.fromEntries((await liveNotes(device)).map(({ id, updatedAt }) => [id, updatedAt]))

async function write(device: Device, row: ViewRow, number: number | string): Promise<void> {
  const [{ id, property, change, keepsDate }] = numberWrite(row, 'order', number, '')
  value(await run(device, 'notes/set-property', { id, name: property, change, keepsDate }))
}

async function numberAll(device: Device): Promise<void> {
  for (const [at, row] of (await rowsOn(device)).entries()) await write(device, row, at + 1)
}

async function move(device: Device, name: string, to: number): Promise<void> {
  const rows = await rowsOn(device)
  const others = rows.filter((row) => row.name !== name)
  const [row] = rows.filter((row) => row.name === name)
  await write(device, row, numberBetween(others[to - 1]?.position, others[to]?.position))
  expect((await namesOn(device)).indexOf(name)).toBe(to)
}

test('numbers keep the dates, count only while the view sorts by them, and a new card comes last', async (context) => {
  const device = await household(context).start('Laptop')
  await importVault(device, vault)
  const dates = await datesOn(device)
  expect(await namesOn(device)).toEqual(names)
  await numberAll(device)
  await move(device, 'Email', 1)
  expect(await datesOn(device)).toEqual(dates)
  expect(await namesOn(device, board('file.name, order'))).toEqual(names)
  expect((await run(device, 'views/draft', { source: board(), group: 0 })).body).toBe(
    '---\nstatus: open\norder: 5\n---\n',
  )
})

test.for(['before they part', 'each for itself'])(
  'cards that two devices reorder while apart end in one order, if they number them %s',
  async (when, context) => {
    const house = household(context)
    const dirs = [await house.newDir(), await house.newDir()]
    const startBoth = async () => [
      await house.start('Laptop', dirs[0]),
      await house.start('Desktop', dirs[1]),
    ]
    const paired = await startBoth()
    await importVault(paired[0], vault)
    const dates = await datesOn(paired[0])
    if (when === 'before they part') await numberAll(paired[0])
    await house.pair(paired[0], paired[1])
    await house.settled(paired)
    await agreed(...paired)
    for (const device of paired) await house.stop(device)
    // Both use one gap, and both move Call.
    for (const [at, name] of ['Email', 'Draft'].entries()) {
      const alone = await house.start('Alone', dirs[at])
      if (when === 'each for itself') await numberAll(alone)
      await move(alone, name, 1)
      await move(alone, 'Call', at === 0 ? 0 : 4)
      await house.stop(alone)
    }
    const devices = await startBoth()
    await agreed(...devices)
    const order = await namesOn(devices[0])
    expect(await namesOn(devices[1])).toEqual(order)
    expect([0, 4]).toContain(order.indexOf('Call'))
    if (when === 'before they part')
      expect(order.filter((name) => name !== 'Call').join()).toMatch(
        /^Audit,(Email,Draft|Draft,Email),Bill$/,
      )
    for (const { text } of await liveNotes(devices[0]))
      expect(text).toMatch(/^---\nstatus: open\nupdated: 2026-03-01\norder: [\d.]+\n---\nSoon\n$/)
    expect(await datesOn(devices[1])).toEqual(dates)
    // Between the two that may have one number now.
    await move(devices[1], 'Bill', order.indexOf('Audit') + 2)
  },
)
