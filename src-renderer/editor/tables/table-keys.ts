/** Moving through a grid by keyboard. */
import { EditorSelection, type EditorState, type StateCommand } from '@codemirror/state'
import type { Command, EditorView, KeyBinding } from '@codemirror/view'
import { isBlankLine, lineEndOf } from '../changes.ts'
import { positionOnNextLine } from './cell-geometry.ts'
import { type ActiveCell, activeCell, gridAt } from './find-table.ts'
import { visiblePart } from './grid.ts'
import { keyOn, tableCommand, tableCommands } from './table-commands.ts'
import { addRowBelow, deleteRow, reachCell } from './table-edits.ts'
import { cellOf, rowOf, rowPrefix, type Table, textOf } from './table-model.ts'

const nextCell = tableCommand((table, { row, column }) => {
  if (column + 1 < table.alignments.length) return reachCell(table, { row, column: column + 1 })
  if (row + 1 < table.rowCount) return reachCell(table, { row: row + 1, column: 0 })
  return addRowBelow(table, { row, column: 0 })
}, true)

const previousCell = tableCommand((table, { row, column }) => {
  if (column > 0) return reachCell(table, { row, column: column - 1 })
  return row > 0 ? reachCell(table, { row: row - 1, column: table.alignments.length - 1 }) : null
}, true)

const cellBelow = tableCommand((table, { row, column }) =>
  row + 1 < table.rowCount
    ? reachCell(table, { row: row + 1, column })
    : addRowBelow(table, { row, column }),
)

function inGrid(run: (view: EditorView, active: ActiveCell) => boolean): Command {
  return (view) => {
    const active = view.state.readOnly ? null : activeCell(view.state)
    return active !== null && run(view, active)
  }
}

function isEmptyRow(table: Table, row: number): boolean {
  return rowOf(table, row).cells.every((cell) => textOf(table, cell) === '')
}

/** As in a list, Enter on an empty last row ends the table. */
const enter = inGrid((view, { table, address: { row } }) => {
  if (row === 0 || row + 1 < table.rowCount || !isEmptyRow(table, row)) return cellBelow(view)
  tableCommand(deleteRow)(view)
  const shorter = activeCell(view.state)?.table
  return shorter === undefined || newLineBelow(view, shorter)
})

/** An empty line has to part the table from the new one. */
function newLineBelow(view: EditorView, table: Table): boolean {
  const from = table.to - (view.state.sliceDoc(table.to - 1, table.to) === '\r' ? 1 : 0)
  const prefix = rowPrefix(table)
  const end = lineEndOf(table.doc.line(table.firstLine))
  const insert = end + prefix.trimEnd() + end + prefix
  const selection = { anchor: from + insert.length }
  view.dispatch({ changes: { from, insert }, selection, scrollIntoView: true })
  return true
}

function moveTo(view: EditorView, at: number, isExtended = false): true {
  const anchor = isExtended ? view.state.selection.main.anchor : at
  view.dispatch({ selection: { anchor, head: at }, scrollIntoView: true, userEvent: 'select' })
  return true
}

/** Makes a line to go to if the table is the first or the last thing in the note. */
function leave(view: EditorView, table: Table, step: 1 | -1): boolean {
  if (step === 1) {
    return table.to < table.doc.length ? moveTo(view, table.to + 1) : newLineBelow(view, table)
  }
  if (table.from > 0) return moveTo(view, table.from - 1)
  const insert = lineEndOf(table.doc.line(1))
  view.dispatch({ changes: { from: 0, insert }, selection: { anchor: 0 }, scrollIntoView: true })
  return true
}

function moveVertically(step: 1 | -1): Command {
  const within = inGrid((view, { table, address, cell }) => {
    const { head } = view.state.selection.main
    const box = view.coordsAtPos(head, head === cell.start ? 1 : -1)
    const point = { x: box?.left ?? 0, y: box === null ? 0 : (box.top + box.bottom) / 2 }
    const inCell = box === null ? null : positionOnNextLine(view, cell, point, step)
    if (inCell !== null) return moveTo(view, inCell)
    const row = address.row + step
    if (row < 0 || row >= table.rowCount) return leave(view, table, step)
    const next = cellOf(table, { ...address, row }) ?? rowOf(table, row).cells.at(-1)
    return (
      next === undefined || moveTo(view, positionOnNextLine(view, next, point, step) ?? next.end)
    )
  })
  return (view) => within(view) || enterGrid(view, step)
}

/** The nearest row of a grid on the line after or before the cursor's, and the position on that line next to it. */
function rowBeside(state: EditorState, step: 1 | -1) {
  const { empty, head } = state.selection.main
  const line = state.doc.lineAt(head)
  const beyond = step === 1 ? line.to + 1 : line.from - 1
  if (!empty || state.readOnly || beyond < 0 || beyond > state.doc.length) return null
  const table = gridAt(state, beyond)
  return table && { beyond, cells: rowOf(table, step === 1 ? 0 : table.rowCount - 1).cells }
}

function enterGrid(view: EditorView, step: 1 | -1): boolean {
  const first = rowBeside(view.state, step)?.cells[0]
  if (first === undefined) return false
  const { main } = view.state.selection
  const line = view.state.doc.lineAt(main.head)
  const { head } = view.moveVertically(main, step === 1)
  if (head >= line.from && head <= line.to && head !== main.head) return false
  return moveTo(view, first.end)
}

/** At the start of a cell nothing is deleted, except an empty row. */
const backspace = inGrid((view, { table, address, cell }) => {
  const { empty, head } = view.state.selection.main
  if (!empty || head > visiblePart(cell, head).start) return false
  if (address.column > 0 || address.row === 0 || !isEmptyRow(table, address.row)) return true
  const above = rowOf(table, address.row - 1).cells.at(-1)
  tableCommand(deleteRow)(view)
  return above === undefined || moveTo(view, above.end)
})

const deleteForward = inGrid(({ state }, { cell }) => {
  const { empty, head } = state.selection.main
  return empty && head >= cell.end
})

/** Deleting the line break beside a grid would join a line to it. The cursor enters the grid instead. */
function deleteTowards(step: 1 | -1): Command {
  return (view) => {
    const { state } = view
    const { head } = state.selection.main
    const line = state.doc.lineAt(head)
    const isAtEdge = step === 1 ? /^\r?$/.test(state.sliceDoc(head, line.to)) : head === line.from
    const row = isAtEdge ? rowBeside(state, step) : null
    if (row === null) return false
    const { beyond, cells } = row
    const at = (step === 1 ? cells[0]?.start : cells.at(-1)?.end) ?? beyond
    const isSpare =
      isBlankLine(state.doc, line.number) && isBlankLine(state.doc, line.number - step)
    const spare = step === 1 ? { from: line.from, to: beyond } : { from: beyond, to: line.to }
    const changes = state.changes(isSpare && !line.text.includes('\r') ? spare : [])
    view.dispatch({ changes, selection: { anchor: changes.mapPos(at, -1) }, scrollIntoView: true })
    return true
  }
}

const lineBreak: StateCommand = ({ state, dispatch }) => {
  dispatch(state.update(state.replaceSelection('<br>'), { userEvent: 'input' }))
  return true
}

/** The cell first, then the note. */
const selectCell = inGrid((view, { cell }) => {
  const { from, to } = view.state.selection.main
  if (from <= cell.start && to >= cell.end) return false
  view.dispatch({ selection: EditorSelection.range(cell.start, cell.end), userEvent: 'select' })
  return true
})

function toEdge(edge: 'start' | 'end'): Pick<KeyBinding, 'run' | 'shift'> {
  return {
    run: inGrid((view, { cell }) => moveTo(view, cell[edge])),
    shift: inGrid((view, { cell }) => moveTo(view, cell[edge], true)),
  }
}

export const tableKeys: readonly KeyBinding[] = [
  { key: 'Tab', run: nextCell, shift: previousCell },
  { key: 'Enter', run: enter, shift: inGrid(lineBreak) },
  { key: 'Mod-Enter', run: tableCommand(addRowBelow) },
  { key: 'ArrowDown', run: moveVertically(1) },
  { key: 'ArrowUp', run: moveVertically(-1) },
  { key: 'Home', ...toEdge('start') },
  { key: 'End', ...toEdge('end') },
  { mac: 'Cmd-ArrowLeft', ...toEdge('start') },
  { mac: 'Cmd-ArrowRight', ...toEdge('end') },
  { key: 'Backspace', run: (view) => backspace(view) || deleteTowards(-1)(view) },
  { key: 'Delete', run: (view) => deleteForward(view) || deleteTowards(1)(view) },
  { key: 'Mod-a', run: selectCell },
  ...tableCommands.flatMap(({ key, run }) =>
    key === null ? [] : [{ key: keyOn(key, false), mac: keyOn(key, true), run }],
  ),
]
