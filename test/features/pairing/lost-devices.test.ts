import { expect, test } from 'vitest'
import { missingLines } from '../../../src-main/core/cluster/missing-here.ts'
import { planLoss } from '../../../src-main/features/pairing/lost/loss-plan.ts'
import { marksOfAnswers, mergeMarks } from '../../../src-main/features/pairing/lost/marks.ts'
import { nextLossStep } from '../../../src-main/features/pairing/lost/next-step.ts'
import { englishOf } from '../../../src-shared/i18n/fields.ts'

/** "A; B off meets; C learner lost": the first is this device. The group has a leader if a majority is online, unless `electing`. */
function household(text: string) {
  const rows = text.split('; ').map((row) => row.split(' '))
  const members = rows.map(([id, ...words], at) => ({
    id,
    name: id,
    isSelf: at === 0,
    role: words.includes('learner') ? 'learner' : 'voter',
    online: !words.includes('off'),
    holdsAll: true,
    needsUpdate: words.includes('old'),
    isFenced: words.includes('copy'),
  }))
  const answers = Object.fromEntries(
    rows.flatMap(([id, ...words]) =>
      words.filter((word) => ['lost', 'meets', 'apart'].includes(word)).map((word) => [id, word]),
    ),
  )
  const voters = members.filter(({ role }) => role === 'voter')
  const hasMajority = voters.filter(({ online }) => online).length > voters.length / 2
  const leaderId = hasMajority && !text.includes('electing') ? voters[0].id : null
  return { group: { members, leaderId }, answers }
}

function stepOf(text: string): string {
  const { group, answers } = household(text)
  const { kind, next, asked, awaited, needed } = nextLossStep(group, answers)
  const ids = (next ? [next] : (asked ?? awaited ?? [])).map(({ id }) => id)
  return [kind, ...(needed ? [needed, 'of'] : []), ...ids].join(' ')
}

test.for([
  ['A; B', 'done'],
  ['A lost; B', 'done'],
  ['A; B; L off lost', 'remove L'],
  ['A; L lost', 'remove L'],
  ['A; B; C off; L learner off lost', 'remove L'],
  ['A learner; B; C; L off lost', 'remove L'],
  ['A; B; L off lost; M learner off lost', 'remove L'],
  ['A; L off lost', 'recover'],
  ['A; L off old lost', 'recover'],
  ['A; B off; L off lost', 'ask B'],
  ['A; B off meets; L off lost; C learner off', 'ask C'],
  ['A; B off meets; L off lost', 'wait 1 of B'],
  ['A; B off apart; L off lost', 'recover'],
  ['A; M off lost; L off lost', 'recover'],
  ['A; B off copy meets; L off lost', 'recover'],
  // Learners make no majority.
  ['A; B off apart; L off lost; C learner', 'recover'],
  ['A; B off apart; L off lost; C learner off meets', 'recover'],
  ['A; B off meets; C off meets; L learner off lost', 'wait 1 of B C'],
  ['A learner; B off meets; C off meets; L off lost', 'wait 2 of B C'],
  ['A learner; B off meets; C off apart; L off lost', 'recover'],
  ['A learner; B; C off meets; L off lost', 'wait 1 of C'],
  // Five voters.
  ['A; B off meets; C off meets; L off lost; M off lost', 'wait 2 of B C'],
  ['A; B; C off meets; D off apart; L off lost', 'wait 1 of C'],
  ['A; B off meets; C off apart; L off lost; M off lost', 'recover'],
  // An update is never a reason to recover.
  ['A; B off old; L off lost', 'ask B'],
  ['A; B off old meets; L off lost', 'wait 1 of B'],
  ['A; B off old apart; L off lost', 'wait 1 of B'],
  ['A electing; B; L off lost', 'wait'],
  // The lost device is online.
  ['A; B off meets; L lost', 'wait 1 of B'],
  ['A; B off apart; L lost', 'wait 1 of B'],
  ['A; L lost; M off lost', 'remove M'],
  ['A; B off; L lost; C learner', 'remove L'],
])('[E49] %s: %s', ([text, expected]) => {
  expect(stepOf(text)).toBe(expected)
})

function planOf(text: string) {
  const { group, answers } = household(text)
  const removal = () => ({ allowed: true, lines: [], linesI18n: ['Removed.'] })
  const { lines, after } = planLoss({ group, removal, missing: () => ['Missing.'] }, answers)
  return { lines: lines.map(englishOf), after: after.map(englishOf) }
}

const starting = (...starts: string[]) => starts.map((start) => expect.stringMatching(`^${start}`))

test('a wait begins with the update, and names what is missing and the phones', () => {
  expect(planOf('A; B off old meets; L off lost').lines).toEqual(
    starting(
      'Update Quire on B',
      'Quire removes L as soon as this device is online together with B',
      'You can close this dialog',
      'Until then',
      'Missing',
      'If a phone synced through L,',
    ),
  )
})

test('after a recovery, each remaining device is told what to do', () => {
  const { after } = planOf('A; B off apart; L off lost; C learner; D learner off meets')
  expect(after).toEqual(
    starting(
      'L can no longer sync',
      'On C and D,.* here',
      'On B,.* any device',
      'Do that soon',
      'If a phone',
    ),
  )
  expect(planOf('A; L off lost; M off lost').after).toEqual(
    starting(
      'L and M can no longer sync',
      'Your notes are now only on this',
      'If a phone synced through L or M,',
    ),
  )
})

test('a majority elsewhere is named before a recovery', () => {
  expect(planOf('A; B off apart; C off apart; L learner off lost').lines).toEqual(
    starting(
      'B and C are a majority without this device',
      'This device',
      'Missing',
      'Edits',
      'Edits',
    ),
  )
})

test('before a recovery, only the devices that remain are said to bring edits later', () => {
  const common = ['This device starts a new group', 'Missing', 'Edits that were only on L ']
  expect(planOf('A; L off lost').lines).toEqual(starting(...common))
  expect(planOf('A; B off apart; L off lost').lines).toEqual(
    starting(...common, 'Edits that are only on B '),
  )
})

test('a removal names the further lost devices, and then those that have not heard of it', () => {
  expect(planOf('A; B; L off lost; M learner off lost').lines).toEqual(
    starting('Removed', 'M is removed next', 'If a phone'),
  )
  expect(planOf('A; B; C learner off').after).toEqual(starting('The notes', 'Bring C online'))
})

test('what is missing is named by device, and attachments by name', () => {
  const others = [
    { name: 'B', ahead: 2, waiting: 1 },
    { name: 'C', ahead: 0, waiting: 0 },
  ]
  expect(missingLines({ files: ['scan.pdf'], others }).map(englishOf)).toEqual([
    'B has at least 3 changes that this device lacks.',
    '1 attachment is not on this device: “scan.pdf”.',
  ])
})

test('[E49] taking back ends the marks that were seen, and no later one or other member’s', () => {
  const first = marksOfAnswers([], { L: 'lost' }, 'A', 100)
  const takenBack = marksOfAnswers(first, { L: 'meets' }, 'B', 200)
  const standing = (...lists: (typeof first)[]) =>
    lists.reduce(mergeMarks).filter((mark) => !mark.isTakenBack)
  expect([standing(first, takenBack), standing(takenBack, first)]).toEqual([[], []])
  const withClockSetBack = marksOfAnswers(takenBack, { L: 'lost' }, 'A', 50)
  const unseen = marksOfAnswers([], { L: 'lost' }, 'C', 100)
  for (const marks of [withClockSetBack, unseen])
    expect([standing(marks, takenBack), standing(takenBack, marks)]).toEqual([marks, marks])
  expect(marksOfAnswers(first, { L: 'apart' }, 'B', 200)).toEqual([])
  expect(mergeMarks(takenBack, first)).toBe(takenBack)
})
