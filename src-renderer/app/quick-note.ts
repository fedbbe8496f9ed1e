import { closeCompletion, completionStatus } from '@codemirror/autocomplete'
import { isComposingKey } from '../ui/composing-keys.ts'
import type { Services } from '../workspace/services.ts'
import { isQuickNote } from '../workspace/stored-tabs.ts'

/** What Escape leaves or closes first, even if it does not mark the key as handled. */
const fields = 'input, textarea, select, [role="menu"]'
const overlays = 'dialog[open], :popover-open'

/** Closes the desktop's quick note on an Escape that nothing else in the page handles. */
export function closeQuickNoteOnEscape({ bridge, workspace }: Services): void {
  if (!isQuickNote()) return
  let isTaken = false
  const before = ({ key, target }: KeyboardEvent): void => {
    if (key !== 'Escape') return
    const isInField = target instanceof Element && target.closest(fields) !== null
    isTaken = isInField || document.querySelector(overlays) !== null
    // After each typed key the editor looks for suggestions, and would take Escape to end a search that shows nothing.
    const view = workspace.editors.editor.get()
    if (view === null || completionStatus(view.state) === null) return
    if (view.dom.querySelector('.cm-tooltip-autocomplete') === null) closeCompletion(view)
  }
  const after = (event: KeyboardEvent): void => {
    const { key, defaultPrevented, repeat } = event
    if (key === 'Escape' && !isTaken && !defaultPrevented && !isComposingKey(event) && !repeat)
      bridge.dismiss()
  }
  addEventListener('keydown', before, { capture: true })
  addEventListener('keydown', after)
}
