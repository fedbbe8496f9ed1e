/** What the window says of safety, in every state a group can be in: the badge of a note, the one sentence, the line of a device. */
import { expect, test } from 'vitest'
import { diskFailures, outdated } from '../../../../src-main/core/cluster/failure.ts'
import { quitWarning } from '../../../../src-main/core/cluster/quit-warning.ts'
import {
  durabilityOf,
  ReplicationStatus,
} from '../../../../src-main/core/cluster/replication/replication-status.ts'
import { type MemberView, sentence } from '../../../../src-main/core/cluster/status-sentence.ts'
import { memberLabel } from '../../../../src-renderer/features/status/member-label.ts'
import { durabilityLabel, durabilitySentence } from '../../../../src-renderer/notes/badge.tsx'
import { englishOf } from '../../../../src-shared/i18n/fields.ts'
import type { MemberStatus } from '../../../../src-shared/ipc/status.ts'

interface Held {
  readonly name: string
  /** What it has acknowledged; null: it sleeps, and had acknowledged up to `slept`. */
  readonly match: number | null
  readonly slept?: number
}

interface State {
  readonly others: readonly Held[]
  /** Nobody leads. */
  readonly isLeaderless?: boolean
  readonly pending?: number
  readonly trouble?: string
  readonly removedBy?: string
}

const noteAt = 10
const committed = 10

/** The badge of a note whose last change stands at 10, and the sentence, as the device 1 works them out. */
function labelsOf(state: State): { readonly badge: string; readonly sentence: string } {
  const { others, isLeaderless = false, pending = 0, trouble = null, removedBy } = state
  const replication = new ReplicationStatus('1')
  const rows = others.map(({ match, slept = 0 }, at) => {
    return { id: String(at + 2), match: match ?? slept, online: match !== null, boot: null }
  })
  replication.receive({
    term: 1,
    commit: committed,
    rows: [{ id: '1', match: 10, online: true, boot: 1 }, ...rows],
  })
  if (isLeaderless) replication.forget()
  const ids = ['1', ...rows.map(({ id }) => id)]
  const durability = durabilityOf(
    replication,
    { index: noteAt, pending },
    { members: ids, applied: 10 },
  )
  const self: MemberView = {
    id: '1',
    name: 'Laptop',
    role: 'voter',
    isSelf: true,
    online: true,
    holdsAll: true,
  }
  const members = others.map(({ name, match }, at): MemberView => {
    const id = String(at + 2)
    const holdsAll = isLeaderless ? null : replication.holds(id, noteAt, 10)
    return { ...self, id, name, isSelf: false, online: match !== null, holdsAll }
  })
  return {
    badge: durabilityLabel(durability),
    sentence: englishOf(
      sentence({
        members: [self, ...members],
        leaderId: isLeaderless ? null : '1',
        pending,
        failure: trouble,
        removed: removedBy === undefined ? null : { by: removedBy },
      }),
    ),
  }
}

const both = (one: number | null, other: number | null): readonly Held[] => [
  { name: 'Desktop', match: one },
  { name: 'ThinkPad', match: other },
]

test.each<[string, State, string, string]>([
  ['one device', { others: [] }, 'Saved here', 'All notes are saved on this device.'],
  ['all online', { others: both(10, 12) }, 'On all 3 devices', 'All notes are on all 3 devices.'],
  [
    'one offline',
    { others: both(10, null) },
    'Safe (2 of 3)',
    'All notes are safe (2 of 3). ThinkPad is offline and will sync later.',
  ],
  [
    'one offline that has the edit',
    {
      others: [
        { name: 'Desktop', match: 10 },
        { name: 'ThinkPad', match: null, slept: 10 },
      ],
    },
    'On all 3 devices',
    'All notes are on all 3 devices. ThinkPad is offline and will sync later.',
  ],
  [
    'an edit in flight',
    { others: both(10, 10), pending: 1 },
    'Saved here',
    '1 edit is saved on this device and syncing.',
  ],
  [
    'nobody else has caught up',
    { others: both(9, 3) },
    'Saved here',
    'All notes are saved here. Desktop and ThinkPad are catching up.',
  ],
  [
    'a minority, with edits',
    { others: both(null, null), isLeaderless: true, pending: 3 },
    'Saved here',
    'Desktop and ThinkPad are offline. 3 edits are saved here. Syncing resumes when one of them is back.',
  ],
  [
    'a minority, without new edits',
    {
      others: [
        { name: 'Desktop', match: null, slept: 10 },
        { name: 'ThinkPad', match: null, slept: 10 },
      ],
      isLeaderless: true,
    },
    'On all 3 devices',
    'Desktop and ThinkPad are offline. Your edits are saved here. Syncing resumes when one of them is back.',
  ],
  [
    'no leader, and a majority online',
    { others: both(10, null), isLeaderless: true },
    'Safe',
    'ThinkPad is offline. Your edits are saved here. Syncing resumes in a moment.',
  ],
  [
    'no leader, and all online',
    { others: both(10, 10), isLeaderless: true },
    'On all 3 devices',
    'Your edits are saved here. Syncing resumes in a moment.',
  ],
  [
    'two devices, and the other is offline',
    { others: [{ name: 'Desktop', match: null }], isLeaderless: true, pending: 1 },
    'Saved here',
    'Desktop is offline. 1 edit is saved here. Syncing resumes when it is back.',
  ],
  [
    'removed',
    { others: both(10, 10), removedBy: 'Desktop', pending: 2 },
    'Saved here',
    'Desktop removed this device. You can still read its notes. 2 edits were never synced to your other devices.',
  ],
  [
    'the disk is full',
    { others: both(10, 10), trouble: diskFailures.full.message },
    'On all 3 devices',
    'The disk is full, so changes can’t be saved. Keep Quire open and free up some space.',
  ],
  [
    'the disk cannot be written',
    { others: both(10, 10), trouble: diskFailures['read-only'].message },
    'On all 3 devices',
    'The disk is read-only, so changes can’t be saved. Keep Quire open until the disk is writable again.',
  ],
  [
    'a newer version elsewhere',
    { others: both(10, 10), trouble: outdated.message },
    'On all 3 devices',
    'Another device runs a newer version of Quire. Your edits are saved here; update Quire on this device to sync again.',
  ],
])('%s', (_, state, badge, label) => {
  expect(labelsOf(state)).toEqual({ badge, sentence: label })
})

test('no badge uses technical jargon', () => {
  const worst: readonly State[] = [
    { others: both(null, null), isLeaderless: true, pending: 3 },
    { others: both(10, null), isLeaderless: true },
    { others: both(9, 3) },
  ]
  for (const state of worst) {
    expect(labelsOf(state).sentence).not.toMatch(/quorum|term|learner|voter|commit|replica|asleep/i)
  }
})

test('a badge’s explanation names the devices that have the note and those that will', () => {
  expect(durabilitySentence({ state: 'saved', holders: 1, members: 1 })).toContain('second device')
  expect(durabilitySentence({ state: 'saved', holders: 1, members: 3 })).toContain('It will sync')
  expect(durabilitySentence({ state: 'safe', holders: 2, members: 3 })).toContain('2 of your 3')
  expect(durabilitySentence({ state: 'safe', holders: null, members: 3 })).toContain('at least two')
  expect(durabilitySentence({ state: 'all', holders: 3, members: 3 })).toContain('all your devices')
})

const now = Date.parse('2026-11-20T12:00:00.000Z')
const desktop: MemberStatus = {
  id: '2',
  name: 'Desktop',
  role: 'voter',
  online: true,
  matchIndex: 10,
  holds: 1_204,
  isLeader: false,
  isSelf: false,
  removed: false,
  addresses: [],
  lastSeen: '2026-11-20T11:00:00.000Z',
}

test.each<[string, Partial<MemberStatus>, string]>([
  ['online and  leading', { isLeader: true }, 'Up to date · Leader'],
  ['online and  behind', { holds: 1_180 }, 'Catching up: 1,180 of 1,204'],
  ['online, with unknown progress', { holds: null }, 'Online'],
  ['offline', { online: false }, 'Offline · last seen 1 h ago'],
  ['offline since before we started', { online: false, lastSeen: null }, 'Offline'],
  [
    'in an unknown state, with no report from a leader',
    { online: null, holds: null },
    'Offline · last seen 1 h ago',
  ],
  ['behind a firewall', { online: false, isApart: true }, 'Blocked by a firewall'],
  ['joining', { role: 'learner', holds: 812 }, 'Catching up: 812 of 1,204'],
  ['joining and offline', { role: 'learner', online: false }, 'Offline · last seen 1 h ago'],
])('the line of a device that is %s', (_, part, label) => {
  expect(memberLabel({ ...desktop, ...part }, 1_204, now)).toBe(label)
})

test('the quit prompt names unsynced edits, and only when other devices are awaited', () => {
  expect(quitWarning(0, 3)).toBe(null)
  expect(quitWarning(5, 1)).toBe(null)
  expect(quitWarning(1, 2)).toBe('1 edit is only on this device.')
  expect(quitWarning(3, 3)).toBe('3 edits are only on this device.')
})

test('a note on each of two devices is on both', () => {
  const durability = { state: 'all', holders: 2, members: 2 } as const
  expect(durabilityLabel(durability)).toBe('On both devices')
  expect(durabilitySentence(durability)).toBe('The latest change is saved on both devices.')
})
