/**
 * Builds the block decorations, which replace or add lines. CodeMirror takes such decorations only from the state, and for the whole
 * note, so after an edit only the top-level blocks that it can have changed are drawn again.
 */
import { syntaxTree } from '@codemirror/language'
import { type EditorState, type Range, StateField, type Transaction } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { pairedBlockLengthMax } from '../../../src-shared/markdown/syntax/paired-blocks.ts'
import { noteOf } from '../../session/note-of.ts'
import { type BlockDraw, construct } from './construct.ts'
import { editedBlock } from './edited-block.ts'
import { modeOf } from './mode.ts'
import { isRedrawRequested, isRevealed, revealingRanges } from './revealing.ts'

interface Blocks {
  readonly decorations: DecorationSet
  /** The parser has not come further. Decorations beyond are those of an earlier text, kept so that the height does not jump. */
  readonly drawnTo: number
  /** A tentative note gets its id without a transaction, and its views must then learn it. */
  readonly note: NoteId | null
}

export const blockBuilder = StateField.define<Blocks>({
  create: drawAll,
  update: (before, transaction) => {
    const { state, startState, changes, docChanged } = transaction
    if (isRedrawRequested(transaction)) return drawAll(state)
    if (modeOf(state) === 'source') return before
    let decorations = before.decorations.map(changes)
    const drawnTo = changes.mapPos(before.drawnTo, 1)
    // Everything is drawn again when the composition ends.
    if (transaction.isUserEvent('input.type.compose')) return { ...before, decorations, drawnTo }
    if (before.note !== noteOf(state)) return drawAll(state)
    const parsedTo = syntaxTree(state).length
    const spans = docChanged ? [editedBlock(transaction)?.after ?? changedBlocks(transaction)] : []
    if (drawnTo < parsedTo) spans.push({ from: drawnTo, to: parsedTo })
    const were = revealingRanges(startState)
    const are = revealingRanges(state)
    if (were !== are) {
      const ends = [...were.map((range) => range.map(changes)), ...are]
      for (const at of new Set(ends.flatMap(({ from, to }) => [from, to]))) {
        if (!spans.some(({ from, to }) => from <= at && at <= to)) spans.push({ from: at, to: at })
      }
    }
    for (const { from, to } of spans) decorations = drawBetween(state, decorations, from, to)
    return { ...before, decorations, drawnTo: parsedTo }
  },
  provide: (field) => EditorView.decorations.from(field, ({ decorations }) => decorations),
})

function drawAll(state: EditorState): Blocks {
  const { length } = syntaxTree(state)
  const decorations =
    modeOf(state) === 'source' ? Decoration.none : drawBetween(state, Decoration.none, 0, length)
  return { decorations, drawnTo: length, note: noteOf(state) }
}

/** From the first block that the changes can affect to the first block after the last change that the old tree has too. */
function changedBlocks({ changes, startState, state }: Transaction): { from: number; to: number } {
  let from = state.doc.length
  let to = 0
  changes.iterChangedRanges((_fromA, _toA, fromB, toB) => {
    from = Math.min(from, fromB)
    to = Math.max(to, toB)
  })
  const old = syntaxTree(startState).topNode
  const now = syntaxTree(state).topNode
  const shift = changes.newLength - changes.length
  let block = now.childAfter(to)
  for (; block !== null; block = block.nextSibling) {
    const was = block.from > to ? old.childAfter(block.from - shift) : null
    if (was?.type === block.type && was.from + shift === block.from && was.to + shift === block.to)
      break
  }
  const { doc } = state
  // Whether `$$` or `%%` opens a block depends on the text after it.
  const reach = Math.max(0, from - pairedBlockLengthMax)
  return {
    from: Math.min(old.childBefore(reach)?.from ?? 0, now.childBefore(reach)?.from ?? 0),
    to: Math.max(to, block === null ? now.to : doc.lineAt(block.from).from - 1),
  }
}

/** Replaces the decorations of all top-level blocks on the lines of the range, as far as they are parsed. */
function drawBetween(state: EditorState, set: DecorationSet, start: number, end: number) {
  const top = syntaxTree(state).topNode
  if (start > top.to) return set
  const { doc } = state
  let from = doc.lineAt(start).from
  let to = doc.lineAt(Math.min(end, top.to)).to
  const add: Range<Decoration>[] = []
  const draw = drawingInto(state, add)
  let block = from === 0 ? top.firstChild : top.childAfter(from - 1)
  for (; block !== null && block.from <= to; block = block.nextSibling) {
    from = Math.min(from, doc.lineAt(block.from).from)
    if (block.to > to) to = doc.lineAt(block.to).to
    drawBlock(block, draw)
  }
  if (add.length === 0 && set.size === 0) return set
  // In a quote the parser stops behind the marks of a line, so a block that begins there is not parsed yet.
  const parsedEnd = doc.lineAt(top.to).to
  const filter = (_from: number, end: number): boolean => end > parsedEnd
  return set.update({ filterFrom: from, filterTo: to, filter, add, sort: true })
}

function drawBlock(node: SyntaxNode, draw: BlockDraw): void {
  let isEntered = !node.type.is('LeafBlock')
  for (const each of draw.state.facet(construct).get(node.name) ?? []) {
    if (each.block?.(node, draw) === false) isEntered = false
  }
  if (!isEntered) return
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    if (child.type.is('Block')) drawBlock(child, draw)
  }
}

function drawingInto(state: EditorState, ranges: Range<Decoration>[]): BlockDraw {
  const { doc } = state
  const isTopLevel = (node: SyntaxNode) => node.parent?.type.isTop === true
  return {
    state,
    mode: modeOf(state),
    isRevealed: (from, to) => isRevealed(state, from, to),
    text: (from, to) => doc.sliceString(from, to),
    add: (decoration, from, to = from) => void ranges.push(decoration.range(from, to)),
    // Within a quote or a list the widget is inline, so that it stays in the indented line of its container.
    replace: (node, widget) => {
      const block = isTopLevel(node)
      const { from, to } = block
        ? { from: doc.lineAt(node.from).from, to: doc.lineAt(node.to).to }
        : node
      ranges.push(Decoration.replace({ widget, block, hasSource: true }).range(from, to))
    },
    below: (node, widget) => {
      const block = isTopLevel(node)
      const at = block ? doc.lineAt(node.to).to : node.to
      ranges.push(Decoration.widget({ widget, block, side: 1 }).range(at))
    },
  }
}
