/** Calendar dates and wall-clock times without a time zone, and their formats in templates. */

export interface LocalTime {
  /** YYYY-MM-DD. */
  readonly date: string
  /** HH:mm or HH:mm:ss. */
  readonly time: string
}

export function isDate(text: string): boolean {
  if (!/^\d{4}-\d{2}-\d{2}$/.test(text)) return false
  const parsed = new Date(`${text}T00:00:00Z`)
  return !Number.isNaN(parsed.getTime()) && parsed.toISOString().startsWith(text)
}

export function isTimeOfDay(text: string): boolean {
  return /^(?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d)?$/.test(text)
}

/** In the time zone of this process. */
export function localTimeOf(moment: Date): LocalTime {
  const shifted = new Date(moment.getTime() - moment.getTimezoneOffset() * 60_000).toISOString()
  return { date: shifted.slice(0, 10), time: shifted.slice(11, 19) }
}

const dayMs = 86_400_000

export function addDays(date: string, days: number): string {
  return new Date(Date.parse(`${date}T00:00:00Z`) + days * dayMs).toISOString().slice(0, 10)
}

const tokens = /\[([^\]]*)\]|YYYY|GGGG|YY|M{1,4}|Do|DD?|d{3,4}|[HhmsW]{1,2}|[AaQ]/g

/** Formats with the tokens of Moment.js, which Obsidian's templates use. Text in square brackets is kept. Names are English. */
export function formatLocalTime({ date, time }: LocalTime, format: string): string {
  const at = new Date(`${date}T${time}Z`)
  const name = (options: Intl.DateTimeFormatOptions): string =>
    at.toLocaleDateString('en', { ...options, timeZone: 'UTC' })
  // A week belongs to the year of its Thursday (ISO 8601).
  const thursday = addDays(date, 4 - (at.getUTCDay() || 7))
  const sinceNewYear = Date.parse(thursday) - Date.parse(`${thursday.slice(0, 4)}-01-01`)
  const numbers: Readonly<Record<string, number>> = {
    M: at.getUTCMonth() + 1,
    D: at.getUTCDate(),
    H: at.getUTCHours(),
    h: at.getUTCHours() % 12 || 12,
    m: at.getUTCMinutes(),
    s: at.getUTCSeconds(),
    W: Math.floor(sinceNewYear / dayMs / 7) + 1,
    Q: Math.floor(at.getUTCMonth() / 3) + 1,
  }
  const formatters: Readonly<Record<string, () => string>> = {
    YYYY: () => date.slice(0, 4),
    YY: () => date.slice(2, 4),
    GGGG: () => thursday.slice(0, 4),
    MMMM: () => name({ month: 'long' }),
    MMM: () => name({ month: 'short' }),
    Do: () => ordinal(at.getUTCDate()),
    dddd: () => name({ weekday: 'long' }),
    ddd: () => name({ weekday: 'short' }),
    A: () => (at.getUTCHours() < 12 ? 'AM' : 'PM'),
    a: () => (at.getUTCHours() < 12 ? 'am' : 'pm'),
  }
  return format.replace(tokens, (token, literal?: string) => {
    const number = String(numbers[token.charAt(0)]).padStart(token.length, '0')
    return literal ?? formatters[token]?.() ?? number
  })
}

function ordinal(day: number): string {
  const isTeen = day >= 11 && day <= 13
  return `${day}${(isTeen ? undefined : ['th', 'st', 'nd', 'rd'][day % 10]) ?? 'th'}`
}
