/**
 * Matches the rows, columns or items of a side to those of the base. Their texts may repeat, so there can be several interpretations
 * ("readings").
 */

import { countsOf } from '../../basics/collections.ts'
import type { Pair } from '../align.ts'
import { bestPairs, cellsMax } from '../matching.ts'
import { ascending } from './order.ts'

/** From a position in the base to one in the side. */
export type Pairs = Map<number, number>

/** How alike two parts are; 0: they are not the same part. */
export type Score = (old: number, now: number) => number

/** Pairs parts with equal unique keys, then the others in their order, then those that moved. */
export function pairsOf(keys: readonly string[], others: readonly string[], score: Score): Pairs {
  const pairs = uniquePairs(keys, others, score)
  const anchors = ascending([...pairs.values()])
  const taken = new Set(pairs.values())
  const listUnpaired = (from: number, to: number, known: { has(at: number): boolean }) =>
    Array.from({ length: to - from }, (_, at) => from + at).filter((at) => !known.has(at))
  const add = (old: number, now: number) => {
    if (pairs.has(old) || taken.has(now)) return
    pairs.set(old, now)
    taken.add(now)
  }
  const isSame = (old?: number, now?: number) =>
    old !== undefined && now !== undefined && keys[old] === others[now] && score(old, now) > 0
  let from = 0
  let otherFrom = 0
  const ends = [...pairs].filter(([, now]) => anchors.has(now))
  for (const [to, otherTo] of [...ends, [keys.length, others.length] as const]) {
    const olds = listUnpaired(from, to, pairs)
    const news = listUnpaired(otherFrom, otherTo, taken)
    while (isSame(olds[0], news[0])) add(olds.shift() as number, news.shift() as number)
    while (isSame(olds.at(-1), news.at(-1))) add(olds.pop() as number, news.pop() as number)
    for (const [old, now] of alignByScore(olds, news, score)) add(old, now)
    from = to + 1
    otherFrom = otherTo + 1
  }
  const olds = listUnpaired(0, keys.length, pairs)
  const news = listUnpaired(0, others.length, taken)
  for (const [old, now] of bestFirst(olds, news, score)) add(old, now)
  return pairs
}

export function uniquePairs(
  keys: readonly string[],
  others: readonly string[],
  score: Score,
): Pairs {
  const counts = countsOf(keys)
  const otherCounts = countsOf(others)
  const positions = new Map(others.map((key, at) => [key, at]))
  const pairs: Pairs = new Map()
  keys.forEach((key, old) => {
    const now = counts.get(key) === 1 && otherCounts.get(key) === 1 ? positions.get(key) : undefined
    if (now !== undefined && score(old, now) > 0) pairs.set(old, now)
  })
  return pairs
}

/** The pairs in order with the highest sum of scores. Too many parts are compared by position only. */
function alignByScore(
  olds: readonly number[],
  news: readonly number[],
  score: Score,
): readonly Pair[] {
  if (olds.length * news.length > cellsMax) {
    const pairs = olds.slice(0, news.length).map((old, at): Pair => [old, news[at] as number])
    return pairs.filter((pair) => score(...pair) > 0)
  }
  const pairAt = (row: number, column: number): Pair => [
    olds[row] as number,
    news[column] as number,
  ]
  const gainOf = (row: number, column: number) => score(...pairAt(row, column))
  return bestPairs(olds.length, news.length, gainOf).map((pair) => pairAt(...pair))
}

/** All possible pairs, the most alike first; none if there are too many. */
export function bestFirst(olds: readonly number[], news: readonly number[], score: Score): Pair[] {
  if (olds.length * news.length > cellsMax) return []
  return olds
    .flatMap((old) => news.map((now) => ({ old, now, score: score(old, now) })))
    .filter((each) => each.score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ old, now }) => [old, now])
}

/** One interpretation of what a side did. */
export interface Reading {
  /** About the number of operations that it takes. */
  readonly cost: number
  /** The names of the pairs that might be wrong. */
  readonly doubts: readonly string[]
}

/** Parts that are paired again in search of other readings of one side. */
const effortMax = 20_000
const readingsMax = 16

/** The cheapest reading, followed by those that cost no more. `read` must not make the pairs that are `banned`. */
export function readingsOf<R extends Reading>(
  size: number,
  read: (banned: ReadonlySet<string>) => R,
): readonly [R, ...R[]] {
  let found: [R, ...R[]] = [read(new Set())]
  const listNextBans = (reading: R, banned: readonly string[]) =>
    reading.doubts.map((doubt) => [...banned, doubt])
  let queue = listNextBans(found[0], [])
  for (let effort = size ** 1.5; effort < effortMax; effort += size ** 1.5) {
    const banned = queue.shift()
    if (banned === undefined) break
    const reading = read(new Set(banned))
    if (reading.cost < found[0].cost) {
      found = [reading]
      queue = listNextBans(reading, banned)
    } else if (reading.cost === found[0].cost && found.length < readingsMax) found.push(reading)
  }
  return found
}

/** Merges by the cheapest readings. The merge is ambiguous if another reading of a side gives other lines. */
export function byReadings<R, M extends { readonly lines: readonly string[] }>(
  [committed, ...otherCommitted]: readonly [R, ...R[]],
  [ours, ...otherOurs]: readonly [R, ...R[]],
  merge: (committed: R, ours: R) => M | null,
): (M & { readonly isAmbiguous?: true }) | null {
  const merged = merge(committed, ours)
  if (merged === null) return null
  const differs = (other: M | null) => other?.lines.join('\n') !== merged.lines.join('\n')
  const isAmbiguous =
    otherCommitted.some((each) => differs(merge(each, ours))) ||
    otherOurs.some((each) => differs(merge(committed, each)))
  return isAmbiguous ? { ...merged, isAmbiguous } : merged
}
