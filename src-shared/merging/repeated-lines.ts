/** Finds inserted lines that would be duplicates, because the result contains them already. */

import { type Lists, lineOf, type PositionedAddition } from './additions.ts'
import { isHeading, isMoved, versionsIn } from './block-result.ts'
import type { Block } from './blocks.ts'
import { type TextVersions, textOfRange } from './fragments.ts'
import { isListed } from './segments.ts'
import { otherSide, type Side } from './three.ts'

/** The lines that one side reworded and the other side left unchanged. Ticking a checkbox is no rewording. */
export function findRewordedBy(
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
      old.add(lineOf(versions.base, segment))
    return versionsIn(versions, side, block)
      .filter(({ line }) => !old.has(line))
      .map((addition) => ({ ...addition, position: 2 * at + 1 }))
  })
}

/** The context of the position before each block, and after the last. */
export function listsOf(versions: TextVersions, blocks: readonly Block[]): readonly Lists[] {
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
    if (before !== undefined && isLeft(versions, before)) stretch = at
    const list = listAt[(before?.to ?? 0) - 1] ?? -1
    return { list: list >= 0 ? list : (listAt[after?.from ?? -1] ?? -1), stretch }
  })
}

/** Whether the block separates its neighbors: it is unchanged, or a heading. */
function isLeft(versions: TextVersions, block: Block): boolean {
  const { committed, ours } = block
  if (isHeading(versions.base, block.from)) return true
  if (committed === null || ours === null || isMoved(block)) return false
  const before = textOfRange(versions.base, block)
  return (
    textOfRange(versions.committed, committed) === before &&
    textOfRange(versions.ours, ours) === before
  )
}
