/** Switches an editor between its modes. The choice is this device's, and the next note opens with it. */
import type { Extension } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import { isInCard, noteOf } from '../../session/note-of.ts'
import { tryToStore } from '../../ui/storage.ts'
import { type EditorMode, modeOf, setMode } from './mode.ts'

/** In `localStorage`: live preview or source mode. */
const editingKey = 'quire.editing'
/** In `sessionStorage`, so that a new window is ready for typing. */
const readingKey = 'quire.reading'

/** In `localStorage`: a new window starts in the reading view. */
const readingFirstKey = 'quire.reading-first'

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

function remember(mode: EditorMode): void {
  tryToStore(sessionStorage, readingKey, String(mode === 'reading'))
  if (mode !== 'reading') tryToStore(localStorage, editingKey, mode)
}

function choose(view: EditorView, mode: EditorMode): void {
  remember(mode)
  show(view, mode)
}

export function defaultMode(): EditorMode {
  return localStorage.getItem(readingFirstKey) === 'true' ? 'reading' : editingMode()
}

/** Also switches the editors that are open, except an empty one to reading. */
export function setDefaultMode(mode: EditorMode, views: readonly EditorView[]): void {
  tryToStore(localStorage, readingFirstKey, String(mode === 'reading'))
  remember(mode)
  for (const view of views) if (mode !== 'reading' || view.state.doc.length > 0) show(view, mode)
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
    const reading = sessionStorage.getItem(readingKey) ?? localStorage.getItem(readingFirstKey)
    const isReading = !isNew && !isInCard(view.state) && reading === 'true'
    show(view, isReading ? 'reading' : editingMode())
  })
  return {}
})

/** The reading view has no cursor, so these keys scroll. */
const scrollKeys = EditorView.domEventHandlers({
  keydown: ({ key, shiftKey, altKey, target }, view) => {
    if (modeOf(view.state) !== 'reading' || altKey || target !== view.contentDOM) return false
    const { clientHeight, scrollHeight } = view.scrollDOM
    const line = 2 * view.defaultLineHeight
    const page = 0.9 * clientHeight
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

export const modeSwitch: Extension = [rememberedMode, scrollKeys]
