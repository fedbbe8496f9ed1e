/** Positions on the screen within cells. The editor's own methods take a line for one run of text. */
import type { EditorView } from '@codemirror/view'
import { type Cell, type CellAddress, rowOf, type Table } from './table-model.ts'

/** Null if the row is not on the screen. */
export function cellElement(view: EditorView, table: Table, at: CellAddress): HTMLElement | null {
  const { from } = rowOf(table, at.row)
  if (from < view.viewport.from || from > view.viewport.to) return null
  const { node } = view.domAtPos(from)
  const row = (node instanceof Element ? node : node.parentElement)?.closest('.grid-row')
  return row?.querySelectorAll<HTMLElement>('.grid-cell')[at.column] ?? null
}

function caretAtPoint(x: number, y: number): Pick<CaretPosition, 'offsetNode' | 'offset'> | null {
  if (typeof document.caretPositionFromPoint === 'function')
    return document.caretPositionFromPoint(x, y)
  // Safari before 26.2.
  const range = document.caretRangeFromPoint(x, y)
  return range && { offsetNode: range.startContainer, offset: range.startOffset }
}

/** The position under the pointer, as the browser sees it. */
export function positionAtPoint(view: EditorView, x: number, y: number): number {
  const caret = caretAtPoint(x, y)
  if (caret?.offsetNode.parentElement?.closest('.grid-cell')) {
    if (view.contentDOM.contains(caret.offsetNode)) {
      return view.posAtDOM(caret.offsetNode, caret.offset)
    }
  }
  return view.posAtCoords({ x, y }, false)
}

/**
 * The position in the cell that is nearest to `x`, on the first line of text beyond `y` in the direction of `step`. Null if the
 * cell has no line there.
 */
export function positionOnNextLine(
  view: EditorView,
  { start, end }: Cell,
  { x, y }: { readonly x: number; readonly y: number },
  step: 1 | -1,
): number | null {
  let best: { at: number; down: number; across: number } | null = null
  const text = view.state.sliceDoc(start, end)
  const boundaries = [...new Intl.Segmenter().segment(text)].map(({ index }) => start + index)
  for (const at of [...boundaries, end]) {
    const box = view.coordsAtPos(at, at === end ? -1 : 1)
    if (box === null || box.bottom === box.top) continue
    const half = (box.bottom - box.top) / 2
    const down = (box.top + half - y) * step
    if (down < half) continue
    const across = Math.abs(box.left - x)
    const isNearer = best === null || down < best.down - half
    if (isNearer || (best !== null && down < best.down + half && across < best.across)) {
      best = { at, down, across }
    }
  }
  return best?.at ?? null
}
