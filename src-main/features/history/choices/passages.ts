/**
 * Splits the texts of a merge into passages (sentences or lines), and works out which passage of a side is its new version of which
 * original passage. `disputes.ts` needs this to replace only what both sides edited.
 */

import { countsOf, firstWhere } from '../../../../src-shared/basics/collections.ts'
import { numberedListsIn } from '../../../../src-shared/markdown/list-numbers.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { cellsMax } from '../../../../src-shared/merging/matching.ts'
import { outlineOf } from '../../../../src-shared/merging/outline.ts'
import { type Segment, segmentsOf } from '../../../../src-shared/merging/segments.ts'
import { mergesByKey } from '../../../../src-shared/rebasing/decision.ts'

/** A sentence in prose, otherwise a line. */
export interface Passage extends Segment {
  /** Equal for passages that differ only in white space or in a list marker that says nothing. */
  readonly key: string
  /** Its number is content, such as a day [W4]. */
  readonly hasFixedNumber: boolean
}

export interface SplitText {
  readonly text: string
  readonly passages: readonly Passage[]
  /** How many passages have each key. */
  readonly counts: ReadonlyMap<string, number>
}

const marker = /^[\s>]*(?:\d{1,9}[.)]|[-*+])\s/

export function keyOf(text: string, hasFixedNumber = false): string {
  return (hasFixedNumber ? text : text.replace(marker, '-')).replace(/\s+/g, '')
}

/** The smallest range that covers the spans, of which there is at least one. */
export function hullOf(spans: readonly Span[]): Span {
  return {
    from: Math.min(...spans.map(({ from }) => from)),
    to: Math.max(...spans.map(({ to }) => to)),
  }
}

/** The lists that have an item with one of `fixedWords` keep their numbers. */
export function splitText(text: string, fixedWords: ReadonlySet<string> = new Set()): SplitText {
  const lists = fixedWords.size === 0 ? [] : numberedListsIn(text)
  const fixed = lists.filter((list) => list.some(({ words }) => fixedWords.has(words)))
  const lines = new Set(fixed.flat().map(({ lineFrom }) => lineFrom))
  const passages = segmentsOf(text).map((each) => {
    const hasFixedNumber = lines.has(each.from)
    return { ...each, key: keyOf(each.text, hasFixedNumber), hasFixedNumber }
  })
  return { text, passages, counts: countsOf(passages.map(({ key }) => key)) }
}

const viewSpecRangeCache = new WeakMap<SplitText, readonly Span[]>()

/** Whether the range lies in an embedded view spec: a `base` code fence, whose YAML is merged by key. */
export function isInViewSpecFence(whole: SplitText, range: Span): boolean {
  if (!viewSpecRangeCache.has(whole))
    viewSpecRangeCache.set(
      whole,
      /base\s/i.test(whole.text) ? outlineOf(whole.text).viewSpecs.filter(mergesByKey) : [],
    )
  return (
    viewSpecRangeCache.get(whole)?.some(({ from, to }) => from <= range.from && range.to <= to) ===
    true
  )
}

/** The passages that overlap `range`. */
export function overlapping({ passages }: SplitText, range: Span): readonly Passage[] {
  if (range.from === range.to) return []
  return passages.slice(
    firstWhere(passages, ({ to }) => to > range.from),
    firstWhere(passages, ({ from }) => from >= range.to),
  )
}

/** The passages that overlap `range`, cut to it. */
export function passagesIn(whole: SplitText, range: Span): readonly Passage[] {
  return overlapping(whole, range).map((each) => {
    const from = Math.max(each.from, range.from)
    const to = Math.min(each.to, range.to)
    return { ...each, from, to, text: whole.text.slice(from, to) }
  })
}

function wordsOf({ key, text }: Passage): readonly string[] {
  const content = key.startsWith('-') ? text.replace(/^[\s>]*\d+[.)]/, '') : text
  return content.toLowerCase().match(/\p{Script=Han}|[\p{L}\p{N}]+/gu) ?? []
}

/** Pairs passages one to one, starting with those that share the most words. Beyond `cellsMax` comparisons it pairs none. */
export function pairByWords(
  some: readonly Passage[],
  others: readonly Passage[],
): Map<Passage, Passage> {
  const pairs = new Map<Passage, Passage>()
  if (some.length * others.length > cellsMax) return pairs
  const otherWords = others.map((other) => ({ other, words: new Set(wordsOf(other)) }))
  const scored = some.flatMap((one) => {
    const own = [...new Set(wordsOf(one))]
    return otherWords.map(({ other, words }) => {
      const shared = own.filter((word) => words.has(word)).length
      return { one, other, score: shared && shared / (own.length + words.size) }
    })
  })
  const taken = new Set<Passage>()
  for (const { one, other, score } of scored.sort((a, b) => b.score - a.score)) {
    if (score === 0 || pairs.has(one) || taken.has(other)) continue
    pairs.set(one, other)
    taken.add(other)
  }
  return pairs
}

/** A passage that was rewritten entirely shares no word with its original, and is paired by its position. */
export function pairVersions(
  old: readonly Passage[],
  written: readonly Passage[],
): Map<Passage, Passage> {
  const pairs = pairByWords(old, written)
  const paired = new Set(pairs.values())
  const rest = written.filter((each) => !paired.has(each))
  for (const each of old) {
    const version = pairs.has(each) ? undefined : rest.shift()
    if (version !== undefined) pairs.set(each, version)
  }
  return pairs
}

const rewordingCache = new WeakMap<SplitText, ReadonlyMap<number, Passage>>()

/** Maps the offset of a passage of `base` to its rewording anywhere in `side`, which keeps more than half of its words. */
function rewordingsOf(base: SplitText, side: SplitText): ReadonlyMap<number, Passage> {
  const known = rewordingCache.get(side)
  if (known !== undefined) return known
  const onlyIn = (one: SplitText, other: SplitText) =>
    one.passages.filter(({ key }) => !other.counts.has(key))
  const found = new Map<number, Passage>()
  for (const [original, version] of pairByWords(onlyIn(base, side), onlyIn(side, base))) {
    const old = wordsOf(original)
    const words = new Set(wordsOf(version))
    if (old.filter((word) => words.has(word)).length * 2 > old.length)
      found.set(original.from, version)
  }
  rewordingCache.set(side, found)
  return found
}

/** What one side did within a conflict. */
export interface SideEdits {
  /** Maps each original passage that the side changed to its new version. */
  readonly versions: ReadonlyMap<Passage, Passage>
  readonly added: readonly Passage[]
  readonly deleted: readonly Passage[]
  /** The versions that have taken in words of a deleted passage. */
  readonly joined: readonly Passage[]
  /** True if the side may have joined or split passages. */
  readonly isRegrouped: boolean
}

/** `originals` are the conflict's passages in `base`, and `range` is the conflict's range in `side`. */
export function editsOf(
  base: SplitText,
  originals: readonly Passage[],
  side: SplitText,
  range: Span,
): SideEdits {
  const surplus = ({ key }: Passage): number =>
    (side.counts.get(key) ?? 0) - (base.counts.get(key) ?? 0)
  const changed = originals.filter((each) => surplus(each) < 0)
  const written = passagesIn(side, range).filter((each) => surplus(each) > 0)
  // The side may have moved its version away, and written something else in its place.
  const moved = new Map<Passage, Passage>()
  for (const original of changed) {
    const version = rewordingsOf(base, side).get(original.from)
    if (version && (version.to <= range.from || version.from >= range.to))
      moved.set(original, version)
  }
  const stayed = changed.filter((each) => !moved.has(each))
  const versions = new Map([...moved, ...pairVersions(stayed, written)])
  const paired = new Set(versions.values())
  const rest = written.filter((each) => !paired.has(each))
  // A passage that consists mostly of words which the originals have lost was split off, and does not count as added.
  const remaining = new Set([...versions.values()].flatMap(wordsOf))
  const missing = new Set(changed.flatMap(wordsOf).filter((word) => !remaining.has(word)))
  const added = rest.filter((each) => {
    const words = wordsOf(each)
    return words.filter((word) => missing.has(word)).length * 2 <= words.length
  })
  const deleted = changed.filter((each) => !versions.has(each))
  const gone = new Set(deleted.flatMap(wordsOf))
  const joined = [...versions].flatMap(([original, version]) => {
    const old = new Set(wordsOf(original))
    return wordsOf(version).some((word) => gone.has(word) && !old.has(word)) ? version : []
  })
  const isRegrouped = added.length < rest.length || joined.length > 0
  return { versions, added, deleted, joined, isRegrouped }
}
