import { expect, test } from 'vitest'
import { cellsMax, type Item, match } from '../../../src-shared/merging/matching.ts'

/** The named items, and then others that are in no other list. */
function listOf(first: readonly Item[], length: number, from: number): readonly Item[] {
  const rest = Array.from({ length: length - first.length }, (_, at) => ({
    name: from + at,
    weight: 1,
  }))
  return [...first, ...rest]
}

const heavy = { name: 1, weight: 100 }
const light = { name: 2, weight: 1 }
const other = { name: 3, weight: 1 }

test('the heaviest match wins up to a limit of word pairs, and a bounded search is used beyond it', () => {
  const side = Math.sqrt(cellsMax)
  const there = listOf([light, other, heavy], side, 10_000)
  expect(match(listOf([heavy, light, other], side, 1_000), there)).toContainEqual([0, 2])
  expect(match(listOf([heavy, light, other], side + 1, 1_000), there)).toEqual([
    [1, 0],
    [2, 1],
  ])
})
