import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { HostDisk } from '../../../src-main/storage/disk/disk.ts'
import { applied, Household, textOf, until, wait } from '../../app/support/devices.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

function hosted(disk: LyingDisk): LyingDisk & HostDisk {
  return Object.assign(disk, { close: async () => undefined })
}

function bytesIn(disk: LyingDisk): number {
  return [...disk.files().values()].reduce((sum, file) => sum + file.length, 0)
}

test('[scenario 33] a device starts repeatedly on a full disk, shows its notes, and resumes when there is space', async () => {
  const dir = await house.newDir()
  const disk = hosted(new LyingDisk())
  const first = await house.start('Laptop', dir, { disk })
  const { id } = applied(await first.notes.create({ body: 'before' }, wait))
  await first.close()
  disk.capacity = bytesIn(disk)
  for (let n = 0; n < 4; n++) {
    const device = await house.start('Laptop', dir, { disk })
    expect(await textOf(device, id)).toBe('before')
    await device.close()
    expect(disk.files().has('wal/reserve')).toBe(true)
  }
  const last = await house.start('Laptop', dir, { disk })
  disk.capacity = Number.POSITIVE_INFINITY
  await until('it goes on', async () => (await last.status()).trouble === null)
  applied(await last.notes.putText(id, { body: 'after', baseRev: null }, wait))
  expect(await textOf(last, id)).toBe('after')
})

test('[scenario 31] a start removes what a killed process left at the top of the directory', async () => {
  const dir = await house.newDir()
  const left = ['import-3.zip', 'api.json.tmp', 'switch.json.tmp']
  for (const name of left) writeFileSync(join(dir, name), 'half of it')
  writeFileSync(join(dir, 'import-notes.zip'), 'a file of the person')
  await house.start('Laptop', dir)
  expect(left.filter((name) => existsSync(join(dir, name)))).toEqual([])
  expect(existsSync(join(dir, 'import-notes.zip'))).toBe(true)
})
