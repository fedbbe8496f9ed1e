/**
 * A line that one side reworded whole has no word to be recognized by. It is known by its place and its form instead, so that it
 * stays there, and moves when the other side moves its neighbors [M4].
 */
import type { Pair } from './align.ts'
import { isHeading } from './block-result.ts'
import type { Block } from './blocks.ts'
import {
  hasBlankLine,
  type Range,
  sharesLineWith,
  spaceBefore,
  structureOf,
  type TextVersion,
  type TextVersions,
  textOfRange,
} from './fragments.ts'
import { blocksBySide } from './insertions.ts'
import { itemFor, match } from './matching.ts'
import { type Segment, untickedText } from './segments.ts'
import { bothSides, otherSide, type Side } from './three.ts'

/** Links deleted blocks that the other side left unchanged to the new lines in their place, and takes their lines out of `retained`. */
export function withRewrittenLines(
  versions: TextVersions,
  blocks: readonly Block[],
  retained: Set<number>,
): readonly Block[] {
  const found = [...blocks]
  for (const side of bothSides) {
    const other = otherSide(side)
    const otherBlocks = blocksBySide(versions[other], other, blocks)
    const isUndisputed = (at: number, hasRetained: boolean) => {
      const block = blocks[at] as Block
      const kept = block[other]
      if (kept === null) return false
      // A line that went to another list by itself comes back, and so does a section that the other side added to.
      if (retained.has(at) && !keepsNeighbor(blocks, at, other)) return false
      if (hasRetained && otherBlocks[kept.to] === -1) return false
      return textOfRange(versions[other], kept) === textOfRange(versions.base, block)
    }
    const othersNew = new Set(
      versions[other].segments.filter((_, at) => otherBlocks[at] === -1).map(untickedText),
    )
    const isAddedByBoth = (at: number) =>
      othersNew.has(untickedText(versions[side].segments[at] as Segment))
    for (const replacement of replacementsBy(versions[side], side, blocks)) {
      const { deleted, added } = replacement
      const hasRetained = deleted.some((at) => retained.has(at))
      if (!deleted.every((at) => isUndisputed(at, hasRetained)) || added.some(isAddedByBoth))
        continue
      for (const [at, range] of rewordingsIn(replacement, versions, side, blocks)) {
        found[at] = { ...(blocks[at] as Block), [side]: { ...range, isMoved: false } }
        const isInLine = ({ from }: Block) => sharesLineWith(versions.base, from, from - 1)
        for (let next = at + 1; deleted.includes(next) && isInLine(blocks[next] as Block); next++)
          retained.delete(next)
      }
    }
  }
  return found
}

/** What the deleted blocks became, by their indexes. The first block of a line stands for the whole line. */
function rewordingsIn(
  { deleted, added }: Replacement,
  versions: TextVersions,
  side: Side,
  blocks: readonly Block[],
): ReadonlyMap<number, Range> {
  const { base, [side]: version } = versions
  const startOf = (at: number) => (blocks[at] as Block).from
  const old = deleted.filter(
    (at, index) => index === 0 || !sharesLineWith(base, startOf(at), startOf(at) - 1),
  )
  const lines = linesOf(version, added)
  const pairs = pairLines(
    base,
    old.map(startOf),
    version,
    lines.map(({ from }) => from),
  )
  const found = new Map<number, Range>()
  for (const [index, [oldAt, line]] of pairs.entries()) {
    const at = old[oldAt] as number
    let { from, to } = lines[line] as Range
    // A new text that is longer than the old one stays whole if the other side adds a paragraph behind it.
    const last = blocks[(old[oldAt + 1] ?? (deleted.at(-1) as number) + 1) - 1]?.[otherSide(side)]
    if (last?.isMoved === false && beginsParagraph(versions[otherSide(side)], last.to)) {
      for (const next of lines.slice(line + 1, pairs[index + 1]?.[1])) {
        const isWholeLine = !sharesLineWith(version, next.to - 1, next.to)
        if (next.from === to && isWholeLine && !isHeading(version, to)) to = next.to
      }
    }
    found.set(at, { from, to })
  }
  return found
}

function beginsParagraph(version: TextVersion, at: number): boolean {
  return version.segments[at]?.form === 'sentence' && hasBlankLine(spaceBefore(version, at))
}

/** Pairs lines, given by their first segments, by form; or by the blank lines before them, if that pairs more. */
function pairLines(
  base: TextVersion,
  old: readonly number[],
  side: TextVersion,
  added: readonly number[],
): readonly Pair[] {
  const pairBy = (forms: readonly Segment['form'][]) => {
    const names = new Map<string, number>()
    const itemsOf = (version: TextVersion, starts: readonly number[]) =>
      starts.map((at) => {
        const form = structureOf(version.segments[at] as Segment)
        const name = forms.includes(form) ? form : String(hasBlankLine(spaceBefore(version, at)))
        // Headings pair first, so that the other lines pair within their sections.
        return itemFor(names, name, name === 'heading' ? added.length : 1)
      })
    let isAligned = true
    // After a heading or a paragraph that only one version has, the lines belong to different entries.
    return match(itemsOf(base, old), itemsOf(side, added)).filter(([at, sideAt], index, all) => {
      const [last, sideLast] = all[index - 1] ?? [-1, -1]
      const before = widestBreak(base, old.slice(last + 1, at + 1))
      isAligned &&= before === widestBreak(side, added.slice(sideLast + 1, sideAt + 1))
      isAligned ||= isHeading(base, old[at] as number) && isHeading(side, added[sideAt] as number)
      return isAligned
    })
  }
  const fixed = ['row', 'code', 'field'] as const
  const byForm = pairBy([...fixed, 'heading', 'item', 'line', 'sentence'])
  const hasHeading = byForm.some(([at]) => isHeading(base, old[at] as number))
  const isLineForLine = old.length === added.length && !hasHeading
  const bySpacing = pairBy(isLineForLine ? fixed : [...fixed, 'heading'])
  return bySpacing.length > byForm.length ? bySpacing : byForm
}

/** What separates the last of these lines from the text before the first. */
function widestBreak(
  version: TextVersion,
  starts: readonly number[],
): 'heading' | 'blank' | 'none' {
  if (starts.slice(0, -1).some((at) => isHeading(version, at))) return 'heading'
  return starts.some((at) => at === 0 || hasBlankLine(spaceBefore(version, at))) ? 'blank' : 'none'
}

/** What a side deleted and added between two blocks that it left in place. */
interface Replacement {
  /** Indexes of blocks. */
  readonly deleted: readonly number[]
  /** Indexes of the side's segments. */
  readonly added: readonly number[]
}

function replacementsBy(
  version: TextVersion,
  side: Side,
  blocks: readonly Block[],
): readonly Replacement[] {
  const blockOf = blocksBySide(version, side, blocks)
  const end = { from: blockOf.length, to: blockOf.length, isMoved: false }
  const found: Replacement[] = []
  let deleted: number[] = []
  let next = 0
  for (const [at, became] of [...blocks.map((block) => block[side]), end].entries()) {
    if (became === null) deleted.push(at)
    if (became === null || became.isMoved) continue
    const added: number[] = []
    for (; next < became.from; next++) if (blockOf[next] === -1) added.push(next)
    if (deleted.length > 0 && added.length > 0) found.push({ deleted, added })
    deleted = []
  }
  return found
}

function keepsNeighbor(blocks: readonly Block[], at: number, side: Side): boolean {
  const { from, to } = (blocks[at] as Block)[side] as Range
  return blocks[at - 1]?.[side]?.to === from || blocks[at + 1]?.[side]?.from === to
}

/** Joins the segments that share a line. */
function linesOf(version: TextVersion, segments: readonly number[]): readonly Range[] {
  const lines: { from: number; to: number }[] = []
  for (const at of segments) {
    const last = lines.at(-1)
    if (last?.to === at && sharesLineWith(version, at, at - 1)) last.to++
    else lines.push({ from: at, to: at + 1 })
  }
  return lines
}
