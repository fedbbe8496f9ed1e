/** What a household with a device that is never on with the others is told. */
import { expect, test } from 'vitest'
import { listedChangesMax, waitingChangesOf } from '../../../src-main/app/api/status/waiting.ts'
import { leavingDetail } from '../../../src-main/core/cluster/quit-warning.ts'
import { removalConsequences } from '../../../src-main/core/cluster/removal.ts'

const learner = { role: 'learner' }
const off = { online: false }

/** The first is this device. */
function membersOf(changes: Record<string, object>) {
  return Object.entries(changes).map(([name, more], at) => ({
    id: name,
    name,
    role: 'voter',
    isSelf: at === 0,
    online: true,
    holdsAll: true,
    hours: null,
    ...more,
  }))
}

function removingLaptop(changes: Record<string, object>) {
  const members = membersOf({ New: learner, Work: {}, Laptop: {}, Home: off, ...changes })
  const nothing = { heldNowhereElse: 0, pending: 0, filesNowhereElse: [] }
  const view = { members, targetId: 'Laptop', leaderId: 'Work', ...nothing }
  const { allowed, lines } = removalConsequences(view)
  return { allowed, lines: lines.filter((line) => /vote|first/.test(line)) }
}

const moves = 'Home is offline, so its vote first moves to New.'
const stalls = 'Without Laptop, too few devices would be online to sync. Bring Home online first.'

test.each([
  [
    'Home is off',
    {},
    true,
    [
      moves,
      'Home must then meet New and sync. It gets a vote again when New and Work are next online together after that.',
    ],
  ],
  ['Home is on', { Home: {} }, true, ['New will vote in its place.']],
  ['the user gave Home its vote', { Home: { ...off, isChosen: true } }, false, [stalls]],
  ['the new laptop is off', { New: { ...learner, ...off, isSelf: false } }, false, [stalls]],
  [
    'a second learner is on',
    { Pi: learner },
    true,
    [
      'Home is offline, so its vote first moves to New or Pi.',
      'Another of them then gets the vote of Laptop.',
    ],
  ],
])('the dialog predicts the removal of the laptop when %s', (_, changes, allowed, lines) => {
  expect(removingLaptop(changes)).toEqual({ allowed, lines })
})

function waitingOn(changes: Record<string, object>, { purges = 1, leaderId = null } = {}) {
  const deletion = (kind: string) => ({
    document: { note: null, pending: { commands: [{ kind }] } },
  })
  const actions = [{ kind: 'rename', to: 'b.png' }, { kind: 'trash' }, { kind: 'restore' }]
  return waitingChangesOf({
    self: { leaderId },
    roster: { members: () => membersOf(changes) },
    memberReports: { of: (id) => (id === 'Pi' ? { waiting: 3 } : undefined) },
    renames: { unsent: [{ what: 'notebook', from: 'Food', to: 'Meals' }] },
    proposer: {
      pending: ['note.change', 'note.forget', ...Array(purges).fill('note.purge')].map(deletion),
    },
    attachments: {
      pending: {
        changes: { pending: actions.map((action) => ({ action, paths: ['a.png'] })) },
        replacements: { latest: [{ source: '', path: 'c.pdf' }] },
      },
    },
  })
}

const apart = { Home: learner, Laptop: off, Work: off }

test('a learner lists each kind of change that no device can carry', () => {
  const [{ detail, changes }] = waitingOn({ ...apart, Pi: { ...learner, ...off } })
  expect(detail).toBe('7 changes wait until this device is online together with Laptop and Work.')
  expect(changes.map((change) => change.detail)).toEqual([
    'Rename “Food” to “Meals”',
    'Delete older versions of an untitled note',
    'Delete an untitled note permanently',
    'Rename “a.png” to “b.png”',
    'Delete “a.png”',
    'Restore “a.png”',
    'Replace “c.pdf”',
  ])
})

test('the third device is told that its vote will do', () => {
  expect(waitingOn(apart)[0].detail).toBe(
    '7 changes wait until this device gets its vote, when Laptop and Work are next online together.',
  )
})

test(`${listedChangesMax} waiting changes are listed, and all are counted`, () => {
  const [{ count, changes }] = waitingOn(apart, { purges: listedChangesMax - 5 })
  expect([count, changes.length]).toEqual([listedChangesMax + 1, listedChangesMax])
})

test('nothing is listed while a majority is on, or where any meeting would be one', () => {
  expect(waitingOn({ ...apart, Laptop: {}, Work: {} })).toEqual([])
  expect(waitingOn({ Laptop: {}, Work: off })).toEqual([])
  expect(waitingOn({ Laptop: {}, Work: off, Home: learner })).toHaveLength(1)
})

test('changes on another device are named until it is on with a majority', () => {
  const withPi = (pi: object) => waitingOn({ Laptop: {}, Work: {}, Pi: pi }, { leaderId: 'Work' })
  expect(withPi({ ...learner, ...off })).toMatchObject([{ id: 'Pi', count: 3, changes: [] }])
  expect(withPi(learner)).toEqual([])
})

test('on quitting, a device says what its own waiting changes wait for', () => {
  const meeting = { ...apart, Laptop: {} }
  const detailOn = (id: string) =>
    leavingDetail({
      device: { id, role: 'learner' },
      members: membersOf(meeting),
      outbox: { pending: 7 },
      waitingChanges: waitingOn(meeting),
    }).text
  expect(detailOn('Home')).toBe(
    'They are saved here. 7 changes wait until this device gets its vote, when Laptop and Work are next online together.',
  )
  expect(detailOn('Laptop')).not.toContain('vote')
})
