import { afterEach, expect, test, vi } from 'vitest'
import { createDateReader } from '../../../src-renderer/features/tasks/dates/words/date-words.ts'

const fridayEvening = '2027-05-14T20:00'

function read(words: string, locale = 'en-GB', now = fridayEvening) {
  const [found] = createDateReader(locale, locale)(words, new Date(now))
  return found ? `${found.day} ${found.time ?? ''}`.trim() : null
}

afterEach(() => void vi.unstubAllEnvs())

test.each([
  ['tomorrow 3pm', '2027-05-15 15:00'],
  [' Tomorrow  9:30\u202fPM ', '2027-05-15 21:30'],
  ['next friday', '2027-05-21'],
  ['friday', '2027-05-14'],
  ['friday 3pm', '2027-05-21 15:00'],
  ['thursday', '2027-05-20'],
  ['sunday', '2027-05-16'],
  ['last friday', '2027-05-07'],
  ['yesterday', '2027-05-13'],
  ['today 3pm', '2027-05-14 15:00'],
  ['3pm', '2027-05-15 15:00'],
  ['in 5 hours', '2027-05-15 01:00'],
  ['in 21 days', '2027-06-04'],
  ['may 14', '2027-05-14'],
  ['may 13', '2028-05-13'],
  ['feb 29', '2028-02-29'],
  ['may 5, 12 noon', '2028-05-05 12:00'],
  ['5 june 10 in the morning', '2027-06-05 10:00'],
  ['may 12 noon', '2028-05-12 12:00'],
  ['5 june 27 noon', '2027-06-05 12:00'],
  ['2012 may 12', '2012-05-12'],
  ['2026-01-02 09:30', '2026-01-02 09:30'],
])('“%s” on a Friday evening is %s', (words, date) => {
  expect(read(words)).toBe(date)
})

test.each([
  '',
  'soon',
  'feb 30',
  'may 5 12',
  'today+21',
  'this week',
  'mon-fri',
  'friday or later',
  '40 euros',
  'in 99999 years',
  'in 9999999999 days',
])('“%s” is no date', (words) => expect(read(words)).toBeNull())

test.each([
  ['en-GB', '3/6', '2027-06-03'],
  ['en-US', '6/3', '2027-06-03'],
  ['en-US', '3.6.2027', '2027-06-03'],
  ['de', 'morgen 15 Uhr', '2027-05-15 15:00'],
  ['de', 'nächsten Freitag', '2027-05-21'],
  ['de', 'letzten Montag', '2027-05-10'],
  ['de', '3.6.', '2027-06-03'],
  ['de', 'tomorrow 3pm', '2027-05-15 15:00'],
  ['zh-Hans', '明天下午3点', '2027-05-15 15:00'],
  ['zh-Hans', '下周五', '2027-05-21'],
  ['zh-Hans', 'next friday', '2027-05-21'],
])('in %s, “%s” is %s', (locale, words, date) => {
  expect(read(words, locale)).toBe(date)
})

test.each(['America/Los_Angeles', 'Asia/Saigon', 'Pacific/Kiritimati'])(
  'in %s, tomorrow is the same day early and late, also when the clocks change',
  (zone) => {
    vi.stubEnv('TZ', zone)
    for (const now of ['2027-03-13T00:10', '2027-03-13T23:50']) {
      expect(read('tomorrow', 'en', now)).toBe('2027-03-14')
      expect(read('tomorrow 0:30', 'en', now)).toBe('2027-03-14 00:30')
    }
  },
)

test.each([
  ['31st', '2027-01-31T10:00', '2027-01-31'],
  ['31st 9am', '2027-01-31T10:00', '2027-03-31 09:00'],
  ['30th', '2027-01-31T10:00', '2027-03-30'],
  ['5th', '2027-12-20T10:00', '2028-01-05'],
  ['end of january', '2027-12-20T10:00', '2028-01-31'],
  ['下周日', '2027-01-17T10:00', '2027-01-24'],
  ['下周一', '2027-01-17T10:00', '2027-01-18'],
  ['这周日', '2027-01-17T10:00', '2027-01-17'],
  ['周末', '2027-01-17T10:00', '2027-01-17'],
  ['晚上12点', '2027-12-31T22:00', '2028-01-01 00:00'],
  ['monday at 6', fridayEvening, '2027-05-17 18:00'],
  ['monday at 7', fridayEvening, '2027-05-17 07:00'],
])('“%s” at %s is %s', (words, now, date) => {
  expect(read(words, 'zh-Hans', now)).toBe(date)
})
