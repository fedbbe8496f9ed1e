/** [LK8] Every row of the tables is tried on a locked device, over the transports that people use. */
import { once } from 'node:events'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { desktopCalls } from '../../../src-main/entry/operations/desktop-calls.ts'
import { operations } from '../../../src-main/entry/operations/operations.ts'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { publishChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { allRoutes } from '../../../src-main/entry/serve/routes.ts'
import { type ApiServer, startServer } from '../../../src-main/entry/serve/server.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import { cases } from '../../support/volume.ts'

const house = new Household()
const calls = operations.flatMap(({ call }) => call?.name ?? [])
const routes = allRoutes({}).map(({ name }) => name)
const openCalls = ['lock/lock', 'lock/status', 'lock/unlock', 'status/alive']
const openRoutes = [
  'GET /v1/lock',
  'GET /v1/metrics',
  'GET /v1/openapi.json',
  'POST /v1/lock',
  'POST /v1/notes',
  'POST /v1/unlock',
]
const markers = /wombat|quokka|numbat/i
let dir: string
let device: Device
let server: ApiServer
let id: string
let recoveryCode: string

beforeAll(async () => {
  dir = await house.newDir()
  const encrypted = await encryptFolder(dir)
  recoveryCode = encrypted.recoveryCode
  device = await house.start('Laptop', dir, encrypted)
  const note = { body: 'Wombat\n\n- [ ] quokka', notebook: 'Numbat', tags: ['quokka'] }
  id = applied(await device.notes.create(note, wait)).id
  const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
  server = await startServer({ ...options, beforeResponse: () => undefined })
})
afterAll(async () => {
  await server.close()
  await house.close()
})

function request(route: string, body?: unknown): Promise<Response> {
  const [method, path] = route.split(' ')
  return fetch(server.url + path.replace('{id}', id).replace(/\{.*?\}/g, '1'), {
    method,
    headers: { authorization: 'Bearer secret', 'content-type': 'application/json' },
    body: method === 'GET' ? undefined : JSON.stringify(body ?? {}),
  })
}

async function openPage() {
  const socket = new WebSocket(`${server.url}/v1/window`, ['quire.window.v1', 'quire.token.secret'])
  const frames = []
  socket.on('message', (data) => frames.push(JSON.parse(data)))
  await once(socket, 'open')
  let next = 0
  const call = (name, ask = null) => {
    const id = ++next
    socket.send(JSON.stringify({ id, call: name, ask }))
    return until(name, () => frames.find((frame) => frame.id === id))
  }
  return { frames, call }
}

test('every route is refused, except the few that show no title', async () => {
  value(await device.lock.lock())
  expect(routes.length).toBeGreaterThan(100)
  const answered = []
  for (const route of routes) {
    const response = await request(route)
    const text = await response.text()
    expect(text, route).not.toMatch(markers)
    if (response.status === 423) expect(JSON.parse(text).type).toBe('urn:quire:problem:locked')
    else answered.push(route)
  }
  expect(answered.sort()).toEqual(openRoutes)
  expect(await (await request('GET /v1/lock')).json()).toEqual({
    isEncrypted: true,
    isLocked: true,
  })
})

test('every call of a page or a window is refused, except those of the lock screen', async () => {
  value(await device.lock.lock())
  expect(calls.length).toBeGreaterThan(100)
  const page = await openPage()
  const inWindow = desktopCalls(device)
  const answered = { page: [], window: [] }
  for (const name of calls) {
    const { answer, problem } = await page.call(name)
    if ((problem ?? answer?.error)?.kind !== 'locked') answered.page.push(name)
    const result = await inWindow(name, null, 'w').catch((error) => error)
    if (result?.name !== 'LockedOut' && result?.error?.kind !== 'locked') answered.window.push(name)
  }
  expect([answered.page.sort(), answered.window.sort()]).toEqual([openCalls, openCalls])
  expect(JSON.stringify(page.frames)).not.toMatch(markers)
})

test('a note can be added, but that tells and changes nothing of another', async () => {
  value(await device.lock.lock())
  const added = await (await request('POST /v1/notes', { body: 'Milk' })).json()
  expect(await textOf(device, added.id)).toBe('Milk')
  for (const body of ['Overwritten', ''])
    expect(await (await request('POST /v1/notes', { id, body })).text()).not.toMatch(markers)
  expect(await textOf(device, id)).toBe('Wombat\n\n- [ ] quokka')
})

test('locking ends the event streams, and a page hears only of the lock', async () => {
  expect((await request('POST /v1/unlock', { secret: 'a guess' })).status).toBe(409)
  expect((await request('POST /v1/unlock', { secret: testPassphrase })).status).toBe(200)
  const page = await openPage()
  await page.call('notes/open', { id })
  const stream = (await request('GET /v1/events')).text()
  await request('POST /v1/lock')
  await stream
  await page.call('lock/status')
  const heard = () => page.frames.flatMap(({ hear, event }) => (hear ? [[hear, event]] : []))
  const before = heard().length
  let hasEmitted = false
  device.subscribe(() => (hasEmitted = true), ['notes'])
  applied(await device.notes.appendText(id, 'Another wombat', wait))
  await until('the event', () => hasEmitted)
  await page.call('lock/unlock', { secret: testPassphrase })
  expect(heard().slice(before - 1, before + 1)).toEqual([
    ['lock', { isEncrypted: true, isLocked: true }],
    ['lock', { isEncrypted: true, isLocked: false }],
  ])
})

test('in any order of locking, unlocking and asking, the lock decides each answer', async () => {
  const inWindow = desktopCalls(device)
  const closed = (all, open) => fc.constantFrom(...all.filter((name) => !open.includes(name)))
  const step = fc.record({
    act: fc.constantFrom('lock', 'lock twice', 'lock while unlocking', 'unlock', 'nothing'),
    route: closed(routes, openRoutes),
    call: closed(calls, openCalls),
  })
  const unlock = () => request('POST /v1/unlock', { secret: recoveryCode })
  const lock = () => request('POST /v1/lock')
  const acts = {
    lock,
    unlock,
    'lock twice': () => Promise.all([lock(), inWindow('lock/lock', null, 'w')]),
    'lock while unlocking': () => Promise.all([unlock(), lock()]),
    nothing: () => undefined,
  }
  const property = fc.property(fc.array(step, { minLength: 1, maxLength: 5 }), async (steps) => {
    for (const { act, route, call } of steps) {
      const wasLocked = device.lock.isLocked
      await acts[act]()
      const { isLocked } = await (await request('GET /v1/lock')).json()
      const expected = { unlock: false, nothing: wasLocked, 'lock while unlocking': isLocked }
      expect(isLocked).toBe(expected[act] ?? true)
      expect((await request('GET /v1/notes/{id}')).status).toBe(isLocked ? 423 : 200)
      if (!isLocked) continue
      expect((await request(route)).status).toBe(423)
      const result = await inWindow(call, null, 'w').catch((error) => error)
      expect(result.error?.kind ?? result.name).toBeOneOf(['locked', 'LockedOut'])
    }
  })
  await fc.assert(property, cases(20))
})

test('a read that was waiting when the device was locked is refused', async () => {
  value(await device.lock.unlock(testPassphrase))
  const read = device.notes.read.bind(device.notes)
  device.notes.read = async (...args) => {
    await device.lock.lock()
    return read(...args)
  }
  expect((await request('GET /v1/notes/{id}')).status).toBe(423)
})

test('a command finds a locked device', async () => {
  value(await device.lock.lock())
  const close = publishChannel(device, dir)
  const api = await until('the channel', () => findRunningDevice(dir))
  await expect(api.call('GET /v1/notes')).rejects.toMatchObject({ kind: 'locked' })
  await close()
})
