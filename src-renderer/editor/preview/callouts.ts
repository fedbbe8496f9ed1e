import { syntaxTree } from '@codemirror/language'
import { type EditorState, MapMode, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { renderBlocks, renderInlines } from '../../markdown/content.ts'
import { type Rendering, sourceOf } from '../../markdown/rendering.ts'
import { reachesInto } from '../hidden/hidden-text.ts'
import { isAllSelected } from '../hidden/selecting.ts'
import { type CalloutKind, calloutIcon, calloutStyle } from './callout-types.ts'
import type { BlockDraw, Construct, InlineDraw } from './construct.ts'
import { ems } from './line-layout.ts'
import { redraw, revealingRanges } from './revealing.ts'
import { element, iconButton, PropsWidget, setLabel } from './widgets.ts'

/** In ems. */
const paddingWidth = 1.1

const setFolded = StateEffect.define<{ readonly at: number; readonly isFolded: boolean }>()

/** What the reader has folded or unfolded, by the start of the header. The text only says how a callout begins. */
export const calloutFolds = StateField.define<ReadonlyMap<number, boolean>>({
  create: () => new Map(),
  update: (before, { changes, effects }) => {
    const chosen = effects.filter((effect) => effect.is(setFolded))
    if (before.size === 0 && chosen.length === 0) return before
    const after = new Map<number, boolean>()
    for (const [at, isFolded] of before) {
      const moved = changes.mapPos(at, 1, MapMode.TrackAfter)
      if (moved !== null) after.set(moved, isFolded)
    }
    for (const { value } of chosen) after.set(value.at, value.isFolded)
    return after
  },
})

function headerOf(quote: SyntaxNode): SyntaxNode | null {
  if (quote.name === 'CalloutFence') return quote.firstChild
  const header = quote.name === 'Blockquote' ? quote.firstChild?.nextSibling : null
  return header?.name === 'CalloutHeader' ? header : null
}

function startsFolded(state: EditorState, header: SyntaxNode): boolean {
  const sign = header.getChild('CalloutFold')
  if (sign === null) return false
  return state.field(calloutFolds).get(header.from) ?? isClosed(state.sliceDoc(sign.from, sign.to))
}

/** A quote says `+` or `-`, a fence `open` or `closed`. */
function isClosed(sign: string): boolean {
  return sign !== '+' && sign !== 'open'
}

const folded = Decoration.replace({ isFold: true })
const hidden = Decoration.replace({})

export const callouts: Construct = {
  nodes: ['Blockquote', 'CalloutFence', 'CalloutHeader'],
  block: (quote, draw) => {
    const header = headerOf(quote)
    if (header !== null && quote.name === 'CalloutFence') hideOptions(header, draw)
    if (header === null || header.to >= quote.to || !startsFolded(draw.state, header)) return true
    const body = { from: header.to, to: quote.to }
    const isReached = revealingRanges(draw.state).some((range) => reachesInto(range, body))
    if (isReached && !isAllSelected(draw.state)) return true
    draw.add(folded, header.to, quote.to)
    return false
  },
  inline: (quote, draw) => {
    const header = headerOf(quote)
    const type = header?.getChild('CalloutType')
    if (header === null || !type) return
    const style = calloutStyle(draw.text(type.from, type.to))
    drawBox(quote, style.kind, draw)
    drawHeader(quote, header, style, draw)
    const closing = quote.getChild('CodeMark')
    if (closing === null) return
    draw.lines(closing.from, closing.to, 'md-callout-fence')
    if (!draw.isRevealed(closing.from, closing.to)) draw.hide(closing.from, closing.to)
  },
  html: (rendering, node) => (node.name === 'CalloutHeader' ? null : calloutHtml(rendering, node)),
}

/** A fence's header has a line for each option. They become one line, with the title. */
function hideOptions(header: SyntaxNode, draw: BlockDraw): void {
  const line = draw.state.doc.lineAt(header.from)
  const type = header.getChild('CalloutType')
  if (type === null || draw.isRevealed(line.from, header.to)) return
  const style = calloutStyle(draw.text(type.from, type.to))
  const title = header.getChild('CalloutTitle')
  const widget = new Label({ kind: style.kind, title: title === null ? style.title : '' })
  draw.add(Decoration.replace({ widget }), header.from, title?.from ?? header.to)
  if (title !== null && title.to < header.to) draw.add(hidden, title.to, header.to)
}

/** The style sheet has a box for a callout and one for a callout within it. Deeper ones are only tinted. */
const boxes = ['callout', 'inner']

function drawBox(quote: SyntaxNode, kind: CalloutKind, draw: InlineDraw): void {
  const color = `var(--callout-${kind})`
  draw.eachLine(quote.from, quote.to, (layout, line) => {
    const { classes, styles, stripes, indent } = layout
    const isFirst = line.from <= quote.from
    if (isFirst) classes.add('md-callout-head')
    const box = boxes.find((name) => !classes.has(`md-${name}`))
    if (box === undefined) {
      stripes.push({ color: `color-mix(in srgb, ${color} 9%, transparent)`, from: indent })
    } else {
      classes.add(`md-${box}`)
      styles.push(`--${box}-box: ${color}`, `--${box}-start: ${ems(indent)}`)
      if (isFirst) classes.add(`md-${box}-first`)
      if (draw.drawnLineEnd(line.from) >= quote.to) classes.add(`md-${box}-last`)
    }
    styles.push(`--callout: ${color}`)
    layout.indent += paddingWidth
  })
}

function drawHeader(
  quote: SyntaxNode,
  header: SyntaxNode,
  style: ReturnType<typeof calloutStyle>,
  draw: InlineDraw,
): void {
  const title = header.getChild('CalloutTitle')
  if (title !== null) draw.mark(title.from, title.to, 'md-callout-title')
  const line = draw.state.doc.lineAt(header.from)
  if (quote.name === 'Blockquote' && !draw.isRevealed(line.from, line.to)) {
    const label = new Label({ kind: style.kind, title: title === null ? style.title : '' })
    draw.replace(header.from, title?.from ?? header.to, label)
  }
  if (header.getChild('CalloutFold') === null || header.to >= quote.to) return
  const arrow = new Arrow({ isFolded: draw.drawnLineEnd(header.from) >= quote.to })
  // The style sheet puts it at the end of the line; there, a widget would border on the folded text.
  if (draw.mode !== 'source') draw.add(Decoration.widget({ widget: arrow, side: -1 }), line.from)
}

class Label extends PropsWidget<{ kind: CalloutKind; title: string }> {
  override toDOM(): HTMLElement {
    return element('span', 'md-callout-title', calloutIcon(this.props.kind), this.props.title)
  }

  override ignoreEvent(): boolean {
    return false
  }
}

class Arrow extends PropsWidget<{ isFolded: boolean }> {
  override toDOM(view: EditorView): HTMLElement {
    const button = iconButton('chevron', 'md-callout-arrow', '')
    const box = element('span', '', button)
    button.addEventListener('click', () => {
      fold(view, view.posAtDOM(box), button.getAttribute('aria-expanded') === 'true')
    })
    this.updateDOM(box)
    return box
  }

  override updateDOM(box: HTMLElement): boolean {
    const button = box.firstChild as HTMLElement
    setLabel(button, this.props.isFolded ? t('Expand callout') : t('Collapse callout'))
    button.setAttribute('aria-expanded', String(!this.props.isFolded))
    return true
  }
}

/** `at` is in the header's line. A cursor in the body would keep it open, so it moves to the header. */
function fold(view: EditorView, at: number, isFolded: boolean): void {
  const { state } = view
  const header = closestNode(
    syntaxTree(state).resolve(state.doc.lineAt(at).to, -1),
    'CalloutHeader',
  )
  if (header === null) return
  const { from, to } = state.selection.main
  const isInside = to > header.to && from <= (header.parent?.to ?? 0)
  view.dispatch({
    effects: [setFolded.of({ at: header.from, isFolded }), redraw.of(null)],
    ...(isFolded && { selection: isInside ? { anchor: header.to } : state.selection }),
  })
}

function calloutHtml(rendering: Rendering, node: SyntaxNode): Node | undefined {
  const header = node.getChild('CalloutHeader')
  if (header === null) return undefined
  const { kind, title } = calloutStyle(sourceOf(rendering, header.getChild('CalloutType')))
  const written = header.getChild('CalloutTitle')
  const content = element(
    'strong',
    '',
    written === null ? title : renderInlines(rendering, written),
  )
  const { isDocument = false, isImmediate = false } = rendering.ports
  const head = isImmediate ? [content] : [calloutIcon(kind), content]
  const fold = isDocument || isImmediate ? '' : sourceOf(rendering, header.getChild('CalloutFold'))
  const [tag, titleTag] =
    fold === '' ? (['blockquote', 'p'] as const) : (['details', 'summary'] as const)
  const caption = element(titleTag, 'rendered-callout-title', head)
  const box = element(tag, 'rendered-callout', caption, renderBlocks(rendering, node))
  if (!isImmediate) box.style.setProperty('--callout', `var(--callout-${kind})`)
  if (fold !== '' && !isClosed(fold)) box.setAttribute('open', '')
  return box
}
