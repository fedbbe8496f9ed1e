import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { EditorView, hoverTooltip } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import { footnotesOfComments } from '../../../src-shared/markdown/comments/citations.ts'
import { commentsIn } from '../../../src-shared/markdown/comments/signs.ts'
import {
  footnoteKey,
  footnoteLabel,
  footnoteNodes,
  footnotesIn,
} from '../../../src-shared/markdown/footnote-numbers.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import type { Read } from '../../../src-shared/markdown/span.ts'
import { isCovered } from '../../../src-shared/markdown/span-search.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { renderBlocks, renderInlines } from '../../markdown/content.ts'
import type { Rendering } from '../../markdown/rendering.ts'
import { isTouch } from '../../ui/touch.ts'
import type { Construct } from './construct.ts'
import { element, PropsWidget } from './widgets.ts'

/** In a longer note a footnote shows its label: numbering reads the whole tree at every key. UTF-16 units. */
export const numberedLengthMax = 131_072

function readerOf(state: EditorState): Read {
  return (from, to) => state.sliceDoc(from, to)
}

function keyOf(state: EditorState, node: SyntaxNode): string | number {
  return footnoteKey(node, readerOf(state))
}

function footnotesOf(state: EditorState) {
  return footnotesIn(syntaxTree(state), readerOf(state))
}

export function numberOf(state: EditorState, node: SyntaxNode): string {
  const isCounted = state.doc.length <= numberedLengthMax
  const use = isCounted ? footnotesOf(state).uses.get(keyOf(state, node)) : undefined
  return use === undefined ? footnoteLabel(node, readerOf(state)) || '*' : String(use.number)
}

/** The end of `[^1]:`. */
function labelEnd(definition: SyntaxNode): number {
  return definition.getChildren('FootnoteMark')[1]?.to ?? definition.from
}

export const footnotes: Construct = {
  nodes: footnoteNodes,
  inline: (node, draw) => {
    const isDefinition = node.name === 'FootnoteDefinition'
    const to = isDefinition ? labelEnd(node) : node.to
    if (isDefinition) draw.lines(node.from, node.to, 'md-footnote-text')
    if (draw.isRevealed(node.from, to) || draw.state.doc.lineAt(node.from).to < to) return true
    // Without a definition it is text, as `[^a-z]` is.
    const isCounted =
      node.name === 'FootnoteReference' && draw.state.doc.length <= numberedLengthMax
    if (isCounted && !footnotesOf(draw.state).uses.has(keyOf(draw.state, node))) return true
    const number = numberOf(draw.state, node)
    const isTabStop = draw.mode === 'reading'
    draw.replace(node.from, to, new Numeral({ number, isDefinition, isTabStop }))
    return isDefinition
  },
  follow: (node, view) => {
    const { state } = view
    const { uses, definitions } = footnotesOf(state)
    const key = keyOf(state, node)
    const anchor =
      node.name === 'FootnoteDefinition'
        ? uses.get(key)?.at
        : (definitions.get(String(key))?.to ?? node.from + 2)
    if (anchor === undefined) return false
    if (!isTouch()) view.focus()
    view.dispatch({
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { y: 'nearest', yMargin: 120 }),
      userEvent: 'select.footnote',
    })
    return true
  },
  html: (rendering, node) => {
    if (node.name === 'FootnoteDefinition') return null
    const number = numberIn(rendering, node)
    if (number === undefined) return undefined
    const anchor = element('a', '', String(number))
    if (rendering.ports.isDocument === true) anchor.href = `#footnote-${number}`
    return element('sup', 'rendered-footnote', anchor)
  },
}

class Numeral extends PropsWidget<{ number: string; isDefinition: boolean; isTabStop: boolean }> {
  override toDOM(): HTMLElement {
    const { number, isDefinition, isTabStop } = this.props
    const numeral = isDefinition
      ? element('span', 'md-footnote-label md-clickable', `${number}.`)
      : element('sup', 'md-footnote md-clickable', number)
    numeral.setAttribute('role', 'link')
    const name = isDefinition
      ? t('Back to footnote {number}', { number })
      : t('Footnote {number}', { number })
    numeral.setAttribute('aria-label', name)
    if (isTabStop) numeral.tabIndex = 0
    return numeral
  }

  override ignoreEvent(): boolean {
    return false
  }
}

/** A footnote's text is cut to this length on hover. UTF-16 units. */
const hoverLengthMax = 1_000

function textOf(state: EditorState, node: SyntaxNode): string {
  if (node.name === 'InlineFootnote') return plainTextOf(state.sliceDoc(node.from + 2, node.to - 1))
  const definition = footnotesOf(state).definitions.get(String(keyOf(state, node)))
  if (definition === undefined) return t('This footnote has no text yet.')
  const from = labelEnd(definition)
  const text = state.sliceDoc(from, Math.min(definition.to, from + hoverLengthMax))
  return plainTextOf(text.replace(/^[ \t]+/gm, ''))
}

export const footnoteHover = hoverTooltip(
  ({ state }, at, side) => {
    const inner = syntaxTree(state).resolveInner(at, side)
    const node = closestNode(inner, 'FootnoteReference', 'InlineFootnote')
    if (node === null) return null
    const dom = element('div', 'md-footnote-hover', textOf(state, node).trim())
    dom.setAttribute('role', 'tooltip')
    return { pos: node.from, end: node.to, above: true, create: () => ({ dom }) }
  },
  { hoverTime: 200, hideOnChange: true },
)

function numberIn({ tree, read }: Rendering, node: SyntaxNode): number | undefined {
  return footnotesIn(tree, read).uses.get(footnoteKey(node, read))?.number
}

/** Without the footnotes that only hidden comments cite. */
function shownTexts({ tree, read }: Rendering): readonly SyntaxNode[] {
  const { texts } = footnotesIn(tree, read)
  if (texts.length === 0) return texts
  const text = read(0, tree.length)
  const comments = commentsIn(text, tree).filter(({ isLong }) => !isLong)
  const hidden = footnotesOfComments(text, tree, comments)
  return texts.filter(({ from }) => !isCovered(hidden, from))
}

/** The texts of the footnotes by number, then those that nothing refers to, under their labels. */
export function footnoteList(rendering: Rendering): readonly HTMLElement[] {
  const texts = shownTexts(rendering)
  const numbered = texts.map((node) => ({ node, number: numberIn(rendering, node) }))
  numbered.sort(
    (a, b) => (a.number ?? Number.MAX_SAFE_INTEGER) - (b.number ?? Number.MAX_SAFE_INTEGER),
  )
  const items = numbered.map(({ node, number }, index) => {
    const isInline = node.name === 'InlineFootnote'
    const item = element(
      'li',
      '',
      isInline ? renderInlines(rendering, node) : renderBlocks(rendering, node),
    )
    item.setAttribute('data-label', String(number ?? footnoteLabel(node, rendering.read)))
    const isFirst = number !== undefined && number !== numbered[index - 1]?.number
    if (isFirst && rendering.ports.isDocument === true) item.id = `footnote-${number}`
    if (!isFirst && number !== undefined) item.className = 'is-repeated'
    return item
  })
  return items.length === 0 ? [] : [element('ol', 'rendered-footnotes', items)]
}
