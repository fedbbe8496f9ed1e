/** Links that a rename did not rewrite, because an offline device wrote them under the old name. */
import { afterEach, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../app/support/devices.ts'
import { upload, zipOf } from '../import/exports.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const create = async (device, note) => applied(await device.notes.create(note, wait)).id
const reached = async (device, id) =>
  value(await device.links.of(id)).links.map(({ noteId }) => noteId)

test.each([
  ['a new note', (device) => create(device, { title: 'Garden' })],
  [
    'an import',
    async (device) => {
      value(await upload(device, 'a.zip', zipOf({ 'Garden.md': 'new', 'Own.md': '[[Garden]]' })))
      await until('the import to commit', async () => (await device.status()).outbox.pending === 0)
      const idOf = async (title) =>
        (await device.notes.all()).find((note) => note.title === title).id
      await reached(device, await idOf('Own'))
      expect(await device.links.text(await idOf('Own'))).toBe('[[Garden]]')
      return idOf('Garden')
    },
  ],
  [
    'a rename',
    async (device) => {
      const id = await create(device, { title: 'Draft' })
      value(await device.links.rename(id, 'Garden'))
      return id
    },
  ],
])('a link by a former name keeps its note when %s takes that name', async (_how, reuse) => {
  const device = await house.start('Laptop')
  const yard = await create(device, { title: 'Garden' })
  value(await device.links.rename(yard, 'Back yard'))
  const late = await create(device, { title: 'Late', body: '[[Garden#Beds]] [it](Garden.md)' })
  const garden = await reuse(device)
  const later = await create(device, { title: 'Later', body: '[[Garden]]' })
  expect([await reached(device, late), await reached(device, later)]).toEqual([
    [yard, yard],
    [garden],
  ])
  expect(await device.links.text(late)).toBe('[[Back yard#Beds]] [it](Back%20yard.md)')
})
