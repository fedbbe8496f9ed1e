/** Calendar dates and wall-clock times without a time zone. */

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

/** YYYY-MM-DDTHH:mm, in the time zone of this process. Such texts sort by time. */
export function localMinuteOf(moment: Date): string {
  const { date, time } = localTimeOf(moment)
  return `${date}T${time.slice(0, 5)}`
}

export function isLocalMinute(text: string): boolean {
  const isShaped = text.length === 16 && text[10] === 'T'
  return isShaped && isDate(text.slice(0, 10)) && isTimeOfDay(text.slice(11))
}

/** What the clock shows after this many minutes. If it goes back meanwhile, the result is later, so that it is not shown before then. */
export function minutesAfter(moment: Date, minutes: number): string {
  const ms = minutes * 60_000
  const shown = localMinuteOf(new Date(moment.getTime() + ms))
  const counted = new Date(Date.parse(`${localMinuteOf(moment)}Z`) + ms).toISOString().slice(0, 16)
  return shown > counted ? shown : counted
}

export const dayMs = 86_400_000

export function addDays(date: string, days: number): string {
  return new Date(Date.parse(`${date}T00:00:00Z`) + days * dayMs).toISOString().slice(0, 10)
}

export function daysBetween(from: string, to: string): number {
  return (Date.parse(`${to}T00:00:00Z`) - Date.parse(`${from}T00:00:00Z`)) / dayMs
}

/** A day that the other month lacks becomes its last. */
export function addMonths(date: string, months: number): string {
  const moved = new Date(`${date}T00:00:00Z`)
  const day = moved.getUTCDate()
  moved.setUTCMonth(moved.getUTCMonth() + months + 1, 0)
  moved.setUTCDate(Math.min(day, moved.getUTCDate()))
  return moved.toISOString().slice(0, 10)
}

/** 0 is Sunday. */
export function weekdayOf(date: string): number {
  return new Date(`${date}T00:00:00Z`).getUTCDay()
}
