import { expect, test } from 'vitest'
import { earliestMergeTimes } from '../../../../src-renderer/features/history/merge-times.ts'
import { changesOf, wholeChange } from '../../../../src-renderer/features/history/old-changes.ts'
import {
  findVersion,
  groupVersions,
} from '../../../../src-renderer/features/history/version-groups.ts'

const at = (minute: number) => new Date(minute * 60_000).toISOString()

/** `minutes`: when each revision was written, oldest first. */
function groupsOf(...minutes: number[]) {
  const common = { index: 1, term: 1, deviceId: '1', shrank: 0 }
  return groupVersions(
    minutes.map((minute, rev) => ({ ...common, rev: rev + 1, at: at(minute) })).reverse(),
  )
}

test('an entry that is older than one before it in the log shows the time after which it was merged', () => {
  expect(earliestMergeTimes(groupsOf(0, 60, 10, 30, 90))).toEqual([
    null,
    at(60),
    at(60),
    null,
    null,
  ])
  expect(earliestMergeTimes(groupsOf(0, 10, 20))).toEqual([null, null, null])
})

test('a revision is found inside its entry, and one that is not listed gives the nearest', () => {
  const found = (rev: number) => findVersion(groupsOf(0, 10, 11, 12, 30), rev)
  expect(found(3)).toMatchObject({ chosen: 1, version: { rev: 3 } })
  expect(found(99)).toMatchObject({ chosen: 0, version: { rev: 5 } })
  expect(found(0)).toMatchObject({ chosen: 2, version: { rev: 1 } })
})

test('a change to undo ends at one of its entry’s versions, and never reaches before the oldest kept text', () => {
  const [later, first] = groupsOf(0, 1, 10, 11, 12)
  expect(changesOf(later, 1).map(({ to }) => to)).toEqual([5, 4, 3])
  expect(wholeChange(later, 1)).toMatchObject({ from: 2, to: 5 })
  expect(wholeChange(first, 1)).toMatchObject({ from: 1, to: 2 })
  expect(wholeChange(later, 3)).toMatchObject({ from: 3, to: 5 })
  expect([wholeChange(first, 2), wholeChange(later, 5)]).toEqual([null, null])
})
