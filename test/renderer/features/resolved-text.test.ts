import { expect, test } from 'vitest'
import { applyChoices } from '../../../src-renderer/features/history/resolved-text.ts'
import { textOf } from '../../../src-renderer/session/difference.ts'
import { mergeUndo } from '../../../src-renderer/session/undo-groups.ts'

test.each([
  ['a list that counts', '1. rye\n2. oats\n3. salt', '1. rye\n2. salt'],
  ['dates', '5. rye\n5. oats\n12. salt', '5. rye\n12. salt'],
  ['dates that happen to count', '5. rye\n6. oats\n7. salt', '5. rye\n7. salt'],
])('Undo of a choice in %s brings back every number, and keeps later words', (_, before, after) => {
  const now = before.slice(0, before.lastIndexOf('\n'))
  const conflict = { from: 0, to: now.length, now, mine: before.split('\n')[0] }
  const predicted = applyChoices(textOf(before), [conflict], () => 'mine')
  const undone = mergeUndo(predicted, textOf(`${after}\n\nLater`), textOf(before), null)
  expect(undone.toString()).toBe(`${before}\n\nLater`)
})
