import { firstWhere } from '../basics/collections.ts'
import type { NoteId } from '../basics/ids.ts'

export interface Age {
  readonly id: NoteId
  readonly updatedAt: string
}

interface ListPosition extends Age {
  readonly pinned: boolean
}

/** More rows than any screen has. */
export const firstRowsMax = 100

/** Newest first. */
export function byAge(a: Age, b: Age): number {
  if (a.updatedAt !== b.updatedAt) return a.updatedAt < b.updatedAt ? 1 : -1
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0
}

/** As the window lists all notes: pinned ones first. */
export function inListOrder(a: ListPosition, b: ListPosition): number {
  return a.pinned === b.pinned ? byAge(a, b) : a.pinned ? -1 : 1
}

/** The first `firstRowsMax` rows in list order, without trashed and archived notes. */
export function topOf<
  P extends ListPosition & { readonly trashed: boolean; readonly archived: boolean },
>(rows: Iterable<P>): P[] {
  const top: P[] = []
  for (const row of rows)
    if (!row.trashed && !row.archived) keepBest(top, row, firstRowsMax, inListOrder)
  return top
}

/** Adds an item to a sorted list of the best `limit` items. */
export function keepBest<T>(
  best: T[],
  item: T,
  limit: number,
  compare: (a: T, b: T) => number,
): void {
  const last = best[limit - 1]
  if (last !== undefined && compare(item, last) >= 0) return
  const at = firstWhere(best, (other) => compare(other, item) > 0)
  best.splice(at, 0, item)
  if (best.length > limit) best.pop()
}
