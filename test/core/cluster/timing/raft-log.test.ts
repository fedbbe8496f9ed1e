import { expect, test } from 'vitest'
import { Unstable } from '../../../../src-main/consensus/raft/log/unstable.ts'
import { raftLog } from '../../../../src-main/core/cluster/timing/raft-settings.ts'
import { entriesOf } from '../../../support/entries.ts'

test('a superseded write is not logged', () => {
  const lines: string[] = []
  const add = (line: string): void => void lines.push(line)
  const unstable = new Unstable(5, raftLog({ debug: add, info: add, warn: add, error: add }))
  unstable.truncateAndAppend(entriesOf(5, 1, 1))
  unstable.stableTo({ term: 1, index: 6 })
  unstable.stableTo({ term: 1, index: 5 })
  expect(lines).toEqual([])
  unstable.truncateAndAppend(entriesOf(7, 1, 1))
  unstable.truncateAndAppend(entriesOf(7, 2))
  expect(lines).toEqual(['replace the unstable entries from index 7'])
})
