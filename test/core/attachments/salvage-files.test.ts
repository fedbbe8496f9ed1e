import { buffer } from 'node:stream/consumers'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { salvageNotes } from '../../../src-main/app/doctor/salvage.ts'
import { salvageFiles } from '../../../src-main/core/attachments/salvage-files.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { fileOf, World } from './carried/world.ts'

async function exportAttachments(disk: Disk): Promise<Record<string, string>> {
  const { notes, files } = await salvageNotes(disk)
  const { 'quire.json': _, ...zip } = unzipSync(await buffer(zipOfNotes(notes, files)))
  return Object.fromEntries(Object.entries(zip).map(([path, bytes]) => [path, strFromU8(bytes)]))
}

test('the doctor’s export has pending names, carried names and pending replacements, each once', async () => {
  const world = await World.of(1)
  const [device] = world.devices
  await device.import('shared.txt', 'Shared')
  // Until the next tick, that name is in two queues.
  await device.attachments.naming.share()
  await device.import('map.txt', 'Map')
  for (const text of ['Map 2', 'Map 3'])
    await device.attachments.replace('map.txt', [Buffer.from(text)])
  const day = world.clock.wall().slice(0, 10)
  expect(await exportAttachments(device.disk)).toEqual({
    'shared.txt': 'Shared',
    'map.txt': 'Map',
    [`map (saved ${day}).txt`]: 'Map 2',
    [`map (saved ${day})-2.txt`]: 'Map 3',
  })
})

test('a damaged or unreadable pending name does not stop the doctor’s export', async () => {
  const [device] = (await World.of(1)).devices
  for (const name of ['a', 'b', 'c']) await device.import(`${name}.txt`, name)
  device.disk.tamper('names/1', Buffer.from('rot'))
  device.disk.fault = ({ name }) =>
    name === 'names/2' ? { kind: 'fail', failure: 'broken' } : null
  expect(await exportAttachments(device.disk)).toEqual({ 'c.txt': 'c' })
  device.disk.fault = ({ name }) => (name === 'names' ? { kind: 'fail', failure: 'broken' } : null)
  expect(await exportAttachments(device.disk)).toEqual({})
})

test('a committed name that is still queued adds nothing, and one that has collided keeps its content', async () => {
  const world = await World.of(1)
  const [device] = world.devices
  device.hasLeader = true
  for (const name of ['kept', 'deleted']) await device.import(`${name}.txt`, name)
  world.purge('deleted.txt')
  world.add(fileOf('taken.txt', 'Theirs'))
  await device.import('taken.txt', 'Ours')
  expect(await salvageFiles(device.disk, world.state.files)).toMatchObject([
    { path: 'kept.txt' },
    fileOf('taken.txt', 'Theirs'),
    { path: expect.stringContaining('taken (saved '), hash: fileOf('', 'Ours').hash },
  ])
})
