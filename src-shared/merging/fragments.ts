/** The fragments of the merged text, and the white space between them. A segment is a sentence in prose, otherwise a line. */
import { assert } from '../basics/assert.ts'
import { lineBreakOf } from '../basics/line-break.ts'
import type { Span } from '../markdown/span.ts'
import { isListed, type Segment } from './segments.ts'
import { bothSides, otherSide, type Side } from './three.ts'

/** Of segments or tokens, by index. */
export type Range = Span

export interface TextVersion {
  readonly text: string
  readonly segments: readonly Segment[]
}

export interface TextVersions {
  readonly base: TextVersion
  readonly committed: TextVersion
  readonly ours: TextVersion
}

/** One or more segments of the merged text, with the corresponding segments of each version (null: none). */
export interface Fragment {
  readonly text: string
  readonly base: Range | null
  readonly committed: Range | null
  readonly ours: Range | null
  /** The fragment is one of two conflicting versions that are both kept. */
  readonly isVersion: boolean
}

/** The white space between the last fragment of `before` and `next`. */
export function spaceBetween(
  versions: TextVersions,
  before: readonly Fragment[],
  next: Fragment,
): string {
  const last = before.at(-1) as Fragment
  const direct = (side: keyof TextVersions) => {
    const one = last[side]
    const other = next[side]
    const isDirect = one !== null && other !== null && one.to === other.from
    return isDirect ? spaceBefore(versions[side], other.from) : null
  }
  const committed = direct('committed')
  const ours = direct('ours')
  if (committed !== null && ours !== null) {
    return fitting(versions, last, next, committed === direct('base') ? ours : committed)
  }
  const known =
    committed ??
    ours ??
    betweenVersions(versions, before, next) ??
    inOneList(versions, before, next) ??
    betweenParagraphs(versions, last, next) ??
    widest(versions, before, next)
  return fitting(versions, last, next, known)
}

/** The white space before the first fragment or after the last. */
export function spaceAt(end: 'start' | 'end', { base, committed, ours }: TextVersions): string {
  const at = ({ text, segments }: TextVersion) => {
    if (end === 'start') return text.slice(0, segments[0]?.from ?? 0)
    return text.slice(segments.at(-1)?.to ?? 0)
  }
  // A side that deleted all text does not decide the outer white space.
  if (committed.segments.length === 0) return at(ours)
  return at(committed) === at(base) && ours.segments.length > 0 ? at(ours) : at(committed)
}

/** The white space between a segment and the one before it. */
export function spaceBefore({ text, segments }: TextVersion, at: number): string {
  return text.slice(segments[at - 1]?.to ?? 0, segments[at]?.from ?? text.length)
}

/** Whether a blank line, a heading, or the edge of a list, table or code block parts a segment from the one before it. */
export function isBreakBefore(version: TextVersion, at: number): boolean {
  const last = version.segments[at - 1]
  const next = version.segments[at]
  if (last === undefined || next === undefined) return true
  if (next.head >= 0 || next.indent >= 2) return false // inside an item or a code block
  if (last.form === 'heading' || next.form === 'heading') return true
  if (/^\[\^[^\s[\]]+\]:/.test(next.text)) return true // a footnote's definition
  return structureOf(last) !== structureOf(next) || hasBlankLine(spaceBefore(version, at))
}

/** What a segment is a part of. */
export function structureOf(segment: Segment): Segment['form'] {
  return isListed(segment) ? 'item' : segment.form
}

export function hasBlankLine(space: string): boolean {
  return space.indexOf('\n') < space.lastIndexOf('\n')
}

/** A blank line if the committed version has several paragraphs, else nothing. Null unless `next` begins the own version. */
function betweenVersions(
  { committed }: TextVersions,
  before: readonly Fragment[],
  next: Fragment,
): string | null {
  if (!next.isVersion || next.committed !== null) return null
  const run = before.slice(before.findLastIndex(({ ours }) => ours !== null) + 1)
  const first = run.findIndex(({ isVersion }) => isVersion)
  if (first < 0) return null
  const spaces = run
    .slice(first + 1)
    .map((fragment) => spaceBefore(committed, sourceRange(fragment).from))
  return spaces.find(hasBlankLine) ?? ''
}

/** The item spacing of either fragment's list; null unless both fragments are list items. */
function inOneList(
  versions: TextVersions,
  before: readonly Fragment[],
  next: Fragment,
): string | null {
  const one = sourceRange(before.at(-1) as Fragment)
  const other = sourceRange(next)
  const above = versions[one.side]
  const below = versions[other.side]
  const isItem = ({ segments }: TextVersion, at: number) => {
    const segment = segments[at]
    return segment !== undefined && isListed(segment)
  }
  if (!isItem(above, one.to - 1) || !isItem(below, other.from)) return null
  if (isItem(below, other.from - 1)) return spaceBefore(below, other.from)
  if (isItem(above, one.to)) return spaceBefore(above, one.to)
  // Two new lists of several items stay two, unless both sides wrote them under one new line.
  const followsOld = () =>
    before.findLast((fragment) => fragment[other.side] !== null)?.base !== null
  const areEntries = isItem(above, one.to - 2) && isItem(below, other.from + 1) && followsOld()
  if (!areEntries) return ''
  return other.from === 0 ? null : spaceBefore(below, other.from)
}

/** A blank line between two sides' new paragraphs, where the lower one had none above it: at the start, or below a heading. */
function betweenParagraphs(versions: TextVersions, last: Fragment, next: Fragment): string | null {
  const one = sourceRange(last)
  const other = sourceRange(next)
  const above = versions[one.side]
  const below = versions[other.side]
  if (last.base || next.base || last.isVersion || next.isVersion || last[other.side]) return null
  if (!isBreakBefore(above, one.to) || !isBreakBefore(below, other.from)) return null
  if (other.from > 0 && hasBlankLine(spaceBefore(below, other.from))) return null
  const following = above.segments[one.to]?.form ?? 'heading'
  const isApart =
    hasBlankLine(spaceBefore(above, one.to)) && (other.from === 0 || following !== 'heading')
  // The first words of an empty note are lines, as at the end of any text.
  const isFirst = other.from === 0 && one.to < above.segments.length
  const isProse = isFirst && above.segments[one.to - 1]?.form === 'sentence'
  return isApart || isProse || last.text.startsWith('>') ? lineBreakOf(above.text).repeat(2) : null
}

/** The widest white space that either side has between `next` and the nearest earlier fragment from that side. */
function widest(versions: TextVersions, before: readonly Fragment[], next: Fragment): string {
  const last = before.at(-1) as Fragment
  const { committed, ours } = last
  // The white space after an own addition goes before the committed version, which stands between it and the own one.
  const isParted = ours !== null && committed === null && next.isVersion && next.ours === null
  let found = isParted ? spaceBefore(versions.ours, ours.to) : ''
  for (const side of bothSides) {
    const to = next[side]?.from
    if (to === undefined) continue
    // A new first line that moved with its paragraph takes the white space that the mover put before that.
    const mover = otherSide(side)
    if (to === 0 && next.base === null && last[side] && last[mover])
      return spaceBefore(versions[mover], last[mover].to)
    const from =
      before.findLast((fragment) => (fragment[side]?.to ?? to + 1) <= to)?.[side]?.to ?? 0
    for (let at = Math.max(from, 1); at <= to; at++) {
      const space = spaceBefore(versions[side], at)
      if (widthOf(space) > widthOf(found)) found = space
    }
  }
  return found
}

/** More line breaks are wider than any number of spaces. */
function widthOf(space: string): number {
  return space.split('\n').length * 1000 + Math.min(space.length, 999)
}

/**
 * `space`, or what must stand instead: only sentences may share a line. An empty `space` leaves the choice open, and two sentences
 * then share a line if either did before.
 */
function fitting(versions: TextVersions, last: Fragment, next: Fragment, space: string): string {
  if (space.includes('\n')) return space
  // A line has the form of the side whose text stands.
  const authorOf = (fragment: Fragment) => {
    const isOf = (side: Side) =>
      fragment[side] && textOfRange(versions[side], fragment[side]) === fragment.text
    return sourceRange(isOf('committed') && !isOf('ours') ? { ...fragment, ours: null } : fragment)
  }
  const one = authorOf(last)
  const other = authorOf(next)
  const end = one.to - 1
  const start = other.from
  const segments = [versions[one.side].segments[end], versions[other.side].segments[start]]
  const lineEnd =
    isBeforeCrlf(versions[one.side], end) || isBeforeCrlf(versions[other.side], start)
      ? '\r\n'
      : '\n'
  // Without a blank line, text next to a table would be parsed as a row.
  if ((segments[0]?.form === 'row') !== (segments[1]?.form === 'row')) return lineEnd + lineEnd
  if (segments.some((segment) => segment?.form !== 'sentence')) return lineEnd
  if (space !== '') return space
  if (!sharesLine(versions[one.side], end) && !sharesLine(versions[other.side], start))
    return lineEnd
  return /[。！？．｡」』）”’》】]$/.test(last.text) ? '' : ' '
}

/** Whether CRLF follows the segment. */
function isBeforeCrlf({ text, segments }: TextVersion, at: number): boolean {
  return text.startsWith('\r\n', segments[at]?.to)
}

function sourceRange({ committed, ours }: Fragment): Range & { readonly side: Side } {
  if (ours !== null) return { ...ours, side: 'ours' }
  assert(committed !== null, 'what stands in the merged text was in one of the two')
  return { ...committed, side: 'committed' }
}

function sharesLine(version: TextVersion, at: number): boolean {
  return sharesLineWith(version, at, at - 1) || sharesLineWith(version, at, at + 1)
}

/** Whether two neighboring segments stand on one line. */
export function sharesLineWith(version: TextVersion, at: number, other: number): boolean {
  const last = Math.max(at, other)
  if (last === 0 || last >= version.segments.length) return false
  return !spaceBefore(version, last).includes('\n')
}

export function textOfRange(version: TextVersion, { from, to }: Range): string {
  const parts = version.segments.slice(from, to).map(({ text }, at) => {
    return at === 0 ? text : spaceBefore(version, from + at) + text
  })
  return parts.join('')
}
