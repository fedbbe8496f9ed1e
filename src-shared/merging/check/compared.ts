/** The segments that the checks of doubles and of order compare. */
import type { Span } from '../../markdown/span.ts'
import type { MergeConflict } from '../merged-text.ts'
import type { Outline } from '../outline.ts'
import { type Segment, segmentsOf } from '../segments.ts'
import { mapThree, type Three } from '../three.ts'

export type Segments = Readonly<Record<keyof MergeConflict, readonly Segment[]>>

export function comparedSegments(merged: Outline, versions: Three<Outline>): Segments {
  // A view merges by key, and one of its lines cannot be chosen without the others.
  const segmentsIn = ({ text, bases }: Outline) => outside(segmentsOf(text), bases)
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
