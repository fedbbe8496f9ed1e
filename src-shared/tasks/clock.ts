/** A time of day as people write it. It is a time on the wall clock, so one with a zone is none. */

export interface WrittenTime {
  /** HH:mm. */
  readonly time: string
  /** HH:mm, for a range such as `09:30-10:30`. */
  readonly endTime: string | null
  readonly to: number
}

/** Also no-break spaces, which systems put before "PM". */
export const space = String.raw`[\t\p{Zs}]`

const reading = String.raw`(2[0-3]|[01]?\d)(?::([0-5]\d)(?::[0-5]\d)?)?(?![:.]?\d)(?:${space}?([ap])(?:m(?![a-zà-ÿ\d])|\.${space}?m\b\.?))?`
const start = new RegExp(reading, 'iuy')
const end = new RegExp(`(?:${space}?[-–—]${space}?|${space}to${space})${reading}`, 'iuy')
const zoneName =
  'UTC|GMT|utc|gmt|[ECMP][SD]T|[CEW]ES?T|MES?Z|A[ECW][SD]T|(?:NZ|AK)[SD]T|[BHIJK]ST|MSK|HKT|SGT'
const zone = new RegExp(
  String.raw`[Zz]\b|\+\d|${space}\+\d\d:?[03]0\b|${space}?\(?(?:${zoneName})\b`,
  'uy',
)

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

interface Reading {
  readonly hour: number
  readonly minute: string | undefined
  readonly half: string | undefined
  readonly to: number
}

function readingAt(pattern: RegExp, text: string, at: number): Reading | null {
  const found = matchAt(pattern, text, at)
  if (found === null) return null
  const [whole, hour, minute, half] = found
  return { hour: Number(hour), minute, half: half?.toLowerCase(), to: at + whole.length }
}

/** Null: it is a bare number. */
function timeOf({ hour, minute, half }: Reading): string | null {
  const isOfTwelve = half !== undefined && hour <= 12
  if (minute === undefined && (!isOfTwelve || hour === 0)) return null
  const hours = isOfTwelve ? (hour % 12) + (half === 'p' ? 12 : 0) : hour
  return `${String(hours).padStart(2, '0')}:${minute ?? '00'}`
}

/** `2:00-3:00 pm` starts in the afternoon, and `11:00-1:00 pm` in the morning. */
function halfBefore(first: Reading, last: Reading): string | undefined {
  if (last.half === undefined || last.hour > 12 || first.hour === 0) return undefined
  const minutesOf = ({ hour, minute }: Reading): number => (hour % 12) * 60 + Number(minute ?? 0)
  if (minutesOf(first) < minutesOf(last)) return last.half
  return last.half === 'p' ? 'a' : 'p'
}

export function timeAt(text: string, at: number): WrittenTime | null {
  const first = readingAt(start, text, at)
  if (first === null) return null
  // Only after a `T` is `-05:00` a zone, and not the end of a range.
  if (/t/i.test(text.charAt(at - 1)) && matchAt(/-\d/y, text, first.to)) return null
  const last = readingAt(end, text, first.to)
  const endTime = last && timeOf(last)
  const whole =
    last === null || endTime === null
      ? first
      : { ...first, half: first.half ?? halfBefore(first, last), to: last.to }
  const time = timeOf(whole)
  return time === null || matchAt(zone, text, whole.to) ? null : { time, endTime, to: whole.to }
}
