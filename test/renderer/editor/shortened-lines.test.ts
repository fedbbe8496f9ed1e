import { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { expect, test } from 'vitest'
import { shortenLines, uncollapsedLengthMax } from '../../../src-renderer/editor/shortened-lines.ts'

/** What of the text is not on the screen. */
function hidden(state: EditorState): [number, number][] {
  const ranges: [number, number][] = []
  for (const decorations of state.facet(EditorView.decorations)) {
    if (typeof decorations === 'function') continue
    decorations.between(0, state.doc.length, (from, to) => void ranges.push([from, to]))
  }
  return ranges
}

function opened(doc: string): EditorState {
  return EditorState.create({ doc, extensions: [shortenLines()] })
}

const long = 'x'.repeat(uncollapsedLengthMax + 1)

test('only a line above the limit is shown in part, wherever it stands among others', () => {
  const short = 'a line\n'.repeat(10_000)
  expect(hidden(opened(`${short}${long.slice(1)}\n${short}`))).toEqual([])
  const [[from, to] = [0, 0], ...others] = hidden(opened(`${short}${long}\n${short}`))
  expect(others).toEqual([])
  expect([from > short.length, to]).toEqual([true, short.length + long.length])
})

test('text around a cursor stays visible, whatever is typed before it', () => {
  let state = opened(`${long}${long}`)
  const at = uncollapsedLengthMax
  state = state.update({ selection: { anchor: at } }).state
  state = state.update({ changes: { from: 0, insert: 'typed before ' } }).state
  const { head } = state.selection.main
  expect(hidden(state)).toHaveLength(2)
  expect(hidden(state).every(([from, to]) => to < head || from > head)).toBe(true)
})

test('lines become long and short again as they are edited', () => {
  let state = opened('a\nb')
  state = state.update({ changes: { from: 1, insert: long } }).state
  expect(hidden(state)).toHaveLength(1)
  state = state.update({ changes: { from: 9_000, insert: '\n' } }).state
  expect(hidden(state)).toEqual([])
})

test('no pair of surrogates is cut', () => {
  const doc = `a${'😀'.repeat(uncollapsedLengthMax)}`
  for (const position of hidden(opened(doc)).flat()) {
    const unit = doc.charCodeAt(position)
    expect(unit >= 0xdc00 && unit <= 0xdfff).toBe(false)
  }
})
