/** Reads words such as "tomorrow 3pm" as a date. */
import type { Chrono, ParsedResult } from 'chrono-node/en'
import { currentLocale } from '../../../../src-shared/i18n/translate.ts'
import { isDate, localTimeOf } from '../../../../src-shared/time/local-time.ts'

interface WordedDate {
  readonly day: string
  /** HH:mm. Null: the words name no hour. */
  readonly time: string | null
  /** The words name only a time, and `day` is the next one to have it. */
  readonly isTimeOnly: boolean
}

/** Null unless all of the words are one date. */
export type DateReader = (words: string, now: Date) => WordedDate | null

/** Reads `language`, and else English. The locale `region` decides whether 3/4 is in March. */
export async function loadDateReader(
  language: string = currentLocale(),
  region: string = navigator.language,
): Promise<DateReader> {
  const [english, own] = await Promise.all([import('chrono-node/en'), loadLanguage(language)])
  const order = new Intl.DateTimeFormat(region, { month: 'numeric', day: 'numeric' })
  const isMonthFirst = order.formatToParts(0)[0]?.type === 'month'
  return (typed, now) => {
    const words = typed.normalize('NFKC').trim().replace(/\s+/g, ' ')
    // The British parser takes "May 14" for May 2014, so it gets only dates in figures.
    const isDayFirst = /\d\.\d+\./.test(words) || (!isMonthFirst && /\d[/-]\d/.test(words))
    return own(words, now) ?? read(isDayFirst ? english.GB : english.casual, words, now)
  }
}

async function loadLanguage(language: string): Promise<DateReader> {
  if (language.startsWith('de')) {
    const { casual } = await import('chrono-node/de')
    // Chrono knows "3.6." only with a year.
    return (words, now) => read(casual, words.replace(/\b(\d\d?)\.(\d\d?)\.(?!\d)/, '$1/$2'), now)
  }
  if (language.startsWith('zh')) {
    const { hans } = await import('chrono-node/zh')
    return (words, now) => read(hans.casual, words, now)
  }
  return () => null
}

const pastWords = /\b(?:last|past|letzte|vergangene)|上个?(?:周|星期|礼拜)/i

/** Chrono's `forwardDate` is only for a date that has passed: it would also move "last Friday", and after noon today's date. */
function read(chrono: Chrono, words: string, now: Date): WordedDate | null {
  const parse = (forwardDate: boolean): WordedDate | null => {
    const [found] = chrono.parse(words, now, { forwardDate })
    return found?.text === words && !found.end ? dateOf(found) : null
  }
  const nearest = parse(false) ?? parse(true)
  if (nearest === null || pastWords.test(words)) return nearest
  const { date, time } = localTimeOf(now)
  return `${nearest.day} ${nearest.time ?? time}` < `${date} ${time}` ? parse(true) : nearest
}

function dateOf({ start }: ParsedResult): WordedDate | null {
  const moment = start.date()
  if (Number.isNaN(moment.getTime())) return null
  const { date, time } = localTimeOf(moment)
  const hasTime = start.isCertain('hour')
  const hasDay = (['weekday', 'day', 'month', 'year'] as const).some((part) =>
    start.isCertain(part),
  )
  if (!isDate(date) || !(hasDay || hasTime)) return null
  return { day: date, time: hasTime ? time.slice(0, 5) : null, isTimeOnly: !hasDay }
}
