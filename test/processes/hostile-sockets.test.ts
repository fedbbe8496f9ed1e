/** Hostile input on the ports, from this machine or the network: none of it ends the process or locks its owner out. */

import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:https'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { connect as connectSecurely } from 'node:tls'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { WebSocketServer } from 'ws'
import { pipelinedMax } from '../../src-main/entry/serve/connections.ts'
import { idleTimeoutMs } from '../../src-main/entry/serve/server.ts'
import { firstRequestMs } from '../../src-main/entry/serve/silent-connections.ts'
import { encodePairing } from '../../src-main/network/identity/pairing-message.ts'
import { pairingProtocol } from '../../src-main/network/transport/upgrade.ts'
import { credentialFor } from '../network/transport/examples.ts'
import { rawPeer } from '../network/transport/raw-peer.ts'
import { HeadlessDevice, type StatusBody, until } from '../support/headless-device.ts'
import { testOnLinux, testOnPosix } from '../support/skipping.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-sockets-'))
const device = new HeadlessDevice('Laptop', join(folder, 'data'))

beforeAll(async () => {
  await device.start()
})

afterAll(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

interface Port {
  readonly host: string
  readonly port: number
}

function portOf(address: string): Port {
  const [host = '', port] = address.replace('http://', '').split(':')
  return { host, port: Number(port) }
}

async function plain(to: Port): Promise<Socket> {
  const socket = connect({ ...to, allowHalfOpen: true })
  socket.on('error', () => undefined)
  await once(socket, 'connect')
  return socket
}

const targets = [
  '/',
  '//',
  '//x',
  '///',
  '/?',
  '/#',
  '/%',
  '/%f',
  '/%ff%00',
  '/%2e%2e/%2e%2e/etc/hosts',
  '*',
  'http://',
  'http://[',
  'http://a:b/',
  'https:///',
  '\\\\',
  'x',
  '/\\',
  '/v1/window',
  '/v1//',
  '/v1/notes/%',
  '/v1/notes?query=%',
  '/v1/notes/%00',
  `/${'a'.repeat(9_000)}`,
  '/v1/window%',
]
const methods = ['GET', 'POST', 'HEAD', 'OPTIONS', 'CONNECT', 'DELETE']
const upgrade = ['Connection: Upgrade', 'Upgrade: websocket']
const headerSets = [
  [],
  upgrade,
  [...upgrade, 'Sec-WebSocket-Version: 13', 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA=='],
  [...upgrade, 'Sec-WebSocket-Protocol: ,, ,quire.token.,quire.window.v1', 'Origin: null'],
  ['Connection: Upgrade', 'Upgrade: h2c, , ', `Cookie: ${'a=b;'.repeat(2_000)}`],
  ['Expect: 100-continue', 'Content-Length: 5', 'Authorization: Bearer %%%'],
  ['Expect: more', 'Transfer-Encoding: chunked', 'Content-Type: %'],
  ['Content-Length: 99999999999999999999'],
]

/** Every request that the lists above make, with a Host that passes and with one that does not. */
function* requests(host: string): Generator<string> {
  for (const method of methods) {
    for (const target of targets) {
      for (const [at, headers] of headerSets.entries()) {
        const named = at % 2 === 0 ? host : '%'
        yield [`${method} ${target} HTTP/1.1`, `Host: ${named}`, ...headers, '', ''].join('\r\n')
      }
    }
  }
}

/** What a client may do once it has asked, without waiting for the answer. */
const departures: readonly ((socket: Socket) => void)[] = [
  (socket) => socket.resetAndDestroy(),
  (socket) => socket.end(),
  (socket) => socket.destroy(),
  (socket) => void setImmediate(() => socket.resetAndDestroy()),
]

async function responses(): Promise<void> {
  const { status } = await device.call<StatusBody>('GET', '/v1/status')
  expect(status).toBe(200)
}

test('no request to the local API ends the process, even if its client disconnects before the response', async () => {
  const api = portOf(device.ready.api)
  const host = `${api.host}:${api.port}`
  let sent = 0
  for (const request of requests(host)) {
    const socket = await plain(api)
    const depart = departures[sent % departures.length]
    socket.write(request, () => depart?.(socket))
    socket.resume()
    sent++
  }
  expect(sent).toBe(methods.length * targets.length * headerSets.length)
  await responses()
})

test('an upgrade that is rejected gets an answer, and its connection is closed whatever the client does', async () => {
  const api = portOf(device.ready.api)
  const socket = await plain(api)
  const lines = ['GET // HTTP/1.1', `Host: ${api.host}:${api.port}`, ...upgrade, '', '']
  socket.write(lines.join('\r\n'))
  const [response] = (await once(socket, 'data')) as [Buffer]
  expect(response.toString()).toMatch(/^HTTP\/1\.1 404 /)
  // This end stays open; ours would wait for it forever.
  await until('the device to let go of it', async () => {
    socket.write('more')
    return socket.destroyed
  })
  await responses()
})

test('exhausting all connections neither locks the owner out nor closes the owner’s streams', async () => {
  const api = portOf(device.ready.api)
  const { token } = device.apiFile()
  const headers = { authorization: `Bearer ${token}` }
  const events = await fetch(`${device.ready.api}/v1/events`, { headers })
  const reader = events.body?.getReader()
  await reader?.read()
  const begun = ['', 'GET / HT', `GET / HTTP/1.1\r\nHost: ${api.host}:${api.port}\r\n\r\n`]
  const held: Socket[] = []
  for (let at = 0; at < 600; at++) {
    const socket = await plain(api)
    socket.write(begun[at % begun.length] ?? '')
    held.push(socket)
  }
  for (let at = 0; at < 5; at++) await responses()
  const { status } = await device.call('POST', '/v1/notes', { body: 'still mine' })
  expect(status).toBe(201)
  const received = await reader?.read()
  expect(new TextDecoder().decode(received?.value)).toContain('event:')
  for (const socket of held) socket.destroy()
  await reader?.cancel()
})

test('a refused connection is not kept alive, and one that never finishes its request is closed', async () => {
  const api = portOf(device.ready.api)
  const slow = await plain(api)
  const rejected = await plain(api)
  slow.resume().write('GET / HT')
  rejected.write(`GET /v1/status HTTP/1.1\r\nHost: ${api.host}:${api.port}\r\n\r\n`)
  const [response] = (await once(rejected, 'data')) as [Buffer]
  expect(response.toString()).toMatch(/^HTTP\/1\.1 401 .*connection: close/is)
  await until('the refused one to be ended', () => rejected.readableEnded, idleTimeoutMs / 2)
  await until('the slow one to be ended', () => slow.readableEnded, idleTimeoutMs / 2)
  for (const socket of [slow, rejected]) socket.destroy()
})

testOnPosix('a request that waits while the device is busy or suspended is answered', async () => {
  const api = portOf(device.ready.api)
  const socket = await plain(api)
  await responses() // By now it has accepted the connection.
  device.signal('SIGSTOP')
  const authorization = `Authorization: Bearer ${device.apiFile().token}`
  socket.write(
    `GET /v1/status HTTP/1.1\r\nHost: ${api.host}:${api.port}\r\n${authorization}\r\n\r\n`,
  )
  await wait(firstRequestMs + 500)
  device.signal('SIGCONT')
  const [response] = (await once(socket, 'data')) as [Buffer]
  expect(response.toString()).toMatch(/^HTTP\/1\.1 200 /)
  socket.destroy()
})

test('a client that disconnects in the middle of a request or response body ends only its own call', async () => {
  const api = portOf(device.ready.api)
  const big = 'word '.repeat(400_000)
  expect((await device.call('POST', '/v1/notes', { body: big })).status).toBe(201)
  const calls = [
    'GET /v1/export',
    'GET /v1/events',
    'GET /v1/notes?limit=10',
    'POST /v1/import',
    'POST /v1/notes',
  ]
  const authorization = `Authorization: Bearer ${device.apiFile().token}`
  for (const call of calls) {
    const type = call.endsWith('import') ? 'application/zip' : 'application/json'
    const body = call.startsWith('POST') ? ['Content-Length: 1000', `Content-Type: ${type}`] : []
    const lines = [`${call} HTTP/1.1`, `Host: ${api.host}:${api.port}`, authorization, ...body]
    for (const depart of departures) {
      const socket = await plain(api)
      socket.write([...lines, '', 'PK{'].join('\r\n'))
      await Promise.race([once(socket, 'data'), wait(50)])
      depart(socket)
    }
  }
  await responses()
})

test('no message on the window’s socket crashes the process, even with a valid token', async () => {
  const api = portOf(device.ready.api)
  const protocols = `quire.window.v1, quire.token.${device.apiFile().token}`
  const key = 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA=='
  const more = ['Sec-WebSocket-Version: 13', key, `Sec-WebSocket-Protocol: ${protocols}`]
  const host = `Host: ${api.host}:${api.port}`
  const request = ['GET /v1/window HTTP/1.1', host, ...upgrade, ...more, '', ''].join('\r\n')
  const nested = `${'['.repeat(50_000)}${']'.repeat(50_000)}`
  const texts = ['', 'null', '{}', nested, '{"id":1,"call":"toString","ask":null}']
  const requests = ['notes/open', 'notes/push', 'notes/create'].map(
    (call) => `{"id":1,"call":"${call}","ask":${nested}}`,
  )
  const frames = [
    ...[...texts, ...requests].map((text) => maskedFrame(Buffer.from(text))),
    Buffer.from('no frame at all'),
    Buffer.from([0x81, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff]),
    Buffer.from([0x81, 0xfe, 0x10]),
    Buffer.from([0x88, 0x81, 0, 0, 0, 0, 0]),
  ]
  for (const frame of frames) {
    for (const depart of departures) {
      const socket = await plain(api)
      socket.write(request)
      const [response] = (await once(socket, 'data')) as [Buffer]
      expect(response.toString()).toMatch(/^HTTP\/1\.1 101 /)
      socket.resume()
      await new Promise((sent) => socket.write(frame, sent))
      depart(socket)
    }
  }
  await responses()
})

/** One text message of a client, masked with zeros (RFC 6455 §5.2). */
function maskedFrame(payload: Buffer): Buffer {
  const head = Buffer.alloc(14)
  head.writeUInt8(0x81, 0)
  head.writeUInt8(0xff, 1)
  head.writeBigUInt64BE(BigInt(payload.length), 2)
  return Buffer.concat([head, payload])
}

test('no upgrade on the port for other devices ends the process', async () => {
  const opened = await device.call<{ address: string }>('POST', '/v1/pairing')
  expect(opened.status).toBe(201)
  const peer = portOf(opened.body.address)
  const { keyPem: key, certificatePem: cert } = credentialFor('2')
  const protocols = ['', 'Sec-WebSocket-Protocol: quire-peer.1', 'Sec-WebSocket-Protocol: %']
  for (let at = 0; at < 24; at++) {
    const socket = await plain(peer)
    const secure = connectSecurely({ socket, key, cert, rejectUnauthorized: false })
    secure.on('error', () => undefined)
    const isIn = await Promise.race([
      once(secure, 'secureConnect').then(() => true),
      once(secure, 'close').then(() => false),
    ])
    if (!isIn) continue // All places were taken by those before it, for a moment.
    const more = protocols[at % protocols.length] ?? ''
    const host = `Host: ${peer.host}:${peer.port}`
    const lines = ['GET // HTTP/1.1', host, ...upgrade, ...(more === '' ? [] : [more]), '', '']
    await responses() // By now it has seen the end of the handshake, too.
    // Stopped meanwhile, the device reads the request of a client that is gone already.
    device.signal('SIGSTOP')
    await new Promise((sent) => secure.write(lines.join('\r\n'), sent))
    departures[at % departures.length]?.(socket)
    await wait(10)
    device.signal('SIGCONT')
    await responses()
    secure.destroy()
  }
  await responses()
})

const { keyPem: key, certificatePem: cert } = credentialFor('9')

test('disconnecting in the middle of a pairing attempt does not crash the process', async () => {
  const { body } = await device.call<{ address: string }>('POST', '/v1/pairing')
  const { socket } = await rawPeer(body.address, {}, pairingProtocol, '9')
  const stream = (socket as unknown as { _socket: Socket })._socket
  stream.cork()
  socket.send(encodePairing({ kind: 'try', share: new Uint8Array(1) }))
  socket.send('text, which ends the link')
  stream.uncork()
  await once(socket, 'close')
  await responses()
})

test('a dialed peer that sends a broken frame with its upgrade does not crash the process', async () => {
  const server = createServer({ key, cert })
  const upgrader = new WebSocketServer({ noServer: true })
  server.on('upgrade', (request, stream, head) => {
    stream.cork()
    upgrader.handleUpgrade(request, stream, head, (socket) => socket.on('error', () => undefined))
    stream.end(Uint8Array.of(0xff, 0))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
  await device.call('DELETE', '/v1/pairing')
  const { status } = await device.call('POST', '/v1/devices', { address, code: '123456' })
  expect(status).toBeGreaterThanOrEqual(400)
  await responses()
})

testOnLinux('unread asset responses do not each hold memory', async () => {
  const api = portOf(device.ready.api)
  const [script] =
    /assets\/index-[^"]+\.js/.exec(await (await fetch(device.ready.api)).text()) ?? []
  const peakKib = () =>
    Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${device.pid}/status`, 'utf8'))?.[1])
  const before = peakKib()
  const socket = await plain(api)
  socket.write(`GET /${script} HTTP/1.1\r\nHost: ${api.host}:${api.port}\r\n\r\n`.repeat(800))
  await once(socket, 'readable')
  await wait(2_000)
  socket.destroy()
  expect(peakKib() - before).toBeLessThan(100 * 1024)
})

test('an unauthenticated client that pipelines requests without reading is disconnected', async () => {
  const to = portOf(device.apiFile().api)
  const socket = await plain(to)
  let responseCount = 0
  socket.on('data', (data) => {
    responseCount += String(data).split('HTTP/1.1 200').length - 1
  })
  const request = `GET / HTTP/1.1\r\nHost: ${to.host}:${to.port}\r\n\r\n`
  socket.write(request.repeat(2 * pipelinedMax))
  await until(
    'its end',
    async () => socket.readableEnded || socket.destroyed || responseCount > pipelinedMax,
  )
  socket.destroy()
  expect(responseCount).toBeLessThanOrEqual(pipelinedMax)
  await responses()
})
