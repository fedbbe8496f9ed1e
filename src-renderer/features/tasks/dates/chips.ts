/** A click on a task's chip opens the picker. */
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { isLocked } from '../../../editor/preview/mode.ts'
import type { ChipField } from '../../../editor/preview/task-chips.ts'

/** Opens the picker for the task at this position. */
export type PickDate = (view: EditorView, at: number, field?: ChipField) => void

/** These dates are a record, and a click shows their text. */
const records = '[data-field="created"], [data-field="done"], [data-field="cancelled"]'

/** With a modifier key, a click places the cursor or selects. */
function chipUnder(event: MouseEvent, view: EditorView): HTMLElement | null {
  const { button, altKey, shiftKey, ctrlKey, metaKey, target } = event
  if (button !== 0 || altKey || shiftKey || ctrlKey || metaKey || isLocked(view.state)) return null
  // A chip in a slot belongs to a task of an embedded note or a query.
  const own = `.task-chip:not(${records}, .task-chip-slot > *)`
  return target instanceof Element ? target.closest(own) : null
}

export function dateChips(pick: PickDate): Extension {
  return EditorView.domEventHandlers({
    // The cursor stays where it is, and a phone raises no keyboard.
    mousedown: (event, view) => chipUnder(event, view) !== null,
    click: (event, view) => {
      const chip = chipUnder(event, view)
      if (chip !== null) pick(view, view.posAtDOM(chip), chip.dataset.field as ChipField)
      return chip !== null
    },
  })
}
