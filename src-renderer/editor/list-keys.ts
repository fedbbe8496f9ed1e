/** List editing: Tab nests an item by Markdown's rules. */
import { ensureSyntaxTree, indentUnit, syntaxTreeAvailable } from '@codemirror/language'
import {
  type ChangeSpec,
  countColumn,
  type Extension,
  type StateCommand,
  type Text,
} from '@codemirror/state'

const linePattern = /^((?: {0,3}> ?)*)([ \t]*)(?:([-*+]|\d{1,9}[.)])([ \t]{1,4}|$))?/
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
}

function linesAround(doc: Text, line: number): Lines {
  return { doc, quotes: parseLine(doc, line).quotes }
}

function parseLine(doc: Text, line: number) {
  const [all = '', margin = '', white = '', sign = '', gap = ''] =
    linePattern.exec(doc.line(line).text) ?? []
  return { all, margin, white, sign, gap, quotes: margin.split('>').length - 1 }
}

function columnsOf(written: string): number {
  return countColumn(written, tabStop)
}

function itemAt({ doc, quotes }: Lines, line: number): Item | null {
  if (line < 1 || line > doc.lines) return null
  const { white, sign, gap, quotes: depth } = parseLine(doc, line)
  if (sign === '' || depth !== quotes) return null
  return {
    indent: columnsOf(white),
    text: columnsOf(`${white}${sign}${gap || ' '}`),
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
