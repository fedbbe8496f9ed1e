/** What each side inserted or moved between the blocks of the base. */

import { pushTo } from '../basics/collections.ts'
import { type Addition, additionOf, isIndented } from './additions.ts'
import { isHeading, type Result, versionsIn } from './block-result.ts'
import type { Block } from './blocks.ts'
import { inOldLists } from './entries.ts'
import {
  hasBlankLine,
  sharesLineWith,
  spaceBefore,
  type TextVersion,
  type TextVersions,
} from './fragments.ts'
import { keyOf } from './segments.ts'
import { bothSides, otherSide, type Side } from './three.ts'

/** The block index of each segment of a side; -1 for a new segment. */
export function blocksBySide(
  { segments }: TextVersion,
  side: Side,
  blocks: readonly Block[],
): Int32Array {
  const blockOf = new Int32Array(segments.length).fill(-1)
  blocks.forEach((block, index) => {
    const became = block[side]
    if (became !== null) blockOf.fill(index, became.from, became.to)
  })
  return blockOf
}

/** Segments that one side added to a section, paragraph or line that the other side moved, by the block that they move with. */
export function followersOf(
  versions: TextVersions,
  side: Side,
  blocks: readonly Block[],
): ReadonlyMap<number, readonly Addition[]> {
  const followers = new Map<number, Addition[]>()
  const mover = otherSide(side)
  if (!blocks.some((block) => block[mover]?.isMoved)) return followers
  const version = versions[side]
  const blockOf = blocksBySide(version, side, blocks)
  const blockAt = (at: number) => blocks[blockOf[at] as number]
  const isMoved = (at: number) => blockAt(at)?.[mover]?.isMoved && !blockAt(at)?.[side]?.isMoved
  const follow = (neighbor: number, from: number, to: number) => {
    for (let at = from; at < to; at++) {
      if (blockOf[at] === -1)
        pushTo(followers, blockOf[neighbor] as number, additionOf(side, version, at, 'new-text'))
    }
  }
  let above = -1
  let isSectionMoved = false
  for (let below = 0; below <= blockOf.length; below++) {
    if (below < blockOf.length && !blockAt(below)?.[mover]) continue
    const from = above + 1
    if (isHeading(version, above)) isSectionMoved = isMoved(above) === true
    const { sectionEnd, end, start } = attachedParts(version, from, below)
    const isEnclosed =
      isMoved(below) && blockAt(above)?.[mover]?.to === blockAt(below)?.[mover]?.from
    const to = isEnclosed ? below : isSectionMoved ? sectionEnd : end
    if (isMoved(above)) follow(above, from, to)
    if (isMoved(below)) follow(below, isMoved(above) ? Math.max(start, to) : start, below)
    isSectionMoved &&= sectionEnd === below
    above = below
  }
  return followers
}

/**
 * Of the segments [from, to), those before `end` continue the line or paragraph above, and those from `start` on begin the one
 * below. The first heading is at `sectionEnd`.
 */
function attachedParts(version: TextVersion, from: number, to: number) {
  const partsBy = (isJoined: (at: number) => boolean) => {
    let end = from
    while (end <= to && isJoined(end)) end++
    let start = to
    while (start > end && isJoined(start)) start--
    return { end, start }
  }
  const byParagraph = partsBy(
    (at) =>
      at > 0 &&
      version.segments[at]?.form === 'sentence' &&
      !hasBlankLine(spaceBefore(version, at)),
  )
  // In the middle of a paragraph, only a shared line tells where a segment belongs.
  const { end, start } =
    byParagraph.end > to ? partsBy((at) => sharesLineWith(version, at, at - 1)) : byParagraph
  let sectionEnd = from
  while (sectionEnd < to && !isHeading(version, sectionEnd)) sectionEnd++
  return { end: Math.min(end, to), start, sectionEnd }
}

interface Settled {
  readonly blocks: readonly Block[]
  readonly results: readonly Result[]
  readonly followers: ReadonlyMap<number, readonly Addition[]>
}

/** One side's insertions before each block, and after the last: new segments and moved blocks. */
export function additionsOf(
  versions: TextVersions,
  side: Side,
  { blocks, results, followers }: Settled,
): readonly (readonly Addition[])[] {
  const found: Addition[][] = Array.from({ length: blocks.length + 1 }, () => [])
  const blockOf = blocksBySide(versions[side], side, blocks)
  const isDeleted = new Set(
    [...followers.values()].flat().flatMap(({ fragments }) => fragments[0]?.[side]?.from ?? []),
  )
  const isInPlace = (at: number) => blocks[blockOf[at] as number]?.[side]?.isMoved === false
  const isInOldList = inOldLists(versions[side], isInPlace)
  const beginsOldLine = new Set<number>()
  for (let at = blockOf.length - 2; at >= 0; at--) {
    const isBeforeOld = isInPlace(at + 1) || beginsOldLine.has(at + 1)
    if (isBeforeOld && sharesLineWith(versions[side], at, at + 1)) beginsOldLine.add(at)
  }
  let point = 0
  versions[side].segments.forEach((_, at) => {
    const index = blockOf[at] as number
    const block = blocks[index]
    const addition = (): Addition => ({
      ...additionOf(side, versions[side], at, isInOldList[at] === 1 ? 'in-old-list' : 'new-text'),
      ...(beginsOldLine.has(at) && { opening: { kind: 'old-line' } }),
    })
    if (block === undefined) {
      if (!isDeleted.has(at)) found[point]?.push(addition())
    } else if (block[side]?.isMoved !== true) point = index + 1
    // A moved block goes to the position of its first segment. If both sides moved it, the committed move wins.
    else if (block[side].from === at && (side === 'committed' || !block.committed?.isMoved)) {
      const moved = placeMovedBlock(versions, addition(), block, results[index] as Result)
      const along = (followers.get(index) ?? []).flatMap(({ fragments }) => fragments)
      const other = otherSide(side)
      const before = along.filter((each) => (each[other]?.from ?? 0) < (block[other]?.from ?? 0))
      const fragments = [...before, ...moved.fragments, ...along.slice(before.length)]
      found[point]?.push({ ...moved, lineKey: null, fragments })
    }
  })
  return found
}

/** The committed front matter lines whose key has a different own value. They are dropped because keys are unique. */
export function outdatedFields(
  committed: readonly Addition[],
  ours: readonly Addition[],
): ReadonlySet<Addition> {
  const given = new Map(ours.map(({ segment, fragments }) => [keyOf(segment), fragments[0]?.text]))
  const outdated = new Set<Addition>()
  let isOutdated = false
  for (const addition of committed) {
    const { segment, fragments } = addition
    const key = keyOf(segment)
    if (key !== null) isOutdated = given.has(key) && given.get(key) !== fragments[0]?.text
    else if (!isIndented(addition)) isOutdated = false
    if (isOutdated) outdated.add(addition)
  }
  return outdated
}

/** The merge result of a moved block, as an addition at its new position. */
function placeMovedBlock(
  versions: TextVersions,
  position: Addition,
  block: Block,
  result: Result,
): Addition {
  switch (result.kind) {
    case 'gone':
      return { ...position, fragments: [] }
    case 'stands':
      return { ...position, fragments: result.fragments, hasConflict: result.conflict !== null }
    case 'versions': {
      const both = bothSides.flatMap((side) => versionsIn(versions, side, block))
      return {
        ...position,
        fragments: both.flatMap(({ fragments }) => fragments),
        hasConflict: true,
      }
    }
  }
}
