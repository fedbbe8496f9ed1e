/** [H15] `SEED` and `RUNS` choose the generated cases. */
import { expect, test } from 'vitest'
import { textOf } from '../../../src-renderer/session/difference.ts'
import { mergeUndo } from '../../../src-renderer/session/undo-groups.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { seedRange } from '../../support/volume.ts'
import { lostChores } from './chores.ts'

const undo = (before: string, after: string, now: string) =>
  mergeUndo(textOf(after), textOf(now), textOf(before)).toString()

function expectOnlyTheEdit(before: string, after: string, edited: string, label = ''): void {
  for (const { text } of [merge(before, after, edited), merge(before, edited, after)])
    expect
      .soft(undo(before, after, text), label + JSON.stringify([before, after, text]))
      .toBe(edited)
}

test.for([
  ['a sentence', 'Hi. The plumber comes at nine. Bye.', 'Hi. Bye.', 'nine', 'ten'],
  ['the whole text', 'The plumber comes at nine.', '', 'nine', 'ten'],
  ['a changed sentence', 'He comes at nine.\n', 'He comes at eight.\n', 'nine', 'ten'],
  ['a replaced sentence', 'A\n\nHe comes at nine.\n', 'A\n\nNothing planned.\n', 'nine', 'ten'],
  ['a task', '- [ ] tea\n- [ ] eggs\n- [ ] jam\n', '- [ ] tea\n', '[ ] eggs', '[x] eggs'],
  ['an item', '- tea\r\n- eggs\r\n- jam\r\n', '- tea\r\n', 'eggs', '6 eggs'],
  ['a continued item', '- tea\n- eggs\n- jam\n', '- tea\n', 'eggs', 'eggs from the farm'],
  ['a short line', 'Bill\nTotal 120\n', 'Bill\n', '120', '135'],
  ['Chinese', '家\n\n水管工九点来。\n', '家\n', '九', '十'],
])('an undo leaves only the offline edit of %s', ([, before, after, from, to]) =>
  expectOnlyTheEdit(before, after, before.replace(from, to)),
)

test.for([
  ['an item with half of its words', '- buy milk\n', '- buy bread\n'],
  ['a like entry', '\n## Meeting 5 May\n- [ ] agenda\n', '\n## Meeting 6 May\n- [ ] agenda\n'],
])('removed text comes back beside %s', ([, removed, added]) => {
  expect(undo(`List\n${removed}`, 'List\n', `List\n${added}`)).toBe(`List\n${added}${removed}`)
})

test('a similar sentence elsewhere is another sentence', () => {
  const now = 'Monday\nTuesday\nHe comes at ten.\n'
  expect(undo('Monday\nHe comes at nine.\nTuesday\n', 'Monday\nTuesday\n', now)).toBe(
    'Monday\nHe comes at nine.\nTuesday\nHe comes at ten.\n',
  )
})

test('undoing a removal gives the text of the device that edited the passage meanwhile', () => {
  for (const seed of seedRange(30)) {
    const { whole, damaged, edits } = lostChores(new Dice(seed))
    const edited = edits[0](seed % 2 === 0 ? whole : edits[1](whole))
    expectOnlyTheEdit(whole, damaged, edited, `seed ${seed}: `)
  }
})
