/**
 * Alt-Up and Alt-Down. They only change the order of lines; a list item takes its nested lines along, past its whole neighbor.
 * The marker of an outer item on the same line, as in `- - a`, stays where it is.
 */
import { moveLineDown, moveLineUp } from '@codemirror/commands'
import { syntaxTree } from '@codemirror/language'
import type { EditorState, StateCommand } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import type { Span } from '../../src-shared/markdown/span.ts'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'
import { mapSelection } from './changes.ts'

/** The innermost item that begins on the line. */
function itemOn(state: EditorState, at: number): SyntaxNode | null {
  const line = state.doc.lineAt(at)
  const item = closestNode(
    syntaxTree(state).resolveInner(line.from + line.text.trimEnd().length, -1),
    'ListItem',
  )
  return item !== null && item.from >= line.from ? item : null
}

function neighborOf(item: SyntaxNode, isDown: boolean): SyntaxNode | null {
  const next = isDown ? item.nextSibling : item.prevSibling
  // In a quote, its marks stand between the items.
  return next === null || next.name === 'ListItem' ? next : neighborOf(next, isDown)
}

/** Whole lines, without the last one's line end. */
function linesOf({ doc }: EditorState, { from, to }: Span): Span {
  const last = doc.lineAt(to)
  return { from: doc.lineAt(from).from, to: last.to - (last.text.endsWith('\r') ? 1 : 0) }
}

/** The item around this one, if it begins on the same line. */
function outerOnLine({ doc }: EditorState, item: SyntaxNode): SyntaxNode | null {
  const outer = item.parent && closestNode(item.parent, 'ListItem')
  return outer !== null && outer.from >= doc.lineAt(item.from).from ? outer : null
}

/** An item without a neighbor moves as part of the item whose line it shares. */
function movedItem(state: EditorState, item: SyntaxNode, isDown: boolean): SyntaxNode {
  const outer = neighborOf(item, isDown) === null ? outerOnLine(state, item) : null
  return outer === null ? item : movedItem(state, outer, isDown)
}

function moving(isDown: boolean): StateCommand {
  const moveLine = isDown ? moveLineDown : moveLineUp
  return (target) => {
    const { state, dispatch } = target
    const { main, ranges } = state.selection
    const inner = state.readOnly || ranges.length > 1 ? null : itemOn(state, main.from)
    if (inner === null) return moveLine(target)
    const item = movedItem(state, inner, isDown)
    const lines = linesOf(state, item)
    if (main.to > lines.to) return moveLine(target)
    const neighbor = neighborOf(item, isDown)
    // A single line may leave its list. An item with nested lines would lose them.
    if (neighbor === null) return state.doc.lineAt(lines.from).to < lines.to || moveLine(target)
    const keepsMarks = outerOnLine(state, isDown ? item : neighbor) !== null
    const partOf = (node: SyntaxNode): Span => {
      const whole = linesOf(state, node)
      return keepsMarks ? { ...whole, from: node.getChild('ListMark')?.to ?? whole.from } : whole
    }
    const own = partOf(item)
    const other = partOf(neighbor)
    const text = state.sliceDoc(other.from, other.to)
    // The neighbor is what is cut and inserted, so that the selection stays in its text.
    const [from, to] = isDown ? [own.to, other.to] : [other.from, own.from]
    const gap = isDown ? state.sliceDoc(own.to, other.from) : state.sliceDoc(other.to, own.from)
    const inserted = isDown
      ? { from: own.from, insert: text + gap }
      : { from: own.to, insert: gap + text }
    const selection = mapSelection(
      state.selection,
      (at) => Math.max(at, own.from) + (isDown ? to - from : from - to),
    )
    dispatch(
      state.update({
        changes: [{ from, to }, inserted],
        selection,
        scrollIntoView: true,
        userEvent: 'move.line',
      }),
    )
    return true
  }
}

export const moveUp = moving(false)
export const moveDown = moving(true)
