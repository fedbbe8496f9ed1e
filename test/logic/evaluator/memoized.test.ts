import { expect, test, vi } from 'vitest'
import {
  memoize,
  memoizedLengthMax,
  memoizedNamesMax,
} from '../../../src-main/logic/evaluator/memoized.ts'

/** How often the first name is converted, if it comes again after the others. */
function conversionsOf(names: readonly string[]): number {
  const upper = (name: string) => name.toUpperCase()
  const convert = vi.fn(upper)
  const all = [...names, names[0]]
  expect(all.map(memoize(convert))).toEqual(all.map(upper))
  return convert.mock.calls.filter(([name]) => name === names[0]).length
}

test.each([
  [0, 1],
  [1, 2],
])('%i beyond a limit, a name is converted %i times', (more, times) => {
  expect(conversionsOf(['x'.repeat(memoizedLengthMax + more)])).toBe(times)
  expect(conversionsOf(Array.from({ length: memoizedNamesMax + more }, (_, n) => `n${n}`))).toBe(
    times,
  )
})
