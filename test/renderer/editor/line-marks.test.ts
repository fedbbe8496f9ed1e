import { EditorState, type StateCommand } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { enter } from '../../../src-renderer/editor/enter-key.ts'
import {
  insertCallout,
  insertCodeBlock,
  insertDivider,
} from '../../../src-renderer/editor/formatting/block-commands.ts'
import { lineEnds } from '../../../src-renderer/editor/line-ends.ts'
import { deleteMarker, homeFrom } from '../../../src-renderer/editor/marker-keys.ts'
import { fileInsertion } from '../../../src-renderer/editor/media/file-insertion.ts'
import { cases } from '../../support/volume.ts'

// The parser stops by the clock, which on a busy machine is before it has begun.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterAll(() => void vi.useRealTimers())

/** `‸` is the cursor, or both ends of the selection. */
function stateOf(marked: string): EditorState {
  const anchor = marked.indexOf('‸')
  const last = marked.lastIndexOf('‸')
  return EditorState.create({
    doc: marked.replaceAll('‸', ''),
    selection: { anchor, head: Math.max(anchor, last - 1) },
    extensions: [EditorState.lineSeparator.of('\n'), boundedMarkdown(), lineEnds()],
  })
}

function after(marked: string, ...commands: readonly StateCommand[]): string {
  let state = stateOf(marked)
  for (const command of commands) command({ state, dispatch: (made) => (state = made.state) })
  const { head } = state.selection.main
  return `${state.sliceDoc(0, head)}‸${state.sliceDoc(head)}`
}

const home: StateCommand = ({ state, dispatch }) => {
  const { head } = state.selection.main
  dispatch(
    state.update({ selection: { anchor: homeFrom(state, head, state.doc.lineAt(head).from) } }),
  )
  return true
}

const picture: StateCommand = ({ state, dispatch }) => {
  const placing = { hasCursor: true, isFurther: false }
  const changes = fileInsertion(state, state.selection.main.head, '![](p)', placing)
  const selection = { anchor: changes.from + changes.insert.length }
  dispatch(state.update({ changes, selection, userEvent: 'input.paste' }))
  return true
}

test.each(['- ', '- [ ] ', '12. ', '> ', '> > - [x] ', '## ', '> [!note]- '])(
  'Home stops behind %j, and then before it',
  (marks) => {
    expect(after(`${marks}task‸`, home)).toBe(`${marks}‸task`)
    expect(after(`${marks}task‸`, home, home)).toBe(`‸${marks}task`)
  },
)

test('Home stops at the start of a wrapped row first, and sees no marks in code', () => {
  expect(homeFrom(stateOf('- one two‸'), 9, 6)).toBe(6)
  expect(homeFrom(stateOf('- one ‸two'), 6, 6)).toBe(2)
  expect(after('```\n- a‸\n```', home)).toBe('```\n‸- a\n```')
  expect(after('```\n# a‸\n```', home)).toBe('```\n‸# a\n```')
  expect(after('> ```\n> - a‸\n> ```', home)).toBe('> ```\n> ‸- a\n> ```')
})

test.each([
  ['> a‸', '> a\n\n‸'],
  ['> [!note]\n> a‸', '> [!note]\n> a\n\n‸'],
  ['> > a‸', '> > a\n>\n> ‸'],
  ['> a‸\n> b', '> a\n\n‸\n\n> b'],
  ['> a‸\r\nb', '> a\r\n\r\n‸\r\n\r\nb'],
  ['> - a\n> - ‸', '> - a\n\n‸'],
  ['a\n## ‸Trips', 'a\n\n\n## ‸Trips'],
])('Enter twice in %j gives %j', (before, result) => {
  expect(after(before, enter, enter)).toBe(result)
})

test.each([
  ['- [ ] a\n- [ ] ‸', '- [ ] a\n‸'],
  ['1. a\n   - ‸\r\n', '1. a\n‸\r\n'],
  ['- a\n  - b\n  - ‸', '- a\n  - b\n‸'],
  ['> - a\n> - ‸', '> - a\n> ‸'],
  ['- a\n- [ ] ‸b', '- a\n- ‸b'],
  ['```\n- ‸\n```', '```\n- ‸\n```'],
])('Backspace in %j leaves no spaces', (before, result) => {
  expect(after(before, deleteMarker)).toBe(result)
})

test.each([
  ['‸', '![](p)\n‸'],
  ['text‸more', 'text\n![](p)\n‸more'],
  ['a‸\r\nb', 'a\r\n![](p)\r\n‸\r\nb'],
  ['- [ ] a‸\n- b', '- [ ] a\n  ![](p)\n  ‸\n- b'],
  ['‸1. a', '1. ![](p)\n   ‸a'],
  ['> a‸', '> a\n> ![](p)\n> ‸'],
  ['## ‸Trips', '## Trips\n![](p)\n‸'],
  ['**a‸b** c', '**ab**\n![](p)\n‸ c'],
  ['[‸](u)', '[![](p)‸](u)'],
  ['| a |\n| - |\n| b‸c |', '| a |\n| - |\n| b ![](p) ‸c |'],
])('a picture added in %j gives %j', (before, result) => {
  expect(after(before, picture)).toBe(result)
})

test('a code block and a callout enclose the selected lines, and a divider makes no heading', () => {
  expect(after('a‸b\nc‸', insertCodeBlock)).toBe('```\nab\nc‸\n```')
  expect(after('> ‸a ```‸', insertCodeBlock)).toBe('> ````\n> a ```‸\n> ````')
  expect(after('‸a\nb‸', insertCallout)).toBe('> [!note]\n> a\n> b‸')
  expect(after('‸', insertCodeBlock)).toBe('```\n‸\n```')
  expect(after('a‸', insertDivider)).toBe('a\n\n---\n‸')
})

test('none of these edits loses or reorders words', async () => {
  const part = fc.constantFrom('a', 'b', ' ', '\n', '\n', '> ', '- ', '- [ ] ', '## ', '**', '```')
  const text = fc.array(part, { maxLength: 6 }).map((parts) => parts.join(''))
  const command = fc.constantFrom(enter, deleteMarker, picture, insertCallout, insertCodeBlock)
  const words = (marked: string): string => marked.replace(/[^ab]/g, '')
  await fc.assert(
    fc.property(text, text, text, command, (left, middle, right, run) => {
      const isEnclosing = run === insertCallout || run === insertCodeBlock
      const marked = `${left}‸${middle}${isEnclosing ? '‸' : ''}${right}`
      expect(words(after(marked, run))).toBe(words(marked))
    }),
    cases(300),
  )
})
