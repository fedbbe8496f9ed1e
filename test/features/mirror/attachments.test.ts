import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { Household, until, value, wait } from '../../app/support/devices.ts'

const house = new Household()
afterAll(() => house.close())

test('an attachment that is replaced in Quire gets its new bytes in the folder', async () => {
  const device = await house.start('Laptop')
  const folder = await house.newDir()
  const mirrored = (text: string) =>
    until(`the folder has ${text}`, async () => {
      return (await readFile(join(folder, 'prices.csv'), 'utf8').catch(() => null)) === text
    })
  value(await device.files.put('prices.csv', [toUtf8('pear,30')], wait))
  value(await device.mirror.choose(folder))
  await mirrored('pear,30')
  value(await device.files.put('prices.csv', [toUtf8('pear,35')], wait, true))
  await mirrored('pear,35')
})

test('a replacement that waits for the other device is not a skipped file', async () => {
  const laptop = await house.start('Laptop')
  const desktop = await house.start('Desktop')
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const folder = await house.newDir()
  const read = (name: string) => readFile(join(folder, name), 'utf8').catch(() => null)
  for (const name of ['a.csv', 'b.csv']) value(await laptop.files.put(name, [toUtf8(name)], wait))
  value(await laptop.mirror.choose(folder))
  await until('the folder has both', async () => (await read('a.csv')) && read('b.csv'))
  await house.stop(desktop)
  value(await laptop.files.put('a.csv', [toUtf8('in Quire')], { ms: 0 }, true))
  await writeFile(join(folder, 'b.csv'), 'in the folder')
  await until('the folder has the new bytes', async () => (await read('a.csv')) === 'in Quire')
  await until('both wait', async () => (await laptop.status()).replacements?.length === 2)
  await until('the mirror is up to date', () => laptop.mirror.status.isUpToDate)
  expect(laptop.mirror.status.skipped).toEqual([])
})
