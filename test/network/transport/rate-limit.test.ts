import { expect, test } from 'vitest'
import { framesAtOnceMax, framesPerMs } from '../../../src-main/network/transport/limits.ts'
import { RateLimit } from '../../../src-main/network/transport/rate-limit.ts'
import { ManualClock } from './manual-clock.ts'

const take = (bucket: RateLimit, count: number) =>
  Array.from({ length: count }, () => bucket.take()).at(-1)

test('a burst is accepted at once, and one more frame has to wait', () => {
  const bucket = new RateLimit(new ManualClock())
  expect(take(bucket, framesAtOnceMax)).toBe(0)
  expect(bucket.take()).toBe(1)
})

test('the allowance refills over time, up to one burst', () => {
  const clock = new ManualClock()
  const bucket = new RateLimit(clock)
  take(bucket, framesAtOnceMax)
  clock.advance(10)
  expect(take(bucket, 10 * framesPerMs)).toBe(0)
  expect(bucket.take()).toBeGreaterThan(0)
  clock.advance(3_600_000)
  expect(take(bucket, framesAtOnceMax)).toBe(0)
  expect(bucket.take()).toBeGreaterThan(0)
})

test('sending ten times as much is delayed in proportion', () => {
  const bucket = new RateLimit(new ManualClock())
  expect(take(bucket, framesAtOnceMax + 10 * framesPerMs)).toBe(10)
})
