import { EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import { undoTextAction } from '../../../../src-renderer/features/history/undo-text-action.ts'
import { textOf } from '../../../../src-renderer/session/difference.ts'

test.each([
  ['takes the step back', 'a\nback\nb\n', 'a\nb\n'],
  ['keeps what was typed since', 'a\nback\nb\ntyped\n', 'a\nb\ntyped\n'],
  ['does nothing after the editor’s Undo', 'a\nb\n', 'a\nb\n'],
])('the Undo of a notice %s', (_, doc, expected) => {
  let state = EditorState.create({ doc })
  const change = (_session, make) => {
    state = make(state).state
  }
  undoTextAction({ change }, null, textOf('a\nb\n'), textOf('a\nback\nb\n')).run()
  expect(state.doc.toString()).toBe(expected)
})
