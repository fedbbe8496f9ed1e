import { expect, test } from 'vitest'
import {
  aheadMs,
  arrivalMs,
  repairRetryTicks,
  StateRepair,
  sendRequest,
} from '../../../src-main/core/state/state-repair.ts'
import { ConditionWaiter } from '../../../src-main/logic/scheduling/condition-waiter.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

/** Device 1 and what it does about its state; the others are whatever the test says. */
function scene() {
  const clock = new ManualClock()
  const conditions = new ConditionWaiter(clock)
  const did: string[] = []
  const now = {
    leader: null as string | null,
    isNeeded: true,
    last: 9,
    canSend: false,
    isReceiving: false,
  }
  const peers = new Peers({
    online: () => [],
    request: async (to, name, body) => {
      did.push(`${name} ${JSON.stringify(body)} to ${to}`)
      return ok(null)
    },
  })
  const repair = new StateRepair({
    selfId: '1',
    isNeeded: () => now.isNeeded,
    leaderId: () => now.leader,
    handOver: async () => {
      did.push('hand over')
    },
    lastIndex: () => now.last,
    quarantine: async () => {
      did.push('set aside')
    },
    hold: (isHeld) => did.push(isHeld ? 'hold' : 'let in'),
    isReceiving: () => now.isReceiving,
    peers,
    onRepaired: () => did.push('mended'),
    reach: async () => true,
    canSend: () => now.canSend,
    send: async (to) => {
      did.push(`send to ${to}`)
    },
    conditions,
    log: { debug() {}, info() {}, warn() {}, error() {} },
  })
  const tick = async (times = 1): Promise<void> => {
    for (let n = 0; n < times; n++) repair.tick()
    await turns()
  }
  const took = (): string[] => did.splice(0)
  return { clock, conditions, now, peers, repair, tick, took }
}

const requestSteps = ['set aside', 'hold', `${sendRequest} {"above":9} to 2`]

test('a diverged device that is elected transfers leadership, then takes the new leader’s state', async () => {
  const { now, repair, tick, took } = scene()
  await tick()
  expect(took()).toEqual([])
  now.leader = '1'
  await tick()
  await tick()
  expect(took()).toEqual(['hand over', 'hand over'])
  now.leader = '2'
  await tick()
  expect(took()).toEqual(requestSteps)
  repair.onRestored(10)
  await turns()
  expect(took()).toEqual(['let in', 'mended'])
})

test('a leader whose state is not in doubt stays leader', async () => {
  const { now, tick, took } = scene()
  now.leader = '1'
  now.isNeeded = false
  await tick()
  expect(took()).toEqual([])
})

test.each<[string, (now: { leader: string | null; last: number }) => void]>([
  ['another device leads', (now) => Object.assign(now, { leader: '3' })],
  ['there is no leader', (now) => Object.assign(now, { leader: null })],
  ['an append in flight reached the log', (now) => Object.assign(now, { last: 10 })],
])(
  '%s: the requested snapshot is not awaited, and the repair is retried',
  async (_what, happens) => {
    const { conditions, now, tick, took } = scene()
    now.leader = '2'
    await tick()
    expect(took()).toEqual(requestSteps)
    happens(now)
    conditions.check()
    await turns()
    expect(took()).toEqual(['let in'])
    now.leader = '3'
    await tick(repairRetryTicks - 1)
    expect(took()).toEqual([])
    await tick()
    expect(took()).toEqual(['hold', `${sendRequest} {"above":${now.last}} to 3`])
  },
)

test('waiting for a snapshot that never comes times out', async () => {
  const { clock, now, tick, took } = scene()
  now.leader = '2'
  await tick()
  took()
  clock.advance(arrivalMs - 1)
  await turns()
  expect(took()).toEqual([])
  clock.advance(1)
  await turns()
  expect(took()).toEqual(['let in'])
})

test('a snapshot is awaited while it is in transit, and once more after that', async () => {
  const { clock, now, tick, took } = scene()
  now.leader = '2'
  await tick()
  took()
  for (const isReceiving of [true, true, false]) {
    now.isReceiving = isReceiving
    clock.advance(arrivalMs)
    await turns()
  }
  expect(took()).toEqual([])
  clock.advance(arrivalMs)
  await turns()
  expect(took()).toEqual(['let in'])
})

test('a leader sends its state if its own is verified in time, and refuses otherwise', async () => {
  const { clock, conditions, now, peers, took } = scene()
  const sent = peers.handle('2', sendRequest, { above: 9 })
  await turns()
  expect(took()).toEqual([])
  now.canSend = true
  conditions.check()
  expect(await sent).toEqual(ok(null))
  expect(took()).toEqual(['send to 2'])
  now.canSend = false
  const rejected = peers.handle('2', sendRequest, { above: 9 })
  clock.advance(aheadMs)
  expect(await rejected).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  expect(took()).toEqual([])
})
