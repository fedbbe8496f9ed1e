/** An edit wins over a deletion. The context that the edit needs (parent item, table, heading) is restored with it. */
import { countsOf } from '../basics/collections.ts'
import type { Became, Block } from './blocks.ts'
import { isBreakBefore, type TextVersion, type TextVersions, textOfRange } from './fragments.ts'
import { isListed, levelOf, type Segment } from './segments.ts'
import { bothSides, otherSide, type Side } from './three.ts'
import { comparisonKey, tokensOf, wordsIn } from './tokens.ts'

/** Indexes of the blocks that are kept although one side deleted them. */
export function retainedBlocks(versions: TextVersions, blocks: readonly Block[]): Set<number> {
  return new Set(bothSides.flatMap((editor) => findBlocksToRetain(editor, versions, blocks)))
}

/** The blocks that the other side deleted and that the edits of `editor` need. */
function findBlocksToRetain(
  editor: Side,
  versions: TextVersions,
  blocks: readonly Block[],
): readonly number[] {
  const deleter = otherSide(editor)
  if (blocks.every((block) => block[deleter] !== null)) return []
  const base = versions.base.segments
  const outline = outlineOf(base)
  const leads = leadsOf(base)
  const blockOf = new Int32Array(base.length)
  blocks.forEach(({ from, to }, at) => {
    blockOf.fill(at, from, to)
  })
  const isDeleted = (segment: number) => blocks[blockOf[segment] as number]?.[deleter] === null
  // Prefix sums of deleted segments, for range queries.
  const deleted = new Int32Array(base.length + 1)
  for (let at = 0; at < base.length; at++)
    deleted[at + 1] = (deleted[at] as number) + (isDeleted(at) ? 1 : 0)
  const areDeleted = (from: number, to: number) =>
    (deleted[to] as number) - (deleted[from] as number) === to - from

  const retained = new Set<number>()
  const retainHeadings = (segment: number) => {
    let at = segment
    while (at >= 0 && areDeleted(at, outline.sectionEnd[at] as number) && !retained.has(at)) {
      retained.add(at)
      at = outline.heading[at] as number
    }
  }
  /** Keeps a segment with its descendants. */
  const retainSubtree = (segment: number) => {
    if (retained.has(segment)) return
    for (let at = segment; at < (outline.end[segment] as number); at++) retained.add(at)
  }
  /** An item that comes back alone would otherwise join the list above, under another date or name. */
  const retainLabel = (item: number) => {
    const label = leads[item] as number
    if (retained.has(label)) return
    if (
      !isListed(base[item] as Segment) ||
      base[item]?.head !== -1 ||
      !isLabel(versions.base, label)
    )
      return
    if (!isListed(base[label - 1] as Segment) || !areDeleted(label, item + 1)) return
    // If the deleter wrote something in its place, that parts the lists.
    const above = blocks.slice(0, blockOf[label]).findLast((block) => block[deleter] !== null)
    const end = above?.[deleter]?.to ?? 0
    const isReplaced =
      end < versions[deleter].segments.length &&
      !blocks.some((block) => block[deleter]?.from === end)
    if (!isReplaced) retained.add(label)
  }
  /** Keeps the outermost parent that was deleted whole with the segment, and its label and headings. */
  const retainWithContext = (segment: number) => {
    let root = segment
    for (let at = segment; at >= 0 && areDeleted(at, outline.end[at] as number);) {
      root = at
      at = (base[at] as Segment).head
    }
    retainSubtree(root)
    retainLabel(root)
    retainHeadings(outline.heading[root] as number)
  }

  const isElsewhere = movesOf(versions, editor, blocks)
  const keptShareOf = keptShareIn(versions.base.text, versions[deleter].text)
  for (const block of blocks) {
    const edited = block[editor]
    if (block[deleter] !== null || edited === null) continue
    const before = textOfRange(versions.base, block)
    const after = textOfRange(versions[editor], edited)
    const isChanged =
      before !== after && comparisonKey(tokensOf(before)) !== comparisonKey(tokensOf(after))
    if (isElsewhere(block, edited)) {
      // If the deleter still has the line's words, it rewrote the line, and keeping it would say the same twice. That takes all
      // the words if the editor moved the line, and half of them if the line only came under another heading or parent.
      if (isChanged || keptShareOf(before) < (edited.isMoved ? 1 : 0.5)) retainSubtree(block.from)
    } else if (isChanged) retainWithContext(block.from)
  }
  const newSegments = newSegmentsOf(versions[editor], editor, blocks, isElsewhere)
  for (const { head, above, newLevel, isItem } of newSegments) {
    if (head >= 0 && areDeleted(head, outline.end[head] as number)) retainWithContext(head)
    else if (above >= 0 && isDeleted(above)) {
      if (isItem) retainLabel(above)
      let heading = levelOf(base[above] as Segment) > 0 ? above : (outline.heading[above] as number)
      // A new heading ends the sections of its own level and below.
      while (heading >= 0 && levelOf(base[heading] as Segment) >= newLevel)
        heading = outline.heading[heading] as number
      retainHeadings(heading)
    }
  }
  return [...retained].map((segment) => blockOf[segment] as number)
}

/** A sentence that begins a paragraph, other than the first. Right above a list it names that list, as a date does. */
function isLabel(version: TextVersion, at: number): boolean {
  return at > 0 && version.segments[at]?.form === 'sentence' && isBreakBefore(version, at)
}

/** Of the words that occur only in this part of `base`, the share that `later` still has: 0 to 1. */
function keptShareIn(base: string, later: string): (part: string) => number {
  let all: { readonly counts: ReadonlyMap<string, number>; readonly left: Set<string> } | undefined
  return (part) => {
    all ??= { counts: countsOf(wordsIn(base)), left: new Set(wordsIn(later)) }
    const { counts, left } = all
    const uniqueWords = wordsIn(part).filter((word) => counts.get(word) === 1)
    return uniqueWords.filter((word) => left.has(word)).length / Math.max(1, uniqueWords.length)
  }
}

/**
 * Whether a side moved a block under another heading or into another list. Reordering within a list does not count, and neither
 * does adding or removing a heading, or moving a block with both its neighbors within its section.
 */
function movesOf(
  versions: TextVersions,
  side: Side,
  blocks: readonly Block[],
): (block: Block, became: Became) => boolean {
  const base = versions.base.segments
  const segments = versions[side].segments
  // `keepsRole`: the side has this base segment in the same role. In `baseOf`, -2 is a new segment or role, as -1 means "nothing above".
  const keepsRole = new Uint8Array(base.length)
  const baseOf = new Int32Array(segments.length).fill(-2)
  for (const { from, to, [side]: became } of blocks) {
    if (became === null) continue
    for (let at = became.from; at < became.to; at++) {
      const old = Math.min(from + at - became.from, to - 1)
      if (roleOf(base[old]) !== roleOf(segments[at])) continue
      baseOf[at] = old
      keepsRole[old] = 1
    }
  }
  const above = leadsOf(base)
  const aboveNow = leadsOf(segments)
  const headings = outlineOf(base).heading
  const headingsNow = outlineOf(segments).heading
  return ({ from, to }, became) => {
    const keepsNeighbors = baseOf[became.from - 1] === from - 1 && baseOf[became.to] === to
    const heading = baseOf[headingsNow[became.from] as number] ?? -1
    const isTopLevel = base[from]?.head === -1 && segments[became.from]?.head === -1
    if (isTopLevel && keepsNeighbors && heading === headings[from]) return false
    const before = above[from] as number
    const lead = aboveNow[became.from] as number
    const now = lead < 0 ? lead : (baseOf[lead] as number)
    if (now === before) return false
    return became.isMoved || (now !== -2 && (before < 0 || keepsRole[before] === 1))
  }
}

/** Changing a line's role (to a heading, an item or an indented line) does not count as moving the segments under it. */
function roleOf(segment: Segment | undefined): 'item' | 'heading' | 'part' | 'text' {
  if (segment === undefined) return 'text'
  if (isListed(segment)) return 'item'
  if (levelOf(segment) > 0) return 'heading'
  return segment.head >= 0 ? 'part' : 'text'
}

/** For each segment its parent, else the line above its list, else its heading; -1: none. */
function leadsOf(segments: readonly Segment[]): Int32Array {
  const { heading } = outlineOf(segments)
  let last = -1
  return Int32Array.from(segments, (segment, at) => {
    if (segment.head >= 0) return segment.head
    if (isListed(segment)) return last
    last = at
    return heading[at] as number
  })
}

interface Outline {
  /** The first segment after a segment and its descendants. */
  readonly end: Int32Array
  /** The first segment after a heading's section. */
  readonly sectionEnd: Int32Array
  /** The heading of the segment's section; -1: none. */
  readonly heading: Int32Array
}

function outlineOf(segments: readonly Segment[]): Outline {
  const end = Int32Array.from(segments, (_, at) => at + 1)
  const sectionEnd = new Int32Array(segments.length)
  const heading = new Int32Array(segments.length)
  for (let at = segments.length - 1; at >= 0; at--) {
    const { head } = segments[at] as Segment
    if (head >= 0) end[head] = Math.max(end[head] as number, end[at] as number)
  }
  const open: number[] = []
  segments.forEach((segment, at) => {
    const level = levelOf(segment)
    while (
      level > 0 &&
      open.length > 0 &&
      levelOf(segments[open.at(-1) as number] as Segment) >= level
    ) {
      sectionEnd[open.pop() as number] = at
    }
    heading[at] = open.at(-1) ?? -1
    if (level > 0) open.push(at)
  })
  for (const at of open) sectionEnd[at] = segments.length
  return { end, sectionEnd, heading }
}

/** The position of a new segment, as base indexes; -1: none. */
interface NewSegment {
  /** The parent segment. */
  readonly head: number
  /** The preceding segment. */
  readonly above: number
  /** The level of the most important new heading between the two; Infinity: there is none. */
  readonly newLevel: number
  /** An item that continues the list of `above`. */
  readonly isItem: boolean
}

/** New and moved segments, except headings. */
function newSegmentsOf(
  { segments }: TextVersion,
  side: Side,
  blocks: readonly Block[],
  isElsewhere: (block: Block, became: Became) => boolean,
): readonly NewSegment[] {
  const baseOf = new Int32Array(segments.length).fill(-1)
  for (const block of blocks) {
    const became = block[side]
    if (became === null || isElsewhere(block, became)) continue
    for (let at = became.from; at < became.to; at++) {
      baseOf[at] = Math.min(block.from + at - became.from, block.to - 1)
    }
  }
  const newSegments: NewSegment[] = []
  let position = { above: -1, newLevel: Infinity }
  segments.forEach((segment, at) => {
    const known = baseOf[at] as number
    const level = levelOf(segment)
    if (known >= 0) position = { above: known, newLevel: Infinity }
    else if (level > 0) position = { ...position, newLevel: Math.min(position.newLevel, level) }
    else {
      const isItem = isListed(segment) && baseOf[at - 1] === position.above
      newSegments.push({ head: baseOf[segment.head] ?? -1, ...position, isItem })
    }
  })
  return newSegments
}
