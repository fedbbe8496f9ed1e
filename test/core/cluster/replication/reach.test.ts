import { expect, test } from 'vitest'
import { membersInReach } from '../../../../src-main/core/cluster/replication/reach.ts'

/** Each device is a digit, and this one is 1. */
function reach({
  members = '123',
  voters = members,
  leaderId = '1',
  linked = members,
  reported = members,
  full = '',
}) {
  return membersInReach({
    selfId: '1',
    leaderId,
    members: [...members],
    voters: [...voters],
    isLinked: (id) => id !== '1' && linked.includes(id),
    isReportedOnline: (id) => reported?.includes(id) ?? null,
    isDiskFull: (id) => full.includes(id),
  }).join('')
}

test.each([
  ['all are connected', {}, '123'],
  ['a leader has lost a link since its last report', { linked: '2' }, '12'],
  ['a leader has lost its majority, and still leads', { members: '12', linked: '' }, ''],
  ['a follower has lost its leader, and still follows', { leaderId: '2', linked: '3' }, ''],
  ['nobody leads', { leaderId: null }, ''],
  ['only the leader has a link to the third', { leaderId: '2', linked: '2' }, '123'],
  ['only the leader has no link to the third', { leaderId: '2', reported: '12' }, '12'],
  ['a new leader has not reported yet', { leaderId: '2', linked: '2', reported: null }, '12'],
  ['only a learner is left', { voters: '12', linked: '3' }, ''],
  ['a learner is off', { voters: '12', linked: '2' }, '12'],
  ['a disk is full', { full: '3' }, '12'],
  ['the only other disk is full', { members: '12', full: '2' }, ''],
])('the members in reach when %s', (_, state, expected) => {
  expect(reach(state)).toBe(expected)
})
