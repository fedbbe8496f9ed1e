import { expect, test } from 'vitest'
import { mergedAfter } from '../../../../src-renderer/features/history/merge-times.ts'
import {
  changeUpTo,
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

test('every entry that is older than one below it names the time that it was merged after', () => {
  expect(mergedAfter(groupsOf(0, 60, 10, 30, 90))).toEqual([null, at(60), at(60), null, null])
  expect(mergedAfter(groupsOf(0, 10, 20))).toEqual([null, null, null])
})

test('a revision is found inside its entry, and one that is not listed gives the nearest', () => {
  const found = (rev: number) => findVersion(groupsOf(0, 10, 11, 12, 30), rev)
  expect(found(3)).toMatchObject({ chosen: 1, version: { rev: 3 } })
  expect(found(99)).toMatchObject({ chosen: 0, version: { rev: 5 } })
  expect(found(0)).toMatchObject({ chosen: 2, version: { rev: 1 } })
})

test('the change to undo ends at the chosen version, and never reaches before the oldest kept text', () => {
  const change = (rev: number, oldestKept: number) => {
    const { versionGroup, version } = findVersion(groupsOf(0, 1, 10, 11, 12), rev)
    return versionGroup && version && changeUpTo(versionGroup, version, oldestKept)
  }
  expect(change(4, 1)).toMatchObject({ from: 2, to: 4 })
  expect(change(2, 1)).toMatchObject({ from: 1, to: 2 })
  expect(change(5, 3)).toMatchObject({ from: 3, to: 5 })
  expect([change(1, 1), change(3, 3)]).toEqual([null, null])
})
