import { expect, test } from 'vitest'
import { numbersPerLife, requestNumbers } from '../../src-main/net/request-numbers.ts'

test('an incarnation issues `numbersPerLife` numbers before reaching those of the next', () => {
  const next = requestNumbers(7)
  const given = new Set(Array.from({ length: numbersPerLife }, next))
  const first = requestNumbers(8)()
  expect([given.size, given.has(first), next()]).toEqual([numbersPerLife, false, first])
})

test('numbers stay within 32 bits, however often a device has started', () => {
  const next = requestNumbers(2 ** 32 / numbersPerLife - 1)
  const numbers = Array.from({ length: numbersPerLife + 1 }, next)
  expect(numbers.slice(-3)).toEqual([2 ** 32 - 1, 0, 1])
})
