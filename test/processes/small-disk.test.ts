/** [P19] A real device whose data folder is on a small file system. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { editsReserveShareMax } from '../../src-main/storage/disk/room.ts'
import { create, get, join, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { cannotMount, clearDisk, fillDisk, mountPrivateDisk } from '../support/small-disks.ts'

const diskBytes = 32e6
const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 100 })
const sentenceOn = async (device: HeadlessDevice) => (await get(device, '/v1/status')).sentence

function put(device: HeadlessDevice, path: string, megabytes: number) {
  const body = Buffer.alloc(megabytes * 1e6, path)
  return device.call('PUT', `/v1/files/${path}?wait=60000`, undefined, { body })
}

/** Desktop has more photos than Pi has room for, and a film that is larger than Pi's disk. Then Pi joins. */
async function startPair(context: { skip(reason: string): never }, desktopProgram?: string) {
  const folder = mkdtempSync(joinPath(tmpdir(), 'quire-small-disk-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  mkdirSync(joinPath(folder, 'small'))
  const disk = await mountPrivateDisk(joinPath(folder, 'small'), diskBytes)
  if (disk === null) return context.skip(cannotMount)
  const desktop = new HeadlessDevice('Desktop', joinPath(folder, 'Desktop')).use(desktopProgram)
  const pi = new HeadlessDevice('Pi', joinPath(disk.folder, 'Pi'), [], disk.host)
  onTestFinished(async () => {
    await Promise.all([desktop.end('SIGKILL'), pi.end('SIGKILL')])
    disk.close()
  })
  await Promise.all([desktop.start(), pi.start()])
  await put(desktop, 'film.mp4', 33)
  for (const megabytes of [9, 8, 7, 6]) await put(desktop, `photo-${megabytes}.jpg`, megabytes)
  await join(desktop, pi)
  await settled(desktop, pi)
  return { desktop, pi, disk }
}

async function heldByBoth(device: HeadlessDevice): Promise<string[]> {
  const { files } = await get(device, '/v1/files')
  return files.filter(({ holders }) => holders === 2).map(({ path }) => path)
}

test('a small disk takes what fits, every device says what it lacks, and the group goes on', async (context) => {
  const { desktop, pi, disk } = await startPair(context)
  const fitting = ['photo-6.jpg', 'photo-7.jpg', 'photo-8.jpg']
  for (const device of [desktop, pi]) {
    await soon(() => heldByBoth(device)).toEqual(fitting)
    await soon(() => sentenceOn(device)).toMatch(
      /^The text of all notes is on both devices\. Pi has no room for 2 attachments\. Free up 4[01] MB on it\.$/,
    )
  }
  const { bavail, bsize } = statfsSync(disk.folder)
  expect(bavail * bsize).toBeGreaterThan(diskBytes * editsReserveShareMax)
  expect(readdirSync(joinPath(pi.dataDir, 'files/new'))).toEqual([])
  expect(JSON.stringify(await pi.call('GET', '/v1/files/film.mp4'))).toContain(
    'This device has no room for “film.mp4”. It is on Desktop.',
  )
  expect(JSON.stringify(await put(pi, 'scan.pdf', 8))).toContain('There is no space on the disk')

  // Another program fills the disk.
  fillDisk(disk.folder)
  await create(desktop, { body: 'Milk\n'.repeat(4_000) }, '?wait=0')
  await soon(() => sentenceOn(desktop)).toMatch(
    /^1 edit is saved here\. Pi can’t sync because its disk is full\. Free up 5\d MB on it\.$/,
  )
  expect(await sentenceOn(pi)).toMatch(/^The disk is full.* Pi needs 5\d MB\.$/)
  clearDisk(disk.folder)
  await settled(desktop, pi)

  for (const path of ['photo-8.jpg', 'film.mp4'])
    await send(desktop, 'DELETE', `/v1/files/${path}?purge=true`)
  await soon(() => heldByBoth(pi)).toEqual(['photo-6.jpg', 'photo-7.jpg', 'photo-9.jpg'])
  await soon(() => sentenceOn(desktop)).toBe('All notes are on both devices.')
})

test('the previous release works beside a device that reports too little room, and can remove it', async (context) => {
  const { desktop, pi } = await startPair(context, await releaseOrSkip(context, previousRelease))
  for (const device of [desktop, pi])
    await soon(() => sentenceOn(device)).toContain('Pi has no room for 2 attachments.')
  await create(pi, { body: 'Milk' }, '?wait=60000')
  await settled(desktop, pi)
  await send(desktop, 'DELETE', `/v1/devices/${pi.deviceId}`)
  await until('the removal', async () => (await get(pi, '/v1/status')).device.role === 'removed')
})
