/** What moving a card to another day writes into its note. */

import { PeriodicNames } from '../../../../src-shared/daily/periodic-names.ts'
import type { ViewDate, ViewDates, ViewRow } from '../../../../src-shared/ipc/views.ts'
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
  const first = { property: start.property, ...onDay(start, day) }
  if (start.day === null || !end?.day || end.property === null || isList(end.cell)) return [first]
  const last = addDays(end.day, daysBetween(start.day, day))
  return [first, { property: end.property, isImplied: true, ...onDay(end, last) }]
}

/** A time stays as it is written, and a link to a daily note stays a link. */
function onDay({ cell, naming, day: before }: ViewDate, day: string): CellChange {
  const old = typeof cell === 'object' && !isList(cell) ? cell : null
  if (old?.kind === 'link' && naming !== undefined && before !== null) {
    const value = linkToDay(old.written, before, day, new PeriodicNames(naming))
    return { change: { kind: 'set', value }, shown: value }
  }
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

/** Keeps the link's heading and label. A link in another format gets the present one. */
function linkToDay(written: string, before: string, day: string, names: PeriodicNames): string {
  const path = names.pathOf(before)
  if (written.includes(path)) return written.replaceAll(path, () => names.pathOf(day))
  const title = names.titleOf(day)
  const [, rest = ''] = /^\[\[[^#|]*(.*)\]\]$/.exec(written) ?? []
  return `[[${names.keyIn(title) === day ? title : names.pathOf(day)}${rest}]]`
}
