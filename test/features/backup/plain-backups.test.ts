/** [K12] Deleting the plain backups that an encrypted one replaces. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { decodeChecked, encodeChecked } from '../../../src-main/features/backup/checked-json.ts'
import { errorOf, Household, until, value } from '../../app/support/devices.ts'
import { backupsOn, membersOn, run } from '../../app/support/operations.ts'
import { cheap, filesIn, fill, passphrase } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const backUp = async (device, disk, secret?) =>
  value(await backupsOn(device).create(disk, secret)).path
const deletePlain = (device, folder) => run(device, 'backups/delete-plain', { folder })

async function laptop() {
  const device = await house.start('Laptop', undefined, cheap)
  const disk = await house.newDir()
  await fill(device)
  return { device, disk, plain: await backUp(device, disk) }
}

test('the plain backups go with their attachments, also those from before a recovery', async () => {
  const { device, disk, plain } = await laptop()
  const other = await house.start('Desk')
  await house.pair(device, other)
  await house.settled([device, other])
  await house.stop(other)
  await until('the other is missed', async () => (await device.group.recovering()).allowed)
  value(await device.group.recover('Laptop'))
  const second = await backUp(device, disk)
  const encrypted = await backUp(device, disk, passphrase)
  expect(await run(device, 'backups/plain', { folder: disk })).toHaveLength(2)
  expect(value(await deletePlain(device, disk))).toEqual({ deleted: [second, plain], kept: 0 })
  expect(
    filesIn(disk).filter((file) => /lilies|Lentil/.test(readFileSync(file, 'latin1'))),
  ).toEqual([])
  expect(device.backup.backups.status.warning).toBeNull()
  value(await backupsOn(device).verify(encrypted))
})

test('nothing is deleted without an encrypted backup that is intact now', async () => {
  const { device, disk, plain } = await laptop()
  await backUp(device, await house.newDir(), passphrase)
  expect(errorOf(await deletePlain(device, disk)).message).toContain(
    'encrypted backup in this folder first',
  )
  const encrypted = await backUp(device, disk)
  writeFileSync(filesIn(join(encrypted, 'data'))[0], 'damaged')
  expect(errorOf(await deletePlain(device, disk)).message).toContain('damaged')
  value(await backupsOn(device).verify(plain))
})

test('the backups of another device, and those that are newer than the encrypted one, stay', async () => {
  const { device, disk, plain } = await laptop()
  const other = await house.start('Desk')
  await house.pair(device, other)
  await house.settled([device, other])
  const others = await backUp(other, disk)
  await backUp(device, disk, passphrase)
  value(await backupsOn(device).setPassphrase(null))
  const newer = await backUp(device, disk)
  expect(value(await deletePlain(device, disk))).toEqual({ deleted: [plain], kept: 1 })
  for (const path of [others, newer]) value(await backupsOn(device).verify(path))
})

test('the backups of the collection that the device had before it was erased stay', async () => {
  const { device, disk, plain } = await laptop()
  const other = await house.start('Desk')
  await house.pair(device, other)
  await house.settled([device, other])
  value(await membersOn(other).remove(device.id))
  await until('it knows', async () => (await device.status()).device.role === 'removed')
  value(await device.group.erase('Laptop'))
  await backUp(device, disk, passphrase)
  expect(value(await deletePlain(device, disk))).toEqual({ deleted: [], kept: 1 })
  value(await backupsOn(device).verify(plain))
})

test.each(['missingNotes', 'missingFiles'])(
  'an encrypted backup with %s replaces no backup that may have them',
  async (count) => {
    const { device, disk, plain } = await laptop()
    const file = join(await backUp(device, disk, passphrase), 'manifest.age')
    const { cipher } = await device.backup.backups.keys.open()
    const manifest = decodeChecked(await cipher.decrypt(readFileSync(file)))
    writeFileSync(file, await cipher.encrypt(encodeChecked({ ...manifest, files: [], [count]: 1 })))
    expect(value(await deletePlain(device, disk))).toEqual({ deleted: [], kept: 1 })
    expect(existsSync(plain)).toBe(true)
  },
)
