/** Moves a picture's link to a line of its own. The invariant is rule 9 in ../preview/README.md. */
import { ensureSyntaxTree } from '@codemirror/language'
import type { ChangeSet, EditorState, Text } from '@codemirror/state'
import type { SyntaxNode, Tree } from '@lezer/common'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { endOf, isBlankLine, lineEndOf } from '../changes.ts'
import { lineMarks } from '../line-marks.ts'
import { marginBelow } from '../list-keys.ts'

export interface PictureMove {
  readonly changes: ChangeSet
  /** In the text before the move: the end of the line that the picture goes below. -1: above the first. */
  readonly below: number
  /** Where the link is after the move. */
  readonly moved: Span
}

/** A place for the link, and the white space and quote marks around it. */
interface Place {
  readonly below: number
  readonly before: string
  readonly after: string
}

const parseMsMax = 200
/** These come and go with a line. */
const looseNodes = /^(?:Paragraph|QuoteMark|HardBreak)$/

/**
 * Moves the picture below the line at `at`, or below the block that this line cannot be parted from; above all lines if `at` is -1.
 * Null: it is there already, or the move would change what other text means.
 */
export function pictureMove(state: EditorState, picture: Span, at: number): PictureMove | null {
  const tree = treeOf(state)
  if (tree === null) return null
  const source = withItsLink(tree, picture)
  const link = state.sliceDoc(source.from, source.to)
  const outline = outlineOf(tree, source)
  const removals = removalsOf(state.doc, source)
  for (const { below, before, after } of placesAt(state, tree, at)) {
    const from = Math.max(0, below)
    for (const removal of removals) {
      if (removal.from <= from && from <= removal.to) return null
      const changes = state.changes([removal, { from, insert: before + link + after }])
      const start = changes.mapPos(from, -1) + before.length
      const moved = { from: start, to: start + link.length }
      const next = treeOf(state.update({ changes, filter: false }).state)
      if (next !== null && outlineOf(next, moved) === outline) return { changes, below, moved }
    }
  }
  return null
}

function treeOf(state: EditorState): Tree | null {
  return ensureSyntaxTree(state, state.doc.length, parseMsMax)
}

/** A picture that is the whole label of a link takes the link along. */
function withItsLink(tree: Tree, picture: Span): Span {
  const link = closestNode(tree.resolve(picture.from, 1), 'Link')
  const [open, close] = link?.getChildren('LinkMark') ?? []
  const isLabel = link !== null && open?.to === picture.from && close?.from === picture.to
  return isLabel ? { from: link.from, to: link.to } : picture
}

/** The structure of the text without the picture, and whether the picture is one node. */
function outlineOf(tree: Tree, picture: Span): string {
  const names: string[] = []
  let isFound = false
  tree.iterate({
    enter: ({ name, from, to }) => {
      if (looseNodes.test(name)) return true
      const isPicture = from === picture.from && to === picture.to && name !== 'TableCell'
      if (isPicture) isFound = name !== 'CodeText'
      else if (name !== 'TableCell') names.push(name)
      return !isPicture
    },
  })
  return `${isFound} ${names.join()}`
}

/** What may be taken out, the tidiest first. */
function removalsOf(doc: Text, source: Span): readonly Span[] {
  const line = doc.lineAt(source.from)
  const left = doc.sliceString(line.from, source.from)
  const right = doc.sliceString(source.to, line.to)
  if (/[^\s>]/.test(left) || right.trim() !== '') {
    const isSpaced = right.startsWith(' ') && /^$| $/.test(left)
    return [{ from: source.from, to: source.to + Number(isSpaced) }, source]
  }
  const { number } = line
  // A paragraph of its own takes one of its two empty lines along.
  const count = isBlankLine(doc, number - 1) && isBlankLine(doc, number + 1) ? 2 : 1
  if (number > count) return [{ from: endOf(doc.line(number - count)), to: endOf(line) }, source]
  return [{ from: 0, to: doc.line(Math.min(doc.lines, count + 1)).from }, source].filter(
    ({ to }) => to >= source.to,
  )
}

/** The nearest first. */
function placesAt(state: EditorState, tree: Tree, at: number): readonly Place[] {
  const { doc } = state
  const lineEnd = lineEndOf(doc.line(1))
  let number = at < 0 ? 0 : doc.lineAt(at).number
  while (number > 0 && isBlankLine(doc, number)) number -= 1
  if (number === 0) return [{ below: -1, before: '', after: lineEnd + lineEnd }]
  const line = doc.line(number)
  const node = tree.resolve(line.from + line.text.trimEnd().length, -1)
  const last = doc.lineAt(Math.max(line.to, topBlockOf(node)?.to ?? 0))
  const isLast = isBlankLine(doc, last.number + 1)
  const behindBlock = {
    below: endOf(last),
    before: lineEnd + lineEnd,
    after: isLast ? '' : lineEnd,
  }
  const paragraph = closestNode(node, 'Paragraph', 'Task')
  if (paragraph === null || (paragraph.parent?.type.isTop && last.number === number && isLast))
    return [behindBlock]
  const before = lineEnd + marginBelow(lineMarks(state, line).lead)
  const isInsideMarks = tree.resolve(endOf(line), 0).name !== paragraph.name
  const below = endOf(isInsideMarks ? doc.lineAt(paragraph.to) : line)
  return [{ below, before, after: '' }, behindBlock]
}

function topBlockOf(node: SyntaxNode): SyntaxNode | null {
  if (node.parent === null) return null
  return node.parent.type.isTop ? node : topBlockOf(node.parent)
}
