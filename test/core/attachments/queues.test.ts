/** The stored pending changes to attachments, on a failing disk and after a restart. */
import { expect, test } from 'vitest'
import { SyncFailed } from '../../../src-main/storage/disk/durable.ts'
import { fileOf, World } from './carried/world.ts'

const saves = {
  name: ({ naming }, text: string) => naming.assignAll([fileOf(`${text}.png`, text)]),
  replacement: ({ pending }, text: string) => pending.replacements.add(fileOf('a.png', text), ''),
}

async function startDevice() {
  return (await World.of(1)).devices[0]
}

test.each([
  ['name', 'sync'],
  ['name', 'syncDir'],
  ['replacement', 'sync'],
  ['replacement', 'syncDir'],
])('no %s is saved after a failed %s, until a restart', async (kind, failing) => {
  const device = await startDevice()
  const save = (text: string) => saves[kind](device.attachments, text)
  device.disk.fault = ({ verb }) => (verb === failing ? { kind: 'fail', failure: 'full' } : null)
  await expect(save('one')).rejects.toThrow(SyncFailed)
  device.disk.fault = () => null
  await expect(save('two')).rejects.toThrow(SyncFailed)
  expect(device.paths).toEqual([])
  await device.restart()
  await save('three')
  expect(device.paths).toHaveLength(1)
})

test('a save that overlaps a failed fsync is not acknowledged', async () => {
  const { disk, attachments } = await startDevice()
  let syncs = 0
  disk.fault = ({ verb, name }) =>
    verb === 'syncDir' && name === 'names' && syncs++ === 0
      ? { kind: 'fail', failure: 'broken' }
      : null
  const results = await Promise.allSettled(['a', 'b'].map((text) => saves.name(attachments, text)))
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected'])
})

test.each(['name', 'replacement'])('a %s is saved once a full disk has space', async (kind) => {
  const device = await startDevice()
  device.disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  await expect(saves[kind](device.attachments, 'one')).rejects.toMatchObject({ failure: 'full' })
  device.disk.fault = () => null
  await saves[kind](device.attachments, 'two')
  expect(device.paths).toHaveLength(1)
})

test('after a restart, names are committed in the order in which they were saved', async () => {
  const world = await World.of(1)
  const [device] = world.devices
  const paths = Array.from({ length: 11 }, (_, at) => `${at}.png`)
  for (const path of paths) await device.import(path, path)
  await device.restart()
  await world.reachGroup([device])
  expect(world.added.map(({ path }) => path)).toEqual(paths)
})

test('scheduling a file for the trash fails on a full disk, and can be retried', async () => {
  const world = await World.of(1)
  const [device] = world.devices
  const trash = () => device.attachments.pending.trash.add([fileOf('old.png', 'Old')])
  await device.import('old.png', 'Old')
  device.disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  await expect(trash()).rejects.toThrow('brought-trash.json')
  device.disk.fault = () => null
  await trash()
  await device.restart()
  await world.reachGroup([device])
  expect(world.state.files.get('old.png').state).toBe('trashed')
})
