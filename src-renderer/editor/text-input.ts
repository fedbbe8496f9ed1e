import type { EditorView } from '@codemirror/view'

/** False in a read-only text, and while Vim takes keys as commands. */
export function takesText({ state, scrollDOM }: EditorView): boolean {
  return !state.readOnly && !scrollDOM.classList.contains('cm-vimMode')
}
