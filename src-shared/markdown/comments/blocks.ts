/** Takes ranges out of a text, block by block. A block with words left keeps its marks, and one without goes with its lines. */

import type { SyntaxNode, Tree } from '@lezer/common'
import { lineBreakOrCrOf } from '../../basics/line-break.ts'
import { applyEdits, type Edit } from '../edits.ts'
import type { Span } from '../span.ts'
import { isCovered, spanFrom, spansWithin } from '../span-search.ts'
import { lineStart } from '../yaml/values.ts'
import { isBlank, lineEdits } from './lines.ts'
import { filler, wordsLeft } from './words.ts'

interface Omission {
  readonly text: string
  readonly cuts: readonly Span[]
  readonly lineBreak: string
  readonly edits: Edit[]
  /** The blocks whose lines go. */
  readonly emptied: Span[]
}

/** `cuts` are in order, and do not overlap. */
export function omit(text: string, tree: Tree, cuts: readonly Span[]): string {
  const omission: Omission = {
    text,
    cuts,
    lineBreak: lineBreakOrCrOf(text),
    edits: [],
    emptied: [],
  }
  if (!cutContainer(omission, tree.topNode, true)) return ''
  const emptied = omission.emptied.toSorted((a, b) => a.from - b.from)
  const result = applyEdits(text, [...omission.edits, ...lineEdits(text, tree, emptied)])
  // A rule that has moved to the top would begin front matter.
  return result.startsWith('---') && !text.startsWith('---') ? omission.lineBreak + result : result
}

/** Like the functions below, returns whether anything is left of the block. If not, it has made no edit. */
function cutBlock(omission: Omission, node: SyntaxNode, isFirst: boolean): boolean {
  const cut = spanFrom(omission.cuts, node.from)
  if (cut === undefined || cut.from >= node.to) return true
  if (cut.from <= node.from && omission.text.slice(cut.to, node.to).trim() === '') return false
  if (node.name === 'Table') return cutTable(omission, node)
  if (node.name === 'CalloutHeader') return cutCalloutHeader(omission, node)
  if (node.name.includes('Heading')) return cutHeading(omission, node)
  if (containers.test(node.name)) return cutContainer(omission, node, isFirst)
  const from = node.getChild('TaskMarker')?.to ?? node.from
  const content = trimmed(omission.text, { from, to: node.to })
  const words = wordsLeft(omission.text, node, content, omission.cuts)
  if (words === '') return false
  const insert = node.name === 'CommentBlock' ? setApart(omission, node, words) : words
  omission.edits.push({ ...content, insert })
  return true
}

const containers =
  /^(?:Blockquote|BulletList|OrderedList|ListItem|FootnoteDefinition|CalloutFence)$/

function trimmed(text: string, { from, to }: Span): Span {
  const source = text.slice(from, to)
  const end = from + source.trimEnd().length
  return { from: Math.min(end, to - source.trimStart().length), to: end }
}

function marginOf(text: string, { from }: Span): string {
  return text.slice(lineStart(text, from), from)
}

/** The words behind an HTML comment become a paragraph, which would join the lines around it. */
function setApart({ text, lineBreak }: Omission, node: SyntaxNode, words: string): string {
  const margin = marginOf(text, node).replace(/[^\s>]/g, ' ')
  const blank = lineBreak + margin.trimEnd()
  const isNear = (above: Span, below: Span): boolean =>
    text.slice(above.to - 1, below.from).split(lineBreak).length <= 2
  const above = siblingBlock(node, 'prevSibling')
  const below = siblingBlock(node, 'nextSibling')
  const isBelowBlock = above && isNear(above, node) && above.name !== 'Paragraph'
  const isAboveBlock =
    below && isNear(node, below) && !/^(?:Paragraph|BulletList)$/.test(below.name)
  return (isBelowBlock ? lineBreak + margin : '') + words + (isAboveBlock ? blank : '')
}

function siblingBlock(node: SyntaxNode, side: 'prevSibling' | 'nextSibling'): SyntaxNode | null {
  let sibling = node[side]
  while (sibling !== null && !sibling.type.is('Block')) sibling = sibling[side]
  return sibling
}

/** `isFirst`: nothing is left above it in its own container. */
function cutContainer(omission: Omission, node: SyntaxNode, isFirst: boolean): boolean {
  const { text, cuts, edits, emptied } = omission
  const blocks = node.getChildren('Block')
  const left = new Set<SyntaxNode>()
  for (const block of blocks) if (cutBlock(omission, block, left.size === 0)) left.add(block)
  // An empty footnote is still cited.
  const isCited = node.name === 'FootnoteDefinition' && !isCovered(cuts, node.from)
  if (left.size === 0 && !isCited) return false
  let gone: readonly Span[] = blocks.filter((block) => !left.has(block))
  const [first] = gone
  const [next] = left
  if (first !== undefined && first === blocks[0] && isOrphaned(omission, node, next) && !isFirst) {
    gone = [{ from: startOf(text, node), to: first.to }, ...gone.slice(1)]
  } else if (first !== undefined && !isBlank(marginOf(text, first))) {
    // The mark of an item or a footnote stands on this line, and must stay for the blocks below.
    const isMovedUp = next?.name === 'Paragraph' || next?.name === 'ListItem'
    if (isMovedUp) edits.push({ from: first.from, to: startOf(text, next), insert: '' })
    else edits.push({ ...trimmed(text, first), insert: filler })
    gone = gone.filter(({ from }) => from > (isMovedUp ? next : first).from)
  }
  for (const block of gone) emptied.push({ from: startOf(text, block), to: block.to })
  return true
}

/** Whether an item is cut with its mark, and only its own items are left. They can go below the item above. */
function isOrphaned({ text, cuts }: Omission, item: SyntaxNode, next?: SyntaxNode): boolean {
  const hasItems = item.name === 'ListItem' && next?.name.endsWith('List') === true
  return hasItems && isCovered(cuts, startOf(text, item))
}

/** A list begins with its indentation. */
function startOf(text: string, node: Span): number {
  return trimmed(text, node).from
}

/** A heading ends the section above it, so it stays even without words, unless its own mark is cut. */
function cutHeading({ text, cuts, edits }: Omission, node: SyntaxNode): boolean {
  const [mark = node, closing] = node.getChildren('HeaderMark')
  const isUnderlined = node.name.startsWith('Setext')
  const underlined = { from: node.from, to: lineStart(text, mark.from) }
  const marked = { from: mark.to, to: closing?.from ?? node.to }
  const content = trimmed(text, isUnderlined ? underlined : marked)
  const words = wordsLeft(text, node, content, cuts)
  if (words === '' && isCovered(cuts, mark.from)) return false
  if (words !== '') edits.push({ ...content, insert: words })
  else edits.push({ ...trimmed(text, node), insert: '#'.repeat(Number(node.name.at(-1))) })
  return true
}

function cutCalloutHeader({ text, cuts, edits }: Omission, node: SyntaxNode): boolean {
  const isTypeCut = isCovered(cuts, node.from) && node.parent?.name === 'Blockquote'
  const part = isTypeCut ? node : node.getChild('CalloutTitle')
  if (part === null) return true
  const content = trimmed(text, part)
  const words = wordsLeft(text, part, content, cuts)
  if (words === '' && isTypeCut) return false
  edits.push({ ...content, insert: words })
  return true
}

function cutTable(omission: Omission, table: SyntaxNode): boolean {
  const header = table.getChild('TableHeader') ?? table
  const columns = cellsOf(omission.text, header).length
  const head = rowLeft(omission, header, columns)
  const rows = table.getChildren('TableRow').map((row) => rowLeft(omission, row, columns))
  if (head.isEmptied && rows.every(({ isEmptied }) => isEmptied)) return false
  for (const row of [head, ...rows]) {
    if (row.isEmptied && row !== head) omission.emptied.push(row)
    else omission.edits.push(row)
  }
  return true
}

/** The ranges between a row's pipes. */
function cellsOf(text: string, row: SyntaxNode): readonly Span[] {
  const { from, to } = trimmed(text, row)
  const pipes = row.getChildren('TableDelimiter')
  return [...pipes, { from: to }]
    .map((pipe, index) => ({ from: pipes[index - 1]?.to ?? from, to: pipe.from }))
    .filter((cell, index) => cell.from < cell.to || (index > 0 && index < pipes.length))
}

function rowLeft(
  { text, cuts }: Omission,
  row: SyntaxNode,
  columns: number,
): Edit & { readonly isEmptied: boolean } {
  const span = trimmed(text, row)
  if (spansWithin(cuts, span).length === 0)
    return { ...span, insert: text.slice(span.from, span.to), isEmptied: false }
  const written = cellsOf(text, row)
  const cells: Span[] = []
  let surplus = written.length - columns
  for (const cell of written) {
    // A pipe in a comment divides cells only if the table has columns for them.
    const last = surplus > 0 && isCovered(cuts, cell.from - 1) ? cells.pop() : undefined
    if (last !== undefined) surplus--
    cells.push({ from: (last ?? cell).from, to: cell.to })
  }
  const words = cells.map((cell) => wordsLeft(text, row, trimmed(text, cell), cuts))
  return { ...span, insert: `| ${words.join(' | ')} |`, isEmptied: words.join('') === '' }
}
