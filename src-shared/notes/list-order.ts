import type { NoteId } from '../base/ids.ts'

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

/** The first `firstRowsMax` rows in list order, without trashed notes. */
export function topOf<P extends ListPosition & { readonly trashed: boolean }>(
  places: Iterable<P>,
): P[] {
  const top: P[] = []
  for (const position of places) {
    const last = top[firstRowsMax - 1]
    if (position.trashed || (last !== undefined && inListOrder(last, position) < 0)) continue
    const above = top.findLastIndex((other) => inListOrder(other, position) < 0)
    top.splice(above + 1, 0, position)
    top.length = Math.min(top.length, firstRowsMax)
  }
  return top
}
