/** Typed dates on every day of a leap year and the next, against a calendar that is a plain list of days. */
import { afterEach, expect, test, vi } from 'vitest'
import { createDateReader } from '../../../src-renderer/features/tasks/dates/words/date-words.ts'
import { scaledList } from '../../support/volume.ts'

const two = (number) => String(number).padStart(2, '0')
const calendar = []
for (let year = 2026; year <= 2032; year++) {
  const lengths = [31, year % 4 === 0 ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
  for (const [before, length] of lengths.entries())
    for (let day = 1; day <= length; day++) {
      const at = calendar.length
      const month = before + 1
      const text = `${year}-${two(month)}-${two(day)}`
      // 2026 began on a Thursday. Monday is 1.
      const weekday = ((at + 3) % 7) + 1
      calendar.push({ at, year, month, day, weekday, text, isLast: day === length })
    }
}
const monthNumber = ({ year, month }) => 12 * year + month

const days = (count) => (today) => calendar[today.at + count]
const inMonth = (count, fits) => (today) =>
  calendar.find((each) => monthNumber(each) === monthNumber(today) + count && fits(each))
const months = (count) => (today) =>
  inMonth(count, ({ day, isLast }) => day === today.day || isLast)(today)
const then = (first, second) => (today) => second(first(today))
const coming = (fields) => (today) =>
  calendar
    .slice(today.at)
    .find((each) => Object.entries(fields).every(([name, value]) => each[name] === value))
const comingLater = (fields) => then(days(1), coming(fields))
const inWeek = (count, weekday) => (today) => days(7 * count + weekday - today.weekday)(today)
const inYear = (count, month, day) => (today) =>
  calendar.find((each) => each.text === `${today.year + count}-${two(month)}-${two(day)}`)

/** What is meant, and how it is said in English, German and Chinese. It is ten in the morning. */
const meanings = [
  [days(0), 'today|this evening|tonight at 8|weekly', 'heute|heute Abend um acht', '今天|今晚8点'],
  [days(1), 'tomorrow|tomorrow noon|tonight at 1', 'morgen|heute Nacht um 2', '明天|晚上12点'],
  [days(2), 'day after tomorrow', 'übermorgen', '后天'],
  [days(3), 'in 3 days at 4pm|3 days from now', 'in drei Tagen', '大后天|三天后'],
  [days(-2), 'day before yesterday', 'vorgestern', '前天'],
  [days(7), 'next week', 'nächste Woche|in einer Woche', '下周'],
  [days(14), 'in two weeks', 'übernächste Woche', '两周后|两个星期后'],
  [days(0), 'in half an hour|now', 'in einer halben Stunde', '半小时后'],
  [
    months(1),
    'next month|in a month|in 1 month at 4pm',
    'nächsten Monat|in einem Monat',
    '下个月|一个月以后',
  ],
  [months(3), 'in three months|3 months from now', 'in drei Monaten', '三个月后'],
  [months(-1), 'last month|1 month ago', 'letzten Monat|vor einem Monat', '一个月前'],
  [months(12), 'next year|in 12 months', 'nächstes Jahr|in einem Jahr', '明年|一年后'],
  [months(-12), 'last year|1 year ago', 'vor einem Jahr', '一年前'],
  [months(18), 'in 1.5 years|in 1 year 6 months', 'in 18 Monaten', '18个月后'],
  [then(months(1), days(2)), 'in 1 month 2 days', '', ''],
  [then(months(1), days(7)), 'a week from next month', '', ''],
  [
    coming({ weekday: 5 }),
    'by friday|this friday|end of the week',
    'bis Freitag|kommenden Freitag',
    '周五|周五之前',
  ],
  [
    comingLater({ weekday: 1 }),
    'monday at 9am|every monday 8am',
    'Montagmorgen um 8',
    '周一上午9点',
  ],
  [coming({ weekday: 1 }), 'every monday', 'jeden Montag|montags 18 Uhr', '每周一'],
  [then(coming({ weekday: 5 }), days(1)), 'friday at midnight', 'Freitag um Mitternacht', ''],
  [then(coming({ weekday: 5 }), days(7)), 'a week from friday', 'Freitag in einer Woche', ''],
  [then(coming({ weekday: 5 }), days(-7)), 'last friday', 'letzten Freitag', ''],
  [inWeek(0, 7), 'sunday this week', 'diese Woche Sonntag', '这周日'],
  [
    inWeek(1, 2),
    'next tuesday|tuesday next week',
    'nächsten Dienstag|Dienstag nächster Woche',
    '下周二',
  ],
  [inWeek(2, 3), 'the wednesday after next', 'übernächsten Mittwoch', '下下周三'],
  [inWeek(-1, 5), 'friday last week', 'letzte Woche Freitag', '上周五'],
  [
    (today) => inWeek(0, Math.max(6, today.weekday))(today),
    'this weekend',
    'am Wochenende',
    '周末',
  ],
  [inWeek(1, 6), 'next weekend', 'nächstes Wochenende', '下周末'],
  [coming({ day: 15 }), '15th|every 15th', 'am 15.|jeden 15.', '15号|每月15号'],
  [coming({ day: 31 }), 'on the 31st', 'am 31.', '31号'],
  [comingLater({ day: 30 }), 'the 30th at 9am', 'am 30. um 9 Uhr morgens', '30号上午9点'],
  [
    inMonth(1, ({ day }) => day === 30),
    'the 30th of next month',
    'am 30. nächsten Monat',
    '下个月30号',
  ],
  [coming({ isLast: true }), 'end of month|every month on the last day', 'Ende des Monats', '月底'],
  [inMonth(1, ({ isLast }) => isLast), 'end of next month', 'Ende nächsten Monats', '下月底'],
  [coming({ month: 2, isLast: true }), 'end of february', 'Ende Februar', '2月底'],
  [inYear(0, 12, 31), 'end of the year', 'Jahresende', '年底'],
  [
    coming({ month: 5, day: 5 }),
    'may 5|may 5, 12 noon|5 may 11 at night|5/5|every may on the 5th',
    '5. Mai|5. Mai 12 mittags|am 5.5. um 14 Uhr',
    '五月五日|5月5日中午12点',
  ],
  [coming({ month: 2, day: 28 }), 'feb 28|2/28', '28.2.', '2月28日'],
  [coming({ month: 1, day: 1 }), 'january 1st at 7pm', '1. Januar', '1月1日'],
  [coming({ month: 12, day: 31 }), 'dec 31', '31.12.', '12月31日'],
  [inYear(1, 3, 5), 'march 5 next year', '5. März nächstes Jahr', '明年3月5日'],
  [
    () => calendar.find(({ text }) => text === '2030-03-05'),
    '5 March 2030|march 5, 30|3/5/30',
    '5.3.2030|5.3.30',
    '2030年3月5日',
  ],
]

const bothYears = calendar.filter(({ year }) => year === 2028 || year === 2029)
const leapDay = bothYears[59]
const todays = [...new Set([...scaledList(bothYears), bothYears[30], leapDay])]

afterEach(() => void vi.unstubAllEnvs())

test.each(['en-US', 'de', 'zh-Hans'].map((locale, at) => [locale, at + 1]))(
  'in %s, each phrase is the calendar’s day, whatever day it is',
  (locale, column) => {
    const read = createDateReader(locale, locale)
    const wrong = new Map()
    for (const today of todays)
      for (const row of meanings)
        for (const words of row[column].split('|').filter(Boolean)) {
          const day = read(words, new Date(`${today.text}T10:00`))[0]?.day
          if (day !== row[0](today)?.text && !wrong.has(words))
            wrong.set(words, `on ${today.text} it is ${day}`)
        }
    expect(wrong).toEqual(new Map())
  },
)

test.each(['Europe/Berlin', 'America/Santiago'])(
  'in %s, a length of time is the same day near midnight, although the clocks change meanwhile',
  (zone) => {
    vi.stubEnv('TZ', zone)
    const read = createDateReader('en', 'en')
    for (const today of [leapDay, bothYears[240]])
      for (const time of ['00:10', '23:50']) {
        const dayOf = (words) => read(words, new Date(`${today.text}T${time}`))[0]?.day
        expect(dayOf('in 70 days')).toBe(days(70)(today).text)
        expect(dayOf('in 10 weeks')).toBe(days(70)(today).text)
        expect(dayOf('in 3 months')).toBe(months(3)(today).text)
      }
  },
)
