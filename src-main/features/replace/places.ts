/** Tells where in Markdown a hit stands. */

import { firstWhere } from '../../../src-shared/basics/collections.ts'
import type { HitPlace } from '../../../src-shared/ipc/replace.ts'
import type { LinkName } from '../../../src-shared/links/name-table.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import {
  fieldsUnder,
  frontMatterOf,
  isTagsField,
} from '../../../src-shared/markdown/front-matter.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { eachNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { eachTag } from '../../../src-shared/markdown/tags.ts'
import type { Field, YamlValue } from '../../../src-shared/markdown/yaml/values.ts'

export interface Placed {
  readonly place: HitPlace
  /** If the hit lies within the path of a link. */
  readonly link?: LinkName
  /** If the hit lies within words that a link can name. */
  readonly names?: 'alias' | 'heading'
}

/** Block ids and the labels of footnotes and references are what links name. */
const placesByNode: Readonly<Record<string, HitPlace>> = {
  InlineCode: 'code',
  FencedCode: 'code',
  CodeBlock: 'code',
  InlineMath: 'code',
  DisplayMath: 'code',
  MathBlock: 'code',
  HTMLTag: 'code',
  HTMLBlock: 'code',
  URL: 'address',
  BlockId: 'link',
  LinkLabel: 'link',
  FootnoteLabel: 'link',
}

/** Dataview's `name:: value`. */
const inlineFieldName = /::(?<=([^\r\n[\]():]{1,200})::)/dg
/** The grammar does not look into front matter. */
const addressInValue = /\b([a-z]{2,20}:\/\/\S+)/dgi
const linkInValue = /\[\[([^[\]|\r\n]+)/dg

/** One for each of the edits, which are in order. An edit that reaches into a place counts as standing there. */
export function placesOf(text: string, edits: readonly Edit[]): readonly Placed[] {
  const places: Placed[] = edits.map(() => ({ place: 'text' }))
  const mark = (span: Span, placed: Placed): void => {
    let at = firstWhere(edits, ({ to }) => to > span.from)
    for (; at < edits.length && (edits[at] as Edit).from < span.to; at++) places[at] = placed
  }
  const markAll = (source: string, pattern: RegExp, place: HitPlace): void => {
    for (const { indices } of source.matchAll(pattern)) {
      const [from = 0, to = 0] = indices?.[1] ?? []
      mark({ from, to }, { place })
    }
  }
  const parse = parseOnce()
  for (const node of eachNode(parse(text), ({ name }) => /^(?:ATX|Setext)Heading/.test(name)))
    mark(node, { place: 'text', names: 'heading' })
  markAll(text, inlineFieldName, 'property')
  const matter = frontMatterOf(text)
  const bodyStart = matter?.end ?? 0
  if (matter !== null) {
    for (const { value } of fieldsUnder(matter, 'aliases', 'alias'))
      mark(value, { place: 'text', names: 'alias' })
    markAll(matter.source, addressInValue, 'address')
    markAll(matter.source, linkInValue, 'link')
    for (const { value } of matter.fields.filter(isTagsField)) mark(value, { place: 'tag' })
    for (const name of matter.fields.flatMap(nameSpansOf)) mark(name, { place: 'property' })
  }
  for (const node of eachNode(parse(text), ({ name }) => name in placesByNode))
    mark(node, { place: placesByNode[node.name] as HitPlace })
  for (const tag of eachTag(text, parse)) mark(tag, { place: 'tag' })
  for (const link of eachLink(text, parse)) {
    mark(link.destinationSpan, { place: link.isExternal ? 'address' : 'link' })
    // Without a label of its own, a reference link is found by its words.
    if (link.kind === 'reference' && link.labelSpan !== null && link.to - link.labelSpan.to <= 3)
      mark(link.labelSpan, { place: 'link' })
    if (link.isExternal) continue
    const form = link.kind === 'wiki' ? 'wiki' : 'markdown'
    mark(link.pathSpan, { place: 'link', link: { form, name: link.path } })
  }
  const inValues = edits.filter(({ from }, at) => from < bodyStart && places[at]?.place === 'text')
  if (matter?.problem === null && frontMatterOf(applyEdits(text, inValues))?.problem !== null)
    for (const edit of inValues) places[edits.indexOf(edit)] = { place: 'property' }
  return places
}

function nameSpansOf({ nameSpan, value }: Field): readonly Span[] {
  return [nameSpan, ...fieldsIn(value).flatMap(nameSpansOf)]
}

function fieldsIn(value: YamlValue): readonly Field[] {
  if (value.kind === 'scalar' || value.mark === 'alias') return []
  return value.kind === 'map' ? value.fields : value.items.flatMap(fieldsIn)
}
