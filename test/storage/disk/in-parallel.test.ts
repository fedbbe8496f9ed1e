import { expect, test } from 'vitest'
import {
  filesAtOnce,
  groupLengthMax,
  inParallel,
  readGroups,
} from '../../../src-main/storage/disk/in-parallel.ts'

test('concurrency stays within the limit', async () => {
  let busy = 0
  let busiest = 0
  const done: number[] = []
  await inParallel([1, 2, 3, 4, 5, 6, 7], 3, async (item) => {
    busy += 1
    busiest = Math.max(busiest, busy)
    await null
    await null
    busy -= 1
    done.push(item)
  })
  expect(busiest).toBe(3)
  expect(done.sort()).toEqual([1, 2, 3, 4, 5, 6, 7])
})

test('after a failure no new work starts, and started work finishes', async () => {
  const ended: number[] = []
  const working = inParallel([1, 2, 3, 4, 5, 6], 2, async (item) => {
    await null
    if (item === 2) throw new Error(`item ${item}`)
    await null
    await null
    ended.push(item)
  })
  await expect(working).rejects.toThrow('item 2')
  expect(ended).toEqual([1])
})

test.each([
  [[], []],
  [Array(filesAtOnce + 1).fill(1), [filesAtOnce, 1]],
  [
    [groupLengthMax - 1, 1, 1],
    [2, 1],
  ],
  [
    [groupLengthMax + 1, 0, 1, groupLengthMax],
    [1, 2, 1],
  ],
])('texts of the lengths %j are read in groups of %j', (lengths: number[], sizes) => {
  const groups = [...readGroups(lengths, (length) => length)]
  expect(groups.map(({ length }) => length)).toEqual(sizes)
  expect(groups.flat()).toEqual(lengths)
})
