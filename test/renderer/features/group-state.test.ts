import { expect, test } from 'vitest'
import { sentence } from '../../../src-main/core/cluster/status-sentence.ts'
import {
  type GroupState,
  groupStateOf,
  isContradicted,
  noRoom,
  presenceOf,
  roomFor,
  safetyOf,
  sentenceOf,
  topicOf,
} from '../../../src-renderer/features/status/group-state.ts'
import { leaderLabel } from '../../../src-renderer/features/status/member-label.ts'
import { textField } from '../../../src-shared/i18n/fields.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { groupStatus, groups, threeMembers } from '../../e2e/support/group-statuses.ts'

const waitingFile = { path: 'Plan.canvas', reason: 'It waits for the group.' }

test.each<[string, Partial<Status>, GroupState]>([
  ['all devices are up to date', groups.allHere, 'well'],
  ['a device is alone', groupStatus(threeMembers.slice(0, 1)), 'well'],
  ['edits are under way', groupStatus(threeMembers, { pending: 2 }), 'syncing'],
  ['a new device catches up', groups.catchingUp, 'syncing'],
  ['a device is offline', groups.oneBehind, 'trouble'],
  ['an offline device has every note', groups.fiveDevices, 'trouble'],
  ['there is no majority', groups.noMajority, 'trouble'],
  ['this device was removed', groups.removed, 'trouble'],
  ['a lone disk is full', groupStatus(threeMembers.slice(0, 1), { trouble: 'Full.' }), 'trouble'],
  ['an attachment cannot sync', { ...groups.allHere, replacements: [waitingFile] }, 'trouble'],
  [
    'an edit of a canvas is under way',
    {
      ...groupStatus(threeMembers, { pending: 1 }),
      replacements: [{ ...waitingFile, noteId: 'a' }],
    },
    'syncing',
  ],
])('the state when %s', (_, status, state) => {
  expect(groupStateOf(status as Status)).toBe(state)
})

test.each([
  [true, /^Attachments are still syncing\.$/],
  [false, /^The text of all notes .* Pi is offline/],
])('attachments that sync get a short sentence, unless there is more to say', (online, said) => {
  const members = [
    { id: 'a', name: 'Laptop', isSelf: true, online: true, holdsAll: true },
    { id: 'b', name: 'Pi', isSelf: false, online, holdsAll: true },
  ]
  const group = { members, leaderId: 'a', pending: 0, failure: null, removed: null }
  const steady = textField('sentence', sentence({ ...group, isFileReplicating: true }))
  expect(sentenceOf({ steady } as Status)).toMatch(said)
})

test('syncing keeps the reserved height, and during trouble it only grows', () => {
  const steps: readonly [GroupState, sentence: string, room: string][] = [
    ['well', 'On all.', 'On all.'],
    ['syncing', 'Your edits are syncing.', 'On all.'],
    ['trouble', 'Pi is offline.', 'Pi is offline.'],
    ['trouble', 'Syncing. Pi is offline.', 'Syncing. Pi is offline.'],
    ['trouble', 'Pi is offline.', 'Syncing. Pi is offline.'],
    ['syncing', 'Pi is catching up.', ''],
    ['well', 'On all.', 'On all.'],
  ]
  let kept = noRoom
  for (const [state, sentence, room] of steps) {
    kept = roomFor({ state, sentence }, kept)
    expect(kept.sentence).toBe(room)
    expect(roomFor({ state, sentence }, kept), 'settled').toBe(kept)
  }
})

test('during trouble, the height is kept while the user types, and shrinks when a notice goes', () => {
  const summaryOf = (pending: number, needsCode: boolean) => {
    const members = [
      { id: 'a', name: 'Laptop', isSelf: true, online: true, holdsAll: true },
      { id: 'b', name: 'Home', isSelf: false, online: false, holdsAll: false, needsCode },
    ]
    const group = { members, leaderId: 'a', pending, failure: null, removed: null }
    const status = { steady: textField('sentence', sentence(group)) } as Status
    return { state: 'trouble', sentence: sentenceOf(status), topic: topicOf(status) } as const
  }
  const typing = summaryOf(12, true)
  expect(roomFor(summaryOf(0, true), typing)).toBe(typing)
  const connected = summaryOf(0, false)
  expect(roomFor(connected, typing)).toBe(connected)
})

test('the sentence is debounced, unless a device joins, has joined, or returns to a group with a leader', () => {
  const presence = (change: object, leaderId: string | null = '1') => {
    const status = groups.allHere as Status
    const members = status.members.map((each) => (each.isSelf ? each : { ...each, ...change }))
    return { ...status, members, cluster: { ...status.cluster, leaderId } }
  }
  const here = presence({})
  const offline = presence({ online: false })
  const joining = presence({ online: false, isJoining: true })
  const isUrgent = (shown: Status, now: Status) =>
    isContradicted(presenceOf(shown), presenceOf(now))
  expect([isUrgent(here, joining), isUrgent(joining, here), isUrgent(offline, here)]).toEqual([
    true,
    true,
    true,
  ])
  expect([isUrgent(here, offline), isUrgent(offline, presence({}, null))]).toEqual([false, false])
  expect(groupStateOf(joining)).not.toBe('trouble')
})

test('without a leader, its line says what the group waits for', () => {
  const [self, , other] = threeMembers
  const away = { online: false }
  const labelWith = (...others: object[]) => {
    const members = others.map((more, at) => ({ ...other, id: `9${at}`, ...more }))
    return leaderLabel(groupStatus([self, ...members]) as Status)
  }
  expect(labelWith()).toBe('Laptop')
  expect(labelWith({ isLeader: true }, away)).toBe('Leader: ThinkPad')
  expect(labelWith({}, away)).toBe('Choosing a leader…')
  expect(labelWith(away)).toBe('Waiting for ThinkPad')
  expect(labelWith(away, away, { role: 'learner' })).toBe('Waiting for 1 device')
  expect(labelWith(away, away, away, away)).toBe('Waiting for 2 devices')
  expect(labelWith({ ...away, isFenced: true })).toBe('Waiting for recovery')
  expect(leaderLabel(groups.removed as Status)).toBe('Devices')
})

test('safety falls without a leader too, and for attachments only while a device is away', () => {
  const safety = (status, steady) =>
    safetyOf({ ...groups.allHere, ...status, steady: { ...groups.allHere.steady, ...steady } })
  const leaderless = { cluster: { ...groups.allHere.cluster, leaderId: null } }
  const textOnly = { sentenceI18n: { code: 'status.text-on-all' } }
  const full = safety({}, {})
  expect(safety(leaderless, {})).toBe(full)
  expect(safety(leaderless, { whole: ['1', '2'] })).toBeLessThan(full)
  expect(safety({}, textOnly)).toBe(full)
  expect(safety({ members: groups.oneBehind.members }, textOnly)).toBeLessThan(full)
})
