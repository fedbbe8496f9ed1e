/** Reads the days that a filter names. */
import { casual } from '../../../../src-shared/time/chrono.ts'
import { parseMoment } from '../../../../src-shared/time/parse-moment.ts'
import {
  addDuration,
  dateAt,
  dateText,
  dayMs,
  dayOf,
  formatDate,
  fromEpoch,
  readDate,
  toEpoch,
} from '../dates.ts'
import type { DateValue } from '../values.ts'

/** Both are included, and are YYYY-MM-DD. */
export interface DayRange {
  readonly first: string
  readonly last: string
}

/** In UTF-16 units. What is longer is no date. */
export const dateLengthMax = 100

const monthsIn: Readonly<Record<string, number>> = { month: 1, quarter: 3, year: 12 }

const numberedPeriods = [
  { pattern: /^\d{4}$/, format: 'YYYY', unit: 'year' },
  { pattern: /^\d{4}-Q\d$/, format: 'YYYY-[Q]Q', unit: 'quarter' },
  { pattern: /^\d{4}-\d\d$/, format: 'YYYY-MM', unit: 'month' },
  { pattern: /^\d{4}-W\d\d$/, format: 'GGGG-[W]WW', unit: 'week' },
]

/** The week, month, quarter or year that is `offset` of them after that of `day`. Weeks start on Monday. */
function periodAround(day: DateValue, unit: string, offset: number): DayRange {
  const date = new Date(day.ms)
  const length = monthsIn[unit]
  const shiftDate = (from: DateValue, months: number, days: number): DateValue =>
    addDuration(from, { kind: 'duration', months, ms: days * dayMs })
  const startOf = (count: number): DateValue =>
    length === undefined
      ? shiftDate(day, 0, 7 * count - ((date.getUTCDay() + 6) % 7))
      : shiftDate(
          shiftDate(day, 0, 1 - date.getUTCDate()),
          length * count - (date.getUTCMonth() % length),
          0,
        )
  return { first: dateText(startOf(offset)), last: dateText(shiftDate(startOf(offset + 1), 0, -1)) }
}

/** The title of a daily note may have the weekday behind its date. */
const isoDays =
  /^(\d{4}-\d\d-\d\d)(?: +(\d{4}-\d\d-\d\d)|[ ,_-]+(?:mon|tue|wed|thu|fri|sat|sun)(?:\w*day)?)?$/i
/** The library would take it for the month's first day. */
const bareMonth = /^(?:in )?(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*(?: \d{4})?$/i

/** Null unless the whole text names a day or a range. `in` may stand before it. */
export function readDayRange(written: string, now: DateValue): DayRange | null {
  if (written.length > dateLengthMax) return null
  const text = written.replace(/^in +/i, '').replace(/^\[\[(.*)\]\]$/, '$1')
  const [, which = '', unit] =
    /^(last|this|next) +(week|month|quarter|year)$/.exec(text.toLowerCase()) ?? []
  if (unit !== undefined)
    return periodAround(dayOf(now), unit, ['last', 'this', 'next'].indexOf(which) - 1)
  const period = numberedPeriods.find(({ pattern }) => pattern.test(text))
  if (period !== undefined) {
    const ms = parseMoment(text, period.format, 0)
    const day = ms === null ? null : dateAt(ms, false)
    return day && formatDate(day, period.format) === text ? periodAround(day, period.unit, 0) : null
  }
  const [, one, other = one] = isoDays.exec(text) ?? []
  if (one === undefined || other === undefined) return dayInWords(written, now)
  if (readDate(one) === null || readDate(other) === null) return null
  return one < other ? { first: one, last: other } : { first: other, last: one }
}

/** The library would take it for the year of "May 5, 12 noon". */
const hourBehindDay =
  /(?<=\d(?:st|nd|rd|th)?(?: +(?:of +)?[a-z]{3,9})?),? +[012]\d +(?:noon|midnight|o'?clock|(?:in the|at) [a-z]+)$/i

function dayInWords(written: string, now: DateValue): DayRange | null {
  const text = written.replace(hourBehindDay, '')
  const [found] = casual.parse(text, new Date(toEpoch(now)))
  if (found?.text !== text || found.end || bareMonth.test(text)) return null
  const day = dateText(dayOf(fromEpoch(found.date().getTime())))
  return { first: day, last: day }
}
