/** Finds the names of notes in view specs and queries, as wiki links. Link keeping, exports and the mirror treat them like the others. */
import { isCollection, parseDocument, type Scalar, visit } from 'yaml'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import { createLink, type MarkdownLink, type ViewForm } from '../../../src-shared/markdown/link.ts'
import { allLinksOf, areHeld } from '../../../src-shared/markdown/links.ts'
import { type Parse, parseMarkdown, parseOnce } from '../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { spansInFence, viewSpecFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import { isTooDeep } from '../../../src-shared/markdown/yaml/depth.ts'
import { eachQuery, namesInQuery } from './query-names.ts'

/** A link, or a call that takes the name of a note. */
export const viewLinkSign = /\[\[|(?:link|file|linksTo)\(/i

/** A whole string that is a link, or that is the first argument of such a call. YAML may have escaped its quotes. */
const namingString =
  /(?<lead>\b(?:link|file|hasLink|linksTo)\(\s*(?<quote>\\"|''|["'])(?!\[\[))(?<name>(?:(?!\k<quote>)(?:\\{1,3}["']|[^\\\n#|[\]]))+)(?=(?:#[^"'\n]*)?\k<quote>\s*[,)])|(?<opening>(?<mark>["'])\[\[)(?<linked>[^\n#|[\]]+)(?=(?:[#|][^\n[\]]*)?\]\]\\?\k<mark>)/g

/** `text` is Markdown, or the YAML of a note whose kind is `base`. In no order. */
export function viewLinksIn(
  text: string,
  kind: DataKind | null = null,
  parse: Parse = parseMarkdown,
): readonly MarkdownLink[] {
  if (!viewLinkSign.test(text)) return []
  if (kind === 'base') return linksInSpec(text, (span) => span)
  const inSpecs = viewSpecFencesIn(text).flatMap((fence) =>
    linksInSpec(fence.yaml, spansInFence(text, fence)),
  )
  return [...inSpecs, ...linksInQueries(text, parse)]
}

/** The text's own links, and the names in its views, unless it has more than `noteLinksMax`. `parsed`: its `allLinksOf`, if known. */
export function linksWithViews(
  text: string,
  kind: DataKind | null,
  parsed?: Iterable<MarkdownLink>,
): Iterable<MarkdownLink> {
  const parse = parseOnce()
  const links = kind === 'base' ? [] : (parsed ?? allLinksOf(text, parse))
  if (!areHeld(links)) return links
  const inViews = viewLinksIn(text, kind, parse)
  if (inViews.length === 0) return links
  // What only looks like a fence, as in a block of HTML, may hold ordinary links.
  const starts = new Set(links.map(({ pathSpan }) => pathSpan.from))
  return [...links, ...inViews.filter(({ pathSpan }) => !starts.has(pathSpan.from))]
}

function* linksInQueries(markdown: string, parse: Parse): Generator<MarkdownLink> {
  for (const query of eachQuery(markdown, parse)) {
    if (query.language === 'tasks' || !viewLinkSign.test(query.source)) continue
    for (const { field, text, from, to, isQuoted } of namesInQuery(query)) {
      if (field !== 'link') continue
      const [, lead = '', name = ''] = /^(\[\[)?([^#|[\]]*)/.exec(text) ?? []
      const form: ViewForm = { isInSpec: false, quote: isQuoted ? '"' : null, barred: /`/ }
      const start = from + lead.length
      const span = name === text ? { from, to } : { from: start, to: start + name.length }
      const isFound = name === text || query.source.startsWith(name, start)
      if (isFound && name.trim() !== '') yield linkAt(query.spanOf(span), name, form, null)
    }
  }
}

function linksInSpec(yaml: string, spanOf: (part: Span) => Span): readonly MarkdownLink[] {
  if (yaml.length > baseLengthMax || !viewLinkSign.test(yaml) || isTooDeep(yaml)) return []
  const links: MarkdownLink[] = []
  const collect = (scalar: Scalar, isInFlow: boolean): void => {
    const [start = 0, end = 0] = scalar.range ?? []
    const yamlQuote = yamlQuotes.get(scalar.type) ?? null
    const barred = scalar.type !== 'PLAIN' ? /\n/ : isInFlow ? /: | #|[,{}]/ : /: | #/
    for (const { index, groups = {} } of yaml.slice(start, end).matchAll(namingString)) {
      const { lead, opening = '', name, linked = '', quote, mark } = groups
      const written = name ?? linked
      const from = start + index + (lead ?? opening).length
      // A board's column may be a link that stands in no expression.
      const isWholeValue = index === 0 && yamlQuote !== null
      const inner = isWholeValue ? null : (quote ?? mark)?.endsWith('"') ? '"' : "'"
      const path = withoutEscapes(withoutEscapes(written, yamlQuote, "''"), inner, "\\'")
      const span = spanOf({ from, to: from + written.length })
      links.push(linkAt(span, path, { isInSpec: true, quote: inner, barred }, yamlQuote))
    }
  }
  const document = parseDocument(yaml, { uniqueKeys: false, prettyErrors: false })
  if (document.errors.length > 0) return []
  visit(document, {
    Scalar(key, scalar, parents) {
      const isInFlow = parents.some((parent) => isCollection(parent) && parent.flow)
      if (key !== 'key') collect(scalar, isInFlow)
    },
  })
  return links
}

const yamlQuotes: ReadonlyMap<Scalar['type'], ViewForm['quote']> = new Map([
  ['QUOTE_DOUBLE', '"'],
  ['QUOTE_SINGLE', "'"],
])

/** `apostrophe`: how one is written between apostrophes. */
function withoutEscapes(text: string, quote: ViewForm['quote'], apostrophe: string): string {
  if (quote === null) return text
  return quote === '"' ? text.replace(/\\(["'\\])/g, '$1') : text.replaceAll(apostrophe, "'")
}

function linkAt(
  { from, to }: Span,
  name: string,
  inView: ViewForm,
  quote: ViewForm['quote'],
): MarkdownLink {
  // The spaces around a name are no part of its path, and have to outlast a translation.
  const start = from + name.length - name.trimStart().length
  const span = { from: start, to: Math.max(start, to - name.length + name.trimEnd().length) }
  const destination = { text: name, from }
  const source = { kind: 'wiki', isEmbed: false, isLoose: false, label: null } as const
  const link = createLink({ ...span, ...source, destination })
  return { ...link, pathSpan: span, destinationSpan: span, quote, inView }
}
