import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { isUnclosedFence } from '../../../src-shared/markdown/syntax-nodes.ts'
import type { Around } from '../clipboard/pasted-text.ts'

/** Whether the position lies within a node whose name matches. The edges of an inline node are outside it. */
export function isWithin(state: EditorState, at: number, names: RegExp): boolean {
  const tree = syntaxTree(state)
  // A note that is too long to parse has an empty tree, and code in another language has one of its own.
  for (let node: SyntaxNode | null = tree.resolve(at, -1); node !== null; node = node.parent) {
    if (
      names.test(node.name) &&
      (at < node.to || isUnclosedFence(node) || node.name === 'CodeBlock')
    )
      return true
  }
  return false
}

/** Where Markdown's marks mean nothing. */
export const literalNodes =
  /^(?:FencedCode|CodeBlock|LongCode|InlineCode|MathBlock|InlineMath|DisplayMath|FrontMatter|HTMLBlock)$/

export function around({ doc }: EditorState, from: number, to: number): Around {
  const first = doc.lineAt(from)
  const last = doc.lineAt(to)
  return {
    lineAbove: first.number > 1 ? doc.line(first.number - 1).text : '',
    before: doc.sliceString(first.from, from),
    after: doc.sliceString(to, last.to),
    lineBelow: last.number < doc.lines ? doc.line(last.number + 1).text : '',
  }
}
