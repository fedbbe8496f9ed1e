import type { SyntaxNode } from '@lezer/common'

/** The node itself or its nearest ancestor with one of these names. */
export function closestNode(start: SyntaxNode, ...names: readonly string[]): SyntaxNode | null {
  let node: SyntaxNode | null = start
  while (node !== null && !names.includes(node.name)) node = node.parent
  return node
}

/** Whether the name of the node, or of one around it, matches. */
export function isInside(start: SyntaxNode, names: RegExp): boolean {
  let node: SyntaxNode | null = start
  while (node !== null && !names.test(node.name)) node = node.parent
  return node !== null
}

/** Code or a callout whose closing fence is missing. A callout's opening fence is part of its header. */
export function isUnclosedFence(node: SyntaxNode): boolean {
  if (node.name === 'CalloutFence') return node.getChild('CodeMark') === null
  return node.name === 'FencedCode' && node.getChildren('CodeMark').length < 2
}
