import { EditorView } from '@codemirror/view'
import { expect, test } from 'vitest'
import { setMode } from '../../../src-renderer/editor/preview/mode.ts'
import { ScreenlessEditor } from './screenless-editor.ts'

function dimmedIn({ state }: ScreenlessEditor): string[] {
  const found: string[] = []
  for (const set of state.facet(EditorView.decorations)) {
    if (typeof set === 'function') continue
    for (const each = set.iter(); each.value !== null; each.next())
      if (each.value.spec.class === 'md-comment') found.push(state.sliceDoc(each.from, each.to))
  }
  return found
}

const note =
  'Kept. %% Ask.[^1]\n\nSlow. %%\n\n<!-- Old.[^2] -->\n\n[^1]: One\n\n[^2]: Two\n\n[^3]: Three'

test('the reading view dims a long comment and its footnote, and hides the footnote of a hidden one', () => {
  const editor = new ScreenlessEditor(note)
  editor.dispatch({ effects: setMode.of('reading') })
  expect(dimmedIn(editor)).toEqual(['%% Ask.[^1]\n\nSlow. %%', '[^1]: One', '[^2]: Two'])
  const words = ['Slow', 'One', 'Two', 'Three']
  expect(words.filter((word) => editor.shows(word))).toEqual(['Slow', 'One', 'Three'])
  editor.dispatch({ effects: setMode.of('live') })
  expect(editor.shows('Two')).toBe(true)
  editor.at('Slow').type('Very ')
  expect(dimmedIn(editor)[0]).toBe('%% Ask.[^1]\n\nVery Slow. %%')
})

test.each([
  ['a ‸b', '<!-- a b -->'],
  ['<!-- a ‸b -->', 'a b'],
  ['a %%‸b%% c', '<!-- a %%b%% c -->'],
  ['a %% b\n\n‸c\n\nd %% e', 'a b\n\nc\n\nd e'],
  ['a %% b\n\nc %%‸', 'a b\n\nc'],
  ['- a <!-- b\n- ‸c -->', '- a b\n- c'],
  ['‸a %% b\n\nc %%\n‸d', 'a b\n\nc\nd'],
  ['<!-- a\n\n‸b\n\nc -->', 'a\n\nb\n\nc'],
  ['%%\n‸a\n%%\nb', 'a\nb'],
  ['%%\r\n‸a\r\n%%', 'a'],
  ['%%‸\n%%', ''],
  ['<!-- a\n<!-- ‸b -->\nc -->', '<!-- a\nb\nc -->'],
  ['‸x\n\na %% b\n\nc %%‸', '<!-- x\n\na %% b\n\nc %% -->'],
])('Ctrl+/ turns %j into %j', (marked, after) => {
  const editor = new ScreenlessEditor(marked.replaceAll('‸', ''))
  const from = marked.indexOf('‸')
  editor.select(from, Math.max(from, marked.lastIndexOf('‸') - 1)).press('Mod-/')
  expect(editor.text).toBe(after)
})
