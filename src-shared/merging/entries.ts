/**
 * Entries: a date, a name or a heading with the lines under it. In diaries, recipes and checklists these lines repeat from entry
 * to entry, so only the first line tells which of several equal lines is meant.
 */
import { countsOf } from '../basics/collections.ts'
import type { Hunk } from './align.ts'
import { isBreakBefore, type TextVersion } from './fragments.ts'
import { isListed, type Segment, untickedText } from './segments.ts'

/** Segments [from, to) of the old text became [otherFrom, otherTo) of the new one: as they were, reworded, split or joined. */
export type SegmentLink = Hunk

type Linker = (old: readonly Segment[], other: readonly Segment[]) => readonly SegmentLink[]

/**
 * Links two versions with `link`, and then keeps each entry's lines within that entry. Matching by text alone would pair a line
 * that was ticked with its unticked twin in a new entry, or a line of a deleted entry with its twin in the one before.
 */
export function linksByEntry(
  old: TextVersion,
  other: TextVersion,
  link: Linker,
): readonly SegmentLink[] {
  const counts = [old, other].map(({ segments }) => countsOf(segments.map(({ text }) => text)))
  const isUnique = ({ text }: Segment) => counts.every((each) => (each.get(text) ?? 0) <= 1)
  const before = entriesOf(old, isUnique)
  const after = entriesOf(other, isUnique)
  const added = confineLinks(link(old.segments, other.segments), before, after, link)
  // An entry that was deleted is a new one when the versions are swapped.
  const backwards: Linker = (one, another) => link(another, one).map(reverseLink)
  return confineLinks(added.map(reverseLink), after, before, backwards).map(reverseLink)
}

/**
 * The texts, ignoring checkboxes, that occur more than once. If half of a list's items do, all of them count: the others may only
 * seem unique because their duplicates were reworded. Such texts are weak evidence of which line is which.
 */
export function repeatedTexts(segments: readonly Segment[]): readonly string[] {
  const texts = segments.map(untickedText)
  const counts = countsOf(texts)
  const found: (readonly string[])[] = []
  for (let from = 0, to = 1; from < segments.length; from = to++) {
    const isItem = (at: number) => at < segments.length && isListed(segments[at] as Segment)
    while (isItem(from) && isItem(to)) to++
    const run = texts.slice(from, to)
    const repeated = run.filter((text) => (counts.get(text) as number) > 1)
    found.push(2 * repeated.length >= run.length ? run : repeated)
  }
  return found.flat()
}

interface Entries {
  readonly segments: readonly Segment[]
  /** The first segment of each entry, ascending. */
  readonly starts: readonly number[]
}

function entriesOf(version: TextVersion, isUnique: (segment: Segment) => boolean): Entries {
  const { segments } = version
  const starts = segments.flatMap((segment, at) =>
    !isListed(segment) && segment.head < 0 && isUnique(segment) && isBreakBefore(version, at)
      ? [at]
      : [],
  )
  return { segments, starts }
}

function reverseLink({ from, to, otherFrom, otherTo }: SegmentLink): SegmentLink {
  return { from: otherFrom, to: otherTo, otherFrom: from, otherTo: to }
}

/** Links an entry again, with its own counterpart alone, if some of its links reach into an entry that only `other` has. */
function confineLinks(
  links: readonly SegmentLink[],
  one: Entries,
  other: Entries,
  link: Linker,
): readonly SegmentLink[] {
  const isLinked = new Uint8Array(other.segments.length)
  for (const { otherFrom, otherTo } of links) isLinked.fill(1, otherFrom, otherTo)
  const newStarts = other.starts.filter((at) => isLinked[at] === 0)
  if (newStarts.length === 0) return links
  const found: (readonly SegmentLink[])[] = []
  let next = 0
  let nextNew = 0
  const consumeBefore = (end: number) => {
    const first = next
    while ((links[next]?.from ?? end) < end) next++
    return links.slice(first, next)
  }
  const linksOfEntry = (from: number, to: number): readonly SegmentLink[] => {
    const entryLinks = consumeBefore(to)
    const first = entryLinks[0]
    const last = entryLinks.at(-1)
    if (first?.from !== from || last === undefined || last.to > to) return entryLinks
    const { otherFrom } = first
    while ((newStarts[nextNew] ?? Infinity) < otherFrom) nextNew++
    const otherTo = newStarts[nextNew] ?? Infinity
    // Strays are the links that reach past the start of the next new entry. Twins are equal lines, as `isSameLine` sees it.
    const strays = entryLinks.filter((each) => each.otherFrom > otherTo)
    const areTwins = (each: SegmentLink) => isSameLine(each, one.segments, other.segments)
    if (strays.length === 0 || !strays.every(areTwins)) return entryLinks
    const again = link(one.segments.slice(from, to), other.segments.slice(otherFrom, otherTo)).map(
      (each) => shiftLink(each, from, otherFrom),
    )
    // Unless half of the strays find a twin in their own entry, they were right: a new first line was only put above them.
    const found = again.filter((each) => each.from >= (strays[0] as SegmentLink).from)
    // A line's first words are no twin of it while the whole line stands further down.
    const lengthOf = (each: SegmentLink) => other.segments[each.otherFrom]?.text.length ?? 0
    const whole = new Set(
      strays.flatMap((each) =>
        one.segments[each.from]?.text === other.segments[each.otherFrom]?.text ? each.from : [],
      ),
    )
    const isStub = (each: SegmentLink) =>
      whole.has(each.from) && 2 * lengthOf(each) < (one.segments[each.from]?.text.length ?? 0)
    const areFound = 2 * found.length >= strays.length && found.every(areTwins)
    return areFound && !found.some(isStub) ? again : entryLinks
  }
  for (const [at, from] of one.starts.entries()) {
    found.push(consumeBefore(from), linksOfEntry(from, one.starts[at + 1] ?? one.segments.length))
  }
  return [...found.flat(), ...links.slice(next)]
}

/** Whether a link joins two single segments that are equal but for a tick, or for words added at the end. */
function isSameLine(
  link: SegmentLink,
  segments: readonly Segment[],
  others: readonly Segment[],
): boolean {
  if (link.to - link.from !== 1 || link.otherTo - link.otherFrom !== 1) return false
  const [one, other] = [segments[link.from], others[link.otherFrom]].map(
    (segment) => `${untickedText(segment as Segment)} `,
  ) as [string, string]
  return one.startsWith(other) || other.startsWith(one)
}

function shiftLink(link: SegmentLink, by: number, otherBy: number): SegmentLink {
  const { from, to, otherFrom, otherTo } = link
  return {
    from: from + by,
    to: to + by,
    otherFrom: otherFrom + otherBy,
    otherTo: otherTo + otherBy,
  }
}

/** A paragraph, list or table without a blank line in it. */
interface Run {
  readonly from: number
  to: number
  /** Its segments that are not indented under another. */
  tops: number
  readonly form: 'list' | 'table' | 'other'
}

/**
 * For each segment of a side, whether it is an item or row of a list or table that the base has too. A blank line begins another
 * list, except between single items, which are one loose list.
 */
export function inOldLists(version: TextVersion, isOld: (at: number) => boolean): Uint8Array {
  const { segments } = version
  const runs: Run[] = []
  segments.forEach((segment, at) => {
    const form = isListed(segment) ? 'list' : segment.form === 'row' ? 'table' : 'other'
    if (isBreakBefore(version, at)) runs.push({ from: at, to: at, tops: 0, form })
    const run = runs.at(-1) as Run
    run.to = at + 1
    if (segment.head < 0) run.tops++
  })
  const isLoose = (at: number) => runs[at]?.form === 'list' && runs[at].tops === 1
  const found = new Uint8Array(segments.length)
  for (let first = 0, last = 0; first < runs.length; first = ++last) {
    while (isLoose(last) && isLoose(last + 1)) last++
    const [{ from, form }, { to }] = [runs[first], runs[last]] as [Run, Run]
    let at = from
    while (at < to && !isOld(at)) at++
    if (form !== 'other' && at < to) found.fill(1, from, to)
  }
  return found
}
