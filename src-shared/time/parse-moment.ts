/**
 * Reads a date that was written with the tokens of Moment, such as the title of a daily or weekly note. A result is the wall-clock
 * time in ms, as if it were UTC.
 */
import { dayMs } from './local-time.ts'
import { expandFormat, type FormatPart, monthNames, weekdayNames } from './moment-tokens.ts'
import {
  isoWeeks,
  midnightOf,
  onWeekday,
  startOfNumberedWeek,
  sundayWeeks,
  type WeekRule,
  weekOf,
} from './weeks.ts'

type DayUnit = 'year' | 'weekYear' | 'month' | 'day' | 'dayOfYear' | 'week' | 'isoWeek' | 'weekday'
type TimeUnit = 'hour' | 'halfDay' | 'minute' | 'second' | 'ms' | 'offsetMinutes' | 'epoch'

export type DateUnits = { [Unit in DayUnit | TimeUnit]?: number | undefined }

type Reader = readonly [
  tokens: string,
  unit: keyof DateUnits,
  pattern: RegExp,
  /** NaN: no such value. Absent: the number as it is written. */
  convert?: (found: string, weeks: WeekRule) => number,
]

const twoDigits = /\d\d?/
const fullYear = (found: string): number => (found.length === 4 ? Number(found) : Number.NaN)
const shortYear = (found: string): number => Number(found) + (Number(found) > 68 ? 1900 : 2000)
const within = (found: string, min: number, max: number): number =>
  Number(found) >= min && Number(found) <= max ? Number(found) : Number.NaN
const indexIn = (names: readonly string[], found: string): number =>
  names.findIndex((name) => name.toLowerCase().startsWith(found.toLowerCase()))
const anyOf = (names: readonly string[], lengths: readonly number[]): RegExp => {
  const shortened = lengths.flatMap((length) => names.map((name) => name.slice(0, length)))
  return new RegExp([...names, ...shortened].join('|'), 'i')
}

function offsetMinutesOf(found: string): number {
  const [hours = 0, minutes = 0] = found.match(/\d\d/g)?.map(Number) ?? []
  return (found.startsWith('-') ? -1 : 1) * (hours * 60 + minutes)
}

const readerRows: readonly Reader[] = [
  ['YYYY Y yyyy', 'year', /\d{1,4}/, fullYear],
  ['YY', 'year', twoDigits, shortYear],
  ['GGGG gggg', 'weekYear', /\d{1,4}/, fullYear],
  ['GG gg', 'weekYear', twoDigits, shortYear],
  ['Q Qo', 'month', /\d/, (found) => Number(found) * 3 - 2],
  ['M MM Mo', 'month', twoDigits],
  ['MMM MMMM', 'month', anyOf(monthNames, [3]), (found) => indexIn(monthNames, found) + 1],
  ['D DD', 'day', twoDigits],
  ['Do', 'day', /\d\d?(?:st|nd|rd|th)?/i],
  ['DDD DDDD DDDo', 'dayOfYear', /\d{1,3}/],
  ['w ww wo', 'week', twoDigits],
  ['W WW Wo', 'isoWeek', twoDigits],
  ['d', 'weekday', twoDigits, (found) => within(found, 0, 6)],
  ['e', 'weekday', twoDigits, (found, { firstDay }) => (within(found, 0, 6) + firstDay) % 7],
  ['E', 'weekday', twoDigits, (found) => within(found, 1, 7) % 7],
  ['dd ddd dddd', 'weekday', anyOf(weekdayNames, [3, 2]), (found) => indexIn(weekdayNames, found)],
  ['H HH h hh', 'hour', twoDigits],
  ['k kk', 'hour', twoDigits, (found) => within(found, 0, 24) % 24],
  ['a A', 'halfDay', /[ap]\.?m?\.?/i, (found) => Number(/^p/i.test(found))],
  ['m mm', 'minute', twoDigits, (found) => within(found, 0, 59)],
  ['s ss', 'second', twoDigits, (found) => within(found, 0, 59)],
  ['S SS SSS', 'ms', /\d+/, (found) => Number(found.padEnd(3, '0').slice(0, 3))],
  ['Z ZZ', 'offsetMinutes', /Z|[+-]\d\d(?::?\d\d)?/i, offsetMinutesOf],
  ['X', 'epoch', /-?\d+(?:\.\d{1,3})?/, (found) => Math.round(Number(found) * 1_000)],
  ['x', 'epoch', /-?\d+/],
]

const readers = new Map(readerRows.flatMap((row) => row[0].split(' ').map((token) => [token, row])))

/** As in Moment, other words may stand around the parts, and the last may be missing. Null also for a token without a reader. */
export function readUnits(
  text: string,
  parts: readonly FormatPart[],
  weeks: WeekRule,
): DateUnits | null {
  const units: DateUnits = {}
  let rest = text
  for (const [at, part] of parts.entries()) {
    if (!part.isToken) {
      if (rest.startsWith(part.text)) rest = rest.slice(part.text.length)
      continue
    }
    const reader = readers.get(part.text)
    if (reader === undefined) return null
    const [, unit, pattern, convert] = reader
    // In `Hmm`, the minutes have two digits and the hour has what is left.
    const isJoinedHour = /^[Hh]$/.test(part.text) && parts[at + 1]?.text === 'mm'
    const found = (isJoinedHour ? /\d\d?(?=(?:\d\d)+(?!\d))/ : pattern).exec(rest)
    if (found === null) {
      // Moment would guess here, and take a month in another language for January.
      const isNeeded = /year$/i.test(unit) || part.text.startsWith('MMM')
      if (isNeeded && units[unit] === undefined) return null
      continue
    }
    rest = rest.slice(found.index + found[0].length)
    const value = convert?.(found[0], weeks) ?? Number.parseInt(found[0], 10)
    if (Number.isNaN(value)) return null
    if (!part.text.startsWith('Q') || units.month === undefined) units[unit] = value
  }
  return Object.keys(units).length === 0 ? null : units
}

/** The midnight of the day. `now` gives the units that are larger than all given ones. */
export function dayFromUnits(units: DateUnits, now: number, weeks: WeekRule): number | null {
  const { weekday, dayOfYear } = units
  const week = units.isoWeek ?? units.week
  const hasDay = (units.day ?? dayOfYear) !== undefined
  const impliesWeek = units.month === undefined && (weekday ?? units.weekYear) !== undefined
  if (!hasDay && (week !== undefined || impliesWeek)) {
    const rule = units.isoWeek === undefined ? weeks : isoWeeks
    const current = weekOf(now, rule)
    const year = units.weekYear ?? units.year ?? current.year
    const start = startOfNumberedWeek(year, week ?? current.week, rule)
    return start === null ? null : onWeekday(start, weekday ?? rule.firstDay, rule)
  }
  const today = new Date(now)
  const givenYear = units.year ?? units.weekYear
  const year = givenYear ?? today.getUTCFullYear()
  const month = units.month ?? (givenYear === undefined ? today.getUTCMonth() + 1 : 1)
  const day = units.day ?? ((givenYear ?? units.month) === undefined ? today.getUTCDate() : 1)
  const at = new Date(
    dayOfYear === undefined ? midnightOf(year, month, day) : midnightOf(year, 1, dayOfYear),
  )
  const isInMonth = dayOfYear !== undefined || at.getUTCMonth() + 1 === month
  return isInMonth && at.getUTCFullYear() === year ? at.getTime() : null
}

/** Null if the text names no date. A time with a zone is converted to the zone of this process. */
export function parseMoment(
  text: string,
  format: string,
  now: number,
  weeks: WeekRule = sundayWeeks,
): number | null {
  const units = readUnits(text, expandFormat(format), weeks)
  if (units === null) return null
  if (units.epoch !== undefined) return wallClockAt(units.epoch)
  const { hour = 0, halfDay, minute = 0, second = 0, ms = 0, offsetMinutes } = units
  const hours = halfDay === undefined || hour > 12 ? hour : (hour % 12) + 12 * halfDay
  const time = ((hours * 60 + minute) * 60 + second) * 1_000 + ms
  const day = dayFromUnits(units, now, weeks)
  if (day === null || time > dayMs) return null
  return offsetMinutes === undefined ? day + time : wallClockAt(day + time - offsetMinutes * 60_000)
}

function wallClockAt(epoch: number): number | null {
  const ms = epoch - new Date(epoch).getTimezoneOffset() * 60_000
  return Number.isNaN(ms) ? null : ms
}

const usualDays: readonly (readonly [RegExp, string])[] = [
  [/^\d{4}-?W\d\d(?:-?\d)?/, 'GGGG-[W]WW-E'],
  [/^\d{4}-?\d{3}(?!\d)/, 'YYYY-DDDD'],
  [/^\D*\d{4}(?:\d{4}|\D+\d\d?\D+\d\d?)|^\d{4}(?:-\d\d)?$/, 'YYYY-MM-DD'],
]
const usualTime =
  /^(?:T|,?\s+)(\d\d?)(?::?(\d\d)(?::?(\d\d)(?:[.,](\d+))?)?)?\s*([ap]m)?\s*(Z|[+-]\d\d(?::?\d\d)?)?$/i

/** Without a format: ISO 8601, also with `am` or `pm`, or a year, a month and a day among words. */
export function parseUsualDate(text: string): number | null {
  for (const [pattern, format] of usualDays) {
    const [written] = pattern.exec(text) ?? []
    if (written === undefined) continue
    const day = parseMoment(written, format, 0)
    const rest = text.slice(written.length).trimEnd()
    const time = usualTime.exec(rest)
    if (day === null || time === null) return /\d:\d/.test(rest) ? null : day
    const [, hour, minute = 0, second = 0, fraction = 0, halfDay = '', zone = ''] = time
    return parseMoment(
      `${hour}:${minute}:${second}.${fraction} ${halfDay} ${zone}`,
      'H:m:s.S a Z',
      day,
    )
  }
  return null
}
