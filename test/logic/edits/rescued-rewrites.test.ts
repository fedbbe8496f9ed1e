/** Only a change that holds nothing but respelled links is left out of a rescue. */
import { expect, test } from 'vitest'
import { recordRewrites, withoutRewrites } from '../../../src-main/logic/edits/rewrites/records.ts'

const record = { kind: 'note.set', ...recordRewrites({}, 'laptop', [['Plan', 'Work/Plan']]) }
const other = { kind: 'note.set', field: 'pinned', value: true }

test.for([
  ['a rewrite', record, [6, [4, 'Work/Plan'], 3], false],
  ['a rewrite that later keys have joined', record, [6, [4, 'Work/Plan'], 3, [0, ' Soon.']], true],
  ['words after a record', record, [13, [0, ' Soon.']], true],
  ['the same path after another field', other, [6, [4, 'Work/Plan'], 3], true],
] as const)('%s', ([, before, changes, isKept]) => {
  const change = { kind: 'note.change', changes }
  expect(withoutRewrites([before, change]).includes(change)).toBe(isKept)
})
