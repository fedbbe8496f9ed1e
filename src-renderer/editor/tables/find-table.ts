import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import { type EditorState, StateField, type Transaction } from '@codemirror/state'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { modeOf } from '../preview/mode.ts'
import {
  addressAt,
  type Cell,
  type CellAddress,
  cellOf,
  readTable,
  type Table,
} from './table-model.ts'

const parseMsMax = 50

/** The table on the line of a position. */
export function tableAt(state: EditorState, at: number): Table | null {
  const line = state.doc.lineAt(at)
  let tree = syntaxTree(state)
  // On a busy machine the parser may not have come this far since the last key.
  if (tree.length < line.to && line.text.includes('|')) {
    tree = ensureSyntaxTree(state, line.to, parseMsMax) ?? tree
  }
  const node = closestNode(tree.resolveInner(line.to, -1), 'Table')
  const table = node === null ? null : readTable(state.doc, node.from, node.to)
  return table !== null && at <= table.to ? table : null
}

/**
 * True from when the user types in ordinary text until the cursor is moved. A table that is typed pipe by pipe stays source
 * meanwhile, so that it does not turn into a grid in the middle of its second line.
 */
export const isTypingSource = StateField.define<boolean>({
  create: () => false,
  update: (before, transaction) => {
    if (isTyping(transaction)) {
      const { startState } = transaction
      const { head } = startState.selection.main
      return before || (syntaxTree(startState).length >= head && tableAt(startState, head) === null)
    }
    if (transaction.isUserEvent('delete') && transaction.docChanged) {
      return before && transaction.newDoc.lines === transaction.startState.doc.lines
    }
    return before && transaction.selection === undefined
  },
})

function isTyping(transaction: Transaction): boolean {
  const { docChanged, selection } = transaction
  if (!docChanged || selection === undefined || !transaction.isUserEvent('input')) return false
  return !['input.paste', 'input.drop', 'input.complete'].some((e) => transaction.isUserEvent(e))
}

export function isGrid(state: EditorState, table: Table): boolean {
  if (modeOf(state) === 'source') return false
  if (state.readOnly || !state.field(isTypingSource)) return true
  const { head } = state.selection.main
  if (head < table.from || head > table.to + 1) return true
  // The line below counts once a row is being typed by hand: Enter has just made it.
  return head > table.to && state.doc.lineAt(head).text.trim() !== ''
}

/** The table on the line of a position, if it is shown as a grid. */
export function gridAt(state: EditorState, at: number): Table | null {
  const table = tableAt(state, at)
  return table !== null && isGrid(state, table) ? table : null
}

export interface ActiveCell {
  readonly table: Table
  readonly address: CellAddress
  readonly cell: Cell
}

/** The cell of the cursor, if the whole selection is in one grid. */
export function activeCell(state: EditorState): ActiveCell | null {
  const { main, ranges } = state.selection
  const table = ranges.length === 1 ? gridAt(state, main.head) : null
  if (table === null || main.from < table.from || main.to > table.to) return null
  const address = addressAt(table, main.head)
  const cell = cellOf(table, address)
  return cell === undefined ? null : { table, address, cell }
}
