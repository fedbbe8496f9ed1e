/** Weeks and their numbers. A time is a wall-clock time in ms, as if it were UTC. */
import { dayMs } from './local-time.ts'

export interface WeekRule {
  /** 0 is Sunday. */
  readonly firstDay: number
  /** Week 1 contains this day of January, 1 to 7. */
  readonly januaryDay: number
}

export const isoWeeks: WeekRule = { firstDay: 1, januaryDay: 4 }
/** What Moment uses in English. */
export const sundayWeeks: WeekRule = { firstDay: 0, januaryDay: 1 }

/** Unlike `Date.UTC`, it takes the years below 100 as they are. January is 1. */
export function midnightOf(year: number, month: number, day: number): number {
  return new Date(0).setUTCFullYear(year, month - 1, day)
}

export function dayOfYear(ms: number): number {
  return (ms - new Date(ms).setUTCMonth(0, 1)) / dayMs + 1
}

/** `weekday`: 0 is Sunday. The week's first day gives 0. */
export function placeInWeek(weekday: number, { firstDay }: WeekRule): number {
  return (weekday - firstDay + 7) % 7
}

/** Keeps the time of day. */
export function startOfWeek(ms: number, rule: WeekRule): number {
  return ms - placeInWeek(new Date(ms).getUTCDay(), rule) * dayMs
}

/** That weekday in the week of `ms`. */
export function onWeekday(ms: number, weekday: number, rule: WeekRule): number {
  return startOfWeek(ms, rule) + placeInWeek(weekday, rule) * dayMs
}

export function weekOf(ms: number, rule: WeekRule): { year: number; week: number } {
  // This day of a week is always in the week's year: in ISO 8601, its Thursday.
  const deciding = startOfWeek(ms, rule) + (7 - rule.januaryDay) * dayMs
  return { year: new Date(deciding).getUTCFullYear(), week: Math.ceil(dayOfYear(deciding) / 7) }
}

/** Null: the year has no such week. */
export function startOfNumberedWeek(year: number, week: number, rule: WeekRule): number | null {
  const start = startOfWeek(midnightOf(year, 1, rule.januaryDay), rule) + (week - 1) * 7 * dayMs
  return weekOf(start, rule).year === year ? start : null
}

interface LocaleWithWeek extends Intl.Locale {
  getWeekInfo?(): { readonly firstDay: number }
}

/** As is usual in the region of a language tag, or else ISO 8601. */
export function weeksOfRegion(language: string): WeekRule {
  try {
    const locale: LocaleWithWeek = new Intl.Locale(language)
    const firstDay = (locale.getWeekInfo?.().firstDay ?? 1) % 7
    return firstDay === 1 ? isoWeeks : { firstDay, januaryDay: 1 }
  } catch {
    return isoWeeks
  }
}
