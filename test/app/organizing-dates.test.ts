/** Organizing in the window keeps a note's date, and never hides the date of a real edit. */
import { afterEach, expect, test } from 'vitest'
import { handlers } from '../../src-main/entry/operations/window-handlers.ts'
import { applied, Household, textOf, until, value, wait } from './support/devices.ts'
import { linksOn } from './support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const updatedAt = '2020-01-02T03:04:05.000Z'
const create = async (device, note) =>
  applied(await device.notes.create({ updatedAt, ...note }, wait)).id
const call = (device, name, request) => handlers(device)[name](request, 'window')
const summary = async (device, id) => (await device.notes.all()).find((note) => note.id === id)
const committed = (device) =>
  until('the commit', async () => (await device.status()).outbox.pending === 0)
const tagging = (id) => ({ id, tags: { add: ['trip'], remove: [] } })

test('tagging in the window keeps the date, also where it edits the property; the API and a new title do not', async () => {
  const device = await house.start('Laptop')
  const plain = await create(device, { body: 'plain' })
  const withProperty = await create(device, { body: '---\ntags: [old]\n---\ntext' })
  const single = await create(device, { body: 'single' })
  const byApi = await create(device, { body: 'by the API' })
  const titled = await create(device, { body: 'titled' })
  value(await call(device, 'notes/edit-all', { edits: [plain, withProperty].map(tagging) }))
  value(await call(device, 'notes/edit', tagging(single)))
  value(await call(device, 'notes/edit', { id: titled, title: 'A title' }))
  applied(await device.notes.edit(byApi, { tags: ['trip'] }, wait))
  await committed(device)
  expect(await textOf(device, withProperty)).toBe('---\ntags: [old, trip]\n---\ntext')
  for (const id of [plain, withProperty, single]) {
    expect(await summary(device, id)).toMatchObject({
      tags: expect.arrayContaining(['trip']),
      updatedAt,
    })
  }
  for (const id of [byApi, titled])
    expect((await summary(device, id)).updatedAt > updatedAt).toBe(true)
})

test('a note keeps its date when a rename updates its tags or links', async () => {
  const device = await house.start('Laptop')
  const target = await create(device, { title: 'Plan', body: 'steps' })
  const id = await create(device, { body: 'Notes\n\n#trip, see [[Plan]]' })
  value(await call(device, 'names/rename', { what: 'tag', from: 'trip', to: 'travel' }))
  value(await linksOn(device).rename(target, 'Route'))
  await committed(device)
  expect(await textOf(device, id)).toBe('Notes\n\n#travel, see [[Route]]')
  expect(await summary(device, id)).toMatchObject({ updatedAt })
})

test.each([
  ['without', 'text'],
  ['with', '---\ntags: [old]\n---\ntext'],
])('tagging offline, %s a property, leaves the date of an edit made meanwhile', async (_, body) => {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()]
  const laptop = await house.start('Laptop', dirs[0])
  const desktop = await house.start('Desktop', dirs[1])
  const server = await house.start('Server', dirs[2])
  await house.pair(laptop, desktop)
  await house.pair(laptop, server)
  const id = await create(laptop, { body })
  await house.settled([laptop, desktop, server])
  await house.stop(laptop)
  applied(await desktop.notes.appendText(id, 'more', wait))
  const edited = (await summary(desktop, id)).updatedAt
  await Promise.all([house.stop(desktop), house.stop(server)])
  const offline = await house.start('Laptop', dirs[0])
  value(await call(offline, 'notes/edit-all', { edits: [tagging(id)] }))
  expect(await summary(offline, id)).toMatchObject({ updatedAt })
  await house.start('Desktop', dirs[1])
  await committed(offline)
  expect(await summary(offline, id)).toMatchObject({
    tags: expect.arrayContaining(['trip']),
    updatedAt: edited,
  })
})
