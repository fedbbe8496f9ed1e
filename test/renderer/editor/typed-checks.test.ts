/** An `x` that is typed into the box of a repeating task checks it as a click does. */
import { beforeAll, expect, test } from 'vitest'
import {
  loadRecurrence,
  recurrence,
  toggleBoxes,
} from '../../../src-renderer/editor/task-checking.ts'
import { stubWindow } from './editor-commands.ts'
import { ScreenlessEditor } from './screenless-editor.ts'

stubWindow()
beforeAll(loadRecurrence)

const pills = 'Pills 🔁 every day 📅 2027-03-01'
const boxIn = (text: string) => ({ from: text.indexOf('[') + 1, to: text.indexOf(']') })

const ways: Record<string, (editor: ScreenlessEditor, at: number) => ScreenlessEditor> = {
  'over the space': (editor, at) => editor.select(at, at + 1).type('x'),
  'after deleting the space': (editor, at) =>
    editor
      .select(at + 1)
      .press('Backspace')
      .type('x'),
  'before deleting the space': (editor, at) => editor.select(at).type('x').press('Delete'),
  'with Vim': (editor, at) => editor.select(at).vim('rx'),
}

test.each(
  Object.keys(ways).flatMap((way) =>
    [`- [ ] ${pills}`, `Day\r\n\r\n> 1. [/] ${pills}\r\n`, `- [ ] ${pills} 🏁 delete\n`].map(
      (text) => [way, text],
    ),
  ),
)('typed %s in %j', (way, text) => {
  const editor = new ScreenlessEditor(text)
  const clicked = toggleBoxes(editor.state, [boxIn(text)])
    .apply(editor.state.doc)
    .toString()
  expect(clicked).toContain('2027-03-02')
  expect(ways[way](editor, boxIn(text).from).text).toBe(clicked)
})

test('the cursor stays in the box, and one Undo takes all back', () => {
  const editor = new ScreenlessEditor(`- [ ] ${pills}`).select(3, 4).type('X')
  expect(editor.text.slice(0, editor.state.selection.main.head)).toMatch(/03-02\n- \[X$/)
  expect(editor.press('Mod-z').text).toBe(`- [ ] ${pills}`)
})

test.each([
  ['a task that does not repeat', '- [ ] Pills 📅 2027-03-01', 'x'],
  ['code', `\`\`\`\n- [ ] ${pills}\n\`\`\``, 'x'],
  ['a task that is checked already', `- [X] ${pills}`, 'x'],
  ['a task that has been done before', `- [ ] ${pills} ✅ 2027-03-01`, 'x'],
  ['a task that is begun', `- [ ] ${pills}`, '/'],
])('only the key is written in %s', (_, text, key) => {
  const { from, to } = boxIn(text)
  const editor = new ScreenlessEditor(text).select(from, to).type(key)
  expect(editor.text).toBe(text.slice(0, from) + key + text.slice(to))
})

test('the task stays open while the rules have not loaded', async () => {
  const editor = new ScreenlessEditor(`- [ ] ${pills}`).select(3, 4)
  recurrence.set(null)
  expect(editor.type('x').text).toBe(`- [ ] ${pills}`)
  await expect.poll(recurrence.get).not.toBeNull()
  expect(editor.type('x').text).toContain('2027-03-02')
})
