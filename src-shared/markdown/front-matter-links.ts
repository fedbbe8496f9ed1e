/** Links in front matter: quoted values and list items that are wholly one link, and file values. Invalid YAML on one line hides no other. */
import { fileValueSource, fileValuesIn } from './file-values.ts'
import { type FrontMatter, frontMatterOf } from './front-matter.ts'
import type { MarkdownLink } from './link.ts'
import { linkAt } from './link-nodes.ts'
import { parseMarkdown } from './parse.ts'
import type { Span } from './span.ts'
import { scalarsIn } from './yaml/values.ts'

/** The link that a property's value consists of, or null. Offsets count from the start of the value. */
export function linkInValue(value: string): MarkdownLink | null {
  if (!/^ {0,3}!?\[.*[\])]\s*$/.test(value)) return null
  const node = parseMarkdown(value).topNode.firstChild?.firstChild ?? null
  const link = node === null ? null : linkAt(node, (from, to) => value.slice(from, to))
  return link?.to === value.trimEnd().length ? link : null
}

export function frontMatterLinksOf(text: string): MarkdownLink[] {
  const matter = frontMatterOf(text)
  if (matter === null) return []
  const links = quotedLinksIn(matter)
  const holdsLink = ({ from, to }: Span) => links.some((link) => from < link.from && link.to < to)
  const values = fileValuesIn(matter).filter((value) => !holdsLink(value))
  return [...links, ...values].sort((a, b) => a.from - b.from)
}

function quotedLinksIn(matter: FrontMatter): MarkdownLink[] {
  if (!/["'] *!?\[/.test(matter.source)) return []
  return matter.fields
    .flatMap(({ value }) => scalarsIn(value))
    .filter(({ style }) => style === 'single' || style === 'double')
    .flatMap((scalar) => linkInQuotes(matter.source, scalar) ?? [])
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

/** Escapes text that is written into a link for the link's `quote`. For a file value, the text is its new path. */
export function escapeForQuote(text: string, quote: MarkdownLink['quote']): string {
  if (quote === null) return text
  if (typeof quote === 'object') return fileValueSource(quote, text)
  return quote === '"' ? text.replace(/["\\]/g, '\\$&') : text.replaceAll("'", "''")
}
