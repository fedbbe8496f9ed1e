import { EditorState, type Extension, Facet, StateEffect, StateField } from '@codemirror/state'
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

/** The note cannot be changed at all, as in the trash. The reading view is read-only too, but its boxes can be ticked. */
export const locked = Facet.define<true, boolean>({ combine: (values) => values.length > 0 })

export function isLocked(state: EditorState): boolean {
  return state.facet(locked)
}

export function modes(): Extension {
  const whileReading =
    <Value>(value: Value) =>
    (state: EditorState) =>
      modeOf(state) === 'reading' ? [value] : []
  return [
    modeField,
    EditorState.readOnly.computeN([modeField], whileReading(true)),
    EditorView.editable.computeN([modeField], whileReading(false)),
    EditorView.editorAttributes.from(modeField, (mode) => ({ 'data-mode': mode })),
    EditorView.contentAttributes.computeN([modeField], whileReading({ 'aria-readonly': 'true' })),
  ]
}
