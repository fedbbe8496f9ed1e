import type { EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { unescapeMarkdown } from '../../../src-shared/markdown/destination.ts'
import { linkAt, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { renderInlines } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import { labelOf, pageLabel } from '../../markdown/link-label.ts'
import { embedOf, renderEmbed, renderLink } from '../../markdown/links.ts'
import { type Rendering, sourceOf } from '../../markdown/rendering.ts'
import { isVideoAddress } from '../../markdown/videos.ts'
import { fileOf, followToFile, hasFileEnding } from '../media/embedded-files.ts'
import type { Construct, InlineDraw } from './construct.ts'
import { addressItems, noteLinkItems } from './link-items.ts'
import { linkPorts } from './link-ports.ts'
import { asNoteLink, linkOf } from './link-targets.ts'
import { drawAttachment, drawMedia } from './media.ts'
import { TextWidget } from './widgets.ts'

/** Wiki links, Markdown links, and embeds of notes and files. */
export const links: Construct = {
  nodes: ['WikiLink', 'WikiEmbed', 'Link', 'Image'],
  inline: (node, draw) => {
    const link = linkOf(draw.state, node)
    if (link === null && draw.mode === 'reading' && isEmptyLink(node)) {
      draw.hideAround(node, markdownLabel(node))
    }
    if (link === null) return true
    if (link.isEmbed && isVideoAddress(link.path)) return drawVideo(node, link, draw)
    if (link.isEmbed && (drawMedia(link, draw) || drawNoteEmbed(link, draw))) return false
    const isFile = drawAttachment(link, draw)
    if (link.isLoose && !isFile) return true
    drawLabel(node, link, isFile, draw)
    return true
  },
  follow: (node, view, event) => {
    const link = linkOf(view.state, node)
    if (link === null) return false
    if (!link.isLoose || fileOf(view.state, link)) followLink(view, link, event)
    return true
  },
  linkItems: (node, view) => {
    const link = linkOf(view.state, node)
    if (link === null) return null
    return link.isExternal
      ? addressItems(link.path, view.state.facet(linkPorts).openAddress)
      : noteLinkItems(view.state.sliceDoc(link.from, link.to), (click) =>
          followLink(view, link, click),
        )
  },
  html: (rendering, node) => {
    const found = linkAt(node, rendering.read, rendering.definitions)
    if (found === null || (found.isLoose && !found.isEmbed)) return renderBrackets(rendering, node)
    if (found.isEmbed) return renderEmbed(rendering, embedOf(found))
    const [open, close] = node.getChildren('LinkMark')
    const hasWords = open !== undefined && close !== undefined && close.from > open.to
    const label = hasWords ? renderInlines(rendering, node, open.to, close.from) : labelOf(found)
    return renderLink(rendering, found, [label])
  },
}

/** Opens an address, an attachment or a note. Only a missing note is created. */
export function followLink(
  view: EditorView,
  link: MarkdownLink,
  event: MouseEvent | KeyboardEvent,
): void {
  const ports = view.state.facet(linkPorts)
  if (link.isExternal) ports.openAddress(link.path)
  else if (namesNoteLikeFile(view.state, link)) ports.openNote(asNoteLink(link), view, event)
  else followToFile(view.state, link, event, () => ports.openNote(asNoteLink(link), view, event))
}

/** A note's title may end like a file's name. An attachment of that name goes first. */
function namesNoteLikeFile(state: EditorState, link: MarkdownLink): boolean {
  if (link.kind !== 'wiki' || link.isEmbed || !hasFileEnding(link.path)) return false
  return fileOf(state, link) === null && !state.facet(linkPorts).isMissing(asNoteLink(link), state)
}

function isNoteLink(link: MarkdownLink): boolean {
  return !link.isExternal && !link.isLoose && !hasFileEnding(link.path)
}

export function isMissing(state: EditorState, link: MarkdownLink): boolean {
  if (link.isExternal || fileOf(state, link) !== null) return false
  if (namesNoteLikeFile(state, link)) return false
  return hasFileEnding(link.path) || state.facet(linkPorts).isMissing(asNoteLink(link), state)
}

function drawNoteEmbed(link: MarkdownLink, draw: InlineDraw): boolean {
  if (!isNoteLink(link) || draw.mode === 'source') return false
  const widget = draw.state.facet(linkPorts).embed(asNoteLink(link), draw.state, link.label ?? '')
  if (widget === null) return false
  if (draw.isRevealed(link.from, link.to)) {
    draw.mark(link.from, link.to, 'md-link is-source')
    draw.widget(link.to, widget)
  } else draw.replace(link.from, link.to, widget)
  return true
}

/** A link that shows the address, behind its words. */
function drawVideo(node: SyntaxNode, link: MarkdownLink, draw: InlineDraw): false {
  const classes = 'md-link is-external'
  if (draw.isRevealed(link.from, link.to)) draw.mark(link.from, link.to, `${classes} is-source`)
  else {
    const address = node.getChild('URL')
    const words = markdownLabel(node)
    draw.clickable(link.from, link.to, classes, link.path)
    if (address !== null && words.from < words.to) {
      draw.hideAround(link, { from: words.from, to: address.to })
      draw.replace(words.to, address.from, colon)
    } else draw.hideAround(link, address ?? words)
  }
  return false
}

const colon = new TextWidget({ text: ': ', className: '' })
const separator = new TextWidget({ text: ' › ', className: 'md-separator' })

function drawLabel(node: SyntaxNode, link: MarkdownLink, isFile: boolean, draw: InlineDraw): void {
  const missing = !isFile && isMissing(draw.state, link) ? ' is-missing' : ''
  const classes = `md-link${link.isExternal ? ' is-external' : ''}${missing}`
  const isWiki = link.kind === 'wiki'
  const label = isWiki ? wikiLabel(node) : markdownLabel(node)
  if (label.from >= label.to || draw.isRevealed(link.from, link.to)) {
    return draw.mark(link.from, link.to, `${classes} is-source`)
  }
  // A label may name another address than the one that it opens.
  draw.clickable(link.from, link.to, classes, link.isExternal ? link.path : undefined)
  const isLocal = isWiki && !label.isAlias && draw.text(label.from, label.from + 1) === '#'
  draw.hideAround(link, isLocal ? { from: label.from + 1, to: label.to } : label)
  if (!isWiki || label.isAlias) return
  const page = pageLabel(link)
  for (const { index } of draw.text(label.from, label.to).matchAll(/#/g)) {
    const at = label.from + index
    if (page !== undefined) {
      draw.replace(at, at + 1, separator)
      return draw.replace(at + 1, label.to, new TextWidget({ text: page, className: '' }))
    }
    if (index > 0) draw.replace(at, at + 1, separator)
  }
}

interface Label extends Span {
  readonly isAlias: boolean
}

function wikiLabel(node: SyntaxNode): Label {
  const alias = node.getChild('WikiLabel')
  if (alias !== null) return { from: alias.from, to: alias.to, isAlias: true }
  const [open, next] = node.getChildren('WikiMark')
  return { from: open?.to ?? 0, to: next?.from ?? 0, isAlias: false }
}

function markdownLabel(node: SyntaxNode): Label {
  const [open, close] = node.getChildren('LinkMark')
  return { from: open?.to ?? 0, to: close?.from ?? 0, isAlias: true }
}

/** Brackets that link to nothing are text. */
function renderBrackets(rendering: Rendering, node: SyntaxNode): Node | string {
  const [open, close] = node.getChildren('LinkMark')
  if (open === undefined || close === undefined) return sourceOf(rendering, node)
  const content = renderInlines(rendering, node, open.to, close.from)
  if (isEmptyLink(node)) return element('a', '', content)
  return element(
    'span',
    '',
    sourceOf(rendering, open),
    content,
    unescapeMarkdown(rendering.read(close.from, node.to)),
  )
}

/** `[words]()` leads nowhere, and shows its words. */
function isEmptyLink(node: SyntaxNode): boolean {
  const parenthesis = node.getChildren('LinkMark')[2]
  return parenthesis !== undefined && parenthesis.nextSibling?.name !== 'URL'
}
