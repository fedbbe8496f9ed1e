/** The order of keys, items, rows and columns, once each has an id. */
import { firstWhere } from '../../basics/collections.ts'
import type { Three } from '../three.ts'

/** The longest ascending subsequence of distinct numbers. */
export function ascending(numbers: readonly number[]): ReadonlySet<number> {
  const ends: number[] = []
  const before = new Map<number, number | undefined>()
  for (const number of numbers) {
    const low = firstWhere(ends, (end) => end >= number)
    before.set(number, ends[low - 1])
    ends[low] = number
  }
  const found = new Set<number>()
  for (let last = ends.at(-1); last !== undefined; last = before.get(last)) found.add(last)
  return found
}

/** For each of the distinct numbers, whether all before it are smaller and all after it are greater. */
export function markUncrossed(numbers: readonly number[]): readonly boolean[] {
  const sorted = numbers.toSorted((a, b) => a - b)
  let greatest = -Infinity
  return numbers.map((number, at) => {
    greatest = Math.max(greatest, number)
    return number === greatest && number === sorted[at]
  })
}

/** The fewest ids whose moves explain the side's order. */
export function findMoved<Id>(base: readonly Id[], side: readonly Id[]): ReadonlySet<Id> {
  const positions = new Map(base.map((id, at) => [id, at]))
  const old = side.flatMap((id) => positions.get(id) ?? [])
  const staying = ascending(old)
  return new Set(old.flatMap((at) => (staying.has(at) ? [] : [base[at] as Id])))
}

/** The side's ids and those that it deleted, which stand before what replaced them. */
function withDeleted<Id>(base: readonly Id[], side: readonly Id[], moved: ReadonlySet<Id>): Id[] {
  const isLeft = new Set(side)
  const first: Id[] = []
  const deleted = new Map<Id, Id[]>()
  let run = first
  for (const id of base) {
    if (!isLeft.has(id)) run.push(id)
    else if (!moved.has(id)) {
      run = []
      deleted.set(id, run)
    }
  }
  return [...first, ...side.flatMap((id) => [id, ...(deleted.get(id) ?? [])])]
}

/**
 * The ids of all versions, each once, deleted ones too. Both sides' moves apply; if both moved an id, the committed move wins. At one
 * place the committed ids come first. From `a b c`, `c a b` and `a b x c` it gives `c a b x`.
 */
export function orderOf<Id>([base, committed, ours]: Three<readonly Id[]>): readonly Id[] {
  const movedByCommitted = findMoved(base, committed)
  const movedByOurs = findMoved(base, ours)
  const stays = (id: Id) => movedByCommitted.has(id) || !movedByOurs.has(id)
  // The committed order is the frame. What only ours added or moved goes in as `followers` of the unmoved id before it.
  const fixed = withDeleted(base, committed, movedByCommitted).filter(stays)
  const isFixed = new Set(fixed)
  const isOld = new Set(base)
  const isOurs = new Set(ours)
  let run: Id[] = []
  let waiting = run
  const followers = new Map<Id, Id[]>()
  for (const id of ours) {
    if (!isFixed.has(id)) run.push(id)
    else if (!movedByCommitted.has(id)) {
      run = []
      followers.set(id, run)
    }
  }
  const runs: (readonly Id[])[] = []
  for (const id of fixed) {
    if ((isOld.has(id) || isOurs.has(id)) && !movedByCommitted.has(id)) {
      runs.push(waiting)
      waiting = followers.get(id) ?? []
    }
    runs.push([id])
  }
  return [...runs, waiting].flat()
}
