/**
 * Rewrites links after notes were renamed or moved, and `#tags` after a tag was. A plan names them by how they are written, not
 * by position, so it still fits a text that was edited since, and can be applied again after a crash.
 */

import type { NoteId } from '../basics/ids.ts'
import { fileNameOf } from '../basics/paths.ts'
import { applyEdits, type Edit } from '../markdown/edits.ts'
import { escapeForQuote } from '../markdown/front-matter-links.ts'
import { noteLinksMax } from '../markdown/limits.ts'
import { allLinksOf, areHeld, type MarkdownLink } from '../markdown/links.ts'
import { exactPath, resolveInFolder } from '../markdown/paths.ts'
import type { Span } from '../markdown/span.ts'
import { eachTag } from '../markdown/tags.ts'
import { splitNoteEnding } from '../notes/file-names.ts'
import { foldName } from '../notes/scope.ts'
import {
  attributeSource,
  destinationSource,
  isPlainPath,
  labelSource,
  pathLink,
  reaches,
  spellPath,
} from './link-spelling.ts'
import type { LinkLocation, LinkName, NameTable } from './name-table.ts'
import { linkNameOf } from './note-links.ts'
import { type NoteNames, pathOf } from './note-names.ts'

/** The parts of a link that a repair may change, as source text. A tag's path is its name. */
type Written = readonly [form: LinkName['form'] | 'tag', path: string, label: string | null]

/** One link of a text. If `after` equals `before`, it is only a placeholder for a link that looks like a rewritten one. */
export interface LinkRewrite {
  readonly before: Written
  readonly after: Written
  /** The note that the link means; null for a link that is not rewritten. */
  readonly target: NoteId | null
  /** The words around the link. They tell equal links apart in a text that has gained or lost some. */
  readonly around: string
}

/** The names, and the place of the linking note, before or after the rename. */
interface LinkView {
  readonly names: NameTable
  readonly from: LinkLocation
}

export interface RepairContext extends RepairRules {
  readonly before: LinkView
  readonly after: LinkView
  /** Whether the link means an attachment, which goes before a note of that name. */
  isFile(link: MarkdownLink): boolean
  /** Whether the link spells a notebook's name that the rename gives up. */
  isGivenUp?(name: LinkName): boolean
}

interface RepairRules {
  /** Rewrites that go before the rules: those that undo an earlier repair. One that would lose its link's target is left out. */
  readonly preferred?: readonly LinkRewrite[]
}

interface Site {
  readonly link: { readonly pathSpan: Span; readonly labelSpan: Span | null }
  readonly written: Written
  readonly around: string
}

interface LinkSite extends Site {
  readonly link: MarkdownLink
  readonly name: LinkName
  /** The link is all of the first line, so an unnamed note takes its name from it. */
  readonly isFirstLine: boolean
}

/** On each side of a link, in UTF-16 units. */
const aroundLength = 24

interface PlannedRepair {
  /** In the order of the text, and empty if no link has to change. */
  readonly plan: readonly LinkRewrite[]
  /** They carry it out on this very text. */
  readonly edits: readonly Edit[]
}

export function planRepair(text: string, context: RepairContext): PlannedRepair {
  const links = allLinksOf(text)
  if (!areHeld(links)) return planByKind(eachSite(text, links), context)
  const sites = [...eachSite(text, links)]
  const preferred = preferredRewrites(text, sites, context)
  const all = sites.map((site): LinkRewrite => {
    const { written, around } = site
    const change = preferred.get(site) ?? rewrite(site, context)
    return {
      before: written,
      after: change?.after ?? written,
      target: change?.target ?? null,
      around,
    }
  })
  const keys = new Set(all.filter(isChange).flatMap((each) => [each.before, each.after].map(keyOf)))
  const plan = all.filter(({ before }) => keys.has(keyOf(before)))
  return { plan, edits: editsOf(sites, plan) }
}

/**
 * For more than `noteLinksMax` links. The edits are complete. The plan names links that are written alike once, and no more than that
 * many: a link that it leaves out still finds its note by the former name.
 */
function planByKind(sites: IteratorObject<LinkSite>, context: RepairContext): PlannedRepair {
  const kinds = new Map<string, LinkRewrite>()
  const edits = sites
    .flatMap((site) => {
      const change = rewrite(site, context)
      const siteEdits = editsAt(site, change?.after)
      if (change !== null && siteEdits.length > 0 && kinds.size < noteLinksMax)
        kinds.set(keyOf(site.written), { ...change, before: site.written, around: site.around })
      return siteEdits
    })
    .toArray()
  return { plan: [...kinds.values()], edits }
}

/** Names may have changed since the earlier repair, so that a link's former spelling now opens another note. */
function preferredRewrites(
  text: string,
  sites: readonly LinkSite[],
  { before, after, isFile, preferred = [] }: RepairContext,
): ReadonlyMap<Site, LinkRewrite> {
  const pairs = matchRewrites(sites, preferred)
  if (pairs.size === 0) return pairs
  const undone = applyEdits(text, editsOf(sites, preferred))
  const restored = [...eachSite(undone, allLinksOf(undone))]
  for (const [at, site] of sites.entries()) {
    const found = isFile(site.link) ? null : before.names.resolve(before.from, site.name)
    const name = restored[at]?.name
    const then = name === undefined ? null : after.names.resolve(after.from, name)
    if (found !== null && then?.note.id !== found.note.id) pairs.delete(site)
  }
  return pairs
}

/** The edits that carry out a plan; none if the text shows that it was carried out already. */
export function repairEdits(text: string, plan: readonly LinkRewrite[]): readonly Edit[] {
  if (plan[0]?.before[0] === 'tag') return plannedEdits([...eachTagSite(text)], plan)
  const links = allLinksOf(text)
  const sites = eachSite(text, links)
  return areHeld(links) ? plannedEdits([...sites], plan) : editsByKind(sites, plan)
}

/** A link that may be the result of the plan stays. */
function editsByKind(sites: IteratorObject<Site>, plan: readonly LinkRewrite[]): readonly Edit[] {
  const kinds = new Map(plan.map(({ before, after }) => [keyOf(before), after]))
  for (const { after } of plan) kinds.delete(keyOf(after))
  return sites.flatMap((site) => editsAt(site, kinds.get(keyOf(site.written)))).toArray()
}

function plannedEdits(sites: readonly Site[], plan: readonly LinkRewrite[]): readonly Edit[] {
  const present = new Set(sites.map(({ written }) => keyOf(written)))
  const results = new Set(plan.map(({ after }) => keyOf(after)))
  const sources = plan.map(({ before }) => keyOf(before))
  const isUntouched = sources.some((key) => present.has(key) && !results.has(key))
  const isAsPlanned = () => {
    const known = new Set([...sources, ...results])
    const keys = sites.map(({ written }) => keyOf(written)).filter((key) => known.has(key))
    return keys.join('\n') === sources.join('\n')
  }
  return isUntouched || isAsPlanned() ? editsOf(sites, plan) : []
}

function editsOf(sites: readonly Site[], plan: readonly LinkRewrite[]): readonly Edit[] {
  const rewrites = matchRewrites(sites, plan)
  // A link that was copied meanwhile follows the last of its kind. A further tag is the user's own.
  const links = plan.filter(({ before }) => before[0] !== 'tag')
  const last = new Map(links.map((each) => [keyOf(each.before), each]))
  return sites.flatMap((site) =>
    editsAt(site, (rewrites.get(site) ?? last.get(keyOf(site.written)))?.after),
  )
}

function editsAt({ link, written }: Site, [, path, label]: Written = written): readonly Edit[] {
  const { pathSpan, labelSpan } = link
  const edits: Edit[] = []
  if (path !== written[1]) edits.push({ from: pathSpan.from, to: pathSpan.to, insert: path })
  if (label !== written[2] && label !== null && labelSpan !== null)
    edits.push({ from: labelSpan.from, to: labelSpan.to, insert: label })
  return edits
}

export function invertRewrites(plan: readonly LinkRewrite[]): readonly LinkRewrite[] {
  return plan.map((each) => ({ ...each, before: each.after, after: each.before }))
}

function rewrite(
  site: LinkSite,
  { before, after, isFile, isGivenUp }: RepairContext,
): Pick<LinkRewrite, 'after' | 'target'> | null {
  const { link, name, written } = site
  const found = before.names.resolve(before.from, name)
  if (found === null || found.by === 'id' || isFile(link)) return null
  // Such a link only happens to reach its own note. Rewriting it would replace what the user typed.
  if (site.isFirstLine && found.note.isDerived && found.note.id === before.from.id) return null
  const old = found.note
  const note = after.names.get(old.id)
  if (note === undefined) return null
  const now = after.names.resolve(after.from, name)
  // Its note has gone ahead into the renamed notebook.
  const isLeftBehind = old.folder === note.folder && isGivenUp?.(name) === true
  const mayStayFormer = found.by === 'former' && !isLeftBehind
  const isRight = now?.note.id === note.id && (now.by !== 'former' || mayStayFormer)
  // A link by a title or a former name may have the new name already.
  const isAhead = found.by !== 'name' && now?.by === 'name'
  const isRenamed = old.name !== note.name && found.by !== 'alias' && !isAhead
  const isIndirect = now?.by === 'former' || now?.by === 'alias'
  const plainness = plainnessOf(before, name, old)
  const isPlain = (path: string) => plainnessOf(after, { ...name, name: path }, note) >= plainness
  if (isRight && !isRenamed && (isIndirect || isPlain(name.name))) return null
  const escapeQuotes = (source: string) => escapeForQuote(source, link.quote)
  const follows = isRenamed && written[2] === escapeQuotes(labelSource(name.form, old.name))
  const label = follows ? escapeQuotes(labelSource(name.form, note.name)) : written[2]
  const path = respell(site, { old, note, view: after, quoted: escapeQuotes, isPlain })
  return { after: [name.form, path, label], target: note.id }
}

/** How well the link works as a plain path: 2 on every disk, 1 where spelling is forgiven, 0 not at all. */
function plainnessOf({ names, from }: LinkView, link: LinkName, note: NoteNames): number {
  if (!isPlainPath(names, from, link, note)) return 0
  if (!reaches(names, from, { ...link, name: exactPath(link.name) }, note)) return 0
  const path = resolveInFolder(from.folder, link.name)?.normalize()
  return ['', note.ending].some((end) => path === (pathOf(note) + end).normalize()) ? 2 : 1
}

interface Respelling {
  readonly old: NoteNames
  readonly note: NoteNames
  readonly view: LinkView
  quoted(source: string): string
  /** Whether the path works in other editors as well as the link did. */
  isPlain(path: string): boolean
}

/** The link's path with only its name changed, or else the note's whole path. */
function respell(
  { link, name, written }: LinkSite,
  { old, note, view, quoted, isPlain }: Respelling,
): string {
  const { form } = name
  const source = (path: string) => {
    if (link.kind === 'html') return attributeSource(path)
    return quoted(form === 'wiki' ? path : destinationSource(path, link.isAngled))
  }
  const isBare = foldName(name.name).endsWith(foldName(old.name))
  const ending = isBare ? '' : splitNoteEnding(name.name).ending
  const file = spellPath(form, note.name) + ending
  const folderOf = (path: string) => path.slice(0, path.length - fileNameOf(path).length)
  const isRight = (path: string) =>
    reaches(view.names, view.from, { form, name: path }, note) && isPlain(path)
  // A slash in the old name was no folder.
  const hasFolder = !old.name.includes('/')
  if (file !== ending && isRight((hasFolder ? folderOf(name.name) : '') + file)) {
    return (hasFolder ? folderOf(written[1]) : '') + source(file)
  }
  return source(pathLink(view.names, view.from, note, { like: name, ending }))
}

function* eachSite(text: string, links: Iterable<MarkdownLink>): Generator<LinkSite> {
  const head = /^(\s*(?:#{1,6}[ \t]+)?)(.*)/.exec(text) ?? []
  for (const link of links) {
    const name = linkNameOf(link)
    if (name === null || name.name === '' || link.isExternal) continue
    const { pathSpan, labelSpan } = link
    // In `[Plan]` and `[Plan][]` the label is what finds the definition.
    const isKey = link.kind === 'reference' && link.to - (labelSpan?.to ?? 0) <= '][]'.length
    const label = labelSpan === null || isKey ? null : text.slice(labelSpan.from, labelSpan.to)
    const path = text.slice(pathSpan.from, pathSpan.to)
    const isFirstLine =
      link.from === head[1]?.length && link.to - link.from === head[2]?.trimEnd().length
    const around = wordsAround(text, link)
    yield { link, name, written: [name.form, path, label], around, isFirstLine }
  }
}

export function* eachTagSite(text: string): Generator<Site> {
  for (const tag of eachTag(text))
    yield {
      link: { pathSpan: { from: tag.from + 1, to: tag.to }, labelSpan: null },
      written: ['tag', tag.name, null],
      around: wordsAround(text, tag),
    }
}

function wordsAround(text: string, { from, to }: Span): string {
  const before = text.slice(Math.max(0, from - aroundLength), from).replace(/^.*\n/s, '')
  const after = text.slice(to, to + aroundLength).replace(/\n.*$/s, '')
  return `${before}\n${after}`
}

function keyOf(written: Written): string {
  return JSON.stringify(written)
}

function isChange({ before, after }: LinkRewrite): boolean {
  return keyOf(before) !== keyOf(after)
}

/** Pairs links with the rewrites that are written like them: in order, and if their numbers differ, first by the words around. */
function matchRewrites(sites: readonly Site[], plan: readonly LinkRewrite[]) {
  const pairs = new Map<Site, LinkRewrite>()
  const groups = new Map<string, { sites: Site[]; rewrites: LinkRewrite[] }>()
  for (const each of plan) {
    const key = keyOf(each.before)
    const group = groups.get(key) ?? { sites: [], rewrites: [] }
    groups.set(key, group)
    group.rewrites.push(each)
  }
  for (const site of sites) groups.get(keyOf(site.written))?.sites.push(site)
  for (const group of groups.values()) {
    const left = new Set(group.rewrites)
    const claim = (site: Site, fits: (each: LinkRewrite) => boolean): void => {
      for (const each of pairs.has(site) ? [] : left) {
        if (!fits(each)) continue
        left.delete(each)
        return void pairs.set(site, each)
      }
    }
    if (group.sites.length !== left.size) {
      for (const site of group.sites) claim(site, ({ around }) => around === site.around)
    }
    for (const site of group.sites) claim(site, () => true)
  }
  return pairs
}
