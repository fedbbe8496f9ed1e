/** What a real host refuses on its real listener [V14]. */

import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { request as plainRequest } from 'node:http'
import { request as secureRequest } from 'node:https'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { appVersion } from '../../../src-main/app/version.ts'
import { socketPath } from '../../../src-main/features/guests/link-protocol.ts'
import { commandVersion } from '../../../src-main/logic/replicated/command-codec.ts'
import { decodeFrame, encodeFrame } from '../../../src-main/network/transport/frame.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn } from '../../app/support/operations.ts'
import { routes } from '../../support/openapi.ts'
import {
  invitePhone,
  type Paired,
  pairOnly,
  rootPemOf,
  servingPhones,
} from '../../support/phones.ts'

/** Spelled out, so that a longer list in the product fails here. */
const listed = [
  'files/lacking',
  'files/offer',
  'files/read',
  'files/wanting',
  'history/read',
  'log/read',
  'log/snapshot',
  'parcels/offer',
  'parcels/put',
  'renames/read',
]
const built = [
  'phone.html',
  'index.html',
  'phone-worker.js',
  'service-worker.js',
  'manifest.webmanifest',
  'assets/window-a1B_2.js',
]

const house = new Household()
const nothing = (): void => undefined
let dir = ''
let assets = ''
let host: Device
let port = 0
let ca = ''
let phone: Paired
let revoked: Paired
/** Every request that a member answers. */
let memberRequests: string[] = []

beforeAll(async () => {
  dir = await house.newDir()
  assets = join(await house.newDir(), 'renderer')
  for (const name of [...built, '../outside.json']) {
    mkdirSync(dirname(join(assets, name)), { recursive: true })
    writeFileSync(join(assets, name), name)
  }
  const on = vi.spyOn(Peers.prototype, 'on')
  host = await house.start('Laptop', dir, servingPhones({ assets }))
  memberRequests = on.mock.calls.map(([name]) => name)
  on.mockRestore()
  applied(await host.notes.create({ body: 'Milk' }, wait))
  phone = await pairOnly(host)
  port = Number(new URL(phone.origin).port)
  ca = await rootPemOf({ port })
  await connected(phone)
  revoked = await pairOnly(host, 'Lost phone')
})
afterAll(() => house.close())

async function opened(origin?: string) {
  const socket = new WebSocket(`wss://127.0.0.1:${port}${socketPath}`, { ca, origin })
  const texts: string[] = []
  const responses = new Map()
  const closed = once(socket, 'close')
  socket.on('message', (data: Buffer, isBinary) => {
    const frame = isBinary ? value(decodeFrame(data)) : JSON.parse(String(data))
    if (frame.kind === 'response') responses.set(frame.id, frame.response)
    else if (!['request', 'alive', 'news'].includes(frame.kind)) texts.push(frame.kind)
  })
  await once(socket, 'open')
  let sent = 0
  const send = (name: string, body: unknown = null): number => {
    socket.send(encodeFrame({ kind: 'request', id: ++sent, name, body }))
    return sent
  }
  const ask = (name: string, body?: unknown) => {
    const id = send(name, body)
    return until(`the answer to ${name}`, () => responses.get(id))
  }
  const say = (message: object) => socket.send(JSON.stringify(message))
  return { socket, texts, responses, closed, send, ask, say }
}

async function connected({ pairing }: Paired, origin?: string) {
  const client = await opened(origin)
  client.say({ kind: 'connect', id: pairing.id, token: pairing.token })
  await until('it is welcome', () => client.texts.includes('welcome'))
  const copies = [{ id: host.id, hostId: host.id, index: 0 }]
  const hello = {
    follows: host.id,
    version: appVersion,
    reads: commandVersion,
    copies,
    hasPending: false,
  }
  value(await client.ask('guest/hello', hello))
  return client
}

/** Sends the path as it is. */
async function fetched(scheme: 'http' | 'https', path: string, method = 'GET') {
  const send = scheme === 'http' ? plainRequest : secureRequest
  const headers = { authorization: `Bearer ${phone.pairing.token}` }
  const request = send({ host: '127.0.0.1', port, path, method, headers, ca, agent: false })
  const [response] = await once(request.end(), 'response')
  const body = Buffer.concat(await response.toArray()).toString()
  return { status: response.statusCode, headers: response.headers, body }
}

test('revoking closes the socket at once, and says why', async () => {
  const client = await connected(revoked)
  const revoking = host.phones.revoke(revoked.pairing.id)
  client.send('log/read', { after: 0 })
  await client.closed
  value(await revoking)
  expect([client.texts, client.responses.size]).toEqual([['welcome', 'revoked'], 1])
})

describe.each(['at first', 'after a restart'])('%s', (when) => {
  beforeAll(async () => {
    if (when === 'at first') return
    await house.stop(host)
    host = await house.start('Laptop', dir, servingPhones({ assets }))
    await host.phones.state()
  })

  test('of all the members’ requests, a phone may send only the listed ones', async () => {
    const { ask } = await connected(phone)
    expect(memberRequests.length).toBeGreaterThan(2 * listed.length)
    const allowed: string[] = []
    for (const name of [...memberRequests, 'notes/list', 'phones/invite', '__proto__']) {
      if ((await ask(name)).error?.kind !== 'not-allowed') allowed.push(name)
    }
    expect(allowed.sort()).toEqual(listed)
    expect(value(await ask('log/read', { after: 0 }))).toBeInstanceOf(Uint8Array)
  })

  test('any other frame closes the socket', async () => {
    const bytes = Uint8Array.of(8, 1)
    const frames = [
      encodeFrame({ kind: 'raft', message: bytes }),
      encodeFrame({ kind: 'offer', stream: 1, size: 2, message: bytes }),
      encodeFrame({ kind: 'chunk', stream: 1, offset: 0, bytes }),
      encodeFrame({ kind: 'part', bytes, isLast: true }),
      ...Array.from({ length: 14 }, (_, kind) => Uint8Array.of(kind)),
      JSON.stringify({ id: 1, call: 'notes/list', ask: null }),
      JSON.stringify({ kind: 'connect', ...phone.pairing }),
    ]
    for (const frame of frames) {
      const { socket, closed, responses, send } = await connected(phone)
      socket.send(frame)
      send('log/read', { after: 0 })
      await closed
      expect(responses.size).toBe(1)
    }
  })

  test('nothing is answered without a token, with a wrong one, or after revocation', async () => {
    const { id, token } = revoked.pairing
    for (const [first, texts] of [
      [null, []],
      [{ kind: 'alive' }, []],
      [{ kind: 'connect', id: phone.pairing.id, token }, ['unknown']],
      [{ kind: 'connect', id: host.id, token: phone.pairing.token }, ['unknown']],
      [{ kind: 'challenge', id: host.id, nonce: '0'.repeat(32) }, []],
      [{ kind: 'challenge', id: phone.pairing.id, nonce: '0'.repeat(32) }, ['proof']],
      [{ kind: 'connect', id, token }, ['revoked']],
      [{ kind: 'pair', code: '123456', name: 'Phone' }, ['refused']],
    ]) {
      const client = await opened()
      if (first !== null) client.say(first)
      for (const name of ['guest/hello', ...listed]) client.send(name, { follows: host.id })
      await client.closed
      expect([client.texts, client.responses.size]).toEqual([texts, 0])
    }
  })

  test('no route of the local API is served, and no other socket', async () => {
    for (const { name } of routes) {
      const [method, path] = name.replace(/\{.*?\}/g, '1').split(' ')
      for (const scheme of ['http', 'https'] as const) {
        const { status } = await fetched(scheme, path, method)
        expect(status, `${scheme} ${name}`).toBe(method === 'GET' ? 404 : 405)
      }
    }
    for (const url of [
      `wss://127.0.0.1:${port}/v1/window`,
      `ws://127.0.0.1:${port}${socketPath}`,
    ]) {
      const [error] = await once(new WebSocket(url, { ca }).on('error', nothing), 'error')
      expect(error.message).toContain('404')
    }
  })

  test.for([
    '/index.html',
    '/INDEX.HTML',
    '/%69ndex.html',
    '/assets/../index.html',
    '/../outside.json',
    '/%2e%2e/outside.json',
    '/..%2foutside.json',
    '/assets/..%5c..%5coutside.json',
    '/assets/..\\..\\outside.json',
    '//outside.json',
    '/phone.html%00.js',
    '/assets/',
  ])('%s is not served', async (path) => {
    expect((await fetched('https', path)).status).toBe(path.includes('\\') ? 400 : 404)
  })

  test('plain HTTP gives only the setup page and the root', async () => {
    for (const path of ['/', ...built.map((name) => `/${name}`)]) {
      expect((await fetched('http', path)).status, path).toBe(404)
    }
    expect((await fetched('http', '/setup')).body).toContain('quire-root.crt')
    expect(await rootPemOf({ port })).toBe(ca)
  })
})

test('the app is served with its policies, and only hashed files are cached for good', async () => {
  const page = await fetched('https', '/?text=shared')
  expect(page.body).toBe('phone.html')
  expect(page.headers['content-security-policy']).toMatch(
    /^default-src 'none'; script-src 'self';.*manifest-src 'self'; worker-src 'self'$/,
  )
  expect((await fetched('https', '/phone-worker.js')).headers).toMatchObject({
    'cache-control': 'no-cache',
    'content-security-policy': "default-src 'none'; script-src 'self'; connect-src 'self' wss:",
  })
  const { headers } = await fetched('https', '/manifest.webmanifest')
  expect(headers['content-type']).toBe('application/manifest+json')
  const hashed = await fetched('https', '/assets/window-a1B_2.js')
  expect(hashed.headers['cache-control']).toContain('immutable')
  writeFileSync(join(assets, 'phone-worker.js'), 'a later build')
  expect((await fetched('https', '/phone-worker.js')).body).toBe('a later build')
})

test('a cached app connects from its former origin, but another site cannot spend a code', async () => {
  const former = 'https://192.168.1.7:7847'
  await connected(phone, former)
  const { code } = await invitePhone(host)
  const foreign = await opened(former)
  foreign.say({ kind: 'pair', code, name: 'Phone' })
  await foreign.closed
  expect(await host.phones.state()).toMatchObject({ invitation: { code }, detail: null })
  const own = await opened(phone.origin)
  own.say({ kind: 'pair', code, name: 'Phone' })
  await until('the user is asked', () => own.texts.includes('confirming'))
})

test('tokens are stored nowhere, and hashes and keys stay out of logs, backups, exports and the mirror', async () => {
  const backups = await house.newDir()
  const mirror = await house.newDir()
  value(await backupsOn(host).create(backups))
  value(await host.mirror.choose(mirror))
  await until('the note is mirrored', () => readdirSync(mirror).includes('Milk.md'))
  const exported = await buffer(host.transfer.exportZip(null))
  await house.stop(host)
  const filesIn = (folder: string) =>
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
  const files = [dir, backups, mirror].flatMap(filesIn)
  const holders = (secret: string) => files.filter((file) => readFileSync(file).includes(secret))
  const table = join(dir, 'phones/phones.json')
  const certificates = join(dir, 'phones/certificates.json')
  const { tokenHash } = JSON.parse(readFileSync(table, 'utf8')).guests[0]
  expect(holders(phone.pairing.token)).toEqual([])
  expect(holders(tokenHash)).toEqual([table])
  expect(holders(JSON.parse(readFileSync(certificates, 'utf8')).key.sealed)).toEqual([certificates])
  // The names in a zip are not compressed.
  for (const bytes of [exported, ...filesIn(backups).map((file) => readFileSync(file))]) {
    expect(bytes.toString('latin1')).not.toMatch(/phones\.json|certificates\.json/)
  }
})
