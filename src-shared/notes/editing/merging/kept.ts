/** An edit wins over a deletion. The context that the edit needs (parent item, table, heading) is restored with it. */
import type { Became, Block } from './blocks.ts'
import type { TextVersion, TextVersions } from './pieces.ts'
import { isBreakBefore, textOfRange } from './pieces.ts'
import { countsOf } from './stray-words.ts'
import { isWord, saidBy, tokensOf } from './tokens.ts'
import { isListed, levelOf, type Unit } from './units.ts'

type Side = 'committed' | 'own'

/** Indexes of the blocks that are kept although one side deleted them. */
export function keptBlocks(versions: TextVersions, blocks: readonly Block[]): ReadonlySet<number> {
  return new Set([
    ...keptFor('own', 'committed', versions, blocks),
    ...keptFor('committed', 'own', versions, blocks),
  ])
}

/** The blocks that `deleter` deleted and that the edits of `editor` need. */
function keptFor(
  editor: Side,
  deleter: Side,
  versions: TextVersions,
  blocks: readonly Block[],
): readonly number[] {
  if (blocks.every((block) => block[deleter] !== null)) return []
  const base = versions.base.units
  const outline = outlineOf(base)
  const leads = leadsOf(base)
  const blockOf = new Int32Array(base.length)
  blocks.forEach(({ from, to }, at) => {
    blockOf.fill(at, from, to)
  })
  const isGone = (unit: number) => blocks[blockOf[unit] as number]?.[deleter] === null
  // Prefix sums of deleted units, for range queries.
  const gone = new Int32Array(base.length + 1)
  for (let at = 0; at < base.length; at++)
    gone[at + 1] = (gone[at] as number) + (isGone(at) ? 1 : 0)
  const areGone = (from: number, to: number) =>
    (gone[to] as number) - (gone[from] as number) === to - from

  const kept = new Set<number>()
  const keepHeadings = (unit: number) => {
    let at = unit
    while (at >= 0 && areGone(at, outline.sectionEnd[at] as number) && !kept.has(at)) {
      kept.add(at)
      at = outline.heading[at] as number
    }
  }
  const keepWithAll = (unit: number) => {
    if (kept.has(unit)) return
    for (let at = unit; at < (outline.end[unit] as number); at++) kept.add(at)
  }
  /** An item that comes back alone would otherwise join the list above, under another date or name. */
  const keepLabel = (item: number) => {
    const label = leads[item] as number
    if (kept.has(label)) return
    if (!isListed(base[item] as Unit) || base[item]?.head !== -1 || !isLabel(versions.base, label))
      return
    if (!isListed(base[label - 1] as Unit) || !areGone(label, item + 1)) return
    // If the deleter wrote something in its place, that parts the lists.
    const above = blocks.slice(0, blockOf[label]).findLast((block) => block[deleter] !== null)
    const end = above?.[deleter]?.to ?? 0
    const isReplaced =
      end < versions[deleter].units.length && !blocks.some((block) => block[deleter]?.from === end)
    if (!isReplaced) kept.add(label)
  }
  const keepWhole = (unit: number) => {
    let root = unit
    for (let at = unit; at >= 0 && areGone(at, outline.end[at] as number); ) {
      root = at
      at = (base[at] as Unit).head
    }
    keepWithAll(root)
    keepLabel(root)
    keepHeadings(outline.heading[root] as number)
  }

  const isElsewhere = movesOf(versions, editor, blocks)
  const shareLeft = rewritesOf(versions.base.text, versions[deleter].text)
  for (const block of blocks) {
    const edited = block[editor]
    if (block[deleter] !== null || edited === null) continue
    const [before, after] = [
      textOfRange(versions.base, block),
      textOfRange(versions[editor], edited),
    ]
    const isChanged = before !== after && saidBy(tokensOf(before)) !== saidBy(tokensOf(after))
    if (isElsewhere(block, edited)) {
      // A heading that moved past a line is too little reason to keep the line beside its rewritten form.
      // Nor is a moved line kept if the other side has all its words in another line.
      if (isChanged || shareLeft(before) < (edited.isMoved ? 1 : 0.5)) keepWithAll(block.from)
    } else if (isChanged) keepWhole(block.from)
  }
  const additions = additionsOf(versions[editor], editor, blocks, isElsewhere)
  for (const { head, above, newLevel, isItem } of additions) {
    if (head >= 0 && areGone(head, outline.end[head] as number)) keepWhole(head)
    else if (above >= 0 && isGone(above)) {
      if (isItem) keepLabel(above)
      let heading = levelOf(base[above] as Unit) > 0 ? above : (outline.heading[above] as number)
      // A new heading ends the sections of its own level and below.
      while (heading >= 0 && levelOf(base[heading] as Unit) >= newLevel)
        heading = outline.heading[heading] as number
      keepHeadings(heading)
    }
  }
  return [...kept].map((unit) => blockOf[unit] as number)
}

/** A line of prose that is a paragraph by itself, and not the first one. */
function isLabel(version: TextVersion, at: number): boolean {
  return at > 0 && version.units[at]?.form === 'sentence' && isBreakBefore(version, at)
}

/** Of the words that occur only in this part of `base`, the share that `later` still has: 0 to 1. */
function rewritesOf(base: string, later: string): (part: string) => number {
  const wordsIn = (text: string) =>
    tokensOf(text).flatMap((each) => (isWord(each) ? [each.text] : []))
  let all: { readonly counts: ReadonlyMap<string, number>; readonly left: Set<string> } | undefined
  return (part) => {
    all ??= { counts: countsOf(wordsIn(base)), left: new Set(wordsIn(later)) }
    const { counts, left } = all
    const own = wordsIn(part).filter((word) => counts.get(word) === 1)
    return own.filter((word) => left.has(word)).length / Math.max(1, own.length)
  }
}

/**
 * Whether a side moved a block under another heading or into another list. Reordering within a list does not count, and neither
 * does adding or removing a heading.
 */
function movesOf(
  versions: TextVersions,
  side: Side,
  blocks: readonly Block[],
): (block: Block, became: Became) => boolean {
  const [base, units] = [versions.base.units, versions[side].units]
  const isStill = new Uint8Array(base.length)
  const baseOf = new Int32Array(units.length).fill(-2)
  for (const { from, to, [side]: became } of blocks) {
    if (became === null) continue
    for (let at = became.from; at < became.to; at++) {
      const old = Math.min(from + at - became.from, to - 1)
      if (roleOf(base[old]) !== roleOf(units[at])) continue
      baseOf[at] = old
      isStill[old] = 1
    }
  }
  const [above, aboveNow] = [leadsOf(base), leadsOf(units)]
  return ({ from }, became) => {
    const [before, lead] = [above[from] as number, aboveNow[became.from] as number]
    const now = lead < 0 ? lead : (baseOf[lead] as number)
    if (now === before) return false
    return became.isMoved || (now !== -2 && (before < 0 || isStill[before] === 1))
  }
}

/** Changing a line's role (to a heading, an item or an indented line) does not count as moving the units under it. */
function roleOf(unit: Unit | undefined): 'item' | 'heading' | 'part' | 'text' {
  if (unit === undefined) return 'text'
  if (isListed(unit)) return 'item'
  if (levelOf(unit) > 0) return 'heading'
  return unit.head >= 0 ? 'part' : 'text'
}

/** For each unit its parent, else the line above its list, else its heading; -1: none. */
function leadsOf(units: readonly Unit[]): Int32Array {
  const { heading } = outlineOf(units)
  let last = -1
  return Int32Array.from(units, (unit, at) => {
    if (unit.head >= 0) return unit.head
    if (isListed(unit)) return last
    last = at
    return heading[at] as number
  })
}

interface Outline {
  /** The first unit after a unit and its descendants. */
  readonly end: Int32Array
  /** The first unit after a heading's section. */
  readonly sectionEnd: Int32Array
  /** The heading of the unit's section; -1: none. */
  readonly heading: Int32Array
}

function outlineOf(units: readonly Unit[]): Outline {
  const end = Int32Array.from(units, (_, at) => at + 1)
  const sectionEnd = new Int32Array(units.length)
  const heading = new Int32Array(units.length)
  for (let at = units.length - 1; at >= 0; at--) {
    const { head } = units[at] as Unit
    if (head >= 0) end[head] = Math.max(end[head] as number, end[at] as number)
  }
  const open: number[] = []
  units.forEach((unit, at) => {
    const level = levelOf(unit)
    while (level > 0 && open.length > 0 && levelOf(units[open.at(-1) as number] as Unit) >= level) {
      sectionEnd[open.pop() as number] = at
    }
    heading[at] = open.at(-1) ?? -1
    if (level > 0) open.push(at)
  })
  for (const at of open) sectionEnd[at] = units.length
  return { end, sectionEnd, heading }
}

/** The position of a new unit, as base indexes; -1: none. */
interface Addition {
  /** The parent unit. */
  readonly head: number
  /** The preceding unit. */
  readonly above: number
  /** The level of the most important new heading between the two; Infinity: there is none. */
  readonly newLevel: number
  /** An item that continues the list of `above`. */
  readonly isItem: boolean
}

/** New and moved units, except headings. */
function additionsOf(
  { units }: TextVersion,
  side: Side,
  blocks: readonly Block[],
  isElsewhere: (block: Block, became: Became) => boolean,
): readonly Addition[] {
  const baseOf = new Int32Array(units.length).fill(-1)
  for (const block of blocks) {
    const became = block[side]
    if (became === null || isElsewhere(block, became)) continue
    for (let at = became.from; at < became.to; at++) {
      baseOf[at] = Math.min(block.from + at - became.from, block.to - 1)
    }
  }
  const additions: Addition[] = []
  let place = { above: -1, newLevel: Infinity }
  units.forEach((unit, at) => {
    const [known, level] = [baseOf[at] as number, levelOf(unit)]
    if (known >= 0) place = { above: known, newLevel: Infinity }
    else if (level > 0) place = { ...place, newLevel: Math.min(place.newLevel, level) }
    else {
      const isItem = isListed(unit) && baseOf[at - 1] === place.above
      additions.push({ head: baseOf[unit.head] ?? -1, ...place, isItem })
    }
  })
  return additions
}
