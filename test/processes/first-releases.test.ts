/** Today's program beside the first two releases. */
import { cpSync } from 'node:fs'
import { join as joinPath } from 'node:path'
import { expect, test } from 'vitest'
import { readFixture } from '../features/upgrade/fixture.ts'
import {
  create,
  edit,
  get,
  join,
  observe,
  send,
  settled,
  versionsOf,
} from '../features/upgrade/observe.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { releaseOrSkip } from '../support/releases.ts'
import { byTitle, devicesPerTest, statusOf } from './upgrade-devices.ts'

const { devices, pathOf, start } = devicesPerTest()

test('a directory that 7101224 is running on is not converted, and that release opens the archived files', async (context) => {
  const program = await releaseOrSkip(context, '7101224')
  const old = await start('Old', { program })
  await expect(new HeadlessDevice('Old', old.dataDir).start()).rejects.toThrow('in use')
  await create(old, { body: 'still here' })
  const notes = await observe(old)
  await old.end('SIGKILL')
  await settled(await old.use().start())
  expect(await observe(old)).toEqual(notes)
  cpSync(joinPath(old.dataDir, 'old/before-upgrade'), pathOf('Back'), { recursive: true })
  const back = await start('Back', { program })
  await settled(back)
  expect((await observe(back)).map(({ text }) => text)).toEqual(['still here'])
})

test('pairing with 7101224 is rejected in every role, names the device to update, and changes no group', async (context) => {
  const program = await releaseOrSkip(context, '7101224')
  const [old, current] = await Promise.all([start('Old', { program }), start('Current')])
  await Promise.all(devices.map((device) => create(device, { body: device.name })))
  const groupOf = async (device: HeadlessDevice) => {
    const { cluster, members, trouble } = await statusOf(device)
    return { id: cluster.id, members: members.map(({ id }) => id), trouble }
  }
  const before = await Promise.all(devices.map(groupOf))
  for (const [typing, showing, route] of [
    [current, old, '/v1/pairing'],
    [old, current, '/v1/pairing'],
    [old, current, '/v1/pairing/host'],
  ] as const) {
    const { code, address } = await send(showing, 'POST', route)
    const { status, body } = await typing.call('POST', '/v1/devices', {
      code,
      address,
      notes: 'bring',
    })
    expect([status, body.detail]).toEqual([
      409,
      expect.stringContaining('Update Quire on Old first'),
    ])
    if (showing === current) {
      expect(await get(current, '/v1/pairing')).toMatchObject({
        state: 'waiting',
        detail: body.detail,
      })
    }
    await send(showing, 'DELETE', '/v1/pairing')
  }
  expect(await Promise.all(devices.map(groupOf))).toEqual(before)
  for (const device of devices) {
    expect((await device.call('POST', '/v1/notes?wait=60000', { body: 'after' })).status).toBe(201)
  }
})

test('a device that joins brings every version with its time and device name, also through 64d3656', async (context) => {
  const { Solo } = readFixture('64d3656')
  const program = await releaseOrSkip(context, '64d3656')
  const [solo, host] = await Promise.all([
    start('Solo', { stored: Solo }),
    start('Host', { program }),
  ])
  const emptied = await create(solo, { body: 'All of this was deleted later.' })
  await edit(solo, emptied, () => '')
  const notes = await observe(solo)
  await join(host, solo)
  await settled(host, solo)
  expect(await observe(solo)).toEqual(notes)
  // That release stores the names of the authors, and does not show them.
  const unnamed = (all) =>
    all.map((note) => ({ ...note, versions: note.versions.map(({ at, body }) => ({ at, body })) }))
  expect(unnamed(await observe(host))).toEqual(unnamed(notes))
  await host.end('SIGTERM')
  await host.use().start()
  await settled(host, solo)
  expect(await observe(host)).toEqual(notes)
  const { id } = byTitle(notes, 'Diary one')
  await edit(solo, id, (text) => `${text}more`)
  expect((await versionsOf(solo, id)).slice(-3).map(({ device }) => device)).toEqual([
    'Tablet',
    'Solo',
    'Solo',
  ])
})
