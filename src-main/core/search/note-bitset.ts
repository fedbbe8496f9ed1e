/** A set of notes is a bitset indexed by doc number (see `SegmentSet`). */
export type NoteBitset = Int32Array

export function hasBit(set: NoteBitset, docNumber: number): boolean {
  return ((set[docNumber >> 5] as number) & (1 << docNumber)) !== 0
}

export function countOf(set: NoteBitset): number {
  let count = 0
  for (let at = 0; at < set.length; at++)
    for (let bits = set[at] as number; bits !== 0; bits &= bits - 1) count++
  return count
}

export function union(one: NoteBitset, other: NoteBitset): NoteBitset {
  const both = one.slice()
  for (let at = 0; at < both.length; at++) both[at] = (both[at] as number) | (other[at] as number)
  return both
}

export function intersection(one: NoteBitset, other: NoteBitset): NoteBitset {
  const both = one.slice()
  for (let at = 0; at < both.length; at++) both[at] = (both[at] as number) & (other[at] as number)
  return both
}

export function isEmpty(set: NoteBitset): boolean {
  for (let at = 0; at < set.length; at++) if (set[at] !== 0) return false
  return true
}

/** What one table tells about a term. */
export interface TableMatches {
  readonly possible: NoteBitset
  /** Those of them that have it for sure. */
  readonly certain: NoteBitset
}
