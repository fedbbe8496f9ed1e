/**
 * Typing over a selection replaces exactly that selection. Left to the browser, it would edit only the part that is drawn, and
 * CodeMirror would have to guess the rest from the DOM. Beside a fold's placeholder, it would add a line break.
 */
import type { Transaction } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { hiddenIn } from './hidden/hidden-text.ts'
import { takesText } from './text-input.ts'

function isPartlyDrawn(view: EditorView): boolean {
  const { from, to, empty } = view.state.selection.main
  if (empty || !takesText(view)) return false
  const isAtFold = hiddenIn(view.state, from, to, 'folded').length > 0
  return isAtFold || from < view.viewport.from || to > view.viewport.to
}

function replacement({ state }: EditorView, text: string): Transaction {
  const spec = state.replaceSelection(text)
  return state.update(spec, { userEvent: 'input.type', scrollIntoView: true })
}

export const longSelection = EditorView.domEventHandlers({
  beforeinput: ({ inputType, data, cancelable }, view) => {
    if (inputType !== 'insertText' || !data || !cancelable || !isPartlyDrawn(view)) return false
    const { from, to } = view.state.selection.main
    const insert = (): Transaction => replacement(view, data)
    const handlers = view.state.facet(EditorView.inputHandler)
    if (!handlers.some((handler) => handler(view, from, to, data, insert))) view.dispatch(insert())
    return true
  },
  // A composition cannot be canceled, so it starts from a cursor.
  compositionstart: (_event, view) => {
    if (isPartlyDrawn(view)) view.dispatch(replacement(view, ''))
    return false
  },
})
