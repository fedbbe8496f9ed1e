/** `node` with this file runs 0.7.0, and stores the data directory that pending-files.test.ts opens. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { gzipSync } from 'node:zlib'
import { canvasText, card } from '../../support/canvases.ts'
import { HeadlessDevice, until } from '../../support/headless-device.ts'
import { releaseProgram } from '../../support/releases.ts'
import { create, get, join, send } from './observe.ts'
import { store } from './store-device.ts'

const program = await releaseProgram('39c0134')
const folder = mkdtempSync(joinPath(tmpdir(), 'quire-fixture-'))
const devices = ['Laptop', 'Desktop', 'Server', 'Tablet'].map((name, at) =>
  new HeadlessDevice(name, joinPath(folder, name), ['--peer-port', `${29_430 + at}`]).use(program),
)
const [laptop, ...others] = devices
const queued = '?queue=true&wait=0'

async function put(device: HeadlessDevice, path: string, body: string, wait = 0) {
  const route = `/v1/files/${path}?replace=true&wait=${wait}`
  const { status } = await device.call('PUT', route, undefined, { body })
  if (status > 202) throw new Error(`${path} was refused: ${status}`)
}

const filesOn = async (device: HeadlessDevice) => (await get(device, '/v1/files')).files
const membersOf = async () => (await get(laptop, '/v1/status')).members

try {
  await Promise.all(devices.map((device) => device.start()))
  for (const other of others) await join(laptop, other)
  const voters = async () => (await membersOf()).filter(({ role }) => role === 'voter')
  await until('three voters', async () => (await voters()).length === 3)
  for (const name of ['map', 'soup', 'bill', 'old']) await put(laptop, `${name}.png`, name, 60_000)
  await put(laptop, 'Plan.canvas', canvasText([card('a')]), 60_000)
  const notes = async () => (await get(laptop, '/v1/notes?dataNotes=true')).notes
  await until('the canvas to be a note', async () => (await notes()).length === 1)
  await send(laptop, 'DELETE', '/v1/files/old.png')
  await create(laptop, { body: 'Trip\n\n![](map.png) ![[soup.png]]\n' })

  // With one device that is no majority with it, the laptop shares its new names.
  const names = (await voters()).map(({ name }) => name)
  const peer = others.find(({ name }) => !names.includes(name)) ?? others[0]
  for (const other of others) if (other !== peer) await other.end('SIGTERM')
  await until('no leader', async () => (await get(laptop, '/v1/status')).cluster.leaderId === null)
  await put(laptop, 'shared.png', 'shared')
  await put(peer, 'theirs.png', 'theirs')
  const has = async (device: HeadlessDevice, name: string) =>
    (await filesOn(device)).some(({ path, here }) => path === name && here)
  await until(
    'the exchange',
    async () => (await has(laptop, 'theirs.png')) && has(peer, 'shared.png'),
  )
  await peer.end('SIGTERM')

  await put(laptop, 'new.png', 'new')
  for (const text of ['bill 2', 'bill 3']) await put(laptop, 'bill.png', text)
  await put(laptop, 'Plan.canvas', canvasText([card('a'), card('b')]))
  await send(laptop, 'PATCH', `/v1/files/map.png${queued}`, { to: 'Maps/rome.png' })
  await send(laptop, 'PATCH', `/v1/files/new.png${queued}`, { to: 'newer.png' })
  await send(laptop, 'DELETE', `/v1/files/soup.png${queued}`)
  await send(laptop, 'POST', `/v1/files/old.png/restore${queued}`)
  const shown = await filesOn(laptop)
  writeFileSync(
    joinPath(import.meta.dirname, 'pending-files.json.gz'),
    gzipSync(JSON.stringify({ ...(await store(laptop, 'SIGKILL')), shown }), { level: 9 }),
  )
} finally {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  rmSync(folder, { recursive: true, force: true })
}
