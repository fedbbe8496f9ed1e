/** Links, pipes and probes to a host name, and what a forwarded port exposes. */
import { once } from 'node:events'
import { connect } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { afterEach, expect, test } from 'vitest'
import { connectTo } from '../../../src-main/network/transport/connect.ts'
import {
  addressesMax,
  handshakeMs,
  lookupMs,
  redialMsMax,
} from '../../../src-main/network/transport/limits.ts'
import { NameResolver } from '../../../src-main/network/transport/name-resolver.ts'
import { pairingDialer } from '../../../src-main/network/transport/pairing-link.ts'
import { PeerAddresses } from '../../../src-main/network/transport/peer-addresses.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { credentialFor, member } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import { closeAll, type Device, device, pass, quiet, start, until } from './network-scene.ts'

afterEach(closeAll)

/** Work knows the NAS only at `host`, and the NAS has no address of Work. */
async function workAndNas(host: string, resolver?: NameResolver) {
  const clock = new ManualClock()
  const nas = await device('1', { clock })
  const address = `${host}:${nas.listener.port}`
  const work = await device('2', { clock, resolver, lasting: { 1: [address] } })
  for (const each of [nas, work])
    each.table = [member('1', { addresses: [] }), member('2', { addresses: [] })]
  return { clock, nas, work, address }
}

async function link(nas: Device, work: Device): Promise<void> {
  nas.network.start()
  work.network.start()
  await until(() => work.network.isOnline('1') && nas.network.isOnline('2'))
}

test('[N18] a link and a pipe connect to localhost', async () => {
  const { nas, work, address } = await workAndNas('localhost')
  await link(nas, work)
  expect(work.network.addressesOf('1')[0]).toBe(address)
  const pipe = await work.network.pipeFrom('1')
  const into = new Uint8Array(3)
  const filled = pipe?.fill(into)
  await nas.network.pipeTo('2')?.(Uint8Array.of(1, 2, 3))
  expect(await filled).toBe(true)
  expect([...into]).toEqual([1, 2, 3])
})

test('[N18] a name is looked up at each attempt, until it leads to the member', async () => {
  const answers = [[], [], ['127.0.0.1']]
  const { clock, nas, work } = await workAndNas(
    'nas',
    new NameResolver(async () => answers.shift() ?? []),
  )
  nas.network.start()
  work.network.start()
  while (answers.length > 0) await pass(clock, 250)
  await until(() => work.network.isOnline('1'))
  expect(work.log.lines.filter((line) => line.includes('does not resolve'))).toHaveLength(1)
})

test('[N18] a name that leads to another device tells it nothing, and delays no other address', async () => {
  const clock = new ManualClock()
  const nas = await device('1', { clock })
  const stranger = await device('3', { clock })
  const address = `nas:${stranger.listener.port}`
  const resolver = new NameResolver(async () => ['127.0.0.1'])
  const work = await device('2', { clock, resolver, lasting: { 1: [address] } })
  stranger.table = [member('3'), member('2', { addresses: [] })]
  stranger.network.start()
  await start(nas, work)
  expect(await work.network.probe(address, credentialFor('1').pin)).toBe('somebody-else')
  expect(stranger.received.hellos).toEqual([])
  expect(work.received.refused).toEqual([])
})

test('the time of a slow lookup does not count against the handshake', async () => {
  let answer: (hosts: readonly string[]) => void = () => undefined
  const resolver = new NameResolver(() => new Promise((settle) => (answer = settle)))
  const { clock, nas, work, address } = await workAndNas('nas', resolver)
  nas.network.start()
  const probing = work.network.probe(address, credentialFor('1').pin)
  await pass(clock, lookupMs - 250)
  answer(['127.0.0.1'])
  expect(await probing).toBe('answers')
})

test('a lookup that hangs delays no connection to an IP address', async () => {
  const clock = new ManualClock()
  const resolver = new NameResolver(() => new Promise(() => undefined))
  const work = await device('2', { clock, resolver, lasting: { 1: ['nas.local:4711'] } })
  await start(await device('1', { clock }), work)
  expect(work.network.isOnline('1')).toBe(true)
})

test('of a name’s addresses the first to answer wins, a later one is closed, and a silent one delays nothing', async () => {
  const closed: string[] = []
  const answers = new Map<string, () => void>()
  const socketTo = (host: string) => ({ on: () => ({ destroy: () => closed.push(host) }) })
  const channel = {
    resolve: async () => ok(['2001:db8::1', '2001:db8::2', '203.0.113.7', '203.0.113.8']),
    connect: (host: string) =>
      host === '2001:db8::2'
        ? Promise.resolve(fail('ENETUNREACH'))
        : new Promise((settle) => answers.set(host, () => settle(ok({ socket: socketTo(host) })))),
  }
  const target = { address: { host: 'nas', port: 4711 }, ms: handshakeMs }
  const connecting = connectTo(channel as never, new ManualClock(), target)
  await quiet(2)
  answers.get('203.0.113.8')?.()
  expect(await connecting).toMatchObject(ok({ address: { host: '203.0.113.8', port: 4711 } }))
  answers.get('203.0.113.7')?.()
  await quiet(2)
  expect(closed).toEqual(['203.0.113.7'])
})

test('a name that does not resolve is blamed, by a probe and by a pairing', async () => {
  const resolver = new NameResolver(() => Promise.reject(new Error('ENOTFOUND')))
  const { clock, work, address } = await workAndNas('nass', resolver)
  expect(await work.network.probe(address, credentialFor('1').pin)).toBe('no-name')
  const dial = pairingDialer(tlsChannel(clock, credentialFor('2'), resolver), clock)
  expect(await dial(address)).toMatchObject(
    fail({ kind: 'unreachable', message: expect.stringMatching(/^Couldn’t find the name nass\./) }),
  )
})

test('a hello lists the public address first, and the local one too', async () => {
  const clock = new ManualClock()
  const nas = await device('1', { clock, publicAddress: 'localhost:4711' })
  const home = await device('2', { clock })
  await start(nas, home)
  expect(home.received.hellos[0].hello).toMatchObject({
    addresses: ['localhost:4711', nas.address],
    publicAddress: 'localhost:4711',
  })
  expect(nas.received.hellos[0].hello.publicAddress).toBe(null)
  // Discovery announces these.
  expect(nas.listener.addresses).toEqual([nas.address])
})

test('[N17] every lasting address is among those that are dialed, however many are reported', () => {
  const ids = ['1', '2', '3', '4', '5', '6']
  const reported = (id: string) => Array.from({ length: 16 }, (_, n) => `172.17.${id}.${n}:4711`)
  const addresses = new PeerAddresses({
    listener: { advertised: [], zones: [] },
    others: () => ids.map((id) => member(id, { addresses: reported(id) })),
    isOnline: () => false,
    lastingAddresses: (id) => [`nas${id}:4711`],
  })
  const candidates = addresses.candidates() ?? []
  expect(candidates.length).toBeGreaterThan(addressesMax)
  expect(candidates.slice(0, ids.length)).toEqual(ids.map((id) => `nas${id}:4711`))
})

test('port scanners cause no event and no line in the log, and the link stays', async () => {
  const { clock, nas, work } = await workAndNas('127.0.0.1')
  await link(nas, work)
  const before = structuredClone({ lines: nas.log.lines, received: nas.received })
  const target = { host: '127.0.0.1', port: nas.listener.port }
  const scans = [
    () => connect(target).end(),
    () => connect(target).end('SSH-2.0-OpenSSH_9.2\r\n'),
    () => connect(target).end('GET / HTTP/1.1\r\nHost: nas\r\n\r\n'),
    () =>
      connectTls({ ...target, rejectUnauthorized: false }).end(
        'GET / HTTP/1.1\r\nHost: nas\r\n\r\n',
      ),
  ]
  for (let round = 0; round < 10; round++) {
    for (const scan of scans) await once(scan().resume(), 'close').catch(() => undefined)
  }
  await pass(clock, redialMsMax)
  expect({ lines: nas.log.lines, received: nas.received }).toEqual(before)
  expect(nas.network.isOnline('2')).toBe(true)
})
