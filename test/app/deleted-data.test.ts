/** Erase now and the copies, on real devices, through the command and the API. */
import { mkdir, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  folderTimeSlackMs,
  listCopies,
} from '../../src-main/app/device/deleted-data/kept-copies.ts'
import type { Device, DeviceOptions } from '../../src-main/app/device/open-device.ts'
import { formerGroups } from '../../src-main/core/data-dir/former-groups.ts'
import {
  confirmedCopiesMax,
  copyIdLengthMax,
} from '../../src-main/entry/operations/tables/deleted-data.ts'
import { findRunningDevice } from '../../src-main/entry/serve/api-client.ts'
import { publishChannel } from '../../src-main/entry/serve/private-channel.ts'
import { DiskFailed } from '../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { quire } from '../entry/cli/support.ts'
import { applied, errorOf, Household, textOf, until, value, wait } from './support/devices.ts'
import { notesOn, run, versionsOf } from './support/operations.ts'

const secret = 'zanzibar4711'

function household(): Household {
  const house = new Household()
  onTestFinished(() => house.close())
  return house
}

async function serve(house: Household, name: string, options: Partial<DeviceOptions> = {}) {
  const dir = options.dataDir ?? (await house.newDir())
  const device = await house.start(name, dir, options)
  onTestFinished(publishChannel(device, dir))
  const api = await until('the channel', () => findRunningDevice(dir))
  const command = (...args: string[]) => quire(['erase-deleted', '--data-dir', dir, ...args])
  const deleteCopies = (...confirm: string[]) =>
    api.call('POST /v1/deleted-data/copies/delete', {}, { confirm })
  return { device, dir, api, command, deleteCopies }
}

async function add(device: Device, body: string): Promise<string> {
  return applied(await device.notes.create({ body }, wait)).id
}

async function purge(device: Device, id: string): Promise<void> {
  applied(await notesOn(device).trash(id, wait))
  applied(await notesOn(device).purge(id, wait))
}

async function filesWithSecret(dir: string): Promise<string[]> {
  const found: string[] = []
  for (const entry of await readdir(dir, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name)
    const bytes = entry.isFile() ? await readFile(path).catch(() => null) : null
    if (bytes?.includes(secret)) found.push(relative(dir, path))
  }
  return found
}

async function put(dir: string, name: string): Promise<void> {
  await mkdir(dirname(join(dir, name)), { recursive: true })
  await writeFile(join(dir, name), secret)
}

test('after a join, the command erases a deleted note, and its copy in old/ only when that is named', async () => {
  const house = household()
  const desktop = await house.start('Desktop')
  const { device, dir, command } = await serve(house, 'Laptop')
  const diary = await add(device, `Diary\n${secret}`)
  const shopping = await add(device, 'Milk')
  await house.pair(desktop, device, true)
  await house.settled([desktop, device])
  await until('the notes have synced', async () => (await device.status()).outbox.pending === 0)
  await purge(device, diary)
  expect((await command('--check')).stderr).toMatch(/^Not erased yet: deleted text may still be/)

  const erased = await command()
  expect(erased).toMatchObject({ code: 0, stderr: expect.stringMatching(/erased.*except in the/) })
  const [[id, kind, at, bytes, path, caution], ...more] = erased.lines.map((row) => row.split('\t'))
  expect([kind, caution, more]).toEqual(['former-group', '', []])
  expect(at).toBe((await stat(join(dir, path))).mtime.toISOString())
  expect(Number(bytes)).toBeGreaterThan(0)
  const holders = await filesWithSecret(dir)
  expect(holders).not.toEqual([])
  expect(holders.filter((file) => !file.startsWith('old'))).toEqual([])

  const disk = new NodeDisk(dir)
  onTestFinished(() => disk.close())
  const groups = await formerGroups(disk)
  const deleted = await command('--delete-copy', id, '--json')
  expect(JSON.parse(deleted.stdout)).toMatchObject({ isDue: false, copies: [] })
  expect(await filesWithSecret(dir)).toEqual([])
  expect([groups.length, await formerGroups(disk)]).toEqual([1, groups])
  await house.stop(device)
  expect(await textOf(await house.start('Laptop', dir), shopping)).toBe('Milk')
})

test('the command erases older versions while Quire is stopped', async () => {
  const house = household()
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const id = await add(device, `Router\n${secret}`)
  const { rev } = applied(
    await notesOn(device).mergeText(id, { base: `Router\n${secret}`, body: 'Router' }, wait),
  )
  applied(await versionsOf(device).forget(id, rev, wait))
  await house.stop(device)
  await put(dir, 'inbox/unsaved-1.md')
  const args = ['erase-deleted', '--data-dir', dir]
  const { code, stdout } = await quire(args, { isTerminal: true })
  expect(code).toBe(0)
  expect(stdout).toMatch(/is erased from this device.*Backups.*attachment.*free space/s)
  expect(stdout).toMatch(/couldn’t save\n.*1 KB, inbox\/unsaved-\*\.md\n.*may be the only copy/)
  expect(await filesWithSecret(dir)).toEqual([join('inbox', 'unsaved-1.md')])
  expect((await quire([...args, '--check', '--delete-copy', 'x'])).code).toBe(2)
})

test('a deletion that waits for a majority is not called erased, and the absent device is named', async () => {
  const house = household()
  const { device, dir, api, command } = await serve(house, 'Laptop')
  const desktopDir = await house.newDir()
  const desktop = await house.start('Desktop', desktopDir)
  await house.pair(device, desktop)
  await house.settled([device, desktop])
  const id = await add(device, secret)
  applied(await notesOn(device).trash(id, wait))
  await house.stop(desktop)
  await until('no leader', async () => (await device.status()).cluster.leaderId === null)
  value(await notesOn(device).purge(id, { ms: 0 }))

  const left = await api.call('GET /v1/deleted-data')
  expect(left).toMatchObject({ waitingDeletions: 1, offlineDevices: ['Desktop'] })
  expect(left.outOfReach[0]?.detail).toBe('Desktop is offline, and erases after it has synced.')
  await expect(api.call('POST /v1/deleted-data/erase')).rejects.toMatchObject({
    kind: 'unavailable',
  })
  const refused = await command()
  expect(refused.code).toBe(1)
  expect(refused.stderr).toContain('Not erased yet: 1 deletion is waiting')

  await house.settled([device, await house.start('Desktop', desktopDir)])
  await until('it is erased', async () => (await command()).code === 0)
  expect(await filesWithSecret(dir)).toEqual([])
})

test('a deletion that was made just before is erased too', async () => {
  const house = household()
  const { device, dir } = await serve(house, 'Laptop')
  const desktop = await house.start('Desktop')
  await house.pair(device, desktop)
  await house.settled([device, desktop])
  const id = await add(device, secret)
  applied(await notesOn(device).trash(id, wait))
  value(await notesOn(device).purge(id, { ms: 0 }))
  value(await run(device, 'deleted-data/erase', null))
  expect(await filesWithSecret(dir)).toEqual([])
})

test('without room it says so, and erases once there is room', async () => {
  const house = household()
  const dataDir = await house.newDir()
  const disk = new NodeDisk(dataDir)
  const { device, command } = await serve(house, 'Laptop', { dataDir, disk })
  await purge(device, await add(device, secret))
  const write = disk.write.bind(disk)
  const full = vi.spyOn(disk, 'write').mockImplementation((name, at, bytes) => {
    if (name.startsWith('snap/')) return Promise.reject(new DiskFailed('full', name, 'ENOSPC'))
    return write(name, at, bytes)
  })
  const refused = await command()
  expect(refused.code).toBe(1)
  expect(refused.stderr).toContain('Not erased yet: the disk is too full')
  full.mockRestore()
  await until('it is erased', async () => (await command()).code === 0)
  expect(await filesWithSecret(dataDir)).toEqual([])
})

test('nothing is deleted unless every id is that of a copy as it is now', async () => {
  const { device, dir, deleteCopies } = await serve(household(), 'Laptop')
  await put(dir, 'set-aside/tail-1')
  await put(dir, 'outbox/0000000000.log.damaged')
  const [log, edits] = await listCopies(device.copies)
  await put(dir, 'set-aside/tail-2')
  const longest = 'a'.repeat(copyIdLengthMax)
  const most = Array(confirmedCopiesMax - 1).fill(longest)
  for (const ids of [[log.id], [edits.path], ['../wal'], ['wal'], [''], most])
    await expect(deleteCopies(edits.id, ...ids)).rejects.toMatchObject({ kind: 'to-confirm' })
  for (const ids of [[], [`${longest}a`], [edits.id, edits.id, ...most]])
    await expect(deleteCopies(...ids)).rejects.toMatchObject({ kind: 'malformed' })
  expect(await filesWithSecret(dir)).toHaveLength(3)
  expect((await deleteCopies(edits.id, edits.id)).copies).toMatchObject([
    { kind: 'damaged-log', bytes: 2 * secret.length, mayBeOnlyCopy: true },
  ])
})

test('a link in old/ is not followed', async () => {
  const house = household()
  const { device, dir, deleteCopies } = await serve(house, 'Laptop')
  const elsewhere = await house.newDir()
  await put(elsewhere, 'notes/mine.txt')
  await put(dir, 'old/17/notes/a.json')
  for (const link of ['old/18', 'old/17/wal', 'old/17/notes/derived'])
    await symlink(elsewhere, join(dir, link), 'junction')
  const { copies } = await deleteCopies(...(await listCopies(device.copies)).map(({ id }) => id))
  expect(copies).toEqual([])
  expect(await filesWithSecret(elsewhere)).toHaveLength(1)
})

test('a file that cannot be deleted is reported, and stays listed', async () => {
  const house = household()
  const dataDir = await house.newDir()
  const disk = new NodeDisk(dataDir)
  const device = await house.start('Laptop', dataDir, { disk })
  await put(dataDir, 'set-aside/tail-1')
  const copies = await listCopies(device.copies)
  const remove = disk.remove.bind(disk)
  vi.spyOn(disk, 'remove').mockImplementation((name) =>
    name.startsWith('set-aside/')
      ? Promise.reject(new DiskFailed('busy', name, 'EBUSY'))
      : remove(name),
  )
  expect(
    errorOf(await run(device, 'deleted-data/delete-copies', { confirm: [copies[0].id] })).message,
  ).toContain('tail-1: EBUSY')
  expect(await listCopies(device.copies)).toEqual(copies)
})

test('quitting stops the deletion of a copy, and the next start lists the rest', async () => {
  const house = household()
  const dataDir = await house.newDir()
  const disk = new NodeDisk(dataDir)
  const device = await house.start('Laptop', dataDir, { disk })
  await put(dataDir, 'set-aside/tail-1')
  await put(dataDir, 'set-aside/tail-2')
  const [{ id }] = await listCopies(device.copies)
  const remove = disk.remove.bind(disk)
  let stopped: Promise<void> | undefined
  vi.spyOn(disk, 'remove').mockImplementation((name) => {
    if (name.startsWith('set-aside/')) stopped ??= house.stop(device)
    return remove(name)
  })
  const deleted = await run(device, 'deleted-data/delete-copies', { confirm: [id] })
  expect(errorOf(deleted).message).toContain('Quire is closing')
  await stopped
  const restarted = await house.start('Laptop', dataDir)
  expect(await listCopies(restarted.copies)).toMatchObject([{ bytes: secret.length }])
})

test('the copy of a join stays while its notes wait for the group, also after a restart', async () => {
  const house = household()
  const dir = await house.newDir()
  const desktopDir = await house.newDir()
  const desktop = await house.start('Desktop', desktopDir)
  const joiner = await house.start('Laptop', dir)
  const id = await add(joiner, 'Diary 0')
  for (let rev = 1; rev < 40; rev++)
    applied(
      await notesOn(joiner).mergeText(id, { base: `Diary ${rev - 1}`, body: `Diary ${rev}` }, wait),
    )
  // The switch closes the old membership first, so the host is gone before the new one goes on.
  const { lifecycle } = await joiner.member()
  const close = lifecycle.close.bind(lifecycle)
  vi.spyOn(lifecycle, 'close').mockImplementation(() => house.stop(desktop).then(close))
  const { code, address } = value(await joiner.pairing.open())
  const formerId = joiner.id
  await desktop.pairing.add({ ref: null, address, code, bring: true })
  await until('the switch', () => joiner.id !== formerId)
  await house.stop(joiner)

  const { device, deleteCopies } = await serve(house, 'Laptop', { dataDir: dir })
  expect((await device.status()).outbox.pending).toBeGreaterThan(0)
  const [copy] = await listCopies(device.copies)
  expect(copy).toMatchObject({ kind: 'former-group', isInUse: true })
  await expect(deleteCopies(copy.id)).rejects.toThrow('still being taken over')

  const host = await house.start('Desktop', desktopDir)
  await until('the copy is free', async () => !(await listCopies(device.copies))[0].isInUse)
  expect((await deleteCopies(copy.id)).copies).toEqual([])
  await until('the host has the note', async () => (await textOf(host, id)) === 'Diary 39')
})

test('an unfinished switch holds a copy, and an edit from after the switch does not', async () => {
  const house = household()
  let wall: string | null = null
  const clock = { ...systemClock, wall: () => wall ?? systemClock.wall() }
  const dir = await house.newDir()
  const desktop = await house.start('Desktop')
  const device = await house.start('Laptop', dir, { clock })
  await house.pair(desktop, device)
  await house.settled([desktop, device])
  await house.stop(desktop)
  await until('no leader', async () => (await device.status()).cluster.leaderId === null)
  const [{ at }] = await listCopies(device.copies)
  const isHeldByEditAfter = async (ms: number): Promise<boolean> => {
    wall = new Date(Date.parse(at) + ms).toISOString()
    value(await device.notes.create({ body: 'Milk' }, { ms: 0 }))
    return (await listCopies(device.copies))[0].isInUse
  }
  expect(await isHeldByEditAfter(folderTimeSlackMs + 1)).toBe(false)
  await put(dir, 'switch.json')
  expect((await listCopies(device.copies))[0].isInUse).toBe(true)
  await rm(join(dir, 'switch.json'))
  expect(await isHeldByEditAfter(folderTimeSlackMs)).toBe(true)
})

test('the zip from before a repair stays until the repair is over', async () => {
  const house = household()
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  await put(dir, 'old/differing-at-7.zip')
  const { self } = await device.member()
  const repairing = vi.spyOn(self, 'failure', 'get').mockReturnValue({ kind: 'differs' })
  expect(await listCopies(device.copies)).toMatchObject([{ kind: 'before-repair', isInUse: true }])
  repairing.mockRestore()
  expect(await listCopies(device.copies)).toMatchObject([{ isInUse: false, mayBeOnlyCopy: true }])
})
