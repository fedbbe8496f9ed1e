/** The time of day in a phrase. */
import { rewrite, word } from './rewrites.ts'

export interface WordedTime {
  /** HH:mm. */
  readonly time: string
  /** It is in the night that follows the named day. */
  readonly isNextDay: boolean
}

interface Split {
  /** The words for the day. */
  readonly rest: string
  /** The likeliest first. Empty: the words name no hour. */
  readonly times: readonly WordedTime[]
}

/** The hours that each part of a day can have. From 24 on, they are the next day's. */
const parts: Readonly<Record<string, readonly [first: number, last: number]>> = {
  morning: [0, 11],
  noon: [10, 15],
  afternoon: [12, 19],
  evening: [16, 24],
  night: [18, 29],
  midnight: [24, 24],
}

/** Without "am" or "pm", an hour from this one on is offered before the one twelve hours later. */
const wakingHourMin = 7

const partWord = word(Object.keys(parts).join('|'))
const clock = String.raw`(?<at>at )?(?:(?:a )?(?<share>half|quarter) (?<side>past|to) )?(?<hour>\d\d?)(?:(?<sign>[:.])(?<minute>[0-5]\d))?(?: (?<suffix>am|pm|oclock))?`
const places = [`^(?<rest>.*?)(?:^| )${clock}$`, `^${clock} (?<rest>.*)$`].map(
  (pattern) => new RegExp(pattern),
)

/** The ways to divide the words into a day and a time. In "may 5 morning", only the day's reader can tell that 5 is no hour. */
export function splitTime(phrase: string): readonly Split[] {
  const [part, ...others] = phrase.match(partWord) ?? []
  if (others.length > 0) return []
  const words = rewrite(phrase, [[partWord, '']])
  const isExact = part === 'noon' || part === 'midnight'
  const whole = { rest: words, times: isExact ? timesOf({ hour: '12' }, part) : [] }
  const splits = places.flatMap((place) => {
    const groups = place.exec(words)?.groups
    const times = groups === undefined ? [] : timesOf(groups, part)
    return times.length === 0 ? [] : { rest: groups?.rest ?? '', times }
  })
  // "every evening" is every day.
  return [whole, ...splits].map((split) =>
    part !== undefined && split.rest === 'every' ? { ...split, rest: 'every day' } : split,
  )
}

type Clock = Readonly<Record<string, string | undefined>>

function timesOf(written: Clock, part: string | undefined): readonly WordedTime[] {
  const { at, share, side, sign, minute, suffix } = written
  const isTime = sign === ':' || (at ?? share ?? suffix ?? part) !== undefined
  if (!isTime || (share !== undefined && minute !== undefined)) return []
  const shift = share === undefined ? Number(minute ?? 0) : share === 'half' ? 30 : 15
  return hoursOf(written, part).map((hour) => {
    const minutes = hour * 60 + (side === 'to' ? -shift : shift)
    return {
      time: new Date(minutes * 60_000).toISOString().slice(11, 16),
      isNextDay: minutes >= 24 * 60,
    }
  })
}

function hoursOf({ hour = '', suffix }: Clock, part: string | undefined): readonly number[] {
  const count = Number(hour)
  const early = count % 12
  const hasHalf = suffix === 'am' || suffix === 'pm'
  if (count > (hasHalf ? 12 : 24)) return []
  const isOfTwelve = count <= 12 && !hour.startsWith('0')
  const bothHours = early >= wakingHourMin ? [early, early + 12] : [early + 12, early]
  const unmarked = isOfTwelve ? bothHours : [count]
  const hours = hasHalf ? [early + (suffix === 'pm' ? 12 : 0)] : unmarked
  const range = parts[part ?? '']
  if (range === undefined) return hours
  const [first, last] = range
  return hours.flatMap((each) => [each, each + 24]).filter((each) => each >= first && each <= last)
}
