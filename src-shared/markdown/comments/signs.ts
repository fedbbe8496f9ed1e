/** Finds comments by their signs, including those that the grammar does not see because they reach over several blocks. */
import type { SyntaxNode, Tree } from '@lezer/common'
import { isDrawing, layoutOf } from '../../drawings/layout.ts'
import { dataPartsOf } from '../../drawings/words.ts'
import { eachHtmlTag, firstHtmlTag } from '../html.ts'
import type { Span } from '../span.ts'
import { isCovered, spanFrom } from '../span-search.ts'

export interface Comment extends Span {
  /** The grammar takes some of it for text. */
  readonly isLong: boolean
}

export const commentOpening = /%%|<!--/

/** A comment that the grammar has closed, or a sign that it has left without a partner. */
interface Sign extends Span {
  readonly kind: 'comment' | '%%' | '<!--' | '-->'
  /** It begins a block that the grammar hides up to `to`, with or without a partner. */
  readonly isHiding?: boolean
  /** It ends an address, which takes all that follows without a space. */
  readonly isClosingOnly?: boolean
}

/** The comments in order. Signs beyond the end of the tree are not read. */
export function commentsIn(text: string, tree: Tree): readonly Comment[] {
  if (!commentOpening.test(text)) return []
  const signs = signsIn(text, tree)
  if (!isDrawing(text)) return paired(text, signs)
  // A drawing has signs of its own, and no comment reaches over it.
  const { sections, scene } = layoutOf(text)
  const data = dataPartsOf(text)
  const own = signs.filter(({ from }) => !isCovered(data, from))
  const above = own.filter(({ to }) => to <= sections.from)
  const below = own.filter(({ from }) => from >= scene.to)
  return [...paired(text, above), ...paired(text, below)]
}

function paired(text: string, signs: readonly Sign[]): readonly Comment[] {
  const partners = partnersOf(text, signs)
  const comments: Comment[] = []
  let end = 0
  for (const sign of signs) {
    const partner = partners.get(sign)
    if (sign.from < end || !(partner || sign.kind === 'comment' || sign.isHiding)) continue
    end = (partner ?? sign).to
    comments.push({ from: sign.from, to: end, isLong: partner !== undefined })
  }
  return comments
}

/** What would close each sign, if it opened a comment. */
function partnersOf(text: string, signs: readonly Sign[]): ReadonlyMap<Sign, Sign> {
  const partners = new Map<Sign, Sign>()
  let arrow: Sign | undefined
  let percent: Sign | undefined
  let plainCount = 0
  for (const sign of signs.toReversed()) {
    if (sign.kind === '-->') arrow = sign
    if (arrow && (sign.kind === '<!--' || isNested(text, sign))) partners.set(sign, arrow)
    if (sign.kind !== '%%') continue
    const isDoubtful = isPercentage(text, sign)
    // `50%%` must not take the first sign of a later pair, whose words would then be outside.
    const isSpare = isDoubtful && plainCount % 2 === 0 && percent && !isPercentage(text, percent)
    if (percent && !isSpare && !sign.isClosingOnly) partners.set(sign, percent)
    if (!isDoubtful) plainCount++
    percent = sign
  }
  return partners
}

/** The grammar ends a comment with the first one that it holds, as when lines with a comment are commented out. */
function isNested(text: string, { kind, from, to }: Sign): boolean {
  const source = kind === 'comment' ? text.slice(from, to) : ''
  return source.startsWith('<!--') && source.includes('<!--', 1)
}

const percentage = /(?<=(?:^|[^\p{L}\d])\d{1,9})%%(?![\p{L}\d])/uy

function isPercentage(text: string, { from }: Span): boolean {
  percentage.lastIndex = from
  return percentage.test(text)
}

/** Signs in these nodes are part of something else. */
const literalNodes = new Set([
  'FrontMatter',
  'FencedCode',
  'CodeBlock',
  // The editor's name for a very long fence.
  'LongCode',
  'InlineCode',
  'MathBlock',
  'InlineMath',
  'DisplayMath',
  'Escape',
  'Autolink',
  'URL',
  'WikiTarget',
  'WikiSubpath',
  'FootnoteLabel',
  'HTMLTag',
])

function signsIn(text: string, tree: Tree): readonly Sign[] {
  const places = Array.from(text.matchAll(/%%|<!--|-->/g), ({ index, 0: sign }) => ({
    from: index,
    to: index + sign.length,
  }))
  const reader = new SignReader(text)
  tree.iterate({
    enter: (cursor) => {
      const { name, from, to } = cursor
      if (name === 'HTMLTag') reader.tag(cursor, cursor.node.parent?.to ?? to)
      if ((spanFrom(places, from)?.from ?? to) >= to) return false
      return reader.node(cursor.node)
    },
  })
  reader.prose(tree.length)
  return reader.signs
}

const codeTag = /^(?:code|pre|kbd|samp|script|style|textarea)$/

/** Reads a text from its start to its end. What lies between the parts that it is given is prose. */
class SignReader {
  readonly signs: Sign[] = []
  readonly #text: string
  #at = 0
  /** Until here, an HTML tag for code is open. */
  #codeEnd = 0

  constructor(text: string) {
    this.#text = text
  }

  /** Returns whether the node's children are to be read. */
  node(node: SyntaxNode): boolean {
    const { name, from, to } = node
    if (name === 'Comment' || name === 'PercentComment') this.#add({ from, to, kind: 'comment' })
    else if (name === 'PercentCommentBlock') this.#percentBlock(node)
    else if (name === 'HTMLBlock' || name === 'CommentBlock') this.#html(node)
    else if (name === 'URL' && node.prevSibling?.name !== 'LinkMark') this.#address(node)
    else if (literalNodes.has(name)) this.#skip(node)
    else return true
    return false
  }

  tag({ from, to }: Span, blockEnd: number): void {
    this.#skip({ from, to })
    const source = this.#text.slice(from, to)
    if (codeTag.test(firstHtmlTag(source)?.name ?? ''))
      this.#codeEnd = source.startsWith('</') ? 0 : blockEnd
  }

  prose(to: number): void {
    const start = Math.max(this.#at, this.#codeEnd)
    for (const { index, 0: sign } of this.#text.slice(start, to).matchAll(/%%|<!--|-->/g)) {
      const from = start + index
      this.signs.push({ from, to: from + sign.length, kind: sign as Sign['kind'] })
    }
    this.#at = Math.max(this.#at, to)
  }

  #skip({ from, to }: Span): void {
    this.prose(from)
    this.#at = Math.max(this.#at, to)
  }

  #add(sign: Sign): void {
    this.#skip(sign)
    this.signs.push(sign)
  }

  /** Without its closing mark, the block has ended with its list item or quote. */
  #percentBlock(node: SyntaxNode): void {
    const { from, to } = node
    const closing = node.getChildren('PercentCommentMark')[1]
    if (closing) this.#add({ from, to: closing.to, kind: 'comment' })
    else this.#add({ from, to, kind: '%%', isHiding: true })
  }

  #html({ from: start, to: end }: Span): void {
    for (const { name, from, to } of eachHtmlTag(this.#text.slice(start, end), start)) {
      if (name !== '') this.tag({ from, to }, end)
      else if (this.#text.endsWith('-->', to)) this.#add({ from, to, kind: 'comment' })
      else this.#add({ from, to, kind: '<!--', isHiding: true })
    }
  }

  #address({ from, to }: Span): void {
    const found = /(%%|-->)[^\p{L}\d]{0,8}$/u.exec(this.#text.slice(from, to))
    if (found !== null) {
      const kind = found[1] === '%%' ? '%%' : '-->'
      const at = from + found.index
      this.#skip({ from, to: at })
      this.#add({ from: at, to: at + kind.length, kind, isClosingOnly: true })
    }
    this.#skip({ from, to })
  }
}
