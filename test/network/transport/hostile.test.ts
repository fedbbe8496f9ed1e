import type { Socket } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import { encodeMessage } from '../../../src-main/consensus/raft/wire/message.ts'
import type { PeerFrame } from '../../../src-main/network/transport/frame.ts'
import {
  fragmentsMax,
  frameBytesMax,
  framesAtOnceMax,
  handshakeMs,
  helloMs,
  linksPerPeerMax,
  strangersPerHostMax,
  suspectMs,
} from '../../../src-main/network/transport/limits.ts'
import { memberProtocol } from '../../../src-main/network/transport/upgrade.ts'
import { clusterB, heartbeat, hello, member } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import { closeAll, type Device, device, pass, quiet, until } from './network-scene.ts'
import {
  type RawPeer,
  rawExchange,
  rawPeer,
  rawSecure,
  rawSocket,
  upgradeStatus,
} from './raw-peer.ts'

afterEach(closeAll)

/** Device 1, which knows members 2 and 3. */
async function scene(): Promise<{ clock: ManualClock; a: Device }> {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  a.table = [member('1'), member('2'), member('3')]
  a.network.start()
  return { clock, a }
}

/** Somebody at device 1 who has said a good hello as member 2. */
async function greeted(a: Device, options: object = {}): Promise<RawPeer> {
  const peer = await rawPeer(a.address, options)
  peer.send({ kind: 'hello', hello: hello('2') })
  await until(() => peer.received.some(({ kind }) => kind === 'hello'))
  return peer
}

function byeReason(peer: RawPeer): string | undefined {
  const bye = peer.received.find(
    (frame): frame is Extract<PeerFrame, { kind: 'bye' }> => frame.kind === 'bye',
  )
  return bye?.bye.reason
}

test('a browser page is rejected by its Origin, its cookies or a rebound host name', async () => {
  const { a } = await scene()
  const port = a.address.split(':')[1]
  expect(await upgradeStatus(a.address, {})).toBe(101)
  expect(await upgradeStatus(a.address, { Origin: `http://${a.address}` })).toBe(403)
  expect(await upgradeStatus(a.address, { Origin: 'null' })).toBe(403)
  expect(await upgradeStatus(a.address, { Cookie: 'a=b' })).toBe(403)
  expect(await upgradeStatus(a.address, { Host: `localhost:${port}` })).toBe(403)
  expect(await upgradeStatus(a.address, { Host: `evil.example:${port}` })).toBe(403)
  expect(await upgradeStatus(a.address, { Host: undefined })).not.toBe(101)
  expect(a.log.lines.filter((line) => line.includes('refused an upgrade')).length).toBeGreaterThan(
    4,
  )
})

test('without a subprotocol of ours, or with more than one, there is no upgrade', async () => {
  const { a } = await scene()
  for (const protocol of [undefined, '', 'chat', 'quire-peer.2', 'quire-peer.1, chat']) {
    expect(await upgradeStatus(a.address, { 'Sec-WebSocket-Protocol': protocol })).toBe(403)
  }
})

test('a pairing request is rejected while no code is shown', async () => {
  const { a } = await scene()
  expect(await upgradeStatus(a.address, { 'Sec-WebSocket-Protocol': 'quire-pairing.1' })).toBe(503)
})

test('no peer is accepted without a membership', async () => {
  const { a } = await scene()
  await a.network.close()
  expect(await upgradeStatus(a.address, {})).toBe(503)
})

test('plain requests and bytes that are no HTTP get nothing', async () => {
  const { a } = await scene()
  const host = `Host: ${a.address}\r\n`
  expect(await rawExchange(a.address, `GET / HTTP/1.1\r\n${host}\r\n`)).toBe('')
  expect(
    await rawExchange(a.address, `GET / HTTP/1.1\r\n${host}Expect: 100-continue\r\n\r\n`),
  ).toBe('')
  expect(await rawExchange(a.address, '\u0016\u0003\u0001\u0002\u0000garbage\r\n\r\n')).toBe('')
  expect(await rawExchange(a.address, `GET / HTTP/1.1\r\nX: ${'x'.repeat(9_000)}\r\n\r\n`)).toBe('')
  expect(await upgradeStatus(a.address, {})).toBe(101)
})

test('half a request is cut off after three seconds, and members get in again', async () => {
  const { clock, a } = await scene()
  const sockets: Socket[] = []
  for (let at = 0; at < strangersPerHostMax; at++) {
    // Half of them stop in the middle of their first TLS record, which says that 512 bytes follow.
    const isSecure = at % 2 === 0
    const socket = isSecure ? await rawSecure(a.address) : await rawSocket(a.address)
    socket.write(isSecure ? 'GET / HTTP/1.1\r\nHo' : Uint8Array.of(22, 3, 1, 2, 0, 1, 0, 1, 252))
    socket.resume()
    sockets.push(socket)
  }
  await quiet()
  clock.advance(handshakeMs - 1)
  await quiet()
  expect(sockets.some(({ readyState }) => readyState !== 'open')).toBe(false)
  clock.advance(1)
  await until(() => sockets.every(({ destroyed, readableEnded }) => destroyed || readableEnded))
  await greeted(a)
})

test('idle connections do not lock members out', async () => {
  const { a } = await scene()
  const silent: Socket[] = []
  for (let at = 0; at < 3 * strangersPerHostMax; at++) silent.push(await rawSocket(a.address))
  for (const socket of silent) socket.resume()
  await greeted(a)
  expect(silent.at(-1)?.readyState).toBe('open')
  for (const socket of silent) socket.destroy()
})

test('a thousand half-open sockets hold only four connection slots', async () => {
  const { clock, a } = await scene()
  let open = 0
  for (let at = 0; at < 1_000; at++) {
    const socket = await rawSocket(a.address)
    open += 1
    socket.once('close', () => {
      open -= 1
    })
    socket.resume()
  }
  await until(() => open <= strangersPerHostMax)
  clock.advance(handshakeMs)
  await until(() => open === 0)
  await greeted(a)
})

test('a connection that stays silent after the upgrade is closed in three seconds', async () => {
  const { clock, a } = await scene()
  const peers: RawPeer[] = []
  for (let at = 0; at < strangersPerHostMax; at++) peers.push(await rawPeer(a.address))
  // The next one takes the place of the oldest.
  expect(await upgradeStatus(a.address, {})).toBe(101)
  await until(() => peers[0]?.closed !== null)
  clock.advance(helloMs)
  await until(() => peers.every(({ closed }) => closed !== null))
  await quiet()
  await greeted(a)
})

test('members do not count against the limit of unauthenticated connections', async () => {
  const { a } = await scene()
  a.table = Array.from({ length: 12 }, (_, at) => member(String(at + 1)))
  for (let id = 2; id <= 12; id++) {
    const peer = await rawPeer(a.address, {}, memberProtocol, String(id))
    peer.send({ kind: 'hello', hello: hello(String(id)) })
    await until(() => peer.received.length > 0)
  }
  expect(a.table.filter(({ id }) => a.network.isOnline(id))).toHaveLength(11)
})

test('[N1] any frame before the hello closes the connection unread', async () => {
  const { a } = await scene()
  const frames: PeerFrame[] = [
    { kind: 'raft', message: encodeMessage(heartbeat('2', '1')) },
    { kind: 'request', id: 1, name: 'x', body: null },
    { kind: 'offer', stream: 1, size: 1, message: encodeMessage(heartbeat('2', '1')) },
  ]
  for (const frame of frames) {
    const peer = await rawPeer(a.address)
    peer.send(frame)
    peer.send({ kind: 'hello', hello: hello('2') })
    await until(() => peer.closed !== null)
    expect(byeReason(peer)).toBe('malformed')
  }
  expect(a.received.messages).toEqual([])
  expect(a.received.hellos).toEqual([])
})

test('[24] [N1] another cluster and an unknown device are rejected without learning our identity', async () => {
  const { a } = await scene()
  const cases = [
    [hello('2', { cluster: clusterB }), 'foreign-cluster'],
    [hello('9'), 'unknown-member'],
  ] as const
  for (const [payload, reason] of cases) {
    const peer = await rawPeer(a.address)
    peer.send({ kind: 'hello', hello: payload })
    await until(() => peer.closed !== null)
    expect(peer.received).toEqual([
      { kind: 'bye', bye: { reason, from: null, index: null, by: null } },
    ])
    expect(a.log.lines.some((line) => line.includes(reason))).toBe(true)
  }
})

test('[24] [N2] a member that forges a sender or recipient is disconnected and logged', async () => {
  const { a } = await scene()
  const lies = [
    heartbeat('3', '1'),
    heartbeat('2', '3'),
    heartbeat('1', '1'),
    newMessage('MsgHup', { from: 2n, to: 1n }),
    newMessage('MsgApp', { from: 2n, to: 1n, term: 2 ** 52 }),
    newMessage('MsgSnap', { from: 2n, to: 1n }),
  ]
  for (const lie of lies) {
    const peer = await greeted(a)
    peer.send({ kind: 'raft', message: encodeMessage(lie) })
    peer.send({ kind: 'raft', message: encodeMessage(heartbeat('2', '1')) })
    await until(() => peer.closed !== null)
    expect(byeReason(peer)).toBe('malformed')
    await until(() => !a.network.isOnline('2'))
  }
  expect(a.received.messages).toEqual([])
  expect(a.log.lines.filter((line) => line.startsWith('warn net: 2 sent'))).toHaveLength(
    lies.length,
  )
})

test('garbage from a member ends its link: frames of no kind, torn frames, text, a second hello', async () => {
  const { a } = await scene()
  const garbage: (Uint8Array | string)[] = [
    new Uint8Array(0),
    Uint8Array.of(99, 1, 2, 3),
    Uint8Array.of(2, 0xff, 0xff, 0xff),
    Uint8Array.of(1, 0x7b),
    Uint8Array.of(7, 0, 0, 0, 1),
    'a text message',
  ]
  for (const bytes of garbage) {
    const peer = await greeted(a)
    peer.socket.send(bytes)
    await until(() => peer.closed !== null)
    expect(byeReason(peer)).toBe('malformed')
    await until(() => !a.network.isOnline('2'))
  }
  const peer = await greeted(a)
  peer.send({ kind: 'hello', hello: hello('2') })
  await until(() => peer.closed !== null)
  expect(byeReason(peer)).toBe('malformed')
})

test('a frame of 1 MiB is read, one byte more closes with 1009', async () => {
  const { a } = await scene()
  const peer = await greeted(a)
  const request = (bytes: number) => {
    const frame = new Uint8Array(bytes).fill(0x20)
    frame.set([4, 0, 0, 0, 1])
    frame.set(new TextEncoder().encode('{"name":"n","body":1}'), 5)
    return frame
  }
  peer.socket.send(request(frameBytesMax))
  await until(() => peer.received.some(({ kind }) => kind === 'response'))
  peer.socket.send(request(frameBytesMax + 1))
  await until(() => peer.closed !== null)
  expect(peer.closed).toBe(1009)
})

test('endless fragments close the link with 1008', async () => {
  const { a } = await scene()
  const peer = await greeted(a)
  for (let at = 0; at <= fragmentsMax; at++) {
    peer.socket.send(Uint8Array.of(1), { fin: false, binary: true })
  }
  await until(() => peer.closed !== null)
  expect(peer.closed).toBe(1008)
})

test('a compressed frame is rejected without being inflated', async () => {
  const { a } = await scene()
  const peer = await rawPeer(a.address, { perMessageDeflate: true })
  expect(peer.socket.extensions).toBe('')
})

test('[N4] of two links the side with the lower id keeps the newest, and closes the other with a reason', async () => {
  const { a } = await scene()
  const older = await greeted(a)
  const newer = await greeted(a)
  await until(() => older.closed !== null)
  expect(byeReason(older)).toBe('superseded')
  expect(newer.closed).toBe(null)
  expect(a.received.presence).toEqual([{ id: '2', online: true }])
})

test('[N4] the side with the higher id lets the other choose a link, and holds at most two', async () => {
  const clock = new ManualClock()
  const c = await device('3', { clock })
  c.table = [member('2'), member('3')]
  c.network.start()
  const first = await greeted(c)
  const second = await greeted(c)
  await quiet()
  expect([first.closed, second.closed]).toEqual([null, null])
  const third = await greeted(c)
  await until(() => first.closed !== null)
  expect([second.closed, third.closed]).toEqual([null, null])
  expect(linksPerPeerMax).toBe(2)
  // It speaks on the newest and listens to both.
  c.network.send(heartbeat('3', '2'))
  await until(() => third.received.some(({ kind }) => kind === 'raft'))
  second.send({ kind: 'raft', message: encodeMessage(heartbeat('2', '3')) })
  await until(() => c.received.messages.length === 1)
  expect(c.received.presence).toEqual([{ id: '2', online: true }])
})

test('[51] a silent link is suspected, alternatives are dialed, and it is closed after half a minute', async () => {
  const { clock, a } = await scene()
  const peer = await greeted(a, { autoPong: false })
  await pass(clock, 9_000)
  expect(a.network.isOnline('2')).toBe(true)
  a.network.send(heartbeat('1', '2'))
  await pass(clock, 6_000)
  expect(a.network.isOnline('2')).toBe(false)
  expect(peer.closed).toBe(null)
  peer.send({ kind: 'raft', message: encodeMessage(heartbeat('2', '1')) })
  await until(() => a.network.isOnline('2'))
  await pass(clock, 31_000, 1_000)
  await until(() => peer.closed !== null)
  expect(a.log.lines).toContain('info net: lost the connection to 2: silent')
})

test('[45] a network change pings every link: responsive ones stay, others are redialed', async () => {
  const { clock, a } = await scene()
  await greeted(a, { autoPong: false })
  const other = await rawPeer(a.address, {}, memberProtocol, '3')
  other.send({ kind: 'hello', hello: hello('3') })
  await until(() => a.network.isOnline('3'))
  a.network.onNetworkChanged()
  await pass(clock, suspectMs)
  expect(a.network.isOnline('2')).toBe(false)
  expect(a.network.isOnline('3')).toBe(true)
})

test('a quiet peer that answers pings stays', async () => {
  const { clock, a } = await scene()
  const peer = await greeted(a)
  await pass(clock, 120_000, 1_000)
  expect(peer.closed).toBe(null)
  expect(a.received.presence).toEqual([{ id: '2', online: true }])
})

test('[51] after a sleep every link is treated as dead', async () => {
  const { clock, a } = await scene()
  const peer = await greeted(a, { autoPong: false })
  clock.jump(8 * 3_600_000)
  await until(() => peer.closed !== null)
  expect(a.network.isOnline('2')).toBe(false)
})

test('a response to an unknown request is dropped', async () => {
  const { a } = await scene()
  const peer = await greeted(a)
  peer.send({ kind: 'response', id: 77, response: { ok: true, value: 1 } })
  peer.send({ kind: 'raft', message: encodeMessage(heartbeat('2', '1')) })
  await until(() => a.received.messages.length === 1)
  expect(peer.closed).toBe(null)
})

test('a flood of requests gets busy responses while the first ones are still handled', async () => {
  const { a } = await scene()
  let requestCount = 0
  a.onRequest = () => {
    requestCount += 1
    return new Promise(() => undefined)
  }
  const peer = await greeted(a)
  for (let id = 1; id <= 100; id++) peer.send({ kind: 'request', id, name: 'n', body: null })
  await until(() => peer.received.filter(({ kind }) => kind === 'response').length === 36)
  expect(requestCount).toBe(64)
})

test('a flooding member is paused for a while and then read again', async () => {
  const { clock, a } = await scene()
  const peer = await greeted(a)
  const beat: PeerFrame = { kind: 'raft', message: encodeMessage(heartbeat('2', '1')) }
  const flood = 4 * framesAtOnceMax
  for (let at = 0; at < flood; at++) peer.send(beat)
  await until(() => a.received.messages.length >= framesAtOnceMax)
  await quiet()
  const received = a.received.messages.length
  // What had been read together with the last one is still looked at.
  expect(received).toBeLessThan(2 * framesAtOnceMax)
  await pass(clock, 2_000)
  await until(() => a.received.messages.length === flood)
  expect(peer.closed).toBe(null)
})

test('a port in use fails with an error that names it', async () => {
  const { a, clock } = await scene()
  await expect(device('5', { clock, port: Number(a.address.split(':')[1]) })).rejects.toThrow(
    /EADDRINUSE/,
  )
})
