/** The day in a phrase. Chrono reads dates and lengths of time; weeks, months and rules are read here, where it guesses or gives up. */
import { isRuleUnderstood, nextDay } from '../../../../../src-shared/tasks/recurrence.ts'
import { casual, GB } from '../../../../../src-shared/time/chrono.ts'
import {
  addDays,
  addMonths,
  isDate,
  localTimeOf,
  weekdayOf,
} from '../../../../../src-shared/time/local-time.ts'
import { months, weekdays } from './rewrites.ts'

export interface Context {
  readonly now: Date
  readonly today: string
  /** 3/4 is in March. */
  readonly isMonthFirst: boolean
}

export interface WordedDay {
  readonly day: string
  /** The day that is meant if the time has passed on `day`. */
  readonly later?: string | null | undefined
  readonly rule?: string
}

type Reader = (groups: readonly string[], context: Context) => readonly WordedDay[]

const weekday = `(${weekdays.join('|')})`
const ordinal = String.raw`(\d\d?)(?:st|nd|rd|th)`
const weeksAhead: Readonly<Record<string, number>> = {
  'last week': -1,
  'this week': 0,
  'next week': 1,
  'week after next': 2,
}
const week = `(${Object.keys(weeksAhead).join('|')})`
const length = String.raw`(\d{1,3}|a) (day|week)s?`
const month = '(this|next) month'

const readers: readonly (readonly [string, Reader])[] = [
  [`(?:this )?${weekday}`, ([name = ''], { today }) => [coming(name, today)]],
  [`next ${weekday}`, ([name = ''], { today }) => nextWeekday(name, today)],
  [`last ${weekday}`, ([name = ''], { today }) => [{ day: addDays(coming(name, today).day, -7) }]],
  [`${week} ${weekday}`, ([which = '', name = ''], { today }) => [inWeek(which, name, today)]],
  [`${weekday} ${week}`, ([name = '', which = ''], { today }) => [inWeek(which, name, today)]],
  ['week after next', (_, { today }) => [{ day: addDays(today, 14) }]],
  [
    '(?:this )?weekend',
    (_, { today }) => [{ day: weekdayOf(today) === 0 ? today : coming('saturday', today).day }],
  ],
  ['next weekend', (_, { today }) => nextWeekday('saturday', today)],
  ['end (?:this )?week', (_, { today }) => [{ day: coming('friday', today).day }]],
  ['end next week', (_, { today }) => [inWeek('next week', 'friday', today)]],
  ['end (?:this )?month', (_, { today }) => [lastOfMonth(today, 0)]],
  ['end next month', (_, { today }) => [lastOfMonth(today, 1)]],
  [`end (${months.join('|')})`, ([name = ''], { today }) => [endOf(name, today)]],
  ['end (?:this )?year', (_, { today }) => [endOf('december', today)]],
  [ordinal, ([number = ''], { today }) => comingNumber(number, today)],
  [`${ordinal} ${month}`, ([number = '', which], { today }) => inMonth(which, number, today)],
  [`${month} ${ordinal}`, ([which, number = ''], { today }) => inMonth(which, number, today)],
  ['this (?:month|year)', () => []],
  [`${length} from (.+)`, ([count, unit, day = ''], context) => after(count, unit, day, context)],
  [`(.+) in ${length}`, ([day = '', count, unit], context) => after(count, unit, day, context)],
  ['every (.+)', ([words = ''], { today }) => repeating(words, today)],
  [`${weekday} (.*\\d.*)`, ([name = '', date = ''], context) => onWeekday(name, date, context)],
  [`(.*\\d.*) ${weekday}`, ([date = '', name = ''], context) => onWeekday(name, date, context)],
  ['next year (.+)', ([date = ''], context) => inNextYear(date, context)],
  ['(.+) next year', ([date = ''], context) => inNextYear(date, context)],
]

/** The likeliest first. */
export function daysOf(words: string, context: Context): readonly WordedDay[] {
  for (const [pattern, read] of readers) {
    const found = new RegExp(`^${pattern}$`).exec(words)
    if (found !== null) return read(found.slice(1), context)
  }
  return calendarDay(words, context)
}

/** "in 2 hours". */
export function momentOf(words: string, { now }: Context): { day: string; time: string } | null {
  if (!/^now$|^in .*\d ?[hm]$|(?:hour|hr|minute|min)s?(?: from now| later)?$/.test(words))
    return null
  const [found] = casual.parse(words, now, { forwardDate: true })
  const moment = found?.text === words ? dateOf(found.start.date()) : null
  return moment && { day: moment.date, time: moment.time.slice(0, 5) }
}

function dateOf(moment: Date) {
  const local = Number.isNaN(moment.getTime()) ? null : localTimeOf(moment)
  return local !== null && isDate(local.date) ? local : null
}

/** Chrono's `forwardDate` is only for a date that has passed: after noon it would also move today's. */
function calendarDay(words: string, { now, today, isMonthFirst }: Context): readonly WordedDay[] {
  // The British parser takes "May 14" for May 2014, so it gets only dates in figures.
  const isDayFirst = /\d\.\d+\./.test(words) || (!isMonthFirst && /\d[/-]\d/.test(words))
  // Chrono would take 5.13. for a day in May, and let one of two days win.
  if (/\d\.(?:1[3-9]|[2-9]\d)\b/.test(words) || new RegExp(weekday).test(words)) return []
  const parse = (forwardDate: boolean): string | null => {
    const [found] = (isDayFirst ? GB : casual).parse(words, now, { forwardDate })
    if (found?.text !== words || found.end || found.start.isCertain('hour')) return null
    const { start } = found
    const isMonthAndYear = /^[a-z]+ \d\d$/.test(words) && !start.isCertain('day')
    const hasDay = start.isCertain('day') || start.isCertain('month') || start.isCertain('year')
    const date = hasDay && !isMonthAndYear ? (dateOf(start.date())?.date ?? null) : null
    return date === null || endsInPastYear(words, date, today) ? null : date
  }
  const nearest = parse(false) ?? parse(true)
  const hasPassed = nearest !== null && nearest < today && !/\b(?:last|past)\b/.test(words)
  const day = hasPassed ? parse(true) : nearest
  return day === null ? [] : [{ day }]
}

/** Chrono takes any two digits behind a date for its year, as the hour of "may 5 12 noon". The years to come are no hours. */
function endsInPastYear(words: string, date: string, today: string): boolean {
  const year = date.slice(0, 4)
  const [, start, digits] = /^(.*\d.*) (\d\d)$/.exec(words) ?? []
  return digits === year.slice(2) && !start?.includes(year) && year < today.slice(0, 4)
}

/** Today counts. */
function coming(name: string, today: string): WordedDay {
  const day = addDays(today, (weekdays.indexOf(name) + 8 - weekdayOf(today)) % 7)
  return { day, later: addDays(day, 7) }
}

/** In speech, a week ends with Sunday. */
function inWeek(which: string, name: string, today: string): WordedDay {
  const monday = addDays(today, -((weekdayOf(today) + 6) % 7))
  return { day: addDays(monday, 7 * (weeksAhead[which] ?? 0) + weekdays.indexOf(name)) }
}

/** On a Monday, people disagree about "next Friday". */
function nextWeekday(name: string, today: string): readonly WordedDay[] {
  const far = inWeek('next week', name, today)
  const { day } = coming(name, addDays(today, 1))
  return day === far.day ? [far] : [far, { day }]
}

function lastOfMonth(today: string, monthsAhead: number): WordedDay {
  return { day: addDays(addMonths(`${today.slice(0, 8)}01`, monthsAhead + 1), -1) }
}

function endOf(name: string, today: string): WordedDay {
  return lastOfMonth(today, (months.indexOf(name) + 13 - Number(today.slice(5, 7))) % 12)
}

function numbered(number: string, today: string, monthsAhead: number): string {
  return addMonths(today, monthsAhead).slice(0, 8) + number.padStart(2, '0')
}

/** A month that is too short is skipped. */
function comingNumber(number: string, today: string): readonly WordedDay[] {
  const days = [0, 1, 2]
    .map((monthsAhead) => numbered(number, today, monthsAhead))
    .filter((each) => isDate(each) && each >= today)
  return days.slice(0, 1).map((day) => ({ day, later: days[1] }))
}

function inMonth(which: string | undefined, number: string, today: string): readonly WordedDay[] {
  const day = numbered(number, today, which === 'next' ? 1 : 0)
  return isDate(day) ? [{ day }] : []
}

function onWeekday(name: string, date: string, context: Context): readonly WordedDay[] {
  return daysOf(date, context)
    .filter(({ day, rule }) => rule === undefined && coming(name, day).day === day)
    .map(({ day }) => ({ day }))
}

/** "a week from Friday". */
function after(
  count: string | undefined,
  unit: string | undefined,
  start: string,
  context: Context,
): readonly WordedDay[] {
  const days = (count === 'a' ? 1 : Number(count)) * (unit === 'week' ? 7 : 1)
  return daysOf(start === 'now' ? 'today' : start, context)
    .filter(({ rule }) => rule === undefined)
    .map(({ day }) => ({ day: addDays(day, days) }))
}

function inNextYear(date: string, context: Context): readonly WordedDay[] {
  return calendarDay(`${date} ${Number(context.today.slice(0, 4)) + 1}`, context)
}

/** `words` follow "every". */
function repeating(words: string, today: string): readonly WordedDay[] {
  const rule = `every ${words}`
    .replace(
      new RegExp(`^every (?:month )?${ordinal}$`),
      (_, number) => `every month on the ${ordinalOf(Number(number))}`,
    )
    .replace(/^every month last(?: day)?$/, 'every month on the last')
    .replace(new RegExp(`^every month (?=(?:last|[1-5](?:st|nd|rd|th)) ${weekday}$)`), '$&on the ')
    .replace(
      new RegExp(`^every (${months.join('|')}) ${ordinal}$`),
      (_, name, number) => `every ${capitalize(name)} on the ${ordinalOf(Number(number))}`,
    )
    .replace(new RegExp(`(?<=day) (?:and )?(?=${weekday})`, 'g'), ', ')
    .replace(new RegExp(`(weeks?) (?=${weekday})`), '$1 on ')
    .replace('every week on', 'every')
    .replace(new RegExp(weekday, 'g'), capitalize)
  const isPlain = /^every (?:\d+ )?(?:day|week|month|year)s?(?: when done)?$/.test(rule)
  const isNamed = /^every (?:weekday$|month on the|(?:\d+ weeks on )?[A-Z])/.test(rule)
  if (!(isPlain || isNamed) || !isRuleUnderstood(rule, today)) return []
  const yesterday = addDays(today, -1)
  const day = isPlain ? today : nextDay(rule.replace(/\d+ weeks/, 'week'), yesterday, yesterday)
  return day === null ? [] : [{ day, later: nextDay(rule, day, day), rule }]
}

function capitalize(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1)
}

function ordinalOf(number: number): string {
  const endings: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' }
  const kind = new Intl.PluralRules('en', { type: 'ordinal' }).select(number)
  return `${number}${endings[kind] ?? 'th'}`
}
