/** The segments and the words that the checks of losses, of doubles and of order compare. */
import { countsOf } from '../../basics/collections.ts'
import type { Span } from '../../markdown/span.ts'
import type { MergeConflict } from '../merged-text.ts'
import type { Outline } from '../outline.ts'
import { type Segment, segmentsOf, unnumberedText } from '../segments.ts'
import { mapThree, type Three } from '../three.ts'
import { lowerCaseWordsIn } from '../tokens.ts'

export type Segments = Readonly<Record<keyof MergeConflict, readonly Segment[]>>

/** A stretch with more changes than this counts as rewritten. */
export const changedSegmentsMax = 500

export function comparedSegments(merged: Outline, versions: Three<Outline>): Segments {
  // A view merges by key, and one of its lines cannot be chosen without the others.
  const segmentsIn = ({ text, viewSpecs }: Outline) => outside(segmentsOf(text), viewSpecs)
  const [base, committed, ours] = mapThree(versions, segmentsIn)
  return { base, committed, ours, merged: segmentsIn(merged) }
}

export function outside(segments: readonly Segment[], spans: readonly Span[]): readonly Segment[] {
  const sorted = spans.filter(({ from, to }) => from < to).sort((a, b) => a.from - b.from)
  let next = 0
  return segments.filter(({ from, to }) => {
    while ((sorted[next]?.to ?? Infinity) <= from) next++
    return (sorted[next]?.from ?? to) >= to
  })
}

/** How often each text has each word. Most segments are in all texts: they add the same to each count, and are left out. */
export function wordCountsOf(all: readonly (readonly Segment[])[]): Map<string, number>[] {
  const texts = all.map((segments) => countsOf(segments.map(unnumberedText)))
  return texts.map((counts) => {
    const words = new Map<string, number>()
    for (const [text, count] of counts) {
      const times = count - Math.min(...texts.map((each) => each.get(text) ?? 0))
      if (times === 0) continue
      for (const word of wordPartsIn(text)) words.set(word, (words.get(word) ?? 0) + times)
    }
    return words
  })
}

/** The words of a text, with those inside links and compounds: `plan.md` and `plan.txt` have one in common. */
export function wordPartsIn(text: string): readonly string[] {
  return lowerCaseWordsIn(text).flatMap((word) =>
    /\p{L}/u.test(word)
      ? (word.match(/(?:[\p{L}\p{M}\p{N}]|(?<=\d)[.,:/-](?=\d))+/gu) ?? [])
      : word,
  )
}
