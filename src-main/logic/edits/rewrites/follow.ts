/**
 * A rename rewrites links and tags in other notes automatically. Before a merge, this file applies each side's rewrites to the base and
 * to the other side too, so that the merge sees only what people wrote. A site is one such link part or tag in a text (sites.ts).
 */

import { countsOf } from '../../../../src-shared/basics/collections.ts'
import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { tagsPropertyEdits } from '../../../../src-shared/notes/tags-property-edits.ts'
import { followInCards } from './follow-cards.ts'
import { type Rewrite, RewriteGraph } from './records.ts'
import { pairSites, type Site, tagKey, type Version, versionOf } from './sites.ts'

export type Texts = readonly [base: string, committed: string, ours: string]

/** What the rewrites did between the base and one side. */
interface Side extends Version {
  /** Maps each site of this side that no person has changed to its site in the base. */
  readonly origins: ReadonlyMap<Site, Site>
  /** Maps those sites of the base to their text on this side. */
  readonly bySite: ReadonlyMap<Site, string>
  /** The rewritten text by site key, for sites that this side does not have, such as a link that the other side added. */
  readonly byKey: ReadonlyMap<string, string>
}

/** Returns `texts` itself if neither side holds a rewrite that the base lacks. */
export function followRewrites(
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

  /** If both sides renamed a tag or a heading, the committed rename (`first`) wins. If both renamed a note, ours (`second`) wins. */
  const pickRename = (source: string, first = source, second = source): string => {
    if (first === source || second === source) return first === source ? second : first
    if (graph.hasPath(second, first)) return first
    return source.startsWith('#') && !graph.hasPath(first, second) ? first : second
  }
  const nameForSite = (site: Site) => {
    const result = ({ bySite, byKey }: Side) => bySite.get(site) ?? byKey.get(site.key)
    return pickRename(site.source, result(committed), result(ours))
  }
  const nameForKey = (key: string, source: string) =>
    pickRename(source, committed.byKey.get(key), ours.byKey.get(key))
  const nameForTag = (tag: string) => nameForKey(tagKey(tag), `#${tag}`).slice(1)

  const rewriteSide = (side: Side): string => {
    // If this side has the rename and still adds the old name, the user meant that name.
    const nameForAdded = (key: string, source: string) =>
      side.byKey.has(key) ? source : nameForKey(key, source)
    const renamed = new Map(
      propertyTagsOf(base.text).map((tag) => [side.byKey.get(tagKey(tag)), nameForTag(tag)]),
    )
    const nameForOwnSite = (site: Site) => {
      const origin = side.origins.get(site)
      return origin === undefined ? nameForAdded(site.key, site.source) : nameForSite(origin)
    }
    const nameForOwnTag = (tag: string) =>
      renamed.get(`#${tag}`) ?? nameForAdded(tagKey(tag), `#${tag}`).slice(1)
    return rewriteText(side, nameForOwnSite, nameForOwnTag)
  }
  const result = [
    rewriteText(base, nameForSite, nameForTag),
    rewriteSide(committed),
    rewriteSide(ours),
  ] as const
  return result[0] === base.text ? texts : result
}

function rewriteText(
  { text, sites }: Version,
  nameForSite: (site: Site) => string,
  nameForPropertyTag: (tag: string) => string,
): string {
  const edits = sites.map((site) => ({ from: site.from, to: site.to, insert: nameForSite(site) }))
  return applyEdits(text, [...tagsPropertyEdits(text, nameForPropertyTag), ...edits])
}

function sideOf(base: Version, side: Version, graph: RewriteGraph): Side {
  const origins = new Map<Site, Site>()
  const bySite = new Map<Site, string>()
  const byKey = new Map<string, string>()
  const unchanged = new Set<string>()
  const grown = grownFamilies(base, side)
  for (const [site, now] of pairSites(base, side)) {
    // A label follows only together with its destination.
    const mayFollow =
      grown.has(site.family) &&
      (site.destination === undefined || site.destination !== now.destination)
    // A label whose link now has another destination counts as new.
    if (site.source === now.source && site.key !== now.key && site.destination !== undefined)
      continue
    if (site.source === now.source) unchanged.add(site.key)
    else if (!mayFollow || !graph.hasPath(site.source, now.source)) continue
    else if (!byKey.has(site.key) && !graph.isRepair(site.source, now.source))
      byKey.set(site.key, now.source)
    origins.set(now, site)
    bySite.set(site, now.source)
  }
  const before = propertyTagsOf(base.text)
  const after = propertyTagsOf(side.text)
  const added = after.filter((tag) => !before.includes(tag))
  for (const tag of before) {
    const successor = added.find((each) => graph.hasPath(`#${tag}`, `#${each}`))
    if (after.includes(tag) && !byKey.has(tagKey(tag))) unchanged.add(tagKey(tag))
    else if (successor !== undefined && !byKey.has(tagKey(tag))) {
      byKey.set(tagKey(tag), `#${successor}`)
    }
  }
  for (const key of unchanged) byKey.delete(key)
  return { ...side, origins, bySite, byKey }
}

/**
 * The families in which some name occurs more often on this side than in the base. Only they can have been rewritten: deleting or
 * reordering lines can put one name in the place of another, but adds no occurrence.
 */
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
