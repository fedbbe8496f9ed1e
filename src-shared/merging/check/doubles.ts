/**
 * Reports duplicated text that has no conflict yet. Usually it is a segment that one side moved and reworded: it looks deleted in
 * one place and new in another, so the other side's edit of it is kept too. The texts do not show whether the two are the same
 * segment, so both stay.
 */
import { memoize, pushTo } from '../../basics/collections.ts'
import type { Span } from '../../markdown/span.ts'
import { itemFor, match } from '../matching.ts'
import { type MergeConflict, spanOver } from '../merged-text.ts'
import { type Segment, unnumberedText } from '../segments.ts'
import type { Three } from '../three.ts'
import { outside, type Segments, wordCountsOf, wordPartsIn } from './compared.ts'

/** Fewer doubled letters than this are chance, unless they are a third of their segment. */
const doubledLettersMin = 4

/** Limit on the duplicated words that are examined, the longest first. One conflict covers all words of its segment. */
export const doubledWordsMax = 100

interface Line extends Span {
  readonly words: ReadonlySet<string>
  /** In how many of the texts that it was compared with it is changed or moved. */
  readonly changes: number
}

type Lines = Readonly<Record<keyof MergeConflict, Set<Line>>>

export function withDoublesListed(
  { base, committed, ours, merged }: Segments,
  listed: readonly MergeConflict[],
): readonly MergeConflict[] {
  let conflicts = listed
  const spansIn = (name: keyof MergeConflict) => conflicts.map((conflict) => conflict[name])
  for (const find of [findEditedTwice, findAddedTwice]) {
    const found = find({
      base: outside(base, spansIn('base')),
      committed: outside(committed, spansIn('committed')),
      ours: outside(ours, spansIn('ours')),
      merged: outside(merged, spansIn('merged')),
    })
    conflicts = [...conflicts, ...found].sort((a, b) => a.merged.from - b.merged.from)
  }
  return conflicts
}

/** New segments that both sides put between the same old ones, and that other changes nearby made look like two additions. */
function findAddedTwice({ base, committed, ours, merged }: Segments): readonly MergeConflict[] {
  const old = new Set(['', ...base.map(unnumberedText)])
  const newOnes = (segments: readonly Segment[]) => {
    const texts = ['', ...segments.map(unnumberedText), '']
    const found = new Map<string, { segment: Segment; place: string }[]>()
    segments.forEach((segment, at) => {
      const [before, text, after] = texts.slice(at, at + 3) as [string, string, string]
      if (old.has(text)) return
      const place = old.has(before) && old.has(after) ? `${before}\n${after}` : ''
      pushTo(found, text, { segment, place })
    })
    return found
  }
  const theirs = newOnes(committed)
  const mine = newOnes(ours)
  return [...newOnes(merged)].flatMap(([text, copies]) => {
    const [one, ...more] = theirs.get(text) ?? []
    const [other, ...others] = mine.get(text) ?? []
    if (!one?.place || one.place !== other?.place) return []
    if (copies.length <= 1 + Math.max(more.length, others.length)) return []
    const extra = copies.findLast(({ place }) => place !== one.place) ?? copies[1]
    return {
      base: { from: 0, to: 0 },
      committed: spanOver([one.segment]),
      ours: spanOver([other.segment]),
      merged: spanOver([extra?.segment as Segment]),
    }
  })
}

/** Segments of the base that stand in both sides' versions. They are found by their words. */
function findEditedTwice({ base, committed, ours, merged }: Segments): readonly MergeConflict[] {
  const surplus = surplusOf(merged, [base, committed, ours])
  if (surplus.size === 0) return []
  const wordSetOf = memoize((text: string) => new Set(wordPartsIn(text)))
  const lines = {
    base: linesOf(base, [committed, ours], wordSetOf),
    committed: linesOf(committed, [base], wordSetOf),
    ours: linesOf(ours, [base], wordSetOf),
    merged: linesOf(merged, [committed], wordSetOf),
  }
  const conflicts: MergeConflict[] = []
  const words = [...surplus].flatMap(([word, count]) => Array<string>(count).fill(word))
  let tries = 0
  for (const word of words.sort((a, b) => b.length - a.length)) {
    if (!surplus.has(word)) continue
    if (++tries > doubledWordsMax) break
    const conflict = takeConflict(word, lines, surplus)
    if (conflict !== null) conflicts.push(conflict)
  }
  return conflicts
}

/** The segment that doubled the word, or null. Its lines and words are taken out of `lines` and `surplus`. */
function takeConflict(
  word: string,
  lines: Lines,
  surplus: Map<string, number>,
): MergeConflict | null {
  const base = closestTo(surplus, word, lines.base)
  const committed = base && closestTo(base.words, word, lines.committed)
  const ours = base && closestTo(base.words, word, lines.ours)
  const merged = ours && closestTo(ours.words, word, lines.merged)
  if (!base || !committed || !ours || !merged) return null
  const doubled = [...base.words].filter(
    (each) => surplus.has(each) && committed.words.has(each) && ours.words.has(each),
  )
  const letters = [...base.words].join('').length
  const isShort = doubled.join('').length < Math.min(doubledLettersMin, letters / 3)
  if (isShort && !identify(doubled, base, lines.base)) return null
  for (const each of doubled) {
    const left = (surplus.get(each) as number) - 1
    if (left > 0) surplus.set(each, left)
    else surplus.delete(each)
  }
  const take = (name: keyof Lines, line: Line): Span => {
    lines[name].delete(line)
    return spanOver([line])
  }
  return {
    base: take('base', base),
    committed: take('committed', committed),
    ours: take('ours', ours),
    merged: take('merged', merged),
  }
}

/** Whether the words are all that tells the line from the others, as a name or a number does among nearly equal items. */
function identify(words: readonly string[], line: Line, lines: ReadonlySet<Line>): boolean {
  const others = [...lines].filter((each) => each !== line)
  const own = [...line.words].filter((word) => !others.some((each) => each.words.has(word)))
  return own.length > 0 && own.every((word) => words.includes(word))
}

/** Of the most changed lines that have the word, the one with most of `words`. */
function closestTo(
  words: Pick<ReadonlySet<string>, 'has'>,
  word: string,
  lines: ReadonlySet<Line>,
): Line | undefined {
  const candidates = [...lines]
    .filter((line) => line.words.has(word))
    .map((line) => ({ line, shared: [...line.words].filter((each) => words.has(each)).length }))
  return candidates.sort((a, b) => b.line.changes - a.line.changes || b.shared - a.shared)[0]?.line
}

/** The words that the result has more often than the base and both sides' additions together, and by how much. */
function surplusOf(
  result: readonly Segment[],
  versions: Three<readonly Segment[]>,
): Map<string, number> {
  const [after, before, ...sides] = wordCountsOf([result, ...versions])
  const surplus = new Map<string, number>()
  for (const [word, count] of after ?? []) {
    const old = before?.get(word) ?? 0
    const most = sides.reduce((sum, side) => sum + Math.max(0, (side.get(word) ?? 0) - old), old)
    if (count > most) surplus.set(word, count - most)
  }
  return surplus
}

function linesOf(
  segments: readonly Segment[],
  others: readonly (readonly Segment[])[],
  wordSetOf: (text: string) => ReadonlySet<string>,
): Set<Line> {
  const names = new Map<string, number>()
  const itemsOf = (all: readonly Segment[]) =>
    all.map(unnumberedText).map((text) => itemFor(names, text, text.length))
  const items = itemsOf(segments)
  const unchanged = others.map((other) => new Set(match(items, itemsOf(other)).map(([at]) => at)))
  const lines = segments.map((segment, at) => ({
    ...spanOver([segment]),
    words: wordSetOf(unnumberedText(segment)),
    changes: unchanged.filter((positions) => !positions.has(at)).length,
  }))
  return new Set(lines)
}
