import { once } from 'node:events'
import { connect } from 'node:tls'
import { afterEach, expect, test } from 'vitest'
import { codeCheck } from '../../../src-main/network/identity/code-check.ts'
import { pairWith } from '../../../src-main/network/identity/pair-with.ts'
import type { PairingLink } from '../../../src-main/network/identity/pairing.ts'
import { PairingWindow } from '../../../src-main/network/identity/pairing-window.ts'
import type { PeerFrame } from '../../../src-main/network/transport/frame.ts'
import { handshakeMs } from '../../../src-main/network/transport/limits.ts'
import type { PeerLink } from '../../../src-main/network/transport/link.ts'
import { PeerListener } from '../../../src-main/network/transport/listener.ts'
import { pairingDialer } from '../../../src-main/network/transport/pairing-link.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { memberProtocol } from '../../../src-main/network/transport/upgrade.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { credentialFor, hello, member } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import { closeAll, type Device, device, pass, quiet, until } from './network-scene.ts'
import { type RawPeer, rawPeer, rawSocket, upgradeStatus } from './raw-peer.ts'
import { recordingLog } from './recording-log.ts'

const listeners: PeerListener[] = []
afterEach(async () => {
  await closeAll()
  await Promise.all(listeners.splice(0).map((listener) => listener.close()))
})

/** Device 1, which knows members 2 and 3; 9 is a stranger. */
async function scene(): Promise<{ clock: ManualClock; a: Device }> {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  a.table = [member('1'), member('2'), member('3')]
  a.network.start()
  return { clock, a }
}

async function openListener(id: string, clock: ManualClock): Promise<PeerListener> {
  const listen = { host: '127.0.0.1', port: 0 }
  const listener = new PeerListener({ listen, hosts: () => [], clock, log: recordingLog() })
  listeners.push(listener)
  const started = await listener.start(tlsChannel(clock, credentialFor(id)))
  if (!started.ok) throw new Error(started.error.message)
  return listener
}

function byeOf(peer: RawPeer) {
  const bye = peer.received.find((frame): frame is Extract<PeerFrame, { kind: 'bye' }> => {
    return frame.kind === 'bye'
  })
  return bye?.bye
}

/** What a caller with this key, who says this, is told in the end. */
async function responseTo(a: Device, key: string, frame: PeerFrame): Promise<RawPeer> {
  const peer = await rawPeer(a.address, {}, memberProtocol, key)
  peer.send(frame)
  await until(() => peer.closed !== null)
  return peer
}

test('[N10] a key that no member has is rejected before a frame, and nothing of it is read', async () => {
  const { a } = await scene()
  expect(await upgradeStatus(a.address, {}, '9')).toBe(403)
  await expect(rawPeer(a.address, {}, memberProtocol, '9')).rejects.toThrow('403')
  expect(await upgradeStatus(a.address, {}, '2')).toBe(101)
  expect(a.log.lines.some((line) => line.includes('its key does not belong to a member'))).toBe(
    true,
  )
  expect(a.received.hellos).toEqual([])
})

test('[N9] an upgrade without a certificate gets no response', async () => {
  const { a } = await scene()
  const [host = '', port] = a.address.split(':')
  const socket = connect({ host, port: Number(port), rejectUnauthorized: false })
  let received = 0
  socket.on('data', (data) => {
    received += data.length
  })
  socket.on('error', () => undefined)
  socket.write(
    `GET / HTTP/1.1\r\nHost: ${a.address}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: ${memberProtocol}\r\n\r\n`,
  )
  await once(socket, 'close').catch(() => undefined)
  expect(received).toBe(0)
  expect(a.received.hellos).toEqual([])
})

test('[N11] a member that claims another’s id is rejected without learning our identity', async () => {
  const { a } = await scene()
  const peer = await responseTo(a, '3', { kind: 'hello', hello: hello('2') })
  expect(byeOf(peer)).toMatchObject({ reason: 'wrong-key', from: null })
  expect(a.network.isOnline('2') || a.network.isOnline('3')).toBe(false)
  expect(a.received.hellos).toEqual([])
})

test('[N11] a valid key with an unknown id, or with our own, is rejected', async () => {
  const { a } = await scene()
  const nobody = await responseTo(a, '2', { kind: 'hello', hello: hello('9') })
  expect(byeOf(nobody)).toMatchObject({ reason: 'unknown-member', from: null })
  const us = await responseTo(a, '2', { kind: 'hello', hello: hello('1') })
  expect(byeOf(us)).toMatchObject({ reason: 'clone', from: null })
  expect(a.received.hellos).toEqual([])
})

test('[N11] a replayed hello is rejected under another key', async () => {
  const { a } = await scene()
  const frame: PeerFrame = { kind: 'hello', hello: hello('2') }
  const honest = await rawPeer(a.address)
  honest.send(frame)
  await until(() => a.network.isOnline('2'))
  const replayed = await responseTo(a, '3', frame)
  expect(byeOf(replayed)?.reason).toBe('wrong-key')
  expect(a.network.isOnline('2')).toBe(true)
  expect(a.received.hellos).toHaveLength(1)
})

test('[N10] a removed member’s key is told of its removal and nothing else', async () => {
  const { a } = await scene()
  a.table = [member('1'), member('2', { removedAt: 77, removedBy: '3' }), member('3')]
  const peer = await responseTo(a, '2', { kind: 'hello', hello: hello('2') })
  expect(peer.received).toHaveLength(1)
  expect(byeOf(peer)).toEqual({ reason: 'removed', from: '1', index: 77, by: '3' })
})

test('a member whose record has no key is rejected', async () => {
  const { a } = await scene()
  a.table = [member('1'), member('2', { pin: null })]
  expect(await upgradeStatus(a.address, {}, '2')).toBe(403)
})

test('[N10] nothing is sent to a host with another key at a member’s old address', async () => {
  const { clock, a } = await scene()
  const stranger = await openListener('9', clock)
  const received: string[] = []
  let calls = 0
  stranger.admitMembers({
    knows: () => true,
    acceptPipe: () => false,
    accept: ({ link }: { link: PeerLink }) => {
      calls += 1
      link.listen({
        frame: ({ kind }) => received.push(kind),
        onActivity: () => undefined,
        closed: () => undefined,
      })
    },
  })
  a.network.hint(stranger.addresses[0] ?? '')
  await until(() => calls > 0)
  await pass(clock, 2_000)
  await quiet()
  expect(received).toEqual([])
})

test('a handshake that arrives byte by byte times out like a silent one', async () => {
  const { clock, a } = await scene()
  const socket = await rawSocket(a.address)
  socket.resume()
  const slowly = Uint8Array.of(22, 3, 1, 2, 0, 1, 0, 1, 252, 3, 3)
  for (const byte of slowly) {
    socket.write(Uint8Array.of(byte))
    await pass(clock, handshakeMs / slowly.length, handshakeMs / slowly.length)
  }
  await until(() => socket.destroyed || socket.readableEnded)
  expect(await upgradeStatus(a.address, {})).toBe(101)
})

test('a man in the middle pairs with neither side, even with the right code', async () => {
  const clock = new ManualClock()
  const joiner = await openListener('7', clock)
  const joins: unknown[] = []
  const window = new PairingWindow({
    random: seededRandom(41),
    clock,
    check: codeCheck(seededRandom(42)),
    pin: credentialFor('7').pin,
    isLong: false,
    pairingBlocker: () => null,
    describe: () => ({
      id: '7',
      name: 'ThinkPad',
      addresses: [],
      pin: credentialFor('7').pin,
      hasNotes: false,
    }),
    join: async (invitation) => {
      joins.push(invitation)
      return ok(null)
    },
    changed: () => undefined,
  })
  joiner.admitPairing((link) => window.accept(link))
  const code = window.state.kind === 'waiting' ? window.state.code : ''

  const between = await openListener('9', clock)
  const onward = pairingDialer(tlsChannel(clock, credentialFor('9')), clock)
  const relayed: string[] = []
  between.admitPairing((near) => void relay(near, relayed, onward(joiner.addresses[0] ?? '')))

  const outcome = await pairWith({
    address: between.addresses[0] ?? '',
    code,
    pin: credentialFor('1').pin,
    dial: pairingDialer(tlsChannel(clock, credentialFor('1')), clock),
    check: codeCheck(seededRandom(43)),
    clock,
  })
  expect(outcome).toMatchObject({ ok: false, error: { kind: 'wrong-code', triesLeft: 2 } })
  expect(relayed).toEqual(['try', 'share', 'proof', 'refused'])
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: 2 })
  expect(joins).toEqual([])
})

/** Hands on every message as it is, both ways. */
async function relay(
  near: PairingLink,
  seen: string[],
  dialing: ReturnType<ReturnType<typeof pairingDialer>>,
): Promise<void> {
  const early: Uint8Array[] = []
  let far: PairingLink | null = null
  const note = (bytes: Uint8Array) => {
    seen.push(String(JSON.parse(new TextDecoder().decode(bytes)).kind))
  }
  near.listen({
    message: (bytes) => {
      note(bytes)
      if (far === null) early.push(bytes)
      else far.send(bytes)
    },
    closed: () => far?.close(),
  })
  const dialed = await dialing
  if (!dialed.ok) throw new Error(dialed.error.message)
  far = dialed.value
  far.listen({
    message: (bytes) => {
      note(bytes)
      near.send(bytes)
    },
    closed: () => near.close(),
  })
  for (const bytes of early) far.send(bytes)
}
