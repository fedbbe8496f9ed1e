import { syntaxTree } from '@codemirror/language'
import type { EditorState, Line } from '@codemirror/state'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'

/** The marks at the start of a line, each with the white space behind it. */
export interface LineMarks {
  /** Indentation, and the marks of quotes and list items. */
  readonly lead: string
  /** A task's box, a heading's hashes or a callout's type. */
  readonly kind: string
  /** Where the line's own text begins. */
  readonly textFrom: number
}

const leadPattern = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)])[ \t])*/
const afterItem = /^(?:\[[^[\]]\]|#{1,6})[ \t]+/
const afterQuote = /^(?:\[![^\]]+\][+-]?[ \t]*|#{1,6}[ \t]+)/
const afterNothing = /^#{1,6}[ \t]+/
const literalBlocks = ['FencedCode', 'CodeBlock', 'MathBlock', 'FrontMatter', 'HorizontalRule']

export function lineMarks(state: EditorState, { from, text }: Line): LineMarks {
  let lead = leadPattern.exec(text)?.[0] ?? ''
  const pattern = /[^\s>]\s*$/.test(lead)
    ? afterItem
    : lead.includes('>')
      ? afterQuote
      : afterNothing
  let kind = pattern.exec(text.slice(lead.length))?.[0] ?? ''
  const node = syntaxTree(state).resolve(from + lead.length, lead === '' ? 1 : -1)
  const literal = closestNode(node, ...literalBlocks)
  // In code, only what stands left of the block is a mark.
  if (literal !== null) {
    lead = lead.slice(0, literal.from - state.doc.lineAt(literal.from).from)
    kind = ''
  }
  return { lead, kind, textFrom: from + lead.length + kind.length }
}
