/** Dataview's inline queries, such as `= this.rating`. `features/views` draws their values; without it they are code. */
import type { SyntaxNode } from '@lezer/common'
import type { Read } from '../../../src-shared/markdown/span.ts'
import type { Construct } from './construct.ts'

/** What a spreadsheet's formula and an operator lack: `this`, a link, or a literal date, duration or address. */
const querySign = /\bthis[.[,)]|\[\[[^[\]]*\]\]|\b(?:date|dur|e?link)\((?:"|\d+[- a-z]|[a-z-]+\))/

/** The expression. Null: the node is ordinary code. Two backticks, or a space before the `=`, keep a query as code. */
export function inlineQueryOf(node: SyntaxNode, read: Read): string | null {
  if (read(node.from, node.from + 2) !== '`=') return null
  const code = read(node.from + 2, node.to - 1)
  if (/^[=>~]|\n/.test(code) || !querySign.test(code)) return null
  return node.matchContext(['TableCell']) ? code.replaceAll('\\|', '|') : code
}

export const inlineQueries: Construct = {
  nodes: ['InlineCode'],
  html: ({ ports, read }, node) => {
    const source = inlineQueryOf(node, read)
    return source === null ? undefined : ports.view?.(source, 'inline')
  },
}
