/**
 * Draws tables as grids. The rows are the note's own lines, laid out by CSS with their pipes hidden, so a cell holds no text of its
 * own: typing, composition, undo, search, completion and other devices' cursors work in it as everywhere else.
 */

import { syntaxTree } from '@codemirror/language'
import type { EditorState, Extension, Range, RangeSet } from '@codemirror/state'
import {
  BlockWrapper,
  Decoration,
  type DecorationSet,
  EditorView,
  ViewPlugin,
  type ViewUpdate,
  WidgetType,
} from '@codemirror/view'
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { modeOf } from '../preview/mode.ts'
import { element } from '../preview/widgets.ts'
import { activeCell, isGrid, isTypingSource } from './find-table.ts'
import { wrappersOf } from './grid-wrappers.ts'
import { type Cell, delimiterRow, type Row, readTable, rowOf, type Table } from './table-model.ts'

/** A cell of up to this many characters is not wrapped. */
const shortCellMax = 16
/** A cell of more characters keeps its column wide enough to read. */
const longCellMin = 40

/** Stands for a cell that a short row leaves out. */
class MissingCell extends WidgetType {
  override toDOM(): HTMLElement {
    const cell = element('span', 'grid-cell is-missing')
    cell.setAttribute('role', 'cell')
    return cell
  }

  override ignoreEvent(): boolean {
    return false
  }
}

const hidden = Decoration.replace({})
const missingCell = Decoration.widget({ widget: new MissingCell(), side: 1 })
const rowLine = Decoration.line({ class: 'grid-row', attributes: { role: 'row' } })
const headerLine = Decoration.line({ class: 'grid-row grid-header', attributes: { role: 'row' } })
const delimiterLine = Decoration.line({ class: 'grid-delimiter' })

interface Drawing {
  readonly wrappers: Range<BlockWrapper>[]
  readonly cells: Range<Decoration>[]
  readonly lines: Range<Decoration>[]
  /** The number of the last line drawn. A line may reach into several visible ranges. */
  lastLine: number
}

class Grids {
  wrappers: RangeSet<BlockWrapper> = BlockWrapper.set([])
  cells: DecorationSet = Decoration.none
  lines: DecorationSet = Decoration.none
  #isStale = false

  constructor(view: EditorView) {
    this.#draw(view)
  }

  update(update: ViewUpdate): void {
    const { view, state, startState, changes } = update
    // Drawing a cell again would end a composition, and a table that is not parsed yet would flash as source.
    const isUnparsed = syntaxTree(state).length < view.viewport.to && modeOf(state) !== 'source'
    if (view.composing || isUnparsed) {
      this.wrappers = this.wrappers.map(changes)
      this.cells = this.cells.map(changes)
      this.lines = this.lines.map(changes)
      this.#isStale = true
      return
    }
    const isChanged =
      update.docChanged ||
      update.viewportChanged ||
      update.selectionSet ||
      syntaxTree(state) !== syntaxTree(startState) ||
      modeOf(state) !== modeOf(startState) ||
      state.field(isTypingSource) !== startState.field(isTypingSource)
    if (isChanged || this.#isStale) this.#draw(view)
  }

  #draw({ state, visibleRanges }: EditorView): void {
    const drawing: Drawing = { wrappers: [], cells: [], lines: [], lastLine: 0 }
    for (const range of modeOf(state) === 'source' ? [] : visibleRanges) {
      syntaxTree(state).iterate({
        ...range,
        enter: (each) => {
          if (each.name === 'Table') drawTable(state, each.node, range, drawing)
          if (each.name === 'Paragraph') drawing.lines.push(...brokenTableNotice(state, each))
          return each.type.is('BlockContext')
        },
      })
    }
    this.wrappers = BlockWrapper.set(drawing.wrappers, true)
    this.cells = Decoration.set(drawing.cells, true)
    this.lines = Decoration.set(drawing.lines, true)
    this.#isStale = false
  }
}

function drawTable(state: EditorState, node: SyntaxNode, visible: Span, drawing: Drawing): void {
  const { doc } = state
  const table = readTable(doc, node.from, node.to)
  if (visible.from > table.to || !isGrid(state, table)) return
  const isBegun = drawing.lastLine >= table.firstLine
  const wrappers = isBegun ? [] : wrappersOf(table, node)
  for (const each of wrappers) drawing.wrappers.push(each.range(table.from, table.to))
  const first = doc.lineAt(Math.max(table.from, visible.from)).number - table.firstLine
  const last = doc.lineAt(Math.min(table.to, visible.to)).number - table.firstLine
  const cursor = state.readOnly ? -1 : state.selection.main.head
  for (let line = Math.max(first, drawing.lastLine + 1 - table.firstLine); line <= last; line++) {
    drawing.lastLine = table.firstLine + line
    if (line === 1) {
      const { from, to } = delimiterRow(table)
      drawing.lines.push(delimiterLine.range(from), hidden.range(from, to))
    } else drawRow(table, rowOf(table, Math.max(0, line - 1)), cursor, drawing)
  }
}

function drawRow(table: Table, row: Row, cursor: number, { cells, lines }: Drawing): void {
  const isHeader = row.from === table.from
  const lineEnd = table.doc.lineAt(row.from).to
  const missing = table.alignments.length - row.cells.length
  lines.push((isHeader ? headerLine : rowLine).range(row.from))
  for (const [column, cell] of row.cells.entries()) {
    const isLast = column === row.cells.length - 1
    const from = column === 0 ? row.from : cell.from
    const to = !isLast ? cell.to + 1 : missing > 0 ? cell.to : lineEnd
    if (from === to) continue
    const visible = visiblePart(cell, cursor)
    // An empty cell keeps one space: a composition needs a text node to begin in.
    const end = visible.start === visible.end ? Math.min(visible.end + 1, cell.to) : visible.end
    if (from < visible.start) lines.push(hidden.range(from, visible.start))
    if (end < to) lines.push(hidden.range(end, to))
    if (isLast && to < lineEnd) lines.push(hidden.range(to, lineEnd))
    // A cell holds what is hidden at its edges, or the browser's caret would slip into the next. Missing cells stay outside.
    const edges = { inclusiveStart: true, inclusiveEnd: missing <= 0 || to < lineEnd }
    const style = cellStyle(table, cell, column, isHeader)
    cells.push(Decoration.mark({ ...style, ...edges }).range(from, to))
  }
  for (let count = 0; count < missing; count++) cells.push(missingCell.range(lineEnd))
}

/** The range of a cell's content, extended to the cursor if that is in the cell's padding. */
export function visiblePart(cell: Cell, cursor: number): { start: number; end: number } {
  if (cursor < cell.from || cursor > cell.to) return cell
  return { start: Math.min(cell.start, cursor), end: Math.max(cell.end, cursor) }
}

function cellStyle(table: Table, cell: Cell, column: number, isHeader: boolean) {
  const length = cell.end - cell.start
  const size = length <= shortCellMax ? ' is-short' : length >= longCellMin ? ' is-long' : ''
  const alignment = table.alignments[column] ?? null
  return {
    class: `grid-cell${size}${alignment === null ? '' : ` is-${alignment}`}`,
    attributes: { role: isHeader ? 'columnheader' : 'cell', 'data-column': String(column) },
  }
}

const plugin = ViewPlugin.fromClass(Grids, { decorations: (grids) => grids.lines })

export const grids: Extension = [
  isTypingSource,
  plugin,
  EditorView.outerDecorations.of((view) => view.plugin(plugin)?.cells ?? Decoration.none),
  EditorView.blockWrappers.of((view) => view.plugin(plugin)?.wrappers ?? BlockWrapper.set([])),
  // The editor draws selections as if lines were not divided, so in a grid the browser draws them.
  EditorView.editorAttributes.of(({ state }) => (activeCell(state) ? { class: 'in-grid' } : null)),
]

const dashesAndPipes = /^(?=.*\|)(?=.*--)[ \t\r>|:-]+$/

/** A message under a paragraph that was meant as a table. It waits until the cursor has left. */
function brokenTableNotice(
  { doc, selection, readOnly }: EditorState,
  { from, to }: SyntaxNodeRef,
): readonly Range<Decoration>[] {
  const first = doc.lineAt(from)
  if (first.to >= to || !first.text.includes('|')) return []
  if (!dashesAndPipes.test(doc.line(first.number + 1).text)) return []
  if (!readOnly && selection.main.head >= from && selection.main.head <= to) return []
  const table = readTable(doc, from, to)
  const cells = rowOf(table, 0).cells.length
  const dashes = table.alignments.length
  const problem =
    cells === dashes
      ? t('Invalid table: each cell in the second line needs dashes.')
      : t(
          'Invalid table: the header has {cells, plural, one {# column} other {# columns}}, but the line of dashes has {dashes}.',
          { cells, dashes },
        )
  const attributes = { 'data-problem': problem }
  return [Decoration.line({ class: 'grid-broken', attributes }).range(doc.lineAt(to).from)]
}
