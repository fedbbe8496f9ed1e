/** The blocks of a text, from its syntax tree: what stands at the top level, and the tables and lists wherever they stand. */
import { parseBlocks } from '../markdown/parse.ts'
import type { Span } from '../markdown/span.ts'
import { isUnclosedFence } from '../markdown/syntax-nodes.ts'
import type { ItemStart } from './structures/list-text.ts'

/** A table, an outermost list or a `base` fence. It begins behind the marks of the quote or item that it stands in. */
export interface Structure extends Span {
  /** Where each line begins and ends, without those marks. */
  readonly spans: readonly Span[]
  readonly lines: readonly string[]
  /** Whether every line has the same marks before it. */
  readonly isRegular: boolean
  /** Only in a list. */
  readonly items: readonly ItemStart[]
}

export interface Outline {
  readonly text: string
  readonly blocks: readonly Span[]
  readonly tables: readonly Structure[]
  readonly lists: readonly Structure[]
  /** Closed `base` fences, with the fences. */
  readonly viewSpecs: readonly Structure[]
  /** Blocks of code, formulas and comments, with their fences. */
  readonly fenced: readonly Span[]
  /** Code blocks without a closing fence. */
  readonly unclosed: readonly Span[]
}

const fencedNames = new Set(['FencedCode', 'CalloutFence', 'MathBlock', 'PercentCommentBlock'])
const viewSpecFence = /^(?:`+|~+)[ \t]*base\s/i

export function outlineOf(text: string): Outline {
  const blocks: Span[] = []
  const fenced: Span[] = []
  const unclosed: Span[] = []
  const tables: Structure[] = []
  const lists: Structure[] = []
  const viewSpecs: Structure[] = []
  let starts: { from: number; depth: number }[] = []
  let depth = 0
  let listDepth = 0
  const isList = (name: string) => name === 'BulletList' || name === 'OrderedList'
  parseBlocks(text).iterate({
    enter: (node) => {
      const { name, from, to } = node
      if (depth === 1) blocks.push({ from: lineStart(text, from), to: endOf(text, from, to) })
      if (name === 'Table') tables.push(structureOf(text, node, []))
      if (fencedNames.has(name)) fenced.push({ from, to })
      if (fencedNames.has(name) && isUnclosedFence(node.node)) unclosed.push({ from, to })
      else if (name === 'FencedCode' && viewSpecFence.test(text.slice(from, to)))
        viewSpecs.push(structureOf(text, node, []))
      if (name === 'ListItem') starts.push({ from, depth: listDepth - 1 })
      if (name === 'Table' || name === 'FencedCode' || name === 'CalloutFence') return false
      if (isList(name)) listDepth++
      depth++
      return true
    },
    leave: (node) => {
      depth--
      if (!isList(node.name) || --listDepth > 0) return
      lists.push(structureOf(text, node, starts))
      starts = []
    },
  })
  return { text, blocks, tables, lists, viewSpecs, fenced, unclosed }
}

export function lineStart(text: string, position: number): number {
  return position === 0 ? 0 : text.lastIndexOf('\n', position - 1) + 1
}

/** The end of the last line that is not blank. */
function endOf(text: string, from: number, to: number): number {
  const last = from + text.slice(from, to).trimEnd().length
  const end = text.indexOf('\n', last)
  return end < 0 ? text.length : end - Number(text[end - 1] === '\r')
}

/** What stands before the further lines of a block that begins here. */
export function prefixAt(text: string, position: number): string {
  return text.slice(lineStart(text, position), position).replace(/[^>\t]/g, ' ')
}

function structureOf(
  text: string,
  node: Span,
  starts: readonly { from: number; depth: number }[],
): Structure {
  const to = endOf(text, node.from, node.to)
  const from = node.from + Math.max(0, text.slice(node.from, to).search(/\S/))
  const prefix = prefixAt(text, from)
  const spans: Span[] = []
  let start = from
  let isRegular = true
  for (const whole of text.slice(from, to).split('\n')) {
    const line = whole.endsWith('\r') ? whole.slice(0, -1) : whole
    const isBlank = line.trimEnd() === prefix.trimEnd()
    const hasPrefix = start === from || line.startsWith(prefix)
    isRegular &&= (hasPrefix || line === prefix.trimEnd()) && !line.includes('\r')
    const marks = hasPrefix ? prefix.length : isBlank ? line.length : line.search(/[^\s>]|$/)
    spans.push({ from: start === from ? from : start + marks, to: start + line.length })
    start += whole.length + 1
  }
  let line = 0
  const items = starts.map(({ from, depth }) => {
    while (line < spans.length - 1 && (spans[line] as Span).to <= from) line++
    return { line, depth }
  })
  const lines = spans.map((span) => text.slice(span.from, span.to))
  return { from, to, spans, lines, isRegular, items }
}
