/** The real listener on loopback, on a manual clock, without a device. */
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect as connectSecurely } from 'node:tls'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { WebSocket } from 'ws'
import {
  connectionCost,
  connectionsMax,
  PhoneConnections,
  pipelinedMax,
  requestsAtOnceMax,
  requestsPerSecondMax,
  responseMsMax,
  strangerMsMax,
} from '../../../src-main/entry/serve/phones/phone-connections.ts'
import { startPhoneListener } from '../../../src-main/entry/serve/phones/phone-listener.ts'
import {
  bytesWaitingMax,
  strangerBytesMax,
} from '../../../src-main/entry/serve/phones/phone-sockets.ts'
import { renewAfterMs } from '../../../src-main/network/certificates/certificates.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { frameBytesMax, headerBytesMax } from '../../../src-main/network/transport/limits.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { errorOf, until, value } from '../../app/support/devices.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { rootPemOf } from '../../support/phones.ts'

const proxy = 'https://notes.example.org'
const nothing = (): void => undefined
const assets = mkdtempSync(join(tmpdir(), 'quire-phone-assets-'))
mkdirSync(join(assets, 'assets'))
writeFileSync(join(assets, 'phone.html'), 'the app')
afterAll(() => rmSync(assets, { recursive: true }))

function start(more = {}, hosts?: () => string[]) {
  const clock = new ManualClock()
  const disk = new LyingDisk()
  const sockets = []
  const accept = (socket) => {
    const seen = { socket, lengths: [], isClosed: false }
    sockets.push(seen)
    return {
      receive: (data) => seen.lengths.push(data.length),
      close: () => Object.assign(seen, { isClosed: true }),
    }
  }
  const ports = { disk, vault: fileVault, clock, random: systemRandom, log: { warn: nothing } }
  const request = { discovery: false, host: '127.0.0.1', ports: [0], proxy, mayMakeRoot: true }
  const all = { ...ports, ...request, accept, changed: nothing, ...more }
  return { clock, disk, sockets, started: startPhoneListener({ assets, hosts }, all) }
}

async function listening(more = {}, hosts?: () => string[]) {
  const { started, ...parts } = start(more, hosts)
  const listener = value(await started)
  onTestFinished(() => listener.close())
  const { port } = listener.state
  const open = async (origin?: string) => {
    const client = new WebSocket(`ws://127.0.0.1:${port}/phone/socket`, { origin })
    await once(client.on('error', nothing), 'open')
    return { client, seen: parts.sockets.at(-1) }
  }
  return { ...parts, listener, port, open }
}

/** All that comes back until the connection closes. */
async function exchange(port: number, text: string): Promise<string> {
  const socket = connect(port, '127.0.0.1').on('error', nothing)
  let received = ''
  socket.on('data', (data) => (received += data)).write(text)
  await new Promise((resolve) => socket.once('close', resolve))
  return received
}

test('behind a proxy it speaks plain HTTP, makes no certificate, and pairs only from the proxy’s origin', async () => {
  const { listener, disk, port, open } = await listening()
  expect(listener.state).toMatchObject({ appUrl: `${proxy}/`, fingerprint: null })
  expect(await (await fetch(`http://127.0.0.1:${port}/`)).text()).toBe('the app')
  expect((await fetch(`http://127.0.0.1:${port}/setup`)).status).toBe(404)
  expect(await disk.names('')).toEqual([])
  expect((await open(proxy)).seen.socket.mayPair).toBe(true)
  expect((await open('https://other.example.org')).seen.socket.mayPair).toBe(false)
})

test('a busy port is named, and the next one is tried', async () => {
  const other = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void other.close())
  await once(other, 'listening')
  const { port } = other.address()
  expect(errorOf(await start({ ports: [port] }).started)).toMatchObject({
    kind: 'port',
    message: { text: expect.stringContaining(`another program is using port ${port}`) },
  })
  expect((await listening({ ports: [port, 0] })).port).not.toBe(port)
})

test('the certificate follows new addresses and is renewed, under the same root', async () => {
  let hosts = ['192.168.1.7']
  const clock = new ManualClock()
  let wallMs = Date.now() - renewAfterMs
  clock.wall = () => new Date(wallMs).toISOString()
  const { listener, port } = await listening({ proxy: null, clock }, () => hosts)
  const ca = await rootPemOf({ port })
  const servername = new URL(listener.state.appUrl).hostname
  const leaf = async () => {
    const socket = connectSecurely({ host: '127.0.0.1', port, servername, ca })
    await once(socket, 'secureConnect')
    const certificate = socket.getPeerX509Certificate()
    socket.destroy()
    return certificate
  }
  expect((await leaf()).checkIP('192.168.1.7')).toBeDefined()
  hosts = ['203.0.113.5', '10.0.0.4', 'fd00::4', 'fe80::1%eth0']
  await listener.refresh()
  const moved = await leaf()
  expect([moved.checkIP('192.168.1.7'), moved.checkIP('10.0.0.4')]).toEqual([undefined, '10.0.0.4'])
  expect(listener.state).toMatchObject({
    addressUrls: [`https://10.0.0.4:${port}/`, `https://[fd00::4]:${port}/`],
    setupUrl: `http://10.0.0.4:${port}/setup`,
  })
  wallMs += renewAfterMs
  await listener.refresh()
  expect(Date.parse((await leaf()).validTo)).toBeGreaterThan(Date.parse(moved.validTo))
})

test('a socket may send only a little before it is proven, and then frames up to the limit', async () => {
  const { open } = await listening()
  const stranger = await open()
  const frameHeaderBytes = 8
  stranger.client.send(Buffer.alloc(strangerBytesMax - frameHeaderBytes))
  await until('it has arrived', () => stranger.seen.lengths.length === 1)
  stranger.client.send('')
  await once(stranger.client, 'close')
  expect(stranger.seen.lengths).toHaveLength(1)

  const { client, seen } = await open()
  seen.socket.proven()
  client.send(Buffer.alloc(frameBytesMax))
  client.send(Buffer.alloc(frameBytesMax + 1))
  await once(client, 'close')
  expect(seen.lengths).toEqual([frameBytesMax])
})

test('a socket that is not proven in time is closed', async () => {
  const { clock, open } = await listening()
  const stranger = await open()
  const phone = await open()
  clock.advance(strangerMsMax - 1)
  phone.seen.socket.proven()
  clock.advance(1)
  await once(stranger.client, 'close')
  phone.client.send('still here')
  await until('it has arrived', () => phone.seen.lengths.length === 1)
})

test('a phone that does not read is disconnected above the send buffer’s limit', async () => {
  const { open } = await listening()
  const { client, seen } = await open()
  const frame = Buffer.alloc(frameBytesMax)
  let received = 0
  client.on('message', () => received++)
  const fitting = bytesWaitingMax / frameBytesMax
  for (let sent = 0; sent < fitting; sent++) seen.socket.send(frame)
  await until('all have arrived', () => received === fitting)
  // The system's own buffers take some more.
  for (let sent = 0; sent < 3 * fitting; sent++) seen.socket.send(frame)
  await until('it is disconnected', () => seen.isClosed)
})

test('headers and pipelined requests are limited', async () => {
  const { port } = await listening()
  const get = (headers = '') => `GET / HTTP/1.1\r\nHost: a\r\n${headers}\r\n`
  const last = (bytes = 0) => get(`Connection: close\r\nX: ${'x'.repeat(bytes)}\r\n`)
  expect(await exchange(port, last(headerBytesMax - 64))).toContain('200 OK')
  expect(await exchange(port, last(headerBytesMax))).toContain('431')
  const answered = await exchange(port, get().repeat(pipelinedMax - 1) + last())
  expect(answered.match(/200 OK/g)).toHaveLength(pipelinedMax)
  expect(await exchange(port, get().repeat(pipelinedMax) + last())).toBe('')
})

function counted() {
  const clock = new ManualClock()
  const connections = new PhoneConnections(clock)
  const open = (remoteAddress: string) => {
    const destroy = () => Object.assign(socket, { destroyed: true })
    const socket = { remoteAddress, destroyed: false, on: nothing, once: nothing, destroy }
    return { socket, stranger: connections.admit(socket as unknown as Socket) }
  }
  return { clock, open }
}

test('above the limit, the address with the most connections loses its oldest, and no phone is evicted', () => {
  const { open } = counted()
  const phone = open('10.0.0.9')
  const newcomer = open('10.0.0.2')
  phone.stranger.proven()
  const many = Array.from({ length: connectionsMax - 2 }, () => open('10.0.0.9'))
  const closed = () => [phone, newcomer, ...many].filter(({ socket }) => socket.destroyed)
  expect(closed()).toEqual([])
  open('10.0.0.2')
  expect(closed()).toEqual([many[0]])
})

test('a response has longer than a request, and then the next request is awaited', () => {
  const { clock, open } = counted()
  const slow = open('10.0.0.2')
  const idle = open('10.0.0.2')
  for (const { stranger } of [slow, idle]) stranger.beginRequest()
  clock.advance(responseMsMax - 1)
  idle.stranger.endRequest()
  expect(slow.socket.destroyed).toBe(false)
  clock.advance(1)
  expect(slow.socket.destroyed).toBe(true)
  clock.advance(strangerMsMax - 2)
  expect(idle.socket.destroyed).toBe(false)
  clock.advance(1)
  expect(idle.socket.destroyed).toBe(true)
})

test('each address has its own rate of connections and requests', () => {
  const { clock, open } = counted()
  const served = (): number => {
    const { stranger } = open('10.0.0.9')
    let count = 0
    for (; stranger.beginRequest(); count++) stranger.endRequest()
    return count
  }
  expect(served()).toBe(requestsAtOnceMax - connectionCost)
  expect(open('10.0.0.9')).toMatchObject({ stranger: null, socket: { destroyed: true } })
  expect(open('10.0.0.2').socket.destroyed).toBe(false)
  clock.advance(1_000)
  expect(served()).toBe(requestsPerSecondMax - connectionCost)
})
