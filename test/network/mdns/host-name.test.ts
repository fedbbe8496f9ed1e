import { EventEmitter } from 'node:events'
import { decode, encode } from 'dns-packet'
import { expect, test } from 'vitest'
import {
  answerHostName,
  multicastGapMs,
  reopenMs,
} from '../../../src-main/network/mdns/host-name.ts'
import { bytesPerSecondMax } from '../../../src-main/network/mdns/multicast-guard.ts'
import { ManualClock } from '../transport/manual-clock.ts'
import { recordingLog } from '../transport/recording-log.ts'

const name = 'quire-0123456789.local'

class FakeSocket extends EventEmitter {
  isOpen = true
  outgoing = ''
  readonly joined: string[] = []
  readonly sent: { to: string; packet: ReturnType<typeof decode> }[] = []
  bind = (_: number, bound: () => void) => bound()
  setTTL = () => undefined
  setMulticastTTL = () => undefined
  addMembership = (group: string, on: string) => this.joined.push(`${group} ${on}`)
  setMulticastInterface = (on: string) => Object.assign(this, { outgoing: on })
  send = (bytes: Buffer, port: number, host: string) =>
    this.sent.push({ to: `${host} ${port}`, packet: decode(bytes) })
  close(closed: () => void) {
    this.isOpen = false
    closed()
  }
}

function query(type: 'A' | 'AAAA', asked = name): Buffer {
  return encode({ type: 'query', id: 77, questions: [{ type, name: asked }] })
}

function start() {
  const clock = new ManualClock()
  const sockets: FakeSocket[] = []
  const networks = [
    { address: '192.168.1.7', prefix: 24, zone: 'wlan0' },
    { address: 'fe80::7', prefix: 64, zone: 'wlan0' },
    { address: '10.0.0.7', prefix: 8, zone: 'eth0' },
    { address: 'fd00::7', prefix: 64, zone: 'eth0' },
  ]
  const responder = answerHostName({
    name,
    networks: () => networks,
    clock,
    log: recordingLog(),
    openSocket: () => sockets[sockets.push(new FakeSocket()) - 1],
  })
  const ask = (bytes: Buffer, address: string, port = 5353) => {
    const socket = sockets.at(address.includes(':') ? -1 : -2)
    socket.emit('message', bytes, { address, port })
    return socket.sent.splice(0)
  }
  return { clock, sockets, networks, responder, ask }
}

test('a simple resolver gets a unicast response with its id and question, and a short life', () => {
  const asked = name.toUpperCase()
  expect(start().ask(query('A', asked), '192.168.1.20', 40_000)).toMatchObject([
    {
      to: '192.168.1.20 40000',
      packet: {
        id: 77,
        type: 'response',
        questions: [{ name: asked, type: 'A', class: 'IN' }],
        answers: [{ name: asked, data: '192.168.1.7', ttl: 10, flush: false }],
      },
    },
  ])
})

test('a simple resolver learns at once that there is no IPv6 address, and gets IPv4 over IPv6', () => {
  const { ask } = start()
  expect(ask(query('AAAA'), '192.168.1.20', 40_000)).toMatchObject([
    { packet: { rcode: 'NOERROR', answers: [] } },
  ])
  expect(ask(query('A'), 'fe80::20%wlan0', 40_000)).toMatchObject([
    { to: 'fe80::20%wlan0 40000', packet: { answers: [{ data: '192.168.1.7' }] } },
  ])
})

test('a full resolver gets the addresses of its own link by multicast, at most once a second', () => {
  const { ask, clock, sockets } = start()
  const answers = [
    { type: 'A', data: '10.0.0.7', ttl: 120, flush: true },
    { type: 'AAAA', data: 'fd00::7' },
  ]
  expect(ask(query('A'), '10.1.2.3')).toMatchObject([
    { to: '224.0.0.251 5353', packet: { id: 0, questions: [], answers } },
  ])
  expect(sockets[0].outgoing).toBe('10.0.0.7')
  clock.advance(multicastGapMs - 1)
  expect(ask(query('A'), '10.1.2.3')).toEqual([])
  expect(ask(query('AAAA'), '192.168.1.20')).toMatchObject([
    { packet: { additionals: [{ type: 'NSEC', data: { rrtypes: ['A'] } }] } },
  ])
  clock.advance(1)
  expect(ask(query('A'), '10.1.2.3')).toHaveLength(1)
})

test('a question that asks for unicast gets it', () => {
  const bytes = query('A')
  bytes[bytes.length - 2] |= 0x80
  expect(start().ask(bytes, '192.168.1.20')).toMatchObject([{ to: '192.168.1.20 5353' }])
})

test('other names, responses, malformed packets and machines beyond the link get no answer', () => {
  const { ask } = start()
  const response = encode({ type: 'response', questions: [{ type: 'A', name }] })
  for (const bytes of [query('A', 'printer.local'), response, query('A').subarray(0, 20)])
    expect(ask(bytes, '192.168.1.20', 40_000)).toEqual([])
  for (const far of ['192.168.2.20', '203.0.113.9', 'fe80::20%tun0', '2001:db8::1'])
    expect(ask(query('A'), far, 40_000)).toEqual([])
})

test('questions beyond the budget are dropped', () => {
  const { ask } = start()
  const bytes = query('A')
  const allowed = Math.floor(bytesPerSecondMax / bytes.length)
  const sent = Array.from({ length: allowed + 1 }, () => ask(bytes, '10.1.2.3', 40_000))
  expect(sent.flat()).toHaveLength(allowed)
})

test('a new network is joined and answered for, and closing leaves nothing running', async () => {
  const { ask, clock, sockets, networks, responder } = start()
  networks.splice(0, networks.length, { address: '172.16.0.7', prefix: 12, zone: 'wlan0' })
  clock.advance(reopenMs)
  expect(sockets.filter(({ isOpen }) => isOpen).map(({ joined }) => joined)).toEqual([
    ['224.0.0.251 172.16.0.7'],
    ['ff02::fb ::%wlan0'],
  ])
  expect(ask(query('A'), '172.16.0.9')[0].packet.answers).toMatchObject([{ data: '172.16.0.7' }])
  await responder.close()
  expect(sockets.filter(({ isOpen }) => isOpen)).toEqual([])
  expect(clock.alarms).toBe(0)
})
