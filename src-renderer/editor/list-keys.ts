/** List editing: Tab nests an item by Markdown's rules, and ordered lists are renumbered. */
import { ensureSyntaxTree, indentUnit, syntaxTreeAvailable } from '@codemirror/language'
import {
  type ChangeSpec,
  countColumn,
  EditorState,
  type Extension,
  type StateCommand,
  type Text,
} from '@codemirror/state'
import type { Edit } from '../../src-shared/markdown/edits.ts'
import { hiddenIn } from './hidden/hidden-text.ts'

const linePattern = /^((?: {0,3}> ?)*)([ \t]*)(?:([-*+]|(\d{1,9})[.)])([ \t]{1,4}|$))?/
/** Markdown's tab width, in columns. */
export const tabStop = 4

/** The text as seen by one list: lines at another quote depth are not part of the list. */
interface Lines {
  readonly doc: Text
  readonly quotes: number
}

interface Item {
  /** In columns. */
  readonly indent: number
  /** The column where the item's text starts. Nested content must start there too. */
  readonly text: number
  /** Null for a bullet item. */
  readonly number: number | null
  /** Number of characters before the list marker. */
  readonly before: number
}

function linesAround(doc: Text, line: number): Lines {
  return { doc, quotes: parseLine(doc, line).quotes }
}

function parseLine(doc: Text, line: number) {
  const [all = '', margin = '', white = '', sign = '', number, gap = ''] =
    linePattern.exec(doc.line(line).text) ?? []
  return { all, margin, white, sign, number, gap, quotes: margin.split('>').length - 1 }
}

function columnsOf(written: string): number {
  return countColumn(written, tabStop)
}

function itemAt({ doc, quotes }: Lines, line: number): Item | null {
  if (line < 1 || line > doc.lines) return null
  const { margin, white, sign, number, gap, quotes: depth } = parseLine(doc, line)
  if (sign === '' || depth !== quotes) return null
  return {
    indent: columnsOf(white),
    text: columnsOf(`${white}${sign}${gap || ' '}`),
    number: number === undefined ? null : Number(number),
    before: margin.length + white.length,
  }
}

/** Null for a blank line. */
function indentAt({ doc, quotes }: Lines, line: number): number | null {
  const { all, margin, white, quotes: depth } = parseLine(doc, line)
  const isEmpty = all.length === doc.line(line).length && all === margin + white
  if (isEmpty) return null
  return depth === quotes ? columnsOf(white) : 0
}

/** The last line of the item, including nested content. */
function endOfItem(lines: Lines, line: number, { indent }: Item): number {
  let end = line
  for (let next = line + 1; next <= lines.doc.lines; next++) {
    const at = indentAt(lines, next)
    if (at !== null && at <= indent) break
    if (at !== null) end = next
  }
  return end
}

/** The nearest item above this line that is indented by at most `indentMax`. */
function itemAbove(lines: Lines, line: number, indentMax: number): Item | null {
  for (let above = line - 1; above >= 1; above--) {
    const item = itemAt(lines, above)
    if (item !== null && item.indent <= indentMax) return item
    if (item === null && indentAt(lines, above) === 0) return null
  }
  return null
}

/** Whether the line has text that belongs to a list item, which a line of text below it would continue. */
export function endsItem(doc: Text, line: number): boolean {
  if (line < 1) return false
  const lines = linesAround(doc, line)
  return indentAt(lines, line) !== null && itemAbove(lines, line + 1, Infinity) !== null
}

/** What the next line must begin with to stay in the quotes and list items that `lead` opens. */
export function marginBelow(lead: string): string {
  return lead.replace(/[^\s>]/g, ' ')
}

const tabbedItem = /^[ >]*\t+(?:[-*+]|\d{1,9}[.)])[ \t]/m
/** In UTF-16 units. */
const scanLengthMax = 20_000

/** Many programs indent lists with tabs. If the start of the text does, the editor indents with tabs too. */
export function indentAsWritten(): Extension {
  return indentUnit.compute(['doc'], (state) =>
    tabbedItem.test(state.sliceDoc(0, scanLengthMax)) ? '\t' : '  ',
  )
}

/** Indents or outdents items with their nested content. Inside a list the key counts as handled even if nothing can move. */
function shiftItems(isIn: boolean): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly) return false
    const { doc } = state
    const { from, to } = state.selection.main
    const first = doc.lineAt(from).number
    const lines = linesAround(doc, first)
    const item = itemAt(lines, first)
    if (item === null) return false
    const isTabbed = state.facet(indentUnit) === '\t'
    const above = itemAbove(lines, first, isIn ? item.indent : item.indent - 1)
    const below = isTabbed ? Math.ceil((above?.text ?? 0) / tabStop) * tabStop : above?.text
    const target = isIn
      ? above?.indent === item.indent
        ? (below ?? 0)
        : item.indent
      : (above?.indent ?? 0)
    const by = target - item.indent
    if (by === 0) return true
    const lastAt = doc.lineAt(to).number
    const last = endOfItem(lines, lastAt, itemAt(lines, lastAt) ?? item)
    const changes: ChangeSpec[] = []
    for (let line = first; line <= last; line++) {
      const indent = indentAt(lines, line)
      if (indent !== null) changes.push(reindent(doc, line, makeIndent(indent + by, isTabbed)))
    }
    dispatch(state.update({ changes, userEvent: 'input.indent', scrollIntoView: true }))
    return true
  }
}

function makeIndent(columns: number, isTabbed: boolean): string {
  const tabs = isTabbed ? Math.floor(columns / tabStop) : 0
  return '\t'.repeat(tabs) + ' '.repeat(Math.max(0, columns - tabs * tabStop))
}

/** Changes only the start of the indentation, and keeps the whitespace next to the text. */
function reindent(doc: Text, line: number, target: string): ChangeSpec {
  const { margin, white } = parseLine(doc, line)
  let same = 0
  while (same < white.length && white.at(-1 - same) === target.at(-1 - same)) same++
  const from = doc.line(line).from + margin.length
  return { from, to: from + white.length - same, insert: target.slice(0, target.length - same) }
}

export const nest = shiftItems(true)
export const unnest = shiftItems(false)

/** How long a keystroke may wait for the text before the cursor to be parsed. */
const parseMsMax = 100

/**
 * Wraps a command that needs the syntax tree at the cursor. The editor parses for 20 ms per change and continues later, so on a
 * busy machine Enter would miss a list, and Tab a code block.
 */
export function onParsedText(command: StateCommand): StateCommand {
  return ({ state, dispatch }) => {
    const { to } = state.selection.main
    if (syntaxTreeAvailable(state, to)) return command({ state, dispatch })
    ensureSyntaxTree(state, to, parseMsMax)
    // The state gets the new tree only with its next transaction.
    const parsed = state.update({})
    dispatch(parsed)
    return command({ state: parsed.state, dispatch })
  }
}

/** Renumbering covers at most this many lines. */
const countedMax = 1_000

/** Renumbers an ordered list after items are moved, deleted, nested or pasted, in the same undo step. Folded items keep their numbers. */
export function renumberLists(): Extension {
  return EditorState.transactionFilter.of((transaction) => {
    const { startState, newDoc, changes } = transaction
    const isLess = transaction.isUserEvent('delete') && newDoc.lines < startState.doc.lines
    const isMoved = transaction.isUserEvent('move') || transaction.isUserEvent('input.indent')
    const isMore = transaction.isUserEvent('input.paste') && newDoc.lines > startState.doc.lines
    if (!isLess && !isMoved && !isMore) return transaction
    let from = newDoc.length
    let to = 0
    changes.iterChangedRanges((_from, _to, start, end) => {
      from = Math.min(from, start)
      to = Math.max(to, end)
    })
    if (from > to) return transaction
    const at = newDoc.lineAt(from).number
    const lines = linesAround(newDoc, at)
    const oldAt = startState.doc.lineAt(changes.invertedDesc.mapPos(from)).number
    const oldLines = linesAround(startState.doc, oldAt)
    const old = listStart(oldLines, oldAt)
    const begins = itemAt(oldLines, old)?.number ?? null
    // A list pasted into plain text keeps its numbers.
    if ((isMore && begins === null) || isUniform(oldLines, old)) return transaction
    const back = changes.invertedDesc
    const isShown = ({ from }: Edit): boolean =>
      hiddenIn(startState, back.mapPos(from), back.mapPos(from), 'folded').length === 0
    const counted = renumber(lines, listStart(lines, at), begins).filter(isShown)
    return counted.length === 0
      ? transaction
      : [transaction, { changes: counted, sequential: true }]
  })
}

/** The first line of the outermost ordered list around `line`. */
function listStart(lines: Lines, line: number): number {
  let start = line
  let indent = Infinity
  for (let at = line; at >= Math.max(1, line - countedMax); at--) {
    const item = itemAt(lines, at)
    if (item !== null && item.number !== null) {
      if (item.indent <= indent) {
        start = at
        indent = item.indent
      }
    } else if (at < line && indentAt(lines, at) === 0) break
  }
  return start
}

/** Many users write `1.` before every item and let Markdown do the numbering. */
function isUniform(lines: Lines, first: number): boolean {
  const item = itemAt(lines, first)
  let items = 0
  let line = first
  for (let next = item; item !== null && next?.indent === item.indent; next = itemAt(lines, line)) {
    if (next.number !== item.number) return false
    items++
    line = endOfItem(lines, line, next) + 1
    while (line <= lines.doc.lines && indentAt(lines, line) === null) line++
  }
  return items > 1
}

/** `begins`: the list's start number before the edit. */
function renumber(lines: Lines, first: number, begins: number | null): readonly Edit[] {
  const { doc } = lines
  const changes: Edit[] = []
  const open: { indent: number; next: number }[] = []
  for (let at = first; at <= Math.min(doc.lines, first + countedMax); at++) {
    const item = itemAt(lines, at)
    // Text or a bullet at the margin ends the list.
    if ((item?.number ?? null) === null && indentAt(lines, at) === 0) break
    if (item === null) continue
    while ((open.at(-1)?.indent ?? -1) > item.indent) open.pop()
    const { number, indent } = item
    if (number === null) continue
    let list = open.at(-1)
    if (list?.indent !== indent) {
      const start = open.length > 0 || indent > 0 ? 1 : (begins ?? number)
      list = { indent, next: start }
      open.push(list)
    }
    if (number !== list.next) {
      const from = doc.line(at).from + item.before
      const written = parseLine(doc, at).number ?? ''
      const insert = String(list.next).padStart(written.startsWith('0') ? written.length : 0, '0')
      changes.push({ from, to: from + written.length, insert })
    }
    list.next++
  }
  return changes
}
