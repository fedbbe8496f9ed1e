import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { draggedNotes, isNotes } from '../../notes/drag-out.ts'
import { noteOf } from '../../session/note-of.ts'
import { isIn } from './link-completion.ts'

/** Notes that are dragged from the list into the text become links there. `linksTo` resolves to null if it fails. */
export function droppedNotes(
  linksTo: (ids: readonly NoteId[], from: NoteId | null) => Promise<readonly string[] | null>,
): Extension {
  const insertLinks = async (view: EditorView, ids: readonly NoteId[]): Promise<void> => {
    const note = noteOf(view.state)
    const links = await linksTo(ids, note)
    const { state } = view
    if (links === null || noteOf(state) !== note || state.readOnly) return
    const from = state.selection.main.head
    const joined = links.join(' ')
    const insert = isIn(state, from, /^Table$/) ? joined.replaceAll('|', '\\|') : joined
    const selection = { anchor: from + insert.length }
    view.dispatch({ changes: { from, insert }, selection, userEvent: 'input.drop' })
  }
  const accepts = (data: DataTransfer | null, view: EditorView): data is DataTransfer =>
    data !== null && isNotes(data) && !view.state.readOnly
  return EditorView.domEventHandlers({
    dragover: ({ dataTransfer }, view) => accepts(dataTransfer, view),
    drop: ({ dataTransfer, clientX: x, clientY: y }, view) => {
      if (!accepts(dataTransfer, view)) return false
      // The cursor keeps the place while the device is asked for the names.
      view.dispatch({ selection: { anchor: view.posAtCoords({ x, y }, false) } })
      view.focus()
      void insertLinks(view, draggedNotes(dataTransfer))
      return true
    },
  })
}
