/** Finds the lists whose numbers a merge, and a review of it, must keep as they were written [W4]. */
import {
  countsUp,
  type NumberedList,
  numberedListsIn,
  positionDigitsMax,
} from '../markdown/list-numbers.ts'
import { lineStart } from './outline.ts'
import { mapThree, type Three } from './three.ts'

export interface KnownList {
  readonly items: NumberedList
  /** It does not count up in one of the three texts, so its numbers are content. */
  readonly isFixed: boolean
  /** The base has nothing of it. */
  readonly isNew: boolean
}

/** Lists are versions of each other if they share the words of an item, or the line above them. */
export function knownListsIn(texts: Three<string>): Three<readonly KnownList[]> {
  const named = mapThree(texts, (text) =>
    numberedListsIn(text).map((items) => ({ items, names: namesOf(text, items) })),
  )
  if (named.every((lists) => lists.length === 0)) return [[], [], []]
  const all = mapThree(named, (lists) => withFormerNames(lists, named[0]))
  // A side may have made a numbered list of other lines.
  const oldLines = texts[0].split('\n').map((line) => line.replace(bullet, '').trim())
  const old = new Set([...oldLines, ...all[0].flatMap(({ names }) => names)])
  const isNew = (names: readonly string[]): boolean => !names.some((name) => old.has(name))
  const fixed = new Set<string>()
  // From either side to the base, and from there to the other side.
  for (const side of [1, 2, 0, 1, 2] as const) {
    for (const { items, names } of all[side]) {
      const isRest = side > 0 && isLastOfList(items) && !isNew(names)
      if ((countsUp(items) || isRest) && !names.some((name) => fixed.has(name))) continue
      for (const name of names) fixed.add(name)
    }
  }
  return mapThree(all, (lists) =>
    lists.map(({ items, names }) => ({
      items,
      isFixed: names.some((name) => fixed.has(name)),
      isNew: isNew(names),
    })),
  )
}

interface NamedList {
  readonly items: NumberedList
  readonly names: readonly string[]
}

/** A side may reword a short list and the line above it. It is then known by its numbers: those of a list that the side has lost. */
function withFormerNames(
  lists: readonly NamedList[],
  base: readonly NamedList[],
): readonly NamedList[] {
  const numbersOf = ({ items }: NamedList): string => items.map(({ digits }) => digits).join()
  const withoutVersionIn = (some: readonly NamedList[], others: readonly NamedList[]) => {
    const known = new Set(others.flatMap(({ names }) => names))
    return some.filter(({ names }) => !names.some((name) => known.has(name)))
  }
  const lost = new Map(withoutVersionIn(base, lists).map((list) => [numbersOf(list), list.names]))
  const unknown = new Set(withoutVersionIn(lists, base))
  return lists.map((list) => {
    const former = unknown.has(list) ? lost.get(numbersOf(list)) : undefined
    return former === undefined ? list : { ...list, names: [...list.names, ...former] }
  })
}

const bullet = /^\s*[-*+]\s+(?:\[.\]\s)?/

/** A side that has left one item of a list says nothing against its counting. */
function isLastOfList(items: NumberedList): boolean {
  return items.length === 1 && items[0].digits.length <= positionDigitsMax
}

function namesOf(text: string, items: NumberedList): readonly string[] {
  let end = items[0].lineFrom
  while (end > 0 && /\s/.test(text.charAt(end - 1))) end--
  const above = text.slice(lineStart(text, end), end).replace(/^\s*\d+[.)]/, '')
  return [`\n${above}`, ...items.map(({ words }) => words).filter((words) => words !== '')]
}
