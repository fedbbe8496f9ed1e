import type { SyntaxNode, SyntaxNodeRef, Tree } from '@lezer/common'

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

/** The nodes that `isWanted`, in the order of the text, without those inside a node that `isEntered` refuses. Each is valid until the next. */
export function* eachNode(
  tree: Tree,
  isWanted: (node: SyntaxNodeRef) => boolean,
  isEntered: (node: SyntaxNodeRef) => boolean = () => true,
): Generator<SyntaxNodeRef> {
  const cursor = tree.cursor()
  do if (isWanted(cursor)) yield cursor
  while (cursor.next(isEntered(cursor)))
}
