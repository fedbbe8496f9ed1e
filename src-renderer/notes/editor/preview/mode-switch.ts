/** Switches an editor between its modes. The choice is this device's, and the next note opens with it. */
import type { Extension } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import { tryToStore } from '../../../ui/storage.ts'
import { noteOf } from '../../session/note-of.ts'
import { type EditorMode, modeOf, setMode } from './mode.ts'

/** In `localStorage`: live preview or source mode. */
const editingKey = 'quire.editing'
/** In `sessionStorage`, so that a new window is ready for typing. */
const readingKey = 'quire.reading'

/** Fired at the editor's element. */
export const modeChangeEvent = 'modechange'

function editingMode(): EditorMode {
  return localStorage.getItem(editingKey) === 'source' ? 'source' : 'live'
}

function show(view: EditorView, mode: EditorMode): void {
  if (mode === modeOf(view.state)) return
  const hadFocus = view.hasFocus
  view.dispatch({ effects: setMode.of(mode) })
  if (hadFocus) view.focus()
  view.dom.dispatchEvent(new Event(modeChangeEvent))
}

function choose(view: EditorView, mode: EditorMode): void {
  tryToStore(sessionStorage, readingKey, String(mode === 'reading'))
  if (mode !== 'reading') tryToStore(localStorage, editingKey, mode)
  show(view, mode)
}

export function toggleReading(view: EditorView): void {
  choose(view, modeOf(view.state) === 'reading' ? editingMode() : 'reading')
}

export function toggleSource(view: EditorView): void {
  choose(view, modeOf(view.state) === 'source' ? 'live' : 'source')
}

const rememberedMode = ViewPlugin.define((view) => {
  queueMicrotask(() => {
    if (!view.dom.isConnected) return
    // There is nothing to read in a new note.
    const isNew = noteOf(view.state) === null || view.state.doc.length === 0
    const isReading = !isNew && sessionStorage.getItem(readingKey) === 'true'
    show(view, isReading ? 'reading' : editingMode())
  })
  return {}
})

/** The reading view has no cursor, so these keys scroll. */
const scrollKeys = EditorView.domEventHandlers({
  keydown: ({ key, shiftKey, altKey, target }, view) => {
    if (modeOf(view.state) !== 'reading' || altKey || target !== view.contentDOM) return false
    const { clientHeight, scrollHeight } = view.scrollDOM
    const [line, page] = [2 * view.defaultLineHeight, 0.9 * clientHeight]
    const top = {
      ArrowDown: line,
      ArrowUp: -line,
      PageDown: page,
      PageUp: -page,
      ' ': shiftKey ? -page : page,
      End: scrollHeight,
      Home: -scrollHeight,
    }[key]
    if (top !== undefined) view.scrollDOM.scrollBy({ top })
    return top !== undefined
  },
})

export function modeSwitch(): Extension {
  return [rememberedMode, scrollKeys]
}
