/**
 * Alt-Up and Alt-Down. They only change the order of lines; a list item takes its nested lines along, past its whole neighbor.
 * The marker of an outer item on the same line, as in `- - a`, stays where it is. Hidden lines move as one, and stay folded.
 */
import { moveLineDown, moveLineUp } from '@codemirror/commands'
import { foldEffect, foldedRanges, syntaxTree } from '@codemirror/language'
import type { EditorState, StateCommand, TransactionSpec } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import type { Span } from '../../src-shared/markdown/span.ts'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'
import { mapSelection } from './changes.ts'
import { foldBehind, levelOf, wholeTree } from './folding/fold-ranges.ts'
import { hiddenIn } from './hidden/hidden-text.ts'
import { propertiesField } from './properties/properties-state.ts'
import { textStart } from './title/title-display.ts'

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

/** What changes places: the part with the selection, and its neighbor. */
interface Swap {
  readonly own: Span
  readonly other: Span
}

/** `stay`: nothing moves. Null: the selection is not in such a part. */
type Plan = Swap | 'stay' | null

function itemSwap(state: EditorState, isDown: boolean): Plan {
  const { main } = state.selection
  const inner = itemOn(state, main.from)
  if (inner === null) return null
  const item = movedItem(state, inner, isDown)
  const lines = linesOf(state, item)
  if (main.to > lines.to) return null
  const neighbor = neighborOf(item, isDown)
  // A single line may leave its list. An item with nested lines would lose them.
  if (neighbor === null) return state.doc.lineAt(lines.from).to < lines.to ? 'stay' : null
  const keepsMarks = outerOnLine(state, isDown ? item : neighbor) !== null
  const partOf = (node: SyntaxNode): Span => {
    const whole = linesOf(state, node)
    return keepsMarks ? { ...whole, from: node.getChild('ListMark')?.to ?? whole.from } : whole
  }
  return { own: partOf(item), other: partOf(neighbor) }
}

/** A folded section passes all up to the next heading of its level or a higher one, so that no text gets another heading. */
function sectionSwap(state: EditorState, isDown: boolean): Plan {
  const { from, to } = state.selection.main
  const heading = wholeTree(state).topNode.childBefore(state.doc.lineAt(from).to)
  const level = heading && levelOf(heading)
  if (!heading || !level || to > heading.to || foldBehind(state, heading) === null) return null
  const isBorder = (node: SyntaxNode): boolean => (levelOf(node) ?? level + 1) <= level
  const lastOf = (first: SyntaxNode): SyntaxNode => {
    let last = first
    while (last.nextSibling !== null && !isBorder(last.nextSibling)) last = last.nextSibling
    return last
  }
  let neighbor = isDown ? lastOf(heading).nextSibling : heading.prevSibling
  while (neighbor !== null && !isBorder(neighbor)) neighbor = neighbor.prevSibling
  if (neighbor === null) return 'stay'
  // The note may take its title from a first heading.
  const isFirst = (neighbor.prevSibling?.name ?? 'FrontMatter') === 'FrontMatter'
  if (isFirst && levelOf(neighbor) !== level) return 'stay'
  const sectionOf = (first: SyntaxNode): Span =>
    linesOf(state, { from: first.from, to: lastOf(first).to })
  return { own: sectionOf(heading), other: sectionOf(neighbor) }
}

/** The lines of the range, and those that are hidden with them. */
function withHidden(state: EditorState, range: Span): Span {
  const lines = linesOf(state, range)
  let { from, to } = lines
  for (const hidden of hiddenIn(state, from, to)) {
    from = Math.min(from, hidden.from)
    to = Math.max(to, hidden.to)
  }
  return from === lines.from && to === lines.to ? lines : withHidden(state, { from, to })
}

function lineSwap(state: EditorState, isDown: boolean): Swap | 'stay' {
  const { doc, selection } = state
  const { from, to, empty } = selection.main
  const own = withHidden(state, { from, to: !empty && doc.lineAt(to).from === to ? to - 1 : to })
  const next = isDown ? doc.lineAt(own.to).to + 1 : own.from - 1
  if (next < 0 || next > doc.length) return 'stay'
  return { own, other: withHidden(state, { from: next, to: next }) }
}

function swapping(state: EditorState, { own, other }: Swap): TransactionSpec {
  const isDown = own.from < other.from
  const text = state.sliceDoc(other.from, other.to)
  // The neighbor is what is cut and inserted, so that the selection stays in its text.
  const [from, to] = isDown ? [own.to, other.to] : [other.from, own.from]
  const gap = isDown ? state.sliceDoc(own.to, other.from) : state.sliceDoc(other.to, own.from)
  const inserted = isDown
    ? { from: own.from, insert: text + gap }
    : { from: own.to, insert: gap + text }
  const selection = mapSelection(state.selection, (at) =>
    Math.min(Math.max(at, own.from) + (isDown ? to - from : from - to), state.doc.length),
  )
  const shift = isDown ? own.from - other.from : own.to - other.to
  const folds: Span[] = []
  foldedRanges(state).between(other.from, other.to, (start, end) => {
    if (start >= other.from && end <= other.to) folds.push({ from: start + shift, to: end + shift })
  })
  // CodeMirror needs new folds in order.
  const effects = folds.sort((a, b) => a.from - b.from).map((fold) => foldEffect.of(fold))
  return { changes: [{ from, to }, inserted], selection, effects }
}

/** Nothing goes above the properties, or above a line that the title's field stands in for. */
function firstMovable(state: EditorState): number {
  return state.field(propertiesField, false) === undefined ? 0 : textStart(state)
}

function moveCommand(isDown: boolean): StateCommand {
  return (target) => {
    const { state, dispatch } = target
    if (state.readOnly) return false
    if (state.selection.ranges.length > 1) return (isDown ? moveLineDown : moveLineUp)(target)
    const swap = itemSwap(state, isDown) ?? sectionSwap(state, isDown) ?? lineSwap(state, isDown)
    if (swap === 'stay' || swap.other.from < firstMovable(state)) return true
    dispatch(state.update(swapping(state, swap), { scrollIntoView: true, userEvent: 'move.line' }))
    return true
  }
}

export const moveUp = moveCommand(false)
export const moveDown = moveCommand(true)
