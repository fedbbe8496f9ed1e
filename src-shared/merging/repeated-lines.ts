/** Finds inserted lines that would be duplicates, because the result contains them already. */

import { pushTo } from '../basics/collections.ts'
import {
  type Addition,
  hasParent,
  isIndented,
  isItemOrRow,
  lineKeyAt,
  type PositionedAddition,
} from './additions.ts'
import { isHeading, isMoved, versionsIn } from './block-result.ts'
import type { Block } from './blocks.ts'
import { type TextVersions, textOfRange } from './fragments.ts'
import { isListed } from './segments.ts'
import { otherSide, type Side } from './three.ts'
import { isTicked } from './tokens.ts'

type BySide = Readonly<Record<Side, readonly PositionedAddition[]>>

/** The context of a position in the base text. */
interface Context {
  /** Index of the first segment of the enclosing list; -1: none. */
  readonly list: number
  /** Equal for positions that have no unchanged line or heading between them. */
  readonly stretch: number
}

/**
 * The additions to drop: items that both sides added to one list, lines that one side added before a changed line and the other
 * after it, and lines that equal what the other side has reworded a line there into. `points` has the additions at each place.
 */
export function findDuplicates(
  versions: TextVersions,
  blocks: readonly Block[],
  points: readonly BySide[],
): ReadonlySet<PositionedAddition> {
  const contexts = contextsOf(versions, blocks)
  const duplicates = new Set<PositionedAddition>()
  const known = new Map<string, PositionedAddition[]>()
  const nameOf = (addition: PositionedAddition) => {
    const { list, stretch } = contexts[addition.position >> 1] as Context
    if (addition.lineKey === null || (isItemOrRow(addition) && list < 0)) return null
    return `${isItemOrRow(addition) ? list : stretch} ${addition.lineKey}`
  }
  const isDone = ({ fragments }: Addition) => isTicked(fragments[0]?.text ?? '')
  const lines = function* (side: Side) {
    const others = findRewordedBy(versions, otherSide(side), blocks)
    const reworded = new Map(others.map((each) => [nameOf(each), each]))
    for (const { [side]: additions } of points) {
      for (const [at, addition] of additions.entries()) {
        const next = additions[at + 1]
        if (beginsEntry(addition, next)) break
        const name = nameOf(addition)
        if (name === null || (next !== undefined && isIndented(next))) continue
        const same = reworded.get(name)
        if (same === undefined || (isDone(addition) && !isDone(same))) yield { addition, name }
        else if (reworded.delete(name)) duplicates.add(addition)
      }
    }
  }
  for (const { addition, name } of lines('committed')) pushTo(known, name, addition)
  for (const { addition, name } of lines('ours')) {
    const same = known.get(name) ?? []
    // `combineAdditions` removes duplicates at the same position.
    if (same.some(({ position }) => position === addition.position)) continue
    const other = same.shift()
    if (other === undefined) continue
    duplicates.add(isDone(addition) && !isDone(other) ? other : addition)
  }
  return duplicates
}

/** Whether the addition, and what follows it, is an entry of its own: neither an item for an old list nor a single line. */
function beginsEntry(addition: Addition, next: Addition | undefined): boolean {
  if (addition.kind !== 'new-text' || hasParent(addition)) return false
  return isItemOrRow(addition) || (addition.hasBreakBefore && next !== undefined)
}

/** The lines that one side reworded and the other side left unchanged. Ticking a checkbox is no rewording. */
function findRewordedBy(
  versions: TextVersions,
  side: Side,
  blocks: readonly Block[],
): readonly PositionedAddition[] {
  const rival = otherSide(side)
  return blocks.flatMap((block, at) => {
    const changed = block[side]
    const left = block[rival]
    if (changed === null || left === null || isMoved(block)) return []
    const before = textOfRange(versions.base, block)
    if (textOfRange(versions[rival], left) !== before) return []
    if (textOfRange(versions[side], changed) === before) return []
    const old = new Set<string | null>()
    for (let segment = block.from; segment < block.to; segment++)
      old.add(lineKeyAt(versions.base, segment))
    return versionsIn(versions, side, block)
      .filter(({ lineKey }) => !old.has(lineKey))
      .map((addition) => ({ ...addition, position: 2 * at + 1 }))
  })
}

/** The context of the position before each block, and after the last. */
function contextsOf(versions: TextVersions, blocks: readonly Block[]): readonly Context[] {
  let open = -1
  const listAt = versions.base.segments.map((segment, at) => {
    if (!isListed(segment) && segment.head < 0) open = -1
    else if (open < 0) open = at
    return open
  })
  let stretch = 0
  return Array.from({ length: blocks.length + 1 }, (_, at) => {
    const before = blocks[at - 1]
    const after = blocks[at]
    if (before !== undefined && separatesNeighbors(versions, before)) stretch = at
    const list = listAt[(before?.to ?? 0) - 1] ?? -1
    return { list: list >= 0 ? list : (listAt[after?.from ?? -1] ?? -1), stretch }
  })
}

/** A block does if it is unchanged, or a heading. */
function separatesNeighbors(versions: TextVersions, block: Block): boolean {
  const { committed, ours } = block
  if (isHeading(versions.base, block.from)) return true
  if (committed === null || ours === null || isMoved(block)) return false
  const before = textOfRange(versions.base, block)
  return (
    textOfRange(versions.committed, committed) === before &&
    textOfRange(versions.ours, ours) === before
  )
}
