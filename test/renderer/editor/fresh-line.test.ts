import { expect, test } from 'vitest'
import { isCompleteLine } from '../../../src-renderer/editor/fresh-line.ts'

test.each([
  '![[Daily.base]]',
  '![a](b.png)',
  '## Notes',
  '---',
  '```',
  '#daily',
  'What went well?',
])('“%s” is complete', (line) => expect(isCompleteLine(line)).toBe(true))

test.each(['', '-', '1.', '- [ ]', '- [ ] ', '## ', '## Mood:', '14:05', '![[a]] ', 'Today I'])(
  '“%s” is continued',
  (line) => expect(isCompleteLine(line)).toBe(false),
)
