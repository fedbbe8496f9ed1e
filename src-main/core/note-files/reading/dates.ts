/** Parses dates in the formats that people and programs write. */

export type ReadDate =
  /** ISO 8601 UTC. */
  { readonly kind: 'time'; readonly time: string } | { readonly kind: 'ambiguous' | 'unreadable' }

const unreadable: ReadDate = { kind: 'unreadable' }

/** ISO 8601 UTC of milliseconds since 1970. Undefined for zero, which exports write for "unknown", and for nonsense. */
export function timeFromMs(ms: unknown): string | undefined {
  const value = typeof ms === 'string' ? Number(ms) : ms
  if (typeof value !== 'number' || !(value > 0 && value < Date.UTC(10_000, 0))) return undefined
  return new Date(value).toISOString()
}

/** For a time that a program wrote. */
export function timeFrom(written: unknown): string | undefined {
  const read = typeof written === 'string' ? readDate(written) : unreadable
  return read.kind === 'time' && Date.parse(read.time) !== 0 ? read.time : undefined
}

const zone = String.raw`z|utc?|gmt|[ecmp][sd]t|ces?t|(?:utc|gmt)? ?[+-]\d{1,2}(?::?\d{2})?`
const clock = new RegExp(
  String.raw`(?:t|^|[ ,_]+(?:at |um |à |- )?)(\d{1,2})(?::(\d{2})(?::(\d{2})([.,]\d+)?)? ?(?:([ap])\.?m\.?|uhr)?| ?([ap])\.?m\.?) ?(${zone})?(?: utc| \(.*\)|\[.*\])?( \d{4})?$`,
)
const zoneHours: Readonly<Record<string, number>> = {
  est: -5,
  edt: -4,
  cst: -6,
  cdt: -5,
  mst: -7,
  mdt: -6,
  pst: -8,
  pdt: -7,
  cet: 1,
  cest: 2,
}
const writtenLengthMax = 100

/** A time without a zone is local time, as its author most likely meant it. */
export function readDate(written: string): ReadDate {
  if (written.length > writtenLengthMax) return unreadable
  const standard = written.replace(
    /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/,
    '$1-$2-$3T$4:$5:$6.000Z',
  )
  if (/^[12].{22}Z$/.test(standard) && new Date(standard).toJSON() === standard)
    return { kind: 'time', time: standard }
  const text = written
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\s+#.*$/, '')
    .replace(/^[\s[]+|\]\]\s*$|\s+$/g, '')
    .replace(/\s+/g, ' ')
    .replace(/^(\d{4})(\d\d)(\d\d)[t _-]?(\d\d)(\d\d)(\d\d)?(?=$|[z.+-])/, (...part: string[]) =>
      Number(part[1]) < 1900
        ? (part[0] ?? '')
        : `${part[1]}-${part[2]}-${part[3]} ${part[4]}:${part[5]}:${part[6] ?? '00'}`,
    )
    .replace(/^(\d{4}-\d\d-\d\d) ?(z|utc|[+-]\d\d:\d\d)$/, '$1 00:00$2')
  if (/^(\d{9,10}(\.\d+)?|\d{12,13})$/.test(text)) {
    const time = timeFromMs(Number(text) * (Number(text) < 1e11 ? 1000 : 1))
    return time === undefined ? unreadable : { kind: 'time', time }
  }
  const found = clock.exec(text)
  const [, hours = '0', minutes = '0', seconds = '0', part = '.0', half, halfAlone, offset, year] =
    found ?? []
  const day = readDay(text.slice(0, found?.index) + (year ?? ''))
  if (!Array.isArray(day)) return day
  const noon = half ?? halfAlone
  const hour = noon === undefined ? Number(hours) : (Number(hours) % 12) + (noon === 'p' ? 12 : 0)
  if (Number(hours) > (noon ? 12 : 23) || Number(minutes) > 59 || Number(seconds) > 59)
    return unreadable
  const ms = Number(part.slice(1, 4).padEnd(3, '0'))
  const parts = [day[0], day[1] - 1, day[2], hour, Number(minutes), Number(seconds), ms] as const
  const time =
    offset === undefined ? new Date(...parts).getTime() : Date.UTC(...parts) - offsetMs(offset)
  return { kind: 'time', time: new Date(time).toISOString() }
}

function offsetMs(offset: string): number {
  const [, sign, hours, minutes = '0'] = /([+-])(\d{1,2}?):?(\d{2})?$/.exec(offset) ?? []
  if (sign === undefined) return (zoneHours[offset] ?? 0) * 3_600_000
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000
}

type Day = [year: number, month: number, day: number]

function readDay(written: string): Day | ReadDate {
  const text = written
    .replace(/[年月년월] ?/g, '-')
    .replace(/[日일]/, '')
    .trim()
  const numbers = (pattern: RegExp) => pattern.exec(text)?.slice(1).map(Number)
  const yearFirst =
    numbers(/^(\d{4})[-/._ ] ?(\d{1,2})[-/._ ] ?(\d{1,2})\.?$/) ?? numbers(/^(\d{4})(\d\d)(\d\d)$/)
  if (yearFirst) return checkDay(yearFirst)
  // Wherever dates are written with dots, the day comes first.
  const dotted = numbers(/^(\d{1,2})\. ?(\d{1,2})\. ?(\d{4})\.?$/)
  if (dotted && (dotted[1] ?? 0) <= 12) return checkDay(dotted.reverse())
  const [one = 0, other = 0, year] =
    dotted ?? numbers(/^(\d{1,2})[-/ ](\d{1,2})[-/ ](\d{4})$/) ?? []
  if (year !== undefined) {
    if (one <= 12 && other <= 12 && one !== other && one * other > 0) return { kind: 'ambiguous' }
    return checkDay([year, Math.min(one, other), Math.max(one, other)])
  }
  if (/^\d{1,2}[-/.]\d{1,2}[-/.]\d{2}$/.test(text)) return { kind: 'ambiguous' }
  // `mar.` is Tuesday in French, so the last word that is a month counts.
  const month = (text.match(/\p{L}{3,}/gu) ?? []).map(monthOf).findLast((each) => each > 0)
  const digits = text.match(/\d+/g) ?? []
  const years = digits.filter((each) => each.length === 4)
  const days = digits.filter((each) => each.length < 3)
  if (month === undefined || digits.length !== 2) return unreadable
  return years.length === 1
    ? checkDay([Number(years[0]), month, Number(days[0])])
    : { kind: 'ambiguous' }
}

function checkDay([year = 0, month = 0, day = 0]: readonly number[]): Day | ReadDate {
  const date = new Date(Date.UTC(year, month - 1, day))
  const isDay =
    year >= 1000 && year < 9999 && date.getUTCMonth() === month - 1 && date.getUTCDate() === day
  return isDay ? [year, month, day] : unreadable
}

let months: Map<string, number> | undefined

/** 1 to 12, or 0. */
function monthOf(word: string): number {
  if (months === undefined) {
    months = new Map([
      ['sept', 9],
      ['mrz', 3],
    ])
    for (const language of ['ru', 'pl', 'sv', 'nl', 'it', 'pt', 'es', 'fr', 'de', 'en']) {
      for (const month of ['long', 'short'] as const) {
        const format = new Intl.DateTimeFormat(language, { month, day: 'numeric' })
        for (let at = 0; at < 12; at++) {
          const name = format
            .formatToParts(new Date(2020, at, 15))
            .find(({ type }) => type === 'month')
          months.set(name?.value.toLowerCase().replace('.', '') ?? '', at + 1)
        }
      }
    }
  }
  return months.get(word) ?? 0
}
