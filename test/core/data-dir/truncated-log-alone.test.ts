import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { openDevice } from '../../../src-main/app/device/open-device.ts'
import { salvageNotes } from '../../../src-main/app/doctor/salvage.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { applied, Household, wait } from '../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('[scenario 22] a lone device with a truncated log does not continue, and its notes can be exported', async () => {
  const dataDir = await house.newDir()
  const first = await house.start('Laptop', dataDir)
  applied(await first.notes.create({ body: 'early' }, wait))
  await house.stop(first)
  const segment = join(dataDir, 'wal/0000000001-0000000000000001')
  const early = readFileSync(segment)
  const second = await house.start('Laptop', dataDir)
  applied(await second.notes.create({ body: 'late' }, wait))
  await house.stop(second)
  writeFileSync(segment, early)
  for (let n = 0; n < 2; n++) {
    const options = { dataDir, listen: { host: '127.0.0.1', port: 0 }, discovery: false }
    const rejected = await openDevice(options)
    expect(rejected.ok).toBe(false)
    if (rejected.ok) return
    expect(rejected.error.message).toContain('wal/mark knows that it once reached entry')
    expect(rejected.error.message).toContain('--export')
  }
  expect(readFileSync(segment)).toEqual(early)
  const disk = new NodeDisk(dataDir)
  const texts = (await salvageNotes(disk)).notes.map(({ body }) => body)
  await disk.close()
  expect(texts).toContain('early')
})
