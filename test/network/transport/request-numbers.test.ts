import { expect, test } from 'vitest'
import {
  numbersPerIncarnation,
  requestNumbers,
} from '../../../src-main/network/transport/request-numbers.ts'

test('an incarnation issues `numbersPerIncarnation` numbers before reaching those of the next', () => {
  const next = requestNumbers(7)
  const given = new Set(Array.from({ length: numbersPerIncarnation }, next))
  const first = requestNumbers(8)()
  expect([given.size, given.has(first), next()]).toEqual([numbersPerIncarnation, false, first])
})

test('numbers stay within 32 bits, however often a device has started', () => {
  const next = requestNumbers(2 ** 32 / numbersPerIncarnation - 1)
  const numbers = Array.from({ length: numbersPerIncarnation + 1 }, next)
  expect(numbers.slice(-3)).toEqual([2 ** 32 - 1, 0, 1])
})
