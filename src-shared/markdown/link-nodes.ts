/** Reads links from the nodes of a tree: the editor's, or one of `parseMarkdown`. */
import type { SyntaxNode, Tree } from '@lezer/common'
import { createLink, type MarkdownLink, type Slice, trimSlice } from './link.ts'
import type { Read } from './span.ts'
import { labelKey } from './syntax/whole-text.ts'

/** The destinations of a text's reference definitions, by normalized label. */
export type Definitions = Pick<ReadonlyMap<string, Slice>, 'get'>

function readDefinitions(tree: Tree, read: Read): Definitions {
  const definitions = new Map<string, Slice>()
  tree.iterate({
    enter: (node) => {
      if (node.name !== 'LinkReference') return node.type.is('BlockContext')
      const label = node.node.getChild('LinkLabel')
      const url = node.node.getChild('URL')
      if (label === null || url === null) return false
      const key = labelKey(read(label.from + 1, label.to - 1))
      if (!definitions.has(key)) definitions.set(key, slice(read, url.from, url.to))
      return false
    },
  })
  return definitions
}

/** Walks the tree only when a label is looked up. */
export function lazyDefinitions(tree: Tree, read: Read): Definitions {
  let definitions: Definitions | undefined
  return {
    get: (key) => {
      definitions ??= readDefinitions(tree, read)
      return definitions.get(key)
    },
  }
}

function slice(read: Read, from: number, to: number): Slice {
  return { text: read(from, to), from }
}

/**
 * The link of a `WikiLink`, `WikiEmbed`, `Link` or `Image` node. Null for other nodes and for brackets that are only text. A loose
 * link ends behind its node, so `read` must accept a `to` beyond the end of the text.
 */
export function linkAt(
  node: SyntaxNode,
  read: Read,
  definitions?: Definitions,
): MarkdownLink | null {
  if (node.name === 'WikiLink' || node.name === 'WikiEmbed') return wikiLinkAt(node, read)
  if (node.name !== 'Link' && node.name !== 'Image') return null
  const { from, to } = node
  const [opening, closing, parenthesis] = node.getChildren('LinkMark')
  if (opening === undefined || closing === undefined) return null
  const label = slice(read, opening.to, closing.from)
  const common = { from, to, label, isEmbed: node.name === 'Image', isLoose: false }
  if (parenthesis !== undefined) {
    const url = parenthesis.nextSibling
    if (url?.name !== 'URL') return null
    return createLink({ ...common, kind: 'markdown', destination: slice(read, url.from, url.to) })
  }
  const reference = read(closing.to, to).slice(1, -1) || label.text
  const destination = definitions?.get(labelKey(reference))
  if (destination !== undefined) return createLink({ ...common, kind: 'reference', destination })
  const loose = closing.to === to ? looseDestination(read, to) : null
  return loose === null
    ? null
    : createLink({ ...common, ...loose, kind: 'markdown', isLoose: true })
}

function wikiLinkAt(node: SyntaxNode, read: Read): MarkdownLink | null {
  const [opening, next, closing] = node.getChildren('WikiMark')
  if (opening === undefined || next === undefined) return null
  return createLink({
    from: node.from,
    to: node.to,
    kind: 'wiki',
    isEmbed: node.name === 'WikiEmbed',
    isLoose: false,
    destination: slice(read, opening.to, next.from),
    label: closing === undefined ? null : trimSlice(slice(read, next.to, closing.from)),
  })
}

/** In UTF-16 units. */
const looseLengthMax = 1_200
const parenthesized = /^\(((?:[^()\r\n]|\([^()\r\n]*\))+)\)/
/** A title, or a size as some editors write it. */
const afterPath = /[ \t](?:"[^"]*"|'[^']*'|=\d*x\d*)[ \t]*$/

/** `(two words.png)` is no destination in CommonMark, but other editors write it. */
function looseDestination(read: Read, from: number): { to: number; destination: Slice } | null {
  if (read(from, from + 1) !== '(') return null
  const inner = parenthesized.exec(read(from, from + looseLengthMax))?.[1]
  if (inner === undefined) return null
  const destination = trimSlice({ text: inner.replace(afterPath, ''), from: from + 1 })
  return { to: from + inner.length + 2, destination }
}

const definitionRest = /^(:[ \t]*)(<[^<>\r\n]+>|[^\s<]\S*)(?:[ \t]+["'(].*)?[ \t]*(?:[\r\n]|$)/

/** A definition as a loose link. One that follows a paragraph without an empty line counts too, as it does in other editors. */
export function definitionAt(node: SyntaxNode, read: Read): MarkdownLink | null {
  const common = {
    from: node.from,
    kind: 'reference',
    isEmbed: false,
    isLoose: true,
    label: null,
  } as const
  if (node.name === 'LinkReference') {
    const url = node.getChild('URL')
    return url && createLink({ ...common, to: node.to, destination: slice(read, url.from, url.to) })
  }
  if (node.from === 0 || !/[\r\n]/.test(read(node.from - 1, node.from))) return null
  const [, colon = '', text] = definitionRest.exec(read(node.to, node.to + looseLengthMax)) ?? []
  if (text === undefined) return null
  const from = node.to + colon.length
  return createLink({ ...common, to: from + text.length, destination: { text, from } })
}
