import { useMemo, useState } from 'react'
import { userRegion } from '../../src-shared/i18n/region.ts'
import { addDays, addMonths, weekdayOf } from '../../src-shared/time/local-time.ts'
import { weeksOfRegion } from '../../src-shared/time/weeks.ts'
import { useToday } from './time.ts'

/** A month of a calendar, and the day that is chosen in it. All days are YYYY-MM-DD. */
export interface Month {
  /** YYYY-MM. */
  readonly month: string
  /** Always six weeks, so that nothing jumps from month to month. */
  readonly days: readonly string[]
  readonly selected: string
  readonly today: string
  /** Turns to the day's month only if the day is not among `days`. */
  select(day: string): void
  /** Turns to the day's month. */
  show(day: string): void
  /** Likewise, for a day that was chosen elsewhere: it is not reported or remembered. */
  follow(day: string): void
  step(months: number): void
}

export const weekDays = 7

/** As is usual in the user's region, or Monday. 0 is Sunday. */
function firstWeekday(): number {
  return weeksOfRegion(userRegion()).firstDay
}

export function daysAround(month: string, weekStart: number): readonly string[] {
  const first = `${month}-01`
  const before = (weekdayOf(first) - weekStart + weekDays) % weekDays
  return Array.from({ length: 6 * weekDays }, (_, at) => addDays(first, at - before))
}

/** Whether a month can be drawn around the day: its weeks stay within the years of four digits. */
export function isInCalendar(day: string): boolean {
  return day >= '1000' && day < '9999'
}

/** The day that each calendar showed last, for Back and for a view that the editor has dropped. */
const lastDays = new Map<string, string>()
const lastDaysMax = 500

export function useMonth(memoryKey: string, firstDay?: number): Month {
  const remember = (day: string, today: string): void => {
    if (lastDays.size >= lastDaysMax) lastDays.clear()
    // A window that stays open overnight must come back to the new day.
    if (day === today) lastDays.delete(memoryKey)
    else lastDays.set(memoryKey, day)
  }
  return useMonthFrom(lastDays.get(memoryKey) ?? null, remember, firstDay)
}

/** Starts at the day `first`, or else today. */
export function useMonthFrom(
  first: string | null,
  onSelect: (day: string, today: string) => void,
  firstDay?: number,
): Month {
  const today = useToday()
  const [{ month, selected }, setPlace] = useState(() => {
    const day = first !== null && isInCalendar(first) ? first : today
    return { month: day.slice(0, 7), selected: day }
  })
  const days = useMemo(() => daysAround(month, firstDay ?? firstWeekday()), [month, firstDay])
  const go = (day: string, shown: string): void => {
    if (!isInCalendar(day)) return
    onSelect(day, today)
    setPlace({ month: shown, selected: day })
  }
  const show = (day: string): void => go(day, day.slice(0, 7))
  return {
    month,
    days,
    selected,
    today,
    select: (day) => (days.includes(day) ? go(day, month) : show(day)),
    show,
    follow: (day) => isInCalendar(day) && setPlace({ month: day.slice(0, 7), selected: day }),
    step: (months) =>
      show(addMonths(selected.startsWith(month) ? selected : `${month}-01`, months)),
  }
}
