import { queryObjects } from 'node:v8'
import { expect, test } from 'vitest'
import { EntryRun } from '../../../../src-main/consensus/raft/log/entry-run.ts'

test('dropped entries leave memory at once, also if they are few', () => {
  class CountedEntry {
    readonly term = 1
    readonly index: number

    constructor(index: number) {
      this.index = index
    }
  }
  const run = new EntryRun(1)
  const fill = () => run.push(Array.from({ length: 10 }, (_, at) => new CountedEntry(at + 1)))
  fill()
  run.dropBefore(4)
  expect(queryObjects(CountedEntry, { format: 'count' })).toBe(7)
  expect([run.first, run.last, run.termAt(4)]).toEqual([4, 10, 1])
})
