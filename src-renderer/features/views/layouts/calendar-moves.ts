/** What moving a card to another day writes into its note. */
import type { Cell, ViewDates, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { addDays, daysBetween } from '../../../../src-shared/time/local-time.ts'
import type { CellChange } from '../cells/cell-draft.ts'
import { isList } from '../cells/cell-text.ts'

export interface DateChange extends CellChange {
  readonly property: string
  readonly isImplied?: boolean
}

/** One of several dates cannot be moved, nor an attachment's. */
export function canMove({ target, dates }: ViewRow): boolean {
  return target?.kind === 'note' && dates !== undefined && !isList(dates.start.cell)
}

/** The start goes to `day`, and an end goes along by as many days. */
export function changesFor({ start, end }: ViewDates, day: string): readonly DateChange[] {
  if (start.property === null) return []
  const first = { property: start.property, ...onDay(start.cell, day) }
  if (start.day === null || !end?.day || end.property === null || isList(end.cell)) return [first]
  const last = addDays(end.day, daysBetween(start.day, day))
  return [first, { property: end.property, isImplied: true, ...onDay(end.cell, last) }]
}

/** A time stays as it is written, and a link to a daily note stays a link. */
function onDay(cell: Cell, day: string): CellChange {
  const old = typeof cell === 'object' && !isList(cell) ? cell : null
  if (old?.kind === 'link') {
    const value = old.written.replaceAll(/\d{4}-\d\d-\d\d/g, day)
    if (value.includes(day)) return { change: { kind: 'set', value }, shown: value }
  }
  const text = day + (old?.kind === 'date' ? old.text.slice(day.length) : '')
  return {
    change: { kind: 'set', value: text, isLocalTime: text !== day },
    shown: { kind: 'date', text },
  }
}
