import { EditorState, type Extension, StateEffect, StateField } from '@codemirror/state'
import { EditorView } from '@codemirror/view'

/** `live` hides the marks where the cursor is not, `source` shows them all, and `reading` hides them all and takes no input. */
export type EditorMode = 'live' | 'source' | 'reading'

export const setMode = StateEffect.define<EditorMode>()

const modeField = StateField.define<EditorMode>({
  create: () => 'live',
  update: (mode, { effects }) => effects.findLast((effect) => effect.is(setMode))?.value ?? mode,
})

export function modeOf(state: EditorState): EditorMode {
  return state.field(modeField, false) ?? 'live'
}

export function modes(): Extension {
  const whileReading = (value: boolean) => (state: EditorState) =>
    modeOf(state) === 'reading' ? [value] : []
  return [
    modeField,
    EditorState.readOnly.computeN([modeField], whileReading(true)),
    EditorView.editable.computeN([modeField], whileReading(false)),
    EditorView.editorAttributes.from(modeField, (mode) => ({ 'data-mode': mode })),
  ]
}
