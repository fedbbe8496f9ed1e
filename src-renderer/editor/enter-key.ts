/**
 * Enter in lists and in marked text. It adds only line breaks, list markers and marks, and removes only the marker of an empty item
 * or quote line, and spaces at the break.
 */
import { insertNewlineAndIndent } from '@codemirror/commands'
import { syntaxTree } from '@codemirror/language'
import type { EditorState, StateCommand, Transaction, TransactionSpec } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { closestNode, isInside } from '../../src-shared/markdown/syntax-nodes.ts'
import { lineMarks } from './line-marks.ts'
import { endsItem, marginBelow } from './list-keys.ts'
import { lineBreakEvent } from './list-renumbering.ts'
import { nextItem, transactionOf } from './next-item.ts'

/** Continues a list or a quote. On an empty item or quote line it ends the list or the quote. */
export const enter: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly) return false
  const margin = codeMargin(state)
  if (margin !== null) {
    const typed = state.replaceSelection(`\n${margin}`)
    dispatch(state.update(typed, { scrollIntoView: true, userEvent: 'input' }))
    return true
  }
  const special = leavingQuote(state) ?? aboveHeading(state)
  if (special !== null) {
    dispatch(state.update(special, { scrollIntoView: true, userEvent: 'input' }))
    return true
  }
  const split =
    state.selection.ranges.length === 1 ? (overClosingMarks(state) ?? splitMarks(state)) : null
  const before = split === null ? null : state.update(split.spec, { filter: false })
  const middle = before?.state ?? state
  const broken =
    nextItem(middle) ?? (before === null ? null : transactionOf(insertNewlineAndIndent, middle))
  if (broken === null) return false
  const after = before === null ? blankLines(broken) : reopening(broken, split?.opening ?? '')
  const changes = before === null ? broken.changes : before.changes.compose(broken.changes)
  dispatch(
    state.update(
      { changes, selection: broken.selection, scrollIntoView: true, userEvent: lineBreakEvent },
      { ...after, sequential: true },
    ),
  )
  return true
}

/** Shift-Enter: a new line within the item or the quote. It adds only the line break and its margin. */
export const lineWithin: StateCommand = ({ state, dispatch }) => {
  const { ranges, main } = state.selection
  const line = state.doc.lineAt(main.from)
  const { lead, textFrom } = lineMarks(state, line)
  if (state.readOnly || ranges.length > 1 || main.from < textFrom) return false
  const margin = codeMargin(state) ?? (lead.trim() === '' ? null : marginBelow(lead))
  if (margin === null) return false
  const typed = state.replaceSelection(`\n${margin}`)
  dispatch(state.update(typed, { scrollIntoView: true, userEvent: 'input' }))
  return true
}

/** Leaves the innermost quote from its empty line, with blank lines that keep Markdown from continuing it. Null elsewhere. */
function leavingQuote(state: EditorState): TransactionSpec | null {
  const { doc, selection } = state
  const { head, empty } = selection.main
  const line = doc.lineAt(head)
  const outer = /^([ \t>]*)> ?$/.exec(state.sliceDoc(line.from, head))?.[1]
  if (outer === undefined || !empty || selection.ranges.length > 1) return null
  const isMark = syntaxTree(state).resolveInner(line.from + outer.length, 1).name === 'QuoteMark'
  if (!isMark || state.sliceDoc(head, line.to).trim() !== '') return null
  const above = line.number > 1 ? doc.line(line.number - 1).text : ''
  // CodeMirror's command removes both of two empty lines.
  if (above.trimEnd() === `${outer}>`) return null
  const hasText = (text: string): boolean => /[^\s>]/.test(text)
  const blank = outer.trimEnd()
  const start = (hasText(above) ? `${blank}\n` : '') + outer
  const isFollowed = line.number < doc.lines && hasText(doc.line(line.number + 1).text)
  return {
    changes: { from: line.from, to: head, insert: start + (isFollowed ? `\n${blank}` : '') },
    selection: { anchor: line.from + start.length },
  }
}

/** At the start of a heading's words, moves the whole heading down. Null elsewhere. */
function aboveHeading(state: EditorState): TransactionSpec | null {
  const { ranges, main } = state.selection
  const line = state.doc.lineAt(main.head)
  const { lead, kind, textFrom } = lineMarks(state, line)
  const isAtWords = main.empty && main.head === textFrom && line.text.trim() !== kind.trim()
  if (ranges.length > 1 || lead !== '' || kind === '' || !isAtWords) return null
  return { changes: { from: line.from, insert: '\n' }, selection: { anchor: textFrom + 1 } }
}

/** The start of a new line in fenced code that stands in a quote or a list item. Null elsewhere. */
function codeMargin(state: EditorState): string | null {
  const { ranges, main } = state.selection
  const code = closestNode(syntaxTree(state).resolve(main.from, -1), 'FencedCode')
  if (code === null || ranges.length > 1) return null
  const first = state.doc.lineAt(code.from)
  const line = state.doc.lineAt(main.from)
  const lead = state.sliceDoc(first.from, code.from)
  const isClosed = code.getChildren('CodeMark').length > 1
  if (lead.trim() === '' || (isClosed && main.to >= code.to)) return null
  const margin = marginBelow(lead)
  const own = line.text.startsWith(margin) ? state.sliceDoc(line.from, main.from) : ''
  return margin + (/^[ \t]*/.exec(own.slice(margin.length))?.[0] ?? '')
}

/** Sets the line that has left a list apart from it. Markdown would read it as part of the item above. */
function blankLines({ startState, newDoc, newSelection }: Transaction): TransactionSpec {
  const line = newDoc.lineAt(newSelection.main.head)
  const hasLeft = newDoc.lines === startState.doc.lines && /^[\s>]*$/.test(line.text)
  if (!hasLeft || newSelection.ranges.length > 1 || !endsItem(newDoc, line.number - 1)) return {}
  const blank = line.text.trimEnd()
  const isFollowed = line.number < newDoc.lines && /[^\s>]/.test(newDoc.line(line.number + 1).text)
  return {
    changes: [
      { from: line.from, insert: `${blank}\n` },
      { from: line.to, insert: isFollowed ? `\n${blank}` : '' },
    ],
    selection: { anchor: newSelection.main.head + blank.length + 1 },
  }
}

function reopening({ newSelection }: Transaction, opening: string): TransactionSpec {
  const from = newSelection.main.head
  return { changes: { from, insert: opening }, selection: { anchor: from + opening.length } }
}

const markedNode = /^(?:StrongEmphasis|Emphasis|Strikethrough|Highlight|InlineCode)$/

/** In `**a |**` the space keeps the marks from closing. Removes it, and steps over them. Null elsewhere. */
function overClosingMarks(state: EditorState): { spec: TransactionSpec; opening: string } | null {
  const { head, empty } = state.selection.main
  const line = state.doc.lineAt(head)
  const from = line.from + state.sliceDoc(line.from, head).trimEnd().length
  const marks = /^[*_~=]+(?=\s|$)/.exec(state.sliceDoc(head, line.to))?.[0]
  if (!empty || from === head || from === line.from || marks === undefined) return null
  const changes = { from, to: head }
  const { selection } = splitMarks(state.update({ changes, filter: false }).state)?.spec ?? {}
  const anchor = from + marks.length
  const isOver = selection !== undefined && 'anchor' in selection && selection.anchor === anchor
  const isMark = /Mark$/.test(syntaxTree(state).resolveInner(head, 1).name)
  return isOver && !isMark ? { spec: { changes, selection: { anchor } }, opening: '' } : null
}

/** Closes the marks around the cursor, or steps over those that it touches. Null outside marked text. */
function splitMarks(state: EditorState): { spec: TransactionSpec; opening: string } | null {
  const { head, empty } = state.selection.main
  if (!empty) return null
  let at = head
  let opening = ''
  let closing = ''
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(head, 0)
  // The marks would become part of the link.
  if (isInside(node, /^(?:Link|Image|WikiLink|WikiEmbed)$/)) return null
  for (; node !== null; node = node.parent) {
    const { firstChild: open, lastChild: close } = node
    if (!markedNode.test(node.name) || open === null || close === null) continue
    const isBlank = (from: number, to: number): boolean =>
      closing === '' && (to <= from || state.sliceDoc(from, to).trim() === '')
    if (isBlank(at, close.from)) at = node.to
    else if (isBlank(open.to, at)) at = node.from
    else {
      opening = state.sliceDoc(open.from, open.to) + opening
      closing += state.sliceDoc(close.from, close.to)
    }
  }
  if (closing === '') return at === head ? null : { spec: { selection: { anchor: at } }, opening }
  // A mark beside a space is no mark.
  const line = state.doc.lineAt(at)
  const left = state.sliceDoc(line.from, at)
  const right = state.sliceDoc(at, line.to)
  if (!/[^\s>]/.test(left) || right.trim() === '') return null // The text already spans the line break.
  const from = line.from + left.trimEnd().length
  const to = line.to - right.trimStart().length
  const selection = { anchor: from + closing.length }
  return { spec: { changes: { from, to, insert: closing }, selection }, opening }
}
