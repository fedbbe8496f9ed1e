/**
 * Lists a segment that both sides rewrote in its place, so that none of its words shows the two results to be rivals. The rules list
 * most of these. They miss one that a side also joined to the next sentence, or took out of its list or table.
 */
import { memoize } from '../../basics/collections.ts'
import { alignTexts } from '../align.ts'
import { likeness } from '../likeness.ts'
import { cellsMax } from '../matching.ts'
import type { MergeConflict } from '../merged-text.ts'
import { type Segment, unnumberedText, untickedText } from '../segments.ts'
import { otherSide, type Side } from '../three.ts'
import { lowerCaseWordsIn } from '../tokens.ts'
import { changedSegmentsMax, outside, type Segments } from './compared.ts'
import { withSegmentsListed } from './order.ts'

const textOf = (segment: Segment) => unnumberedText(segment).trim()

export function withRewrittenListed(
  segments: Segments,
  listed: readonly MergeConflict[],
): readonly MergeConflict[] {
  const spansIn = (name: keyof Segments) => listed.map((each) => each[name])
  const texts = {
    base: new Set(segments.base.map(textOf)),
    committed: new Set(segments.committed.map(textOf)),
    ours: new Set(segments.ours.map(textOf)),
  }
  const gone = new Set(
    outside(segments.base, spansIn('base')).filter(
      (each) => !texts.committed.has(textOf(each)) && !texts.ours.has(textOf(each)),
    ),
  )
  if (gone.size === 0) return listed
  const unlisted = new Set(outside(segments.merged, spansIn('merged')).map(textOf))
  const findRewrittenBy = (side: Side) => {
    const isOwn = (text: string) =>
      unlisted.has(text) && !texts.base.has(text) && !texts[otherSide(side)].has(text)
    return rewrittenIn(segments.base, segments[side], gone, isOwn)
  }
  const theirs = findRewrittenBy('committed')
  const faulty = [...findRewrittenBy('ours')].flatMap(([base, ours]) => {
    const committed = theirs.get(base)
    return committed === undefined ? [] : { base, committed, ours }
  })
  return withSegmentsListed(segments, listed, faulty)
}

/** For each of the `gone` segments that the side rewrote, the index of what stands in its place, by its own index. */
function rewrittenIn(
  base: readonly Segment[],
  side: readonly Segment[],
  gone: ReadonlySet<Segment>,
  isOwn: (text: string) => boolean,
): ReadonlyMap<number, number> {
  const wordsOf = memoize((segment: Segment) => lowerCaseWordsIn(untickedText(segment)))
  const areAlike = (one: Segment, other: Segment) => likeness(wordsOf(one), wordsOf(other)) > 0
  const found = new Map<number, number>()
  for (const hunk of alignTexts(base.map(textOf), side.map(textOf), changedSegmentsMax)) {
    const removed = base.slice(hunk.from, hunk.to)
    const added = side.slice(hunk.otherFrom, hunk.otherTo)
    if (!removed.some((old) => gone.has(old)) || removed.length * added.length > cellsMax) continue
    const own = added.filter((each) => isOwn(textOf(each)) && wordsOf(each).length > 0)
    const stranger = own.find((each) => !removed.some((old) => areAlike(old, each)))
    const oldWords = new Set(removed.flatMap(wordsOf))
    for (const [at, old] of removed.entries()) {
      if (!gone.has(old) || wordsOf(old).length === 0) continue
      if (added.some((each) => areAlike(old, each))) continue
      const before = removed[at - 1]
      const after = removed[at + 1]
      // The new words may have become the end of the sentence before, or the start of the one after.
      const isJoined = (each: Segment) =>
        old.form === 'sentence' &&
        ((before && areAlike(before, each) && !oldWords.has(wordsOf(each).at(-1) as string)) ||
          (after && areAlike(after, each) && !oldWords.has(wordsOf(each)[0] as string)))
      const version = stranger ?? own.find(isJoined)
      if (version) found.set(hunk.from + at, hunk.otherFrom + added.indexOf(version))
    }
  }
  return found
}
