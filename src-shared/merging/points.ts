/** Groups the insertions and conflicting versions that stand at one position of the base. */

import type { Addition, PositionedAddition } from './additions.ts'
import { type Stretch, spanOf } from './block-result.ts'
import type { Block } from './blocks.ts'
import { combineAdditions } from './combine-additions.ts'
import { type Fragment, structureOf, type TextVersion, type TextVersions } from './fragments.ts'
import { spanOver } from './merged-text.ts'
import type { Segment } from './segments.ts'
import { bothSides, type Side } from './three.ts'

/** What both sides put at one place. It can reach across blocks that were deleted, moved or kept in two versions. */
export interface Point {
  readonly committed: PositionedAddition[]
  readonly ours: PositionedAddition[]
  /** Blocks that both sides replaced, or that are kept in two versions. */
  readonly blocks: Block[]
  /** The sides have rival versions of a block here, so their additions are not interleaved. */
  hasRivalVersions: boolean
  /** Committed front matter lines were dropped here, because ours gave their key another value. That is always a conflict. */
  hasDroppedFields: boolean
}

export function newPoint(): Point {
  return { committed: [], ours: [], blocks: [], hasRivalVersions: false, hasDroppedFields: false }
}

/**
 * Moves the paragraphs and sections that were inserted at `position` (see `PositionedAddition`) into a new point, so that they do
 * not stand between the two versions. Null if there are none, if each side wrote under its own version of a heading, or if the cut
 * would part a line from its equal on the other side.
 */
export function cutOffNew(point: Point, position: number, isUnderHeading: boolean): Point | null {
  const split = (all: readonly PositionedAddition[]) => {
    const first = all.findIndex((each) => each.position === position && each.hasBreakBefore)
    const at = first < 0 ? all.length : first
    return { kept: all.slice(0, at), cut: all.slice(at) }
  }
  const committed = split(point.committed)
  const ours = split(point.ours)
  const writers = Number(committed.cut.length > 0) + Number(ours.cut.length > 0)
  if (writers === 0 || (writers === 2 && isUnderHeading)) return null
  if (shareSegment(committed.cut, ours.kept) || shareSegment(ours.cut, committed.kept)) return null
  point.committed.length = committed.kept.length
  point.ours.length = ours.kept.length
  return { ...newPoint(), committed: committed.cut, ours: ours.cut }
}

function shareSegment(some: readonly Addition[], others: readonly Addition[]): boolean {
  const nameOf = ({ lineKey, fragments }: Addition) => lineKey ?? fragments[0]?.text
  const names = new Set(some.map(nameOf))
  return others.some((each) => names.has(nameOf(each)))
}

/** Whether a list, table, section or prose begins at a segment. A conflict block ends there: its rows would leave their table. */
export function beginsStructure({ segments }: TextVersion, at: number): boolean {
  const last = segments[at - 1]
  const next = segments[at] as Segment
  return last !== undefined && last.form !== 'heading' && structureOf(last) !== structureOf(next)
}

/** Whether a paragraph ends among the new segments at the end of the point. */
export function hasBreakAfterNew(point: Point): boolean {
  return bothSides.some((side) =>
    point[side]
      .slice(point[side].findLastIndex(({ fragments }) => fragments[0]?.isVersion) + 1)
      .some(({ hasBreakAfter }) => hasBreakAfter),
  )
}

/** The side that kept a block which the other side replaced. Both texts then count as versions of the block. */
export function rivalTo(point: Point, { committed, ours }: Block): Side | null {
  if (committed === null && ours !== null && point.committed.length > 0) return 'ours'
  return ours === null && committed !== null && point.ours.length > 0 ? 'committed' : null
}

export function stretchAt(versions: TextVersions, point: Point): Stretch {
  const fragments = combineAdditions(point.committed, point.ours, point.hasRivalVersions)
  return { fragments, conflict: conflictAt(versions, point, fragments) }
}

/** Null, no conflict, if the sides changed no common block here (an empty base counts as one) or the result equals one side. */
function conflictAt(
  versions: TextVersions,
  point: Point,
  fragments: readonly Fragment[],
): Stretch['conflict'] {
  const hasMovedConflict = [...point.committed, ...point.ours].some((each) => each.hasConflict)
  const isShared = point.blocks.length > 0 || versions.base.segments.length === 0
  const areAllOf = (side: Side) => fragments.every((fragment) => fragment[side] !== null)
  const isMixed = hasMovedConflict || (isShared && !areAllOf('committed') && !areAllOf('ours'))
  if (!isMixed && !point.hasDroppedFields) return null
  const within = (side: Side) => {
    const ranges = point[side].flatMap((addition) =>
      addition.fragments.flatMap((fragment) => fragment[side] ?? []),
    )
    return spanOf(versions[side], spanOver(ranges))
  }
  return {
    base: spanOf(versions.base, spanOver(point.blocks)),
    committed: within('committed'),
    ours: within('ours'),
  }
}
