import { expect, test } from 'vitest'
import { copyTitle, withTitleLine } from '../../../../src-renderer/features/list/copy-title.ts'
import { titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'

test('a copy gets the first title that no note has, whatever its case', () => {
  expect(copyTitle('Plan', ['Plan'])).toBe('Plan copy')
  expect(copyTitle('Plan', ['Plan', 'plan COPY', 'Plan copy 2'])).toBe('Plan copy 3')
})

test('a title at the limit is shortened between characters', () => {
  const longest = '🌱'.repeat(titleLengthMax / 2)
  const first = copyTitle(longest, [longest])
  expect(first).toBe(`${'🌱'.repeat(97)} copy`)
  expect(copyTitle(longest, [first])).toBe(`${'🌱'.repeat(96)} copy 2`)
  expect(copyTitle('a'.repeat(titleLengthMax), [])).toHaveLength(titleLengthMax)
})

test.each([
  ['Plan\nPlan', 'Plan copy\nPlan'],
  ['---\na: Plan\n---\n\n## Plan', '---\na: Plan\n---\n\n## Plan copy'],
  ['- [ ] Plan\ntext', '- [ ] Plan\ntext'],
  ['**Plan**', '**Plan**'],
  ['text\nPlan', 'text\nPlan'],
  ['---\ntitle: Plan\n---\n', '---\ntitle: Plan\n---\n'],
  ['', ''],
])('only a first line that is the title changes in the copy: %j', (text, copy) => {
  expect(withTitleLine(text, 'Plan', 'Plan copy')).toBe(copy)
})
