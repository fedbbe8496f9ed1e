import { cp, readFile, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { firstRowsMax } from '../../../../src-shared/notes/list-order.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { notesOn } from '../../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())
const listIn = (dataDir: string) => join(dataDir, 'notes/list.json')

/** What a window asks as soon as it is there, and whether the log was being read when the first rows came. */
function firstCallsOf(device: Device, id: string) {
  const calls = handlers(device)
  const first = calls['notes/first'](null, 'w').then((rows) => {
    return { rows, isEarly: device.whenOpen() !== null }
  })
  return Promise.all([first, calls['notes/open']({ id }, 'w'), calls['notes/list'](null, 'w')])
}

test('after a crash the cached list shows at once, and a note opens with its last saved text', async () => {
  const dataDir = await house.newDir()
  const before = await house.start('Laptop', dataDir)
  const { id } = applied(await before.notes.create({ body: 'old words' }, wait))
  await house.stop(before)
  const oldList = await readFile(listIn(dataDir))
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
  await writeFile(listIn(crashed), oldList)

  let firstCalls: ReturnType<typeof firstCallsOf> | null = null
  await house.start('Laptop', crashed, {
    early: (device) => {
      firstCalls = firstCallsOf(device, id)
    },
  })
  const [first, opened, list] = await (firstCalls as unknown as ReturnType<typeof firstCallsOf>)
  expect(first).toMatchObject({ isEarly: true, rows: [{ id, title: 'old words' }] })
  expect(first.rows[0]).not.toHaveProperty('durability')
  expect(value(opened).text).toBe('new words')
  expect(list).toMatchObject([{ id, title: 'new words' }])
})

test('without a valid cached list the start waits for the log', async () => {
  const dataDir = await house.newDir()
  const before = await house.start('Laptop', dataDir)
  const { id } = applied(await before.notes.create({ body: 'some words' }, wait))
  await house.stop(before)
  const whole = await readFile(listIn(dataDir), 'utf8')
  await writeFile(listIn(dataDir), whole.replace('some words', 'same words'))
  let isEarly = false
  const device = await house.start('Laptop', dataDir, {
    early: () => {
      isEarly = true
    },
  })
  expect(isEarly).toBe(false)
  expect(await device.notes.first()).toMatchObject([{ id, title: 'some words' }])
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

test('purged text is removed from the list file, which only its owner can read', async () => {
  const dataDir = await house.newDir()
  const device = await house.start('Laptop', dataDir)
  const { id } = applied(await device.notes.create({ body: 'a secret' }, wait))
  applied(await device.notes.create({ body: 'something else' }, wait))
  applied(await notesOn(device).purge(id, wait))
  await house.stop(device)
  const text = await readFile(listIn(dataDir), 'utf8')
  expect(text).toContain('something else')
  expect(text).not.toContain('a secret')
  expect((await stat(listIn(dataDir))).mode & 0o777).toBe(0o600)
})
