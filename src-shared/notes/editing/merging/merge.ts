/** Three-way merge of Markdown text. The rules are in README.md. */

import {
  type Addition,
  additionOf,
  type Lists,
  lineOf,
  type Placed,
  putInTwice,
  together,
} from './additions.ts'
import { type Block, blocksOf, type Range } from './blocks.ts'
import { withBulletsOfList } from './bullets.ts'
import { mergeRows, withSameColumns } from './columns.ts'
import { inOldLists } from './entries.ts'
import { keptBlocks } from './kept.ts'
import { mergeWords } from './merge-words.ts'
import { numbering, withoutNumbers } from './numbering.ts'
import {
  isBreakBefore,
  type Piece,
  sharesLineWith,
  spaceAt,
  spaceBetween,
  structureOf,
  type TextVersion,
  type TextVersions,
  textOfRange,
} from './pieces.ts'
import { isHeadOfTable, isListed, levelOf, type Unit, unitsOf } from './units.ts'

export interface MergedText {
  readonly text: string
  /** The conflicts, in order: both sides changed one sentence, item, row or line, and the result equals neither version. */
  readonly places: readonly MergedPlace[]
}

/** The range of one conflict in the three inputs and in the result. */
export interface MergedPlace {
  readonly base: Span
  readonly committed: Span
  readonly own: Span
  readonly merged: Span
}

/** In UTF-16 units. */
export interface Span {
  readonly from: number
  readonly to: number
}

/**
 * Merges by words and whole units, never by letters. `committed` is the group's text and comes first where both versions are
 * kept; `own` is this device's text.
 *
 * Pure and total: it never throws, and every word of the result comes from an input. If one side equals `base`, the result is the
 * other side.
 */
export function merge(base: string, committed: string, own: string): MergedText {
  if (committed === base || committed === own) return { text: own, places: [] }
  if (own === base) return { text: committed, places: [] }
  const version = (text: string) => ({ text, units: withoutNumbers(unitsOf(text)) })
  const versions = withSameColumns({
    base: version(base),
    committed: version(committed),
    own: version(own),
  })
  return written(versions, settle(versions))
}

/** Consecutive pieces of the result. `place` is null if they are not a conflict. */
interface Stretch {
  readonly pieces: readonly Piece[]
  readonly place: Omit<MergedPlace, 'merged'> | null
}

/** The insertions and conflicting versions at one position of the base. */
interface Point {
  readonly committed: Placed[]
  readonly own: Placed[]
  /** Blocks that both sides replaced, or that are kept in two versions. */
  readonly blocks: Block[]
  areVersions: boolean
  /** An own front matter value replaced a committed one. */
  isShortened: boolean
}

function newPoint(): Point {
  return { committed: [], own: [], blocks: [], areVersions: false, isShortened: false }
}

function settle(given: TextVersions): readonly Stretch[] {
  const blocks = blocksOf(given)
  const versions = withBulletsOfList(given, blocks)
  const kept = keptBlocks(versions, blocks)
  const results = blocks.map((block, at) => resultOf(versions, block, kept.has(at)))
  const followers = new Map([
    ...followersOf(versions, 'committed', blocks),
    ...followersOf(versions, 'own', blocks),
  ])
  const committed = additionsOf(versions, 'committed', { blocks, results, followers })
  const own = additionsOf(versions, 'own', { blocks, results, followers })
  const outdated = outdatedFields(committed.flat(), own.flat())
  // Blocks that are unchanged or merged into one text go to `standing`, each between two points.
  const [points, standing]: [Point[], Stretch[]] = [[], []]
  const restored = new Map<number, Block>()
  let point = newPoint()
  const endPoint = (next: Point, between: Stretch = { pieces: [], place: null }) => {
    points.push(point)
    standing.push(between)
    point = next
  }
  for (let at = 0; at <= blocks.length; at++) {
    const current = committed[at]?.filter((addition) => !outdated.has(addition)) ?? []
    point.isShortened ||= current.length < (committed[at]?.length ?? 0)
    for (const addition of current) point.committed.push({ ...addition, place: 2 * at })
    for (const addition of own[at] ?? []) point.own.push({ ...addition, place: 2 * at })
    const [block, result] = [blocks[at], results[at]]
    // New paragraphs and sections stand before or after both versions of a conflict, never between them.
    const hasNew = current.length + (own[at]?.length ?? 0) > 0
    if (point.areVersions && hasNew && !isContested(block, result)) {
      const next = cutOffNew(point, 2 * at, isHeading(versions.base, blocks[at - 1]?.from ?? -1))
      if (next !== null) endPoint(next)
    }
    if (block === undefined || result === undefined || isMoved(block)) continue
    if (result.kind === 'versions' && !isContested(blocks[at - 1], results[at - 1])) {
      const leaves = point.areVersions && beginsStructure(versions.base, block.from)
      if (leaves || hasBreakAfterNew(point)) endPoint(newPoint())
    }
    const rival = rivalTo(point, block)
    if (result.kind === 'versions' || (result.kind === 'stands' && rival !== null)) {
      const sides = rival === null ? (['committed', 'own'] as const) : [rival]
      for (const side of sides) {
        for (const addition of versionsIn(versions, side, block))
          point[side].push({ ...addition, place: 2 * at + 1 })
      }
      point.blocks.push(block)
      point.areVersions = true
    } else if (result.kind === 'stands') {
      if (isContested(block, result)) restored.set(at, block)
      endPoint(newPoint(), result)
    } else if (block.committed === null && block.own === null) {
      point.blocks.push(block)
      // If both sides renamed a heading, the results are two versions of it, even at different levels.
      point.areVersions ||= isHeading(versions.base, block.from)
    }
  }
  points.push(point)
  const lists = listsOf(versions, blocks)
  const twice = putInTwice(points, lists, {
    committed: rewordedBy(versions, 'committed', blocks),
    own: rewordedBy(versions, 'own', blocks),
  })
  const isRestored = restoredLines(versions, restored, lists)
  const once = (all: readonly Placed[]) =>
    all.filter((each) => !twice.has(each) && !isRestored(each))
  return points.flatMap((each, at) => {
    const stretch = { ...each, committed: once(each.committed), own: once(each.own) }
    return [stretchAt(versions, stretch), ...standing.slice(at, at + 1)]
  })
}

/** Whether an added line is one that its side deleted nearby, and that the other side's edit brings back. */
function restoredLines(
  versions: TextVersions,
  restored: ReadonlyMap<number, Block>,
  lists: readonly Lists[],
): (addition: Placed) => boolean {
  const names = new Set<string>()
  for (const [at, block] of restored) {
    const isOwnDeletion = block.own === null
    for (const { line, pieces } of versionsIn(
      versions,
      isOwnDeletion ? 'committed' : 'own',
      block,
    )) {
      if (line !== null) names.add(`${isOwnDeletion} ${lists[at]?.stretch} ${pieces[0]?.text}`)
    }
  }
  return ({ line, isLine, place, pieces: [piece] }) =>
    line !== null &&
    !isLine &&
    names.has(`${piece?.own !== null} ${lists[place >> 1]?.stretch} ${piece?.text}`)
}

/** The lines that one side made of lines which the other side left unchanged. A tick does not make another line. */
function rewordedBy(
  versions: TextVersions,
  side: 'committed' | 'own',
  blocks: readonly Block[],
): readonly Placed[] {
  const rival = side === 'own' ? 'committed' : 'own'
  return blocks.flatMap((block, at) => {
    const [changed, left] = [block[side], block[rival]]
    if (changed === null || left === null || isMoved(block)) return []
    const before = textOfRange(versions.base, block)
    if (textOfRange(versions[rival], left) !== before) return []
    if (textOfRange(versions[side], changed) === before) return []
    const old = new Set<string | null>()
    for (let unit = block.from; unit < block.to; unit++) old.add(lineOf(versions.base, unit))
    return versionsIn(versions, side, block)
      .filter(({ line }) => !old.has(line))
      .map((addition) => ({ ...addition, place: 2 * at + 1 }))
  })
}

/** Whether one side deleted the block and the other deleted or changed it. New units beside it may then be versions of it. */
function isContested(block: Block | undefined, result: Result | undefined): boolean {
  if (block === undefined) return false
  const deleters = Number(block.committed === null) + Number(block.own === null)
  return deleters === 2 || (deleters === 1 && result?.kind === 'stands')
}

/**
 * Moves the paragraphs and sections that were inserted at `place` into a new point. Null if there are none, if each side wrote
 * under its own version of a heading, or if the cut would part a line from its equal on the other side.
 */
function cutOffNew(point: Point, place: number, isUnderHeading: boolean): Point | null {
  const split = (all: readonly Placed[]) => {
    const first = all.findIndex((each) => each.place === place && each.isFirst)
    const at = first < 0 ? all.length : first
    return { kept: all.slice(0, at), cut: all.slice(at) }
  }
  const [committed, own] = [split(point.committed), split(point.own)]
  const writers = Number(committed.cut.length > 0) + Number(own.cut.length > 0)
  if (writers === 0 || (writers === 2 && isUnderHeading)) return null
  if (shareUnit(committed.cut, own.kept) || shareUnit(own.cut, committed.kept)) return null
  point.committed.length = committed.kept.length
  point.own.length = own.kept.length
  return { ...newPoint(), committed: committed.cut, own: own.cut }
}

function shareUnit(some: readonly Addition[], others: readonly Addition[]): boolean {
  const nameOf = ({ line, pieces }: Addition) => line ?? pieces[0]?.text
  const names = new Set(some.map(nameOf))
  return others.some((each) => names.has(nameOf(each)))
}

/** Whether a list, table, section or prose begins at a unit. A conflict block ends there: its rows would leave their table. */
function beginsStructure({ units }: TextVersion, at: number): boolean {
  const [last, next] = [units[at - 1], units[at] as Unit]
  return last !== undefined && last.form !== 'heading' && structureOf(last) !== structureOf(next)
}

/** Whether a paragraph ends among the new units at the end of the point. */
function hasBreakAfterNew(point: Point): boolean {
  return (['committed', 'own'] as const).some((side) =>
    point[side]
      .slice(point[side].findLastIndex(({ pieces }) => pieces[0]?.isVersion) + 1)
      .some(({ isLast }) => isLast),
  )
}

/** The side that kept a block which the other side replaced. Both texts then count as versions of the block. */
function rivalTo(point: Point, { committed, own }: Block): 'committed' | 'own' | null {
  if (committed === null && own !== null && point.committed.length > 0) return 'own'
  return own === null && committed !== null && point.own.length > 0 ? 'committed' : null
}

function isMoved({ committed, own }: Block): boolean {
  return committed?.isMoved === true || own?.isMoved === true
}

/** The merge result of one block. */
type Result =
  | { readonly kind: 'gone' }
  | ({ readonly kind: 'stands' } & Stretch)
  /** Both versions are kept whole. */
  | { readonly kind: 'versions' }

function resultOf(versions: TextVersions, block: Block, isKept: boolean): Result {
  const { committed, own } = block
  const piece = { base: block, committed, own, isVersion: false }
  const stands = (text: string, place: Stretch['place'] = null): Result => ({
    kind: 'stands',
    pieces: [{ ...piece, text }],
    place,
  })
  if (committed === null || own === null) {
    const left = committed ?? own
    if (left === null || !isKept) return { kind: 'gone' }
    return stands(textOfRange(versions[committed === null ? 'own' : 'committed'], left))
  }
  const before = textOfRange(versions.base, block)
  const [text, ownText] = [
    textOfRange(versions.committed, committed),
    textOfRange(versions.own, own),
  ]
  if (text === ownText || ownText === before) return stands(text)
  if (text === before) return stands(ownText)
  const place = {
    base: spanOf(versions.base, block),
    committed: spanOf(versions.committed, committed),
    own: spanOf(versions.own, own),
  }
  const { units } = versions.base
  const isNamed = isHead(units, block)
  const isRow = block.to - block.from === 1 && units[block.from]?.form === 'row'
  const merged = isRow
    ? mergeRows(before, text, ownText, isNamed)
    : mergeWords(before, text, ownText)
  if (merged !== null) {
    // A header is always reported, because an own column name may have replaced the committed one.
    const isOfOne = !isNamed && (merged === text || merged === ownText)
    return stands(merged, isOfOne ? null : place)
  }
  // Front matter keys are unique, so the later value wins.
  if (versions.base.units[block.from]?.form === 'field') return stands(ownText, place)
  return { kind: 'versions' }
}

/** One side's version of a block, without the units that it left unchanged and the other side deleted or rewrote. */
function versionsIn(
  versions: TextVersions,
  side: 'committed' | 'own',
  block: Block,
): readonly Addition[] {
  const rival = side === 'own' ? 'committed' : 'own'
  const { from, to } = block[side] ?? { from: 0, to: 0 }
  const made = Array.from({ length: to - from }, (_, at) =>
    additionOf(side, versions[side], from + at, true),
  )
  const other = block[rival]
  if (other === null) return made
  const textsIn = ({ units }: TextVersion, range: Range) =>
    new Set(units.slice(range.from, range.to).map(({ text }) => text))
  const [before, others] = [textsIn(versions.base, block), textsIn(versions[rival], other)]
  return made.filter(({ pieces }) => {
    const text = pieces[0]?.text ?? ''
    return !before.has(text) || others.has(text)
  })
}

function spanOf({ text, units }: TextVersion, { from, to }: Range): Span {
  const start = units[from]?.from ?? text.length
  return { from: start, to: units[to - 1]?.to ?? start }
}

/** The context of the position before each block, and after the last. */
function listsOf(versions: TextVersions, blocks: readonly Block[]): readonly Lists[] {
  let open = -1
  const listAt = versions.base.units.map((unit, at) => {
    if (!isListed(unit) && unit.head < 0) open = -1
    else if (open < 0) open = at
    return open
  })
  let stretch = 0
  return Array.from({ length: blocks.length + 1 }, (_, at) => {
    const [before, after] = [blocks[at - 1], blocks[at]]
    if (before !== undefined && isLeft(versions, before)) stretch = at
    const list = listAt[(before?.to ?? 0) - 1] ?? -1
    return { list: list >= 0 ? list : (listAt[after?.from ?? -1] ?? -1), stretch }
  })
}

/** Whether the block separates its neighbours: it is unchanged, or a heading. */
function isLeft(versions: TextVersions, block: Block): boolean {
  const { committed, own } = block
  if (isHeading(versions.base, block.from)) return true
  if (committed === null || own === null || isMoved(block)) return false
  const before = textOfRange(versions.base, block)
  return (
    textOfRange(versions.committed, committed) === before &&
    textOfRange(versions.own, own) === before
  )
}

/** Whether the range is a table's header row or delimiter row. */
function isHead(units: readonly Unit[], { from, to }: Range): boolean {
  return to - from === 1 && (isHeadOfTable(units, from) || isHeadOfTable(units, from - 1))
}

function isHeading({ units }: TextVersion, at: number): boolean {
  const unit = units[at]
  return unit !== undefined && levelOf(unit) > 0
}

/** The block index of each unit of a side; -1 for a new unit. */
function blocksBySide(
  { units }: TextVersion,
  side: 'committed' | 'own',
  blocks: readonly Block[],
): Int32Array {
  const blockOf = new Int32Array(units.length).fill(-1)
  blocks.forEach((block, index) => {
    const became = block[side]
    if (became !== null) blockOf.fill(index, became.from, became.to)
  })
  return blockOf
}

/** Units that one side added to a section or line that the other side moved. They move too. Keyed by the preceding block. */
function followersOf(
  versions: TextVersions,
  side: 'committed' | 'own',
  blocks: readonly Block[],
): ReadonlyMap<number, readonly Addition[]> {
  const followers = new Map<number, Addition[]>()
  const mover = side === 'own' ? 'committed' : 'own'
  if (!blocks.some((block) => block[mover]?.isMoved)) return followers
  const blockOf = blocksBySide(versions[side], side, blocks)
  let [last, isSectionMoved] = [-1, false]
  blockOf.forEach((index, at) => {
    const block = blocks[index]
    if (block !== undefined) {
      const isMoved = block[mover]?.isMoved === true && block[side]?.isMoved !== true
      if (isHeading(versions.base, block.from)) isSectionMoved = isMoved
      last = isMoved ? index : -1
    } else if (isHeading(versions[side], at)) isSectionMoved = false
    else if (last >= 0 && (isSectionMoved || sharesLineWith(versions[side], at, at - 1))) {
      followers.set(last, [...(followers.get(last) ?? []), additionOf(side, versions[side], at)])
    }
  })
  return followers
}

interface Settled {
  readonly blocks: readonly Block[]
  readonly results: readonly Result[]
  readonly followers: ReadonlyMap<number, readonly Addition[]>
}

/** One side's insertions before each block, and after the last: new units and moved blocks. */
function additionsOf(
  versions: TextVersions,
  side: 'committed' | 'own',
  { blocks, results, followers }: Settled,
): readonly (readonly Addition[])[] {
  const found: Addition[][] = Array.from({ length: blocks.length + 1 }, () => [])
  const blockOf = blocksBySide(versions[side], side, blocks)
  const isGone = new Set(
    [...followers.values()].flat().flatMap(({ pieces }) => pieces[0]?.[side]?.from ?? []),
  )
  const isInOldList = inOldLists(
    versions[side],
    (at) => blocks[blockOf[at] as number]?.[side]?.isMoved === false,
  )
  let point = 0
  versions[side].units.forEach((_, at) => {
    const index = blockOf[at] as number
    const block = blocks[index]
    const addition = (): Addition => ({
      ...additionOf(side, versions[side], at),
      isInOldList: isInOldList[at] === 1,
    })
    if (block === undefined) {
      if (!isGone.has(at)) found[point]?.push(addition())
    } else if (block[side]?.isMoved !== true) point = index + 1
    // A moved block goes to the position of its first unit. If both sides moved it, the committed move wins.
    else if (block[side].from === at && (side === 'committed' || !block.committed?.isMoved)) {
      const moved = movedTo(versions, addition(), block, results[index] as Result)
      const along = (followers.get(index) ?? []).flatMap(({ pieces }) => pieces)
      found[point]?.push({ ...moved, line: null, pieces: [...moved.pieces, ...along] })
    }
  })
  return found
}

/** The committed front matter lines whose key has a different own value. They are dropped because keys are unique. */
function outdatedFields(
  committed: readonly Addition[],
  own: readonly Addition[],
): ReadonlySet<Addition> {
  const given = new Map(own.map((addition) => [addition.key, addition.pieces[0]?.text]))
  const outdated = new Set<Addition>()
  let isOutdated = false
  for (const addition of committed) {
    const { key, pieces } = addition
    if (key !== null) isOutdated = given.has(key) && given.get(key) !== pieces[0]?.text
    else if (!addition.isContinued) isOutdated = false
    if (isOutdated) outdated.add(addition)
  }
  return outdated
}

/** The merge result of a moved block, as an addition at its new position. */
function movedTo(versions: TextVersions, place: Addition, block: Block, result: Result): Addition {
  switch (result.kind) {
    case 'gone':
      return { ...place, pieces: [] }
    case 'stands':
      return { ...place, pieces: result.pieces, isShared: result.place !== null }
    case 'versions': {
      const sides = ['committed', 'own'] as const
      const both = sides.flatMap((side) => versionsIn(versions, side, block))
      return { ...place, pieces: both.flatMap(({ pieces }) => pieces), isShared: true }
    }
  }
}

function stretchAt(versions: TextVersions, point: Point): Stretch {
  const pieces = together(point.committed, point.own, point.areVersions)
  return { pieces, place: placeAt(versions, point, pieces) }
}

/** Null if there is no conflict: the sides changed no common block here, or the result equals one side. */
function placeAt(versions: TextVersions, point: Point, pieces: readonly Piece[]): Stretch['place'] {
  const isMoved = [...point.committed, ...point.own].some(({ isShared }) => isShared)
  const isShared = point.blocks.length > 0 || versions.base.units.length === 0
  const areAllOf = (side: 'committed' | 'own') => pieces.every((piece) => piece[side] !== null)
  const isMixed = isMoved || (isShared && !areAllOf('committed') && !areAllOf('own'))
  if (!isMixed && !point.isShortened) return null
  const within = (side: 'committed' | 'own') => {
    const ranges = point[side].flatMap((addition) =>
      addition.pieces.flatMap((piece) => piece[side] ?? []),
    )
    return spanOf(versions[side], rangeOver(ranges))
  }
  return {
    base: spanOf(versions.base, rangeOver(point.blocks)),
    committed: within('committed'),
    own: within('own'),
  }
}

function rangeOver(ranges: readonly Range[]): Range {
  const [first, last] = [ranges[0], ranges.at(-1)]
  if (first === undefined || last === undefined) return { from: 0, to: 0 }
  return { from: first.from, to: Math.max(first.from, last.to) }
}

function written(versions: TextVersions, stretches: readonly Stretch[]): MergedText {
  const before: Piece[] = []
  const places: MergedPlace[] = []
  const numbered = numbering()
  let text = spaceAt('start', versions)
  for (const { pieces, place } of stretches) {
    let from = text.length
    pieces.forEach((piece, at) => {
      const last = before.at(-1)
      if (last !== undefined && isSameLine(versions, last, piece, at === 0 || place !== null)) {
        const { committed, own } = piece
        before.splice(-1, 1, { ...last, ...(own === null ? { committed } : { own }) })
        return
      }
      const space = before.length > 0 ? spaceBetween(versions, before, piece) : '\n'
      if (before.length > 0) text += space
      if (at === 0) from = text.length
      text += numbered(piece.text, space.includes('\n'))
      before.push(piece)
    })
    if (place !== null && text.length > from)
      places.push({ ...place, merged: { from, to: text.length } })
  }
  return { text: before.length === 0 ? '' : text + spaceAt('end', versions), places }
}

/** Whether both sides inserted the same line, and the two end up adjacent. The first line of a new entry counts only if `mayBegin`. */
function isSameLine(versions: TextVersions, last: Piece, next: Piece, mayBegin: boolean): boolean {
  const [own, committed] = last.own === null ? [next, last] : [last, next]
  if (last.text !== next.text || own.committed !== null || committed.own !== null) return false
  const side = next === own ? 'own' : 'committed'
  if (!mayBegin && isBreakBefore(versions[side], next[side]?.from ?? 0)) return false
  const [line, other] = [
    lineAt(versions.own, own.own),
    lineAt(versions.committed, committed.committed),
  ]
  return line !== null && line.indent === other?.indent
}

/** The unit, if it fills its line. Null in a code block, where equal lines are not duplicates. */
function lineAt(version: TextVersion, range: Range | null): Unit | null {
  const unit = version.units[range?.from ?? -1]
  if (range === null || unit === undefined || unit.form === 'code') return null
  const isAlone = [range.from - 1, range.from + 1].every(
    (at) => !sharesLineWith(version, range.from, at),
  )
  return isAlone ? unit : null
}
