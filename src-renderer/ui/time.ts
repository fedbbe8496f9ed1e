import { useSyncExternalStore } from 'react'
import { memoizeWeakly } from '../../src-shared/basics/collections.ts'
import { regionalVariantOf } from '../../src-shared/i18n/region.ts'
import { currentLocale, t } from '../../src-shared/i18n/translate.ts'
import { localTimeOf } from '../../src-shared/time/local-time.ts'

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour

/** How a length of time is worded. */
interface Wording {
  now(): string
  minutes(count: number): string
  hours(count: number): string
  date(date: string): string
}

function formatAge(iso: string, now: number, wording: Wording): string {
  const at = Date.parse(iso)
  if (Number.isNaN(at)) return ''
  const age = now - at
  if (age < minute) return wording.now()
  if (age < hour) return wording.minutes(Math.floor(age / minute))
  if (age < 12 * hour || sameDay(at, now)) return wording.hours(Math.floor(age / hour))
  if (sameDay(at, now - day)) return t('yesterday')
  if (age < 6 * day) return wording.date(format(at, styles.weekday))
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear()
  return wording.date(format(at, isThisYear ? styles.day : styles.dayOfYear))
}

/** The shortest unambiguous form: "now", "5 min", "3 h", "yesterday", "Tue", "14 Mar", "14 Mar 2024". */
export function relativeTime(iso: string, now: number): string {
  return formatAge(iso, now, {
    now: () => t('now'),
    minutes: (count) => t('{count} min', { count }),
    hours: (count) => t('{count} h', { count }),
    date: (date) => date,
  })
}

/** The same for the middle of a sentence: "just now", "5 min ago", "yesterday", "on 14 Mar". */
export function relativeTimePhrase(iso: string, now: number): string {
  return formatAge(iso, now, {
    now: () => t('just now'),
    minutes: (count) => t('{count} min ago', { count }),
    hours: (count) => t('{count} h ago', { count }),
    date: (date) => t('on {date}', { date }),
  })
}

/** "14 Mar 2024", in local time. */
export function calendarDate(iso: string): string {
  const at = Date.parse(iso)
  return Number.isNaN(at) ? '' : format(at, styles.dayOfYear)
}

/** Local date and time with weekday and seconds, for a tooltip. */
export function exactTime(iso: string): string {
  const at = Date.parse(iso)
  if (Number.isNaN(at)) return iso
  return format(at, styles.exact)
}

/** "14:03", in local time. */
export function clockTime(iso: string): string {
  const at = Date.parse(iso)
  return Number.isNaN(at) ? '' : format(at, styles.clock)
}

/** "14:03:29", in local time. */
export function clockTimeWithSeconds(iso: string): string {
  const at = Date.parse(iso)
  return Number.isNaN(at) ? '' : format(at, styles.seconds)
}

/** "March", in local time. */
export function monthName(at: number): string {
  return format(at, styles.month)
}

/** A day of the calendar, as YYYY-MM-DD. It is the same day in every time zone. */
export function formatDay(date: string, style: keyof typeof dayStyles): string {
  return format(Date.parse(`${date}T00:00Z`), dayStyles[style])
}

/** HH:mm as the user's clock shows it: "14:30" or "2:30 PM". */
export function formatTime(time: string): string {
  return format(Date.parse(`1970-01-01T${time}Z`), wallClock)
}

export function sameDay(a: number, b: number): boolean {
  return new Date(a).toDateString() === new Date(b).toDateString()
}

const styles = {
  weekday: { weekday: 'short' },
  day: { day: 'numeric', month: 'short' },
  dayOfYear: { day: 'numeric', month: 'short', year: 'numeric' },
  month: { month: 'long' },
  clock: { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' },
  seconds: { timeStyle: 'medium', hourCycle: 'h23' },
  exact: { dateStyle: 'full', timeStyle: 'medium', hourCycle: 'h23' },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>

const dayStyles = {
  weekday: { ...styles.weekday, timeZone: 'UTC' },
  day: { ...styles.day, timeZone: 'UTC' },
  dayOfYear: { ...styles.dayOfYear, timeZone: 'UTC' },
  dayOfWeek: { ...styles.weekday, ...styles.day, timeZone: 'UTC' },
  monthOfYear: { month: 'long', year: 'numeric', timeZone: 'UTC' },
  fullDay: { dateStyle: 'full', timeZone: 'UTC' },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>

const wallClock: Intl.DateTimeFormatOptions = { timeStyle: 'short', timeZone: 'UTC' }

/** Cached, because creating a formatter takes longer than rendering a row of the list. */
const formatterOf = memoizeWeakly((options: Intl.DateTimeFormatOptions) => {
  const locale = currentLocale()
  const regional = regionalVariantOf(locale)
  return new Intl.DateTimeFormat(regional ?? (locale === 'en' ? 'en-GB' : locale), options)
})

/** Writes in the window's language, in the user's regional variant of it if there is one. */
function format(at: number, options: Intl.DateTimeFormatOptions): string {
  return formatterOf(options).format(at)
}

/** The current time in ms, rounded up to 20 seconds and updated as often. */
export const useNow = clockHook(20_000, (now) => (Math.floor(now / 20_000) + 1) * 20_000)

/** How late a new day may be noticed. A timer set for midnight would miss sleep, and changes of the clock or the zone. */
export const dayPollMs = 20_000

/** The current day, as YYYY-MM-DD. */
export const useToday = clockHook(dayPollMs, (now) => localTimeOf(new Date(now)).date)

/** The current time in ms, updated every second, for a countdown. */
export const useSeconds = clockHook(250, (now) => Math.floor(now / 1000) * 1000)

/** Whether the time has not come yet. The other hooks round the present, which would cut a short period shorter. */
export function useIsBefore(time: number): boolean {
  const subscribe = (listener: () => void): (() => void) => {
    if (Date.now() >= time) return () => undefined
    const timer = setInterval(listener, 1_000)
    return () => clearInterval(timer)
  }
  return useSyncExternalStore(subscribe, () => Date.now() < time)
}

function clockHook<T>(pollMs: number, round: (now: number) => T): () => T {
  const subscribe = (listener: () => void): (() => void) => {
    const timer = setInterval(listener, pollMs)
    return () => clearInterval(timer)
  }
  const get = (): T => round(Date.now())
  return () => useSyncExternalStore(subscribe, get)
}
