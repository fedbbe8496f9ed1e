import { expect, test } from 'vitest'
import { candidates } from '../../../src-main/features/backup/candidates.ts'

/** Each backup is SET/NAME:GROUP, newest first. */
test.each([
  ['this group’s, although another is newer', 'bob/2:b ann/1:a', 'a', 'ann/1'],
  ['each group’s newest, if none is this group’s', 'bob/3:b ann/2:a ann/1:a', 'c', 'bob/3 ann/2'],
  ['the newest of a group’s two devices', 'nas/2:a ann/1:a', null, 'nas/2'],
  ['the newest of a device that changed its group', 'ann/2:b ann/1:a', null, 'ann/2'],
  ['this group’s, from a device that has left it', 'ann/2:b ann/1:a', 'a', 'ann/1'],
  ['this group’s unreadable newest, so that it is reported', 'bob/3: ann/2: ann/1:a', 'a', 'ann/2'],
])('a folder means %s', (_, listed, group, expected) => {
  const backups = listed.split(' ').map((each) => {
    const [path, clusterId] = each.split(':')
    return { path, clusterId }
  })
  expect(candidates(backups, group).map(({ path }) => path)).toEqual(expected.split(' '))
})
