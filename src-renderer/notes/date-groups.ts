/** The headings of a list that is sorted by date. */
import { t } from '../../src-shared/i18n/translate.ts'
import { monthName } from '../ui/time.ts'

export interface RowGroup {
  /** The position of its first row. */
  readonly start: number
  readonly label: string
}

/** Local time in ms; `to` is not part of it. */
interface Period {
  readonly from: number
  readonly to: number
  readonly label: string
}

/** The dates of the rows, in either order; null stands for a pinned note, and those come first. */
export interface Dates {
  readonly length: number
  at(index: number): string | null | undefined
}

/** Finds the end of each group by bisection, so it reads only a few of the dates. */
export function dateGroups(dates: Dates, now: number): readonly RowGroup[] {
  const groups: RowGroup[] = []
  for (let start = 0; start < dates.length;) {
    const { label, has } = groupOf(dates.at(start) ?? null, now)
    if (groups.at(-1)?.label !== label) groups.push({ start, label })
    start += 1
    for (let end = dates.length; start < end;) {
      const middle = (start + end) >> 1
      if (has(dates.at(middle) ?? null)) start = middle + 1
      else end = middle
    }
  }
  return groups
}

function groupOf(
  first: string | null,
  now: number,
): { readonly label: string; has(date: string | null): boolean } {
  if (first === null) return { label: t('Pinned'), has: (date) => date === null }
  const period = periodOf(new Date(first), new Date(now))
  // Times are stored in one form, so they compare as text and need no parse.
  const from = new Date(period.from).toISOString()
  const to = period.to === Number.POSITIVE_INFINITY ? '~' : new Date(period.to).toISOString()
  return { label: period.label, has: (date) => date !== null && date >= from && date < to }
}

function periodOf(date: Date, now: Date): Period {
  // Another device's clock may be ahead, so today has no end.
  let to = Number.POSITIVE_INFINITY
  for (const [days, label] of [
    [0, t('Today')],
    [1, t('Yesterday')],
    [7, t('Previous 7 days')],
    [30, t('Previous 30 days')],
  ] as const) {
    const from = new Date(now.getFullYear(), now.getMonth(), now.getDate() - days).getTime()
    if (date.getTime() >= from) return { from, to, label }
    to = from
  }
  const year = date.getFullYear()
  const isThisYear = year === now.getFullYear()
  const [first, next] = isThisYear ? [date.getMonth(), date.getMonth() + 1] : [0, 12]
  const startOf = (month: number) => new Date(2000, 0, 1).setFullYear(year, month)
  return {
    from: startOf(first),
    to: Math.min(to, startOf(next)),
    label: isThisYear ? monthName(date.getTime()) : String(year),
  }
}
