/** Merges the lists between which a side moved items as one tree, in which each list stands under an item of its own. */
import type { Structure } from '../outline.ts'
import { mapThree, type Three } from '../three.ts'
import { listOf } from './list-text.ts'
import { mergeList } from './lists.ts'
import type { MergedLines } from './merged-lines.ts'

const headOf = (at: number) => `- ${at}\ufdd1`

/** In the order of `all`. Null if an item has a conflict, or a list is left without items. */
export function mergeRelatedLists(all: readonly Three<Structure>[]): readonly MergedLines[] | null {
  const trees = mapThree([0, 1, 2] as const, (side) => {
    const lines: string[] = []
    const starts = all.flatMap(({ [side]: list }, at) => {
      const head = lines.push(headOf(at)) - 1
      for (const line of list.lines) lines.push(line === '' ? '' : `  ${line}`)
      const items = list.items.map(({ line, depth }) => ({
        line: head + 1 + line,
        depth: depth + 1,
      }))
      return [{ line: head, depth: 0 }, ...items]
    })
    return listOf(lines, starts)
  })
  const merged = mergeList(trees)
  if (merged === null || merged.conflicts.length > 0) return null
  const heads = all.map((_, at) => merged.lines.indexOf(headOf(at)))
  const lists = heads.map((head, at) => merged.lines.slice(head + 1, heads[at + 1]))
  if (heads.includes(-1) || lists.some(({ length }) => length === 0)) return null
  const isAmbiguous = merged.isAmbiguous === true
  return lists.map((lines) => ({
    lines: lines.map((line) => line.slice(2)),
    conflicts: [],
    isAmbiguous,
  }))
}
