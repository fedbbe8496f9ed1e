import type { Item, Pair } from './matching.ts'

/** Segments that were moved unchanged. They are excluded from similarity matching. */
export interface Moved {
  readonly old: ReadonlySet<number>
  readonly other: ReadonlySet<number>
}

/** A repeated item that stands elsewhere now may be a twin of one that was reworded in its place, so it is not excluded. */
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
