/** Finds the counterpart of each segment in a later version of the text. */

import { countsOf } from '../basics/collections.ts'
import type { Pair } from './align.ts'
import { repeatedTexts, type SegmentLink } from './entries.ts'
import { isCorrection } from './likeness.ts'
import { type Item, itemFor, match } from './matching.ts'
import { isListed, type Segment, untickedText } from './segments.ts'
import { type SharedWords, withoutStrays } from './stray-words.ts'
import { isNumber, lettersOf, wordTokensOf } from './tokens.ts'

/** In order. Segments without a link were deleted from the old text or added to the new one. `rival` is the other side's version. */
export function linksBetween(
  old: readonly Segment[],
  other: readonly Segment[],
  rival: readonly Segment[] = old,
): readonly SegmentLink[] {
  const names = new Map<string, number>()
  const repeated = new Set([old, other].flatMap(repeatedTexts))
  const isRepeated = (segment: Segment) => repeated.has(untickedText(segment))
  // A repeated task is named without its tick, or ticking it would look like a move to where its unticked twin stands.
  const items = (segments: readonly Segment[]) =>
    segments.map((segment) => {
      const { text, parents = '' } = segment
      return isRepeated(segment)
        ? itemFor(names, untickedText(segment) + parents, text.length * repeatedWeight)
        : itemFor(names, text, text.length)
    })
  const links: (readonly SegmentLink[])[] = []
  let at = 0
  let otherAt = 0
  const all = items(old)
  const others = items(other)
  const same = match(all, others)
  const moved = findMovedSegments(
    all,
    others,
    same,
    (at) => isListed(old[at] as Segment) && isRepeated(old[at] as Segment),
  )
  const left = new Set(moved.old.size === 0 ? [] : rival.map(({ text }) => text))
  const selectChanged = (segments: readonly Segment[], positions: ReadonlySet<number>) =>
    new Set([...positions].filter((position) => !left.has((segments[position] as Segment).text)))
  const contested = { old: selectChanged(old, moved.old), other: selectChanged(other, moved.other) }
  for (const [from, otherFrom] of [...same, [old.length, other.length] as const]) {
    const between = { from: at, to: from, otherFrom: otherAt, otherTo: otherFrom }
    links.push(linkReworded(old, other, between, { moved, contested }))
    if (from < old.length) {
      links.push([{ from, to: from + 1, otherFrom, otherTo: otherFrom + 1 }])
    }
    at = from + 1
    otherAt = otherFrom + 1
  }
  return links.flat()
}

/** A line that repeats says little about where it belongs: the date above a checklist outweighs the whole list. */
const repeatedWeight = 1 / 256

interface Word {
  readonly text: string
  readonly letters: number
  readonly isAddress: boolean
  /** Index of its segment. */
  readonly segment: number
}

/** Links between the segments of a stretch in which no two are equal: those that share enough of their letters. */
function linkReworded(
  old: readonly Segment[],
  other: readonly Segment[],
  range: SegmentLink,
  { moved, contested }: Readonly<Record<'moved' | 'contested', Moved>>,
): readonly SegmentLink[] {
  const { from, to, otherFrom, otherTo } = range
  if (from === to || otherFrom === otherTo) return []
  const words = wordsOfSegments(old, from, to).filter(({ segment }) => !moved.old.has(segment))
  const otherWords = wordsOfSegments(other, otherFrom, otherTo).filter(
    ({ segment }) => !moved.other.has(segment),
  )
  const shared = new Map<string, SharedWords>()
  for (const [at, otherAt] of pairEqualWords(words, otherWords)) {
    const word = words[at] as Word
    const otherWord = otherWords[otherAt] as Word
    const key = `${word.segment} ${otherWord.segment}`
    const both = shared.get(key) ?? {
      segment: word.segment,
      other: otherWord.segment,
      letters: 0,
      words: [],
    }
    both.letters += Math.min(word.letters, otherWord.letters)
    both.words.push(word.text.toLowerCase())
    shared.set(key, both)
  }
  const letters = lettersIn(words)
  const otherLetters = lettersIn(otherWords)
  const isEnough = (shared: number, all: number, both: SharedWords) =>
    shared >= all * sharedLettersMin(old[both.segment] as Segment, other[both.other] as Segment)
  const unsplit = withoutStrays([...shared.values()], 'segment', other)
  const pairs = withOneRowEach(withoutStrays(unsplit, 'other', old), old, other)
  const alike = new Set(
    pairs.filter((both) => {
      const fewest = Math.min(letters.get(both.segment) ?? 0, otherLetters.get(both.other) ?? 0)
      return isEnough(both.letters, fewest, both)
    }),
  )
  // A segment may be split and each part extended. Then only the parts together are similar to it.
  const known = new Set([...alike].map(({ segment }) => segment))
  const parts = lettersIn(pairs)
  const linked = pairs.filter((both) => {
    const { segment } = both
    const isPart =
      !known.has(segment) && isEnough(parts.get(segment) ?? 0, letters.get(segment) ?? 0, both)
    return isPart || alike.has(both)
  })
  const links: SegmentLink[] = []
  for (const both of withoutMovesInside(linked, contested)) addLink(links, both.segment, both.other)
  return links
}

/**
 * The parts of a split or joined segment must not enclose a moved segment that the other side changed, or the change would not follow
 * the move. Of two such parts only the more similar one stays linked.
 */
function withoutMovesInside(pairs: readonly SharedWords[], moved: Moved): readonly SharedWords[] {
  const hasBetween = (segments: ReadonlySet<number>, from: number, to: number) => {
    for (let at = from + 1; at < to; at++) if (segments.has(at)) return true
    return false
  }
  const encloses = (last: SharedWords, next: SharedWords) =>
    (last.segment === next.segment && hasBetween(moved.other, last.other, next.other)) ||
    (last.other === next.other && hasBetween(moved.old, last.segment, next.segment))
  const retained: SharedWords[] = []
  for (const next of pairs) {
    const rivals = retained.splice(retained.findLastIndex((last) => !encloses(last, next)) + 1)
    const isBest = rivals.every(({ letters }) => letters < next.letters)
    for (const each of isBest ? [next] : rivals) retained.push(each)
  }
  return retained
}

/** Rows match one to one, best match first: users do not split or join rows, and rows of numbers all look similar. */
function withOneRowEach(
  pairs: readonly SharedWords[],
  old: readonly Segment[],
  other: readonly Segment[],
): readonly SharedWords[] {
  const isRows = (both: SharedWords) =>
    old[both.segment]?.form === 'row' && other[both.other]?.form === 'row'
  const used = new Set<number>()
  const otherUsed = new Set<number>()
  const chosen = new Set<SharedWords>()
  for (const both of pairs.filter(isRows).sort((a, b) => b.letters - a.letters)) {
    if (used.has(both.segment) || otherUsed.has(both.other)) continue
    used.add(both.segment)
    otherUsed.add(both.other)
    chosen.add(both)
  }
  return pairs.filter((both) => !isRows(both) || chosen.has(both))
}

/** The fraction of the shorter segment's letters that two segments must share to be linked. */
function sharedLettersMin(segment: Segment, other: Segment): number {
  if (segment.form === 'row' && other.form === 'row') return 0
  if (segment.form === 'row' || other.form === 'row') return Infinity
  return segment.form === 'task' && other.form === 'task' ? 0.7 : 0.5
}

/** Links are added in order. Two links that share a segment are joined. */
function addLink(links: SegmentLink[], segment: number, other: number): void {
  const last = links.at(-1)
  if (last !== undefined && (segment < last.to || other < last.otherTo)) {
    const to = Math.max(last.to, segment + 1)
    links[links.length - 1] = { ...last, to, otherTo: Math.max(last.otherTo, other + 1) }
  } else links.push({ from: segment, to: segment + 1, otherFrom: other, otherTo: other + 1 })
}

function wordsOfSegments(segments: readonly Segment[], from: number, to: number): readonly Word[] {
  const words: Word[] = []
  for (let segment = from; segment < to; segment++) {
    for (const token of wordTokensOf((segments[segment] as Segment).text)) {
      const { text, kind } = token
      words.push({ text, letters: lettersOf(token), isAddress: kind === 'address', segment })
    }
  }
  return words
}

function lettersIn(
  words: readonly Pick<Word, 'segment' | 'letters'>[],
): ReadonlyMap<number, number> {
  const letters = new Map<number, number>()
  for (const word of words) {
    letters.set(word.segment, (letters.get(word.segment) ?? 0) + word.letters)
  }
  return letters
}

/** A word that each side has once identifies its segment better than the words that all items of a list share. */
const uniqueWeight = 3

/**
 * Pairs equal words, ignoring case. In gaps with the same number of words on both sides, it also pairs corrected words and
 * numbers: a changed price is still the price of the same thing. Likewise a new URL behind the same label.
 */
function pairEqualWords(words: readonly Word[], others: readonly Word[]): readonly Pair[] {
  const names = new Map<string, number>()
  const counts = [words, others].map((all) => countsOf(all.map(({ text }) => text.toLowerCase())))
  const items = (all: readonly Word[]) =>
    all.map(({ text, letters }) => {
      const word = text.toLowerCase()
      const isUnique = counts.every((each) => each.get(word) === 1)
      return itemFor(names, word, isUnique ? uniqueWeight * letters : letters)
    })
  const equal = match(items(words), items(others))
  const positions: Pair[] = []
  let at = 0
  let otherAt = 0
  for (const [next, otherNext] of [...equal, [words.length, others.length] as const]) {
    // If the gaps differ in length, compare them only up to the end of the current segment.
    const isWhole = next - at === otherNext - otherAt
    const end = isWhole ? next : endOfSegment(words, at, next)
    const otherEnd = isWhole ? otherNext : endOfSegment(others, otherAt, otherNext)
    for (; end - at === otherEnd - otherAt && at < end; at++, otherAt++) {
      const one = words[at] as Word
      const other = others[otherAt] as Word
      const isLabeled = positions.at(-1)?.[0] === at - 1 && words[at - 1]?.segment === one.segment
      const isRelinked = isLabeled && one.isAddress && other.isAddress
      const isRecounted = isNumber(one.text) && isNumber(other.text)
      if (isRelinked || isRecounted || isCorrection(one.text, other.text))
        positions.push([at, otherAt])
    }
    if (next < words.length) positions.push([next, otherNext])
    at = next + 1
    otherAt = otherNext + 1
  }
  return positions
}

/** Where the segment of the word before ends. */
function endOfSegment(words: readonly Word[], from: number, to: number): number {
  let end = from
  while (end < to && words[end]?.segment === words[from - 1]?.segment) end++
  return end
}

/** Segments that were moved unchanged. They are excluded from similarity matching. */
interface Moved {
  readonly old: ReadonlySet<number>
  readonly other: ReadonlySet<number>
}

/**
 * The segments that were moved unchanged. A repeated item at a new position may be a duplicate of one that was reworded in place, so
 * it does not count as moved.
 */
function findMovedSegments(
  old: readonly Item[],
  other: readonly Item[],
  same: readonly Pair[],
  isRepeatedItem: (at: number) => boolean,
): Moved {
  const known = new Set(same.map(([at]) => at))
  const otherKnown = new Set(same.map(([, at]) => at))
  const positions = new Map<number, number[]>()
  other.forEach(({ name }, at) => {
    if (!otherKnown.has(at)) positions.set(name, [...(positions.get(name) ?? []), at])
  })
  const moved = { old: new Set<number>(), other: new Set<number>() }
  old.forEach(({ name }, at) => {
    const position = known.has(at) || isRepeatedItem(at) ? undefined : positions.get(name)?.shift()
    if (position === undefined) return
    moved.old.add(at)
    moved.other.add(position)
  })
  return moved
}
