/** Where a view's fence lies, and whether it shows as its view or as its source. */

import { syntaxTree } from '@codemirror/language'
import type { EditorState, SelectionRange, Text } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { closestNode } from '../../../../src-shared/markdown/syntax-nodes.ts'
import { endOf } from '../../../editor/changes.ts'
import { isViewFence } from '../../../editor/preview/view-fence.ts'

export interface Fence extends Span {
  readonly node: SyntaxNode
}

/** Whole lines, except for the marks of a quote or a list before the first. */
export function spanOf(doc: Text, node: SyntaxNode): Span {
  const from = node.parent?.type.isTop ? doc.lineAt(node.from).from : node.from
  return { from, to: endOf(doc.lineAt(node.to)) }
}

/** The fence whose first or last line has this position. Other lines cost no look at the tree. */
export function fenceAt(state: EditorState, at: number, tree = syntaxTree(state)): Fence | null {
  const line = state.doc.lineAt(at)
  const mark = line.text.search(/```|~~~/)
  const node = mark < 0 ? null : closestNode(tree.resolveInner(line.from + mark, 1), 'FencedCode')
  if (!node || !isViewFence(node, (from, to) => state.sliceDoc(from, to))) return null
  return { ...spanOf(state.doc, node), node }
}

export function isInside({ from, to }: Span, at: number): boolean {
  return from < at && at < to
}

/** A cursor at a fence's edge leaves it drawn. */
export function showsYaml(fence: Span, ranges: readonly SelectionRange[]): boolean {
  return ranges.some(({ from, to }) => isInside(fence, from) || isInside(fence, to))
}

export function isSelected(fence: Span, { from, to }: Span): boolean {
  return from === fence.from && to === fence.to
}
