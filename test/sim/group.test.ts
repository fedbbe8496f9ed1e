import { expect, test } from 'vitest'
import { firstSeed } from './group.ts'

test('each run uses fresh seeds unless a first seed is given', () => {
  const now = Date.UTC(2026, 0, 1)
  const first = firstSeed(new Map(), now)
  expect(firstSeed(new Map(), now + 60_000) - first).toBe(600)
  expect(first).toBeLessThan(2 ** 31)
  expect(firstSeed(new Map([['seed', '7']]), now)).toBe(7)
})
