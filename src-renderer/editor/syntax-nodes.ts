import type { SyntaxNode } from '@lezer/common'

/** The node itself or its nearest ancestor with one of these names. */
export function closestNode(start: SyntaxNode, ...names: readonly string[]): SyntaxNode | null {
  let node: SyntaxNode | null = start
  while (node !== null && !names.includes(node.name)) node = node.parent
  return node
}
