import type { SyntaxNode } from '@lezer/common'
import { decodeEntities } from '../../../src-shared/markdown/entities.ts'
import { linkAt } from '../../../src-shared/markdown/links.ts'
import { completeAddress } from '../editor/preview/addresses.ts'
import { colorOf } from '../editor/preview/highlights.ts'
import { texOf } from '../editor/preview/maths.ts'
import { renderMaths } from '../editor/preview/render-maths.ts'
import { element } from '../editor/preview/widgets.ts'
import { inlineTag } from './html.ts'
import { labelOf } from './link-label.ts'
import { embedOf, renderAddress, renderEmbed, renderLink } from './links.ts'
import { childrenOf, type Rendering, sourceOf } from './rendering.ts'

type Inline = (rendering: Rendering, node: SyntaxNode) => Node | string

/** The inline content of a node, or of its part between two positions. Line breaks are kept, as in the editor. */
export function renderInlines(
  rendering: Rendering,
  parent: SyntaxNode,
  from = parent.from,
  to = parent.to,
): DocumentFragment {
  const fragment = document.createDocumentFragment()
  /** The HTML tags that are open, innermost last. */
  const open: { name: string; node: HTMLElement }[] = []
  const append = (part: Node | string): void => (open.at(-1)?.node ?? fragment).append(part)
  let at = from
  const appendText = (end: number): void => {
    const lines = rendering.read(at, end).split(/\r\n?|\n/)
    for (const [index, line] of lines.entries()) {
      if (index > 0) append(element('br'))
      if (line !== '') append(index > 0 ? line.trimStart() : line)
    }
  }
  for (const node of childrenOf(parent)) {
    if (node.from < at || node.to > to) continue
    appendText(node.from)
    const loose = node.name === 'Image' ? linkAt(node, rendering.read, rendering.definitions) : null
    at = loose?.to ?? node.to
    const tag = node.name === 'HTMLTag' ? inlineTag(rendering, sourceOf(rendering, node)) : null
    if (tag === null) append(renderInline(rendering, node))
    else if (tag.kind !== 'close') append(tag.node)
    if (tag?.kind === 'open') open.push(tag)
    const closed = tag?.kind === 'close' ? open.findLastIndex(({ name }) => name === tag.name) : -1
    if (closed >= 0) open.length = closed
  }
  appendText(to)
  return fragment
}

function renderInline(rendering: Rendering, node: SyntaxNode): Node | string {
  const render = inlines[node.name]
  if (render !== undefined) return render(rendering, node)
  return /Mark(?:er)?$/.test(node.name) ? '' : sourceOf(rendering, node)
}

function wrapped(name: 'em' | 'strong' | 'del'): Inline {
  return (rendering, node) => element(name, '', renderInlines(rendering, node))
}

function between(rendering: Rendering, node: SyntaxNode): string {
  return rendering.read(node.firstChild?.to ?? node.from, node.lastChild?.from ?? node.to)
}

const inlineCode: Inline = (rendering, node) => {
  const code = between(rendering, node).replace(/\r?\n[ \t>]*/g, ' ')
  const bare = /^ .*\S.* $/.test(code) ? code.slice(1, -1) : code
  return element('code', '', node.matchContext(['TableCell']) ? bare.replaceAll('\\|', '|') : bare)
}

const highlight: Inline = (rendering, node) => {
  const color = colorOf(between(rendering, node))
  const from = (node.firstChild?.to ?? node.from) + (color?.emoji.length ?? 0)
  return element('mark', color && `is-${color.name}`, renderInlines(rendering, node, from))
}

const link: Inline = (rendering, node) => {
  const found = linkAt(node, rendering.read, rendering.definitions)
  if (found === null || (found.isLoose && !found.isEmbed)) return unlinked(rendering, node)
  if (found.isEmbed) return renderEmbed(rendering, embedOf(found))
  const [open, close] = node.getChildren('LinkMark')
  const hasWords = open !== undefined && close !== undefined && close.from > open.to
  const label = hasWords ? renderInlines(rendering, node, open.to, close.from) : labelOf(found)
  return renderLink(rendering, found, [label])
}

/** Brackets that link to nothing are text. */
function unlinked(rendering: Rendering, node: SyntaxNode): Node | string {
  const [open, close] = node.getChildren('LinkMark')
  if (open === undefined || close === undefined) return sourceOf(rendering, node)
  const content = renderInlines(rendering, node, open.to, close.from)
  return element(
    'span',
    '',
    sourceOf(rendering, open),
    content,
    rendering.read(close.from, node.to),
  )
}

const bareAddress: Inline = (rendering, node) => {
  const text = sourceOf(rendering, node.getChild('URL') ?? node)
  if (node.matchContext(['Link'])) return text
  return renderAddress(rendering, completeAddress(text) ?? text, [text])
}

const hashtag: Inline = (rendering, node) => {
  const text = sourceOf(rendering, node)
  const pill = element('span', 'rendered-tag', text)
  rendering.ports.tag?.(pill, text.slice(1))
  return pill
}

export function renderFormula(rendering: Rendering, node: SyntaxNode): HTMLElement {
  const isDisplay = node.name !== 'InlineMath'
  const tex = texOf(node, rendering.read)
  const source = isDisplay ? `$$${tex}$$` : `$${tex}$`
  const formula = element('span', isDisplay ? 'rendered-formula' : '', source)
  if (rendering.ports.isImmediate !== true)
    rendering.pending.push(renderMaths(formula, tex, isDisplay))
  return formula
}

const footnote: Inline = (rendering, node) => {
  const { footnotes, footnoteDefinitions, ports } = rendering
  const label = sourceOf(rendering, node.getChild('FootnoteLabel')).toLowerCase()
  const text = node.name === 'InlineFootnote' ? node : footnoteDefinitions.get(label)
  if (text === undefined) return sourceOf(rendering, node)
  const number = footnotes.indexOf(text) + 1 || footnotes.push(text)
  const anchor = element('a', '', String(number))
  if (ports.isDocument === true) anchor.href = `#footnote-${number}`
  return element('sup', 'rendered-footnote', anchor)
}

const nothing: Inline = () => ''

const inlines: Readonly<Record<string, Inline>> = {
  Emphasis: wrapped('em'),
  StrongEmphasis: wrapped('strong'),
  Strikethrough: wrapped('del'),
  Highlight: highlight,
  InlineCode: inlineCode,
  Escape: (rendering, node) => sourceOf(rendering, node).slice(1),
  Entity: (rendering, node) => decodeEntities(sourceOf(rendering, node)),
  HardBreak: () => element('br'),
  Link: link,
  Image: link,
  WikiLink: link,
  WikiEmbed: link,
  URL: bareAddress,
  Autolink: bareAddress,
  Hashtag: hashtag,
  InlineMath: renderFormula,
  DisplayMath: renderFormula,
  FootnoteReference: footnote,
  InlineFootnote: footnote,
  BlockId: nothing,
  Comment: nothing,
  PercentComment: nothing,
}
