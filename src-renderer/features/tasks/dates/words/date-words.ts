/** Reads words such as "tomorrow 3pm" as a date. A wrong date is worse than none, so every word must be understood. */

import { userRegion } from '../../../../../src-shared/i18n/region.ts'
import { currentLocale } from '../../../../../src-shared/i18n/translate.ts'
import { addDays, localMinuteOf } from '../../../../../src-shared/time/local-time.ts'
import { chinese } from './chinese.ts'
import { type Context, daysOf, momentOf, type WordedDay } from './day-words.ts'
import { english } from './english.ts'
import { german } from './german.ts'
import { type Rewrites, rewrite } from './rewrites.ts'
import { splitTime, type WordedTime } from './time-words.ts'

export interface WordedDate {
  readonly day: string
  /** HH:mm. Null: the words name no hour. */
  readonly time: string | null
  /** The task repeats, and `day` is its first. */
  readonly rule: string | null
  /** The words name only a time, and `day` is the next one to have it. */
  readonly isTimeOnly: boolean
}

/** What the words can mean, the likeliest first. */
export type DateReader = (words: string, now: Date) => readonly WordedDate[]

const languages: Readonly<Record<string, Rewrites>> = { de: german, zh: chinese }

/** Reads `language`, and else English. The locale `region` decides whether 3/4 is in March. */
export function createDateReader(
  language: string = currentLocale(),
  region: string = userRegion(),
): DateReader {
  const own = languages[language.slice(0, 2)] ?? []
  const order = new Intl.DateTimeFormat(region, { month: 'numeric', day: 'numeric' })
  const isMonthFirst = order.formatToParts(0)[0]?.type === 'month'
  return (typed, now) => {
    const words = typed.normalize('NFKC').toLowerCase()
    const context = { now, today: localMinuteOf(now).slice(0, 10), isMonthFirst }
    const found = read(rewrite(words, [...own, ...english]), context)
    return found.length > 0 ? found : read(rewrite(words, english), context)
  }
}

function read(words: string, context: Context): readonly WordedDate[] {
  const moment = momentOf(words, context)
  if (moment !== null) return [{ ...moment, rule: null, isTimeOnly: false }]
  const { today } = context
  const now = localMinuteOf(context.now)
  for (const { rest, times } of splitTime(words)) {
    const isTimeOnly = rest === '' && times.length > 0
    const days = isTimeOnly ? [{ day: today, later: addDays(today, 1) }] : daysOf(rest, context)
    const dates = days.flatMap((day) =>
      (times.length > 0 ? times : [null])
        .filter((time) => fitsRule(day, time))
        .map((time) => ({
          ...nextMoment(day, time, now),
          rule: day.rule ?? null,
          isTimeOnly,
        })),
    )
    if (dates.length > 0)
      return dates.toSorted((a, b) => Number(hasPassed(a, now)) - Number(hasPassed(b, now)))
  }
  return []
}

type Moment = Pick<WordedDate, 'day' | 'time'>

/** "every Monday at midnight" would be due on Tuesdays. */
function fitsRule({ rule }: WordedDay, time: WordedTime | null): boolean {
  return !time?.isNextDay || rule === undefined || rule === 'every day'
}

function hasPassed({ day, time }: Moment, now: string): boolean {
  return `${day}T${time ?? '24:00'}` < now
}

function nextMoment({ day, later }: WordedDay, time: WordedTime | null, now: string): Moment {
  const on = (date: string): Moment => ({
    day: time?.isNextDay ? addDays(date, 1) : date,
    time: time?.time ?? null,
  })
  return later && hasPassed(on(day), now) ? on(later) : on(day)
}
