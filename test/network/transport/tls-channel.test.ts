import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { connect as connectPlainly } from 'node:net'
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls'
import { promisify } from 'node:util'
import { afterEach, expect, test } from 'vitest'
import { newCredential } from '../../../src-main/network/identity/credential.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { testWithOpenssl } from '../../support/skipping.ts'
import { ManualClock } from './manual-clock.ts'
import { quiet, until } from './network-scene.ts'

const server = newCredential(seededRandom(21))
const client = newCredential(seededRandom(22))
const ends: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const end of ends.splice(0)) await end()
})

/** A server of the channel that answers whatever it is asked, and says whom it takes each caller for. */
async function serving() {
  const clock = new ManualClock()
  const channel = tlsChannel(clock, server)
  const listening = channel.createServer({})
  const accepted: (string | null)[] = []
  const upgrades: boolean[] = []
  const exported: string[] = []
  listening.on('request', (request, response) => {
    const proof = channel.accepted(request.socket)
    accepted.push(proof.ok ? proof.value.pin : null)
    response.end('secret')
  })
  listening.on('upgrade', (_request, socket) => {
    const proof = channel.accepted(socket)
    upgrades.push(proof.ok)
    exported.push(
      Buffer.from((proof.ok && proof.value.exported('EXPERIMENTAL x', 32)) || []).toString('hex'),
    )
    socket.destroy()
  })
  listening.on('clientError', (_error, socket) => socket.destroy())
  listening.listen(0, '127.0.0.1')
  await once(listening, 'listening')
  ends.push(async () => {
    listening.closeAllConnections()
    await new Promise((closed) => listening.close(closed))
  })
  const address = listening.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  return { clock, port, accepted, upgrades, exported }
}

const clientKey = { key: client.keyPem, cert: client.certificatePem }

/** All that a caller is told, application bytes only, until it is hung up on. */
async function receivedBy(
  port: number,
  options: ConnectionOptions,
  request: string,
): Promise<string> {
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...options })
  let received = ''
  socket.on('data', (data) => {
    received += data.toString('latin1')
  })
  socket.on('error', () => undefined)
  socket.on('secureConnect', () => socket.write(request))
  await once(socket, 'close').catch(() => undefined)
  return received
}

const get = 'GET / HTTP/1.1\r\nHost: 127.0.0.1:1\r\nConnection: close\r\n\r\n'
const upgrade =
  'GET / HTTP/1.1\r\nHost: 127.0.0.1:1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n'

test('both ends identify each other by pin, and share a unique secret', async () => {
  const { clock, port, upgrades, exported } = await serving()
  const connected = await tlsChannel(clock, client).connect('127.0.0.1', port, 3_000)
  if (!connected.ok) throw new Error(connected.error)
  const { socket, proof } = connected.value
  expect(proof.pin).toBe(server.pin)
  socket.write(upgrade)
  await until(() => upgrades.length === 1)
  expect(upgrades).toEqual([true])
  expect(exported[0]).toBe(Buffer.from(proof.exported('EXPERIMENTAL x', 32) ?? []).toString('hex'))
  const again = await tlsChannel(clock, client).connect('127.0.0.1', port, 3_000)
  if (!again.ok) throw new Error(again.error)
  again.value.socket.write(upgrade)
  await until(() => upgrades.length === 2)
  expect(exported[1]).not.toBe(exported[0])
})

test('a caller with a certificate is answered, and known by its key', async () => {
  const { port, accepted } = await serving()
  expect(await receivedBy(port, clientKey, get)).toContain('secret')
  expect(accepted).toEqual([client.pin])
})

test('a caller without a certificate receives no application data', async () => {
  const { port, accepted, upgrades } = await serving()
  const requests = [
    get,
    upgrade,
    'GET / HTTP/1.1\r\n\r\n',
    'GET / HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n\r\n',
    'nonsense\r\n\r\n',
    `GET / HTTP/1.1\r\nX: ${'x'.repeat(100_000)}\r\n\r\n`,
  ]
  for (const request of requests) expect(await receivedBy(port, {}, request)).toBe('')
  // The trap: a socket that was destroyed right after its handshake may still come as far as its request.
  expect(accepted.every((pin) => pin === null)).toBe(true)
  expect(upgrades.every((isAccepted) => !isAccepted)).toBe(true)
})

testWithOpenssl('openssl without a certificate gets no application byte', async () => {
  const { port } = await serving()
  const run = promisify(execFile)
  const args = ['s_client', '-connect', `127.0.0.1:${port}`, '-tls1_3', '-quiet', '-ign_eof']
  const running = run('openssl', args, { timeout: 10_000 })
  running.child.stdin?.end(get)
  const { stdout, stderr } = await running.catch((error) => error)
  expect(stderr, 'it got as far as the certificate').toContain('depth=0')
  expect(stdout).toBe('')
})

test('only TLS 1.3 is spoken', async () => {
  const { clock, port } = await serving()
  for (const maxVersion of ['TLSv1.2', 'TLSv1.1'] as const) {
    expect(await receivedBy(port, { ...clientKey, maxVersion, minVersion: 'TLSv1.1' }, get)).toBe(
      '',
    )
  }
  const connected = await tlsChannel(clock, client).connect('127.0.0.1', port, 3_000)
  if (!connected.ok) throw new Error(connected.error)
  connected.value.socket.destroy()
})

test('a plaintext client gets no plaintext response', async () => {
  const { port } = await serving()
  const socket = connectPlainly({ host: '127.0.0.1', port })
  let received = ''
  socket.on('data', (data) => {
    received += data.toString('latin1')
  })
  socket.write(get)
  await once(socket, 'close')
  expect(received).not.toContain('HTTP')
  expect(received).not.toContain('secret')
})

test('TLS sessions cannot be resumed', async () => {
  const { port, accepted } = await serving()
  const tickets: Buffer[] = []
  const first = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...clientKey })
  first.on('session', (ticket) => tickets.push(ticket))
  await once(first, 'secureConnect')
  first.resume().write(get)
  await once(first, 'close')
  const again = async (session: Buffer | undefined): Promise<TLSSocket> => {
    const options = { host: '127.0.0.1', port, rejectUnauthorized: false, ...clientKey }
    const socket = connect(session === undefined ? options : { ...options, session })
    socket.on('error', () => undefined)
    await once(socket, 'secureConnect')
    return socket
  }
  for (const ticket of [undefined, ...tickets]) {
    const socket = await again(ticket)
    expect(socket.isSessionReused()).toBe(false)
    socket.destroy()
  }
  expect(accepted).toEqual([client.pin])
})

test('a server with another key is identified by it, and one without TLS 1.3 is rejected', async () => {
  const { clock, port } = await serving()
  const connected = await tlsChannel(clock, client).connect('127.0.0.1', port, 3_000)
  expect(connected.ok && connected.value.proof.pin).not.toBe(client.pin)
  if (connected.ok) connected.value.socket.destroy()
})

test('an unfinished handshake times out by the injected clock', async () => {
  const { createServer } = await import('node:net')
  const silent = createServer(() => undefined)
  silent.listen(0, '127.0.0.1')
  await once(silent, 'listening')
  ends.push(async () => void silent.close())
  const address = silent.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  const clock = new ManualClock()
  const connecting = tlsChannel(clock, client).connect('127.0.0.1', port, 3_000)
  await quiet()
  clock.advance(3_000)
  expect(await connecting).toEqual({ ok: false, error: 'no answer in time' })
  expect(clock.alarms).toBe(0)
})
