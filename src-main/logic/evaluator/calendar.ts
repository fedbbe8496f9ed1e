/** A view in the calendar layout: the window gets its rows grouped by day. Scripts get them as the view says. */
import type { ViewDate, ViewDates } from '../../../src-shared/ipc/views.ts'
import { Fault } from '../../../src-shared/views/faults.ts'
import { cellOf } from './cells.ts'
import { dateText, dayOf, readDate } from './dates.ts'
import { namedDay } from './named-days.ts'
import type { Column, Plan } from './plan.ts'
import { type DateValue, is, isList, type Value, type Vault } from './values.ts'

/** A date, the first of a list, or a text or a link that names a daily note. */
function dayIn(value: Value, vault: Vault): DateValue | null {
  const first = isList(value) ? (value[0] ?? null) : value
  const isName = is(first, 'link') || is(first, 'file') || typeof first === 'string'
  const named = isName ? namedDay(first, vault) : null
  if (named !== null) return named
  const name = is(first, 'link') || is(first, 'file') ? first.name.replace(/.*\//, '') : first
  const date = typeof name === 'string' ? readDate(name.replace(/\.md$/, '')) : name
  return is(date, 'date') ? dayOf(date) : null
}

/** Without an order of its own, a day's rows are in the order of their times. */
export function groupByDay(plan: Plan): Plan {
  const [start] = plan.dates
  if (start === undefined) return plan
  const byTime = { ...start, isDescending: false }
  return {
    ...plan,
    sort: plan.sort.length === 0 && plan.view.limit === null ? [byTime] : plan.sort,
    groupBy: { ...byTime, evaluate: (scope) => dayIn(start.evaluate(scope), scope.vault) },
  }
}

/** `values`: those of `columns`. Undefined: the view is no calendar. */
export function datesOf(
  vault: Vault,
  columns: readonly Column[],
  values: readonly (Value | Fault)[],
): ViewDates | undefined {
  const [start, end = null] = columns.map(({ id }, at): ViewDate => {
    const value = values[at] ?? null
    const day = value instanceof Fault ? null : dayIn(value, vault)
    return {
      property: id.startsWith('note.') ? id.slice('note.'.length) : null,
      cell: cellOf(vault, value),
      day: day && dateText(day),
      ...(vault.days && { naming: vault.days.setting }),
    }
  })
  return start && { start, end }
}
