/** Finds the base's items in a side's list. An item is known by its words, its parents and its sub-items. */
import { countsOf } from '../../basics/collections.ts'
import { likeness, shareOfBoth } from '../likeness.ts'
import { lowerCaseWordsIn } from '../tokens.ts'
import type { Item, List } from './list-text.ts'
import { ascending } from './order.ts'
import { bestFirst, type Pairs, pairsOf, type Reading, readingsOf, uniquePairs } from './pairing.ts'

export interface ListReading extends Reading {
  readonly pairs: Pairs
}

export const boxOf = ({ text }: { readonly text: string }): string =>
  /^\[[^[\]\n]\](?:\s+|$)/u.exec(text)?.[0] ?? ''

/** The text without its checkbox. */
export const nameOf = (item: Item): string => item.text.slice(boxOf(item).length).trim()

interface Known {
  readonly item: Item
  readonly name: string
  readonly words: readonly string[]
  /** The names of its sub-items, and their texts. */
  readonly below: readonly string[]
  /** Equal for items that are equal with all below them. */
  readonly key: string
}

function describeItems(list: List): readonly Known[] {
  const keyOf = ({ text, items }: Item): string => `${text}(${items.map(keyOf).join()})`
  return list.map((item) => {
    const below = item.items.flatMap((each) => [nameOf(each), `\n${each.text}`])
    const name = nameOf(item)
    return {
      item,
      name,
      words: lowerCaseWordsIn(name),
      below,
      key: item.at === 0 ? '' : keyOf(item),
    }
  })
}

export function listReadings(base: List, side: List): readonly [ListReading, ...ListReading[]] {
  const olds = describeItems(base)
  const news = describeItems(side)
  const counts = [olds, news].map((all) => countsOf(all.map(({ name }) => name)))
  const read = (banned: ReadonlySet<string>): ListReading => {
    const pairs = pairItems(olds, news, banned)
    const cost = costOf(base, side, pairs)
    const doubts = [...pairs].flatMap(([old, now]) => {
      const one = olds[old] as Known
      const other = news[now] as Known
      const isUnique = one.name === other.name && counts.every((each) => each.get(one.name) === 1)
      return old === 0 || isUnique ? [] : `${old} ${now}`
    })
    return { pairs, cost, doubts }
  }
  const readings = readingsOf(base.length + side.length, read)
  // Two edits can make equally named siblings look swapped. People do that as readily as they move one past the other.
  const swapped = swappedTwins(olds, news, readings[0].pairs)
  if (swapped.size === 0) return readings
  const inPlace = read(swapped)
  return inPlace.cost <= readings[0].cost + swapped.size ? [...readings, inPlace] : readings
}

/** The names of the pairs in which an item changed places with an equally named sibling. */
function swappedTwins(
  olds: readonly Known[],
  news: readonly Known[],
  pairs: Pairs,
): ReadonlySet<string> {
  const swapped = new Set<string>()
  const lasts = new Map<string, readonly [old: number, now: number]>()
  olds.forEach(({ item, name }, old) => {
    const now = pairs.get(old)
    if (now === undefined) return
    const kind = `${item.parent} ${news[now]?.item.parent} ${name}`
    const last = lasts.get(kind)
    if (last !== undefined && last[1] > now) swapped.add(last.join(' ')).add(`${old} ${now}`)
    lasts.set(kind, [old, now])
  })
  return swapped
}

/** Among the sub-items of one parent, an item may be reworded, or wholly renamed if its own sub-items stay. */
function scoreOf(one: Known, other: Known, isMoved: boolean): number {
  const below = shareOfBoth(one.below, other.below)
  const name = one.name === other.name ? 2 : likeness(one.words, other.words)
  const isKnown = isMoved ? name >= 0.65 : name > 0 || below >= 0.4
  return isKnown ? name + below : 0
}

function pairItems(
  olds: readonly Known[],
  news: readonly Known[],
  banned: ReadonlySet<string>,
): Pairs {
  const isAllowed = (old: number, now: number) => banned.size === 0 || !banned.has(`${old} ${now}`)
  const namesOf = (all: readonly Known[]) => all.map(({ name }, at) => (at === 0 ? '\n' : name))
  const pairs = uniquePairs(namesOf(olds), namesOf(news), (old, now) => Number(isAllowed(old, now)))
  const taken = new Set(pairs.values())
  const score = (old: number, now: number, isMoved: boolean) => {
    if (pairs.has(old) || taken.has(now)) return pairs.get(old) === now ? 4 : 0
    return isAllowed(old, now) ? scoreOf(olds[old] as Known, news[now] as Known, isMoved) : 0
  }
  const add = (old: number, now: number) => {
    if (pairs.has(old) || taken.has(now)) return
    pairs.set(old, now)
    taken.add(now)
    descend(old, now)
  }
  const descend = (old: number, now: number) => {
    const [one, other] = [olds[old], news[now]].map((each) =>
      (each as Known).item.items.map(({ at }) => at),
    ) as [number[], number[]]
    if (one.every((at) => pairs.has(at)) || other.length === 0) return
    const found = pairsOf(
      one.map((at) => (pairs.has(at) ? `${pairs.get(at)}` : (olds[at] as Known).key)),
      other.map((at) => (taken.has(at) ? `${at}` : (news[at] as Known).key)),
      (from, to) => score(one[from] as number, other[to] as number, false),
    )
    for (const [from, to] of found) add(one[from] as number, other[to] as number)
  }
  for (const [old, now] of [...pairs]) descend(old, now)
  const left = [...olds.keys()].filter((at) => !pairs.has(at))
  const fresh = [...news.keys()].filter((at) => !taken.has(at))
  const scoreMove = (old: number, now: number) => score(old, now, true)
  for (const [old, now] of bestFirst(left, fresh, scoreMove)) add(old, now)
  return pairs
}

/** An item is deleted together with its sub-items. */
function costOf(base: List, side: List, pairs: Pairs): number {
  const staying = new Set<number>([0])
  let cost = side.length - pairs.size
  for (const [old, now] of pairs) {
    const { items } = base[old] as Item
    const places = items.flatMap(({ at }) => pairs.get(at) ?? [])
    for (const at of ascending(places.filter((at) => side[at]?.parent === now))) staying.add(at)
    cost += items.length - places.length
  }
  for (const [old, now] of pairs) {
    const one = base[old] as Item
    const other = side[now] as Item
    const changes = [boxOf(one) !== boxOf(other), nameOf(one) !== nameOf(other), !staying.has(now)]
    cost += changes.filter(Boolean).length
  }
  return cost
}
