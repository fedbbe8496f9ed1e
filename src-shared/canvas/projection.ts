/** A data note as Markdown, for everything that reads words, links, tags and tasks; and the way back for edits. See README.md. */
import { pushTo } from '../basics/collections.ts'
import type { DataKind } from '../basics/data-kind.ts'
import { applyEdits, disjointEdits, type Edit } from '../markdown/edits.ts'
import { linksOf } from '../markdown/links.ts'
import { parseBlocks } from '../markdown/parse.ts'
import type { Span } from '../markdown/span.ts'
import { emptyCanvas, type Item, readCanvas, textOf } from './canvas.ts'
import { type CardKind, kindOf, markdownOf } from './cards.ts'
import {
  removalEdit,
  type StoredNode,
  storedNodesOf,
  stringEdits,
  valueEdit,
} from './stored-values.ts'

/** Where the Markdown has a card's content, or a group's background. */
export interface ProjectedCard extends Span {
  readonly kind: CardKind
  readonly node: Item
  /** In `Canvas.nodes`. */
  readonly index: number
}

export interface Projection {
  readonly markdown: string
  readonly cards: readonly ProjectedCard[]
}

/** The text itself for a Markdown note. "" for a view spec, and for a canvas that cannot be read. */
export function asMarkdown(kind: DataKind | null, text: string): string {
  if (kind === null) return text
  return kind === 'canvas' ? projectCanvas(text).markdown : ''
}

/** Turns edits of `asMarkdown(kind, text)` into edits of `text`. Those that are not within one card, or are in a web card, are dropped. */
export function sourceEdits(
  kind: DataKind | null,
  text: string,
  edits: readonly Edit[],
): readonly Edit[] {
  if (kind === null) return edits
  if (kind === 'base') return []
  const { cards } = projectCanvas(text)
  const byCard = new Map<ProjectedCard, Edit[]>()
  for (const edit of disjointEdits(edits)) {
    const card = cardAt(cards, edit)
    if (card !== undefined)
      pushTo(byCard, card, { ...edit, from: edit.from - card.from, to: edit.to - card.from })
  }
  if (byCard.size === 0) return []
  const stored = storedNodesOf(text)
  return [...byCard].flatMap(([card, own]) =>
    cardEdits(text, card, stored[card.index] as StoredNode, own),
  )
}

export function cardAt(cards: readonly ProjectedCard[], span: Span): ProjectedCard | undefined {
  return cards.find(({ from, to }) => from <= span.from && span.to <= to)
}

/** The list, the index and the badge ask for the same text in turn. */
let latest: { readonly text: string; readonly projection: Projection } | null = null

export function projectCanvas(text: string): Projection {
  if (latest?.text === text) return latest.projection
  const { nodes, edges } = readCanvas(text) ?? emptyCanvas
  const cards: ProjectedCard[] = []
  let markdown = ''
  for (const [index, node] of nodes.entries()) {
    markdown += labelOf(node)
    const content = markdownOf(node)
    if (content === '') continue
    markdown += openingOf(content)
    const from = markdown.length
    cards.push({ kind: kindOf(node), node, index, from, to: from + content.length })
    markdown += content + closingOf(content)
  }
  for (const edge of edges) markdown += labelOf(edge)
  latest = { text, projection: { markdown, cards } }
  return latest.projection
}

/** A label is shown as it is written, so it holds no links, tags or tasks. */
function labelOf(item: Item): string {
  const label = textOf(item, 'label').replace(/\s+/g, ' ').trim()
  return label === '' ? '' : `${label.replace(/[\\`*_~=$%#&<>[\]^]|^[-+]/g, '\\$&')}\n\n`
}

/** Ends a list. A `%%` or `$$` before it finds its next mark here, where that cannot close a block. */
const barrier = '<!--%%$$-->\n\n'

/** An indented card must not continue a list, and no card's front matter is the canvas's. */
function openingOf(content: string): string {
  if (/^[\r\n]*[ \t]/.test(content)) return barrier
  return content.startsWith('---') ? '\n' : ''
}

function closingOf(content: string): string {
  return `${blockEndOf(content)}\n\n${/%%|\$\$/.test(content) ? barrier : ''}`
}

/** How the HTML blocks begin and end that an empty line does not end. */
const htmlBlocks: readonly (readonly [start: RegExp, end: string])[] = [
  [/^<!--/, '-->'],
  [/^<\?/, '?>'],
  [/^<!\[/, ']]>'],
  [/^<!/, '>'],
  [/^</, '</pre>'],
]

/** The line that closes a fence or an HTML block which the card leaves open; otherwise "". */
function blockEndOf(content: string): string {
  if (!/^[ \t]*(?:```|~~~|<(?:[!?]|script|pre|style))/im.test(content)) return ''
  const probe = `\n${content}\n\nx`
  const last = probe.slice(parseBlocks(probe).topNode.lastChild?.from).trimStart()
  const end = /^(?:`+|~+)/.exec(last)?.[0] ?? htmlBlocks.find(([start]) => start.test(last))?.[1]
  return end === undefined ? '' : `\n${end}`
}

function cardEdits(
  text: string,
  { kind, node }: ProjectedCard,
  stored: StoredNode,
  edits: readonly Edit[],
): readonly Edit[] {
  if (kind === 'link') return []
  const before = markdownOf(node)
  if (kind === 'text') {
    const span = stored.get('text') as Span
    const isString = text[span.from] === '"'
    return isString
      ? stringEdits(text, span, edits)
      : [valueEdit(stored, 'text', applyEdits(before, edits))]
  }
  const was = parseEmbed(before)
  const is = parseEmbed(applyEdits(before, edits))
  if (was === null || is === null) return []
  const changes: Edit[] = []
  if (is.path !== was.path)
    changes.push(valueEdit(stored, kind === 'file' ? 'file' : 'background', is.path))
  if (is.subpath !== was.subpath && kind === 'file') {
    const span = stored.get('subpath')
    const isRemoved = is.subpath === '' && span !== undefined
    changes.push(isRemoved ? removalEdit(text, span) : valueEdit(stored, 'subpath', is.subpath))
  }
  return changes
}

function parseEmbed(embed: string): { readonly path: string; readonly subpath: string } | null {
  const [link] = linksOf(embed)
  if (link === undefined) return null
  const part = link.block === null ? link.heading : `^${link.block}`
  return { path: link.path, subpath: part === null ? '' : `#${part}` }
}
