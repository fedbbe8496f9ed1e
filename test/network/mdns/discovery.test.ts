import { expect, test } from 'vitest'
import {
  Discovery,
  type FoundDevice,
  forgetMs,
  foundMax,
  foundPerSenderMax,
  goodbyeMs,
  intervalMsMax,
  isJoinable,
  questionMs,
  txtBytesMax,
} from '../../../src-main/network/mdns/discovery.ts'
import type { Advertised, Multicast, Seen } from '../../../src-main/network/mdns/multicast.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { clusterA, clusterB } from '../transport/examples.ts'
import { ManualClock } from '../transport/manual-clock.ts'
import { recordingLog } from '../transport/recording-log.ts'

function scene() {
  const clock = new ManualClock()
  const log = recordingLog()
  const sessions: {
    advertised: (Advertised | null)[]
    questions: number
    closed: boolean | null
  }[] = []
  let ears: Parameters<ReturnType<Multicast['open']>['browse']>[0] | null = null
  const found: FoundDevice[] = []
  let changes = 0
  let failed: Parameters<Multicast['open']>[0] = () => undefined
  const multicast: Multicast = {
    open: (given) => {
      failed = given
      const session = {
        advertised: [] as (Advertised | null)[],
        questions: 0,
        closed: null as boolean | null,
      }
      sessions.push(session)
      return {
        advertise: (service) => void session.advertised.push(service),
        browse: (given) => {
          session.questions += 1
          ears = given
        },
        close: async (goodbye) => {
          session.closed = goodbye
        },
      }
    },
  }
  const discovery = new Discovery({
    multicast,
    clock,
    random: seededRandom(8),
    log,
    found: (each) => found.push(each),
    changed: () => {
      changes += 1
    },
  })
  discovery.start()
  return {
    clock,
    discovery,
    sessions,
    found,
    changes: () => changes,
    answer: (fields: Partial<Seen> = {}) => ears?.seen(seen(fields)),
    goodbye: (instance: string) => ears?.onGoodbye(instance),
    fail: (on: string, code: string) => failed({ on, code }),
  }
}

function seen(fields: Partial<Seen> = {}): Seen {
  return {
    instance: '0123456789abcdef',
    addresses: ['10.77.0.2'],
    port: 4711,
    sender: '10.77.0.2',
    txt: { v: '1', c: clusterA, s: 'waiting', n: 'ThinkPad' },
    txtBytes: 70,
    ...fields,
  }
}

const addresses = (scene: { discovery: Discovery }) =>
  scene.discovery.list().map((each) => each.addresses)

test('a responding device is listed with name, state and address, and reported once', () => {
  const { answer, discovery, found, changes } = scene()
  answer()
  answer()
  expect(discovery.list()).toEqual([
    {
      ref: 'found-1',
      name: 'ThinkPad',
      clusterId: clusterA,
      state: 'waiting',
      addresses: ['10.77.0.2:4711'],
    },
  ])
  expect(found).toHaveLength(1)
  expect(changes()).toBe(1)
})

test('[44] while somebody watches, a crashed device is dropped after three unanswered queries', () => {
  const { answer, discovery, clock, changes, sessions } = scene()
  const queries = () => sessions.reduce((sum, { questions }) => sum + questions, 0)
  for (let second = 0; second < 600; second++) {
    clock.advance(1_000)
    answer()
  }
  const before = queries()
  discovery.watch(2_000)
  clock.advance(forgetMs)
  expect(discovery.list()).toHaveLength(1)
  clock.advance(1_000)
  expect(discovery.list()).toEqual([])
  expect(queries() - before).toBe(3)
  expect(changes()).toBe(2)
})

/** The seconds at which a query is sent, while one device answers each. */
function querySeconds({ sessions, clock, answer }: ReturnType<typeof scene>, seconds: number) {
  const queries = () => sessions.reduce((sum, { questions }) => sum + questions, 0)
  const found: number[] = []
  for (let second = 1; second <= seconds; second++) {
    const before = queries()
    answer()
    clock.advance(1_000)
    if (queries() > before) found.push(second)
  }
  return found
}

test('the interval between queries doubles up to an hour, as RFC 6762 §5.2 asks, and a device that answers stays', () => {
  const one = scene()
  const hour = intervalMsMax / 1_000
  const doubling = [1, 3, 7, 15, 31, 63, 127, 255, 511, 1_023, 2_047, 4_095]
  expect(querySeconds(one, 4 * hour)).toEqual([...doubling, 4_095 + hour, 4_095 + 2 * hour])
  expect(one.changes()).toBe(1)
})

test('a device that returns asks at once, and one that has waited for hours hears it at once', () => {
  const one = scene()
  querySeconds(one, 5_000)
  one.answer({ instance: 'f'.repeat(16), sender: '10.77.0.3', addresses: ['10.77.0.3'] })
  expect(one.found).toHaveLength(2)
  one.discovery.renew()
  expect(one.sessions.at(-1)?.questions).toBe(1)
  expect(querySeconds(one, 8)).toEqual([1, 3, 7])
})

test('queries are regular only as long as somebody watches', () => {
  const one = scene()
  querySeconds(one, 600)
  one.discovery.watch(3 * questionMs)
  expect(querySeconds(one, 300)).toEqual([1, 11, 21])
})

test('[45] an address that changed is seen with the next answer, under the same name', () => {
  const one = scene()
  one.answer()
  one.answer({ addresses: ['10.77.0.52'], sender: '10.77.0.2' })
  expect(addresses(one)).toEqual([['10.77.0.52:4711']])
  expect(one.discovery.list()[0]?.ref).toBe('found-1')
  expect(one.found).toHaveLength(2)
})

test('[46] after a long interval or a change of network, a new socket joins the interfaces that are there now, and announces anew', () => {
  const { discovery, sessions, clock } = scene()
  discovery.announce({
    clusterId: clusterA,
    state: 'other',
    name: 'Desktop',
    host: '10.77.0.1',
    port: 5,
  })
  clock.advance(127_000)
  expect(sessions).toHaveLength(2)
  expect(sessions[0]?.closed).toBe(false)
  expect(sessions[1]?.advertised).toEqual(sessions[0]?.advertised.slice(-1))
  discovery.renew()
  expect(sessions).toHaveLength(3)
})

test('[47] a link-local IPv6 address without its interface is not offered', () => {
  const one = scene()
  one.answer({ addresses: ['fe80::1', '2001:db8::7', '10.77.0.2'] })
  expect(addresses(one)).toEqual([['10.77.0.2:4711', '[2001:db8::7]:4711']])
})

test('[47] of several addresses the one that the packet came from is first', () => {
  const one = scene()
  one.answer({ addresses: ['192.168.9.9', '10.77.0.2', '172.17.0.1'] })
  expect(addresses(one)).toEqual([['10.77.0.2:4711', '192.168.9.9:4711', '172.17.0.1:4711']])
})

test('[47] a link-local IPv6 address received over IPv6 is dialed on the interface that received it', () => {
  const one = scene()
  one.answer({ addresses: ['fe80::1', '10.77.0.2'], sender: 'fe80::1%eth1' })
  expect(addresses(one)).toEqual([['[fe80::1%eth1]:4711', '10.77.0.2:4711']])
})

test('a device discovered on several routes is listed once, with those routes first', () => {
  const one = scene()
  one.answer({ addresses: ['fe80::1', '10.77.0.2', '10.88.0.2'], sender: 'fe80::1%eth1' })
  one.answer({ addresses: ['10.77.0.2', 'fe80::1'] })
  expect(addresses(one)).toEqual([['10.77.0.2:4711', '[fe80::1%eth1]:4711', '10.88.0.2:4711']])
  one.clock.advance(2 * questionMs)
  one.answer({ addresses: ['10.88.0.2'], sender: '10.88.0.2', txt: { ...seen().txt, s: 'other' } })
  expect(one.discovery.list()).toMatchObject([{ ref: 'found-1', state: 'other' }])
  expect(addresses(one)[0]?.[0]).toBe('10.88.0.2:4711')
})

test('socket errors are recorded per interface until the next attempt, and logged once', () => {
  const { fail, discovery } = scene()
  for (let times = 0; times < 3; times++) fail('eth0', 'ENETUNREACH')
  fail('eth0', 'EADDRNOTAVAIL')
  fail('wlan0', 'EPERM')
  expect(discovery.failures).toEqual([
    { on: 'eth0', code: 'ENETUNREACH' },
    { on: 'eth0', code: 'EADDRNOTAVAIL' },
    { on: 'wlan0', code: 'EPERM' },
  ])
  discovery.renew()
  expect(discovery.failures).toEqual([])
})

test('a new session repeats its query after one and three seconds', () => {
  const { sessions, clock } = scene()
  const requests = [0, 1, 2, 3].map((second) => {
    if (second > 0) clock.advance(1_000)
    return sessions[0]?.questions
  })
  expect(requests).toEqual([1, 2, 2, 3])
})

test('[N8] a goodbye only triggers a query: a responding device stays, a silent one is dropped in seconds', () => {
  const { answer, goodbye, discovery, clock, sessions } = scene()
  answer()
  answer({ instance: 'f'.repeat(16), sender: '10.77.0.3', addresses: ['10.77.0.3'] })
  const questionCount = sessions[0]?.questions ?? 0
  goodbye('0123456789abcdef')
  goodbye('f'.repeat(16))
  expect(discovery.list()).toHaveLength(2)
  clock.advance(1_000)
  expect(sessions[0]?.questions).toBe(questionCount + 1)
  answer()
  clock.advance(goodbyeMs + 1_000)
  expect(discovery.list().map(({ addresses }) => addresses)).toEqual([['10.77.0.2:4711']])
})

test('[N8] a flood of goodbyes triggers at most one query a second', () => {
  const { answer, goodbye, clock, sessions, discovery } = scene()
  answer()
  const questionCount = sessions[0]?.questions ?? 0
  for (let second = 0; second < 8; second++) {
    for (let at = 0; at < 1_000; at++) goodbye('0123456789abcdef')
    clock.advance(1_000)
    answer()
  }
  expect((sessions[0]?.questions ?? 0) - questionCount).toBe(8)
  expect(discovery.list()).toHaveLength(1)
})

test('devices of another group and devices showing a code are offered for adding', () => {
  const { answer, discovery } = scene()
  const txt = { v: '1', n: 'NAS' }
  answer({ instance: 'a'.repeat(16), txt: { ...txt, c: clusterA, s: 'other' } })
  answer({ instance: 'b'.repeat(16), txt: { ...txt, c: clusterA, s: 'waiting' } })
  answer({ instance: 'c'.repeat(16), txt: { ...txt, c: clusterB, s: 'other' } })
  answer({ instance: 'd'.repeat(16), txt: { ...txt, c: clusterA, s: 'host' } })
  const listed = (mayJoin: boolean) =>
    discovery.list().map((found) => isJoinable(found, clusterA, mayJoin))
  expect(listed(false)).toEqual([false, true, true, false])
  expect(listed(true)).toEqual([false, true, true, true])
})

test('[N8] a third host cannot move or rename another device: its answer is listed separately', () => {
  const one = scene()
  one.answer()
  one.answer({
    sender: '10.77.0.3',
    addresses: ['10.77.0.3'],
    port: 6_666,
    txt: { v: '1', c: clusterB, s: 'other', n: 'Evil' },
  })
  expect(addresses(one)).toEqual([['10.77.0.2:4711'], ['10.77.0.3:6666']])
  expect(one.discovery.list()[0]?.name).toBe('ThinkPad')
})

test('twenty thousand forged services leave 64 entries, 4 from one sender', () => {
  const { answer, discovery } = scene()
  const instance = (at: number) => at.toString(16).padStart(16, '0')
  for (let at = 0; at < 10_000; at++) answer({ instance: instance(at) })
  expect(discovery.list()).toHaveLength(foundPerSenderMax)
  for (let at = 0; at < 10_000; at++) {
    const sender = `10.1.${at >> 8}.${at & 255}`
    answer({ instance: instance(10_000 + at), sender, addresses: [sender] })
  }
  expect(discovery.list()).toHaveLength(foundMax)
})

test('device names are sanitized, and an empty one counts as missing', () => {
  const { answer, discovery } = scene()
  answer({ txt: { v: '1', c: clusterA, s: 'other', n: '\u202eevil\u0000 \u001b[2J' } })
  expect(discovery.list()[0]?.name).toBe('evil [2J')
  answer({ sender: '10.0.0.9', txt: { v: '1', c: clusterA, s: 'other', n: '\u200b' } })
  expect(discovery.list()).toHaveLength(1)
})

test('a service that is not a valid Quire announcement is not listed', () => {
  const { answer, discovery } = scene()
  const txt = { v: '1', c: clusterA, s: 'waiting', n: 'x' }
  const odd: Partial<Seen>[] = [
    { instance: 'My Printer' },
    { instance: '' },
    { txtBytes: txtBytesMax + 1 },
    { txt: { ...txt, v: '2' } },
    { txt: { ...txt, c: 'short' } },
    { txt: { ...txt, s: 'leader' } },
    { txt: { ...txt, n: undefined } },
    { txt: {} },
    { port: 0 },
    { port: 70_000 },
    { addresses: [] },
    { addresses: ['not an address!'] },
    { addresses: ['127.0.0.1'], sender: '10.0.0.9' },
  ]
  for (const fields of odd) answer(fields)
  expect(discovery.list()).toEqual([])
  answer({ txtBytes: txtBytesMax })
  expect(discovery.list()).toHaveLength(1)
})

test('a loopback address is announced and accepted only on the same machine', () => {
  const { answer, discovery, sessions } = scene()
  discovery.announce({ clusterId: clusterA, state: 'other', name: 'x', host: '127.0.0.1', port: 5 })
  const advertised = sessions[0]?.advertised.at(-1)
  expect(advertised?.txt).toMatchObject({ a: '127.0.0.1' })
  const txt = { v: '1', c: clusterA, s: 'other', n: 'x', a: '127.0.0.1' }
  answer({ txt })
  expect(discovery.list()).toEqual([])
  answer({ instance: advertised?.instance ?? '', sender: '10.77.0.1' })
  answer({ txt })
  answer({ txt: { ...txt, a: '10.0.0.5' }, sender: '10.77.0.1' })
  expect(discovery.list()).toEqual([])
  answer({ txt, sender: '10.77.0.1' })
  expect(discovery.list()[0]?.addresses).toEqual(['127.0.0.1:4711'])
})

test('the announcement holds only the given fields and fits in 256 bytes', () => {
  const { discovery, sessions } = scene()
  discovery.announce({
    clusterId: clusterA,
    state: 'waiting',
    name: '书'.repeat(64),
    host: '127.0.0.1',
    port: 5,
  })
  const advertised = sessions[0]?.advertised.at(-1)
  expect(advertised?.instance).toMatch(/^[0-9a-f]{16}$/)
  expect(Object.keys(advertised?.txt ?? {}).sort()).toEqual(['a', 'c', 'n', 's', 'v'])
  const bytes = Object.entries(advertised?.txt ?? {}).reduce(
    (sum, [name, value]) => sum + 2 + name.length + Buffer.byteLength(value),
    0,
  )
  expect(bytes).toBeLessThanOrEqual(txtBytesMax)
  discovery.announce(null)
  expect(sessions[0]?.advertised.at(-1)).toBe(null)
})

test('a device does not discover itself', () => {
  const { discovery, sessions, answer } = scene()
  discovery.announce({ clusterId: clusterA, state: 'other', name: 'x', host: '10.0.0.1', port: 5 })
  answer({ instance: sessions[0]?.advertised.at(-1)?.instance ?? '' })
  expect(discovery.list()).toEqual([])
})

test('closing sends a goodbye and leaves no timer', async () => {
  const { discovery, sessions, clock } = scene()
  await discovery.close()
  expect(sessions[0]?.closed).toBe(true)
  expect(clock.alarms).toBe(0)
})
