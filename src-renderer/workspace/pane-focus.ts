/** Moves the focus into the active pane. Keys wait until its page is there to take them. */

import type { EditorView } from '@codemirror/view'
import { panelOf } from '../editor/properties/properties-state.ts'
import { focusTitle } from '../editor/title/note-head.ts'
import { isVimLoading } from '../editor/vim/vim-keys.ts'
import { focusTriesMax } from '../ui/held-keys/focus-soon.ts'
import { advance, keysWaitUntil, type WaitState } from '../ui/held-keys/held-keys.ts'
import { drawingModeOf } from './drawing-mode.ts'
import type { PaneEditors } from './pane-editors.ts'

export function isVisible(view: EditorView): boolean {
  return view.dom.getClientRects().length > 0
}

/** Fails if the note is gone, or if the pane goes on to another page first. */
export function focusNote(editors: PaneEditors, pane: number): void {
  const session = editors.session.get()
  let isFirst = true
  let tries = 0
  const check = (): WaitState => {
    // A dialog that has just run the command is about to close.
    const mayClose = isFirst
    isFirst = false
    if (document.querySelector('dialog[open]') !== null) return mayClose ? 'waiting' : 'over'
    if (session === null || editors.session.get() !== session) return 'failed'
    const { phase, isEarly, unsent } = session.status.get()
    if (phase === 'missing') return 'failed'
    const view = editors.viewOf(pane)
    if (session.summary.get()?.dataKind !== undefined) {
      const selector = `.is-active .data-pane[data-session="${session.author}"] [data-page-focus]`
      const target = document.querySelector<HTMLElement>(selector)
      if (target === null) return 'waiting'
      tries += 1
      target.focus()
      return target === document.activeElement || tries >= focusTriesMax ? 'over' : 'waiting'
    }
    if (drawingModeOf(session) === 'drawing') {
      tries += 1
      // At the first try, the page before is still there.
      return (tries > 1 && focusDrawing()) || tries >= focusTriesMax ? 'over' : 'waiting'
    }
    if (view === null || isEarly || isVimLoading(view)) return 'waiting'
    // In a narrow window the list is in front of the editor.
    if (!isVisible(view) || view.dom.closest('[inert]') !== null) {
      tries += 1
      return tries < focusTriesMax ? 'waiting' : 'failed'
    }
    // A new note begins with its title, which above properties is in the field.
    const isUntouched = session.id === null && unsent === 0
    if (isUntouched && panelOf(view.state) !== null) return focusTitle(view) ? 'over' : 'waiting'
    view.focus()
    return 'over'
  }
  keysWaitUntil(check, { yields: true })
  editors.whenVisible(pane, () => queueMicrotask(advance))
}

/** Calls `listener` whenever the user clicks or types in a text field, other than the one for held keys. */
export function onFieldUsed(listener: () => void): void {
  const check = ({ target }: Event): void => {
    if (target instanceof Element && target.matches(':read-write:not(.held-keys)')) listener()
  }
  addEventListener('pointerdown', check, true)
  addEventListener('input', check, true)
}

/** While the drawing's editor loads, its place takes the focus. */
function focusDrawing(): boolean {
  const place = document.querySelector<HTMLElement>('.workspace-pane.is-active .drawing-pane')
  const target = place?.querySelector<HTMLElement>('.excalidraw') ?? place
  target?.focus()
  return target === document.activeElement
}

/**
 * `tryFocus` returns whether it is done. A page may have nothing to focus, so the number of tries is limited, except while its code
 * loads.
 */
export function focusOtherPage(tryFocus: () => boolean): void {
  let tries = 0
  const check = (): WaitState => {
    const isLoading = document.querySelector('.is-active .page-bar[aria-busy]') !== null
    if (!isLoading) tries += 1
    // At the first try, the page before is still there.
    return (tries > 1 && tryFocus()) || tries >= focusTriesMax ? 'over' : 'waiting'
  }
  keysWaitUntil(check, { yields: true })
}
