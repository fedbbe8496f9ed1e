import { useSyncExternalStore } from 'react'
import { currentLocale, t } from '../../src-shared/i18n/translate.ts'

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour

type Age =
  | { readonly kind: 'unknown' | 'now' | 'yesterday' }
  | { readonly kind: 'minutes' | 'hours'; readonly count: number }
  | { readonly kind: 'date'; readonly date: string }

function ageOf(iso: string, now: number): Age {
  const at = Date.parse(iso)
  if (Number.isNaN(at)) return { kind: 'unknown' }
  const age = now - at
  if (age < minute) return { kind: 'now' }
  if (age < hour) return { kind: 'minutes', count: Math.floor(age / minute) }
  if (age < 12 * hour || sameDay(at, now)) return { kind: 'hours', count: Math.floor(age / hour) }
  if (sameDay(at, now - day)) return { kind: 'yesterday' }
  if (age < 6 * day) return { kind: 'date', date: format(at, manners.weekday) }
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear()
  return { kind: 'date', date: format(at, isThisYear ? manners.day : manners.dayOfYear) }
}

/** The shortest unambiguous form: "now", "5 min", "3 h", "yesterday", "Tue", "14 Mar", "14 Mar 2024". */
export function relativeTime(iso: string, now: number): string {
  const age = ageOf(iso, now)
  switch (age.kind) {
    case 'unknown':
      return ''
    case 'now':
      return t('now')
    case 'minutes':
      return t('{count} min', { count: age.count })
    case 'hours':
      return t('{count} h', { count: age.count })
    case 'yesterday':
      return t('yesterday')
    case 'date':
      return age.date
  }
}

/** The same for the middle of a sentence: "just now", "5 min ago", "yesterday", "on 14 Mar". */
export function relativeTimePhrase(iso: string, now: number): string {
  const age = ageOf(iso, now)
  switch (age.kind) {
    case 'unknown':
      return ''
    case 'now':
      return t('just now')
    case 'minutes':
      return t('{count} min ago', { count: age.count })
    case 'hours':
      return t('{count} h ago', { count: age.count })
    case 'yesterday':
      return t('yesterday')
    case 'date':
      return t('on {date}', { date: age.date })
  }
}

/** "14 Mar 2024", in local time. */
export function calendarDate(iso: string): string {
  const at = Date.parse(iso)
  return Number.isNaN(at) ? '' : format(at, manners.dayOfYear)
}

/** Local date and time with weekday and seconds, for a tooltip. */
export function exactTime(iso: string): string {
  const at = Date.parse(iso)
  if (Number.isNaN(at)) return iso
  return format(at, manners.exact)
}

/** "14:03", in local time. */
export function clockTime(iso: string): string {
  const at = Date.parse(iso)
  return Number.isNaN(at) ? '' : format(at, manners.clock)
}

export function sameDay(a: number, b: number): boolean {
  return new Date(a).toDateString() === new Date(b).toDateString()
}

const manners = {
  weekday: { weekday: 'short' },
  day: { day: 'numeric', month: 'short' },
  dayOfYear: { day: 'numeric', month: 'short', year: 'numeric' },
  clock: { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' },
  exact: { dateStyle: 'full', timeStyle: 'medium' },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>

/** Cached, because creating a formatter takes longer than rendering a row of the list. */
const formats = new WeakMap<Intl.DateTimeFormatOptions, Intl.DateTimeFormat>()

/** Writes in the window's language, in the user's regional variant of it if there is one. */
function format(at: number, options: Intl.DateTimeFormatOptions): string {
  const known = formats.get(options)
  if (known !== undefined) return known.format(at)
  const locale = currentLocale()
  const regional = globalThis.navigator?.languages?.find((tag) => tag.startsWith(locale))
  const made = new Intl.DateTimeFormat(regional ?? (locale === 'en' ? 'en-GB' : locale), options)
  formats.set(options, made)
  return made.format(at)
}

const coarse = 20_000

/** The current time in ms, rounded up to 20 seconds and updated as often. */
export function useNow(): number {
  return useSyncExternalStore(subscribeCoarse, nowCoarse)
}

/** The current time in ms, updated every second, for a countdown. */
export function useSeconds(): number {
  return useSyncExternalStore(subscribeSeconds, nowInSeconds)
}

function nowCoarse(): number {
  return Math.floor(Date.now() / coarse) * coarse + coarse
}

function nowInSeconds(): number {
  return Math.floor(Date.now() / 1000) * 1000
}

function subscribeCoarse(listener: () => void): () => void {
  const timer = setInterval(listener, coarse)
  return () => clearInterval(timer)
}

function subscribeSeconds(listener: () => void): () => void {
  const timer = setInterval(listener, 250)
  return () => clearInterval(timer)
}
