/** Applies each side's automatic rewrites to the base and to the other side too, so that a merge sees only what people wrote. */

import { countsOf } from '../../../../src-shared/base/collections.ts'
import type { DataKind } from '../../../../src-shared/base/data-kind.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { tagsPropertyEdits } from '../../../../src-shared/notes/tags-property-edits.ts'
import { followInCards } from './follow-cards.ts'
import { type Rewrite, RewriteGraph } from './records.ts'
import { counterparts, type Site, tagKey, type Version, versionOf } from './sites.ts'

export type Texts = readonly [base: string, committed: string, ours: string]

/** What the rewrites did between the base and one side. */
interface Side extends Version {
  /** The base's site for each of this side's that no person has changed. */
  readonly origins: ReadonlyMap<Site, Site>
  /** What became of those sites of the base. */
  readonly bySite: ReadonlyMap<Site, string>
  /** What any other site with such a key would have become. */
  readonly byKey: ReadonlyMap<string, string>
}

/** The same array if neither side holds a rewrite that the base lacks. */
export function followingRewrites(
  texts: Texts,
  rewrites: readonly Rewrite[],
  kind: DataKind | null,
): Texts {
  if (rewrites.length === 0 || new Set(texts).size < texts.length) return texts
  const graph = new RewriteGraph(rewrites)
  if (kind === 'canvas') return followInCards(texts, graph, (card) => followInMarkdown(card, graph))
  return kind === 'base' ? texts : followInMarkdown(texts, graph)
}

function followInMarkdown(texts: Texts, graph: RewriteGraph): Texts {
  const base = versionOf(texts[0], graph)
  if (base.sites.length === 0 && propertyTagsOf(base.text).length === 0) return texts
  const committed = sideOf(base, versionOf(texts[1], graph), graph)
  const ours = sideOf(base, versionOf(texts[2], graph), graph)

  /** Of two renames of a tag or a heading the first in the log wins, and of two renames of a note the later. */
  const latest = (source: string, first = source, second = source): string => {
    if (first === source || second === source) return first === source ? second : first
    if (graph.leads(second, first)) return first
    return source.startsWith('#') && !graph.leads(first, second) ? first : second
  }
  const ofSite = (site: Site) => {
    const result = ({ bySite, byKey }: Side) => bySite.get(site) ?? byKey.get(site.key)
    return latest(site.source, result(committed), result(ours))
  }
  const ofKey = (key: string, source: string) =>
    latest(source, committed.byKey.get(key), ours.byKey.get(key))
  const ofTag = (tag: string) => ofKey(tagKey(tag), `#${tag}`).slice(1)

  const followed = (side: Side): string => {
    // Who has seen a rename uses the old name on purpose.
    const ofNew = (key: string, source: string) =>
      side.byKey.has(key) ? source : ofKey(key, source)
    const renamed = new Map(
      propertyTagsOf(base.text).map((tag) => [side.byKey.get(tagKey(tag)), ofTag(tag)]),
    )
    const ofOwnSite = (site: Site) => {
      const origin = side.origins.get(site)
      return origin === undefined ? ofNew(site.key, site.source) : ofSite(origin)
    }
    const ofOwnTag = (tag: string) =>
      renamed.get(`#${tag}`) ?? ofNew(tagKey(tag), `#${tag}`).slice(1)
    return rewritten(side, ofOwnSite, ofOwnTag)
  }
  const result = [rewritten(base, ofSite, ofTag), followed(committed), followed(ours)] as const
  return result[0] === base.text ? texts : result
}

function rewritten(
  { text, sites }: Version,
  ofSite: (site: Site) => string,
  ofPropertyTag: (tag: string) => string,
): string {
  const edits = sites.map((site) => ({ from: site.from, to: site.to, insert: ofSite(site) }))
  return applyEdits(text, [...tagsPropertyEdits(text, ofPropertyTag), ...edits])
}

function sideOf(base: Version, side: Version, graph: RewriteGraph): Side {
  const origins = new Map<Site, Site>()
  const bySite = new Map<Site, string>()
  const byKey = new Map<string, string>()
  const unchanged = new Set<string>()
  const grown = grownFamilies(base, side)
  for (const [site, now] of counterparts(base, side)) {
    // A label follows only together with its destination.
    const mayFollow =
      grown.has(site.family) &&
      (site.destination === undefined || site.destination !== now.destination)
    // A label whose link was turned elsewhere counts as new.
    if (site.source === now.source && site.key !== now.key && site.destination !== undefined)
      continue
    if (site.source === now.source) unchanged.add(site.key)
    else if (!mayFollow || !graph.leads(site.source, now.source)) continue
    else if (!byKey.has(site.key)) byKey.set(site.key, now.source)
    origins.set(now, site)
    bySite.set(site, now.source)
  }
  const before = propertyTagsOf(base.text)
  const after = propertyTagsOf(side.text)
  const added = after.filter((tag) => !before.includes(tag))
  for (const tag of before) {
    const successor = added.find((each) => graph.leads(`#${tag}`, `#${each}`))
    if (after.includes(tag) && !byKey.has(tagKey(tag))) unchanged.add(tagKey(tag))
    else if (successor !== undefined && !byKey.has(tagKey(tag))) {
      byKey.set(tagKey(tag), `#${successor}`)
    }
  }
  for (const key of unchanged) byKey.delete(key)
  return { ...side, origins, bySite, byKey }
}

/** Deleting or reordering lines can put one name in the place of another, but only a rewrite gives more of a name. */
function grownFamilies(base: Version, side: Version): ReadonlySet<string> {
  const left = countsOf(base.sites.map(({ source }) => source))
  const grown = new Set<string>()
  for (const { source, family } of side.sites) {
    const count = left.get(source) ?? 0
    if (count === 0) grown.add(family)
    else left.set(source, count - 1)
  }
  return grown
}
