import { moveLineUp } from '@codemirror/commands'
import { markdown, markdownLanguage } from '@codemirror/lang-markdown'
import { syntaxTreeAvailable } from '@codemirror/language'
import { EditorSelection, EditorState, type StateCommand } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { pastedItems } from '../../../src-renderer/editor/clipboard/pasted-items.ts'
import { isRightToLeft } from '../../../src-renderer/editor/line-direction.ts'
import { indentAsWritten, nest, unnest } from '../../../src-renderer/editor/list-keys.ts'
import { renumberLists } from '../../../src-renderer/editor/list-renumbering.ts'
import { markdownKeys, toggleMark, toggleTask } from '../../../src-renderer/editor/markdown-keys.ts'
import { moveDown, moveUp } from '../../../src-renderer/editor/move-lines.ts'
import { loadRecurrence } from '../../../src-renderer/editor/task-checking.ts'
import { templateInsertion } from '../../../src-renderer/features/daily/template-insertion.ts'
import { cases } from '../../support/volume.ts'

/** `|` is the cursor, or both ends of the selection. */
function after(command: StateCommand, marked: string, times = 1): string {
  const [from = 0, to = from + 1] = [...marked.matchAll(/\|/g)].map(({ index }) => index)
  let state = EditorState.create({
    doc: marked.replaceAll('|', ''),
    selection: EditorSelection.single(from, to - 1),
    extensions: [markdown({ base: markdownLanguage }), renumberLists(), indentAsWritten()],
  })
  for (let n = 0; n < times; n++) {
    command({ state, dispatch: (transaction) => (state = transaction.state) })
  }
  const { anchor, head } = state.selection.main
  const text = state.doc.toString()
  const start = Math.min(anchor, head)
  const end = Math.max(anchor, head)
  if (start === end) return `${text.slice(0, start)}|${text.slice(start)}`
  return `${text.slice(0, start)}|${text.slice(start, end)}|${text.slice(end)}`
}

// The parser stops by the clock, which on a busy machine is before it has begun.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterAll(() => void vi.useRealTimers())

/** It parses the beginning of a text at once, and the rest when there is time. */
test('Enter continues a list that the editor has not parsed yet', () => {
  const text = `${'words\n\n'.repeat(1_000)}- one`
  let state = EditorState.create({
    doc: text,
    selection: EditorSelection.single(text.length),
    extensions: [markdown({ base: markdownLanguage })],
  })
  expect(syntaxTreeAvailable(state, text.length)).toBe(false)
  enter({ state, dispatch: (transaction) => (state = transaction.state) })
  expect(state.doc.toString()).toBe(`${text}\n- `)
})

const enter = markdownKeys.find(({ key }) => key === 'Enter')?.run as unknown as StateCommand

test('a list that is indented with tabs continues with tabs', () => {
  expect(after(enter, '- one\n\t- two|')).toBe('- one\n\t- two\n\t- |')
})

test.each([
  ['- one|', '- one\n\n|'],
  ['- one\n- two|', '- one\n- two\n\n|'],
  ['1. one|', '1. one\n\n|'],
  ['- [ ] one|', '- [ ] one\n\n|'],
  ['> - one|', '> - one\n>\n> |'],
  ['- one\n\n- two|', '- one\n\n- two\n\n|'],
  ['- one|\n- two', '- one\n\n|\n\n- two'],
  ['- one\n  - two|', '- one\n  - two\n- |'],
])('Enter twice after %j leaves the list, with a blank line', (before, result) => {
  expect(after(enter, before, 2)).toBe(result)
})

test.each([
  ['> ```\n>   a|\n> ```', '> ```\n>   a\n>   |\n> ```'],
  ['1. ```js|\n   ```', '1. ```js\n   |\n   ```'],
  ['> - ```\n>   a|', '> - ```\n>   a\n>   |'],
  ['- **[li|nk](u)**', '- **[li\n- |nk](u)**'],
  ['# Head\n- |', '# Head\n|'],
  ['- **a|b**', '- **a**\n- **|b**'],
  ['- **one | two**', '- **one**\n- **|two**'],
  ['- **a|**', '- **a**\n- |'],
  ['x **|a**', 'x \n|**a**'],
  ['1. ***a|b***\n2. c', '1. ***a***\n2. ***|b***\n3. c'],
  ['**a *b|* c**', '**a *b***\n**|c**'],
  ['> ~~a|b~~', '> ~~a~~\n> ~~|b~~'],
  ['# `a|b`', '# `a`\n`|b`'],
])('Enter in %j gives %j', (before, result) => {
  expect(after(enter, before)).toBe(result)
})

test.each([
  ['- one\n- two|', '- one\n  - two|'],
  ['1. one\n2. two|\n3. three', '1. one\n   1. two|\n2. three'],
  ['10. one\n11. two|', '10. one\n    1. two|'],
  ['- one|', '- one|'],
  ['- one\n- two|\n  more\n  - sub\n- three', '- one\n  - two|\n    more\n    - sub\n- three'],
  ['- one\n  - a\n- two|', '- one\n  - a\n  - two|'],
  ['- one\n\t- a\n- two|', '- one\n\t- a\n\t- two|'],
  ['- one\n\t- a\n\t- b|\n\t\t- c', '- one\n\t- a\n\t\t- b|\n\t\t\t- c'],
  ['> - one\n> - two|\n- other', '> - one\n>   - two|\n- other'],
])('Tab in %j nests by Markdown’s rules', (before, result) => {
  expect(after(nest, before)).toBe(result)
})

test.each([
  ['- one\n  - two|', '- one\n- two|'],
  ['1. one\n   1. two|\n2. three', '1. one\n2. two|\n3. three'],
  ['1. one\n\t1. two|\n\t2. three', '1. one\n2. two|\n\t1. three'],
  ['> - one\n>   - two|', '> - one\n> - two|'],
  ['- one|', '- one|'],
])('Shift-Tab in %j outdents the item', (before, result) => {
  expect(after(unnest, before)).toBe(result)
})

test.each(['|', 'plain|', '  plain|', '- one|', '> quote|'])(
  'Tab in %j never moves the focus out of the text',
  (marked) => {
    const tab = markdownKeys.find(({ key }) => key === 'Tab')
    for (const command of [tab?.run, tab?.shift] as unknown as StateCommand[]) {
      let isHandled = false
      after((at) => {
        isHandled = command(at)
        return isHandled
      }, marked)
      expect(isHandled).toBe(true)
    }
  },
)

test('moving or deleting items renumbers the list, and leaves lists of equal numbers alone', () => {
  expect(after(moveLineUp, '1. one\n2. two|\n3. three')).toBe('1. two|\n2. one\n3. three')
  expect(after(moveLineUp, '1. one\n1. two|\n1. three')).toBe('1. two|\n1. one\n1. three')
  expect(after(moveLineUp, '01. one\n02. two|\n03. three')).toBe('01. two|\n02. one\n03. three')
  expect(after(moveLineUp, '9. one\n10. two|')).toBe('9. two|\n10. one')
  for (const above of ['- a\n\n', '- a\n- b\n\n', '- a\n  1. b\n\n']) {
    expect(after(moveLineUp, `${above}1. one\n2. two|\n3. three\n\n- z\n\n7. seven`)).toBe(
      `${above}1. two|\n2. one\n3. three\n\n- z\n\n7. seven`,
    )
  }
  expect(after(moveLineUp, '- a\n- b\n  1. one\n  2. two|')).toBe('- a\n- b\n  1. two|\n  2. one')
  expect(after(moveLineUp, '1. one\n\n1. two|')).toBe('1. one\n1. two|\n')
  const cut: StateCommand = ({ state, dispatch }) => {
    dispatch(state.update(state.replaceSelection(''), { userEvent: 'delete.selection' }))
    return true
  }
  expect(after(cut, '5. one\n|6. two\n|7. three')).toBe('5. one\n|6. three')
  expect(after(cut, 'no list\n|2. two\n|7. three')).toBe('no list\n|7. three')
  expect(after(cut, '1. one\n\t1. a\n|\t2. b\n|\t3. c')).toBe('1. one\n\t1. a\n|\t2. c')
  const paste: StateCommand = ({ state, dispatch }) => {
    dispatch(
      state.update(state.replaceSelection('4. new\n4. more\n'), { userEvent: 'input.paste' }),
    )
    return true
  }
  expect(after(paste, '1. one\n|2. two')).toBe('1. one\n2. new\n3. more\n|4. two')
  expect(after(paste, 'words\n|')).toBe('words\n4. new\n4. more\n|')
})

test.each([
  ['a |bold| word', 'a **|bold|** word'],
  ['a **|bold|** word', 'a |bold| word'],
  ['a |**bold**| word', 'a |bold| word'],
  ['a **bo|ld** word', 'a bo|ld word'],
  ['a __bo|ld__ word', 'a bo|ld word'],
  ['**|**', '|'],
  ['a **bold|** word', 'a **bold**| word'],
  ['a **bold |**', 'a **bold** |'],
  ['a **bold**| word', 'a **bold|** word'],
  ['a| bold |word', 'a **|bold|** word'],
  ['|- one\n- [ ] two|', '- **|one**\n- [ ] **two|**'],
  ['- **|one**\n- [ ] **two|**', '- |one\n- [ ] two|'],
  ['**|one\ntwo|**', '|one\ntwo|'],
  ['|**one** two **three**|', '**|one two three|**'],
  ['|***both***|', '|*both*|'],
  ['*|**both**|*', '*|both|*'],
  ['a *|slanted|* word', 'a *\x2a\x2a|slanted|**\x2a word'],
])('Bold on %j gives %j', (before, result) => {
  expect(after(toggleMark('**'), before)).toBe(result)
})

test('a line’s direction follows its first letter', () => {
  expect(['שלום, Anna', '- [ ] مرحبا', '12 ש'].every(isRightToLeft)).toBe(true)
  expect(['Anna: שלום', '123', '', '日本'].some(isRightToLeft)).toBe(false)
})

test('an item moves with its nested items, past its whole neighbor', () => {
  expect(after(moveUp, '- a\n  - a1\n- b|\n  - b1\n- c')).toBe('- b|\n  - b1\n- a\n  - a1\n- c')
  expect(after(moveDown, '1. |a\n   - a1\n\n2. b\n   more')).toBe('1. b\n   more\n\n2. |a\n   - a1')
  expect(after(moveDown, '> - a|\n>   - a1\n> - b')).toBe('> - b\n> - a|\n>   - a1')
  expect(after(moveUp, 'text\n- a|\n  - a1')).toBe('text\n- a|\n  - a1')
  expect(after(moveUp, 'text\n- a|')).toBe('- a|\ntext')
  expect(after(moveUp, '- a\n  one\n  two|')).toBe('- a\n  two|\n  one')
})

test('moving only changes the order of the lines, and the cursor stays in its own', async () => {
  const line = fc.constantFrom(
    '- a',
    '- b',
    '  - c',
    '    - d',
    '  more',
    '',
    'text',
    '> - e',
    '- - f',
    '- ',
  )
  await fc.assert(
    fc.property(
      fc.array(line, { minLength: 1, maxLength: 8 }),
      fc.nat(),
      fc.boolean(),
      (lines, seed, isDown) => {
        const marked = lines.map((each, at) => (at === seed % lines.length ? `${each}|` : each))
        const moved = after(isDown ? moveDown : moveUp, marked.join('\n'))
        // The outer marker of a doubly marked line stays for the item that takes its place.
        const inner = (all: string[]) => all.map((each) => each.replace(/^- (?=- )/, '  ')).sort()
        expect(inner(moved.split('\n'))).toEqual(inner(marked))
        expect([...moved].sort()).toEqual([...marked.join('\n')].sort())
      },
    ),
    cases(200),
  )
})

test('Enter behind a space at the end of bold words keeps them bold', () => {
  expect(after(enter, '**a |**')).toBe('**a**\n|')
  expect(after(enter, '- x ***a  |***')).toBe('- x ***a***\n- |')
  expect(after(enter, '- 2 |* 3')).toContain('* 3')
})

test('on a doubly marked line, the outer marker stays with its item', () => {
  expect(after(moveDown, '- - a|\n  - b')).toBe('- - b\n  - a|')
  expect(after(moveUp, '- 1. a\n|  2. b')).toBe('- 1.| b\n  2. a')
  expect(after(moveUp, '- x\n- - a|\n  - b')).toBe('- - a|\n  - b\n- x')
})

const shiftEnter = markdownKeys.find(({ key }) => key === 'Enter')?.shift as unknown as StateCommand

test.each([
  ['1. one|\n2. two', '1. one\n   more\n2. |\n3. two'],
  ['- [x] one|', '- [x] one\n  more\n- [ ] |'],
  ['- a\n\t- b|', '- a\n\t- b\n\t  more\n\t- |'],
  ['> - one|', '> - one\n>   more\n> - |'],
  ['> one|', '> one\n> more\n> |'],
])('Shift-Enter in %j stays in the item, and Enter then starts the next', (before, result) => {
  expect(after(enter, after(shiftEnter, before).replace('|', 'more|'))).toBe(result)
})

test('Shift-Enter and Enter keep all words in their order', async () => {
  const line = fc.constantFrom(
    '- a b',
    '1. c',
    '   d e',
    '  f',
    '> - g',
    '>   h',
    '- [ ] i',
    '',
    'j',
  )
  const words = (text: string) => text.replace(/[^a-z]/g, '')
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 6 }), fc.nat(), fc.boolean(), (lines, seed, shift) => {
      const text = lines.join('\n')
      const at = seed % (text.length + 1)
      const broken = after(shift ? shiftEnter : enter, `${text.slice(0, at)}|${text.slice(at)}`)
      expect(broken.split('|').map(words)).toEqual([text.slice(0, at), text.slice(at)].map(words))
    }),
    cases(300, 6),
  )
})

function pasting(list: string): StateCommand {
  return ({ state, dispatch }) => {
    const { main } = state.selection
    const { from, text } = pastedItems(state, main, list) ?? { from: main.from, text: list }
    const changes = { from, to: main.to, insert: text }
    const selection = { anchor: from + text.length }
    dispatch(state.update({ changes, selection, userEvent: 'input.paste' }))
    return true
  }
}

test.each([
  ['- [ ] |', '- [x] p\n- q\n', '- [x] p\n- [ ] q|'],
  ['1. a\n2. |\n3. z', '1. p\n2. q', '1. a\n2. p\n3. q|\n4. z'],
  ['9. |', '- p\n- q\n  - r', '9. p\n10. q\n    - r|'],
  ['- a\n  - |', '- p\n  - q\n- r', '- a\n  - p\n    - q\n  - r|'],
  ['- a\n\t- |', '\t\t- p\n\t\t\t- q', '- a\n\t- p\n\t\t- q|'],
  ['> - |', '* p\n\nwords\n- q', '> - p\n>\n> words\n> - q|'],
  ['- a |', '- p', '- a - p|'],
  ['- |', '-5 degrees', '- -5 degrees|'],
  ['```\n- |\n```', '- p', '```\n- - p|\n```'],
])('in %j, pasting %j gives %j', (before, list, result) => {
  expect(after(pasting(list), before)).toBe(result)
})

test('a list pasted on an empty item keeps its lines and their words, with one marker each', async () => {
  const line = fc.constantFrom('- a', '7. b', '  - c', '\t- d', '   e', 'f', '- [x] g', '* h')
  const target = fc.constantFrom('- |', '1. |', '- [ ] |', '> - |', '10) |')
  const words = (text: string) => text.split('\n').map((each) => each.replace(/[^a-z]/g, ''))
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 6 }), target, (lines, marked) => {
      const list = ['- p', ...lines].join('\n')
      const pasted = after(pasting(list), marked)
      expect(words(pasted)).toEqual(words(list))
      expect(pasted).not.toMatch(/[-*.)\]] +(?:[-*]|\d+\.) /)
    }),
    cases(200, 7),
  )
})

test.each([
  ['- milk|', '- [ ] milk|'],
  ['1. |milk', '1. [ ] |milk'],
  ['> milk|', '> - [ ] milk|'],
  ['|', '- [ ] |'],
  ['|a\n\n# b\n- c|', '- [ ] |a\n\n# b\n- [ ] c|'],
  ['```\n|\n```', '```\n|\n```'],
  ['- [ ] milk|', '- [x] milk|'],
  ['|- [/] milk\n- [-] tea\n|- [ ] jam', '|- [x] milk\n- [-] tea\n|- [ ] jam'],
])('Toggle checkbox in %j gives %j', (before, result) => {
  expect(after(toggleTask, before)).toBe(result)
})

test('Toggle checkbox repeats each of the selected tasks', async () => {
  await loadRecurrence()
  const result = after(toggleTask, '|- [ ] a 🔁 every day\n- [ ] b 🔁 every week|')
  expect(result.replace(/ 🔁 every \w+| [\d-]{10}|\|/gu, '')).toBe(
    '- [ ] a\n- [x] a ✅\n- [ ] b\n- [x] b ✅',
  )
})

test('Toggle checkbox on lines without a task adds only boxes and their bullets', async () => {
  const line = fc.constantFrom('- a', '1. b', '  c', '> d', '# e', '', '```', 'f')
  const bare = (text: string) => text.replace(/(?:- )?\[ \] |- |\|/g, '')
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 6 }), (lines) => {
      const marked = `|${lines.join('\n')}|`
      expect(bare(after(toggleTask, marked))).toBe(bare(marked))
    }),
    cases(100, 20),
  )
})

test.each([
  ['Some words.|', '## Topics\n', 'Some words.\n\n## Topics\n|'],
  ['Words|', '---\na: 1\n---\n- b', '---\na: 1\n---\nWords\n\n- b|'],
  ['Regards, |', 'Mira', 'Regards, Mira|'],
])('in %j, the template %j gives %j', (before, template, result) => {
  const insert: StateCommand = ({ state, dispatch }) => {
    dispatch(templateInsertion(state, template))
    return true
  }
  expect(after(insert, before)).toBe(result)
})
