import type { Item, Pair } from './matching.ts'

/** Segments that were moved unchanged. They are excluded from similarity matching. */
export interface Moved {
  readonly old: ReadonlySet<number>
  readonly other: ReadonlySet<number>
}

/**
 * The segments that were moved unchanged. A repeated item at a new position may be a duplicate of one that was reworded in place, so
 * it does not count as moved.
 */
export function movedAmong(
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
