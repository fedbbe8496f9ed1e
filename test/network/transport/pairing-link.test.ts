import { afterEach, expect, test } from 'vitest'
import { codeCheck } from '../../../src-main/network/identity/code-check.ts'
import { pairWith } from '../../../src-main/network/identity/pair-with.ts'
import type { DialPairing } from '../../../src-main/network/identity/pairing.ts'
import { PairingWindow } from '../../../src-main/network/identity/pairing-window.ts'
import {
  pairingMessageBytesMax,
  rejectionLogLinesMax,
  strangersPerHostMax,
} from '../../../src-main/network/transport/limits.ts'
import { PeerListener } from '../../../src-main/network/transport/listener.ts'
import {
  dialFirstAvailable,
  headStartMs,
  pairingDialer,
} from '../../../src-main/network/transport/pairing-link.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { credentialFor } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import { quiet, until } from './network-scene.ts'
import { type RawPeer, rawPeer, upgradeStatus } from './raw-peer.ts'
import { recordingLog } from './recording-log.ts'

const listeners: PeerListener[] = []
afterEach(async () => {
  await Promise.all(listeners.splice(0).map((listener) => listener.close()))
})

async function joiner() {
  const clock = new ManualClock()
  const { pin } = credentialFor('7')
  const listen = { host: '127.0.0.1', port: 0 }
  const log = recordingLog()
  const listener = new PeerListener({ listen, hosts: () => [], clock, log })
  listeners.push(listener)
  const started = await listener.start(tlsChannel(clock, credentialFor('7')))
  if (!started.ok) throw new Error(started.error.message)
  const [address = ''] = listener.addresses
  const window = new PairingWindow({
    random: seededRandom(6),
    clock,
    check: codeCheck(seededRandom(7)),
    pin,
    isLong: false,
    pairingBlocker: () => null,
    describe: () => ({
      id: '7',
      name: 'ThinkPad',
      addresses: [address],
      pin,
      hasNotes: false,
    }),
    join: async () => ok(null),
    changed: () => undefined,
  })
  const code = window.state.kind === 'waiting' ? window.state.code : ''
  const pair = (typed: string, to = address) =>
    pairWith({
      address: to,
      code: typed,
      pin: credentialFor('1').pin,
      dial: pairingDialer(tlsChannel(clock, credentialFor('1')), clock),
      check: codeCheck(seededRandom(8)),
      clock,
    })
  return { clock, log, listener, address, window, code, pair }
}

test('two devices pair over the peer listener, from the code to the joining', async () => {
  const { listener, window, code, pair } = await joiner()
  listener.admitPairing((link) => window.accept(link))
  const connection = await pair(code)
  if (!connection.ok) throw new Error(connection.error.message)
  expect(connection.value.joiner).toMatchObject({ id: '7', name: 'ThinkPad' })
  await connection.value.confirm({ id: '1', name: 'Desktop', bring: false })
  const invitation = { clusterId: 'a'.repeat(32), id: '7', members: [], bring: false, parent: null }
  expect(await connection.value.complete(invitation)).toEqual(ok(null))
  expect(window.state.kind).toBe('joined')
})

test('over the network, three wrong codes invalidate the code, and the right one then fails', async () => {
  const { listener, window, code, pair } = await joiner()
  listener.admitPairing((link) => window.accept(link))
  const wrong = String((Number(code) + 1) % 1_000_000).padStart(6, '0')
  for (const triesLeft of [2, 1, 0]) {
    expect(await pair(wrong)).toMatchObject({ ok: false, error: { kind: 'wrong-code', triesLeft } })
    await quiet()
  }
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'burnt' } })
})

test('a device that shows no code says so', async () => {
  const { code, pair } = await joiner()
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'closed' } })
})

test('an unreachable address gives an error message', async () => {
  const { listener, address, code, pair } = await joiner()
  await listener.close()
  expect(await pair(code)).toMatchObject({
    ok: false,
    error: expect.objectContaining({
      kind: 'unreachable',
      message: `Couldn’t reach Quire at ${address}. Check the address and try again.`,
    }),
  })
})

test('an invalid address is rejected with a reason', async () => {
  const { code, pair } = await joiner()
  for (const address of ['nonsense', '1.2.3:4', 'fe80::1:4711', '127.0.0.1:0']) {
    expect(await pair(code, address)).toMatchObject({ ok: false, error: { kind: 'not-allowed' } })
  }
})

test('a listener can be closed and opened again on its port, with another key', async () => {
  const { listener, address, clock } = await joiner()
  const keyThere = async () => {
    const connection = await tlsChannel(clock, credentialFor('1')).connect(
      '127.0.0.1',
      listener.port,
      3_000,
    )
    if (!connection.ok) return null
    connection.value.socket.destroy()
    return connection.value.proof.pin
  }
  expect(await keyThere()).toBe(credentialFor('7').pin)
  await listener.close()
  expect(listener.isOpen).toBe(false)
  expect(listener.addresses).toEqual([address])
  expect(await keyThere()).toBe(null)
  expect(await listener.start(tlsChannel(clock, credentialFor('8')))).toEqual(ok(null))
  expect(await keyThere()).toBe(credentialFor('8').pin)
})

test('a wildcard listener offers the machine’s current addresses', () => {
  let hosts = ['192.168.1.7', '2001:db8::7']
  const listen = { host: null, port: 4711 }
  const clock = new ManualClock()
  const listener = new PeerListener({ listen, hosts: () => hosts, clock, log: recordingLog() })
  expect(listener.addresses).toEqual(['192.168.1.7:4711', '[2001:db8::7]:4711'])
  hosts = ['10.0.0.3']
  expect(listener.addresses).toEqual(['10.0.0.3:4711'])
})

test('a fifth pairing connection from one address replaces the oldest', async () => {
  const { listener, window, address, clock } = await joiner()
  listener.admitPairing((link) => window.accept(link))
  const pairing = { 'Sec-WebSocket-Protocol': 'quire-pairing.1' }
  const visitors: RawPeer[] = []
  for (let at = 0; at < strangersPerHostMax; at++) visitors.push(await pairingSocket(address))
  expect(await upgradeStatus(address, pairing)).toBe(101)
  await until(() => visitors[0]?.closed !== null)
  expect(visitors.slice(1).every(({ closed }) => closed === null)).toBe(true)
  clock.advance(5_000)
  await until(() => visitors.every(({ closed }) => closed !== null))
  await quiet()
  expect(await upgradeStatus(address, pairing)).toBe(101)
})

test('a message above 64 KiB closes the pairing connection', async () => {
  const { listener, window, address } = await joiner()
  listener.admitPairing((link) => window.accept(link))
  const visitor = await pairingSocket(address)
  visitor.socket.send(new Uint8Array(pairingMessageBytesMax + 1))
  await until(() => visitor.closed !== null)
  // The unread rest resets the connection, upon which Windows drops the close frame that it has received.
  expect(process.platform === 'win32' ? [1009, 1006] : [1009]).toContain(visitor.closed)
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: 3 })
})

function pairingSocket(address: string) {
  return rawPeer(address, {}, 'quire-pairing.1')
}

test('the first address is dialed alone, for `headStartMs` or until it fails', async () => {
  const clock = new ManualClock()
  const dialed: string[] = []
  const dial: DialPairing = (address) => {
    dialed.push(address)
    const failed = fail({ kind: 'unreachable', message: 'Nobody.' } as const)
    return address === 'dead' ? Promise.resolve(failed) : new Promise(() => undefined)
  }
  void dialFirstAvailable(dial, ['typed', 'announced'], clock)('')
  clock.advance(headStartMs - 1)
  expect(dialed).toEqual(['typed'])
  clock.advance(1)
  void dialFirstAvailable(dial, ['dead', 'next'], clock)('')
  await quiet()
  expect(dialed).toEqual(['typed', 'announced', 'dead', 'next'])
})

test('`rejectionLogLinesMax` refused connections are logged in a minute', async () => {
  const { address, clock, log } = await joiner()
  const rejections = () => log.lines.filter((line) => line.includes('refused')).length
  for (let at = 0; at <= rejectionLogLinesMax; at++) await upgradeStatus(address, {})
  expect(rejections()).toBe(rejectionLogLinesMax)
  clock.advance(60_000)
  await upgradeStatus(address, {})
  expect(rejections()).toBe(rejectionLogLinesMax + 1)
})
