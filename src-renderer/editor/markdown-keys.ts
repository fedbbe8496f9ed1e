import { indentLess, indentMore } from '@codemirror/commands'
import { syntaxTree } from '@codemirror/language'
import { EditorSelection, type EditorState, type StateCommand } from '@codemirror/state'
import { EditorView, type KeyBinding } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'
import { enter, lineWithin } from './enter-key.ts'
import { lineMarks } from './line-marks.ts'
import { nest, onParsedText, unnest } from './list-keys.ts'
import { tableAt } from './tables/find-table.ts'
import { rowIndexAt, rowOf } from './tables/table-model.ts'
import { hasOpenBox, selectedBoxes, toggleBoxes } from './task-checking.ts'

/**
 * Wraps the selected text in the mark, line by line, or removes the marks if the whole selection is inside marked text. With an
 * empty selection, inserts two marks around the cursor; after typing, the same key moves past the closing mark.
 */
export function toggleMark(mark: string): StateCommand {
  return onParsedText(({ state, dispatch }) => {
    if (state.readOnly) return false
    const changed = state.changeByRange((range) => {
      const left = range.empty ? leaving(state, range.from, mark) : null
      if (left !== null) return left
      const spans = range.empty ? [range] : wordsIn(state, range)
      const first = spans[0]
      const last = spans.at(-1)
      if (first === undefined || last === undefined) return { range }
      const marks = spans.map(
        (span) => marksAround(state, span, mark) ?? marksBeside(state, span, mark),
      )
      const isMarked = !marks.includes(null)
      const unmarked = spans.filter((_, at) => marks[at] === null)
      const changes = state.changes(
        isMarked
          ? distinct(marks.flatMap((both) => both ?? []))
          : unmarked.flatMap(({ from, to }) => [
              { from, insert: mark },
              ...marksWithin(state, { from, to }, mark),
              { from: to, insert: mark },
            ]),
      )
      if (range.empty && !isMarked) {
        return { changes, range: EditorSelection.cursor(range.from + mark.length) }
      }
      const from = changes.mapPos(first.from, 1)
      const to = changes.mapPos(last.to, -1)
      return { changes, range: EditorSelection.range(from, Math.max(from, to)) }
    })
    dispatch(state.update(changed, { userEvent: 'input', scrollIntoView: true }))
    return true
  })
}

/**
 * Moves the cursor past the closing mark, or back inside it. Trailing spaces move after the mark, because Markdown treats `**so
 * **` as plain text.
 */
function leaving(state: EditorState, at: number, mark: string) {
  const line = state.doc.lineAt(at)
  const before = line.text.slice(0, at - line.from)
  const { parent } = syntaxTree(state).resolveInner(at, -1)
  if (parent !== null && parent.name === markedNodes[mark] && parent.to === at) {
    return { range: EditorSelection.cursor(at - mark.length) }
  }
  const isOpen = before.split(mark).length % 2 === 0 && !before.endsWith(mark)
  if (!isOpen || state.sliceDoc(at, at + mark.length) !== mark) return null
  const spaces = /\s*$/.exec(before)?.[0] ?? ''
  const moved = { from: at - spaces.length, to: at + mark.length, insert: mark + spaces }
  return {
    changes: spaces === '' ? [] : moved,
    range: EditorSelection.cursor(at + mark.length),
  }
}

const lead = /^[\s>]*(?:#{1,6}\s+|(?:[-*+]|\d{1,9}[.)])\s+(?:\[[^[\]]\]\s+)?)?/

/** The spans to mark: one per line or cell, without list, quote or heading prefixes and without outer spaces. */
function wordsIn(state: EditorState, range: Span): readonly Span[] {
  const { doc } = state
  const spans: Span[] = []
  for (let at = range.from; at <= range.to;) {
    const line = doc.lineAt(at)
    const words = line.from + (lead.exec(line.text)?.[0].length ?? 0)
    const start = Math.max(at, Math.min(words, range.to))
    const text = doc.sliceString(start, Math.min(line.to, range.to))
    const from = start + text.length - text.trimStart().length
    const cells = cellsIn(state, line.from, range)
    if (cells !== null) spans.push(...cells)
    else if (text.trim() !== '') spans.push({ from, to: from + text.trim().length })
    at = line.to + 1
  }
  return spans
}

/** The selected words of each cell on the line of a position. Null outside a table. */
function cellsIn(state: EditorState, at: number, range: Span): readonly Span[] | null {
  const table = tableAt(state, at)
  if (table === null) return null
  const row = rowIndexAt(table, at)
  return (row === null ? [] : rowOf(table, row).cells).flatMap(({ start, end }) => {
    const to = Math.min(end, range.to)
    const words = state.sliceDoc(Math.min(to, Math.max(start, range.from)), to).trimStart()
    const from = to - words.length
    return words === '' ? [] : [{ from, to: from + words.trimEnd().length }]
  })
}

/** Several lines of a paragraph may share one pair of marks. */
function distinct(marks: readonly Span[]): readonly Span[] {
  return [...new Map(marks.map((each) => [each.from, each])).values()]
}

/** The syntax node that each mark makes. */
export const markedNodes: Readonly<Record<string, string>> = {
  '**': 'StrongEmphasis',
  '*': 'Emphasis',
  '~~': 'Strikethrough',
  '==': 'Highlight',
  '`': 'InlineCode',
}

/** The marks of the span of this kind that contains the selection. */
function marksAround(state: EditorState, chosen: Span, mark: string): readonly Span[] | null {
  const range = withoutMarks(state, chosen)
  const at = range.from === range.to ? range.from : range.from + 1
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, range.from === range.to ? 0 : -1)
  for (; node !== null; node = node.parent) {
    const isAround = node.from <= range.from && node.to >= range.to
    if (isAround && node.name === markedNodes[mark]) return endMarks(node, mark)
  }
  return null
}

/** The marks at both ends of a marked span. */
function endMarks({ from, to }: Span, mark: string): readonly Span[] {
  return [
    { from, to: from + mark.length },
    { from: to - mark.length, to },
  ]
}

/** Trims marks from both ends of the span: text that is both bold and italic has nested marks. */
function withoutMarks(state: EditorState, { from, to }: Span): Span {
  const text = state.sliceDoc(from, to)
  const words = text.replace(/^[*_~=`]+/, '')
  const start = from + text.length - words.length
  return words === ''
    ? { from, to }
    : { from: start, to: start + words.replace(/[*_~=`]+$/, '').length }
}

/** The marks that already exist inside the range. */
function marksWithin(state: EditorState, range: Span, mark: string): readonly Span[] {
  const marks: Span[] = []
  syntaxTree(state).iterate({
    ...range,
    enter: ({ name, from, to }) => {
      if (name !== markedNodes[mark] || from < range.from || to > range.to) return
      marks.push(...endMarks({ from, to }, mark))
    },
  })
  return marks
}

/** Marks directly beside the range. Needed for an empty pair, which Markdown does not parse as emphasis. */
function marksBeside(state: EditorState, range: Span, mark: string): readonly Span[] | null {
  const before = state.sliceDoc(range.from - mark.length, range.from)
  const after = state.sliceDoc(range.to, range.to + mark.length)
  if (before !== mark || after !== mark || isPartOfLonger(state, range, mark)) return null
  return endMarks({ from: range.from - mark.length, to: range.to + mark.length }, mark)
}

/** `*` beside `**` is half of a bold mark, not an italic one. */
function isPartOfLonger(state: EditorState, range: Span, mark: string): boolean {
  if (mark.length !== 1) return false
  const wide = state.sliceDoc(range.from - 2, range.from)
  return wide === mark + mark && state.sliceDoc(range.from - 3, range.from) !== mark.repeat(3)
}

/** `[words](address)`: a selected address becomes the target, selected words the text. */
export const makeLink: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly) return false
  const changed = state.changeByRange((range) => {
    const words = state.sliceDoc(range.from, range.to)
    // A link cannot span cells.
    const isInTable = [range.from, range.to].some((at) => tableAt(state, at) !== null)
    if (isInTable && /\n|(?<!\\)\|/.test(words)) return { range }
    const isAddress = /^(https?:\/\/|mailto:)\S+$/.test(words)
    const insert = isAddress ? `[](${words})` : `[${words}]()`
    const at = range.from + (isAddress ? 1 : insert.length - 1)
    return {
      changes: { from: range.from, to: range.to, insert },
      range: EditorSelection.cursor(words === '' ? range.from + 1 : at),
    }
  })
  dispatch(state.update(changed, { userEvent: 'input', scrollIntoView: true }))
  return true
}

const noTaskIn = ['FencedCode', 'CodeBlock', 'MathBlock', 'FrontMatter', 'HorizontalRule', 'Table']

/** Gives the selected items and lines of text a box. It only inserts, and leaves headings, code and tables alone. */
const addBoxes: StateCommand = ({ state, dispatch }) => {
  const { doc, selection } = state
  const { from, to } = selection.main
  const first = doc.lineAt(from).number
  const last = doc.lineAt(Math.max(from, to - 1)).number
  const added: { from: number; insert: string }[] = []
  for (let number = first; number <= last; number++) {
    const line = doc.line(number)
    const { lead, kind, textFrom } = lineMarks(state, line)
    const node = syntaxTree(state).resolve(line.to, line.length === 0 ? 0 : -1)
    const isGap = first < last && !/[^\s>]/.test(line.text)
    if (kind !== '' || isGap || closestNode(node, ...noTaskIn) !== null) continue
    added.push({ from: textFrom, insert: /[^\s>]\s*$/.test(lead) ? '[ ] ' : '- [ ] ' })
  }
  if (added.length === 0) return false
  const changes = state.changes(added)
  dispatch(state.update({ changes, selection: selection.map(changes, 1), userEvent: 'input' }))
  return true
}

/** Ticks the tasks of the selected lines, or unticks them when all are ticked. Lines without any task become tasks. */
export const toggleTask: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly) return false
  const boxes = selectedBoxes(state)
  if (boxes.length === 0) return addBoxes({ state, dispatch })
  const changes = toggleBoxes(state, boxes)
  const selection = state.selection.map(changes, 1)
  const effects = EditorView.announce.of(
    hasOpenBox(state, boxes) ? t('Completed') : t('Not completed'),
  )
  dispatch(state.update({ changes, selection, effects, userEvent: 'input' }))
  return true
}

function isInCode(state: EditorState): boolean {
  const node = syntaxTree(state).resolveInner(state.selection.main.head, -1)
  return closestNode(node, 'FencedCode', 'CodeBlock') !== null
}

/** Inserts a tab, except at the start of a line, where it would make a code block. Escape and then Tab leaves the editor. */
const insertTab: StateCommand = ({ state, dispatch }) => {
  const { from, empty } = state.selection.main
  const line = state.doc.lineAt(from)
  const isInside = state.sliceDoc(line.from, from).trim() !== ''
  if (empty && isInside && !state.readOnly) {
    dispatch(state.update(state.replaceSelection('\t'), { userEvent: 'input' }))
  }
  return !state.readOnly
}

export const indent = onParsedText((at) => (!isInCode(at.state) && nest(at)) || indentMore(at))
export const outdent = onParsedText((at) => (!isInCode(at.state) && unnest(at)) || indentLess(at))

export const markdownKeys: readonly KeyBinding[] = [
  { key: 'Enter', run: onParsedText(enter), shift: onParsedText(lineWithin) },
  { key: 'Mod-b', run: toggleMark('**'), preventDefault: true },
  { key: 'Mod-i', run: toggleMark('*'), preventDefault: true },
  { key: 'Mod-Shift-k', run: makeLink, preventDefault: true },
  {
    key: 'Tab',
    run: onParsedText((at) => (isInCode(at.state) ? indentMore(at) : nest(at) || insertTab(at))),
    shift: outdent,
  },
]
