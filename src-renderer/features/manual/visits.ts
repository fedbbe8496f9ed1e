/** The places that the reader has been to, for Back. The last one is shown. */
import type { Place } from './pages.ts'

export const visitsMax = 50

export interface Visit extends Place {
  /** The words of the search that led here. */
  readonly patterns: readonly RegExp[]
  /** Null until the page has been scrolled. */
  scrollTop: number | null
}

export function visitsAfter(
  visits: readonly Visit[],
  { page, heading }: Place,
  patterns: readonly RegExp[] = [],
): readonly Visit[] {
  const last = visits.at(-1)
  const earlier = last?.page === page && last.heading === heading ? visits.slice(0, -1) : visits
  return [...earlier, { page, heading, patterns, scrollTop: null }].slice(-visitsMax)
}
