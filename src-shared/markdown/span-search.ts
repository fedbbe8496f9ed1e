/** Questions about ranges that are in order and do not overlap. */
import { firstWhere } from '../basics/collections.ts'
import type { Span } from './span.ts'

/** The index of the first span that ends behind `at`. */
function indexFrom(spans: readonly Span[], at: number): number {
  return firstWhere(spans, ({ to }) => to > at)
}

/** The span that holds the unit at this offset, or else the next one. */
export function spanFrom<T extends Span>(spans: readonly T[], at: number): T | undefined {
  return spans[indexFrom(spans, at)]
}

export function isCovered(spans: readonly Span[], at: number): boolean {
  return (spanFrom(spans, at)?.from ?? Number.POSITIVE_INFINITY) <= at
}

/** The parts of the spans that lie within the range. */
export function spansWithin(spans: readonly Span[], { from, to }: Span): readonly Span[] {
  return spans
    .slice(indexFrom(spans, from), indexFrom(spans, to) + 1)
    .map((span) => ({ from: Math.max(from, span.from), to: Math.min(to, span.to) }))
    .filter((span) => span.from < span.to)
}
