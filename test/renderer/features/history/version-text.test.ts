import { expect, test } from 'vitest'
import {
  deletedLengthMax,
  isComparable,
  markedLengths,
} from '../../../../src-renderer/features/history/version-text.tsx'

test('a replaced word counts as removed, even if its letters occur in the new text', () => {
  const restored = 'Cost for proper use'
  expect(markedLengths('Uses\n\noops\n', `Uses\n\n${restored}\n`)).toEqual({
    removed: 4,
    added: restored.length,
  })
})

test('differences are marked up to `deletedLengthMax` deleted characters, however long the note is', () => {
  const rest = 'A line that stays.\n'.repeat(10_000)
  const deleting = (length: number) => isComparable(`${'x'.repeat(length)}\n${rest}`, rest)
  expect([deleting(deletedLengthMax), deleting(deletedLengthMax + 1)]).toEqual([true, false])
})
