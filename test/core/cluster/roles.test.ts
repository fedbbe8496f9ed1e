import { expect, test } from 'vitest'
import {
  changeToVote,
  dayHours,
  type GroupRoles,
  nextRoleChange,
  promoteLagMax,
  type RoleView,
  stepsIn,
  targetVoterCount,
} from '../../../src-main/core/cluster/roles.ts'

const voter = (id: string, more: Partial<RoleView> = {}): RoleView => ({
  id,
  role: 'voter',
  match: 1_000,
  active: true,
  addedAt: 1,
  joined: 'complete',
  hours: 0,
  away: 0,
  reportedIndex: null,
  ...more,
})
const copy = (id: string, more: Partial<RoleView> = {}): RoleView =>
  voter(id, { role: 'learner', addedAt: 900, ...more })
const group = (...members: RoleView[]): GroupRoles => ({
  leaderId: '1',
  commit: 1_000,
  members,
  membersChangedAt: 900,
  voterLimit: null,
  isSettled: false,
})

test('all devices vote up to three, and a higher voter limit gives an odd number', () => {
  const counts = [1, 2, 3, 4, 5, 6, 7, 8]
  expect(counts.map((members) => targetVoterCount(members))).toEqual([1, 2, 3, 3, 3, 3, 3, 3])
  expect(counts.map((members) => targetVoterCount(members, 5))).toEqual([1, 2, 3, 3, 5, 5, 5, 5])
  expect(counts.map((members) => targetVoterCount(members, 'all'))).toEqual([
    1, 2, 3, 3, 5, 5, 7, 7,
  ])
})

test('a learner that has caught up is promoted', () => {
  expect(nextRoleChange(group(voter('1'), copy('2')))).toEqual({ kind: 'promote', id: '2' })
})

test('[E6] a learner that does not know every voter yet is not promoted', () => {
  const withMatch = (match: number) =>
    nextRoleChange(group(voter('1'), voter('2', { addedAt: 950 }), copy('3', { match })))
  expect([withMatch(949), withMatch(950)]).toEqual([null, { kind: 'promote', id: '3' }])
})

test('a learner that has not finished joining is not promoted', () => {
  for (const joined of ['silent', 'announced'] as const) {
    expect(nextRoleChange(group(voter('1'), copy('2', { joined })))).toBeNull()
  }
})

test('an offline learner is not promoted', () => {
  expect(nextRoleChange(group(voter('1'), copy('2', { active: false })))).toBeNull()
})

test(`a learner is promoted with a lag of at most ${promoteLagMax} entries`, () => {
  const lag = (entries: number): GroupRoles =>
    group(voter('1'), copy('2', { match: 1_000 - entries, addedAt: 10 }))
  expect(nextRoleChange(lag(promoteLagMax))).toEqual({ kind: 'promote', id: '2' })
  expect(nextRoleChange(lag(promoteLagMax + 1))).toBeNull()
})

test('a learner is not promoted until every voter has acknowledged the entry that adds it', () => {
  const asleep = voter('3', { match: 899 })
  expect(nextRoleChange(group(voter('1'), asleep, copy('4')))).toBeNull()
  const online = voter('3', { match: 900 })
  expect(nextRoleChange(group(voter('1'), online, copy('4')))).toEqual({ kind: 'promote', id: '4' })
})

test('no promotion is made that would leave the group without a majority', () => {
  const away = { active: false }
  expect(nextRoleChange(group(voter('1'), voter('2', away), copy('3')))).toEqual({
    kind: 'promote',
    id: '3',
  })
  const dead = group(voter('1'), voter('2', away), voter('3', away), copy('4'), copy('5'))
  expect(nextRoleChange({ ...dead, voterLimit: 'all' })).toBeNull()
})

test('a fourth and fifth device stay learners until the voter limit is five', () => {
  const five = group(voter('1'), voter('2'), voter('3'), copy('4'), copy('5', { hours: 9 }))
  expect(nextRoleChange(five)).toBeNull()
  expect(nextRoleChange({ ...five, voterLimit: 5 })).toEqual({ kind: 'promote', id: '5' })
})

test('of five voters those with the least uptime are demoted, once uptime is known', () => {
  const hours = [3, 30, 4, 2, 5]
  const five = (known: boolean): GroupRoles =>
    group(...hours.map((on, at) => voter(String(at + 1), { hours: known ? on : 1 })))
  expect(nextRoleChange(five(false))).toBeNull()
  expect(nextRoleChange({ ...five(false), voterLimit: 3 })).toMatchObject({ kind: 'demote' })
  expect(nextRoleChange(five(true))).toEqual({ kind: 'demote', id: '4' })
})

const offline = { active: false, away: dayHours }
const household = (...members: RoleView[]): GroupRoles => ({
  ...group(voter('1'), voter('2'), ...members),
  isSettled: true,
})

test('a voter offline for a day is swapped with the learner with the most uptime', () => {
  const copies = [copy('4', { hours: 20 }), copy('5', { hours: 160, match: 900 })]
  const exchange = { kind: 'exchange', id: '3', by: '5' }
  expect(nextRoleChange(household(voter('3', offline), ...copies))).toEqual(exchange)
  const lessThanADay = { ...offline, away: dayHours - 1 }
  expect(nextRoleChange(household(voter('3', lessThanADay), ...copies))).toBeNull()
  // It is back, and those who have not heard of that yet do not decide.
  expect(nextRoleChange(household(voter('3', { ...offline, active: true }), ...copies))).toBeNull()
})

test('voters are swapped at most once a day', () => {
  const tired = household(voter('3', offline), copy('4'))
  expect(nextRoleChange(tired)).toMatchObject({ kind: 'exchange' })
  expect(nextRoleChange({ ...tired, isSettled: false })).toBeNull()
})

test('voters are swapped only when majorities of the old and of the new voters are online', () => {
  const away = { active: false }
  const five = [voter('3', offline), voter('4', away), voter('5', away), copy('6'), copy('7')]
  // Of 1, 2, 4, 5 and the copy three would be awake: a majority of the new ones alone.
  expect(nextRoleChange({ ...household(...five), voterLimit: 5 })).toBeNull()
  const three = [voter('3', offline), voter('4'), voter('5', away), copy('6'), copy('7')]
  expect(nextRoleChange({ ...household(...three), voterLimit: 5 })).toMatchObject({ id: '3' })
})

test('a learner that is offline, behind or unknown to a voter replaces no voter', () => {
  for (const more of [
    { active: false },
    { match: 1 },
    { joined: 'announced' },
    { addedAt: 1_001 },
  ]) {
    const one = copy('4', more as Partial<RoleView>)
    expect(nextRoleChange(household(voter('3', offline), one))).toBeNull()
  }
})

test('a learner promoted on request replaces the offline or least available voter, never the leader', () => {
  const copies = [copy('4', { hours: 1 }), copy('5', { hours: 9 })]
  const online = group(voter('1'), voter('2', { hours: 8 }), voter('3', { hours: 7 }), ...copies)
  expect(changeToVote(online, '4')).toEqual({ kind: 'exchange', id: '3', by: '4' })
  const asleep = group(voter('1'), voter('2', { active: false }), voter('3'), ...copies)
  expect(changeToVote(asleep, '4')).toEqual({ kind: 'exchange', id: '2', by: '4' })
  expect(changeToVote({ ...online, voterLimit: 5 }, '4')).toEqual({ kind: 'promote', id: '4' })
  expect(changeToVote(online, '2')).toBeNull()
  expect(changeToVote(group(voter('1'), copy('2', { match: 1 })), '2')).toBeNull()
})

test('with one voter too many the offline one is demoted, never the leader', () => {
  const even = group(voter('1'), voter('2'), voter('3', { active: false }), voter('4'))
  expect(nextRoleChange(even)).toEqual({ kind: 'demote', id: '3' })
  const all = group(voter('1', { match: 1 }), voter('2'), voter('3'), voter('4', { match: 900 }))
  expect(nextRoleChange(all)).toEqual({ kind: 'demote', id: '4' })
})

const four = (one: Partial<RoleView>, ...more: RoleView[]): GroupRoles =>
  group(voter('1'), voter('2'), voter('3', one), ...more)

test('a leaving voter is replaced by the chosen or the best caught-up learner', () => {
  const asleep = { active: false }
  expect(stepsIn(four(asleep, copy('4')), '3')).toBe('4')
  const some = four(asleep, copy('4', { match: 950 }), copy('5'), voter('6'), voter('7'))
  const two = { ...some, voterLimit: 'all' } as const
  expect(stepsIn(two, '3')).toBe('5')
  expect(stepsIn(two, '3', '4')).toBe('4')
})

test('no replacement is made for a learner, with enough voters left, by an offline or lagging learner, or without a majority', () => {
  expect(stepsIn(four({}, copy('4')), '4')).toBeNull()
  expect(stepsIn(group(voter('1'), voter('2'), voter('3')), '3')).toBeNull()
  expect(stepsIn(four({}, copy('4', { active: false })), '3')).toBeNull()
  expect(stepsIn(four({}, copy('4', { match: 1_000 - promoteLagMax - 1, addedAt: 9 })), '3')).toBe(
    null,
  )
  expect(stepsIn(group(voter('1'), voter('2'), copy('4')), '2')).toBeNull()
  const oneHere = group(voter('1'), voter('2', { active: false }), voter('3'), copy('4'))
  expect(stepsIn(oneHere, '3')).toBeNull()
})

const chosen = (id: string, chosenAt: number, more: Partial<RoleView> = {}): RoleView =>
  voter(id, { chosenAt, ...more })
const awayFor = (away: number) => ({ active: false, away })

test.each<[string, RoleView[], object | null]>([
  [
    'a voter that was not chosen, whatever its uptime',
    [voter('1'), chosen('2', 5), voter('3', { hours: 99 })],
    { kind: 'exchange', id: '3' },
  ],
  [
    'the leader, if only it was not chosen',
    [voter('1'), chosen('2', 5), chosen('3', 6)],
    { kind: 'hand-over', id: '1' },
  ],
  [
    'the oldest choice, if all were chosen',
    [chosen('1', 7), chosen('2', 6), chosen('3', 5)],
    { kind: 'exchange', id: '3' },
  ],
  [
    'the leader, if it is the oldest choice',
    [chosen('1', 4), chosen('2', 6), chosen('3', 5)],
    { kind: 'hand-over', id: '1' },
  ],
  [
    'nobody, while a chosen voter is offline',
    [voter('1'), chosen('2', 5, awayFor(dayHours - 1)), voter('3')],
    null,
  ],
  [
    'a chosen voter that has been offline for a day',
    [voter('1'), chosen('2', 5, awayFor(dayHours)), voter('3')],
    { kind: 'exchange', id: '2' },
  ],
])('[E17] a new choice takes the vote of %s', (_, voters, expected) => {
  const change = changeToVote(group(...voters, copy('4')), '4')
  expect(change && { kind: change.kind, id: change.id }).toEqual(expected)
})

test('[E17] a chosen voter is not swapped for being offline', () => {
  const members = [voter('1'), chosen('2', 5, awayFor(9 * dayHours)), voter('3'), copy('4')]
  expect(nextRoleChange({ ...group(...members), isSettled: true })).toBeNull()
})

test('[E17] a lower voter limit keeps the chosen voters, even at the cost of the leader', () => {
  const kept = [chosen('2', 5), chosen('3', 6), chosen('4', 7)]
  const next = (...members: RoleView[]) => nextRoleChange({ ...group(...members), voterLimit: 3 })
  expect(next(voter('1'), ...kept, voter('5', { hours: 99 }))).toEqual({ kind: 'demote', id: '5' })
  expect(next(voter('1'), ...kept, copy('5'))).toEqual({ kind: 'hand-over', id: '1' })
})

const reported = { active: false, match: 0, reportedIndex: 900 }

test('[E33] an offline learner that has reported the last change of members becomes the third voter', () => {
  const home = copy('3', reported)
  expect(nextRoleChange(group(voter('1'), voter('2'), home))).toEqual({ kind: 'promote', id: '3' })
  expect(nextRoleChange(group(voter('1'), voter('2'), home, copy('4')))?.id).toBe('4')
})

test.each([
  ['without a report', {}, { reportedIndex: null }],
  ['with a report from before the last change of members', {}, { reportedIndex: 899 }],
  ['while a voter lacks that change', { match: 899 }, {}],
  ['while a voter is offline', { active: false }, {}],
])('[E33] an offline learner is not promoted %s', (_, ofVoter, ofLearner) => {
  const members = [voter('1'), voter('2', ofVoter), copy('3', { ...reported, ...ofLearner })]
  expect(nextRoleChange(group(...members))).toBe(null)
})

test.each([1, 3, 4])('[E33] an offline learner does not join %i voters', (length) => {
  const voters = Array.from({ length }, (_, at) => voter(String(at + 1)))
  const roles = group(...voters, copy('8', reported), copy('9', reported))
  expect(nextRoleChange({ ...roles, voterLimit: 5 })).toBe(null)
})
