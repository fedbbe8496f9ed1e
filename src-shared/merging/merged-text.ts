import type { Span } from '../markdown/span.ts'
import type { Three } from './three.ts'

export interface MergedText {
  readonly text: string
  /** The conflicts, in order: both sides changed one sentence, item, row or line, and the result equals neither version. */
  readonly conflicts: readonly MergeConflict[]
}

/** The range of one conflict in the three inputs and in the result. */
export interface MergeConflict {
  readonly base: Span
  readonly committed: Span
  readonly ours: Span
  readonly merged: Span
}

export function overlap(one: Span, other: Span): boolean {
  return one.from < other.to && other.from < one.to
}

/** From the start of the first span to the end of the last. */
export function spanOver(spans: readonly Span[]): Span {
  const from = spans[0]?.from ?? 0
  return { from, to: Math.max(from, spans.at(-1)?.to ?? 0) }
}

/** Both lists as one, in order. A conflict of `others` that overlaps one of `first` is left out. */
export function joinConflicts(
  first: readonly MergeConflict[],
  others: readonly MergeConflict[],
): readonly MergeConflict[] {
  const rest = others.filter(({ merged }) => !first.some((each) => overlap(each.merged, merged)))
  return [...first, ...rest].sort((a, b) => a.merged.from - b.merged.from)
}

/** The conflict of parts that begin at these positions of the three texts and of the result. */
export function shiftConflict(
  conflict: MergeConflict,
  starts: Three<number>,
  start: number,
): MergeConflict {
  const shift = ({ from, to }: Span, by: number) => ({ from: from + by, to: to + by })
  return {
    base: shift(conflict.base, starts[0]),
    committed: shift(conflict.committed, starts[1]),
    ours: shift(conflict.ours, starts[2]),
    merged: shift(conflict.merged, start),
  }
}
