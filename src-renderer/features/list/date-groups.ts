/** The headings of a list that is sorted by date. */
import { t } from '../../../src-shared/i18n/translate.ts'
import { monthName } from '../../ui/time.ts'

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

/** `dates` are those of the rows, in either order; null stands for a pinned note, and those come first. */
export function dateGroups(dates: readonly (string | null)[], now: number): readonly RowGroup[] {
  const groups: RowGroup[] = []
  // Times are stored in one form, so they compare as text and most need no parse.
  let [from, to] = ['', '']
  for (const [start, date] of dates.entries()) {
    if (date === null) {
      if (start === 0) groups.push({ start, label: t('Pinned') })
    } else if (date < from || date >= to) {
      const period = periodOf(new Date(date), new Date(now))
      from = new Date(period.from).toISOString()
      to = period.to === Number.POSITIVE_INFINITY ? '~' : new Date(period.to).toISOString()
      if (groups.at(-1)?.label !== period.label) groups.push({ start, label: period.label })
    }
  }
  return groups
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
