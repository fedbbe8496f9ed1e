/** Queued changes of attachments over HTTP. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { get, join, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

let folder = ''
let devices: HeadlessDevice[] = []
beforeEach(() => {
  folder = mkdtempSync(joinPath(tmpdir(), 'quire-file-changes-'))
})
afterEach(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  devices = []
  rmSync(folder, { recursive: true, force: true })
})

function start(name: string, program?: string) {
  const device = new HeadlessDevice(name, joinPath(folder, name)).use(program)
  devices.push(device)
  return device.start()
}

const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 50 })

async function filesOf(device: HeadlessDevice): Promise<string[]> {
  const { files } = await get(device, '/v1/files')
  return files.map(({ path, trashed }) => (trashed ? `${path} in Trash` : path))
}

test('queued changes outlast a kill, and reach a device of the previous release', async (context) => {
  const released = await releaseOrSkip(context, previousRelease)
  const [laptop, desktop] = await Promise.all([start('Laptop'), start('Desktop', released)])
  await join(laptop, desktop)
  await settled(laptop, desktop)
  for (const path of ['a.png', 'b.png', 'c.png'])
    await laptop.call('PUT', `/v1/files/${path}?wait=60000`, undefined, { body: path })
  await send(laptop, 'DELETE', '/v1/files/c.png')
  const note = { title: 'Trip', body: '![](a.png)' }
  const { id } = await send(laptop, 'POST', '/v1/notes?wait=60000', note)
  await desktop.end('SIGTERM')
  await until('no leader', async () => (await get(laptop, '/v1/status')).cluster.leaderId === null)

  const query = '?queue=true&wait=0'
  expect([
    await laptop.call('PATCH', `/v1/files/a.png${query}`, { to: 'd.png' }),
    await laptop.call('PATCH', `/v1/files/b.png${query}`, { to: 'a.png' }),
    await laptop.call('DELETE', `/v1/files/b.png${query}`),
    await laptop.call('POST', `/v1/files/c.png/restore${query}`),
    await laptop.call('DELETE', '/v1/files/d.png'),
    await laptop.call('DELETE', `/v1/files/b.png${query}&purge=true`),
  ]).toMatchObject([
    { status: 202, body: { path: 'd.png', updated: [], state: 'saved' } },
    { status: 409, body: { detail: expect.stringContaining('Choose another name') } },
    { status: 202, body: { trashed: true, state: 'saved' } },
    { status: 202, body: { trashed: false, state: 'saved' } },
    { status: 409 },
    { status: 409 },
  ])
  const changed = ['b.png in Trash', 'c.png', 'd.png']
  expect(await filesOf(laptop)).toEqual(changed)

  await laptop.end('SIGKILL')
  await laptop.start()
  expect(await filesOf(laptop)).toEqual(changed)
  await desktop.start()
  await soon(() => filesOf(desktop)).toEqual(changed)
  await soon(async () => (await get(desktop, `/v1/notes/${id}`)).body).toBe('![](d.png)')
})
