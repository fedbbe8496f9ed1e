/** Links in front matter: quoted values and list items that are wholly one link. Invalid YAML on one line hides no other. */
import { frontMatterOf } from './front-matter.ts'
import type { MarkdownLink } from './link.ts'
import { linkAt } from './link-nodes.ts'
import { parseMarkdown } from './parse.ts'
import type { Span } from './span.ts'

/** The link that a property's value consists of, or null. Offsets count from the start of the value. */
export function linkInValue(value: string): MarkdownLink | null {
  if (!/^ {0,3}!?\[.*[\])]\s*$/.test(value)) return null
  const node = parseMarkdown(value).topNode.firstChild?.firstChild ?? null
  const link = node === null ? null : linkAt(node, (from, to) => value.slice(from, to))
  return link?.to === value.trimEnd().length ? link : null
}

export function frontMatterLinksOf(text: string): MarkdownLink[] {
  const yaml = text.slice(0, frontMatterOf(text)?.end ?? 0)
  if (!/["'] *!?\[/.test(yaml)) return []
  return quotedValuesIn(yaml).flatMap((span) => linkInQuotes(yaml, span) ?? [])
}

const quoted = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'`
/** Indentation, the dashes of list items and a key. */
const lead = new RegExp(
  String.raw`^[ \t]*(?:-[ \t]+)*((?:${quoted}|[^\s"'#[{][^:]*(?::(?![ \t]|$)[^:]*)*):(?:[ \t]+|$))?`,
)
const wholeValue = new RegExp(String.raw`^(?:${quoted})(?=[ \t]*$|[ \t]+#)`)
const flowToken = new RegExp(
  String.raw`${quoted}|[[\]{}]|(?:^|\s)#.*|[^\s,[\]{}](?:[^,[\]{}:#]|(?<!\s)#)*`,
  'g',
)

function quotedValuesIn(yaml: string): Span[] {
  const spans: Span[] = []
  /** Lines that are indented further than this continue a plain or block value. */
  let textIndent = Number.POSITIVE_INFINITY
  let flowDepth = 0
  for (const { 0: line, index } of yaml.matchAll(/[^\r\n]+/g)) {
    const indent = line.search(/\S/)
    if (indent < 0 || indent > textIndent) continue
    textIndent = Number.POSITIVE_INFINITY
    // A key in the first column ends a list that was never closed.
    if (indent === 0 && lead.exec(line)?.[1] !== undefined) flowDepth = 0
    const [before = '', key] = flowDepth > 0 ? [] : (lead.exec(line) ?? [])
    const value = line.slice(before.length)
    const from = index + before.length
    if (flowDepth > 0 || /^[[{]/.test(value)) {
      for (const { 0: token, index: at } of value.matchAll(flowToken)) {
        if (token === '[' || token === '{') flowDepth++
        else if (token === ']' || token === '}') flowDepth = Math.max(0, flowDepth - 1)
        else if (wholeValue.test(token))
          spans.push({ from: from + at, to: from + at + token.length })
      }
    } else if (/^["']/.test(value)) {
      const length = wholeValue.exec(value)?.[0].length
      if (length !== undefined) spans.push({ from, to: from + length })
    } else if (/^[^#]/.test(value) && !/^-+\s*$/.test(value)) {
      textIndent = key === undefined ? indent : before.length - key.length
    }
  }
  return spans
}

/** The value without its YAML escapes, and the offset in the text of each of its units and of its end. */
function unquote(yaml: string, { from, to }: Span): { value: string; offsets: number[] } {
  const units = yaml[from] === '"' ? /\\u[\da-f]{4}|\\x[\da-f]{2}|\\["\\/]|./gis : /''|./gs
  const offsets: number[] = []
  let value = ''
  for (const { 0: unit, index } of yaml.slice(from + 1, to - 1).matchAll(units)) {
    offsets.push(from + 1 + index)
    value += unit.length > 2 ? String.fromCharCode(Number.parseInt(unit.slice(2), 16)) : unit.at(-1)
  }
  offsets.push(to - 1)
  return { value, offsets }
}

function linkInQuotes(yaml: string, span: Span): MarkdownLink | null {
  if (!/^ *!?\[/.test(yaml.slice(span.from + 1, span.to))) return null
  const { value, offsets } = unquote(yaml, span)
  const link = linkInValue(value)
  if (link === null) return null
  const move = ({ from, to }: Span): Span => ({ from: offsets[from] ?? 0, to: offsets[to] ?? 0 })
  return {
    ...link,
    ...move(link),
    isInFrontMatter: true,
    quote: yaml[span.from] === '"' ? '"' : "'",
    destinationSpan: move(link.destinationSpan),
    pathSpan: move(link.pathSpan),
    labelSpan: link.labelSpan && move(link.labelSpan),
  }
}

/** Escapes text that is written into a link for the link's `quote`. */
export function escapeForQuote(text: string, quote: MarkdownLink['quote']): string {
  if (quote === null) return text
  return quote === '"' ? text.replace(/["\\]/g, '\\$&') : text.replaceAll("'", "''")
}
