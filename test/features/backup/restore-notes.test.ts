import { afterAll, expect, test } from 'vitest'
import { applied, Household, textOf, value, wait } from '../../app/support/devices.ts'
import { backupsOn, notesOn } from '../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

test('a note that was edited and trashed since the backup comes out of Trash with its text from the backup', async () => {
  const device = await house.start('Laptop')
  const { id } = applied(await device.notes.create({ body: 'Roof\nTiles.\n' }, wait))
  const { path } = value(await backupsOn(device).create(await house.newDir()))
  applied(await device.notes.putText(id, { body: 'Roof\nSlate.\n', baseRev: null }, wait))
  applied(await notesOn(device).trash(id, wait))
  value(await device.backup.restore(path, [id], { wait }))
  expect(await device.notes.all()).toMatchObject([{ id, trashed: false }])
  expect(await textOf(device, id)).toBe('Roof\nTiles.\n')
})
