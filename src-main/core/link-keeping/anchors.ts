/**
 * Recognizes a link in a later version of its text, also among others that are spelled alike. An anchor holds only short hashes, so it
 * may be stored and sent. Pure.
 */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { textOf } from '../../../src-shared/canvas/canvas.ts'
import {
  asMarkdown,
  cardAt,
  projectCanvas,
  sourceEdits,
} from '../../../src-shared/canvas/projection.ts'
import { byTarget } from '../../../src-shared/files/links.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { areHeld, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { commonEnd, commonStart } from '../../../src-shared/merging/common-ends.ts'
import { markOf } from '../../logic/edits/rewrites/records.ts'
import { linksWithViews } from '../../logic/evaluator/view-links.ts'
import { eachNamingLink } from './meanings.ts'

export interface Anchor {
  /** Of the link's path as it is written, as in a note's records of rewrites. */
  readonly mark: string
  /** Of the words before and after it in its line, and of the lines above and below. */
  readonly around: readonly number[]
}

export interface Site extends Anchor {
  readonly link: MarkdownLink
}

/** Whether Quire's rewrites may have turned a link with the first mark into one with the second. */
export type IsRewrite = (before: string, after: string) => boolean

/** On each side of a link, in UTF-16 units. */
const aroundLength = 64

/** The parts of `around` that must be equal (0 before, 1 after, 2 above, 3 below), from the best evidence to the worst. */
const evidence = [
  [0, 1, 2, 3],
  [0, 1, 2],
  [0, 1, 3],
  [0, 1],
  [0, 2],
  [0],
  [1, 3],
  [2, 3],
  [1],
  [2],
  [3],
  [],
]

/** The text in which a note's links are found: its Markdown, or the YAML of a view spec. */
export function linkedText(kind: DataKind | null, text: string): string {
  return kind === 'base' ? text : asMarkdown(kind, text)
}

/** Turns edits of `linkedText(kind, text)` into edits of `text`. */
export function editsInNote(
  kind: DataKind | null,
  text: string,
  edits: readonly Edit[],
): readonly Edit[] {
  return kind === 'base' ? edits : sourceEdits(kind, text, edits)
}

/** None in a note with more than `noteLinksMax` links. */
export function sitesIn(markdown: string, kind: DataKind | null = null): readonly Site[] {
  const all = linksWithViews(markdown, kind)
  if (!areHeld(all)) return []
  const links = [...eachNamingLink(all)].filter(({ path }) => path !== '').sort(byTarget)
  // Paths and labels are left out of the words, so that a rewritten link does not change the anchors beside it.
  const spans = links
    .flatMap(({ pathSpan, labelSpan }) => (labelSpan === null ? [pathSpan] : [pathSpan, labelSpan]))
    .sort((a, b) => a.from - b.from)
  const offsets = new Map<Span, number>()
  let words = ''
  let end = 0
  for (const span of spans) {
    words += markdown.slice(end, Math.max(end, span.from))
    end = Math.max(end, span.to)
    offsets.set(span, words.length)
  }
  words += markdown.slice(end)
  return links.map((link) => ({
    link,
    mark: markOf(markdown.slice(link.pathSpan.from, link.pathSpan.to)),
    around: wordsAround(words, offsets.get(link.pathSpan) ?? 0).map(shortHash),
  }))
}

/** The sites in `linkedText(kind, text)`. A file's card has no words around its link, so the card's id counts as a part of the line. */
export function sitesInNote(kind: DataKind | null, text: string): readonly Site[] {
  const sites = sitesIn(linkedText(kind, text), kind)
  if (kind !== 'canvas') return sites
  const { cards } = projectCanvas(text)
  return sites.map((site) => {
    const card = cardAt(cards, site.link)
    const id = card === undefined ? 0 : shortHash(textOf(card.node, 'id'))
    return { ...site, around: site.around.map((hash, part) => (part < 2 ? hash ^ id : hash)) }
  })
}

function wordsAround(words: string, offset: number): readonly string[] {
  const linesOf = (from: number, to: number) => words.slice(Math.max(0, from), to).split(/[\r\n]+/)
  const above = linesOf(offset - 4 * aroundLength, offset)
  const below = linesOf(offset, offset + 4 * aroundLength)
  return [
    (above.at(-1) ?? '').slice(-aroundLength),
    (below[0] ?? '').slice(0, aroundLength),
    (above.at(-2) ?? '').slice(-aroundLength),
    (below[1] ?? '').slice(0, aroundLength),
  ]
}

/** FNV-1a, folded to 16 bits: too few to guess the words from. */
function shortHash(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return (hash ^ (hash >>> 16)) & 0xffff
}

/** For each of the `later` links that is one of the `earlier` ones, that one. Equally good pairs are made in order. */
export function pairLinks<Earlier extends Anchor, Later extends Anchor>(
  earlier: readonly Earlier[],
  later: readonly Later[],
  isRewrite: IsRewrite = () => false,
): ReadonlyMap<Later, Earlier> {
  const pairs = new Map<Later, Earlier>()
  const left = new Set(earlier)
  for (const parts of evidence) {
    if (left.size === 0 || pairs.size === later.length) break
    const keyOf = ({ around }: Anchor) => parts.map((part) => around[part]).join()
    const candidates = Map.groupBy(left, keyOf)
    const unpaired = later.filter((each) => !pairs.has(each))
    const mayBeRewrite = parts.length > 1 ? isRewrite : () => false
    for (const [key, group] of Map.groupBy(unpaired, keyOf)) {
      for (const [now, was] of pairAlike(candidates.get(key) ?? [], group, mayBeRewrite)) {
        pairs.set(now, was)
        left.delete(was)
      }
    }
  }
  return pairs
}

/** Of links with the same words around them, as in a list. */
function pairAlike<Earlier extends Anchor, Later extends Anchor>(
  earlier: readonly Earlier[],
  later: readonly Later[],
  isRewrite: IsRewrite,
): ReadonlyMap<Later, Earlier> {
  // A rename may give one link the spelling that its neighbor had.
  const isInPlace = ({ mark }: Earlier, at: number): boolean =>
    mark === later[at]?.mark || isRewrite(mark, later[at]?.mark ?? '')
  if (earlier.length === later.length && earlier.every(isInPlace))
    return new Map(later.map((each, at) => [each, earlier[at] as Earlier]))
  const pairs = new Map<Later, Earlier>()
  const byMark = Map.groupBy(earlier, ({ mark }) => mark)
  const claim = (each: Later, mark: string | undefined): void => {
    const found = mark === undefined ? undefined : byMark.get(mark)?.shift()
    if (found === undefined) return
    pairs.set(each, found)
    if (byMark.get(found.mark)?.length === 0) byMark.delete(found.mark)
  }
  for (const each of later) claim(each, each.mark)
  for (const each of later.filter((it) => !pairs.has(it))) {
    const former = [...byMark.keys()].find((mark) => isRewrite(mark, each.mark))
    claim(each, former)
  }
  return pairs
}

/** Links, names in views, and the marks that turn them into code or a comment. */
const linkLike =
  /`+|~~~|%%|<!--|-->|\[\[.*?\]\]|\]\((?:.*\)|.*)|\]:.*|(?:link|file|linksTo)\(\s*\\?["'].*|(?:src|href|poster|data)\s*=\s*(?:"[^"\n]*|'[^'\n]*|\S*)/gi

/** False if the lines that the edit has touched show the same links. Much faster than a parse, but blind to indented code. */
export function mayChangeLinks(before: string, after: string): boolean {
  if (before === after) return false
  const start = commonStart(before, after)
  const end = commonEnd(before, after, Math.min(before.length, after.length) - start)
  if (start < (frontMatterOf(after)?.end ?? 0)) return true
  const linksIn = (text: string): string => {
    const lineEnd = text.indexOf('\n', text.length - end)
    const from = start === 0 ? 0 : text.lastIndexOf('\n', start - 1) + 1
    return (text.slice(from, lineEnd < 0 ? undefined : lineEnd).match(linkLike) ?? []).join('\n')
  }
  return linksIn(before) !== linksIn(after)
}
