/** Dates and durations as Dataview writes, measures and formats them. */
import { parseMoment } from '../../../../src-shared/time/parse-moment.ts'
import {
  addDuration,
  byCalendar,
  dateAt,
  dayMs,
  dayOf,
  durationIn,
  formatDate,
  fromEpoch,
  readDate,
} from '../dates.ts'
import type { DateValue, Duration } from '../values.ts'

/** Also a month alone, or an hour without minutes. Null if the text is no date. */
export function readQueryDate(text: string): DateValue | null {
  if (/^\d{4}-\d\d$/.test(text)) return readDate(`${text}-01`)
  return readDate(text.length === 13 ? `${text}:00` : text)
}

const span = (months: number, ms: number): Duration => ({ kind: 'duration', months, ms })

/** From 1 for Monday. */
const weekdayOf = ({ ms }: DateValue): number => new Date(ms).getUTCDay() || 7

type Relative = (now: DateValue) => DateValue

const inDays = (now: DateValue, days: number) => addDuration(dayOf(now), span(0, days * dayMs))
const startOfWeek: Relative = (now) => inDays(now, 1 - weekdayOf(now))
const startOfMonth: Relative = (now) => inDays(now, 1 - new Date(now.ms).getUTCDate())
const startOfYear: Relative = (now) =>
  addDuration(startOfMonth(now), span(-new Date(now.ms).getUTCMonth(), 0))

const relativeDates = new Map<string, Relative>([
  ['now', (now) => now],
  ['today', dayOf],
  ['yesterday', (now) => inDays(now, -1)],
  ['tomorrow', (now) => inDays(now, 1)],
  ['sow', startOfWeek],
  ['som', startOfMonth],
  ['soy', startOfYear],
  ['eow', (now) => addDuration(startOfWeek(now), span(0, 7 * dayMs - 1))],
  ['eom', (now) => addDuration(startOfMonth(now), span(1, -1))],
  ['eoy', (now) => addDuration(startOfYear(now), span(12, -1))],
])

function relativeDate(text: string): Relative | undefined {
  return relativeDates.get(
    text.replace(/^(?=start|end)(.)\w+-of-(?=week$|month$|year$)(.)\w+/, '$1o$2'),
  )
}

export function isDateLiteral(text: string): boolean {
  return relativeDate(text) !== undefined || /^\d{4}-\d\d(?:-\d\d(?:T\S+)?)?$/.test(text)
}

export function dateFromText(text: string, now: DateValue): DateValue | null {
  return relativeDate(text)?.(now) ?? readQueryDate(text)
}

/** The first `yyyy-mm-dd` in a name, or else the first `yyyymmdd`. */
export function dayInName(name: string): DateValue | null {
  const found = /(\d{4})-(\d\d)-(\d\d)/.exec(name) ?? /(\d{4})(\d\d)(\d\d)/.exec(name)
  return found && readDate(found.slice(1).join('-'))
}

const units = [
  { name: 'year', spelling: /^(?:year|yr)s?$/, months: 12, ms: 365 * dayMs },
  { name: 'month', spelling: /^(?:month|mo)s?$/, months: 1, ms: 30 * dayMs },
  { name: 'week', spelling: /^(?:weeks?|wks?|w)$/, months: 0, ms: 7 * dayMs },
  { name: 'day', spelling: /^(?:days?|d)$/, months: 0, ms: dayMs },
  { name: 'hour', spelling: /^(?:hours?|hrs?|h)$/, months: 0, ms: 3_600_000 },
  { name: 'minute', spelling: /^(?:minutes?|mins?|m)$/, months: 0, ms: 60_000 },
  { name: 'second', spelling: /^(?:seconds?|secs?|s)$/, months: 0, ms: 1_000 },
] as const

/** `2 days`, `1h30m`, `1 hour, 5 min`. Null if the text is no duration. */
export function readDuration(text: string): Duration | null {
  const part = /(-?\d{1,12}(?:\.\d{1,12})?) {0,3}([a-z]{1,7})(?: {0,3},? {0,3}(?=[-\d])|$)/y
  let months = 0
  let ms = 0
  do {
    const [, count, word = ''] = part.exec(text) ?? []
    const unit = units.find(({ spelling }) => spelling.test(word))
    if (unit === undefined) return null
    if (unit.months > 0) months += Number(count) * unit.months
    else ms += Number(count) * unit.ms
  } while (part.lastIndex < text.length)
  return span(months, ms)
}

/** Away from a date, a year has 365 days and a month 30. */
export function lengthOf({ months, ms }: Duration): number {
  return (Math.trunc(months / 12) * 365 + (months % 12) * 30) * dayMs + ms
}

/** The total in a unit such as `minutes`. Null: there is no such unit. */
export function durationField(duration: Duration, field: string): number | null {
  const singular = field.replace(/s$/, '')
  if (singular === 'millisecond') return lengthOf(duration)
  const unit = units.find(({ name }) => name === singular)
  if (unit === undefined) return null
  if (unit.months === 0) return lengthOf(duration) / unit.ms
  if (duration.since !== undefined) return durationIn(duration, `${singular}s`)
  return duration.months / unit.months + duration.ms / unit.ms
}

/** `1 hour, 5 minutes`. Between two dates, years and months are those of the calendar. */
export function durationText(duration: Duration): string {
  const isDifference = duration.since !== undefined
  let { months, ms: rest } = isDifference ? byCalendar(duration) : span(0, lengthOf(duration))
  const take = (unit: (typeof units)[number]): number => {
    if (isDifference && unit.months > 0) {
      const count = Math.trunc(months / unit.months)
      months -= count * unit.months
      return count
    }
    const count = unit.name === 'second' ? rest / unit.ms : Math.trunc(rest / unit.ms)
    rest -= count * unit.ms
    return count
  }
  const parts = units.flatMap((unit) => {
    const count = take(unit)
    return count === 0 ? [] : `${count} ${unit.name}${Math.abs(count) === 1 ? '' : 's'}`
  })
  return parts.join(', ') || '0 seconds'
}

/** The Moment token of each field of a date. In Dataview, `weekyear` is the number of the week. */
const dateFields = new Map(
  Object.entries({
    year: 'Y',
    month: 'M',
    day: 'D',
    hour: 'H',
    minute: 'm',
    second: 's',
    millisecond: 'SSS',
    weekday: 'E',
    weekyear: 'W',
  }),
)

export function dateField(date: DateValue, field: string): number | null {
  if (field === 'week') return Math.floor(new Date(date.ms).getUTCDate() / 7) + 1
  const token = dateFields.get(field)
  return token === undefined ? null : Number(formatDate(date, token))
}

/** The Moment format of each Luxon token that differs. */
const momentFormats = new Map(
  Object.entries({
    y: 'Y',
    yy: 'YY',
    yyyy: 'YYYY',
    kkkk: 'GGGG',
    q: 'Q',
    qq: '[0]Q',
    L: 'M',
    LL: 'MM',
    LLL: 'MMM',
    LLLL: 'MMMM',
    d: 'D',
    dd: 'DD',
    o: 'DDD',
    ooo: 'DDDD',
    c: 'E',
    ccc: 'ddd',
    cccc: 'dddd',
    EEE: 'ddd',
    EEEE: 'dddd',
    a: 'A',
    ZZ: 'Z',
    ZZZ: 'ZZ',
    D: 'l',
    DD: 'll',
    DDD: 'LL',
    DDDD: 'dddd, LL',
    t: 'LT',
    tt: 'LTS',
    T: 'HH:mm',
    TT: 'HH:mm:ss',
    f: 'l, LT',
    ff: 'll, LT',
  }),
)
const sharedToken = /^(?:M{1,4}|WW?|HH?|hh?|mm?|ss?|SSS|[EXx])$/

/** Text in single quotes, and letters that are no token, are literal. */
function replaceTokens(
  format: string,
  ofToken: (moment: string) => string,
  ofLiteral: (text: string) => string,
): string {
  return format.replace(/'([^']*)'?|([A-Za-z])\2*/g, (token, quoted?: string) => {
    if (quoted !== undefined) return ofLiteral(token === "''" ? "'" : quoted)
    const moment = sharedToken.test(token) ? token : momentFormats.get(token)
    return moment === undefined ? ofLiteral(token) : ofToken(moment)
  })
}

export function formatLuxon(date: DateValue, format: string): string {
  return replaceTokens(format, (token) => formatDate(date, token), String)
}

/** The last year that two digits stand for in Luxon. */
const twoDigitYearMax = 2060

/** Null unless the whole text fits the format. A time alone is today's. */
export function parseLuxon(text: string, format: string, now: DateValue): DateValue | null {
  if (/^x$/i.test(format)) {
    const [count] = /-?\d+/.exec(text) ?? []
    return count === undefined ? null : fromEpoch(Number(count) * (format === 'X' ? 1_000 : 1))
  }
  const tokens = replaceTokens(format, String, () => ' ')
  const moment = replaceTokens(format, String, (literal) => `[${literal}]`)
  const ms = parseMoment(text, moment, now.ms)
  if (ms === null) return null
  const isCenturyLate =
    /(?<!Y)YY(?!Y)/.test(tokens) && new Date(ms).getUTCFullYear() > twoDigitYearMax
  const date = addDuration(dateAt(ms, /[HhT]/.test(tokens)), span(isCenturyLate ? -1_200 : 0, 0))
  // Moment skips what does not fit and Luxon refuses it, so the date must give the text back.
  const plain = (written: string): string =>
    written
      .toLowerCase()
      .replace(/(?<!\d)0(?=\d)/g, '')
      .replace(/\s/g, ' ')
  return plain(formatLuxon(date, format)) === plain(text) ? date : null
}
