/** The maximum-weight common subsequence of two lists. */
import { align, type Pair } from './align.ts'

export interface Item {
  /** Equal items have equal names. */
  readonly name: number
  readonly weight: number
}

/** `names` gives equal texts the same name. */
export function itemFor(names: Map<string, number>, text: string, weight: number): Item {
  const name = names.get(text) ?? names.size
  names.set(text, name)
  return { name, weight }
}

/** Limit on the dynamic programming table. Above it a bounded search is used, which ignores weights. */
export const cellsMax = 250_000
const effortMax = 500
/** Scales weights above the sum of all substitution bonuses, so that those only break ties. */
const weightScale = 2 * cellsMax

/** Pairs of equal items. Ties prefer the matching whose gaps have the same length on both sides. */
export function match(one: readonly Item[], other: readonly Item[]): readonly Pair[] {
  let start = 0
  const shorter = Math.min(one.length, other.length)
  while (start < shorter && one[start]?.name === other[start]?.name) start++
  let end = 0
  while (end < shorter - start && one.at(-1 - end)?.name === other.at(-1 - end)?.name) end++
  const pairs: Pair[] = []
  for (let at = 0; at < start; at++) pairs.push([at, at])
  const middle = one.slice(start, one.length - end)
  const otherMiddle = other.slice(start, other.length - end)
  const isSmall = middle.length * otherMiddle.length <= cellsMax
  const within = (isSmall ? matchByWeight : matchByCount)(middle, otherMiddle)
  for (const [at, otherAt] of within) pairs.push([start + at, start + otherAt])
  for (let at = end; at > 0; at--) pairs.push([one.length - at, other.length - at])
  return pairs
}

function matchByWeight(one: readonly Item[], other: readonly Item[]): readonly Pair[] {
  const isSame = (at: number, otherAt: number) => one[at]?.name === other[otherAt]?.name
  const gainOf = (at: number, otherAt: number) =>
    isSame(at, otherAt) ? (one[at] as Item).weight * weightScale : 1
  return bestPairs(one.length, other.length, gainOf).filter((pair) => isSame(...pair))
}

/** The pairs of positions in two lists, in order, with the highest sum of gains. */
export function bestPairs(
  length: number,
  otherLength: number,
  gainOf: (at: number, otherAt: number) => number,
): readonly Pair[] {
  const width = otherLength + 1
  // The best score for each pair of suffixes.
  const best = new Float64Array((length + 1) * width)
  for (let at = length - 1; at >= 0; at--) {
    for (let otherAt = otherLength - 1; otherAt >= 0; otherAt--) {
      const cell = at * width + otherAt
      best[cell] = Math.max(
        best[cell + width] as number,
        best[cell + 1] as number,
        (best[cell + width + 1] as number) + gainOf(at, otherAt),
      )
    }
  }
  const pairs: Pair[] = []
  let at = 0
  let otherAt = 0
  while (at < length && otherAt < otherLength) {
    const cell = at * width + otherAt
    const gain = gainOf(at, otherAt)
    if (gain > 0 && best[cell] === (best[cell + width + 1] as number) + gain)
      pairs.push([at++, otherAt++])
    else if (best[cell] === best[cell + width]) at++
    else otherAt++
  }
  return pairs
}

function matchByCount(one: readonly Item[], other: readonly Item[]): readonly Pair[] {
  const names = (items: readonly Item[]) => items.map(({ name }) => name)
  const pairs: Pair[] = []
  let at = 0
  let otherAt = 0
  const keepUpTo = (to: number) => {
    while (at < to) pairs.push([at++, otherAt++])
  }
  for (const hunk of align(names(one), names(other), effortMax)) {
    keepUpTo(hunk.from)
    at = hunk.to
    otherAt = hunk.otherTo
  }
  keepUpTo(one.length)
  return pairs
}
