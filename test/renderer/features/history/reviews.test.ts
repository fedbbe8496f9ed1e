import { expect, test } from 'vitest'
import { labelsOf } from '../../../../src-renderer/features/history/review-labels.ts'
import { reviewSentence } from '../../../../src-renderer/features/history/reviews.ts'
import type { Review, ReviewConflict } from '../../../../src-shared/ipc/history.ts'

const conflict: ReviewConflict = { mine: 'a', theirs: 'b', now: 'ab', before: '', after: '' }

function review(conflicts: readonly ReviewConflict[] | null, others = ['2']): Review {
  const common = { id: '3', rev: 3, deviceId: '1', at: '2026-01-01T10:00:00.000Z' }
  return { kind: 'text', ...common, base: 1, over: [2, 2], others, places: conflicts }
}

test('conflicts are counted across merges, and a merge that cannot be shown counts as one', () => {
  expect(reviewSentence([review([conflict])])).toBe(
    '1 conflict between two devices. Both edits were kept.',
  )
  expect(reviewSentence([review([conflict, conflict]), review(null)])).toBe(
    '3 conflicts between two devices. Both edits were kept.',
  )
})

test('more than two devices are counted', () => {
  expect(reviewSentence([review([conflict]), review([conflict], ['3'])])).toBe(
    '2 conflicts between 3 devices. All edits were kept.',
  )
})

test('a title conflict is described as such', () => {
  const common = { id: 'title', rev: 3, deviceId: '1', at: '2026-01-01T10:00:00.000Z' }
  const renamed: Review = { kind: 'title', ...common, lost: 'A', title: 'B' }
  expect(reviewSentence([renamed])).toBe('This note was renamed on two devices.')
})

test('two edits on one device are not blamed on a second device', () => {
  const own = review([conflict], [])
  expect(reviewSentence([own])).toBe('1 conflict. Both edits were kept.')
  expect(labelsOf(own, () => 'Laptop', 'just now')).toMatchObject({
    summary: 'Two edits changed the same text. The edits were merged just now.',
    mine: { name: 'Later edit' },
    theirs: { name: 'Earlier edit' },
  })
})

test('removed words are never said to be kept', () => {
  const removal = { ...review([{ ...conflict, mine: '', now: '' }]), isRemoval: true as const }
  expect(reviewSentence([review([conflict]), removal])).toBe(
    'A save from another app removed text. You can restore it.',
  )
  expect(labelsOf(removal, () => 'Laptop', 'just now').current.action).toBe('Keep current text')
})
