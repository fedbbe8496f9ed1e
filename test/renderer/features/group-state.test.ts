import { expect, test } from 'vitest'
import { sentence } from '../../../src-main/core/cluster/status-sentence.ts'
import {
  type GroupState,
  isContradicted,
  noRoom,
  presenceOf,
  roomFor,
  safetyOf,
  sentenceOf,
  summaryOf,
} from '../../../src-renderer/features/status/group-state.ts'
import { leaderLabel } from '../../../src-renderer/features/status/member-label.ts'
import { unsentDaysMax } from '../../../src-renderer/notes/unsent-edits.ts'
import { textField } from '../../../src-shared/i18n/fields.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { groupStatus, groups, threeMembers } from '../../e2e/support/group-statuses.ts'

const waitingFile = { path: 'Plan.canvas', reason: 'It waits for the group.' }

test.each<[string, Partial<Status>, GroupState]>([
  ['all devices are up to date', groups.allHere, 'well'],
  ['a device is alone', groupStatus(threeMembers.slice(0, 1)), 'well'],
  ['edits are under way', groupStatus(threeMembers, { pending: 2 }), 'syncing'],
  ['a new device catches up', groups.catchingUp, 'syncing'],
  ['a device is offline', groups.oneBehind, 'offline'],
  ['an offline device has every note', groups.fiveDevices, 'offline'],
  ['there is no majority', groups.noMajority, 'offline'],
  ['this device was removed', groups.removed, 'trouble'],
  [
    'a lone disk is full',
    {
      ...groupStatus(threeMembers.slice(0, 1), { trouble: 'Full.' }),
      diagnostics: { disk: 'full' },
    },
    'trouble',
  ],
  [
    'an attachment waits for a majority',
    { ...groups.noMajority, replacements: [waitingFile] },
    'offline',
  ],
  [
    'an edit of a canvas is under way',
    {
      ...groupStatus(threeMembers, { pending: 1 }),
      replacements: [{ ...waitingFile, noteId: 'a' }],
    },
    'syncing',
  ],
])('the state when %s', (_, status, state) => {
  expect(summaryOf(status as Status, Date.now()).state).toBe(state)
})

const [laptop, desktop] = threeMembers
const withDesktop = (more: object, pending = 0) =>
  groupStatus([laptop, { ...desktop, online: false, isLeader: false, ...more }], {
    pending,
  }) as Status
const lacking = (isFull: boolean) => ({ online: true, lacksRoom: { bytes: 1e6, files: 2, isFull } })

test.each<[Partial<Status>, GroupState, string]>([
  [withDesktop({}), 'offline', 'Desktop is offline.'],
  [withDesktop({}, 12), 'offline', 'Desktop is offline.'],
  [withDesktop({ online: null }), 'offline', 'Desktop is offline.'],
  [withDesktop({ awayHours: 500 }), 'offline', 'Desktop is offline.'],
  [groups.noMajority, 'offline', '2 devices are offline.'],
  [groups.longApart, 'trouble', 'Some edits have been only on this device for 4 days.'],
  [withDesktop(lacking(true)), 'trouble', 'The disk of Desktop is full.'],
  [withDesktop(lacking(false)), 'trouble', 'Desktop is low on disk space.'],
  [withDesktop({ isApart: true }), 'trouble', 'A firewall is blocking Desktop.'],
  [groups.oneTooOld, 'trouble', 'Update Quire on ThinkPad to sync with it again.'],
  [groups.removed, 'trouble', 'Desktop removed this device.'],
  [
    withDesktop({ isFenced: true }),
    'trouble',
    'Desktop reconnected with an older copy of the notes and can no longer sync.',
  ],
])('the sidebar has one sentence (%#)', (status, state, sentence) => {
  expect(summaryOf(status as Status, Date.now())).toEqual({ state, sentence })
})

test('an edit turns the sidebar amber when it has been only here for three days', () => {
  const status = withDesktop({}, 1)
  const limit = Date.parse(status.steady.onlyHereSince) + unsentDaysMax * 86_400_000
  expect(summaryOf(status, limit - 1).state).toBe('offline')
  expect(summaryOf(status, limit).state).toBe('trouble')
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

test('syncing keeps the reserved height, but not that of trouble', () => {
  const steps: readonly [GroupState, sentence: string, room: string][] = [
    ['well', 'On all.', 'On all.'],
    ['syncing', 'Your edits are syncing.', 'On all.'],
    ['offline', 'Pi is offline.', 'Pi is offline.'],
    ['trouble', 'The disk of Pi is full.', 'The disk of Pi is full.'],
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
  expect(summaryOf(joining, Date.now()).state).toBe('well')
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
