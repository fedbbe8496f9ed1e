import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'

test('a file follows a date that is corrected after its text, and stays for a later tag', async () => {
  const house = new Household()
  onTestFinished(() => house.close())
  const device = await house.start('Laptop')
  const folder = await house.newDir()
  const path = join(folder, 'List.md')
  const note = { body: 'List\n\n- tea\n', updatedAt: '2020-01-01T00:00:00.000Z' }
  const { id } = applied(await device.notes.create(note, wait))
  const settled = () => until('the mirror', () => device.mirror.status.isUpToDate)
  value(await device.mirror.choose(folder))
  await settled()
  expect(statSync(path).mtime.toISOString()).toBe(note.updatedAt)

  const later = '2020-01-02T00:00:00.000Z'
  applied(await device.notes.edit(id, { updatedAt: later }, wait))
  await expect.poll(() => statSync(path).mtime.toISOString(), { timeout: 60_000 }).toBe(later)
  applied(await device.notes.edit(id, { tags: ['shop'] }, wait))
  await settled()
  expect([statSync(path).mtime.toISOString(), readFileSync(path, 'utf8')]).toEqual([
    later,
    note.body,
  ])
})
