import { EditorSelection, type Extension, type SelectionRange } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { positionAtPoint } from './cell-geometry.ts'
import { gridAt } from './find-table.ts'
import { tableCommand } from './table-commands.ts'
import { reachCell } from './table-edits.ts'
import { addressAt, type Cell, cellOf, rowIndexAt } from './table-model.ts'

/** The cell of an element, and its column, which a short row may not have. */
function cellUnder(view: EditorView, target: EventTarget | null) {
  const element = target instanceof Element ? target.closest('.grid-cell') : null
  const line = element?.closest('.grid-row')
  if (!element || !line || !view.contentDOM.contains(line)) return null
  const at = view.posAtDOM(line)
  const table = gridAt(view.state, at)
  if (table === null) return null
  const column = [...line.querySelectorAll('.grid-cell')].indexOf(element)
  const address = { row: rowIndexAt(table, at) ?? 0, column }
  return { at, address, cell: cellOf(table, address) }
}

function within({ start, end }: Cell, at: number): number {
  return Math.min(Math.max(at, start), end)
}

function rangeAt(view: EditorView, { clientX: x, clientY: y }: MouseEvent, clicks: number) {
  const at = positionAtPoint(view, x, y)
  const table = gridAt(view.state, at)
  const under = cellUnder(view, document.elementFromPoint(x, y))?.cell
  const cell = under ?? (table === null ? undefined : cellOf(table, addressAt(table, at)))
  if (cell === undefined) return EditorSelection.cursor(at)
  if (clicks >= 3) return EditorSelection.range(cell.start, cell.end)
  const word = clicks === 2 ? view.state.wordAt(within(cell, at)) : null
  return word ?? EditorSelection.cursor(within(cell, at))
}

/** Puts the cursor into the cell under the pointer, unless the selection is there already. False outside a grid. */
export function pointAtCell(view: EditorView, event: MouseEvent): boolean {
  const under = cellUnder(view, event.target)
  if (under === null) return false
  const { head } = view.state.selection.main
  if (under.cell === undefined) {
    view.dispatch({ selection: { anchor: under.at }, userEvent: 'select.pointer' })
    tableCommand((table) => reachCell(table, under.address))(view)
  } else if (head < under.cell.from || head > under.cell.to) {
    view.dispatch({ selection: rangeAt(view, event, 1), userEvent: 'select.pointer' })
  }
  view.focus()
  return true
}

/** Clicking and dragging in a grid. */
export const tablePointer: Extension = [
  EditorView.domEventHandlers({
    mousedown: (event, view) => {
      const isMissing =
        event.target instanceof Element && event.target.matches('.grid-cell.is-missing')
      return isMissing && pointAtCell(view, event)
    },
  }),
  EditorView.mouseSelectionStyle.of((view, down) => {
    if (down.button !== 0 || cellUnder(view, down.target) === null) return null
    let start: SelectionRange = rangeAt(view, down, down.detail)
    let before = view.state.selection.main
    return {
      update: ({ changes }) => {
        start = start.map(changes)
        before = before.map(changes)
      },
      get: (event, isExtended) => {
        const isStill = Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) < 4
        const now = isStill ? start : rangeAt(view, event, down.detail)
        if (isExtended) return EditorSelection.single(before.anchor, now.head)
        return now.from < start.from
          ? EditorSelection.single(start.to, now.from)
          : EditorSelection.single(start.from, now.to)
      },
    }
  }),
]
