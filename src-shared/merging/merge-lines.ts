/** Merges a text by its segments: sentences in prose, otherwise lines. */

import type { PositionedAddition } from './additions.ts'
import {
  isContested,
  isHeading,
  isMoved,
  resultOf,
  type Stretch,
  versionsIn,
} from './block-result.ts'
import { blocksOf } from './blocks.ts'
import { withBulletsOfList } from './bullets.ts'
import { type KnownList, knownListsIn } from './fixed-numbers.ts'
import type { TextVersions } from './fragments.ts'
import { additionsOf, followersOf, outdatedFields } from './insertions.ts'
import type { MergedText } from './merged-text.ts'
import { withoutNumbers } from './numbering.ts'
import {
  beginsStructure,
  cutOffNew,
  hasBreakAfterNew,
  newPoint,
  type Point,
  rivalTo,
  stretchAt,
} from './points.ts'
import { findDuplicates } from './repeated-lines.ts'
import { retainedBlocks } from './retained-blocks.ts'
import { withRewrittenLines } from './rewritten-lines.ts'
import { segmentsOf } from './segments.ts'
import { bothSides, type Three } from './three.ts'
import { writeText } from './write-text.ts'

export function mergeLines([base, committed, ours]: Three<string>): MergedText {
  if (committed === base || committed === ours) return { text: ours, conflicts: [] }
  if (ours === base) return { text: committed, conflicts: [] }
  const lists = knownListsIn([base, committed, ours])
  const version = (text: string, known: readonly KnownList[]) => ({
    text,
    segments: withoutNumbers(segmentsOf(text), known),
  })
  const versions = {
    base: version(base, lists[0]),
    committed: version(committed, lists[1]),
    ours: version(ours, lists[2]),
  }
  return writeText(versions, settle(versions))
}

function settle(given: TextVersions): readonly Stretch[] {
  const linked = blocksOf(given)
  const versions = withBulletsOfList(given, linked)
  const retained = retainedBlocks(versions, linked)
  const blocks = withRewrittenLines(versions, linked, retained)
  const results = blocks.map((block, at) => resultOf(versions, block, retained.has(at)))
  const followers = new Map(bothSides.flatMap((side) => [...followersOf(versions, side, blocks)]))
  const committed = additionsOf(versions, 'committed', { blocks, results, followers })
  const ours = additionsOf(versions, 'ours', { blocks, results, followers })
  const outdated = outdatedFields(committed.flat(), ours.flat())
  // Blocks that are unchanged or merged into one text go to `standing`, each between two points.
  const points: Point[] = []
  const standing: Stretch[] = []
  let point = newPoint()
  const endPoint = (next: Point, between: Stretch = { fragments: [], conflict: null }) => {
    points.push(point)
    standing.push(between)
    point = next
  }
  for (let at = 0; at <= blocks.length; at++) {
    const current = committed[at]?.filter((addition) => !outdated.has(addition)) ?? []
    point.hasDroppedFields ||= current.length < (committed[at]?.length ?? 0)
    for (const addition of current) point.committed.push({ ...addition, position: 2 * at })
    for (const addition of ours[at] ?? []) point.ours.push({ ...addition, position: 2 * at })
    const block = blocks[at]
    const result = results[at]
    // New paragraphs and sections stand before or after both versions of a conflict, never between them.
    const hasNew = current.length + (ours[at]?.length ?? 0) > 0
    if (point.hasRivalVersions && hasNew && !isContested(block, result)) {
      const next = cutOffNew(point, 2 * at, isHeading(versions.base, blocks[at - 1]?.from ?? -1))
      if (next !== null) endPoint(next)
    }
    if (block === undefined || result === undefined || isMoved(block)) continue
    if (result.kind === 'versions' && !isContested(blocks[at - 1], results[at - 1])) {
      const leaves = point.hasRivalVersions && beginsStructure(versions.base, block.from)
      if (leaves || hasBreakAfterNew(point)) endPoint(newPoint())
    }
    const rival = rivalTo(point, block)
    if (result.kind === 'versions' || (result.kind === 'stands' && rival !== null)) {
      const sides = rival === null ? bothSides : [rival]
      for (const side of sides) {
        for (const addition of versionsIn(versions, side, block))
          point[side].push({ ...addition, position: 2 * at + 1 })
      }
      point.blocks.push(block)
      point.hasRivalVersions = true
    } else if (result.kind === 'stands') {
      endPoint(newPoint(), result)
    } else if (block.committed === null && block.ours === null) {
      point.blocks.push(block)
      // If both sides renamed a heading, the results are two versions of it, even at different levels.
      point.hasRivalVersions ||= isHeading(versions.base, block.from)
    }
  }
  points.push(point)
  const duplicates = findDuplicates(versions, blocks, points)
  const once = (all: readonly PositionedAddition[]) => all.filter((each) => !duplicates.has(each))
  return points.flatMap((each, at) => {
    const stretch = { ...each, committed: once(each.committed), ours: once(each.ours) }
    return [stretchAt(versions, stretch), ...standing.slice(at, at + 1)]
  })
}
