/** Recognizes the keys and items of a side in the base. */

import { shareOfBoth } from '../likeness.ts'
import { type Id, idsOf } from '../structures/ids.ts'
import { pairsOf } from '../structures/pairing.ts'
import { groupOf, isGroupKey } from './filters.ts'
import { childOf, type Part } from './yaml-parts.ts'

/** The parts of `side` by id. `parent` is the key that holds them. */
export function byId(
  base: readonly Part[],
  side: readonly Part[],
  parent: string | null,
): ReadonlyMap<Id, Part> {
  const ids = side[0]?.key === null ? itemIds(base, side, parent) : keyIds(side, parent)
  return new Map(side.map((part, at) => [ids[at] as Id, part]))
}

/** Changing `and` to `or` renames a group. */
function keyIds(side: readonly Part[], parent: string | null): readonly Id[] {
  const mayBeGroup = side.length === 1 && (parent === null || parent === 'filters')
  return side.map(({ key }) => (mayBeGroup && isGroupKey(key) ? 0 : (key ?? '')))
}

/** A view is known by its name, a sort by its property, and anything else by its value. */
export function nameOf({ data }: Part): string {
  const name = childOf(data, 'name') ?? childOf(data, 'property') ?? childOf(data, 'column')
  return name === undefined ? JSON.stringify(data) : `name ${JSON.stringify(name)}`
}

function itemIds(
  base: readonly Part[],
  side: readonly Part[],
  parent: string | null,
): readonly Id[] {
  const olds = base.map(describe)
  const news = side.map(describe)
  const score = (old: number, now: number): number => {
    const one = olds[old] as Item
    const other = news[now] as Item
    if (one.name === other.name) return 2
    // A column is never another one, changed. An expression is, if it tests the same thing.
    if (one.subject !== null || other.subject !== null)
      return isGroupKey(parent) && one.subject === other.subject ? 0.5 : 0
    const nearness = old === now ? 0.1 : 0
    const share = shareOfBoth(one.values, other.values)
    return (share >= 0.5 && parent !== 'sort' ? share : 0) + nearness
  }
  const names = olds.map(({ name }) => name)
  const newNames = news.map(({ name }) => name)
  return idsOf(side.length, pairsOf(names, newNames, score), (at) => newNames[at] as string)
}

interface Item {
  readonly name: string
  /** What a scalar begins with, such as `status` in `status == "done"`. Null for a collection. */
  readonly subject: string | null
  readonly values: readonly string[]
}

function describe(part: Part): Item {
  const { data } = part
  const isCollection = typeof data === 'object' && data !== null
  const text = isCollection ? '' : String(data)
  const subject =
    /\w+\[.{0,200}?\]|\w+\([^()]{1,200}\)|[\p{L}\p{N}_.]+/u.exec(text.slice(0, 400))?.[0] ?? text
  const values = valuesIn(childOf(data, groupOf(data) ?? '') ?? data, '')
  return { name: nameOf(part), subject: isCollection ? null : subject, values }
}

/** Every scalar but the name, with the key above it. */
function valuesIn(data: unknown, key: string): readonly string[] {
  if (Array.isArray(data)) return data.flatMap((item) => valuesIn(item, key))
  if (typeof data !== 'object' || data === null) return key === 'name' ? [] : [`${key} ${data}`]
  return Object.entries(data).flatMap(([inner, value]) => valuesIn(value, inner))
}
