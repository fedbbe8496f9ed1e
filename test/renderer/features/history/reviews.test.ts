import { expect, test } from 'vitest'
import { nameInHistory } from '../../../../src-renderer/bridge/status.ts'
import { offersNoVersion } from '../../../../src-renderer/features/history/conflict-versions.ts'
import {
  labelsOf,
  timingSentence,
} from '../../../../src-renderer/features/history/review-labels.ts'
import { reviewSentence } from '../../../../src-renderer/features/history/reviews.ts'
import type { Review, ReviewConflict } from '../../../../src-shared/ipc/history.ts'

const conflict: ReviewConflict = {
  mine: 'a',
  theirs: 'b',
  now: 'ab',
  before: '',
  after: '',
  from: 0,
  to: 2,
}
const at = (hour: number, minute: number) => new Date(2026, 0, 1, hour, minute).toISOString()
const now = Date.parse(at(15, 0))

function review(conflicts: readonly ReviewConflict[] | null, others = ['2']): Review {
  const common = { id: '3', rev: 3, deviceId: '1', at: at(14, 2) }
  return { kind: 'text', ...common, base: 1, over: [2, 2], others, places: conflicts }
}

test('two devices of one name get different buttons, and so do two that are unknown', () => {
  const between = { ...review([conflict], ['9000010000005678']), deviceId: '9000010000001234' }
  const actions = (name: string | null) => {
    const { mine, theirs } = labelsOf(between, () => name, now)
    return [mine.action, theirs.action]
  }
  expect(actions('Phone')).toEqual([
    'Keep version from Phone (1234)',
    'Keep version from Phone (5678)',
  ])
  expect(new Set(actions(null)).size).toBe(2)
})

test('conflicts are counted across merges, and a merge that cannot be shown counts as one', () => {
  expect(reviewSentence([review([conflict])])).toBe(
    '1 conflict between two devices. Both edits were kept.',
  )
  expect(reviewSentence([review([conflict, conflict]), review(null)])).toBe(
    '3 conflicts between two devices. Both edits were kept.',
  )
})

test('if the note has only one side, the sentence does not say that both were kept, and a title counts as a conflict', () => {
  const property = { ...conflict, now: 'b' }
  const title: Review = {
    kind: 'title',
    id: 'title',
    rev: 3,
    deviceId: '1',
    at: at(14, 2),
    lost: 'A',
    title: 'B',
  }
  expect(reviewSentence([review([property]), title])).toBe(
    '2 conflicts between two devices. One version is in use. You can choose the other.',
  )
  const mixed = review([property, conflict])
  expect(reviewSentence([mixed])).toBe(
    '2 conflicts between two devices. In 1 of them, only one version is in use.',
  )
  expect(labelsOf(mixed, String, now)).toMatchObject({
    inUse: null,
    current: { action: 'Keep current text' },
  })
  expect(labelsOf(review([property]), String, now).inUse).toBe('theirs')
  expect(labelsOf(title, String, now).theirs.name).toBe('Other device')
  expect(labelsOf({ ...title, lostDeviceId: '2' }, String, now).theirs.name).toBe('2')
})

test('a version is in use only if the note has it as it was written', () => {
  const inUse = (place: ReviewConflict) => labelsOf(review([place]), String, now).inUse
  const editedSince = { ...conflict, now: 'c', keepingTheirs: 'c' }
  expect(inUse(editedSince)).toBeNull()
  expect(offersNoVersion(editedSince)).toBe(false)
  expect(inUse({ ...conflict, now: 'a', keepingTheirs: 'a' })).toBe('mine')
  expect(inUse({ ...conflict, theirs: '1. b', now: '2. b', keepingTheirs: '2. b' })).toBe('theirs')
})

test('if no choice changes the text, none is in use or promised', () => {
  const settled = { ...conflict, keepingMine: 'ab', keepingTheirs: 'ab' }
  expect(offersNoVersion(settled)).toBe(true)
  expect(labelsOf(review([settled]), String, now)).toMatchObject({
    inUse: null,
    current: { action: 'Keep current text' },
  })
  expect(reviewSentence([review([settled])])).toBe('1 conflict between two devices.')
})

test('a history gives the former ids of a computer one name, and tells phones and unknown devices apart', () => {
  const members = new Map([
    ['3096', 'Desk'],
    ['5952', 'Desk'],
    ['1111', 'Laptop (1111)'],
    ['2222', 'Laptop (2222)'],
  ])
  const phones = ['9000010000001234', '9000010000005678']
  const authors = [
    ...[...members.keys(), '7777', '8888'].map((deviceId) => ({ deviceId })),
    { deviceId: '8226', deviceName: 'Desk' },
    ...phones.map((deviceId) => ({ deviceId, deviceName: 'Phone' })),
  ]
  const nameOf = nameInHistory(authors, (id) => members.get(id) ?? null)
  expect(authors.map(({ deviceId }) => nameOf(deviceId))).toEqual([
    ...members.values(),
    'Removed device (7777)',
    'Removed device (8888)',
    'Desk',
    'Phone (1234)',
    'Phone (5678)',
  ])
})

test('more than two devices are counted', () => {
  expect(reviewSentence([review([conflict]), review([conflict], ['3'])])).toBe(
    '2 conflicts between 3 devices. All edits were kept.',
  )
})

test('a title conflict is described as such', () => {
  const common = { id: 'title', rev: 3, deviceId: '1', at: at(14, 2) }
  const renamed: Review = { kind: 'title', ...common, lost: 'A', title: 'B' }
  expect(reviewSentence([renamed])).toBe('This note was renamed on two devices.')
})

test('two edits on one device are not blamed on a second device', () => {
  const own = review([conflict], [])
  expect(reviewSentence([own])).toBe('1 conflict. Both edits were kept.')
  expect(labelsOf(own, () => 'Laptop', now)).toMatchObject({
    summary: 'Two edits changed the same text. One edit was written at 14:02 and merged afterward.',
    mine: { name: 'Later edit' },
    theirs: { name: 'Earlier edit' },
  })
})

test('removed words are never said to be kept', () => {
  const removal = { ...review([{ ...conflict, mine: '', now: '' }]), isRemoval: true as const }
  expect(reviewSentence([review([conflict]), removal])).toBe(
    'A save from another app removed text. You can restore it.',
  )
  expect(labelsOf(removal, () => 'Laptop', now).current.action).toBe('Keep current text')
})

test('an edit that may have been live is not called offline', () => {
  expect(labelsOf(review([conflict]), () => 'Laptop', now, true).summary).toContain(
    'One edit was written at 14:02',
  )
})

test('the time of an offline edit is never given as the time of its merge', () => {
  const timing = (othersAt: string, today = now) =>
    timingSentence({ ...review([conflict]), othersAt } as Review, () => 'Laptop', today)
  expect(timing(at(14, 30))).toBe(
    'The edit on Laptop was written offline at 14:02 and merged after 14:30.',
  )
  expect(timing(at(13, 0))).toBe(
    'The edit on Laptop was written offline at 14:02 and merged afterward.',
  )
  expect(timing(at(24, 30), Date.parse(at(30, 0)))).toMatch(
    /written offline on .*2026 at 14:02 and merged after 00:30\.$/,
  )
})
