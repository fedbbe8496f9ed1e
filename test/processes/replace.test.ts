/** Replacing an attachment under its name: offline, concurrently, in a backup, over a join, and beside a released app. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { get, join, send, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { releaseOrSkip } from '../support/releases.ts'

let folder = ''
let devices: HeadlessDevice[] = []
beforeEach(() => {
  folder = mkdtempSync(joinPath(tmpdir(), 'quire-replace-'))
})
afterEach(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  devices = []
  rmSync(folder, { recursive: true, force: true })
})

function start(name: string, program?: string, args: string[] = []) {
  const device = new HeadlessDevice(name, joinPath(folder, name), args).use(program)
  devices.push(device)
  return device.start()
}

const put = (device: HeadlessDevice, body: string, query: string) =>
  device.call('PUT', `/v1/files/plan.txt?${query}`, undefined, { body })
const replace = async (device: HeadlessDevice, body: string, waitMs = 60_000) =>
  (await put(device, body, `replace=true&wait=${waitMs}`)).status
const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')

/** "CONTENT: NAME" of every file, without dates and numbers. */
async function filesOf(device: HeadlessDevice) {
  const lines: string[] = []
  for (const { path, trashed } of (await get(device, '/v1/files')).files) {
    const content = await device.bytes(`/v1/files/${encodeURIComponent(path)}`).catch(() => '?')
    lines.push(`${content}: ${path.replace(/ [\d-]+\)(-\d+)?/, ')')}${trashed ? ' in Trash' : ''}`)
  }
  return lines.sort()
}
const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 50 })
const former = (content: string) => `${content}: plan (replaced).txt in Trash`

test('a replaced file keeps its name, a repeat changes nothing, and a trashed one comes back', async () => {
  const device = await start('Solo')
  expect([
    await replace(device, '1'),
    await replace(device, '2'),
    await replace(device, '2'),
  ]).toEqual([201, 201, 200])
  await send(device, 'DELETE', '/v1/files/plan.txt')
  expect(await replace(device, '2')).toBe(201)
  await send(device, 'DELETE', '/v1/files/plan.txt')
  expect(await replace(device, '3')).toBe(201)
  expect((await put(device, '4', 'replace=false')).body.path).toBe('plan-2.txt')
  expect((await put(device, '5', 'replace=maybe')).status).toBe(400)
  const files = [former('1'), former('2'), '3: plan.txt', '4: plan-2.txt']
  expect(await filesOf(device)).toEqual(files)

  mkdirSync(joinPath(folder, 'disk'))
  const { path } = await send(device, 'POST', '/v1/backups', { folder: joinPath(folder, 'disk') })
  const restored = await start('Restored', undefined, ['--restore', path])
  expect(await filesOf(restored)).toEqual(files)
  expect(await replace(restored, '6')).toBe(201)
})

test('two devices that replace a file while apart keep both contents', async () => {
  const [one, two] = await Promise.all([start('One'), start('Two')])
  await join(one, two)
  await settled(one, two)
  await replace(one, 'first')
  await soon(() => filesOf(two)).toEqual(['first: plan.txt'])
  await two.end('SIGTERM')
  await until('no leader', async () => (await statusOf(one)).cluster.leaderId === null)
  expect(await replace(one, 'mine', 0)).toBe(202)
  expect((await statusOf(one)).replacements).toMatchObject([
    { path: 'plan.txt', reason: expect.stringContaining('once enough devices are online') },
  ])
  await one.end('SIGKILL')
  expect(await replace(await two.start(), 'yours', 0)).toBe(202)
  await one.start()
  await soon(async () => (await filesOf(one)).filter((line) => !line.startsWith('?'))).toHaveLength(
    3,
  )
  const files = await filesOf(one)
  expect([
    [former('first'), 'mine: plan.txt', 'yours: plan (conflict).txt'],
    [former('first'), 'mine: plan (conflict).txt', 'yours: plan.txt'],
  ]).toContainEqual(files)
  await soon(() => filesOf(two)).toEqual(files)
})

test('beside 1b9a311 new contents wait, also over a restart, a backup and Recover; afterwards that release is told to update', async (context) => {
  const program = await releaseOrSkip(context, '1b9a311')
  const [old, one, late] = await Promise.all([
    start('Old', program),
    start('One'),
    start('Late', program),
  ])
  await join(one, old)
  await settled(one, old)
  await replace(one, '1')
  expect([await replace(one, '2', 0), await replace(one, '3', 0)]).toEqual([202, 202])
  await one.end('SIGKILL')
  await settled(await one.start(), old)
  expect(await filesOf(one)).toEqual(['3: plan.txt'])
  await soon(() => filesOf(old)).toEqual(['1: plan.txt'])
  const { replacements, sentence } = await statusOf(one)
  expect(replacements).toMatchObject([{ reason: expect.stringContaining('update Quire on Old') }])
  expect(sentence).toContain(replacements[0].reason)
  expect((await one.call('DELETE', '/v1/files/plan.txt')).status).toBe(409)

  mkdirSync(joinPath(folder, 'disk'))
  const { path } = await send(one, 'POST', '/v1/backups', { folder: joinPath(folder, 'disk') })
  const restored = await start('Restored', undefined, ['--restore', path])
  const saved = ['2: plan (saved).txt', '3: plan (saved).txt']
  expect(await filesOf(restored)).toEqual(['1: plan.txt', ...saved])

  await old.end('SIGTERM')
  await until('no leader', async () => (await statusOf(one)).cluster.leaderId === null)
  await send(one, 'POST', '/v1/recover', { confirm: 'One' })
  const files = [former('1'), former('2'), '3: plan.txt']
  await soon(() => filesOf(one)).toEqual(files)
  await soon(async () => (await statusOf(one)).replacements).toBeUndefined()
  const { code, address } = await send(late, 'POST', '/v1/pairing')
  const { status, body } = await one.call('POST', '/v1/devices', { code, address })
  expect([status, body.detail]).toEqual([
    409,
    expect.stringContaining('Update Quire on Late first'),
  ])
})

test('waiting contents come along into another group, and sync once its last device is updated', async (context) => {
  const program = await releaseOrSkip(context, '1b9a311')
  const [old, one, host] = await Promise.all([
    start('Old', program),
    start('One'),
    start('Host', program),
  ])
  await join(one, old)
  await settled(one, old)
  await replace(one, '1')
  expect(await replace(one, '2', 0)).toBe(202)
  await send(old, 'DELETE', `/v1/devices/${one.deviceId}`)
  await until('the removal', async () => (await statusOf(one)).device.role === 'removed')
  await join(host, one)
  await settled(host, one)
  await soon(() => filesOf(host)).toEqual(['1: plan.txt'])
  expect(await filesOf(one)).toEqual(['2: plan.txt'])
  await host.end('SIGTERM')
  await host.use().start()
  await soon(() => filesOf(host)).toEqual([former('1'), '2: plan.txt'])
})

test('former contents stay in the Trash when their device joins a group', async () => {
  const [host, joiner] = await Promise.all([start('Host'), start('Joiner')])
  for (const content of ['1', '2', '3']) await replace(joiner, content)
  await join(host, joiner)
  await soon(() => filesOf(host)).toEqual([former('1'), former('2'), '3: plan.txt'])
})
