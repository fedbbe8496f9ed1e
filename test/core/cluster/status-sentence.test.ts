import { expect, test } from 'vitest'
import { leavingDetail } from '../../../src-main/core/cluster/quit-warning.ts'
import { removalBlocker, removalConsequences } from '../../../src-main/core/cluster/removal.ts'
import {
  type GroupView,
  type MemberView,
  recoverAfterHours,
  sentence as sentenceOf,
} from '../../../src-main/core/cluster/status-sentence.ts'
import { englishOf } from '../../../src-shared/i18n/fields.ts'

const sentence = (view: GroupView) => englishOf(sentenceOf(view))
const self: MemberView = {
  id: '1',
  name: 'Laptop',
  role: 'voter',
  isSelf: true,
  online: true,
  holdsAll: true,
}
const other = (name: string, more: Partial<MemberView> = {}): MemberView => ({
  ...self,
  id: name,
  name,
  isSelf: false,
  ...more,
})
const group = (members: MemberView[], more: Partial<GroupView> = {}): GroupView => ({
  members,
  leaderId: '1',
  pending: 0,
  failure: null,
  removed: null,
  ...more,
})
const away = { online: false, holdsAll: false } as const
const unknown = { online: null, holdsAll: null } as const

test('a single device reports only that notes are saved here', () => {
  expect(sentence(group([self]))).toBe('All notes are saved on this device.')
})

test('reports when all devices have everything', () => {
  expect(sentence(group([self, other('Desktop'), other('NAS')]))).toBe(
    'All notes are on all 3 devices.',
  )
})

test('reports notes as safe on two devices and names the one behind', () => {
  expect(sentence(group([self, other('Desktop'), other('NAS', away)]))).toBe(
    'All notes are safe (2 of 3). NAS is offline and will sync later.',
  )
})

test('with two of three offline, names them and says what is kept and when sync resumes', () => {
  const members = [self, other('Desktop', unknown), other('ThinkPad', unknown)]
  expect(sentence(group(members, { leaderId: null }))).toBe(
    'Desktop and ThinkPad are offline. Your edits are saved here. Syncing resumes when one of them is back.',
  )
})

test('losing the leader with a majority left is reported as temporary', () => {
  const members = [self, other('Desktop', unknown), other('NAS')]
  expect(sentence(group(members, { leaderId: null, pending: 2 }))).toBe(
    'Desktop is offline. 2 edits are saved here. Syncing resumes in a moment.',
  )
})

const copy = (name: string, more: Partial<MemberView> = {}): MemberView =>
  other(name, { role: 'learner', ...more })

test('an offline learner is not listed as awaited', () => {
  const leaderless = (...members: MemberView[]) => sentence(group(members, { leaderId: null }))
  const savedHere = 'Your edits are saved here. Syncing resumes'
  const three = [self, other('Desktop'), other('NAS', unknown)]
  expect(leaderless(...three, copy('Old', unknown), copy('Tablet', unknown))).toBe(
    `NAS is offline. ${savedHere} in a moment.`,
  )
  expect(leaderless(self, other('Desktop'), other('NAS'), copy('Old', unknown))).toBe(
    `${savedHere} in a moment.`,
  )
  const two = [other('Desktop', unknown), other('NAS', unknown)]
  expect(leaderless(self, ...two, copy('Old', unknown))).toBe(
    `Desktop and NAS are offline. ${savedHere} when one of them is back.`,
  )
  // This device has no vote itself.
  expect(leaderless({ ...self, role: 'learner' }, ...two, other('Attic', unknown))).toBe(
    'Attic, Desktop and NAS are offline. Your edits are saved here. Edits become safe when 2 of them are back.',
  )
  const old = copy('Old', { ...unknown, isFenced: true })
  expect(leaderless(...three, old)).not.toMatch(/Recover|is lost/)
  const restored = other('Desktop', { ...unknown, isFenced: true })
  expect(leaderless(self, restored, other('NAS', unknown))).toBe(
    `Desktop reconnected with an older copy of the notes and can no longer sync. NAS is offline. ${savedHere} when it is back.`,
  )
})

test('"This device is lost" is offered once a majority has been away for the limit, and not an hour before', () => {
  const offers = (...hours: number[]) => {
    const others = hours.map((awayHours, at) => other(`D${at}`, { ...unknown, awayHours }))
    return sentence(group([self, ...others], { leaderId: null })).includes('This device is lost')
  }
  expect(offers(0)).toBe(false)
  expect(offers(recoverAfterHours - 1)).toBe(false)
  expect(offers(recoverAfterHours)).toBe(true)
  expect(offers(10 * recoverAfterHours, 0)).toBe(false)
  expect(offers(10 * recoverAfterHours, recoverAfterHours)).toBe(true)
  const offline = other('NAS', { ...away, awayHours: 10 * recoverAfterHours })
  expect(sentence(group([self, other('Desktop'), offline]))).not.toMatch(/Recover|is lost/)
})

test('Recover is offered at once when waiting cannot help', () => {
  const restored = other('Desktop', { ...unknown, isFenced: true })
  expect(sentence(group([self, restored], { leaderId: null }))).toContain('Recover')
})

test('a device behind a firewall is not called offline', () => {
  const members = [
    self,
    other('Desktop', { ...unknown, isUnreachable: true }),
    other('NAS', unknown),
  ]
  expect(sentence(group(members, { leaderId: null }))).toBe(
    'NAS is offline. A firewall is blocking Desktop. See Devices to troubleshoot. Your edits are saved here. Syncing resumes when one of them is back.',
  )
})

test('a learner counts as a holder of the notes', () => {
  const members = [self, other('Desktop', away), other('NAS', away), copy('Old'), copy('Tablet')]
  expect(sentence(group(members))).toContain('All notes are safe (3 of 5).')
  expect(sentence(group([self, other('NAS'), copy('Old')]))).toBe('All notes are on all 3 devices.')
})

test('the status makes no claim about files that a device may lack', () => {
  const view = { ...group([self, other('NAS')]), isFileInDoubt: true }
  expect(sentence(view)).toBe('The text of all notes is on both devices.')
})

test('the status names a device that is catching up when no other has the notes', () => {
  expect(sentence(group([self, other('NAS', { holdsAll: false })]))).toBe(
    'All notes are saved here. NAS is catching up.',
  )
})

test('a failure takes priority over every other status', () => {
  expect(sentence(group([self], { failure: 'The disk is full.' }))).toBe('The disk is full.')
})

test('a removed device shows who removed it, what is kept and what was never synced', () => {
  expect(sentence(group([self], { removed: { by: 'Laptop', hasLeft: true } }))).toBe(
    'This device left its group. You can still read its notes.',
  )
  expect(sentence(group([self], { removed: { by: 'Desktop' }, pending: 3 }))).toBe(
    'Desktop removed this device. You can still read its notes. 3 edits were never synced to your other devices.',
  )
})

const removal = (members: MemberView[], targetId: string, leaderId: string | null = '1') =>
  removalConsequences({
    members,
    targetId,
    leaderId,
    heldNowhereElse: 0,
    pending: 0,
    filesNowhereElse: [],
  })

test('a lost third device can be removed', () => {
  expect(removal([self, other('Desktop'), other('Lost', away)], 'Lost').allowed).toBe(true)
})

test('removing an online device is refused if the rest would have no majority', () => {
  const { allowed, lines } = removal([self, other('Desktop'), other('NAS', away)], 'Desktop')
  expect(allowed).toBe(false)
  expect(lines).toEqual([
    'Without Desktop, too few devices would be online to sync. Bring NAS online first.',
  ])
})

test('with two devices, removing the one out of reach points to "This device is lost"', () => {
  const { allowed, lines } = removal([self, other('Lost', away)], 'Lost', null)
  expect(allowed).toBe(false)
  expect(lines.join()).toContain('This device is lost')
})

test('the last device cannot leave, an unknown one cannot be removed', () => {
  expect(removal([self], '1').allowed).toBe(false)
  expect(removalBlocker({ members: [self], leaderId: '1' }, self)?.text).toContain(
    'no group to leave',
  )
  expect(removal([self, other('NAS')], 'nobody').allowed).toBe(false)
})

test('an offline learner can be removed', () => {
  const copy = other('Copy', { ...away, role: 'learner' })
  expect(removal([self, other('NAS'), copy], 'Copy').allowed).toBe(true)
})

test('names the learner that replaces a voter when that is certain', () => {
  const three = [self, other('Desktop'), other('NAS')]
  const noteOn = (...copies: MemberView[]) =>
    removal([...three, ...copies], 'NAS').lines.filter((line) => line.includes('in its place'))
  expect(noteOn(copy('Old'), copy('Tablet', away))).toEqual(['Old will vote in its place.'])
  expect(noteOn(copy('Old'), copy('Tablet'))).toEqual(['Old or Tablet will vote in its place.'])
  expect(noteOn(copy('Old', away))).toEqual([])
})

test('names data that no other device holds', () => {
  const view = {
    members: [self, other('Desktop'), other('NAS')],
    targetId: 'NAS',
    leaderId: '1',
    heldNowhereElse: 2,
    pending: 0,
    filesNowhereElse: ['a.png', 'b.png', 'c.png', 'd.png', 'e.png', 'f.png', 'g.png'],
  }
  const lines = removalConsequences(view).lines.join(' ')
  expect(lines).toContain('2 notes')
  expect(lines).toContain('“d.png”, “e.png” and 2 more, so they would be lost')
})

test.each([
  ['voter', 'Desktop', 'connects to Desktop.'],
  ['voter', 'NAS Desktop', 'connects to Desktop or NAS.'],
  ['learner', 'NAS Desktop Pi', 'connects to Desktop, NAS, Pi or Tablet.'],
  ['learner', 'NAS Desktop', 'connects to Desktop, NAS or Tablet.'],
  ['voter', '', 'the next time Quire runs.'],
  ['removed', 'Desktop', 'add this device to its group again.'],
] as const)(
  'on quitting, a %s beside the voters "%s" is told whom it needs',
  (role, voters, end) => {
    const other = { role: 'voter', isSelf: false, removed: false } as const
    const { text } = leavingDetail({
      device: { role },
      outbox: { pending: 2 },
      members: [
        {
          name: 'Laptop',
          role: role === 'learner' ? role : 'voter',
          isSelf: true,
          removed: role === 'removed',
        },
        { ...other, name: 'Tablet', role: 'learner' },
        { ...other, name: 'Old', removed: true },
        ...(voters.match(/\w+/g) ?? []).map((name) => ({ ...other, name })),
      ],
    })
    expect(text.slice(-end.length)).toBe(end)
  },
)

test.each([
  [{ pending: 1 }, 'It is saved'],
  [{ pending: 2, carried: 2, files: 1 }, 'It is saved'],
  [{ pending: 1, files: 1 }, 'They are saved'],
])('on quitting with %j, the detail begins with "%s"', (outbox, start) => {
  for (const role of ['follower', 'removed']) {
    const { text } = leavingDetail({ device: { role }, members: [], outbox })
    expect(text.slice(0, start.length)).toBe(start)
  }
})

test('a device that is joining is not called offline or behind, on either side', () => {
  const group = { leaderId: '1', pending: 0, failure: null, removed: null }
  const other = {
    ...self,
    id: '2',
    name: 'Air',
    role: 'learner',
    isSelf: false,
    holdsAll: false,
  } as const
  for (const online of [true, false]) {
    expect(sentence({ ...group, members: [self, { ...other, online, isJoining: true }] })).toBe(
      'All notes are saved on this device. Air is joining…',
    )
  }
  const joining = { ...self, isJoining: true }
  expect(sentence({ ...group, members: [joining] })).toBe('Joining…')
  expect(
    sentence({ ...group, leaderId: null, members: [joining, { ...other, online: null }] }),
  ).toBe('Joining…')
})

test('devices that meet without a majority say that they share edits, and when these become safe', () => {
  const tablet = other('Tablet', { role: 'learner', isSharing: true })
  const said = (...voters: MemberView[]) =>
    sentence(group([self, tablet, ...voters], { leaderId: null, pending: 3 }))
  expect(said(other('Desktop', away), other('NAS', away))).toBe(
    'Sharing edits with Tablet. Desktop and NAS are offline. Edits become safe when one of them is back.',
  )
  expect(said(other('Desktop', away))).toMatch(/Edits become safe when it is back\.$/)
  expect(said(other('Desktop'), other('NAS', away))).toMatch(/^NAS is offline.*in a moment\.$/)
})

test('edits that another device carries are not said to be only here, or lost by a removal', () => {
  const removed = (carried: number) =>
    sentence(group([self], { removed: { by: null }, pending: 3, carried }))
  expect(removed(2)).toContain('1 edit was never synced')
  expect(removed(3)).not.toContain('never synced')
  expect(removal([self, other('Desktop'), other('Lost', away)], 'Lost').lines).toContain(
    'Edits that it has already passed to this or another device still count.',
  )
})

test('an offline device that lacks an attachment is not counted as having all notes', () => {
  const said = (holdsAll: boolean) =>
    sentence(
      group([self, other('Desktop'), other('NAS', { online: false, holdsAll, lacksFiles: true })]),
    )
  expect(said(false)).toBe('All notes are safe (2 of 3). NAS is offline and will sync later.')
  expect(said(true)).toBe(
    'The text of all notes is on all 3 devices. NAS is offline and will sync later.',
  )
})

test.each([
  [
    { bytes: 41e6, files: 3, isFull: false },
    'The text of all notes is on both devices. Pi has no room for 3 attachments. Free up 41 MB on it.',
  ],
  [
    { bytes: 999e6, files: 0, isFull: false },
    'The text of all notes is on both devices. Attachments are still syncing. Pi is low on disk space. Free up 999 MB on it.',
  ],
  [
    { bytes: 1_601e6, files: 1, isFull: true },
    'Your edits are saved here. Pi can’t sync because its disk is full. Free up 1.7 GB on it.',
  ],
])('the status names a device that lacks %o', (lacksRoom, expected) => {
  const members = [self, other('Pi', { lacksRoom })]
  expect(sentence(group(members, { isFileReplicating: true }))).toBe(expected)
})

test('a full disk is blamed for waiting edits only if the majority needs it', () => {
  const pi = other('Pi', { lacksRoom: { bytes: 1e6, files: 0, isFull: true } })
  const full = 'Pi can’t sync because its disk is full. Free up 1 MB on it.'
  expect(sentence(group([self, pi], { pending: 2, leaderId: null }))).toBe(
    `2 edits are saved here. ${full}`,
  )
  expect(sentence(group([self, pi, other('NAS')], { pending: 2 }))).toBe(
    `2 edits are saved on this device and syncing. ${full}`,
  )
})
