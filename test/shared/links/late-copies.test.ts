/** A link that arrives between the planning of a repair and its edit. */
import { expect, test } from 'vitest'
import { repairEdits } from '../../../src-shared/links/link-repair.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'

const plan = [
  {
    before: ['wiki', 'Same', null],
    after: ['wiki', 'Same (2)', null],
    target: 'ours',
    around: 'Ours \n.',
  },
] as const

const text = 'Theirs [[Same]].\n\nOurs [[Same]].\n'

test('it follows the link that it looks like', () => {
  expect(applyEdits(text, repairEdits(text, plan))).toBe(
    'Theirs [[Same (2)]].\n\nOurs [[Same (2)]].\n',
  )
})
