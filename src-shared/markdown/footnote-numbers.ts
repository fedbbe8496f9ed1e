/** The one numbering of footnotes, for the editor and for HTML. */
import type { SyntaxNode, Tree } from '@lezer/common'
import type { Read } from './span.ts'

export interface Footnotes {
  /** By key, in the order of first use. A reference without a definition, or in a comment, is no use. */
  readonly uses: ReadonlyMap<string | number, { readonly number: number; readonly at: number }>
  /** The first definition of each label. */
  readonly definitions: ReadonlyMap<string, SyntaxNode>
  /** Every definition and inline footnote. */
  readonly texts: readonly SyntaxNode[]
}

export const footnoteNodes = ['FootnoteReference', 'InlineFootnote', 'FootnoteDefinition']

export function footnoteLabel(node: SyntaxNode, read: Read): string {
  const label = node.getChild('FootnoteLabel')
  return label === null ? '' : read(label.from, label.to)
}

/** The label in lower case, or the position of an inline footnote. */
export function footnoteKey(node: SyntaxNode, read: Read): string | number {
  return node.name === 'InlineFootnote' ? node.from : footnoteLabel(node, read).toLowerCase()
}

const known = new WeakMap<Tree, Footnotes>()

export function footnotesIn(tree: Tree, read: Read): Footnotes {
  const footnotes = known.get(tree) ?? numberFootnotes(tree, read)
  known.set(tree, footnotes)
  return footnotes
}

function numberFootnotes(tree: Tree, read: Read): Footnotes {
  const nodes: SyntaxNode[] = []
  tree.iterate({
    enter: (cursor) => {
      if (footnoteNodes.includes(cursor.name)) nodes.push(cursor.node)
      return !cursor.name.endsWith('Code') && !cursor.name.startsWith('PercentComment')
    },
  })
  const definitions = new Map<string, SyntaxNode>()
  for (const node of nodes.toReversed()) {
    if (node.name === 'FootnoteDefinition') definitions.set(String(footnoteKey(node, read)), node)
  }
  const uses = new Map<string | number, { number: number; at: number }>()
  for (const node of nodes) {
    const key = footnoteKey(node, read)
    if (node.name === 'FootnoteDefinition' || uses.has(key)) continue
    if (typeof key === 'number' || definitions.has(key))
      uses.set(key, { number: uses.size + 1, at: node.to })
  }
  return { uses, definitions, texts: nodes.filter(({ name }) => name !== 'FootnoteReference') }
}
