import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, test } from 'vitest'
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
