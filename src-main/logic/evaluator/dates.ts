/** Dates in local time, and durations. */
import { formatMoment } from '../../../src-shared/time/format-moment.ts'
import { unreadable } from '../../../src-shared/views/faults.ts'
import type { DateValue, Duration } from './values.ts'

export const dayMs = 86_400_000
/** The mean, for a duration that starts on no particular day. */
const monthMs = (146_097 / 4_800) * dayMs
const firstMs = Date.parse('0001-01-01T00:00Z')
const lastMs = Date.parse('9999-12-31T23:59:59.999Z')

export function dateAt(ms: number, hasTime: boolean): DateValue {
  if (!(ms >= firstMs && ms <= lastMs)) throw unreadable(String(ms), 'date')
  return { kind: 'date', ms: Math.round(ms), hasTime }
}

/** In the time zone of this process. */
export function fromEpoch(ms: number): DateValue {
  return dateAt(ms - new Date(ms).getTimezoneOffset() * 60_000, true)
}

export function toEpoch({ ms }: DateValue): number {
  return new Date(new Date(ms).toISOString().slice(0, -1)).getTime()
}

export function dayOf({ ms }: DateValue): DateValue {
  return dateAt(Math.floor(ms / dayMs) * dayMs, false)
}

const iso =
  /^(\d{4}-\d\d-\d\d)(?:[T ]((?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d{1,9})?)?) ?(Z|[+-]\d\d:?\d\d)?)?$/

/** Null unless the text is a date in ISO form. */
export function readDate(text: string): DateValue | null {
  const found = text[4] === '-' ? iso.exec(text) : null
  if (found === null) return null
  const [, day = '', time, zone] = found
  const ms = Date.parse(`${day}T${time ?? '00:00'}Z`)
  // `Date` reads February 30 as a day in March.
  if (!(ms >= firstMs) || new Date(ms).getUTCDate() !== Number(day.slice(8))) return null
  if (zone === undefined) return { kind: 'date', ms, hasTime: time !== undefined }
  const epoch = Date.parse(`${day}T${time}${zone}`)
  return epoch > firstMs + dayMs && epoch < lastMs - dayMs ? fromEpoch(epoch) : null
}

const dayOrMonth = String.raw`(?:[0-2]?\d|3[01])`
const monthName = String.raw`\p{L}{3,10}\.?`
const dateForms = [
  String.raw`\d{4}[-./]${dayOrMonth}[-./]${dayOrMonth}`,
  String.raw`${dayOrMonth}[-./] ?${dayOrMonth}[-./] ?\d{4}`,
  String.raw`${dayOrMonth}/${dayOrMonth}/\d\d|[0-3]\d[-.][0-3]\d[-.]\d\d`,
  String.raw`${dayOrMonth}(?:\.|st|nd|rd|th)?[ -](?:de )?${monthName},?[ -](?:de )?\d{4}`,
  String.raw`${monthName} ${dayOrMonth}(?:st|nd|rd|th)?,? \d{4}`,
  String.raw`\d{4}年${dayOrMonth}月${dayOrMonth}日`,
]
const timeOfDay = String.raw`(?:T|,? )\d\d?:\d\d(?::[\d.]{2,12})?(?: ?(?:[ap]m|Z|[+-][\d:]{2,5}))?`
const dateLike = new RegExp(
  String.raw`^(?:\p{L}{2,10}\.?, )?(?:${dateForms.join('|')})(?:${timeOfDay})?$`,
  'iu',
)

/** Whether a person would read the text as a date, in any usual order of day, month and year. */
export function looksLikeDate(text: string): boolean {
  return dateLike.test(text)
}

export function dateText({ ms, hasTime }: DateValue): string {
  return new Date(ms).toISOString().slice(0, hasTime ? 19 : 10)
}

/** Formats a date with the tokens of Moment. */
export function formatDate(date: DateValue, format: string): string {
  return formatMoment({ ms: date.ms, epoch: () => toEpoch(date) }, format)
}

/** Name, letter, months and milliseconds. */
const units = [
  ['year', 'y', 12, 0],
  ['month', 'M', 1, 0],
  ['week', 'w', 0, 7 * dayMs],
  ['day', 'd', 0, dayMs],
  ['hour', 'h', 0, 3_600_000],
  ['minute', 'm', 0, 60_000],
  ['second', 's', 0, 1_000],
  ['millisecond', 'ms', 0, 1],
] as const

/** `1d`, `2 weeks`, `-1h 30m`. Null if the text is no duration. */
export function readDuration(text: string): Duration | null {
  const [, sign, rest = ''] = /^([+-]?)(.*)$/s.exec(text.trim()) ?? []
  const part = / {0,3}(\d{1,12}(?:\.\d{1,12})?) {0,3}([A-Za-z]{1,12})/y
  let months = 0
  let ms = 0
  do {
    const [, count, word = ''] = part.exec(rest) ?? []
    const name = word.toLowerCase().replace(/s$/, '')
    const unit = units.find(([long, short]) => word === short || name === long)
    if (unit === undefined) return null
    months += Number(count) * unit[2]
    ms += Number(count) * unit[3]
  } while (part.lastIndex < rest.length)
  return scaleDuration({ kind: 'duration', months, ms }, sign === '-' ? -1 : 1)
}

export function scaleDuration({ months, ms }: Duration, factor: number): Duration {
  return { kind: 'duration', months: months * factor + 0, ms: ms * factor + 0 }
}

export function totalMs({ months, ms }: Duration): number {
  return months * monthMs + ms
}

/** A day that the month lacks becomes its last. */
function addMonths(ms: number, months: number): number {
  const date = new Date(ms)
  const day = date.getUTCDate()
  date.setUTCMonth(date.getUTCMonth() + months + 1, 0)
  return date.setUTCDate(Math.min(day, date.getUTCDate()))
}

export function addDuration(date: DateValue, { months, ms }: Duration): DateValue {
  const whole = Math.trunc(months)
  const rest = Math.round(((months - whole) * monthMs) / dayMs) * dayMs + ms
  return dateAt(addMonths(date.ms, whole) + rest, date.hasTime || rest % dayMs !== 0)
}

/** Between two dates, months are those of the calendar: an age changes on the birthday. */
function totalMonths(duration: Duration): number {
  const { since, ms } = duration
  if (since === undefined) return totalMs(duration) / monthMs
  let whole = Math.floor(ms / monthMs) - 1
  while (addMonths(since, whole + 1) <= since + ms) whole++
  const from = addMonths(since, whole)
  const to = addMonths(since, whole + 1)
  return whole + (since + ms - from) / (to - from)
}

/** The difference of two dates as whole months of the calendar and a rest. Any other duration stays as it is. */
export function byCalendar(duration: Duration): Duration {
  const { since, ms } = duration
  if (since === undefined) return duration
  if (ms < 0) return scaleDuration(byCalendar({ ...duration, since: since + ms, ms: -ms }), -1)
  const months = Math.floor(totalMonths(duration))
  return { kind: 'duration', months, ms: since + ms - addMonths(since, months) }
}

/** `days`, `years` and so on, as a fractional total. Null: there is no such unit. */
export function durationIn(duration: Duration, plural: string): number | null {
  const unit = units.find(([name]) => `${name}s` === plural)
  if (unit === undefined) return null
  return unit[2] > 0 ? totalMonths(duration) / unit[2] : totalMs(duration) / unit[3]
}

/** In the largest unit that it fills. */
export function roughly(duration: Duration): { count: number; unit: (typeof units)[number][0] } {
  const counts = units.map(([unit]) => ({ unit, count: durationIn(duration, `${unit}s`) ?? 0 }))
  const found = counts.find(({ unit, count }) => unit !== 'week' && Math.abs(count) >= 1)
  return { unit: found?.unit ?? 'second', count: Math.round(found?.count ?? 0) }
}
