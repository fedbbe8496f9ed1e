/** Combines the insertions of both sides at one point. Equal units appear once, the others one after the other. */
import { type Item, match, type Pair } from './matching.ts'
import type { Piece, TextVersion } from './pieces.ts'
import { isBreakBefore, sharesLineWith, textOfRange } from './pieces.ts'
import { begins, isTicked, saidByItem, tokensOf, withoutEnd } from './tokens.ts'
import { isListed, keyOf, levelOf, type Unit } from './units.ts'

export interface Addition {
  readonly pieces: readonly Piece[]
  /** Ranks how much preceding structure the unit ends: a sub-item leaves its list open, a heading ends the section. */
  readonly closes: number
  /** The front matter key; null for other units and for continuation lines. */
  readonly key: string | null
  /** Comparison key of an unindented list item (ignoring tick and case) or a one-sentence line; otherwise null. */
  readonly line: string | null
  /** An item or a row. */
  readonly isLine: boolean
  /** The unit is indented under the previous one. */
  readonly isContinued: boolean
  /** The unit is inside a table, a code block or a list item. */
  readonly isInside: boolean
  /** The unit is the first, or the last, of its paragraph, list or table. */
  readonly isFirst: boolean
  readonly isLast: boolean
  /** The whole code block, if the unit opens one. Two blocks are equal only if all their lines are. */
  readonly code: string
  /** Moved here, and changed by both sides. */
  readonly isShared: boolean
}

export function additionOf(
  side: 'committed' | 'own',
  version: TextVersion,
  at: number,
  isVersion = false,
): Addition {
  const range = { from: at, to: at + 1 }
  const none = { base: null, committed: null, own: null }
  const unit = version.units[at] as Unit
  const piece = { ...none, [side]: range, text: unit.text, isVersion }
  return {
    pieces: [piece],
    closes: closedBy(version, at),
    key: keyOf(unit),
    line: lineOf(version, at),
    isLine: isListed(unit) || unit.form === 'row',
    isContinued: unit.indent > 0,
    isInside: unit.head >= 0,
    isFirst: isBreakBefore(version, at),
    isLast: isBreakBefore(version, at + 1),
    code: unit.form === 'code' && unit.head < 0 ? codeFrom(version, at) : '',
    isShared: false,
  }
}

/** See `Addition.line`. */
export function lineOf(version: TextVersion, at: number): string | null {
  const unit = version.units[at] as Unit
  if (unit.indent > 0) return null
  if (isListed(unit)) return saidByItem(unit.text).toLowerCase()
  const isAlone = !sharesLineWith(version, at, at + 1) && !sharesLineWith(version, at, at - 1)
  return unit.form === 'sentence' && isAlone ? saidByItem(unit.text) : null
}

function codeFrom(version: TextVersion, from: number): string {
  let to = from + 1
  while (version.units[to]?.head === from) to++
  return textOfRange(version, { from, to })
}

function closedBy(version: TextVersion, at: number): number {
  const unit = version.units[at] as Unit
  // Sort last, so that the start of a line stays next to the rest of that line.
  if (sharesLineWith(version, at, at + 1)) return 1000
  if (sharesLineWith(version, at, at - 1)) return 0
  switch (unit.form) {
    case 'row':
    case 'code':
    case 'field':
      return unit.head >= 0 ? 10 : 200
    case 'item':
    case 'task':
      return 100 - Math.min(unit.indent, 80)
    case 'heading':
      return 310 - levelOf(unit)
    default:
      if (unit.indent >= 2) return 100 - Math.min(unit.indent, 80)
      return isBreakBefore(version, at) ? 200 : 10
  }
}

/** Committed additions come first. `areVersions`: the lists hold conflicting versions, which must not be interleaved. */
export function together(
  committed: readonly Addition[],
  all: readonly Addition[],
  areVersions: boolean,
): readonly Piece[] {
  const names = new Map<string, number>()
  const items = itemsFor(names, committed)
  const allItems = itemsFor(names, all)
  const pairs = match(items, allItems)
  const own = withoutStrays(all, items, allItems, pairs)
  const found: Piece[] = []
  let [at, ownAt] = [0, 0]
  for (const [next, ownNext] of [...pairs, [committed.length, all.length] as const]) {
    const run = committed.slice(at, next)
    const ownRun = own.slice(ownAt, ownNext).filter((each) => each !== null)
    const both = areVersions ? beforeVersions(run, ownRun) : inOrder(run, ownRun)
    for (const { pieces } of both) for (const piece of pieces) found.push(piece)
    const [one, other] = [committed[next], all[ownNext]]
    if (one !== undefined && other !== undefined) found.push(...asOne(one, other))
    at = next + 1
    ownAt = ownNext + 1
  }
  return found
}

/** New rows and items that precede a conflicting unit are placed before both of its versions. */
function beforeVersions(
  committed: readonly Addition[],
  own: readonly Addition[],
): readonly Addition[] {
  const newOnes = (all: readonly Addition[]) => {
    const end = all.findIndex(
      ({ isLine, pieces }) => !isLine || pieces.some(({ isVersion }) => isVersion),
    )
    return end < 0 ? 0 : end
  }
  const [end, ownEnd] = [newOnes(committed), newOnes(own)]
  const before = inOrder(committed.slice(0, end), own.slice(0, ownEnd))
  return [...before, ...committed.slice(end), ...own.slice(ownEnd)]
}

/** Two additions match only if they have the same text, under the same new heading and in the same new item or table. */
function itemsFor(names: Map<string, number>, additions: readonly Addition[]): readonly Item[] {
  const headings: { readonly closes: number; readonly name: number }[] = []
  let head = -1
  return additions.map((addition) => {
    const { closes, code, isInside } = addition
    const said = addition.line ?? addition.pieces.map(({ text }) => saidByItem(text)).join('\n')
    const isNew = addition.pieces.every(({ isVersion }) => !isVersion)
    // A version of an existing unit does not belong to a new section that one side inserted before it.
    if (!isNew && !isHeading(addition)) headings.length = 0
    while (isHeading(addition) && (headings.at(-1)?.closes ?? Infinity) <= closes) headings.pop()
    const key = `${headings.at(-1)?.name} ${isInside ? head : ''} ${said}${code}`
    const name = names.get(key) ?? names.size
    names.set(key, name)
    // Two versions of one heading do not start different sections.
    if (isHeading(addition) && isNew) headings.push({ closes, name })
    if (!isInside) head = name
    return { name, weight: said.length + 1 }
  })
}

function isHeading({ closes }: Addition): boolean {
  return closes > 300 && closes < 310
}

/** Replaces by null the own additions that the committed side has too, in another order. */
function withoutStrays(
  own: readonly Addition[],
  items: readonly Item[],
  ownItems: readonly Item[],
  pairs: readonly Pair[],
): readonly (Addition | null)[] {
  const paired = new Set(pairs.map(([at]) => at))
  const ownPaired = new Set(pairs.map(([, at]) => at))
  const left = new Map<number, number>()
  items.forEach(({ name }, at) => {
    if (!paired.has(at)) left.set(name, (left.get(name) ?? 0) + 1)
  })
  return own.map((addition, at) => {
    const { name } = ownItems[at] as Item
    const count = left.get(name) ?? 0
    if (ownPaired.has(at) || count === 0) return addition
    left.set(name, count - 1)
    return null
  })
}

/** A task is ticked if either side ticked it. */
function asOne(one: Addition, other: Addition): readonly Piece[] {
  return one.pieces.map((piece, at) => {
    const same = other.pieces[at] ?? piece
    const { text } = isTicked(same.text) && !isTicked(piece.text) ? same : piece
    return { ...piece, text, own: same.own ?? piece.own, isVersion: false }
  })
}

/** The context of a position in the base text. */
export interface Lists {
  /** Index of the first unit of the enclosing list; -1: none. */
  readonly list: number
  /** Equal for positions that have no unchanged line or heading between them. */
  readonly stretch: number
}

export interface Placed extends Addition {
  /** Twice the index of the following block, plus one if the addition is a version of that block. */
  readonly place: number
}

type BySide = Readonly<Record<'committed' | 'own', readonly Placed[]>>

/**
 * Finds duplicates to drop: items that both sides added to one list, and lines that one side added before a changed line and the
 * other after it. An addition also repeats an equal line that the other side has `reworded` there. `lists` gives the context
 * before each block.
 */
export function putInTwice(
  points: readonly BySide[],
  lists: readonly Lists[],
  reworded: BySide,
): ReadonlySet<Placed> {
  const twice = new Set<Placed>()
  const known = new Map<string, Placed[]>()
  const nameOf = ({ line, isLine, place }: Placed) => {
    const { list, stretch } = lists[place >> 1] as Lists
    return line === null || (isLine && list < 0) ? null : `${isLine ? list : stretch} ${line}`
  }
  const isDone = ({ pieces }: Addition) => isTicked(pieces[0]?.text ?? '')
  const lines = function* (side: 'committed' | 'own') {
    const others = reworded[side === 'own' ? 'committed' : 'own']
    const standing = new Map(others.map((each) => [nameOf(each), each]))
    for (const { [side]: additions } of points) {
      for (const [at, addition] of additions.entries()) {
        if (isHeading(addition)) break // what follows is in a list of its own
        const name = nameOf(addition)
        if (name === null || additions[at + 1]?.isContinued === true) continue
        const same = standing.get(name)
        if (same === undefined || (isDone(addition) && !isDone(same))) yield { addition, name }
        else if (standing.delete(name)) twice.add(addition)
      }
    }
  }
  for (const { addition, name } of lines('committed')) {
    const same = known.get(name)
    if (same === undefined) known.set(name, [addition])
    else same.push(addition)
  }
  for (const { addition, name } of lines('own')) {
    const same = known.get(name) ?? []
    // `together` removes duplicates at the same position.
    if (same.some(({ place }) => place === addition.place)) continue
    const other = same.shift()
    if (other === undefined) continue
    twice.add(isDone(addition) && !isDone(other) ? other : addition)
  }
  return twice
}

/** Additions that begin the following paragraph or list come last. */
function inOrder(committed: readonly Addition[], own: readonly Addition[]): readonly Addition[] {
  if (committed.length === 1 && isBegunBy(own[0], committed[0])) return own
  if (own.length === 1 && isBegunBy(committed[0], own[0])) return committed
  const [end, ownEnd] = [startOfLeadIn(committed, own), startOfLeadIn(own, committed)]
  const before = continuationsFirst(committed.slice(0, end), own.slice(0, ownEnd))
  // A lead-in without a break inside stands next to what it leads into.
  const isWhole = (all: readonly Addition[]) => Number(!all.some(({ isLast }) => isLast))
  const leadIns = [committed.slice(end), own.slice(ownEnd)].sort((a, b) => isWhole(a) - isWhole(b))
  return [...before, ...leadIns.flat()]
}

/** Where the additions begin that run on into the following paragraph or list; the length if none do. */
function startOfLeadIn(all: readonly Addition[], others: readonly Addition[]): number {
  const start = all.findIndex(({ isFirst }) => isFirst)
  const opensList = (each?: Addition) => each?.isFirst && each.isLine && each.closes <= 100
  const isSameList = opensList(all[start]) && opensList(others[0])
  return start < 0 || all.at(-1)?.isLast || isSameList ? all.length : start
}

/** Additions that continue the preceding list or line come before additions that end it. */
function continuationsFirst(
  committed: readonly Addition[],
  own: readonly Addition[],
): readonly Addition[] {
  const found: Addition[] = []
  let [at, ownAt] = [0, 0]
  let [closed, ownClosed] = [0, 0]
  while (at < committed.length && ownAt < own.length) {
    const [one, other] = [committed[at] as Addition, own[ownAt] as Addition]
    closed = Math.max(closed, one.closes)
    ownClosed = Math.max(ownClosed, other.closes)
    if (closed <= ownClosed) {
      found.push(one)
      at++
    } else {
      found.push(other)
      ownAt++
    }
  }
  return [...found, ...committed.slice(at), ...own.slice(ownAt)]
}

/** Whether `other` is a prefix of `one`, ignoring its final punctuation and empty cells. */
function isBegunBy(one: Addition | undefined, other: Addition | undefined): boolean {
  const [text, begun] = [one?.pieces[0]?.text, other?.pieces[0]?.text]
  if (text === undefined || begun === undefined) return false
  return begins(withoutEnd(tokensOf(begun.replace(/[\s|]+$/, ''))), tokensOf(text))
}
