/** Canvases and bases beside the last release in which they were attachments. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { expect, test } from 'vitest'
import { get, join, send, settled } from '../features/upgrade/observe.ts'
import { canvasText, card, nodeValues } from '../support/canvases.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { releaseOrSkip } from '../support/releases.ts'

const board = (ids: string) =>
  canvasText([...ids].map((id) => card(id, { x: 300 * id.charCodeAt(0) })))
const books = (limit: number, name: string) =>
  `views:\n  - type: table\n    name: All\n    limit: ${limit}\nfilters: ${name}\n`
const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 100 })
const read = (device: HeadlessDevice, path: string) =>
  device.bytes(`/v1/files/${path}`).then(String, () => '')
const cardsOn = async (device: HeadlessDevice, path = 'Plan.canvas') =>
  nodeValues(await read(device, path))
    ?.toSorted()
    .join('')

async function replace(device: HeadlessDevice, path: string, body: string, waitMs = 60_000) {
  return (
    await device.call('PUT', `/v1/files/${path}?replace=true&wait=${waitMs}`, undefined, { body })
  ).status
}

async function dataNotesOn(device: HeadlessDevice) {
  const { notes } = await get(device, '/v1/notes?dataNotes=true')
  return notes.map(({ title, dataKind }) => `${title}.${dataKind}`).sort()
}

function starter(context) {
  const folder = mkdtempSync(joinPath(tmpdir(), 'quire-data-notes-'))
  const devices: HeadlessDevice[] = []
  context.onTestFinished(async () => {
    await Promise.all(devices.map((device) => device.end('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  })
  return (name: string, program?: string, args: string[] = []) => {
    devices.push(new HeadlessDevice(name, joinPath(folder, name), args).use(program))
    return devices.at(-1).start()
  }
}

test('a group with 85a4073 works before and after its update, and keeps what it changed offline', async (context) => {
  const program = await releaseOrSkip(context, '85a4073')
  const start = starter(context)
  const [one, two, old, late] = await Promise.all([
    start('One'),
    start('Two'),
    start('Old', program),
    start('Late', program),
  ])
  await join(one, old)
  await settled(one, old)
  await join(one, two)
  await settled(one, two, old)
  await replace(old, 'Plan.canvas', board('a'))
  await replace(old, 'Books.base', books(5, 'read'))
  await soon(() => cardsOn(one)).toBe('a')
  await replace(one, 'Plan.canvas', board('ab'))
  for (const device of [one, two, old]) {
    await soon(() => cardsOn(device)).toBe('ab')
    await soon(() => read(device, 'Books.base')).toBe(books(5, 'read'))
  }
  expect([await dataNotesOn(one), (await get(old, '/v1/notes')).notes]).toEqual([[], []])

  await Promise.all([one.end('SIGKILL'), two.end('SIGKILL')])
  await until('no leader', async () => (await get(old, '/v1/status')).cluster.leaderId === null)
  expect([
    await replace(old, 'Plan.canvas', board('abc'), 0),
    await replace(old, 'Plan.canvas', board('bcd'), 0),
    await replace(old, 'Books.base', books(50, 'read'), 0),
    await replace(old, 'Train.canvas', board('x'), 0),
    await replace(old, 'Train.canvas', board('y'), 0),
  ]).toEqual([202, 202, 202, 202, 202])
  await old.end('SIGKILL')
  // Its folder opens whole, also before it meets the group.
  await old.use().start()
  expect([
    await cardsOn(old),
    await cardsOn(old, 'Train.canvas'),
    await read(old, 'Books.base'),
  ]).toEqual(['bcd', 'y', books(50, 'read')])
  await old.end('SIGKILL')

  await Promise.all([one.start(), two.start()])
  await soon(() => cardsOn(one)).toBe('ab')
  expect([
    await replace(one, 'Plan.canvas', board('abe')),
    await replace(one, 'Books.base', books(5, 'lent')),
  ]).toEqual([201, 201])
  await old.start()
  for (const device of [one, two, old]) {
    await soon(() => cardsOn(device)).toBe('bcde')
    await soon(() => cardsOn(device, 'Train.canvas')).toBe('y')
    await soon(() => read(device, 'Books.base')).toBe(books(50, 'lent'))
    await soon(() => dataNotesOn(device)).toEqual(['Books.base', 'Plan.canvas', 'Train.canvas'])
  }
  expect(await replace(old, 'Plan.canvas', board('cde'))).toBe(201)
  await soon(() => cardsOn(two)).toBe('cde')

  const { code, address } = await send(late, 'POST', '/v1/pairing')
  const { status, body } = await one.call('POST', '/v1/devices', { code, address })
  expect([status, body.detail]).toEqual([
    409,
    expect.stringContaining('Update Quire on Late first'),
  ])
})

test('a script gets the answers of 85a4073, before and after the conversion of its folder', async (context) => {
  const program = await releaseOrSkip(context, '85a4073')
  const start = starter(context)
  const devices = await Promise.all([start('Old', program), start('New', program)])
  for (const device of devices) {
    await replace(device, 'Work/Plan.canvas', board('a'))
    await replace(
      device,
      'Work/Plan.canvas',
      JSON.stringify({ nodes: [card('plums', { text: '- [ ] plums #fruit' })] }, null, 3),
    )
    await replace(device, 'Books.base', books(5, 'true').replaceAll('\n', '\r\n'))
    await replace(device, 'Cut.canvas', '{"nodes":[')
  }
  await devices[1].end('SIGKILL')
  await devices[1].use().start()
  await soon(() => dataNotesOn(devices[1])).toEqual(['Books.base', 'Plan.canvas'])

  const reads = [
    'files',
    'files?unused=true',
    'notes',
    'tasks',
    'search?query=plums&files=true',
  ].map((path) => ['GET', path])
  for (const [method, path, body] of [
    ...reads,
    ['PUT', 'files/Work/Plan.canvas?replace=true&wait=60000', board('b')],
    ['PUT', 'files/Work/Plan.canvas?replace=true&wait=60000', board('b')],
    ['PUT', 'files/work/plan.canvas?wait=60000', board('b')],
    ['DELETE', 'files/Books.base'],
    ...reads,
    ['POST', 'files/Books.base/restore'],
    ['DELETE', 'files/Books.base?purge=true'],
    ['DELETE', 'files/Books.base'],
    ...reads,
  ]) {
    const [released, current] = await Promise.all(
      devices.map(async (device) => {
        const answer = await device.call(method, `/v1/${path}`, undefined, { body })
        return `${answer.status} ${JSON.stringify(answer.body)}`.replace(
          /"(Old|New)"|\d{4}-\d\d-\d\d/g,
          '',
        )
      }),
    )
    expect(current, `${method} ${path}`).toBe(released)
  }
})

test('a mirror that 85a4073 has written keeps its files, and what changed there during the update is merged', async (context) => {
  const program = await releaseOrSkip(context, '85a4073')
  const folder = mkdtempSync(joinPath(tmpdir(), 'quire-mirror-'))
  context.onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const write = (path: string, text: string) => writeFileSync(joinPath(folder, path), text)
  const mirrored = (path: string) => readFileSync(joinPath(folder, path), 'utf8')
  const paths = () =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => /^[^.].*\./.test(path))
      .sort()
  const untouched = `${JSON.stringify({ nodes: [card('t')] }, null, 3)}\r\n`
  mkdirSync(joinPath(folder, 'Trip'))
  write('Trip/Route.canvas', untouched)
  const device = await starter(context)('Laptop', program, ['--mirror', folder])
  await replace(device, 'Plan.canvas', board('ab'))
  await replace(device, 'Books.base', books(5, 'read'))
  await soon(paths).toEqual(['Books.base', 'Plan.canvas', 'Trip/Route.canvas'])
  await soon(() => read(device, 'Mirror/Trip/Route.canvas')).toBe(untouched)
  expect(await device.end('SIGTERM')).toBe(0)

  write('Plan.canvas', board('bc'))
  write('Books.base', books(50, 'read'))
  await device.use().start()
  await soon(() => dataNotesOn(device)).toEqual(['Books.base', 'Plan.canvas', 'Route.canvas'])
  await soon(() => cardsOn(device)).toBe('bc')
  await soon(() => read(device, 'Books.base')).toBe(books(50, 'read'))
  await replace(device, 'Plan.canvas', board('bcd'))
  await soon(() => nodeValues(mirrored('Plan.canvas'))).toEqual(['b', 'c', 'd'])
  expect(paths()).toEqual(['Books.base', 'Plan.canvas', 'Trip/Route.canvas'])
  expect(mirrored('Trip/Route.canvas')).toBe(untouched)
})
