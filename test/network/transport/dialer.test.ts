import { expect, test } from 'vitest'
import { formatAddress } from '../../../src-main/network/transport/address.ts'
import { Dialer } from '../../../src-main/network/transport/dialer.ts'
import {
  addressesMax,
  dialsInFlightMax,
  redialMsMax,
  redialMsMin,
  redialTooOldMs,
} from '../../../src-main/network/transport/limits.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { ManualClock } from './manual-clock.ts'

function scene(
  requested: string[],
  response: (address: string) => boolean | 'too-old' = () => false,
) {
  const clock = new ManualClock()
  const dials: { at: number; address: string }[] = []
  const used = new Set<string>()
  const open: (() => void)[] = []
  let isHolding = false
  const dialer = new Dialer({
    clock,
    random: seededRandom(3),
    candidates: () => (requested.length === 0 ? null : requested),
    isTaken: (text) => used.has(text),
    dial: async (to) => {
      const address = formatAddress(to)
      dials.push({ at: clock.now(), address })
      if (isHolding) await new Promise<void>((settle) => open.push(settle))
      const answer = response(address)
      return answer === 'too-old' ? answer : answer ? 'connected' : 'failed'
    },
  })
  return {
    clock,
    dials,
    dialer,
    taken: used,
    hold: () => {
      isHolding = true
    },
    release: () => {
      for (const settle of open.splice(0)) settle()
    },
  }
}

async function pass(clock: ManualClock, ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 25) {
    clock.advance(25)
    await turns()
  }
}

async function turns(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await Promise.resolve()
}

test('all addresses are tried side by side, at once', async () => {
  const { dialer, dials, clock } = scene(['127.0.0.1:1', '127.0.0.1:2', '127.0.0.1:3'])
  dialer.refresh()
  expect(dials.map(({ address }) => address)).toEqual(['127.0.0.1:1', '127.0.0.1:2', '127.0.0.1:3'])
  expect(dials.every(({ at }) => at === clock.now())).toBe(true)
})

test('backoff doubles from a quarter second to five seconds, with half of it jitter', async () => {
  const { dialer, dials, clock } = scene(['127.0.0.1:1'])
  dialer.refresh()
  await pass(clock, 60_000)
  const waits = dials.slice(1).map(({ at }, index) => at - (dials[index]?.at ?? 0))
  for (const [index, wait] of waits.entries()) {
    const whole = Math.min(redialMsMax, redialMsMin * 2 ** (index + 1))
    expect(wait).toBeGreaterThanOrEqual(whole / 2)
    expect(wait).toBeLessThanOrEqual(whole + 25)
  }
  expect(new Set(waits.slice(-8)).size).toBeGreaterThan(4)
  expect(waits.length).toBeGreaterThan(60_000 / redialMsMax)
})

test('nothing is dialed while all members are connected', async () => {
  const requested: string[] = []
  const { dialer, dials, clock } = scene(requested)
  dialer.hint('127.0.0.1:9')
  dialer.refresh()
  await pass(clock, 10_000)
  expect(dials).toEqual([])
  requested.push('127.0.0.1:1')
  dialer.refresh()
  expect(dials.map(({ address }) => address)).toEqual(['127.0.0.1:1', '127.0.0.1:9'])
})

test('an address that has just announced itself is tried again soon, however often it failed', async () => {
  const { dialer, dials, clock } = scene(['127.0.0.1:1'])
  dialer.refresh()
  await pass(clock, 30_000)
  const before = dials.length
  dialer.hint('127.0.0.1:1')
  await pass(clock, redialMsMin)
  expect(dials.length).toBe(before + 1)
})

test('after waking all failures are forgotten', async () => {
  const { dialer, dials, clock } = scene(['127.0.0.1:1', '127.0.0.1:2'])
  dialer.refresh()
  await pass(clock, 30_000)
  const before = dials.length
  dialer.forgetFailures()
  expect(dials.length).toBe(before + 2)
})

test('the address of a connected member is not dialed for other members', () => {
  const { dialer, dials, taken } = scene(['127.0.0.1:1', '127.0.0.1:2'])
  taken.add('127.0.0.1:1')
  dialer.hint('127.0.0.1:1')
  expect(dials.map(({ address }) => address)).toEqual(['127.0.0.1:2'])
})

test('a member that accepts and then closes at once is not redialed at once', async () => {
  const { dialer, dials, clock } = scene(['127.0.0.1:1'], () => true)
  dialer.refresh()
  for (let again = 0; again < 5; again++) {
    await turns()
    dialer.refresh()
  }
  expect(dials.length).toBe(1)
  await pass(clock, redialMsMin + 25)
  expect(dials.length).toBe(2)
})

test('concurrent dials are limited, and the rest are queued', async () => {
  const requested = Array.from({ length: 2 * dialsInFlightMax }, (_, at) => `127.0.0.1:${at + 1}`)
  const { dialer, dials, hold, release } = scene(requested)
  hold()
  dialer.refresh()
  expect(dials.length).toBe(dialsInFlightMax)
  release()
  await turns()
  expect(dials.length).toBe(2 * dialsInFlightMax)
})

test('hints are bounded, and the oldest is dropped', async () => {
  const requested: string[] = []
  const { dialer, dials, clock } = scene(requested)
  for (let port = 1; port <= addressesMax + 1; port++) dialer.hint(`127.0.0.1:${port}`)
  requested.push('127.0.0.1:60000')
  dialer.refresh()
  await pass(clock, 2_000)
  const tried = new Set(dials.map(({ address }) => address))
  expect(tried.size).toBe(addressesMax)
  expect(tried.has('127.0.0.1:1')).toBe(false)
  expect(tried.has('127.0.0.1:2')).toBe(true)
})

test('an invalid address is not dialed', () => {
  const { dialer, dials } = scene(['not an address', '127.0.0.1:0'])
  dialer.hint('neither')
  dialer.refresh()
  expect(dials).toEqual([])
})

test('closing the dialer leaves no timer', async () => {
  const { dialer, clock } = scene(['127.0.0.1:1'])
  dialer.refresh()
  await turns()
  expect(clock.alarms).toBe(1)
  dialer.close()
  expect(clock.alarms).toBe(0)
})

test('[N19] a member that needs an update is dialed rarely, and at once when it is announced again', async () => {
  const { dialer, dials, clock } = scene(['127.0.0.1:1'], () => 'too-old')
  dialer.refresh()
  await turns()
  await pass(clock, redialTooOldMs - 25)
  expect(dials).toHaveLength(1)
  await pass(clock, 25)
  expect(dials).toHaveLength(2)
  dialer.hint('127.0.0.1:1')
  await pass(clock, redialMsMin)
  expect(dials).toHaveLength(3)
})
