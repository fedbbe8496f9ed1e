/** [K3] A backup never goes to the local disk in place of one that is unplugged. */
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { publishChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { errorOf, Household, until, value } from '../../app/support/devices.ts'
import { backupsOn, run } from '../../app/support/operations.ts'
import { quire } from '../../entry/cli/support.ts'

/** A device that has backed up to a disk. Unplugging it may leave its empty mount point. */
async function backedUp() {
  const house = new Household()
  onTestFinished(() => house.close())
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  onTestFinished(publishChannel(device, dir))
  await until('the channel', () => findRunningDevice(dir))
  const folder = join(await house.newDir(), 'usb')
  const { path } = value(await run(device, 'backups/create', { folder }))
  const unplug = (hasMountPoint: boolean): void => {
    renameSync(folder, `${folder}-away`)
    if (hasMountPoint) mkdirSync(folder)
  }
  const command = (...args: string[]) => quire([...args, '--data-dir', dir])
  return { house, dir, device, folder, set: dirname(path), unplug, command }
}

const missing = { kind: 'to-confirm', message: expect.stringContaining('Is its disk connected?') }

test.each([
  ['backups/create', true],
  ['backups/create', false],
  ['backups/schedule', true],
  ['backups/schedule', false],
])(
  'the window’s %s is refused until new backups are started; mount point: %s',
  async (name, has) => {
    const { device, folder, set, unplug } = await backedUp()
    unplug(has)
    expect(errorOf(await run(device, name, { folder: `${folder}/` }))).toMatchObject(missing)
    expect(has ? readdirSync(folder) : existsSync(folder)).toEqual(has ? [] : false)
    value(await run(device, name, { folder, startNew: true }))
    await until('the backup', async () => (await backupsOn(device).list(set)).length === 1)
  },
)

test('the daily backup is refused and names its folder, also after a restart', async () => {
  const { house, dir, device, folder, unplug } = await backedUp()
  value(await backupsOn(device).schedule(folder))
  await until('the daily backup', async () => (await backupsOn(device).list(folder)).length === 2)
  await until('its end', () => !device.backup.backups.status.isRunning)
  await house.stop(device)
  unplug(true)
  const twoDaysLater = () => new Date(Date.now() + 2 * 86_400_000).toISOString()
  const after = (ms, call) => systemClock.after(ms === 60_000 ? 10 : ms, call)
  const late = await house.start('Laptop', dir, {
    clock: { ...systemClock, wall: twoDaysLater, after },
  })
  await until('the refusal', () => late.backup.backups.status.missingIn === folder)
  await house.stop(late)
  expect(readdirSync(folder)).toEqual([])
  const again = await house.start('Laptop', dir)
  await until('the status', () => again.backup.backups.status.missingIn === folder)
  value(await run(again, 'backups/create', { folder, startNew: true }))
  expect(again.backup.backups.status).toMatchObject({ error: null, isOverdue: false })
  expect(again.backup.backups.status.missingIn).toBeUndefined()
})

test('a script is refused if the folder that it names is gone too, or if it names none', async () => {
  const { device, folder, set, unplug, command } = await backedUp()
  unplug(false)
  expect(errorOf(await backupsOn(device).create(folder))).toMatchObject(missing)
  expect(errorOf(await run(device, 'PUT /v1/backups/schedule', { folder }))).toMatchObject(missing)
  expect(await command('backup', folder)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/Is its disk connected\?.*--start-new/s),
  })
  expect(existsSync(folder)).toBe(false)
  expect(await command('backup', folder, '--start-new')).toMatchObject({ code: 0 })
  rmSync(set, { recursive: true })
  expect(await command('backup')).toMatchObject({ code: 1 })
  expect(readdirSync(folder)).toEqual([])
  expect(await command('backup', folder)).toMatchObject({ code: 0 })
})

test('a folder that this device has never used is made', async () => {
  const { device, folder } = await backedUp()
  value(await backupsOn(device).create(`${folder}-2/by/script`))
  value(await run(device, 'backups/create', { folder: `${folder}-3/by/window` }))
})

test.each(['the folder', 'the set', 'a parent'])(
  'a file in place of %s is named',
  async (place) => {
    const { device, folder, set } = await backedUp()
    const file = place === 'the set' ? set : folder
    rmSync(file, { recursive: true })
    writeFileSync(file, 'Milk')
    const given = place === 'a parent' ? join(folder, 'notes') : folder
    for (const startNew of [false, true]) {
      expect(
        errorOf(await run(device, 'backups/create', { folder: given, startNew })),
      ).toMatchObject({
        kind: 'not-now',
        message: `${file} is a file, not a folder of backups.`,
      })
    }
  },
)

test('restoring from a folder without backups, or from a file, says so', async () => {
  const { house, command } = await backedUp()
  const folder = await house.newDir()
  const file = join(folder, 'list.txt')
  writeFileSync(file, 'Milk')
  for (const [path, text] of [
    [folder, `There are no Quire backups in ${folder}.`],
    [file, `${file} is a file, not a folder of backups.`],
  ]) {
    const intoNew = await quire(['restore', path, '--data-dir', join(await house.newDir(), 'new')])
    for (const result of [intoNew, await command('restore', path, '--list')])
      expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining(text) })
  }
})
