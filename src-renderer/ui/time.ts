import { useSyncExternalStore } from 'react'

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour

/** The shortest unambiguous form: "now", "5 min", "3 h", "yesterday", "Tue", "14 Mar", "14 Mar 2024". */
export function relativeTime(iso: string, now: number): string {
  const at = Date.parse(iso)
  if (Number.isNaN(at)) return ''
  const age = now - at
  if (age < minute) return 'now'
  if (age < hour) return `${Math.floor(age / minute)} min`
  if (age < 12 * hour || sameDay(at, now)) return `${Math.floor(age / hour)} h`
  if (sameDay(at, now - day)) return 'yesterday'
  if (age < 6 * day) return format(at, manners.weekday)
  if (new Date(at).getFullYear() === new Date(now).getFullYear()) return format(at, manners.day)
  return format(at, manners.dayOfYear)
}

/** The same for the middle of a sentence: "just now", "5 min ago", "yesterday", "on 14 Mar". */
export function relativeTimeInWords(iso: string, now: number): string {
  const short = relativeTime(iso, now)
  if (short === 'now') return 'just now'
  if (/^\d+ (min|h)$/.test(short)) return `${short} ago`
  return short === 'yesterday' || short === '' ? short : `on ${short}`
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

function sameDay(a: number, b: number): boolean {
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

/** Uses the user's English locale, or else en-GB, because the surrounding text is English. */
function format(at: number, options: Intl.DateTimeFormatOptions): string {
  const known = formats.get(options)
  if (known !== undefined) return known.format(at)
  const language = globalThis.navigator?.languages?.find((tag) => tag.startsWith('en')) ?? 'en-GB'
  const made = new Intl.DateTimeFormat(language, options)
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
