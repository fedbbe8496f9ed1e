/**
 * Ids of the parts of a table or list. A part of the base is identified by its position there, and a new part by a name, which can
 * be the same on both sides.
 */
import type { Three } from '../three.ts'
import type { Pairs } from './pairing.ts'

export type Id = number | string

/** The id of each part of a side. `nameOf` is given the ids so far. Equal names are numbered. */
export function idsOf(
  count: number,
  pairs: Pairs,
  nameOf: (at: number, ids: readonly Id[]) => string,
): readonly Id[] {
  const olds = new Map([...pairs].map(([old, now]) => [now, old]))
  const counts = new Map<string, number>()
  const ids: Id[] = []
  const newId = (name: string) => {
    counts.set(name, (counts.get(name) ?? 0) + 1)
    return `${name} ${counts.get(name)}`
  }
  for (let at = 0; at < count; at++) ids.push(olds.get(at) ?? newId(nameOf(at, ids)))
  return ids
}

/** The parts that a side deleted where it added others. Each may be the same part, rewritten. */
export function findReplaced(base: readonly Id[], side: readonly Id[]): ReadonlySet<Id> {
  const isOld = new Set(base)
  const isLeft = new Set(side)
  const withGaps = (ids: readonly Id[]) => {
    let gap: Id = -1
    return ids.map((id) => {
      if (isOld.has(id) && isLeft.has(id)) gap = id
      return { id, gap }
    })
  }
  const filled = new Set(withGaps(side).flatMap(({ id, gap }) => (isOld.has(id) ? [] : gap)))
  return new Set(
    withGaps(base).flatMap(({ id, gap }) => (!isLeft.has(id) && filled.has(gap) ? id : [])),
  )
}

/** Whether one side put a part between two that the other side replaced. The replacement belongs before it or behind it. */
export function isReplacementSplit([base, committed, ours]: Three<readonly Id[]>): boolean {
  const isOld = new Set(base)
  const splits = (side: readonly Id[], replaced: ReadonlySet<Id>) => {
    const olds = side.flatMap((id, at) => (isOld.has(id) ? at : []))
    return olds.slice(1).some((at, before) => {
      const last = olds[before] as number
      return at > last + 1 && replaced.has(side[last] as Id) && replaced.has(side[at] as Id)
    })
  }
  return splits(committed, findReplaced(base, ours)) || splits(ours, findReplaced(base, committed))
}
