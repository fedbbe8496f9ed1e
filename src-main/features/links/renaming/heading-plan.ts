/** Works out the edits that rename a heading, and those that keep the links to it working. Pure. */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import {
  followChain,
  headingKey,
  headingSlug,
  headingSpelling,
} from '../../../../src-shared/links/anchors.ts'
import {
  type HeadingName,
  type NamedHeading,
  namedHeadingsOf,
} from '../../../../src-shared/links/heading-names.ts'
import {
  attributeSource,
  destinationSource,
  labelSource,
} from '../../../../src-shared/links/link-spelling.ts'
import { anchorOf } from '../../../../src-shared/links/note-links.ts'
import { applyEdits, disjointEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../../src-shared/markdown/front-matter-links.ts'
import { anchorSpanOf } from '../../../../src-shared/markdown/link.ts'
import { eachLink, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import type { Heading } from '../../../../src-shared/markdown/structure.ts'

/** `gone`: the note has no such heading. `invalid`: the words make none. `ambiguous`: a link would lead to another heading. */
export type HeadingProblem = 'gone' | 'invalid' | 'ambiguous'

export interface HeadingPlan {
  readonly edit: Edit
  /** The headings of the note, and the one that is renamed. */
  readonly before: readonly NamedHeading[]
  readonly after: readonly NamedHeading[]
  readonly index: number
}

/** The headings of one note. They keep their order. */
export interface HeadingChanges {
  readonly before: readonly Heading[]
  readonly after: readonly Heading[]
  isRenamed(index: number): boolean
}

/** One heading in a link's chain. `oldText`: it is renamed, and had these words. */
interface NamedPart {
  readonly written: string
  readonly index: number
  readonly oldText?: string
}

/** The key of a link's heading or label, which says how the link is written, and the new source. */
type Replacement = readonly [key: string, insert: string]

export function planHeading(
  text: string,
  name: HeadingName,
  words: string,
): Outcome<HeadingPlan, HeadingProblem> {
  const before = namedHeadingsOf(text)
  const index = before.findIndex(
    (each) => each.name.words === name.words && each.name.twins === name.twins,
  )
  const heading = before[index]
  if (heading === undefined || heading.text === '') return fail('gone')
  const edit = { ...heading.wordsSpan, insert: words }
  const after = namedHeadingsOf(applyEdits(text, [edit]))
  const isHeading = after[index]?.name.words === words && after[index].text !== ''
  const levelsOf = (headings: readonly NamedHeading[]) => headings.map(({ level }) => level).join()
  if (!isHeading || levelsOf(after) !== levelsOf(before)) return fail('invalid')
  return ok({ edit, before, after, index })
}

/** In the order of the text. `leadsThere`: whether the link means the heading's note. */
export function linkEdits(
  text: string,
  plan: HeadingPlan,
  leadsThere: (link: MarkdownLink) => boolean,
): Outcome<readonly Edit[], HeadingProblem> {
  const changes = { ...plan, isRenamed: (at: number) => at === plan.index }
  const edits: Edit[] = []
  for (const link of eachLink(text)) {
    if (anchorOf(link).heading === null || !leadsThere(link)) continue
    const own = anchorEdits(text, link, changes)
    if (own === null) return fail('ambiguous')
    edits.push(...own)
  }
  return ok(disjointEdits(edits))
}

/** For one link to the note with these headings. Null: no spelling reaches its heading afterward. */
export function anchorEdits(
  text: string,
  link: MarkdownLink,
  { before, after, isRenamed }: HeadingChanges,
): readonly Edit[] | null {
  const chain = anchorOf(link).heading
  const parts = chain === null ? null : followChain(before, chain)
  if (chain === null || parts === null) return []
  const named = parts.map((part) =>
    isRenamed(part.index) ? { ...part, oldText: before[part.index]?.text ?? '' } : part,
  )
  if (named.some((part) => 'oldText' in part)) return chainEdits(text, link, named, after)
  return followChain(after, chain)?.at(-1)?.index === parts.at(-1)?.index ? [] : null
}

/** For a link that finds no heading, because it has a heading's former words. None unless exactly one heading had them. */
export function lateAnchorEdits(
  text: string,
  link: MarkdownLink,
  headings: readonly Heading[],
  hasBecome: (former: string, words: string) => boolean,
): readonly Edit[] {
  const chain = anchorOf(link).heading
  if (chain === null || followChain(headings, chain) !== null) return []
  const label = link.label ?? ''
  for (const split of [[chain], chain.split('#')]) {
    const parts: NamedPart[] = []
    let outline = headings
    for (const written of split) {
      const [heir, rival] = headings.filter((heading) => hasBecome(written, heading.text))
      if (heir === undefined || rival !== undefined) continue
      const index = headings.indexOf(heir)
      // The record has only a hash of the former words, but the label may show them.
      parts.push({
        written,
        index,
        oldText: headingKey(label) === headingKey(written) ? label : '',
      })
      outline = outline.with(index, { ...heir, text: written })
    }
    const found = followChain(outline, chain)?.map(
      (part) => parts.find(({ index }) => index === part.index) ?? part,
    )
    if (found !== undefined) return chainEdits(text, link, found, headings) ?? []
  }
  return []
}

/** Gives the renamed parts their new words. Null: no spelling reaches the last one. */
function chainEdits(
  text: string,
  link: MarkdownLink,
  parts: readonly NamedPart[],
  after: readonly Heading[],
): readonly Edit[] | null {
  const span = anchorSpanOf(text, link)
  if (span === null) return []
  const newTextOf = (index: number): string => after[index]?.text ?? ''
  const spellings = parts.map(({ written, index, oldText }) =>
    oldText === undefined
      ? [written]
      : spellingsOf(newTextOf(index), link.kind !== 'wiki' && isSlug(written, oldText)),
  )
  const candidates = Array.from(
    { length: Math.max(...spellings.map(({ length }) => length)) },
    (_, choice) => spellings.map((each) => each[choice] ?? each.at(-1) ?? ''),
  )
  const renamed = candidates.find(
    (each) => followChain(after, each.join('#'))?.at(-1)?.index === parts.at(-1)?.index,
  )
  if (renamed === undefined) return null
  const labels = parts.flatMap(({ index, oldText }) =>
    oldText ? labelEdits(text, link, oldText, newTextOf(index)) : [],
  )
  return [{ ...span, insert: chainSource(link, renamed) }, ...labels.slice(0, 1)]
}

/** The edits of `linkEdits` in a form that still fits when the text has changed. */
export function replacementsOf(text: string, edits: readonly Edit[]): readonly Replacement[] {
  const sites = sitesOf(text)
  return edits.map(({ from, insert }) => [sites.get(from)?.key ?? '', insert])
}

/** Equal links take their replacements in order, and a further copy takes the last. */
export function replacementEdits(
  text: string,
  replacements: readonly Replacement[],
): readonly Edit[] {
  const waiting = new Map<string, string[]>()
  for (const [key, insert] of replacements) pushTo(waiting, key, insert)
  return [...sitesOf(text).values()].flatMap(({ from, to, key }) => {
    const inserts = waiting.get(key) ?? []
    const insert = inserts.length > 1 ? inserts.shift() : inserts[0]
    return insert === undefined ? [] : { from, to, insert }
  })
}

/** By their offsets, because reference links share a definition. */
function sitesOf(text: string): ReadonlyMap<number, Span & { readonly key: string }> {
  const sites = eachLink(text)
    .flatMap((link) =>
      [anchorSpanOf(text, link), changeableLabelOf(text, link)].flatMap((span, isLabel) => {
        const { kind, quote, isAngled, destination, label } = link
        const key = JSON.stringify([kind, quote, isAngled, destination, isLabel ? label : null])
        return span === null ? [] : { ...span, key }
      }),
    )
    .toArray()
  return new Map(sites.map((site) => [site.from, site]))
}

function isSlug(written: string, heading: string): boolean {
  return written !== heading && !/[\s\p{Lu}]/u.test(written)
}

/** The preferred one first. The later ones tell `C++` and `C#` from `C`. */
function spellingsOf(heading: string, prefersSlug: boolean): readonly string[] {
  const slug = headingSlug(heading)
  const spellings = [headingSpelling(heading), heading.split('#').map(headingSpelling).join('#')]
  return prefersSlug && /[\p{L}\p{N}]/u.test(slug) ? [slug, ...spellings] : spellings
}

export function chainSource(link: MarkdownLink, parts: readonly string[]): string {
  const sourceOf = (part: string): string => {
    if (link.kind === 'wiki') return part
    return link.kind === 'html' ? attributeSource(part) : destinationSource(part, link.isAngled)
  }
  return escapeForQuote(parts.map(sourceOf).join('#'), link.quote)
}

/** A label that is exactly the heading follows it. */
function labelEdits(
  text: string,
  link: MarkdownLink,
  oldText: string,
  newText: string,
): readonly Edit[] {
  const span = changeableLabelOf(text, link)
  const form = link.kind === 'wiki' ? 'wiki' : 'markdown'
  const isSafe = !/[`$<\\]|%%/.test(newText)
  if (span === null || !isSafe || link.label !== labelSource(form, oldText)) return []
  return [{ ...span, insert: escapeForQuote(labelSource(form, newText), link.quote) }]
}

/** The label of a reference may be what finds the definition, and one in a heading is part of that heading's name. */
function changeableLabelOf(text: string, { kind, from, labelSpan }: MarkdownLink): Span | null {
  const isInHeading = /^#{1,6}[ \t]/.test(text.slice(text.lastIndexOf('\n', from) + 1, from))
  return (kind === 'wiki' || kind === 'markdown') && !isInHeading ? labelSpan : null
}
