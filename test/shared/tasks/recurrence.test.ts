import { expect, test } from 'vitest'
import {
  intervalMax,
  isRuleUnderstood,
  laterDaysMax,
  laterDaysOf,
  nextDay,
  ruleLengthMax,
} from '../../../src-shared/tasks/recurrence.ts'

const today = '2027-08-31'

test.each([
  ['every day', '2028-02-28 2028-02-29 2028-03-01'],
  ['every day', '2100-02-28 2100-03-01'],
  ['every day', '1999-12-31 2000-01-01'],
  ['every 3 days', '2027-12-30 2028-01-02'],
  ['every weekday', '2027-03-04 2027-03-05 2027-03-08'],
  ['every Sunday', '2027-03-01 2027-03-07 2027-03-14'],
  ['every week on Sunday', '2027-03-07 2027-03-14'],
  ['every week on Tuesday, Friday', '2027-03-02 2027-03-05 2027-03-09'],
  ['Every\u00a0mon,thu', '2027-03-01 2027-03-04 2027-03-08'],
  ['every 2 weeks', '2027-03-01 2027-03-15'],
  ['every 3 weeks on Friday', '2027-03-01 2027-03-05 2027-03-26'],
  ['every month', '2027-10-31 2027-11-30 2027-12-30 2028-01-30 2028-02-29 2028-03-29'],
  ['every 2 months', '2026-12-31 2027-02-28'],
  ['every 3 months', '2027-01-31 2027-04-30 2027-07-30'],
  ['every month on the 1st', '2027-03-15 2027-04-01'],
  ['every month on the 1st and the 15th', '2027-03-01 2027-03-15 2027-04-01'],
  ['every month on the 31st', '2027-01-31 2027-03-31 2027-05-31 2027-07-31 2027-08-31'],
  ['every month on the last', '2028-01-31 2028-02-29 2028-03-31 2028-04-30'],
  ['every month on the last Friday', '2027-03-26 2027-04-30'],
  ['every month on the 2nd last Friday', '2027-03-19 2027-04-23'],
  ['every 6 months on the 2nd Wednesday', '2027-03-10 2027-09-08'],
  ['every January on the 15th', '2027-01-15 2028-01-15'],
  ['every February on the last', '2027-02-28 2028-02-29 2029-02-28'],
  ['every February on the 29th', '2092-02-29 2096-02-29 2104-02-29'],
  ['every April and December on the 1st and 24th', '2027-04-01 2027-04-24 2027-12-01 2027-12-24'],
  ['every year', '2028-02-29 2029-02-28'],
  ['every 10 days when done', '2020-01-01 2027-09-10'],
  ['every month when done', '2020-01-01 2027-09-30'],
])('"%s" goes through %s', (rule, chain) => {
  const days = chain.split(' ')
  expect(days.slice(0, -1).map((day) => nextDay(rule, day, today))).toEqual(days.slice(1))
})

test.each([
  ['Europe/Berlin', '2027-03-27 2027-03-28 2027-03-29'],
  ['America/New_York', '2027-11-06 2027-11-07 2027-11-08'],
  ['Pacific/Auckland', '2027-09-25 2027-09-26 2027-09-27'],
  ['America/Santiago', '2027-09-04 2027-09-05 2027-09-06'],
])('a change of the clocks in %s repeats and skips no day', (zone, chain) => {
  const days = chain.split(' ')
  const before = process.env.TZ
  process.env.TZ = zone
  try {
    const offsets = days.map((day) => new Date(`${day}T12:00`).getTimezoneOffset())
    expect(offsets[0]).not.toBe(offsets[2])
    for (const rule of ['every day', 'every day when done'])
      expect(days.slice(0, -1).map((day) => nextDay(rule, day, day))).toEqual(days.slice(1))
  } finally {
    if (before === undefined) delete process.env.TZ
    else process.env.TZ = before
  }
})

test.each([
  '',
  'daily',
  'every',
  'every other week',
  'every weekend',
  'every 0 days',
  'every 1.5 weeks',
  'every 2 weekdays',
  'every hour',
  'every day at 9',
  'every day except Sunday',
  'every Monday Friday',
  'every Monday & Friday',
  'every week on',
  'every day for 1 week',
  'every day until 2028-01-01',
  'every year on March 3',
  'every month on the 15',
  'every month on the last weekday',
  'every month on the 3rd and 1st Friday',
  'every week on the 2nd Friday',
  'every February on the 30th',
  'every month on the 32nd',
  'every month on the 6th Monday',
  'every month on the 300th Monday',
  'every week on week 60',
  'every 9999 years',
])('"%s" is not understood', (rule) => {
  expect(isRuleUnderstood(rule)).toBe(false)
})

test('a rule may have no next day from one date, and have one from another', () => {
  const from = (day: string) => isRuleUnderstood('every 12 months on the 31st', day)
  expect([from('2027-04-30'), from('2027-05-31'), from('9999-12-31')]).toEqual([false, true, false])
})

test.each([0, 1])('the limits of a rule, exceeded by %i', (excess) => {
  expect(isRuleUnderstood(`every ${intervalMax + excess} days`)).toBe(excess === 0)
  expect(isRuleUnderstood(`every${'day'.padStart(ruleLengthMax - 5 + excess)}`)).toBe(excess === 0)
})

test.each([
  ['every week', '2027-01-04', ['01-11', '01-18', '01-25', '02-01']],
  ['every 2 weeks on Monday, Thursday', '2027-01-04', ['01-07', '01-18', '01-21', '02-01']],
  ['every month', '2026-12-31', ['01-31']],
  ['every 10 days when done', '2027-01-02', ['01-20', '01-30']],
  ['every 10 days when done', '2027-01-15', ['01-25']],
  ['every full moon', '2027-01-04', []],
  ['every day', null, []],
])('on 10 January, a task with “%s” and the day %s comes again on %j', (rule, day, later) => {
  const expected = later.map((each) => `2027-${each}`)
  expect(laterDaysOf({ rule, due: day, scheduled: null }, '2027-01-10', '2027-02-01')).toEqual(
    expected,
  )
  expect(laterDaysOf({ rule, due: null, scheduled: day }, '2027-01-10', '2027-02-01')).toEqual(
    expected,
  )
})

test('a limited number of later days is followed', () => {
  const task = { rule: 'every day', due: '2027-01-01', scheduled: null }
  expect(laterDaysOf(task, '2027-01-01', '9999-01-01')).toHaveLength(laterDaysMax)
})
