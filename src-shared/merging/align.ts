/** Finds the differences between two sequences. */

import { ascending } from './structures/order.ts'

export type Pair = readonly [number, number]

/** Items [from, to) of one list are replaced by [otherFrom, otherTo) of the other. Items between hunks are equal. */
export interface Hunk {
  readonly from: number
  readonly to: number
  readonly otherFrom: number
  readonly otherTo: number
}

/** The hunks in order, none empty. A range with more than `effortMax` differences may be returned as one hunk. */
export function align(
  one: readonly number[],
  other: readonly number[],
  effortMax: number,
): readonly Hunk[] {
  const range = trimCommonEnds(one, other, {
    from: 0,
    to: one.length,
    otherFrom: 0,
    otherTo: other.length,
  })
  const hunks = myers(one, other, range, effortMax)
  if (hunks !== null) return hunks
  return gaps(range, anchors(one, other, range)).flatMap((gap) => {
    const within = trimCommonEnds(one, other, gap)
    return myers(one, other, within, effortMax) ?? [within]
  })
}

/** `align` for lines, segments or words. */
export function alignTexts(
  one: readonly string[],
  other: readonly string[],
  effortMax: number,
): readonly Hunk[] {
  const ids = new Map<string, number>()
  const idOf = (text: string): number => {
    const id = ids.get(text) ?? ids.size
    ids.set(text, id)
    return id
  }
  return align(one.map(idOf), other.map(idOf), effortMax)
}

function trimCommonEnds(one: readonly number[], other: readonly number[], range: Hunk): Hunk {
  let { from, to, otherFrom, otherTo } = range
  while (from < to && otherFrom < otherTo && one[from] === other[otherFrom]) {
    from++
    otherFrom++
  }
  while (from < to && otherFrom < otherTo && one[to - 1] === other[otherTo - 1]) {
    to--
    otherTo--
  }
  return { from, to, otherFrom, otherTo }
}

/**
 * Myers 1986, the greedy forward search: after d differences `furthest` holds, for each diagonal k = x − y, how far along
 * it one can be. Null when more than `effortMax` differences would be needed.
 */
function myers(
  one: readonly number[],
  other: readonly number[],
  range: Hunk,
  effortMax: number,
): readonly Hunk[] | null {
  const width = range.to - range.from
  const height = range.otherTo - range.otherFrom
  if (width === 0 && height === 0) return []
  if (width === 0 || height === 0) return [range]
  if (Math.abs(width - height) > effortMax) return null
  const middle = effortMax + 1
  const furthest = new Int32Array(2 * middle + 1)
  const rounds: Int32Array[] = []
  for (let d = 0; d <= effortMax; d++) {
    for (let k = -d; k <= d; k += 2) {
      let x = stepTo(furthest, middle + k, k === -d, k === d)
      let y = x - k
      while (x < width && y < height && one[range.from + x] === other[range.otherFrom + y]) {
        x++
        y++
      }
      furthest[middle + k] = x
      if (x >= width && y >= height) return walkBack(rounds, range, d)
    }
    rounds.push(furthest.slice(middle - d, middle + d + 1))
  }
  return null
}

/** The x at which diagonal `at` is entered: from above (an insertion) or from the left (a deletion). */
function stepTo(furthest: Int32Array, at: number, isLowest: boolean, isHighest: boolean): number {
  const above = furthest[at + 1] as number
  const left = furthest[at - 1] as number
  if (isLowest) return isHighest ? 0 : above
  return !isHighest && left < above ? above : left + 1
}

/** Backtracks through the rounds and collects the differences as hunks. */
function walkBack(rounds: readonly Int32Array[], range: Hunk, found: number): readonly Hunk[] {
  const hunks: Hunk[] = []
  let x = range.to - range.from
  let y = range.otherTo - range.otherFrom
  for (let d = found; d > 0; d--) {
    const before = rounds[d - 1] as Int32Array // holds the diagonals 1 - d to d - 1
    const k = x - y
    const left = before[k + d - 2] as number
    const above = before[k + d] as number
    const isDown = k === -d || (k !== d && left < above)
    x = isDown ? above : left
    y = x - (isDown ? k + 1 : k - 1)
    add(hunks, {
      from: range.from + x,
      to: range.from + x + (isDown ? 0 : 1),
      otherFrom: range.otherFrom + y,
      otherTo: range.otherFrom + y + (isDown ? 1 : 0),
    })
  }
  return hunks.reverse()
}

/** Joins `before` to the last hunk if they are adjacent. */
function add(hunks: Hunk[], before: Hunk): void {
  const last = hunks.at(-1)
  if (last?.from === before.to && last.otherFrom === before.otherTo) {
    hunks[hunks.length - 1] = { ...last, from: before.from, otherFrom: before.otherFrom }
  } else hunks.push(before)
}

/** The longest common subsequence of the items that occur exactly once in each list (as in patience diff). */
function anchors(one: readonly number[], other: readonly number[], range: Hunk): readonly Pair[] {
  const inOther = positions(other, range.otherFrom, range.otherTo)
  const pairs: Pair[] = []
  for (const [item, position] of positions(one, range.from, range.to)) {
    const otherPosition = inOther.get(item) ?? null
    if (position !== null && otherPosition !== null) pairs.push([position, otherPosition])
  }
  const rising = ascending(pairs.map(([, otherPosition]) => otherPosition))
  return pairs.filter(([, otherPosition]) => rising.has(otherPosition))
}

/** The index of each item; null if it occurs more than once. */
function positions(items: readonly number[], from: number, to: number): Map<number, number | null> {
  const found = new Map<number, number | null>()
  for (let position = from; position < to; position++) {
    const item = items[position] as number
    found.set(item, found.has(item) ? null : position)
  }
  return found
}

/** The ranges between the anchors. */
function gaps(range: Hunk, pairs: readonly Pair[]): readonly Hunk[] {
  const found: Hunk[] = []
  let { from, otherFrom } = range
  for (const [position, otherPosition] of [...pairs, [range.to, range.otherTo] as const]) {
    if (from < position || otherFrom < otherPosition) {
      found.push({ from, to: position, otherFrom, otherTo: otherPosition })
    }
    from = position + 1
    otherFrom = otherPosition + 1
  }
  return found
}
