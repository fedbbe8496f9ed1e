/** Formats a date with the tokens of Moment. Names are English. */
import { monthNames, partsOfFormat, shorthands, weekdayNames } from './moment-tokens.ts'
import { dayOfYear, isoWeeks, placeInWeek, sundayWeeks, type WeekRule, weekOf } from './weeks.ts'

export interface ZonedTime {
  /** The wall-clock time, as if it were UTC. */
  readonly ms: number
  /** The instant that it means. */
  epoch(): number
}

export function inLocalZone(ms: number): ZonedTime {
  // Without its `Z`, the time is read in the zone of this process.
  return { ms, epoch: () => Date.parse(new Date(ms).toISOString().slice(0, -1)) }
}

/** `weeks` counts for `gggg`, `ww` and `e`. */
export function formatMoment(
  date: ZonedTime,
  format: string,
  weeks: WeekRule = sundayWeeks,
): string {
  const known = new Map<string, string>()
  const texts = partsOfFormat(format).map(({ text, isToken }) => {
    if (!isToken) return text
    if (!known.has(text)) known.set(text, formatToken(date, text, weeks))
    return known.get(text)
  })
  return texts.join('')
}

export function formatToken(date: ZonedTime, token: string, weeks: WeekRule): string {
  if (token.endsWith('o')) return ordinal(Number(formatToken(date, token.slice(0, -1), weeks)))
  const { ms } = date
  const { length } = token
  const at = new Date(ms)
  const pad = (number: number, digits = length) => String(number).padStart(digits, '0')
  const year = (number: number) => pad(length === 2 ? number % 100 : number)
  const name = (whole = '') => (length === 4 ? whole : whole.slice(0, length))
  switch (token.charAt(0)) {
    case 'Y':
      return (length === 6 ? '+' : '') + year(at.getUTCFullYear())
    case 'y':
      return String(at.getUTCFullYear())
    case 'N':
      return length === 4 ? 'Anno Domini' : 'AD'
    case 'Q':
      return String(Math.floor(at.getUTCMonth() / 3) + 1)
    case 'M':
      return length > 2 ? name(monthNames[at.getUTCMonth()]) : pad(at.getUTCMonth() + 1)
    case 'D':
      return length > 2 ? pad(dayOfYear(ms), length === 3 ? 1 : 3) : pad(at.getUTCDate())
    case 'd':
      return length > 1 ? name(weekdayNames[at.getUTCDay()]) : String(at.getUTCDay())
    case 'e':
      return String(placeInWeek(at.getUTCDay(), weeks))
    case 'E':
      return String(at.getUTCDay() || 7)
    case 'w':
      return pad(weekOf(ms, weeks).week)
    case 'W':
      return pad(weekOf(ms, isoWeeks).week)
    case 'g':
      return year(weekOf(ms, weeks).year)
    case 'G':
      return year(weekOf(ms, isoWeeks).year)
    case 'H':
      return pad(at.getUTCHours())
    case 'h':
      return pad(at.getUTCHours() % 12 || 12)
    case 'k':
      return pad(at.getUTCHours() || 24)
    case 'A':
      return at.getUTCHours() < 12 ? 'AM' : 'PM'
    case 'a':
      return at.getUTCHours() < 12 ? 'am' : 'pm'
    case 'm':
      return pad(at.getUTCMinutes())
    case 's':
      return pad(at.getUTCSeconds())
    case 'S':
      return pad(at.getUTCMilliseconds(), 3).padEnd(length, '0').slice(0, length)
    case 'X':
      return String(Math.floor(date.epoch() / 1_000))
    case 'x':
      return String(date.epoch())
    case 'Z': {
      const offset = ms - date.epoch()
      const time = new Date(Math.abs(offset)).toISOString().slice(11, 16)
      return (offset < 0 ? '-' : '+') + (token === 'Z' ? time : time.replace(':', ''))
    }
    // Moment knows no name for the local zone.
    case 'z':
      return ''
    default:
      return formatMoment(date, shorthands[token] ?? '', weeks)
  }
}

function ordinal(number: number): string {
  const isTeen = number % 100 > 10 && number % 100 < 14
  return number + ((isTeen ? undefined : ['th', 'st', 'nd', 'rd'][number % 10]) ?? 'th')
}
