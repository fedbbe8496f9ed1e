/** Real processes, asked over the local API only: devices that are destroyed, and devices that are removed. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  type Group,
  HeadlessDevice,
  pair,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'

let group: Group
const folder = mkdtempSync(join(tmpdir(), 'quire-returning-'))

beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop', 'NAS'])
})

afterAll(async () => {
  await group?.close()
  rmSync(folder, { recursive: true, force: true })
})

const status = async (device: HeadlessDevice): Promise<StatusBody> =>
  (await device.call<StatusBody>('GET', '/v1/status')).body
const textAt = async (device: HeadlessDevice, id: string): Promise<string> =>
  (await device.call<{ body: string }>('GET', `/v1/notes/${id}`)).body.body
const present = ({ members }: StatusBody) => members.filter(({ removed }) => !removed)

test('after two of three are destroyed the third recovers, and a returning old member brings its notes', async () => {
  const [laptop, desktop, nas] = [0, 1, 2].map((at) => group.device(at)) as [
    HeadlessDevice,
    HeadlessDevice,
    HeadlessDevice,
  ]
  const { body } = await desktop.call<{ id: string }>('POST', '/v1/notes', { body: 'one\ntwo\n' })
  const { id } = body
  await until('all have it', async () =>
    (await Promise.all([laptop, desktop, nas].map((each) => textAt(each, id)))).every(
      (text) => text === 'one\ntwo\n',
    ),
  )
  await desktop.end('SIGTERM')
  await nas.end('SIGKILL')
  rmSync(nas.dataDir, { recursive: true })
  await until('nobody leads', async () => (await status(laptop)).cluster.leaderId === null)
  const alone = await laptop.call('PUT', `/v1/notes/${id}?wait=0`, { body: 'ONE\ntwo\n' })
  expect(alone.status).toBe(202)

  const would = await laptop.call<{ allowed: boolean; confirm: string }>('GET', '/v1/recover')
  expect(would.body).toMatchObject({ allowed: true, confirm: 'Laptop' })
  const wrong = await laptop.call<{ type: string }>('POST', '/v1/recover', { confirm: 'yes' })
  expect([wrong.status, wrong.body.type]).toEqual([400, 'urn:quire:problem:malformed'])
  const done = await laptop.call<{ deviceId: string; clusterId: string; backup: string }>(
    'POST',
    '/v1/recover',
    { confirm: 'Laptop' },
  )
  expect(done.status).toBe(200)
  expect(readdirSync(done.body.backup)).toEqual(expect.arrayContaining(['wal', 'identity']))
  await until('api.json names the new id', () => laptop.deviceId === done.body.deviceId)
  await until('what waited is agreed', async () => (await textAt(laptop, id)) === 'ONE\ntwo\n')
  expect(present(await status(laptop))).toHaveLength(1)
  const again = await laptop.call('POST', '/v1/recover', { confirm: 'Laptop' })
  expect(again.status).toBe(409)

  await desktop.start()
  const offlineEdit = await desktop.call('PUT', `/v1/notes/${id}?wait=0`, { body: 'one\nTWO\n' })
  expect(offlineEdit.status).toBe(202)
  expect((await status(desktop)).cluster.leaderId).toBe(null)
  const code = await desktop.call<{ code: string; address: string }>('POST', '/v1/pairing')
  expect(code.status).toBe(201)
  const added = await laptop.call('POST', '/v1/devices', { ...code.body, notes: 'bring' })
  expect(added.status).toBe(201)
  for (const device of [laptop, desktop]) {
    await until('both edits are there', async () => (await textAt(device, id)) === 'ONE\nTWO\n')
  }
})

test('a removed device is cut off, its old directory cannot come back, and it is erased when its name is typed', async () => {
  const laptop = group.device(0)
  const lost = await new HeadlessDevice('Lost', join(folder, 'lost')).start()
  try {
    const id = await pair(laptop, lost)
    const { body } = await laptop.call<{ id: string }>('POST', '/v1/notes', { body: 'shared' })
    await until('it has the note', async () => (await textAt(lost, body.id)) === 'shared')
    const removed = await laptop.call('DELETE', `/v1/devices/${id}`)
    expect(removed.status).toBe(200)
    await until('it knows', async () => (await status(lost)).device.role === 'removed')
    await laptop.call('PUT', `/v1/notes/${body.id}`, { body: 'without it' })
    const rejected = await lost.call<{ type: string }>('POST', '/v1/notes', { body: 'no' })
    expect([rejected.status, rejected.body.type]).toEqual([410, 'urn:quire:problem:removed'])

    await lost.end('SIGKILL')
    await lost.start()
    expect((await status(lost)).device).toMatchObject({ id, role: 'removed' })
    expect(await textAt(lost, body.id)).toBe('shared')
    expect(present(await status(laptop)).map((member) => member.id)).not.toContain(id)

    expect((await lost.call('POST', '/v1/erase', { confirm: '' })).status).toBe(400)
    expect((await lost.call('POST', '/v1/erase', { confirm: 'Lost' })).status).toBe(200)
    expect((await lost.call<{ notes: [] }>('GET', '/v1/notes')).body.notes).toEqual([])
    expect((await status(lost)).device.id).not.toBe(id)
  } finally {
    await lost.end('SIGKILL')
  }
})

test('the metrics are Prometheus text', async () => {
  const text = (await group.device(0).bytes('/v1/metrics')).toString('utf8')
  expect(text).toMatch(/^# HELP quire_info /)
  expect(text).toMatch(/^quire_has_leader 1$/m)
})
