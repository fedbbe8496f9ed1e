/** The positions of a view's rows and groups, so that they can be kept in place while the user interacts with one. */

import type { Cell, ViewResult, ViewRow } from '../../../src-shared/ipc/views.ts'
import type { PositionOf } from '../../ui/held-entries.ts'
import { rowKey } from './cells/cell-text.ts'
import { groupKey } from './layouts/lines.ts'

/** The part of a result that says where rows are drawn. */
export type Arrangement = Pick<ViewResult, 'groups' | 'total'>

/** The key of a group's heading, among those of rows. */
export function headingKey(value: Cell): string {
  return `group:${groupKey(value)}`
}

/** `indexOf`: the position of a loaded row; -1 if there is none. */
export function positionsIn({ groups }: Arrangement, indexOf: (key: string) => number): PositionOf {
  return (key) => {
    const index = indexOf(key)
    const at =
      index < 0
        ? groups.findIndex(({ value }) => headingKey(value) === key)
        : groups.findLastIndex(({ offset }) => offset <= index)
    const group = groups[at]
    if (group === undefined) return index < 0 ? null : String(index)
    return `${index} ${at} ${group.offset} ${groupKey(group.value)}`
  }
}

/** Whether two results show the same view, layout and grouping, so that the rows of one can keep the positions of the other. */
export function isSameKind(one: ViewResult, other: ViewResult): boolean {
  return (
    other.failure === null &&
    one.index === other.index &&
    one.layout === other.layout &&
    one.groupBy?.id === other.groupBy?.id
  )
}

/** The groups of `shown`, with the summaries of `latest`. */
export function heldArrangement(shown: Arrangement, latest: ViewResult): Arrangement {
  const summaries = new Map(latest.groups.map((each) => [groupKey(each.value), each.summaries]))
  const groups = shown.groups.map((group) => ({
    ...group,
    summaries: summaries.get(groupKey(group.value)) ?? [],
  }))
  return { groups, total: shown.total }
}

/** Rearranges the cells of an outdated row to match the columns of a later result. */
export function underColumns(row: ViewRow, from: ViewResult, to: ViewResult): ViewRow {
  if (from.columns === to.columns) return row
  const cellIn = (id: string) => row.cells[from.columns.findIndex((each) => each.id === id)] ?? null
  return { ...row, cells: to.columns.map(({ id }) => cellIn(id)) }
}

/** The notes among `shown` that `latest` lacks. */
export function missingNotes(shown: readonly ViewRow[], latest: readonly ViewRow[]): string[] {
  const keys = new Set(latest.map(rowKey))
  return shown.flatMap(({ target }) =>
    target?.kind === 'note' && !keys.has(target.id) ? target.id : [],
  )
}
