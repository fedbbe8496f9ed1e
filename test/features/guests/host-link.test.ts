import { expect, test, vi } from 'vitest'
import { doubtfulMs, redialMsMax } from '../../../src-main/features/guests/host-link.ts'
import { dialMsMax, originOf } from '../../../src-main/features/guests/host-socket.ts'
import { silentMsMax } from '../../../src-main/features/guests/link-protocol.ts'
import { pairWithHost } from '../../../src-main/features/guests/pair-with-host.ts'
import {
  messagesAtOnceMax,
  messagesPerSecondMax,
  textLengthMax,
} from '../../../src-main/features/guests/phones/phone-session.ts'
import { errorOf, value } from '../../app/support/devices.ts'
import { origin, Rig, settled } from './rig.ts'

async function linked(catchUp?: () => void) {
  const rig = await new Rig().start()
  const pairing = await rig.pair()
  return { rig, pairing, link: await rig.link(pairing, catchUp) }
}

const isServed = async ({ phones }: Rig) => (await phones.state()).phones[0].isConnected

test('an idle link stays up, and its token stands in no address', async () => {
  const { rig, link } = await linked()
  await rig.pass(4 * silentMsMax, 1_000)
  expect(link.status).toEqual({
    connection: 'connected',
    hostName: 'Laptop',
    lastContact: Date.parse(rig.clock.wall()),
    origin,
    keptOrigins: [],
  })
  const url = 'wss://quire-0123456789.local:7847/phone/socket'
  expect(rig.dialed.map((each) => each.url)).toEqual([url, url])
})

test('both ends give up a silent socket, and keep the time of the last contact', async () => {
  const { rig, link } = await linked()
  const contact = rig.clock.wall()
  rig.drops = () => true
  await rig.pass(silentMsMax - 1, 1_000)
  expect([link.status.connection, await isServed(rig)]).toEqual(['connected', true])
  await rig.pass(1)
  expect(link.status).toMatchObject({ connection: 'offline', lastContact: Date.parse(contact) })
  expect((await rig.phones.state()).phones).toMatchObject([
    { isConnected: false, lastContact: contact },
  ])
})

test('it dials ever more slowly, and at once on request', async () => {
  const { rig, link } = await linked()
  value(await rig.phones.turnOff())
  await rig.pass(24_000)
  const times = rig.dialed.slice(1).map(({ at }) => at)
  const waits = times.slice(1).map((at, index) => at - times[index])
  expect(waits).toEqual([250, 500, 1_000, 2_000, 4_000, redialMsMax, redialMsMax])
  await rig.invite()
  link.reconnect()
  await settled()
  expect(link.status.connection).toBe('connected')
  link.close()
  await rig.phones.close()
  expect(rig.clock.alarms).toBe(0)
})

test('a request replaces a doubtful connection, and leaves a live one', async () => {
  const { rig, link } = await linked()
  await rig.pass(doubtfulMs - 1)
  link.reconnect()
  expect(rig.dialed).toHaveLength(2)
  await rig.pass(1)
  link.reconnect()
  await rig.pass(redialMsMax)
  expect([rig.dialed.length, link.status.connection]).toEqual([3, 'connected'])
})

test('a new address is used from then on, and a bad one changes nothing', async () => {
  const { rig, link } = await linked()
  expect([link.reconnect('no such address'), rig.dialed.length]).toEqual([false, 2])
  expect(link.reconnect('192.168.1.9')).toBe(true)
  await settled()
  expect(rig.dialed.at(-1).url).toBe('wss://192.168.1.9:7847/phone/socket')
  expect(link.status).toMatchObject({ connection: 'connected', origin: 'https://192.168.1.9:7847' })
})

test.for([
  [' 192.168.1.9:4000 ', 'https://192.168.1.9:4000'],
  ['https://192.168.1.9:4000/', 'https://192.168.1.9:4000'],
  ['notes.example.org:443', 'https://notes.example.org'],
  ['https://notes.example.org', 'https://notes.example.org'],
  ['fd7a:115c:a1e0::7', 'https://[fd7a:115c:a1e0::7]:7847'],
  ['[fd00::1]', 'https://[fd00::1]:7847'],
  ['http://192.168.1.9:7847', null],
  ['', null],
])('the typed address “%s” means %s', ([typed, meant]) => {
  expect(originOf(typed, origin)).toBe(meant)
})

test('a revoked phone is told at once, stops dialing, and is told again after a restart', async () => {
  const { rig, pairing, link } = await linked()
  value(await rig.phones.revoke(pairing.id))
  expect(link.status.connection).toBe('revoked')
  await rig.pass(2 * redialMsMax, 1_000)
  expect(rig.dialed).toHaveLength(2)
  await rig.crash()
  expect((await rig.link(pairing)).status.connection).toBe('revoked')
  expect(errorOf(await rig.phones.revoke('12345')).kind).toBe('unknown-device')
})

test('neither another Quire nor a wrong token is a revocation', async () => {
  const { rig, pairing } = await linked()
  const { rig: other, pairing: its } = await linked()
  value(await other.phones.revoke(its.id))
  for (const [host, used] of [
    [other, pairing],
    [other, { ...its, token: pairing.token }],
    [rig, { ...pairing, token: its.token }],
  ]) {
    expect((await host.link(used)).status).toMatchObject({
      connection: 'offline',
      lastContact: null,
    })
  }
  expect(await isServed(rig)).toBe(true)
})

test('the phone hears that the log has grown, once for many entries', async () => {
  const catchUp = vi.fn()
  const { rig } = await linked(catchUp)
  for (let count = 0; count < 10; count++) rig.phones.logGrew()
  await rig.pass(1)
  expect(catchUp).toHaveBeenCalledTimes(1)
})

test('pairing gives up on a host that does not answer, or an address that the browser blocks', async () => {
  const rig = await new Rig().start()
  rig.drops = () => true
  const ended = vi.fn()
  void rig.ask('123456').then(ended)
  await rig.pass(dialMsMax - 1, 1_000)
  expect(ended).not.toHaveBeenCalled()
  await rig.pass(1)
  expect(errorOf(ended.mock.calls[0][0]).kind).toBe('unreachable')
  const openSocket = () => {
    throw new Error('blocked')
  }
  const blocked = pairWithHost({ clock: rig.clock, openSocket }, { origin, code: '1', name: '' })
  await rig.pass(1)
  expect(errorOf(await blocked).kind).toBe('unreachable')
})

test('a text over the limit closes the socket, and so does a flood of messages', async () => {
  const { rig, pairing, link } = await linked()
  link.close()
  const connect = async (length: number) => {
    const socket = rig.openSocket('')
    socket.send(JSON.stringify({ kind: 'connect', ...pairing }).padEnd(length))
    await settled()
    return socket
  }
  await connect(textLengthMax + 1)
  expect(await isServed(rig)).toBe(false)
  const socket = await connect(textLengthMax)
  const isServedAfter = async (count: number) => {
    for (let sent = 0; sent < count; sent++) socket.send('{"kind":"alive"}')
    await settled()
    return isServed(rig)
  }
  expect(await isServedAfter(messagesAtOnceMax - 1)).toBe(true)
  rig.clock.advance(1_000)
  expect(await isServedAfter(messagesPerSecondMax)).toBe(true)
  expect(await isServedAfter(1)).toBe(false)
})
