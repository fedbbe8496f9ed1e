/** A cell shows numbers and times in a canonical form, and times in this device's zone. A note keeps its original spelling. */
import { plainValue } from '../markdown/yaml/values.ts'
import type { Scalar } from './property-model.ts'

const time =
  /^(\d{4}-\d\d-\d\d)([T ])(\d\d:\d\d)(?:(:\d\d)(\.\d{1,9})?)?( ?(?:Z|([+-])(\d\d):?(\d\d)))?$/

/** `2.5` for `2.50`, `true` for `True`, `2025-06-10T09:30` for `2025-06-10 09:30:00`. */
export function cellSpelling({ text, style }: Scalar): string {
  const value = style === 'plain' ? plainValue(text) : text
  if (typeof value !== 'string') {
    const isLongId = /^[-+]?\d+$/.test(text) && !Number.isSafeInteger(value)
    return value === null || isLongId ? text : String(value)
  }
  const [, day, , minute, second = ':00', , zone] = time.exec(text) ?? []
  if (day === undefined) return text
  const written = `${day}T${minute}${second}`
  const local = zone === undefined ? written : localTimeOf(new Date(written + zone.trim()))
  return local?.replace(/:00$/, '') ?? text
}

function localTimeOf(date: Date): string | null {
  return clockAt(date.getTime(), -date.getTimezoneOffset())
}

/** Without a zone. Null if there is no such time. */
function clockAt(epochMs: number, offsetMinutes: number): string | null {
  const date = new Date(epochMs + offsetMinutes * 60_000)
  const text = Number.isNaN(date.getTime()) ? '' : date.toISOString()
  return /^\d{4}-/.test(text) ? text.slice(0, 19) : null
}

/** The local time in the form and the zone of `old`. It stays as it is unless both are times. */
export function timeLike(old: string, local: string): string {
  const [, oldDay, separator, , oldSecond, fraction = '', zone = '', sign, hours = 0, minutes = 0] =
    time.exec(old) ?? []
  const [, day, , minute, second = ':00', , ownZone] = time.exec(local) ?? []
  if (oldDay === undefined || day === undefined || ownZone !== undefined) return local
  const written = `${day}T${minute}${second}`
  const offset = (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes))
  const clock = zone === '' ? written : clockAt(new Date(written).getTime(), offset)
  if (clock === null) return local
  const seconds = oldSecond === undefined && second === ':00' ? '' : second
  const rest = seconds + (second === oldSecond ? fraction : '') + zone
  return clock.slice(0, 10) + separator + clock.slice(11, 16) + rest
}
