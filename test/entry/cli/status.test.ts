/** What `quire status` says of the mirror, of backups and of attachments. */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { statusLines } from '../../../src-main/entry/cli/device-lines.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import { Household, until, value } from '../../app/support/devices.ts'

const house = new Household()
afterAll(() => house.close())

test('a paused mirror, skipped files and a failed backup are named', async () => {
  const status = await (await house.start('NAS')).status()
  const usual = statusLines(status).length
  const linesFor = (change: Partial<MirrorStatus>) => {
    const mirror = { folder: '/notes', isUpToDate: false, error: null, skipped: [], ...change }
    return statusLines({ ...status, mirror }).slice(usual)
  }
  expect(linesFor({ isUpToDate: true })).toEqual(['The mirror in /notes is up to date.'])
  expect(linesFor({ error: 'Too many files.', unconfirmed: 2000 })).toEqual([
    'The mirror in /notes is paused. Too many files.',
    'To import them, open Settings → Mirror.',
  ])
  expect(linesFor({ skipped: [{ path: 'a\u001b.md', reason: 'It is a link.' }] })).toEqual([
    'The mirror in /notes skipped some files.',
    'Skipped a�.md: It is a link.',
  ])
  const backup = status.backup && { ...status.backup, error: 'The disk is full.' }
  expect(statusLines({ ...status, backup }).slice(usual)).toEqual([
    'The last backup failed: The disk is full.',
  ])
})

test('without a leader, absent devices are offline and pending notes are counted', async () => {
  const status = await (await house.start('Laptop')).status()
  const self = { ...status.members[0], id: '1', isLeader: false, holds: 5, lastSeen: null }
  const members = [
    self,
    { ...self, id: '2', name: 'Travel', isSelf: false, isSharing: true },
    { ...self, id: '3', name: 'Desk', isSelf: false, online: null },
  ]
  expect(statusLines({ ...status, members, notes: { total: 7 } }).slice(1, 4)).toEqual([
    'Laptop (1): online, voter, this device, 7 notes',
    'Travel (2): online, voter, sharing edits',
    'Desk (3): offline, voter, 5 notes',
  ])
})

test('the changes that wait for a majority are listed', async () => {
  const status = await (await house.start('Pi')).status()
  const changes = [{ detail: 'Delete “Plan” permanently' }]
  const waitingChanges = [{ id: '1', count: 1, detail: '', changes }]
  expect(statusLines({ ...status, waitingChanges })).toContain(
    'Waits for a majority: Delete “Plan” permanently',
  )
})

test('a device that is alone says how many attachments have not arrived, until they do', async () => {
  const deskDir = await house.newDir()
  const laptopDir = await house.newDir()
  const desk = await house.start('Desk', deskDir)
  const files = { 'lease.txt': 'The rent', 'lease copy.txt': 'The rent', 'menu.txt': 'Soup' }
  for (const [name, text] of Object.entries(files))
    value(await desk.files.put(name, [Buffer.from(text)], { ms: 10_000 }))
  const joining = await house.start('Laptop', laptopDir)
  await house.pair(desk, joining)
  const isWhole = async (device) =>
    (await device.status()).sentence === 'All notes are on both devices.'
  await until('the files have arrived', () => isWhole(joining))
  await Promise.all([house.stop(desk), house.stop(joining)])
  await rm(join(laptopDir, 'files'), { recursive: true })

  const laptop = await house.start('Laptop', laptopDir)
  expect(statusLines(await laptop.status())).toContain('Not on this device yet: 2 attachments')
  await house.start('Desk', deskDir)
  await until('the files have arrived again', () => isWhole(laptop))
  expect(await laptop.status()).not.toHaveProperty('missingFiles')
})
