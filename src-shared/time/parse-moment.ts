/** Reads a date that was written with the tokens of Moment, such as the title of a daily or weekly note. */
import { formatMoment } from './format-moment.ts'
import { dayMs, isDate } from './local-time.ts'

const tokens = /\[([^[\]]*)\]|YYYY|yyyy|GGGG|gggg|YY|M{1,4}|Do|DD?|d{3,4}|[HmsWw]{1,2}|./gs

const monthNames = (token: string): readonly string[] =>
  Array.from({ length: 12 }, (_, month) => {
    const ms = Date.UTC(2000, month)
    return formatMoment({ ms, epoch: () => ms }, token).toLowerCase()
  })

/** What a token reads, at the start of a text. Null for a literal. */
function patternOf(token: string): RegExp | null {
  if (/^(?:MMM|ddd)/.test(token)) return /^[a-z]+/i
  if (token === 'Do') return /^\d{1,2}[a-z]{2}/i
  if (token.length === 4) return /^\d{4}/
  return /^(?:YY|[MDHmsWw]{1,2})$/.test(token) ? /^\d{1,2}/ : null
}

/**
 * The wall-clock time in ms, as if it were UTC. Null if the text names no date. As in Moment, other words may stand around the
 * parts, and `year` stands in for a missing one.
 */
export function parseMoment(text: string, format: string, year: number): number | null {
  const parts = new Map<string, number>()
  let rest = text
  for (const [token, literal] of format.matchAll(tokens)) {
    const pattern = literal === undefined ? patternOf(token) : null
    if (pattern === null) {
      const written = literal ?? token
      if (rest.startsWith(written)) rest = rest.slice(written.length)
      continue
    }
    if (!/^(?:MMM|ddd)/.test(token)) rest = rest.replace(/^\D*/, '')
    const [found] = pattern.exec(rest) ?? []
    if (found === undefined) return null
    rest = rest.slice(found.length)
    const number = token.startsWith('MMM')
      ? monthNames(token).indexOf(found.toLowerCase()) + 1
      : Number.parseInt(found, 10)
    parts.set(
      /^[YyGg]/.test(token) ? 'Y' : token.charAt(0),
      token === 'YY' ? 2000 + number : number,
    )
  }
  const day = parts.size === 0 ? null : dayOf(parts, parts.get('Y') ?? year)
  const seconds = (parts.get('H') ?? 0) * 3_600 + (parts.get('m') ?? 0) * 60 + (parts.get('s') ?? 0)
  return day === null ? null : day + seconds * 1_000
}

function dayOf(parts: ReadonlyMap<string, number>, year: number): number | null {
  const week = parts.get('W') ?? parts.get('w')
  if (week !== undefined && !parts.has('D')) {
    // The first ISO week has January 4 and starts on Monday; the other kind has January 1 and starts on Sunday.
    const isIso = parts.has('W')
    const known = new Date(Date.UTC(year, 0, isIso ? 4 : 1))
    const sinceStart = (known.getUTCDay() + (isIso ? 6 : 0)) % 7
    return week < 1 || week > 53 ? null : known.getTime() + ((week - 1) * 7 - sinceStart) * dayMs
  }
  const padded = (part: string): string => String(parts.get(part) ?? 1).padStart(2, '0')
  const date = `${String(year).padStart(4, '0')}-${padded('M')}-${padded('D')}`
  return isDate(date) ? Date.parse(date) : null
}
