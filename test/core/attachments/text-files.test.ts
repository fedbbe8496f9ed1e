import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import {
  listOpenable,
  readText,
  replaceText,
} from '../../../src-main/core/attachments/text-files.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import { errorOf, Household, until, value, wait } from '../../app/support/devices.ts'

const household = new Household()
afterEach(() => household.close())

async function put(device: Device, path: string, content: string | Buffer): Promise<string> {
  return value(await device.files.put(path, [Buffer.from(content)], wait)).info.hash
}

test('a file is read as text up to the limit, or fails with a reason', async () => {
  const device = await household.start('Laptop')
  const read = async (path: string) => readText(await device.member(), path)
  const longest = '\ufeff'.padEnd(baseLengthMax, '书')
  await put(device, 'Longest.base', longest)
  await put(device, 'Long.base', '#'.repeat(baseLengthMax + 1))
  await put(device, 'Latin.base', Buffer.from([0xe9]))
  const baseHash = await put(device, 'Old.base', '')
  expect(await read('Old.base')).toMatchObject({ kind: 'text', text: '' })
  value(await device.files.mark('Old.base', 'trashed'))
  expect(await read('Longest.base')).toMatchObject({ kind: 'text', text: longest })
  const others = await Promise.all(['Long.base', 'Latin.base', 'Old.base', 'None.base'].map(read))
  expect(others.map(({ kind }) => kind)).toEqual(['too-large', 'not-text', 'trashed', 'missing'])
  await put(device, 'Lease.PDF', '%PDF-1.4')
  await put(device, 'Notes.txt', 'Plums')
  expect(listOpenable(await device.member())).toEqual([
    'Longest.base',
    'Long.base',
    'Latin.base',
    'Lease.PDF',
  ])
  errorOf(await replaceText(await device.member(), { path: 'None.base', text: '', baseHash }))
})

test('a text is saved without a majority', async () => {
  const [laptop, ...others] = await Promise.all(
    ['Laptop', 'Desktop', 'ThinkPad'].map((name) => household.start(name)),
  )
  for (const other of others) await household.pair(laptop, other)
  await household.settled([laptop, ...others])
  const baseHash = await put(laptop, 'Books.base', 'views: []')
  for (const other of others) await household.stop(other)
  await until('no leader', async () => (await laptop.status()).cluster.leaderId === null)
  const member = await laptop.member()
  const { hash, isConflict } = value(
    await replaceText(member, { path: 'Books.base', text: 'filters: a', baseHash }),
  )
  expect(isConflict).toBe(false)
  expect(await readText(member, 'Books.base')).toEqual({ kind: 'text', hash, text: 'filters: a' })
})
