import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { EditorView, hoverTooltip } from '@codemirror/view'
import type { SyntaxNode, Tree } from '@lezer/common'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { plainTextOf } from '../../../../src-shared/markdown/plain-text.ts'
import { closestNode } from '../syntax-nodes.ts'
import type { Construct } from './construct.ts'
import { element, PropsWidget } from './widgets.ts'

/** In a longer note a footnote shows its label: numbering reads the whole tree at every key. UTF-16 units. */
export const numberedLengthMax = 131_072

interface Footnotes {
  /** In the order of first use. The key is the label, or the position of an inline footnote. */
  readonly uses: Map<string | number, { readonly number: number; readonly at: number }>
  readonly definitions: Map<string, SyntaxNode>
}

const known = new WeakMap<Tree, Footnotes>()

function labelOf(state: EditorState, node: SyntaxNode): string {
  const label = node.getChild('FootnoteLabel')
  return label === null ? '' : state.sliceDoc(label.from, label.to)
}

function keyOf(state: EditorState, node: SyntaxNode): string | number {
  return node.name === 'InlineFootnote' ? node.from : labelOf(state, node).toLowerCase()
}

function footnotesOf(state: EditorState): Footnotes {
  const tree = syntaxTree(state)
  const found: Footnotes = known.get(tree) ?? { uses: new Map(), definitions: new Map() }
  if (known.has(tree)) return found
  known.set(tree, found)
  const { uses, definitions } = found
  tree.iterate({
    enter: (cursor) => {
      if (!footnotes.nodes.includes(cursor.name)) return !cursor.name.endsWith('Code')
      const key = keyOf(state, cursor.node)
      if (cursor.name === 'FootnoteDefinition') {
        if (!definitions.has(String(key))) definitions.set(String(key), cursor.node)
      } else if (!uses.has(key)) uses.set(key, { number: uses.size + 1, at: cursor.to })
      return true
    },
  })
  return found
}

export function numberOf(state: EditorState, node: SyntaxNode): string {
  const isCounted = state.doc.length <= numberedLengthMax
  const use = isCounted ? footnotesOf(state).uses.get(keyOf(state, node)) : undefined
  return use === undefined ? labelOf(state, node) || '*' : String(use.number)
}

/** The end of `[^1]:`. */
function labelEnd(definition: SyntaxNode): number {
  return definition.getChildren('FootnoteMark')[1]?.to ?? definition.from
}

export const footnotes: Construct = {
  nodes: ['FootnoteReference', 'InlineFootnote', 'FootnoteDefinition'],
  inline: (node, draw) => {
    const isDefinition = node.name === 'FootnoteDefinition'
    const to = isDefinition ? labelEnd(node) : node.to
    if (isDefinition) draw.lines(node.from, node.to, 'md-footnote-text')
    if (draw.isRevealed(node.from, to) || draw.state.doc.lineAt(node.from).to < to) return true
    const [number, isTabStop] = [numberOf(draw.state, node), draw.mode === 'reading']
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
    view.focus()
    view.dispatch({
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { y: 'nearest', yMargin: 120 }),
      userEvent: 'select',
    })
    return true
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
