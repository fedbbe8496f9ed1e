/** A folder that a device of another group mirrors too. */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { groupMarkMs } from '../../../src-main/features/mirror/group-marks.ts'
import { Household, until, value } from '../../app/support/devices.ts'
import { backupsOn, membersOn } from '../../app/support/operations.ts'
import { encryptFolder } from '../../support/encrypted-folder.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const dayMs = 24 * 60 * 60_000
let house: Household
let folder = ''
beforeEach(async () => {
  house = new Household()
  folder = await house.newDir()
})
afterEach(() => house.close())

const choose = async (device) => value(await device.mirror.choose(folder)).warning
const marks = () =>
  readdirSync(join(folder, '.quire-mirror')).filter((name) => name.startsWith('group-'))

test('both devices warn until one stops, and asking changes nothing', async () => {
  const [laptop, office] = await Promise.all([house.start('Laptop'), house.start('Office')])
  expect(await choose(laptop)).toBeUndefined()
  expect((await office.mirror.warningFor(folder)).text).toContain('“Laptop” also mirrors')
  expect([marks().length, office.mirror.status]).toEqual([1, null])
  expect(await choose(office)).toContain('“Laptop” also mirrors')
  await until('the warning', () => laptop.mirror.status.warning?.includes('“Office”'))
  value(await office.mirror.choose(null))
  await until('the warning to go', () => laptop.mirror.status.warning === undefined)
})

test('a folder that overlaps the mirror or the data of another collection is refused', async () => {
  const homeDir = await house.newDir()
  const home = await house.start('Home', homeDir)
  const work = await house.start('Work', undefined, { otherCollections: () => [homeDir] })
  value(await home.mirror.choose(join(folder, 'Notes')))
  for (const taken of [folder, join(folder, 'Notes'), join(folder, 'Notes', 'Work'), homeDir]) {
    const { error } = await work.mirror.choose(taken)
    expect(error.message).toContain('Another collection uses')
  }
  value(await work.mirror.choose(join(folder, 'Notes at work')))
  value(await home.mirror.choose(null))
  value(await work.mirror.choose(join(folder, 'Notes', 'Work')))
})

test('a folder above or below the mirror of an encrypted collection is refused, and the same one is asked about', async () => {
  const homeDir = await house.newDir()
  const { key } = await encryptFolder(homeDir)
  const home = await house.start('Home', homeDir, { key })
  const work = await house.start('Work', undefined, { otherCollections: () => [homeDir] })
  const diary = join(folder, 'Private', 'Diary')
  value(await home.mirror.choose(diary))
  for (const taken of [folder, join(folder, 'Private'), join(diary, 'Work', 'New')]) {
    const { error } = await work.mirror.choose(taken)
    expect(error?.message).toContain(`Another collection uses ${diary}.`)
  }
  expect((await work.mirror.warningFor(diary)).text).toContain('“Home” also mirrors')
  value(await work.mirror.choose(join(folder, 'Private', 'Diary at work')))
  value(await home.mirror.choose(null))
  value(await work.mirror.choose(folder))
})

test('a device that was erased does not count, and one that is not running does', async () => {
  const [desktop, laptop] = await house.group('Desktop', 'Laptop')
  const office = await house.start('Office')
  await choose(laptop)
  value(await membersOn(desktop).remove(laptop.id))
  await until('the removal', async () => (await laptop.group.erasing()).allowed)
  value(await laptop.group.erase('Laptop'))
  await until('the mirror to stop', () => laptop.mirror.status === null && marks().length === 0)
  expect(await choose(office)).toBeUndefined()
  await house.stop(office)
  expect(await choose(desktop)).toContain('“Office”')
})

test('pairing ends the warning, and a former group does not bring it back', async () => {
  const [laptop, desktop, office] = await Promise.all(
    ['Laptop', 'Desktop', 'Office'].map((name) => house.start(name)),
  )
  await choose(laptop)
  expect(await choose(desktop)).toBeDefined()
  await house.pair(laptop, desktop)
  expect([await choose(desktop), await choose(laptop)]).toEqual([undefined, undefined])
  value(await membersOn(laptop).remove(desktop.id))
  await until('the removal', async () => (await desktop.status()).device.role === 'removed')
  await house.pair(office, desktop)
  expect(await choose(desktop)).toBeUndefined()
  expect(await choose(office)).toContain('“Laptop”')
})

test('a restored device resumes the folder of the lost one without a warning', async () => {
  const lost = await house.start('Laptop')
  await choose(lost)
  const { path } = value(await backupsOn(lost).create(await house.newDir()))
  await house.stop(lost)
  expect(await choose(await house.start('New', undefined, { restoreFrom: path }))).toBeUndefined()
})

test('damaged marks, newer ones and those of older releases are ignored', async () => {
  const device = await house.start('Laptop')
  await choose(device)
  const mark = { version: 2, group: 'other', name: 'Office', day: '2999-01-01' }
  writeFileSync(join(folder, '.quire-mirror/group-a'), '{"version":1,"gro')
  writeFileSync(join(folder, '.quire-mirror/group-b'), JSON.stringify(mark))
  writeFileSync(join(folder, '.quire-mirror/device-c'), 'token')
  expect(await choose(device)).toBeUndefined()
})

test('a mark counts for `groupMarkMs`, and a running device renews its own', async () => {
  const device = await MirroredDesk.open()
  const today = () => device.desk.clock.wall().slice(0, 10)
  const day = today()
  const mark = `{"version":1,"group":"other","name":"Office","day":"${day}"}`
  device.files.save(`${root}/.quire-mirror/group-two`, mark)
  await device.choose(root)
  await device.jump(groupMarkMs - dayMs)
  await device.settle()
  expect(device.mirror.status.warning).toContain('“Office”')
  await device.jump(dayMs)
  await device.settle()
  expect(device.mirror.status.warning).toBeUndefined()
  expect(JSON.parse(device.files.text(`${root}/.quire-mirror/group-one`)).day).toBe(today())
})
