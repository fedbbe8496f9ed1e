/**
 * Finds table cells in the wrong column, and list items under the wrong parent. A value that the merge combined from two edits is
 * not checked.
 */
import type { Span } from '../../markdown/span.ts'
import type { Outline, Structure } from '../outline.ts'
import { counterpartsOf } from '../structures/counterparts.ts'
import { listReadings, nameOf } from '../structures/list-readings.ts'
import { type Item, type List, listOf } from '../structures/list-text.ts'
import type { Pairs } from '../structures/pairing.ts'
import { rowOf, tableOf, tableReadings } from '../structures/table-readings.ts'
import { columnsMax } from '../structures/tables.ts'
import { mapThree, type Three } from '../three.ts'

interface Fact {
  readonly value: string
  /** The header of its column, or the words of its parent. */
  readonly parent: string
}

/** `inferFacts` gives the facts that follow from a side's renames and moves. It is asked only if a fact stands in no version. */
function findMisplaced(
  merged: readonly (Fact & Span)[],
  given: readonly Fact[],
  knownParents: readonly string[],
  inferFacts: () => readonly Fact[],
): readonly Span[] {
  const parents = new Map<string, Set<string>>()
  const allow = (facts: readonly Fact[]) => {
    for (const { value, parent } of facts)
      parents.set(value, (parents.get(value) ?? new Set()).add(parent))
  }
  allow(given)
  const known = new Set(knownParents)
  const isMisplaced = ({ value, parent }: Fact) =>
    known.has(parent) && parents.get(value)?.has(parent) === false
  const suspects = merged.filter(isMisplaced)
  if (suspects.length > 0) allow(inferFacts())
  return suspects.filter(isMisplaced)
}

/** For each side: from a position there to the position of the same part on the other side. */
function acrossSides(one: Pairs, other: Pairs): readonly [Pairs, Pairs] {
  const both = [...one].flatMap(([old, now]) =>
    other.has(old) ? [[now, other.get(old) as number] as const] : [],
  )
  return [new Map(both), new Map(both.map(([there, here]) => [here, there]))]
}

function cellsOf({ lines, from, to }: Structure, nameAt?: (column: number) => string | undefined) {
  const { head, rows } = tableOf(lines)
  return rows.flatMap(({ values }) =>
    values.flatMap((value, at) => {
      const parent = nameAt?.(at) ?? head.values[at]
      return value === '' || parent === undefined ? [] : { value, parent, from, to }
    }),
  )
}

export function misplacedCells(merged: Outline, versions: Three<Outline>): readonly Span[] {
  const factsOf = ({ tables }: Outline) => tables.flatMap((table) => cellsOf(table))
  const inferFacts = () =>
    counterpartsOf(versions, 'tables').flatMap((each) => {
      const [base, committed, ours] = mapThree(each, ({ lines }) => tableOf(lines))
      if ([base, committed, ours].some(({ head }) => head.cells.length > columnsMax)) return []
      const one = tableReadings(base, committed)[0].columns
      const other = tableReadings(base, ours)[0].columns
      const [there, here] = acrossSides(one, other)
      return [
        ...cellsOf(each[1], (at) => ours.head.values[there.get(at) ?? -1]),
        ...cellsOf(each[2], (at) => committed.head.values[here.get(at) ?? -1]),
      ]
    })
  const headers = versions.flatMap(({ tables }) =>
    tables.flatMap(({ lines }) => rowOf(lines[0] ?? '').values),
  )
  return findMisplaced(
    factsOf(merged),
    [...factsOf(versions[1]), ...factsOf(versions[2])],
    headers,
    inferFacts,
  )
}

/** One tree of several lists, because items move between them. */
function treeOf(lists: readonly Structure[]): List {
  let count = 0
  const starts = lists.flatMap(({ items, lines }) => {
    const first = count
    count += lines.length
    return items.map(({ line, depth }) => ({ line: first + line, depth }))
  })
  return listOf(
    lists.flatMap(({ lines }) => lines),
    starts,
  )
}

const firstLine = (text: string) => (text.split('\n', 1)[0] as string).trim()
const parentWordsOf = (item: Item | undefined) =>
  item === undefined || item.at === 0 ? '\n' : firstLine(nameOf(item))

function itemsOf(list: List): readonly Fact[] {
  return list
    .slice(1)
    .map(({ text, parent }) => ({ value: firstLine(text), parent: parentWordsOf(list[parent]) }))
}

export function misplacedItems(merged: Outline, versions: Three<Outline>): readonly Span[] {
  const isNested = ({ lists }: Outline) =>
    lists.some(({ items }) => items.some(({ depth }) => depth > 0))
  if (![merged, ...versions].some(isNested)) return []
  const trees = mapThree(versions, ({ lists }) => treeOf(lists))
  const facts = merged.lists.flatMap((list) =>
    itemsOf(treeOf([list])).map((fact) => ({ ...fact, from: list.from, to: list.to })),
  )
  return findMisplaced(
    facts,
    [...itemsOf(trees[1]), ...itemsOf(trees[2])],
    trees.flat().map(parentWordsOf),
    () => inferItemFacts(trees),
  )
}

/** Each item with either side's text, under either side's name of its parent. */
function inferItemFacts([base, committed, ours]: Three<List>): readonly Fact[] {
  const across = acrossSides(
    listReadings(base, committed)[0].pairs,
    listReadings(base, ours)[0].pairs,
  )
  return [committed, ours].flatMap((list, side) => {
    const other = side === 0 ? ours : committed
    const counterpartOf = ({ at }: Item) => other[across[side]?.get(at) ?? -1]
    return list.flatMap((parent) => {
      if (parent.items.length === 0) return []
      const counterpart = counterpartOf(parent)
      const names = counterpart === undefined ? [parent] : [parent, counterpart]
      const texts = parent.items.flatMap((item) => [
        item.text,
        counterpartOf(item)?.text ?? item.text,
      ])
      return names.flatMap((each) =>
        texts.map((text) => ({ value: firstLine(text), parent: parentWordsOf(each) })),
      )
    })
  })
}
