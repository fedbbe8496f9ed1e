/** Combines the additions of both sides at one place. A common beginning is kept once; everything else is kept in full. */

import { countsOf } from '../basics/collections.ts'
import { type Addition, hasParent, holdsVersion, isItemOrRow } from './additions.ts'
import type { Pair } from './align.ts'
import type { Fragment } from './fragments.ts'
import { type Item, itemFor, match } from './matching.ts'
import { orderAdditions, orderVersions } from './order-additions.ts'
import { levelOf } from './segments.ts'
import { isTicked, itemComparisonKey } from './tokens.ts'

/** `hasRivalVersions`: the lists conflict, so they must not be interleaved. */
export function combineAdditions(
  committed: readonly Addition[],
  ours: readonly Addition[],
  hasRivalVersions: boolean,
): readonly Fragment[] {
  const names = new Map<string, number>()
  const items = itemsFor(names, committed)
  const ourItems = itemsFor(names, ours)
  const pairs =
    pairsIfContained(committed, ours) ??
    pairsIfContained(ours, committed)?.map(([at, other]): Pair => [other, at]) ??
    match(items, ourItems)
  const reordered = findReordered(items, ourItems, pairs)
  const order = hasRivalVersions ? orderVersions : orderAdditions
  const found: Fragment[] = []
  let at = 0
  let ourAt = 0
  for (const [next, ourNext] of [...pairs, [committed.length, ours.length] as const]) {
    const run = committed.slice(at, next)
    const ourRun = ours.slice(ourAt, ourNext).filter((_, index) => !reordered.has(ourAt + index))
    for (const { fragments } of order(run, ourRun))
      for (const fragment of fragments) found.push(fragment)
    const one = committed[next]
    const other = ours[ourNext]
    if (one !== undefined && other !== undefined) found.push(...mergeEqualAdditions(one, other))
    at = next + 1
    ourAt = ourNext + 1
  }
  return found
}

/** If `some` are sentences of the paragraph that both sides began or continued in `all`, their pairs. Else null. */
function pairsIfContained(
  some: readonly Addition[],
  all: readonly Addition[],
): readonly Pair[] | null {
  const [first] = some
  if (first === undefined || isItemOrRow(first) || some.length >= all.length) return null
  if (first.hasBreakBefore !== all[0]?.hasBreakBefore) return null
  const pairs: Pair[] = []
  for (const [at, each] of all.entries()) {
    if (hasParent(each) || (at > 0 && each.hasBreakBefore)) break
    if (haveSameText(each, some[pairs.length])) pairs.push([pairs.length, at])
  }
  return pairs.length === some.length ? pairs : null
}

function haveSameText(one: Addition, other: Addition | undefined): boolean {
  return (
    one.fragments.length === other?.fragments.length &&
    one.fragments.every(({ text }, at) => text === other.fragments[at]?.text)
  )
}

/**
 * Two additions match only if they have the same text and follow the same new lines. Additions that begin differently are
 * different entries, whatever lines they share after that. Only the items of one list may come in any order.
 */
function itemsFor(names: Map<string, number>, additions: readonly Addition[]): readonly Item[] {
  const headings: { readonly level: number; readonly name: number }[] = []
  // The names of the new line that the next addition follows, and of its parent; -1: none.
  let lead = -1
  let parent = -1
  return additions.map((addition) => {
    const { kind, segment, lineKey, fragments, introduces } = addition
    const isHeading = segment.form === 'heading'
    const isVersion = holdsVersion(addition)
    // A version of an existing segment does not belong to a new entry that one side inserted before it.
    if (isVersion) headings.length = 0
    if (isVersion || kind !== 'new-text') lead = -1
    // A heading ends a new section, and is the same however the two sides filled that.
    while (isHeading && (headings.at(-1)?.level ?? 0) >= levelOf(segment))
      lead = headings.pop()?.name ?? lead
    const text = lineKey ?? fragments.map((each) => itemComparisonKey(each.text)).join('\n')
    const context = `${lead} ${hasParent(addition) ? parent : ''}`
    const item = itemFor(names, `${context} ${text}${introduces}`, text.length + 1)
    if (isHeading && !isVersion) headings.push({ level: levelOf(segment), name: item.name })
    if (hasParent(addition)) return item
    parent = item.name
    const isInList = isItemOrRow(addition) && (kind !== 'new-text' || lead >= 0)
    if (!isInList && !isVersion) lead = item.name
    return item
  })
}

/** The indexes of our additions that the committed side has too, in another order. */
function findReordered(
  items: readonly Item[],
  ourItems: readonly Item[],
  pairs: readonly Pair[],
): ReadonlySet<number> {
  const paired = new Set(pairs.map(([at]) => at))
  const ourPaired = new Set(pairs.map(([, at]) => at))
  const unpaired = countsOf(items.filter((_, at) => !paired.has(at)).map(({ name }) => name))
  const found = new Set<number>()
  for (const [at, { name }] of ourItems.entries()) {
    const count = unpaired.get(name) ?? 0
    if (ourPaired.has(at) || count === 0) continue
    unpaired.set(name, count - 1)
    found.add(at)
  }
  return found
}

/** A task is ticked if either side ticked it. */
function mergeEqualAdditions(one: Addition, other: Addition): readonly Fragment[] {
  return one.fragments.map((fragment, at) => {
    const same = other.fragments[at] ?? fragment
    const { text } = isTicked(same.text) && !isTicked(fragment.text) ? same : fragment
    return { ...fragment, text, ours: same.ours ?? fragment.ours, isVersion: false }
  })
}
