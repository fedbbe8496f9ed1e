/** Tells Dataview's inline queries, such as `= this.rating`, from code. */
import type { SyntaxNode } from '@lezer/common'
import type { Read } from './span.ts'

/** What a spreadsheet's formula and an operator lack: `this`, a link, or a literal date, duration or address. */
const querySign = /\bthis[.[,)]|\[\[[^[\]]*\]\]|\b(?:date|dur|e?link)\((?:"|\d+[- a-z]|[a-z-]+\))/

/** False only if the text has none. Much faster than a parse. */
export function mayHaveInlineQuery(text: string): boolean {
  return text.matchAll(/`=(?![=>~])([^\n]*)/g).some(([, rest = '']) => querySign.test(rest))
}

/** The expression. Null: the node is ordinary code. Two backticks, or a space before the `=`, keep a query as code. */
export function inlineQueryOf(node: SyntaxNode, read: Read): string | null {
  if (read(node.from, node.from + 2) !== '`=') return null
  const code = read(node.from + 2, node.to - 1)
  if (/^[=>~]|\n/.test(code) || !querySign.test(code)) return null
  return node.matchContext(['TableCell']) ? code.replaceAll('\\|', '|') : code
}
