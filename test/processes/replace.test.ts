/** Replacing an attachment under its name: offline, concurrently, in a backup, over a join, and after an update. */
import { mkdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { get, join, send, settled } from '../features/upgrade/observe.ts'
import { readStory } from '../features/upgrade/stories/story.ts'
import { type HeadlessDevice, until } from '../support/headless-device.ts'
import { hasNoLeader } from '../support/meetings.ts'
import { devicesPerTest, statusOf } from './upgrade-devices.ts'

const { pathOf, start, resume } = devicesPerTest()

const put = (device: HeadlessDevice, body: string, query: string) =>
  device.call('PUT', `/v1/files/plan.txt?${query}`, undefined, { body })
const replace = async (device: HeadlessDevice, body: string, waitMs = 60_000) =>
  (await put(device, body, `replace=true&wait=${waitMs}`)).status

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

  mkdirSync(pathOf('disk'))
  const { path } = await send(device, 'POST', '/v1/backups', { folder: pathOf('disk') })
  const restored = await start('Restored', { args: ['--restore', path] })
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

test('without a majority new contents wait, also over a restart, a backup and Recover', async () => {
  const [one, two] = await Promise.all([start('One'), start('Two')])
  await join(one, two)
  await settled(one, two)
  await replace(one, '1')
  await two.end('SIGTERM')
  await hasNoLeader(one)
  expect([await replace(one, '2', 0), await replace(one, '3', 0)]).toEqual([202, 202])
  await one.end('SIGKILL')
  await one.start()
  expect(await filesOf(one)).toEqual(['3: plan.txt'])
  expect((await one.call('DELETE', '/v1/files/plan.txt')).status).toBe(409)

  mkdirSync(pathOf('disk'))
  const { path } = await send(one, 'POST', '/v1/backups', { folder: pathOf('disk') })
  const restored = await start('Restored', { args: ['--restore', path] })
  const saved = ['2: plan (saved).txt', '3: plan (saved).txt']
  expect(await filesOf(restored)).toEqual(['1: plan.txt', ...saved])

  await send(one, 'POST', '/v1/recover', { confirm: 'One' })
  await soon(() => filesOf(one)).toEqual([former('1'), former('2'), '3: plan.txt'])
  await soon(async () => (await statusOf(one)).replacements).toBeUndefined()
})

test('waiting contents come along into another group', async () => {
  const [one, two, three, host] = await Promise.all(
    ['One', 'Two', 'Three', 'Host'].map((name) => start(name)),
  )
  for (const other of [two, three]) await join(one, other)
  await replace(one, '1')
  await settled(one, two, three)
  for (const other of [two, three]) await other.end('SIGTERM')
  await hasNoLeader(one)
  expect(await replace(one, '2', 0)).toBe(202)
  const { deviceId } = one
  await one.end('SIGTERM')
  await Promise.all([two.start(), three.start()])
  await until('the removal', async () => {
    return (await two.call('DELETE', `/v1/devices/${deviceId}`)).status < 300
  })
  await one.start()
  await until('it to be told', async () => (await statusOf(one)).device.role === 'removed')
  await join(host, one)
  await soon(() => filesOf(host)).toEqual([former('1'), '2: plan.txt'])
})

test('contents that waited for a device of the third release sync once both are updated', async () => {
  const story = readStory('waiting-contents-0.8.0')
  const [one] = await resume(story, 'One')
  expect(await filesOf(one)).toEqual(['3: plan.txt'])
  const [old] = await resume(story, 'Old')
  for (const device of [one, old])
    await soon(() => filesOf(device)).toEqual([former('1'), former('2'), '3: plan.txt'])
})

test('former contents stay in the Trash when their device joins a group', async () => {
  const [host, joiner] = await Promise.all([start('Host'), start('Joiner')])
  for (const content of ['1', '2', '3']) await replace(joiner, content)
  await join(host, joiner)
  await soon(() => filesOf(host)).toEqual([former('1'), former('2'), '3: plan.txt'])
})
