import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'

const note = (...values: string[]) =>
  `---\n${values.map((value) => `tags: ${value}\n`).join('')}---\nText\n`

test.for([[['a']], [['a', 'b']]])('a key that is repeated after %j keeps its colon', ([before]) => {
  const [base, committed, ours] = ['1', '2', '3'].map((last) => note(...before, last))
  const { text, conflicts } = merge(base, committed, ours, null)
  expect(text).toBe(ours)
  expect(conflicts).toHaveLength(1)
})

test('the list of a repeated key merges by item', () => {
  const [base, committed, ours] = ['[x]', '[x, y]', '[w, x]'].map((list) => note('a', list))
  expect(merge(base, committed, ours, null).text).toBe(note('a', '[w, x, y]'))
})
