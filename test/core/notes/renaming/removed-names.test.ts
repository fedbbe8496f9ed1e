import { afterAll, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { linksOn } from '../../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

test('what an offline device filed in a removed notebook or tag stays there, and other notes stay out of it', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  let one = await house.start('One', dirs[0])
  let two = await house.start('Two', dirs[1])
  await house.pair(one, two)
  await house.settled([one, two])
  const filed = { notebook: 'Work', tags: ['roof'] }
  const { id } = applied(await one.notes.create({ title: 'Old', body: 'Tiles', ...filed }, wait))
  await until('two to have it', () => linksOn(two).text(id))
  const ports = [one, two].map(({ peerAddress }) => Number(peerAddress.split(':').at(-1)))
  const restart = (at) =>
    house.start('Again', dirs[at], { listen: { host: '127.0.0.1', port: ports[at] } })
  await house.stop(two)
  // As "Remove this notebook" and "Remove this tag" do.
  value(await one.notes.editAll([{ id, notebook: null, tags: { add: [], remove: ['roof'] } }]))
  await house.stop(one)
  two = await restart(1)
  value(await two.notes.create({ title: 'Late', ...filed }, { ms: 0 }))
  value(await two.notes.appendText(id, 'and nails', { ms: 0 }))
  one = await restart(0)
  const visibleNotes = async (device) =>
    Promise.all(
      (await device.notes.all())
        .toSorted((a, b) => a.title.localeCompare(b.title))
        .map(async ({ id, notebook, tags }) => [notebook, tags, await linksOn(device).text(id)]),
    )
  for (const device of [one, two]) {
    await until('all edits', async () => (await device.status()).outbox.pending === 0)
  }
  for (const device of [one, two]) {
    await expect
      .poll(() => visibleNotes(device), { timeout: 120_000 })
      .toEqual([
        ['Work', ['roof'], ''],
        [null, [], 'Tiles\nand nails'],
      ])
  }
})
