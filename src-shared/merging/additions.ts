/** Combines the insertions of both sides at one point. A common beginning is kept once; everything else is kept in full. */

import { countsOf, pushTo } from '../base/collections.ts'
import type { Pair } from './align.ts'
import {
  type Fragment,
  hasBlankLine,
  isBreakBefore,
  sharesLineWith,
  spaceBefore,
  type TextVersion,
  textOfRange,
} from './fragments.ts'
import { type Item, match } from './matching.ts'
import { isListed, keyOf, levelOf, type Segment } from './segments.ts'
import { otherSide, type Side } from './three.ts'
import {
  isTicked,
  itemComparisonKey,
  mergeExtension,
  textOf,
  tokensOf,
  withoutEnd,
} from './tokens.ts'

export interface Addition {
  readonly fragments: readonly Fragment[]
  /** Ranks how much preceding structure the segment ends: a sub-item leaves its list open, a heading ends the section. */
  readonly closes: number
  /** The front matter key; null for other segments and for continuation lines. */
  readonly key: string | null
  /** Comparison key of an unindented list item (ignoring tick and case) or a one-sentence line; otherwise null. */
  readonly line: string | null
  /** An item or a row. */
  readonly isLine: boolean
  /** An item or row of a list or table that the base has. */
  readonly isInOldList: boolean
  /** The segment is indented under the previous one. */
  readonly isContinued: boolean
  /** The segment is inside a table, a code block or a list item. */
  readonly isInside: boolean
  /** The segment is the first, or the last, of its paragraph, list or table. */
  readonly isFirst: boolean
  readonly isLast: boolean
  /** What a segment that says nothing by itself introduces: a fence its code block, a rule the next line. Compared with it. */
  readonly introduces: string
  /** Moved here, and changed by both sides. */
  readonly isShared: boolean
}

export function additionOf(
  side: Side,
  version: TextVersion,
  at: number,
  isVersion = false,
): Addition {
  const range = { from: at, to: at + 1 }
  const none = { base: null, committed: null, ours: null }
  const segment = version.segments[at] as Segment
  const fragment = { ...none, [side]: range, text: segment.text, isVersion }
  return {
    fragments: [fragment],
    closes: closingRankAt(version, at),
    key: keyOf(segment),
    line: lineOf(version, at),
    isLine: isListed(segment) || segment.form === 'row',
    isInOldList: isVersion,
    isContinued: segment.indent > 0,
    isInside: segment.head >= 0,
    isFirst: isBreakBefore(version, at),
    isLast: isBreakBefore(version, at + 1),
    introduces: introducedTextAt(version, at),
    isShared: false,
  }
}

/** See `Addition.line`. */
export function lineOf(version: TextVersion, at: number): string | null {
  const segment = version.segments[at] as Segment
  if (segment.indent > 0) return null
  if (isListed(segment)) return itemComparisonKey(segment.text).toLowerCase()
  const isAlone = !sharesLineWith(version, at, at + 1) && !sharesLineWith(version, at, at - 1)
  return segment.form === 'sentence' && isAlone ? itemComparisonKey(segment.text) : null
}

function introducedTextAt(version: TextVersion, from: number): string {
  const { form, head, text } = version.segments[from] as Segment
  if (form === 'line' && /^[-*_= ]+$/.test(text)) return version.segments[from + 1]?.text ?? ''
  if (form !== 'code' || head >= 0) return ''
  let to = from + 1
  while (version.segments[to]?.head === from) to++
  return textOfRange(version, { from, to })
}

/** The rank of sentences that begin an old line. They sort last, and so stay next to the rest of that line. */
export const closesAll = 1000

function closingRankAt(version: TextVersion, at: number): number {
  const segment = version.segments[at] as Segment
  if (sharesLineWith(version, at, at - 1)) return 0
  switch (segment.form) {
    case 'row':
    case 'code':
    case 'field':
      return segment.head >= 0 ? 10 : 200
    case 'item':
    case 'task':
      return 100 - Math.min(segment.indent, 80)
    case 'heading':
      return 310 - levelOf(segment)
    default:
      if (segment.indent >= 2) return 100 - Math.min(segment.indent, 80)
      if (!isBreakBefore(version, at)) return 10
      return at === 0 || hasBlankLine(spaceBefore(version, at)) ? 200 : 150
  }
}

/** Committed additions come first. `areVersions`: the lists hold conflicting versions, which must not be interleaved. */
export function together(
  committed: readonly Addition[],
  all: readonly Addition[],
  areVersions: boolean,
): readonly Fragment[] {
  const names = new Map<string, number>()
  const items = itemsFor(names, committed)
  const allItems = itemsFor(names, all)
  const pairs =
    pairsWithin(committed, all) ??
    pairsWithin(all, committed)?.map(([at, other]): Pair => [other, at]) ??
    match(items, allItems)
  const ours = withoutStrays(all, items, allItems, pairs)
  const found: Fragment[] = []
  let at = 0
  let ourAt = 0
  for (const [next, ourNext] of [...pairs, [committed.length, all.length] as const]) {
    const run = committed.slice(at, next)
    const ourRun = ours.slice(ourAt, ourNext).filter((each) => each !== null)
    const both = areVersions ? beforeVersions(run, ourRun) : inOrder(run, ourRun)
    for (const { fragments } of both) for (const fragment of fragments) found.push(fragment)
    const one = committed[next]
    const other = all[ourNext]
    if (one !== undefined && other !== undefined) found.push(...asOne(one, other))
    at = next + 1
    ourAt = ourNext + 1
  }
  return found
}

/**
 * If `some` stand letter for letter among `all`, their pairs: both sides then stay whole. They must be whole blocks there, or
 * sentences of the paragraph that both sides began or continued. Else null.
 */
function pairsWithin(some: readonly Addition[], all: readonly Addition[]): readonly Pair[] | null {
  const first = some[0]
  const last = some.at(-1)
  if (first === undefined || first.isLine || some.length >= all.length) return null
  const isSame = (one: Addition, other: Addition | undefined) =>
    one.fragments.length === other?.fragments.length &&
    one.fragments.every(({ text }, at) => text === other.fragments[at]?.text)
  const from = all.findIndex((each) => each.isFirst && isSame(first, each))
  const areBlocks =
    first.isFirst && last?.isLast && from >= 0 && all[from + some.length - 1]?.isLast
  if (areBlocks && some.every((each, at) => isSame(each, all[from + at])))
    return some.map((_, at) => [at, from + at])
  if (first.isFirst !== all[0]?.isFirst) return null
  const pairs: Pair[] = []
  for (const [at, each] of all.entries()) {
    if (each.isInside || (at > 0 && each.isFirst)) break
    if (isSame(each, some[pairs.length])) pairs.push([pairs.length, at])
  }
  return pairs.length === some.length ? pairs : null
}

/** New rows and items that precede a conflicting segment are placed before both of its versions. */
function beforeVersions(
  committed: readonly Addition[],
  ours: readonly Addition[],
): readonly Addition[] {
  const newOnes = (all: readonly Addition[]) => {
    const end = all.findIndex(
      ({ isLine, fragments }) => !isLine || fragments.some(({ isVersion }) => isVersion),
    )
    return end < 0 ? 0 : end
  }
  const end = newOnes(committed)
  const ourEnd = newOnes(ours)
  const before = inOrder(committed.slice(0, end), ours.slice(0, ourEnd))
  return [...before, ...committed.slice(end), ...ours.slice(ourEnd)]
}

/**
 * Two additions match only if they have the same text and follow the same new lines. Additions that begin differently are
 * different entries, whatever lines they share after that. Only the items of one list may come in any order.
 */
function itemsFor(names: Map<string, number>, additions: readonly Addition[]): readonly Item[] {
  const headings: { readonly closes: number; readonly name: number }[] = []
  let lead = -1
  let head = -1
  return additions.map((addition) => {
    const { closes, introduces, isInside, isLine } = addition
    const keys =
      addition.line ?? addition.fragments.map(({ text }) => itemComparisonKey(text)).join('\n')
    // A version of an existing segment does not belong to a new entry that one side inserted before it.
    const isVersion = addition.fragments.some(({ isVersion }) => isVersion)
    if (isVersion) headings.length = 0
    if (isVersion || addition.isInOldList) lead = -1
    // A heading ends a new section, and is the same however the two sides filled that.
    while (isHeading(addition) && (headings.at(-1)?.closes ?? Infinity) <= closes) {
      lead = headings.pop()?.name ?? lead
    }
    const key = `${lead} ${isInside ? head : ''} ${keys}${introduces}`
    const name = names.get(key) ?? names.size
    names.set(key, name)
    if (isHeading(addition) && !isVersion) headings.push({ closes, name })
    if (!isInside) head = name
    const isInList = isLine && (addition.isInOldList || lead >= 0)
    if (!isInside && !isInList && !isVersion && addition.key === null) lead = name
    return { name, weight: keys.length + 1 }
  })
}

function isHeading({ closes }: Addition): boolean {
  return closes > 300 && closes < 310
}

/** Replaces by null the own additions that the committed side has too, in another order. */
function withoutStrays(
  ours: readonly Addition[],
  items: readonly Item[],
  ourItems: readonly Item[],
  pairs: readonly Pair[],
): readonly (Addition | null)[] {
  const paired = new Set(pairs.map(([at]) => at))
  const ourPaired = new Set(pairs.map(([, at]) => at))
  const left = countsOf(items.filter((_, at) => !paired.has(at)).map(({ name }) => name))
  return ours.map((addition, at) => {
    const { name } = ourItems[at] as Item
    const count = left.get(name) ?? 0
    if (ourPaired.has(at) || count === 0) return addition
    left.set(name, count - 1)
    return null
  })
}

/** A task is ticked if either side ticked it. */
function asOne(one: Addition, other: Addition): readonly Fragment[] {
  return one.fragments.map((fragment, at) => {
    const same = other.fragments[at] ?? fragment
    const { text } = isTicked(same.text) && !isTicked(fragment.text) ? same : fragment
    return { ...fragment, text, ours: same.ours ?? fragment.ours, isVersion: false }
  })
}

/** The context of a position in the base text. */
export interface Lists {
  /** Index of the first segment of the enclosing list; -1: none. */
  readonly list: number
  /** Equal for positions that have no unchanged line or heading between them. */
  readonly stretch: number
}

export interface PositionedAddition extends Addition {
  /** Twice the index of the following block, plus one if the addition is a version of that block. */
  readonly position: number
}

type BySide = Readonly<Record<Side, readonly PositionedAddition[]>>

/**
 * Finds duplicates to drop: items that both sides added to one list, and lines that one side added before a changed line and the
 * other after it. An addition also repeats an equal line that the other side has `reworded` there. `lists` gives the context
 * before each block.
 */
export function putInTwice(
  points: readonly BySide[],
  lists: readonly Lists[],
  reworded: BySide,
): ReadonlySet<PositionedAddition> {
  const twice = new Set<PositionedAddition>()
  const known = new Map<string, PositionedAddition[]>()
  const nameOf = ({ line, isLine, position }: PositionedAddition) => {
    const { list, stretch } = lists[position >> 1] as Lists
    return line === null || (isLine && list < 0) ? null : `${isLine ? list : stretch} ${line}`
  }
  const isDone = ({ fragments }: Addition) => isTicked(fragments[0]?.text ?? '')
  const lines = function* (side: Side) {
    const others = reworded[otherSide(side)]
    const standing = new Map(others.map((each) => [nameOf(each), each]))
    for (const { [side]: additions } of points) {
      for (const [at, addition] of additions.entries()) {
        if (beginsEntry(addition, additions[at + 1])) break
        const name = nameOf(addition)
        if (name === null || additions[at + 1]?.isContinued === true) continue
        const same = standing.get(name)
        if (same === undefined || (isDone(addition) && !isDone(same))) yield { addition, name }
        else if (standing.delete(name)) twice.add(addition)
      }
    }
  }
  for (const { addition, name } of lines('committed')) pushTo(known, name, addition)
  for (const { addition, name } of lines('ours')) {
    const same = known.get(name) ?? []
    // `together` removes duplicates at the same position.
    if (same.some(({ position }) => position === addition.position)) continue
    const other = same.shift()
    if (other === undefined) continue
    twice.add(isDone(addition) && !isDone(other) ? other : addition)
  }
  return twice
}

/** Whether the addition, and what follows it, is an entry of its own: neither an item for an old list nor a single line. */
function beginsEntry(addition: Addition, next: Addition | undefined): boolean {
  if (addition.isInOldList || addition.isInside) return false
  return addition.isLine || isHeading(addition) || (addition.isFirst && next !== undefined)
}

/** Additions that begin the following paragraph or list come last. */
function inOrder(committed: readonly Addition[], ours: readonly Addition[]): readonly Addition[] {
  const longer = extending(committed, ours) ?? extending(ours, committed)
  if (longer !== null) return longer
  const end = startOfLeadIn(committed, ours)
  const ourEnd = startOfLeadIn(ours, committed)
  const before = continuationsFirst(committed.slice(0, end), ours.slice(0, ourEnd))
  // A lead-in without a break inside stands next to what it leads into.
  const isWhole = (all: readonly Addition[]) => Number(!all.some(({ isLast }) => isLast))
  const leadIns = [committed.slice(end), ours.slice(ourEnd)].sort((a, b) => isWhole(a) - isWhole(b))
  return [...before, ...leadIns.flat()]
}

/** Where the additions begin that run on into the following paragraph or list; the length if none do. */
function startOfLeadIn(all: readonly Addition[], others: readonly Addition[]): number {
  const start = all.findIndex(({ isFirst }) => isFirst)
  const opensList = (each?: Addition) => each?.isFirst && each.isLine && each.closes <= 100
  const isSameList = opensList(all[start]) && opensList(others[0])
  return start < 0 || all.at(-1)?.isLast || isSameList ? all.length : start
}

/** Additions that continue the preceding list or line come before additions that end it. New entries are never interleaved. */
function continuationsFirst(
  committed: readonly Addition[],
  ours: readonly Addition[],
): readonly Addition[] {
  const found: Addition[] = []
  const parts = partsOf(committed)
  const ourParts = partsOf(ours)
  let at = 0
  let ourAt = 0
  while (at < parts.length || ourAt < ourParts.length) {
    const isNext = (parts[at]?.closes ?? Infinity) <= (ourParts[ourAt]?.closes ?? Infinity)
    for (const each of (isNext ? parts[at++] : ourParts[ourAt++])?.additions ?? []) found.push(each)
  }
  return found
}

/** Additions that stay together, and the most that any of them closes. */
interface Part {
  readonly additions: Addition[]
  closes: number
}

function partsOf(additions: readonly Addition[]): readonly Part[] {
  const parts: Part[] = []
  let isInEntry = false
  for (const addition of additions) {
    const last = parts.at(-1)
    const closes = Math.max(last?.closes ?? 0, addition.closes)
    if (last !== undefined && isInEntry) {
      last.additions.push(addition)
      last.closes = closes
    } else parts.push({ additions: [addition], closes })
    isInEntry ||= addition.isFirst && !addition.isInOldList
  }
  return parts
}

/** `longer`, if `shorter` is one addition that it begins with, ignoring final punctuation and empty cells; else null. */
function extending(
  shorter: readonly Addition[],
  longer: readonly Addition[],
): readonly Addition[] | null {
  const begun = shorter.length === 1 ? shorter[0]?.fragments[0]?.text : undefined
  const [first] = longer
  const fragment = first?.fragments[0]
  if (begun === undefined || first === undefined || fragment === undefined) return null
  const tokens = tokensOf(begun.replace(/[\s|]+$/, ''))
  const isPunctuation = tokens.length > 0 && withoutEnd(tokens).length === 0
  const whole = isPunctuation ? null : mergeExtension(tokens, tokensOf(fragment.text))
  if (whole === null) return null
  // A sign after the last bar would be a cell of its own.
  const text = fragment.text.endsWith('|') ? fragment.text : textOf(whole)
  return longer.with(0, { ...first, fragments: first.fragments.with(0, { ...fragment, text }) })
}
