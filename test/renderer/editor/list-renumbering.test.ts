/** [W4] Which lists the editor renumbers. In the texts, ` / ` is a line break, and `|` the cursor or an end of the selection. */
import { expect, test } from 'vitest'
import { pastedItems } from '../../../src-renderer/editor/clipboard/pasted-items.ts'
import { listLinesMax } from '../../../src-renderer/editor/list-renumbering.ts'
import { stubWindow } from './editor-commands.ts'
import { ScreenlessEditor } from './screenless-editor.ts'

stubWindow()

const withBreaks = (text: string) => text.replaceAll(' / ', '\n')

function after(marked: string, ...keys: string[]): string {
  const text = withBreaks(marked)
  const [from = 0, to = from + 1] = [...text.matchAll(/\|/g)].map(({ index }) => index)
  const editor = new ScreenlessEditor(text.replaceAll('|', '')).select(from, to - 1)
  for (const key of keys) {
    const { main } = editor.state.selection
    if (key === 'cut') editor.type('', 'delete.cut')
    else if (key.startsWith('type ')) editor.type(key.slice(5))
    else if (key.startsWith('paste ')) {
      const plain = { from: main.from, text: withBreaks(key.slice(6)) }
      const { from, text: insert } = pastedItems(editor.state, main, plain.text) ?? plain
      editor.dispatch({ changes: { from, to: main.to, insert }, userEvent: 'input.paste' })
    } else editor.press(key)
  }
  return editor.text.replaceAll('\n', ' / ')
}

test.each([
  ['5. April / 12. Mai / 24. Juni /  / |', ['Backspace'], '5. April / 12. Mai / 24. Juni / '],
  ['5. April / |12. Mai / |24. Juni', ['cut'], '5. April / 24. Juni'],
  ['5. April / 12. Mai| / 24. Juni', ['Alt-ArrowUp'], '12. Mai / 5. April / 24. Juni'],
  ['5. April / |24. Juni', ['paste 12. Mai / '], '5. April / 12. Mai / 24. Juni'],
  ['5. April / |', ['paste 12. Mai / '], '5. April / 12. Mai / '],
  ['1. Mai / |', ['paste 24. Juni / '], '1. Mai / 24. Juni / '],
  ['5. April|', ['Enter', 'paste 12. Mai'], '5. April / 12. Mai'],
  ['1. a / 2. b /  / |', ['paste 24. Juni'], '1. a / 2. b /  / 24. Juni'],
  ['1. a / 2. b / |', ['paste 1998. c'], '1. a / 2. b / 1998. c'],
  ['- |', ['paste 24. Juni'], '- 24. Juni'],
  ['- |', ['paste 5. April / 12. Mai'], '5. April / 12. Mai'],
  ['1998. a / |1999. b / |2000. c', ['cut'], '1998. a / 2000. c'],
  ['1998. a| / 1999. b', ['Enter'], '1998. a / 1999.  / 1999. b'],
  ['5. April| / 6. April / 24. Juni', ['Enter'], '5. April / 6.  / 6. April / 24. Juni'],
  ['5. April / 12. |Mai', ['Enter'], '5. April / 12. / 12. Mai'],
  ['5. April| / 7. Mai', ['Enter', 'Backspace', 'Backspace'], '5. April / 7. Mai'],
  ['1. a| / 1. b', ['Enter'], '1. a / 1.  / 1. b'],
  ['5. April / 12. Mai| / 24. Juni', ['Tab', 'Shift-Tab'], '5. April / 12. Mai / 24. Juni'],
  ['1. a /    24. Juni| / 2. b', ['Shift-Tab'], '1. a / 24. Juni / 2. b'],
  [
    '1. a / 2. b| /  /    4. Mai /    9. Mai',
    ['Alt-ArrowUp'],
    '1. b /  /    4. Mai /    9. Mai / 2. a',
  ],
  ['1. a / 2. b /  / |Days /  / |24. Juni', ['cut'], '1. a / 2. b /  / 24. Juni'],
  ['``` / 1. a / |2. b / |3. c / ```', ['cut'], '``` / 1. a / 3. c / ```'],
  ['``` / a /  / b / 1. a / |2. b / |3. c / ```', ['cut'], '``` / a /  / b / 1. a / 3. c / ```'],
  ['9. a / 10|. b / 11. c', ['Backspace', 'type 2'], '9. a / 12. b / 11. c'],
  ['24. Juni|', ['format.h3'], '### 24. Juni'],
  ['|5. April / 12. Mai|', ['format.bullets'], '- 5. April / - 12. Mai'],
  ['24. Juni|', ['format.numbers'], '24\\. Juni'],
])('in %j, %j change no number', (before, keys, result) => {
  expect(after(before, ...keys)).toBe(result)
})

test.each([
  ['1. a| / 2. b', ['Enter'], '1. a / 2.  / 3. b'],
  ['1. |a', ['Enter'], '1. / 2. a'],
  ['1. a| / 2. b / text / 3. c', ['Enter'], '1. a / 2.  / 3. b / text / 4. c'],
  ['1. a| / 2. b / Also / 1. c', ['Enter'], '1. a / 2.  / 3. b / Also / 1. c'],
  ['1. a| / 2. b / 3. c', ['Enter', 'Backspace', 'Backspace'], '1. a / 2. b / 3. c'],
  ['1. a| / 2. b', ['Enter', 'Enter'], '1. a /  /  /  / 2. b'],
  ['1. a| / 2. b', ['Enter', 'Tab', 'type x', 'Enter', 'Enter'], '1. a /    1. x / 2.  / 3. b'],
  ['7. a|', ['Enter', 'Tab'], '7. a /    1. '],
  ['1. a / 2. b|', ['Tab', 'Shift-Tab'], '1. a / 2. b'],
  ['1. a / 2. b| / 3. c', ['Tab', 'Alt-ArrowUp', 'Mod-z', 'Mod-z'], '1. a / 2. b / 3. c'],
  ['|1. a / |2. b', ['cut', 'Mod-End', 'paste  / 1. a'], '1. b / 2. a'],
  ['1. |a / 2. b| / 3. c', ['type x'], '1. x / 2. c'],
  ['1. a / 2. b|', ['Shift-Alt-ArrowDown'], '1. a / 2. b / 3. b'],
  ['1. a / 2. b /  / |Then /  / |1. c / 2. d', ['cut'], '1. a / 2. b /  / 3. c / 4. d'],
  ['> 1. a / |> 2. b / |> 3. c', ['cut'], '> 1. a / > 2. c'],
  ['1. a /    > q / |2. b / |3. c', ['cut'], '1. a /    > q / 2. c'],
  [
    '5. April /    1. a /    2. b| / 12. Mai',
    ['Alt-ArrowUp'],
    '5. April /    1. b /    2. a / 12. Mai',
  ],
  ['997. a / |998. b / |999. c', ['cut'], '997. a / 998. c'],
  ['|1. a / 2. b|', ['format.bullets'], '- a / - b'],
  ['5. a / 12. b|', ['Enter', 'format.bullets'], '5. a / 12. b / - '],
  ['|5. a / 12. b|', ['format.numbers'], 'a / b'],
])('in %j, %j give %j', (before, keys, result) => {
  expect(after(before, ...keys)).toBe(result)
})

test('a list with a number of four digits is left alone', () => {
  expect(after('|998. a / |999. b / 1000. c', 'cut')).toBe('999. b / 1000. c')
})

test('a list that goes on for more than `listLinesMax` lines keeps its numbers', () => {
  const firstOf = (lines: number) => after(`|1. a / |2. b${' /    c'.repeat(lines)}`, 'cut')[0]
  expect([firstOf(listLinesMax), firstOf(listLinesMax + 1)]).toEqual(['1', '2'])
})
