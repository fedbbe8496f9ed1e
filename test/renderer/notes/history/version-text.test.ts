import { expect, test } from 'vitest'
import {
  deletedUnitsMax,
  isComparable,
} from '../../../../src-renderer/notes/history/version-text.tsx'

test('differences are marked up to `deletedUnitsMax` deleted units, however long the note is', () => {
  const rest = 'A line that stays.\n'.repeat(10_000)
  const deleting = (units: number) => isComparable(`${'x'.repeat(units)}\n${rest}`, rest)
  expect([deleting(deletedUnitsMax), deleting(deletedUnitsMax + 1)]).toEqual([true, false])
})
