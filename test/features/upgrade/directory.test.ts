import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { Household, until } from '../../app/support/devices.ts'
import { quire } from '../../entry/cli/support.ts'
import { readFixture, unpack } from './fixture.ts'

const house = new Household()
afterAll(() => house.close())

test('doctor checks and exports a directory of 7101224 without converting it, and finds it sound afterwards', async () => {
  const { Desktop } = readFixture('7101224')
  const dir = unpack(Desktop, await house.newDir())
  const zip = join(await house.newDir(), 'notes.zip')
  const printed: string[] = []
  const doctor = (...args: string[]) =>
    quire(['doctor', '--data-dir', dir, ...args], { onOutput: (text) => printed.push(text) }).then(
      ({ code }) => code,
    )
  expect(await doctor('--export', zip)).toBeLessThan(2)
  expect(printed.join('\n')).toContain('The next start converts it')
  expect(printed.join('\n')).toMatch(/\d+ edits in 5 notes/)
  expect(readFileSync(zip).includes('Only on the desktop.md')).toBe(true)
  for (const [path, content] of Object.entries(Desktop.files)) {
    expect(readFileSync(join(dir, path), 'base64')).toBe(content)
  }
  const device = await house.start('Desktop', dir)
  await until('nothing is pending', async () => (await device.status()).outbox.pending === 0)
  await house.stop(device)
  expect(await doctor()).toBe(0)
})

test('the notice of a conversion stays across restarts until it is dismissed', async () => {
  const dir = unpack(readFixture('7101224').Laptop, await house.newDir())
  await house.stop(await house.start('Laptop', dir))
  const device = await house.start('Laptop', dir)
  expect((await device.status()).upgrade).toContain('Your notes were converted')
  device.dismiss('upgrade')
  expect((await device.status()).upgrade).toBeUndefined()
  await house.stop(device)
  expect((await (await house.start('Laptop', dir)).status()).upgrade).toBeUndefined()
})
