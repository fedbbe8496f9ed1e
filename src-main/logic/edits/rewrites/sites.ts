/** Finds the sites of a text: the links and tags that a rename may have rewritten. Also pairs the sites of two versions of the text. */
import { decodePercents } from '../../../../src-shared/markdown/destination.ts'
import { anchorSpanOf } from '../../../../src-shared/markdown/link.ts'
import { eachLink } from '../../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { eachTag } from '../../../../src-shared/markdown/tags.ts'
import { viewSpecFencesIn } from '../../../../src-shared/markdown/view-fences.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { insertedLength } from '../../../../src-shared/notes/replicated/splice.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'
import { eachQuery, namesInQuery } from '../../evaluator/query-names.ts'
import type { RewriteGraph } from './records.ts'

/** A link's path or label; or, with its `#`, a link's heading or a tag; or a name in a query or in the fence of a view spec. */
export interface Site extends Span {
  /** The site's text. */
  readonly source: string
  /** Equal for sites that a rename rewrites alike. */
  readonly key: string
  /** For a label, the destination of its link. */
  readonly destination?: string
  /** Equal for all old and new names of one thing. */
  readonly family: string
  /** Where it begins in `masked`. */
  readonly maskedAt: number
}

export interface Version {
  readonly text: string
  readonly sites: readonly Site[]
  /** The text with each site replaced by its family, so that versions which differ only by rewrites are equal. */
  readonly masked: string
}

interface Occurrence extends Span, Pick<Site, 'key' | 'destination'> {
  /** For a heading, identifies the linked note. The same heading in a link to another note is unrelated. */
  readonly note?: string
}

export function tagKey(tag: string): string {
  return foldName(`#${tag}`)
}

export function versionOf(text: string, graph: RewriteGraph): Version {
  const sites: Site[] = []
  const occurrences = eachOccurrence(text, graph)
    .filter(({ from, to }) => graph.familyOf(text.slice(from, to)) !== undefined)
    .toArray()
  let masked = ''
  let end = 0
  for (const occurrence of occurrences.sort((a, b) => a.from - b.from)) {
    const source = text.slice(occurrence.from, occurrence.to)
    const related = graph.familyOf(source)
    // Reference links share the path of their definition, and a label may hold an image.
    if (related === undefined || occurrence.from < end) continue
    const family = related + (occurrence.note ?? '')
    masked += text.slice(end, occurrence.from)
    sites.push({ ...occurrence, source, family, maskedAt: masked.length })
    masked += family
    end = occurrence.to
  }
  return { text, sites, masked: masked + text.slice(end) }
}

/** A string in a view spec, after the function or property that says what it names. */
const quotedName = /\b(\w+)[(=!, ]*["']+([^"'\n()]+)(?=["'])/g

function* eachOccurrence(text: string, graph: RewriteGraph): Generator<Occurrence> {
  const parse = parseOnce()
  for (const tag of eachTag(text, parse)) yield { ...tag, key: tagKey(tag.name) }
  for (const query of eachQuery(text, parse)) {
    for (const name of namesInQuery(query)) {
      const key = JSON.stringify([query.language, name.field, name.test, name.text])
      if (name.from < name.to) yield { ...query.spanOf(name), key }
    }
  }
  for (const fence of viewSpecFencesIn(text)) {
    for (const match of text.slice(fence.from, fence.to).matchAll(quotedName)) {
      const [whole, use, name = ''] = match
      const to = fence.from + match.index + whole.length
      yield { from: to - name.length, to, key: JSON.stringify(['base', use, name]) }
    }
  }
  const sourceOf = ({ from, to }: Span): string => text.slice(from, to)
  for (const link of eachLink(text, parse)) {
    const { kind, quote, isAngled, pathSpan, labelSpan, destination, to } = link
    // Each of these forms escapes a name in its own way.
    const keyOf = (name: string) => JSON.stringify([kind, quote, isAngled, foldName(name)])
    const path: Occurrence = { ...pathSpan, key: keyOf(sourceOf(pathSpan)) }
    yield path
    let labeled = path
    const anchor = anchorSpanOf(text, link)
    if (anchor !== null) {
      const from = anchor.from - 1
      const name = text.slice(pathSpan.from, from).trim()
      const note = `:${graph.familyOf(name) ?? foldName(name)}`
      const heading = { from, to: anchor.to, note, key: keyOf(`${note}#${sourceOf(anchor)}`) }
      yield heading
      const chain = decodePercents(sourceOf(anchor)).split('#').map(lettersOf)
      if (chain.includes(lettersOf(link.label ?? ''))) labeled = heading
    }
    // In `[Plan]` and `[Plan][]` the label is what finds the definition.
    if (labelSpan === null || (kind === 'reference' && to - labelSpan.to <= '][]'.length)) continue
    yield { ...labelSpan, key: labeled.key + sourceOf(labelSpan), destination }
  }
}

function lettersOf(words: string): string {
  return foldName(words).replace(/[^\p{L}\p{N}]/gu, '')
}

/** Maps each site of `base` to the site at the same position in `side`, or in the same line if that line was moved. */
export function pairSites(base: Version, side: Version): ReadonlyMap<Site, Site> {
  const pairs = new Map<Site, Site>()
  if (base.sites.length === 0 || side.sites.length === 0) return pairs
  const unpaired = new Map(side.sites.map((site) => [site.maskedAt, site]))
  const pair = (site: Site, other: Site | undefined) => {
    if (other?.family === site.family && unpaired.delete(other.maskedAt)) pairs.set(site, other)
  }
  let before = 0
  let after = 0
  let next = 0
  for (const section of diff(base.masked, side.masked)) {
    const isKept = typeof section === 'number'
    const end = before + (isKept ? section : section[0])
    for (let site = base.sites[next]; site && site.maskedAt < end; site = base.sites[++next]) {
      if (isKept) pair(site, unpaired.get(site.maskedAt - before + after))
    }
    after += isKept ? section : insertedLength(section)
    before = end
  }
  const moved = new Map(Array.from(unpaired.values(), (site) => [lineOf(side, site), site]))
  for (const site of base.sites) if (!pairs.has(site)) pair(site, moved.get(lineOf(base, site)))
  return pairs
}

/** How much of a line is compared on each side of a site, in UTF-16 units. */
const lineLengthMax = 200

function lineOf({ masked }: Version, { maskedAt }: Site): string {
  const before = masked.slice(Math.max(0, maskedAt - lineLengthMax), maskedAt)
  const [after] = masked.slice(maskedAt, maskedAt + lineLengthMax).split(/[\r\n]/, 1)
  return `${before.slice(before.lastIndexOf('\n') + 1)}\n${after}`
}
