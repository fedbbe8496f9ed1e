/** One side's changes by lines. Where lines moved, or repeated lines can be aligned in several ways, one change spans all of them. */
import { pushTo } from '../../basics/collections.ts'
import type { Hunk, Pair } from '../align.ts'
import { linesOf } from '../diff.ts'
import { markUncrossed } from '../structures/order.ts'

interface LineChange extends Hunk {
  readonly hasMoves: boolean
}

export interface Lines {
  /** With their line ends. */
  readonly texts: readonly string[]
  /** Equal for lines that differ only in a tick, a number, case or outer white space. Empty for a blank line. */
  readonly keys: readonly string[]
}

export function splitLines(text: string): Lines {
  const texts = linesOf(text)
  const keys = texts.map((line) =>
    line
      .trim()
      .toLowerCase()
      .replace(/^\d+[.)] /, '1. ')
      .replace('[x]', '[ ]'),
  )
  return { texts, keys }
}

/** Which lines may be paired, of those that a range has equally often in both texts. */
type Pass = (key: string, times: number) => boolean

/** Unique lines divide the texts first. The repeated lines between them follow, and then the blank ones. */
const passes: readonly Pass[] = [
  (key, times) => key !== '' && times === 1,
  (key) => key !== '',
  (key) => key === '',
]

/** In order. */
export function lineChanges(base: Lines, side: Lines): readonly Hunk[] {
  const whole = { from: 0, to: base.texts.length, otherFrom: 0, otherTo: side.texts.length }
  let gaps: readonly LineChange[] = [{ ...whole, hasMoves: false }]
  for (const pass of passes)
    gaps = gaps.flatMap((gap) => (gap.hasMoves ? gap : divide(base, side, gap, pass)))
  return gaps.map((gap) => (gap.hasMoves ? gap : withoutEqualEnds(base, side, gap)))
}

/** The parts of `range` that differ, between the paired lines that stayed in place. */
function divide(base: Lines, side: Lines, range: Hunk, pass: Pass): readonly LineChange[] {
  const pairs = pairEqualKeys(base, side, range, pass)
  const isInPlace = markUncrossed(pairs.map(([, otherAt]) => otherAt))
  const gaps: LineChange[] = []
  let start = { from: range.from, otherFrom: range.otherFrom, hasMoves: false }
  const endGap = (to: number, otherTo: number) => {
    const before = base.texts.slice(start.from, to).join('')
    const after = side.texts.slice(start.otherFrom, otherTo).join('')
    if (before !== after) gaps.push({ ...start, to, otherTo })
    start = { from: to + 1, otherFrom: otherTo + 1, hasMoves: false }
  }
  pairs.forEach(([at, otherAt], index) => {
    if (!isInPlace[index]) start.hasMoves = true
    else if (base.texts[at] === side.texts[otherAt]) endGap(at, otherAt)
  })
  endGap(range.to, range.otherTo)
  return gaps
}

function pairEqualKeys(base: Lines, side: Lines, range: Hunk, pass: Pass): readonly Pair[] {
  const inSide = positionsByKey(side, range.otherFrom, range.otherTo)
  const pairs: Pair[] = []
  for (const [key, positions] of positionsByKey(base, range.from, range.to)) {
    const others = inSide.get(key)
    if (others?.length !== positions.length || !pass(key, others.length)) continue
    for (const [index, at] of positions.entries()) pairs.push([at, others[index] as number])
  }
  return pairs.sort(([one], [other]) => one - other)
}

function positionsByKey({ keys }: Lines, from: number, to: number): ReadonlyMap<string, number[]> {
  const positions = new Map<string, number[]>()
  for (let at = from; at < to; at++) pushTo(positions, keys[at] as string, at)
  return positions
}

/** A line that could stand at either end, like the blank one beside a new paragraph, remains part of the change. */
function withoutEqualEnds(base: Lines, side: Lines, gap: LineChange): LineChange {
  const { from, to, otherFrom, otherTo } = gap
  const shorter = Math.min(to - from, otherTo - otherFrom)
  const countWhile = (holds: (count: number) => boolean) => {
    let count = 0
    while (count < shorter && holds(count)) count++
    return count
  }
  const leading = countWhile((count) => base.texts[from + count] === side.texts[otherFrom + count])
  const trailing = countWhile(
    (count) => base.texts[to - 1 - count] === side.texts[otherTo - 1 - count],
  )
  // Of several blank lines before a change, only the last is in doubt.
  const blanks = countWhile((count) => base.keys[from + count] === '')
  const start = Math.min(leading, Math.max(shorter - trailing, blanks - 1))
  let end = Math.min(trailing, shorter - leading)
  // Repeated lines belong to the date or heading above them, so they count as unchanged only from the start of a block on.
  while (end > 0 && !/^(?:$|#+ )/.test(base.keys[to - end] as string)) end--
  return {
    ...gap,
    from: from + start,
    to: to - end,
    otherFrom: otherFrom + start,
    otherTo: otherTo - end,
  }
}
