import { expect, test } from 'vitest'
import {
  deletedLengthMax,
  isComparable,
} from '../../../../src-renderer/features/history/version-text.tsx'

test('differences are marked up to `deletedLengthMax` deleted characters, however long the note is', () => {
  const rest = 'A line that stays.\n'.repeat(10_000)
  const deleting = (length: number) => isComparable(`${'x'.repeat(length)}\n${rest}`, rest)
  expect([deleting(deletedLengthMax), deleting(deletedLengthMax + 1)]).toEqual([true, false])
})
