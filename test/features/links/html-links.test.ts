import { afterAll, expect, test } from 'vitest'
import { applied, Household, value, wait } from '../../app/support/devices.ts'
import { linksOn } from '../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

test('an HTML link to a note follows a rename and a move, and others stay', async () => {
  const device = await house.start('Laptop')
  const create = async (note) => applied(await device.notes.create(note, wait)).id
  const plan = await create({ title: 'Plan', notebook: 'Work' })
  const text = (path: string) =>
    `<a href="${path}#Goals">a</a> <a href='${path}'>b</a>\n\n<p><a href=${path}>c</a></p>\n\n` +
    '<a href="https://example.org/Plan.md">d</a> <a href="Plan.html">e</a> `<a href="Plan.md">`\n'
  const id = await create({ title: 'Index', notebook: 'Work', body: text('Plan.md') })
  value(await linksOn(device).rename(plan, "Ann's R&D"))
  expect(await linksOn(device).text(id)).toBe(text('Ann%27s%20R%26D.md'))
  value(await device.notes.edit(id, { notebook: 'Home' }, wait))
  await expect.poll(() => linksOn(device).text(id)).toBe(text('../Work/Ann%27s%20R%26D.md'))
  expect(value(await linksOn(device).of(plan)).backlinks).toMatchObject([{ id }])
})
