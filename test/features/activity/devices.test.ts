/** The activity log of real devices, through the API and the command line. */
import { appendFile, mkdir, readdir, readFile, rename, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { startServer } from '../../../src-main/entry/serve/server.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { membersOn, notesOn, run, versionsOf } from '../../app/support/operations.ts'
import { quire } from '../../entry/cli/support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const eventsOn = async (device: Device) =>
  (await run(device, 'GET /v1/activity', { limit: 1_000 })).events
const sentencesOn = async (device: Device) => (await eventsOn(device)).map((each) => each.sentence)
const shows = (device: Device, sentence: string) =>
  until(sentence, async () => (await sentencesOn(device)).includes(sentence))
const create = async (device: Device, body: string) =>
  applied(await device.notes.create({ body }, wait)).id
const stored = (dir: string) => readFile(join(dir, 'activity/events.log'), 'utf8')

async function pair() {
  const deskDir = await house.newDir()
  const lapDir = await house.newDir()
  const desktop = await house.start('Desktop', deskDir)
  const laptop = await house.start('Laptop', lapDir)
  await house.pair(desktop, laptop)
  await house.settled([desktop, laptop])
  return { desktop, laptop, deskDir, lapDir }
}

test('the rename of an attachment counts once', async () => {
  const { desktop, laptop } = await pair()
  value(await desktop.files.put('scan.txt', [Buffer.from('The rent')], wait))
  await shows(laptop, 'Desktop added, renamed or replaced 1 attachment')
  value(await run(laptop, 'files/rename', { path: 'scan.txt', to: 'lease.txt' }, wait))
  await shows(desktop, 'Laptop added, renamed or replaced 1 attachment')
})

test('arrivals are listed with their present titles, and a restart repeats nothing', async () => {
  const { desktop, laptop, deskDir } = await pair()
  await until('Laptop is there', async () => (await eventsOn(desktop))[0]?.kind === 'online')
  await shows(laptop, 'This device joined a group')
  await create(desktop, 'Mine')
  const plums = await create(laptop, 'Canary plums\ncanary')
  await shows(desktop, '“Canary plums” arrived from Laptop')
  const milk = await create(laptop, 'Milk')
  applied(await laptop.notes.putText(milk, { body: 'Oat milk', baseRev: null }, wait))
  value(await versionsOf(laptop).forget(milk, 2, wait))
  value(await notesOn(laptop).trash(plums, wait))
  value(await notesOn(laptop).purge(plums, wait))
  await shows(desktop, 'Laptop permanently deleted 1 note')
  await house.stop(laptop)
  await until('Laptop is gone', async () => (await eventsOn(desktop))[0]?.kind === 'offline')
  const events = await eventsOn(desktop)
  expect(events.map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^Laptop went offline/),
    'Laptop permanently deleted 1 note',
    'Laptop moved 1 note to Trash',
    'Laptop deleted older versions of “Oat milk”',
    '2 notes arrived from Laptop',
    expect.stringMatching(/^Laptop came online/),
    'Laptop was added to the group',
  ])
  expect(events[4].notes).toEqual([
    { id: plums, title: null },
    { id: milk, title: 'Oat milk' },
  ])
  await house.stop(desktop)
  expect(await stored(deskDir)).not.toMatch(/canary|milk|laptop/i)

  const cli = (...args: string[]) => quire([...args, '--data-dir', deskDir])
  expect(JSON.parse((await cli('activity', '--json')).stdout)).toEqual(events)
  expect((await cli('activity', '--limit', '1')).lines).toEqual([
    `${events[0].at}\toffline\t${events[0].sentence}`,
  ])
  expect((await cli('activity', '--notes')).lines).toContain(`\t${milk}\tOat milk`)
  expect((await cli('activity', '--limit', 'x')).code).toBe(2)
  expect((await cli('doctor')).text).not.toContain('activity')

  await appendFile(join(deskDir, 'activity/events.log'), '0badf00d {"version":1,"id"')
  const checked = await cli('doctor')
  expect([checked.code, checked.text]).toEqual([
    0,
    expect.stringContaining('missing from Activity'),
  ])
  expect(await eventsOn(await house.start('Desktop', deskDir))).toEqual(events)
})

test('edits made apart are reported as a merge and as a conflict', async () => {
  const [desktop] = await house.group('Desktop', 'NAS')
  const dir = await house.newDir()
  const before = await house.start('Laptop', dir)
  await house.pair(desktop, before)
  const trip = await create(desktop, 'Trip\n\ntent\n\nmap\n')
  const plan = await create(desktop, 'Plan\n\nWe leave on Monday.\n')
  await until('the notes are there', () => textOf(before, plan))
  await house.stop(before)
  const put = (device: Device, id: string, body: string, how = { ms: 0 }) =>
    device.notes.putText(id, { body, baseRev: null }, how).then(value)
  const apart = await house.start('Laptop', dir, { isOffline: true })
  await put(apart, trip, 'Trip\n\ntent and pegs\n\nmap\n')
  await put(apart, plan, 'Plan\n\nWe leave on Friday.\n')
  await house.stop(apart)
  await put(desktop, trip, 'Trip\n\ntent\n\nmap and compass\n', wait)
  await put(desktop, plan, 'Plan\n\nWe leave on Sunday.\n', wait)
  const laptop = await house.start('Laptop', dir)
  await shows(laptop, 'Merged your edits with Desktop’s in 2 notes')
  for (const device of [laptop, desktop])
    await shows(device, 'Kept both versions of conflicting edits in “Plan”')
  expect((await sentencesOn(desktop)).join()).not.toContain('Merged')
})

test('edits that arrive directly from a device have their own sentence', async () => {
  const { desktop, laptop } = await pair()
  const trip = await create(desktop, 'Trip')
  const plan = await create(desktop, 'Plan')
  const { events } = (await desktop.member()).options
  events.arrivedDirectly(laptop.id, [trip])
  expect(await sentencesOn(desktop)).toContain('Edits to “Trip” arrived directly from Laptop')
  events.arrivedDirectly(laptop.id, [trip, plan])
  expect(await sentencesOn(desktop)).toContain('Edits to 2 notes arrived directly from Laptop')
})

test('a fourth device is reported as a voter only when it becomes one', async () => {
  const [desktop, nas, laptop, pi] = await house.group('Desktop', 'NAS', 'Laptop', 'Pi')
  const third = 'Laptop became a voting device'
  await shows(desktop, third)
  for (const device of [desktop, nas, laptop]) {
    const votes = (await sentencesOn(device)).filter((sentence) => sentence.includes('voting'))
    expect(votes.filter((sentence) => sentence !== third)).toEqual([])
  }
  value(await run(desktop, 'devices/vote', { id: pi.id }))
  await shows(desktop, 'Pi became a voting device')
  await until('another gives up its vote', async () =>
    (await eventsOn(desktop)).some(({ kind }) => kind === 'non-voter'),
  )
})

test('a removal shows on both devices, and erasing the removed one erases its log', async () => {
  const { desktop, laptop, lapDir } = await pair()
  value(await membersOn(desktop).remove(laptop.id))
  for (const device of [desktop, laptop]) await shows(device, 'Laptop was removed from the group')
  await until('the log is on disk', () => stored(lapDir).catch(() => null))
  value(await laptop.group.erase('Laptop'))
  expect(await eventsOn(laptop)).toEqual([])
  await house.stop(laptop)
  expect(await readdir(join(lapDir, 'activity'))).toEqual([])
})

class FullDisk extends NodeDisk {
  isFull = false

  override write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    if (!this.isFull) return super.write(name, at, bytes)
    return Promise.reject(new DiskFailed('full', name, 'no space for Canary.md'))
  }
}

test('backups and failures are stored as kinds, without the words of their errors', async () => {
  const dir = await house.newDir()
  const outside = await house.newDir()
  const disk = new FullDisk(dir)
  const device = await house.start('Laptop', dir, { disk, workFactor: 2 })
  const id = await create(device, 'Canary\ncanary')
  const { path } = await device.backup.backups.create(join(outside, 'canary-backups'))
  value(await notesOn(device).trash(id, wait))
  value(await device.backup.restore(path, [id], { wait }))
  await shows(device, 'Restored “Canary” from a backup')

  const folder = join(outside, 'canary-mirror')
  await mkdir(folder)
  await symlink(dir, join(folder, 'Canary link.md'))
  value(await device.mirror.choose(folder))
  await shows(device, 'The mirror skipped some files')
  await until('the note is mirrored', async () => (await readdir(folder)).includes('Canary.md'))
  await rename(folder, `${folder}-away`)
  await shows(device, 'The mirror paused: its folder wasn’t available')
  await rename(`${folder}-away`, folder)
  await shows(device, 'The mirror resumed')
  value(await device.mirror.choose(null))

  disk.isFull = true
  await device.notes.create({ body: 'Canary again' }, wait)
  await shows(device, 'This device stopped saving: the disk was full')
  disk.isFull = false
  await shows(device, 'This device works normally again')

  const { backups } = device.backup
  await backups.setPassphrase('a long canary passphrase')
  await device.copies.disk.remove('backup-keys/keys.json')
  await expect(backups.create(join(outside, 'canary-backups'))).rejects.toThrow()
  expect(await sentencesOn(device)).toEqual(
    expect.arrayContaining([
      'Made and verified a backup',
      'A backup failed: the encryption key was missing or locked',
    ]),
  )
  await house.stop(device)
  expect(await stored(dir)).toContain('"kind":"trouble"')
  expect(await stored(dir)).not.toMatch(/canary/i)

  const restored = await house.start('New', undefined, { restoreFrom: path })
  expect(await sentencesOn(restored)).toEqual(['This device was restored from a backup'])
})

test('the route checks its limit', async () => {
  const device = await house.start('Laptop')
  const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
  const server = await startServer({ ...options, beforeResponse: () => undefined })
  const get = (query: string) =>
    fetch(`${server.url}/v1/activity${query}`, { headers: { authorization: 'Bearer secret' } })
  try {
    expect(await (await get('?limit=1000')).json()).toEqual({ events: [], total: 0 })
    for (const limit of ['0', '1001', 'x']) expect((await get(`?limit=${limit}`)).status).toBe(400)
  } finally {
    await server.close()
  }
})
