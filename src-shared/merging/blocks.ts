/** Groups the segments of the base text into blocks, and finds each block's counterpart on both sides. */

import { pushTo } from '../basics/collections.ts'
import { linksBetween } from './correspondence.ts'
import { linksByEntry, type SegmentLink } from './entries.ts'
import {
  type Range,
  spaceBefore,
  type TextVersion,
  type TextVersions,
  textOfRange,
} from './fragments.ts'
import { type Segment, unnumberedText } from './segments.ts'
import { bothSides, type Side } from './three.ts'
import { wordsIn } from './tokens.ts'

/** The segments of one side that correspond to a block, by index. */
export interface Became extends Range {
  readonly isMoved: boolean
}

/** One base segment, or several that stay together because a side joined them or neither side changed them. */
export interface Block extends Range {
  /** Null: that side deleted the block. */
  readonly committed: Became | null
  readonly ours: Became | null
}

export function blocksOf(versions: TextVersions): readonly Block[] {
  const base = versions.base.segments
  const committed = versions.committed.segments
  const ours = versions.ours.segments
  const linksTo = (side: TextVersion, rival: readonly Segment[]) =>
    linksByEntry(versions.base, side, (old, other) => linksBetween(old, other, rival))
  const all = linksTo(versions.committed, ours)
  const allOurLinks = linksTo(versions.ours, committed)
  const links = withoutMovesBetween(base, all, ours, allOurLinks)
  const ourLinks = withoutMovesBetween(base, allOurLinks, committed, all)
  const ranges = splitBetweenLinks(base.length, [...links, ...ourLinks])
  const moved = withMoves(base, committed, ranges, becameIn(ranges, links))
  const ourMoved = withMoves(base, ours, ranges, becameIn(ranges, ourLinks))
  // A side that made the other's change and moved the line has it in the other's words.
  const changed = changedRangesIn(versions, 'committed', ranges, moved)
  const ourChanged = changedRangesIn(versions, 'ours', ranges, ourMoved)
  const became = withMoves(ours, committed, ourChanged, moved)
  const ourBecame = withMoves(committed, ours, changed, ourMoved)
  const blocks = ranges.map((range, at) => ({
    ...range,
    committed: became[at] ?? null,
    ours: ourBecame[at] ?? null,
  }))
  return withRuns(versions, blocks)
}

/** For each range what the side changed it into; null if it deleted the range or left it unchanged. */
function changedRangesIn(
  versions: TextVersions,
  side: Side,
  ranges: readonly Range[],
  became: readonly (Became | null)[],
): readonly (Range | null)[] {
  return became.map((range, at) => {
    const before = textOfRange(versions.base, ranges[at] as Range)
    return range === null || textOfRange(versions[side], range) === before ? null : range
  })
}

/** Joins unchanged blocks that are adjacent in all three versions, so that most of a long text costs almost nothing. */
function withRuns(versions: TextVersions, blocks: readonly Block[]): readonly Block[] {
  const found: Block[] = []
  let isRun = false
  for (const block of blocks) {
    const last = found.at(-1)
    const isSame = isUntouched(versions, block)
    if (last !== undefined && isRun && isSame && areAdjacent(versions, last, block)) {
      found[found.length - 1] = joinBlocks(last, block)
    } else found.push(block)
    isRun = isSame
  }
  return found
}

function isUntouched({ base, committed, ours }: TextVersions, block: Block): boolean {
  if (block.committed === null || block.ours === null) return false
  if (block.to - block.from !== 1 || block.committed.isMoved || block.ours.isMoved) return false
  const text = base.segments[block.from]?.text
  const isSame = ({ segments }: TextVersion, { from, to }: Range) =>
    to - from === 1 && segments[from]?.text === text
  return isSame(committed, block.committed) && isSame(ours, block.ours)
}

function areAdjacent(versions: TextVersions, last: Block, next: Block): boolean {
  const space = spaceBefore(versions.base, next.from)
  return bothSides.every(
    (side) =>
      last[side]?.to === next[side]?.from &&
      spaceBefore(versions[side], next[side]?.from ?? 0) === space,
  )
}

function joinBlocks(last: Block, next: Block): Block {
  const over = (side: Side) => {
    const one = last[side]
    const other = next[side]
    return one === null || other === null ? null : { ...one, to: other.to }
  }
  return { from: last.from, to: next.to, committed: over('committed'), ours: over('ours') }
}

/**
 * If one side joined segments and the other moved text between them, links the joined text only to the segments before the moved text.
 * Otherwise the moved text would become part of their block.
 */
function withoutMovesBetween(
  base: readonly Segment[],
  links: readonly SegmentLink[],
  other: readonly Segment[],
  otherLinks: readonly SegmentLink[],
): readonly SegmentLink[] {
  if (links.every(({ from, to }) => to - from === 1)) return links
  const linkOf = new Map<number, SegmentLink>()
  for (const link of otherLinks) for (let at = link.from; at < link.to; at++) linkOf.set(at, link)
  const deleted = new Set(
    base.flatMap((segment, at) => (linkOf.has(at) ? [] : [wordsKeyOf(segment)])),
  )
  deleted.delete('')
  const isMovedBetween = (one: SegmentLink | undefined, next: SegmentLink | undefined) =>
    one !== undefined &&
    next !== undefined &&
    other.slice(one.otherTo, next.otherFrom).some((segment) => deleted.has(wordsKeyOf(segment)))
  return links.map((link) => {
    let to = link.from + 1
    while (to < link.to && !isMovedBetween(linkOf.get(to - 1), linkOf.get(to))) to++
    return { ...link, to }
  })
}

/** Splits the base into the smallest ranges that split no link. */
function splitBetweenLinks(length: number, links: readonly SegmentLink[]): readonly Range[] {
  const isInside = new Uint8Array(length + 1)
  for (const { from, to } of links) isInside.fill(1, from + 1, to)
  const ranges: Range[] = []
  for (let from = 0; from < length;) {
    let to = from + 1
    while (isInside[to] === 1) to++
    ranges.push({ from, to })
    from = to
  }
  return ranges
}

/** Links are sorted, and each lies within one range. */
function becameIn(ranges: readonly Range[], links: readonly SegmentLink[]): (Became | null)[] {
  let next = 0
  return ranges.map(({ to }) => {
    const first = links[next]
    if (first === undefined || first.from >= to) return null
    while ((links[next + 1]?.from ?? to) < to) next++
    const last = links[next++] as SegmentLink
    return { from: first.otherFrom, to: last.otherTo, isMoved: false }
  })
}

/** Detects moves: deleted segments whose words, those of their range in `base`, reappear as new segments. */
function withMoves(
  base: readonly Segment[],
  side: readonly Segment[],
  ranges: readonly (Range | null)[],
  became: readonly (Became | null)[],
): readonly (Became | null)[] {
  if (ranges.every((range, at) => range === null || became[at] !== null)) return became
  const isUsed = new Uint8Array(side.length)
  for (const range of became) if (range !== null) isUsed.fill(1, range.from, range.to)
  const words = side.map((segment, at) => (isUsed[at] === 1 ? '' : wordsKeyOf(segment)))
  const newOnes = new Map<string, number[]>()
  words.forEach((key, at) => {
    if (key !== '') pushTo(newOnes, key, at)
  })
  const found = ranges.map((range, at) => {
    const known = became[at] ?? null
    if (known !== null || range === null) return known
    const { from, to } = range
    const key = base.slice(from, to).map(wordsKeyOf)
    const positions = newOnes.get(key[0] ?? '') ?? []
    while (isUsed[positions[0] ?? -1] === 1) positions.shift()
    const isUnderSame = (each: number) =>
      isUsed[each] === 0 && side[each]?.parents === base[from]?.parents
    const position = positions.find(isUnderSame) ?? positions[0]
    const isThere = (each: string, index: number) =>
      isUsed[(position ?? 0) + index] === 0 && each === words[(position ?? 0) + index]
    if (position === undefined || !key.every(isThere)) return null
    isUsed.fill(1, position, position + to - from)
    return { from: position, to: position + to - from, isMoved: true }
  })
  const free = words.flatMap((key, at) => (key === '' || isUsed[at] === 1 ? [] : at))
  if (free.length * found.filter((each) => each === null).length > movedPairsMax) return found
  return ranges.map((range, at) => {
    const known = found[at] ?? null
    if (known !== null || range === null || range.to - range.from > 1) return known
    const segment = base[range.from] as Segment
    const key = wordsKeyOf(segment)
    const [position, rival] = free.filter(
      (each) =>
        isUsed[each] === 0 &&
        side[each]?.form === segment.form &&
        isWrittenInto(key, words[each] as string),
    )
    if (position === undefined || rival !== undefined) return null
    isUsed[position] = 1
    return { from: position, to: position + 1, isMoved: true }
  })
}

/** Limit on the pairs of a deleted and a new segment that are compared, to find segments that were moved and edited. */
export const movedPairsMax = 10_000

/** Whether `longer` has all words of `key` in order, and at most one more for every three of them. */
function isWrittenInto(key: string, longer: string): boolean {
  if (longer.length <= key.length) return false
  const words = key.split(' ')
  const others = longer.split(' ')
  const matched = others.reduce((count, word) => count + Number(word === words[count]), 0)
  return matched === words.length && 3 * others.length <= 4 * words.length
}

/** A row gets a prefix, so that it matches only other rows. */
function wordsKeyOf(segment: Segment): string {
  const words = wordsIn(unnumberedText(segment))
  return words.length > 0 && segment.form === 'row' ? `| ${words.join(' ')}` : words.join(' ')
}
