/** The next day of a rule such as `every 2 weeks`. Days are counted in UTC, so changes of the clocks cannot move them. */
import * as library from 'rrule'
import { addMonths, isDate } from '../time/local-time.ts'

// Bundlers take the package's ES module. Node takes its CommonJS one, in which it finds no names.
const { RRule }: typeof library = Reflect.get(library, 'default') ?? library

type Options = Partial<library.Options>

export const ruleLengthMax = 200
export const intervalMax = 9_999

const whenDone = /,?\s+when\s+done$/iu

/** The library stops silently at a word that it does not know. It has read them all if it arrives at a count behind them. */
function parse(rule: string): Options | null {
  const text = rule.replace(/\s+/g, ' ').replace(/(,| and) (?:on )?the /gi, '$1 ')
  if (/for|\d weekdays?\b|\b(?:on|in|the|and|or)$/i.test(text)) return null
  try {
    const { count, ...options } = RRule.parseText(`${text} for 1`)
    return count === 1 && isSupported(options) ? options : null
  } catch {
    return null
  }
}

/** Leaves out hours, and what the library would read otherwise than it is meant, such as `the 3rd and 1st Friday`. */
function isSupported(options: Options): boolean {
  const { freq, interval = 1, byhour, bymonthday, byweekday, byweekno } = options
  if (freq === undefined || freq > RRule.DAILY || byhour || interval > intervalMax) return false
  const weekdays = [byweekday ?? []].flat()
  const counted = weekdays.filter((day) => typeof day === 'object' && day.n)
  if (freq === RRule.WEEKLY) return counted.length === 0 && !bymonthday && !byweekno
  return counted.length === 0 || (counted.length === weekdays.length && !bymonthday)
}

/** The calendar repeats, with its weekdays, after this many years. */
const cycleYears = 400

/** The library looks for a day that never comes until the year 9999, whatever limit it gets. So the search starts 100 to 500 years before. */
function firstAfter(day: string, options: Options): string | null {
  const dtstart = new Date(`${day}T00:00:00Z`)
  const shift = Math.floor((9_899 - dtstart.getUTCFullYear()) / cycleYears) * cycleYears
  dtstart.setUTCFullYear(dtstart.getUTCFullYear() + shift)
  const next = new RRule({ ...options, dtstart }, true).after(dtstart)
  next?.setUTCFullYear(next.getUTCFullYear() - shift)
  return next?.toISOString().slice(0, 10) ?? null
}

/** Null: the rule is not understood, or its day never comes. */
export function nextDay(rule: string, reference: string | null, today: string): string | null {
  const options = rule.length > ruleLengthMax ? null : parse(rule.replace(whenDone, ''))
  if (options === null) return null
  const day = whenDone.test(rule) ? today : (reference ?? today)
  const { freq, interval = 1, ...filters } = options
  const months = freq === RRule.YEARLY ? 12 : freq === RRule.MONTHLY ? 1 : 0
  // A rule that names no day skips no month that is too short.
  const isPlain = months > 0 && Object.keys(filters).length === 0
  const next = isPlain ? addMonths(day, months * interval) : firstAfter(day, options)
  return next !== null && isDate(next) ? next : null
}

/** How many occurrences of one task the calendar follows. */
export const laterDaysMax = 2_000

type Repeating = { readonly [Part in 'rule' | 'due' | 'scheduled']: string | null }

/** The calendar asks again at each edit, and each step takes the library a while. */
const nextDays = new Map<string, string | null>()
const nextDaysMax = 50_000

/** The days up to `last` on which the task will stand after its present one, if each is checked on its day, or today if that has passed. */
export function laterDaysOf(
  { rule, due, scheduled }: Repeating,
  today: string,
  last: string,
): string[] {
  const days: string[] = []
  let day = due ?? scheduled
  while (rule !== null && day !== null && days.length < laterDaysMax) {
    const doneOn = day > today ? day : today
    const key = day + doneOn + rule
    if (nextDays.size >= nextDaysMax) nextDays.clear()
    if (!nextDays.has(key)) nextDays.set(key, nextDay(rule, day, doneOn))
    day = nextDays.get(key) ?? null
    if (day === null || day > last) break
    days.push(day)
  }
  return days
}

/** The editor asks at each key. */
const verdicts = new Map<string, boolean>()
const verdictsMax = 1_000

export function isRuleUnderstood(rule: string, reference: string | null = null): boolean {
  const day = reference ?? '2000-01-01'
  const verdict = verdicts.get(day + rule) ?? nextDay(rule, day, day) !== null
  if (verdicts.size >= verdictsMax) verdicts.clear()
  verdicts.set(day + rule, verdict)
  return verdict
}

/** In the words in which the plug-in searches it: `every Sunday` is `every week on Sunday`. Null: it is not understood. */
export function standardRule(rule: string): string | null {
  const options = isRuleUnderstood(rule) ? parse(rule.replace(whenDone, '')) : null
  return options && new RRule(options).toText() + (whenDone.test(rule) ? ' when done' : '')
}
