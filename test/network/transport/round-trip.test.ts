import { expect, test } from 'vitest'
import { tripEveryMs } from '../../../src-main/network/transport/limits.ts'
import { RoundTrip } from '../../../src-main/network/transport/round-trip.ts'
import { ManualClock } from './manual-clock.ts'

function measured(...times: readonly number[]): number | null {
  const clock = new ManualClock()
  const trip = new RoundTrip(clock)
  for (const ms of times) {
    const mark = trip.due()
    clock.advance(ms)
    trip.onPong(mark ?? 0)
    clock.advance(tripEveryMs)
  }
  return trip.ms
}

test('the round-trip time is unknown until measured, and exact on a steady link', () => {
  expect(measured()).toBe(null)
  expect(measured(...Array(60).fill(100))).toBeCloseTo(100, 0)
})

test('jitter raises the estimate above the mean', () => {
  const ms = measured(...Array.from({ length: 60 }, (_, at) => (at % 2 === 0 ? 800 : 1_200))) ?? 0
  expect(ms).toBeGreaterThan(1_200)
  expect(ms).toBeLessThan(2_400)
})

test('pings are sent periodically, and an unsolicited reply is ignored', () => {
  const clock = new ManualClock()
  const trip = new RoundTrip(clock)
  const mark = trip.due()
  expect(mark).toBeLessThan(0)
  expect(trip.due()).toBe(null)
  trip.onPong(-99)
  expect(trip.ms).toBe(null)
  clock.advance(tripEveryMs)
  expect(trip.due()).toBeLessThan(mark ?? 0)
  trip.onPong(mark ?? 0)
  expect(trip.ms).toBe(null)
})
