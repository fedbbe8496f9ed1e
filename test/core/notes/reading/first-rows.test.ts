import { cp, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { firstRowsMax } from '../../../../src-shared/notes/list-order.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { notesOn } from '../../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

/** What a window asks as soon as it is there, and whether the device was still starting then. */
function firstCallsOf(device: Device, id: string) {
  const calls = handlers(device)
  return Promise.all([
    device.whenOpen() !== null,
    calls['notes/first'](null, 'w'),
    calls['notes/open']({ id }, 'w'),
    calls['notes/list'](null, 'w'),
  ])
}

test('after a crash a window opens during the start, and gets the last saved rows and text', async () => {
  const dataDir = await house.newDir()
  const before = await house.start('Laptop', dataDir)
  const { id } = applied(await before.notes.create({ body: 'old words' }, wait))
  await house.stop(before)
  const again = await house.start('Laptop', dataDir)
  value(await again.notes.putText(id, { body: 'new words', baseRev: null }, { ms: 0 }))
  const crashed = await house.newDir()
  // A file may be renamed while it is copied; then all are copied once more.
  const copied = () =>
    cp(dataDir, crashed, { recursive: true }).then(
      () => true,
      () => false,
    )
  await until('a copy of what a crash leaves', copied)

  let firstCalls: ReturnType<typeof firstCallsOf> | null = null
  await house.start('Laptop', crashed, {
    early: (device) => {
      firstCalls = firstCallsOf(device, id)
    },
  })
  const [isEarly, first, opened, list] = await (firstCalls as unknown as ReturnType<
    typeof firstCallsOf
  >)
  expect(isEarly).toBe(true)
  expect(first).toMatchObject([{ id, title: 'new words' }])
  expect(first[0]).not.toHaveProperty('durability')
  expect(value(opened).text).toBe('new words')
  expect(list).toMatchObject([{ id, title: 'new words' }])
})

test('the first start in a directory opens no window early', async () => {
  let isEarly = false
  const device = await house.start('Laptop', await house.newDir(), {
    early: () => {
      isEarly = true
    },
  })
  expect(isEarly).toBe(false)
  expect(await device.notes.first()).toEqual([])
})

test('the first rows are those that the list shows at its top', async () => {
  const device = await house.start('Laptop')
  const create = async (title: string, pinned = false) =>
    value(await device.notes.create({ title, pinned }, { ms: 0 })).id
  await create('pinned', true)
  await notesOn(device).trash(await create('away'), { ms: 0 })
  for (let n = 0; n < firstRowsMax; n++) await create(`note ${n}`)
  const titles = (await device.notes.first()).map(({ title }) => title)
  const newest = (await device.notes.all()).filter(({ pinned, trashed }) => !pinned && !trashed)
  expect(titles).toEqual(['pinned', ...newest.map(({ title }) => title).slice(0, -1)])
})

test('a start removes the list file of an earlier release, and the first rows have no purged note', async () => {
  const dataDir = await house.newDir()
  const before = await house.start('Laptop', dataDir)
  const { id } = applied(await before.notes.create({ body: 'a secret' }, wait))
  applied(await before.notes.create({ body: 'something else' }, wait))
  applied(await notesOn(before).purge(id, wait))
  await house.stop(before)
  for (const name of ['list.json', 'list.json.tmp'])
    await writeFile(join(dataDir, 'notes', name), 'quire-list 2 00000000\n[{"title":"a secret"}]\n')
  const device = await house.start('Laptop', dataDir)
  const names = await readdir(join(dataDir, 'notes'))
  expect(names.filter((name) => name.startsWith('list'))).toEqual([])
  expect(await device.notes.first()).toMatchObject([{ title: 'something else' }])
})
