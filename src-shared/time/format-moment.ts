/** Formats a date with all tokens of Moment, also the single letters. Names are English. */
import { formatLocalTime } from './format-time.ts'
import { dayMs } from './local-time.ts'

interface ZonedTime {
  /** The wall-clock time, as if it were UTC. */
  readonly ms: number
  /** The instant that it means. */
  epoch(): number
}

/** What the tokens of a whole date stand for. */
const shorthands: Readonly<Record<string, string>> = {
  LTS: 'h:mm:ss A',
  LT: 'h:mm A',
  L: 'MM/DD/YYYY',
  LL: 'MMMM D, YYYY',
  LLL: 'MMMM D, YYYY h:mm A',
  LLLL: 'dddd, MMMM D, YYYY h:mm A',
  l: 'M/D/YYYY',
  ll: 'MMM D, YYYY',
  lll: 'MMM D, YYYY h:mm A',
  llll: 'ddd, MMM D, YYYY h:mm A',
}

const tokens =
  /\[([^[\]]*)\]|LTS?|L{1,4}|l{1,4}|YYYY|yyyy|GGGG|gggg|YY?|Mo|M{1,4}|Do|D{1,4}|d{1,4}|[Ww]o|HH?|hh?|kk?|mm?|ss?|WW?|ww?|S{1,3}|ZZ?|[AaQEeXx]/g

export function formatMoment(date: ZonedTime, format: string): string {
  const known = new Map<string, string>()
  return format.replace(tokens, (token, literal?: string) => {
    const text = literal ?? known.get(token) ?? formatToken(date, token)
    known.set(token, text)
    return text
  })
}

function formatToken(date: ZonedTime, token: string): string {
  const shorthand = shorthands[token]
  if (shorthand !== undefined) return formatMoment(date, shorthand)
  const at = new Date(date.ms)
  const padded = (number: number, length = token.length) => String(number).padStart(length, '0')
  // Weeks start on Sunday, and the first is that of January 1. So a week belongs to the year of its Saturday.
  const saturday = new Date(date.ms + (6 - at.getUTCDay()) * dayMs)
  switch (token) {
    case 'Y':
    case 'yyyy':
      return String(at.getUTCFullYear())
    case 'Mo':
    case 'Wo':
    case 'wo':
      return ordinal(Number(formatToken(date, token.slice(0, 1))))
    case 'DDD':
    case 'DDDD':
      return padded(dayOfYear(at), token === 'DDD' ? 1 : 3)
    case 'd':
    case 'e':
      return String(at.getUTCDay())
    case 'dd':
      return formatToken(date, 'ddd').slice(0, 2)
    case 'E':
      return String(at.getUTCDay() || 7)
    case 'w':
    case 'ww':
      return padded(Math.ceil(dayOfYear(saturday) / 7))
    case 'gggg':
      return padded(saturday.getUTCFullYear())
    case 'k':
    case 'kk':
      return padded(at.getUTCHours() || 24)
    case 'S':
    case 'SS':
    case 'SSS':
      return padded(at.getUTCMilliseconds(), 3).slice(0, token.length)
    case 'X':
      return String(Math.floor(date.epoch() / 1_000))
    case 'x':
      return String(date.epoch())
    case 'Z':
    case 'ZZ': {
      const offset = date.ms - date.epoch()
      const time = new Date(Math.abs(offset)).toISOString().slice(11, 16)
      return (offset < 0 ? '-' : '+') + (token === 'Z' ? time : time.replace(':', ''))
    }
    default: {
      const text = at.toISOString()
      return formatLocalTime({ date: text.slice(0, 10), time: text.slice(11, 19) }, token)
    }
  }
}

function dayOfYear(at: Date): number {
  return (at.getTime() - new Date(at).setUTCMonth(0, 1)) / dayMs + 1
}

function ordinal(number: number): string {
  const isTeen = number > 10 && number < 14
  return number + ((isTeen ? undefined : ['th', 'st', 'nd', 'rd'][number % 10]) ?? 'th')
}
