import { expect, test } from 'vitest'
import { createDateReader } from '../../../src-renderer/features/tasks/dates/words/date-words.ts'
import { readTypedTask } from '../../../src-renderer/features/tasks/dates/words/task-line.ts'

/** A Friday. */
const now = new Date('2027-05-14T10:00')

test.each([
  ['en', 'Call Mira tomorrow 3pm', 'Call Mira ⏰ 15:00 📅 2027-05-15'],
  ['en', '- [ ]  Call Mira on monday #home #out', 'Call Mira #home #out 📅 2027-05-17'],
  ['en', 'Pay due: in 3 days', 'Pay 📅 2027-05-17'],
  ['en', 'Pay due tomorrow', 'Pay 📅 2027-05-15'],
  ['en', 'Pay 2027-06-01', 'Pay 📅 2027-06-01'],
  ['en', 'Bins every monday', 'Bins 🔁 every Monday 📅 2027-05-17'],
  ['de', 'Mira anrufen übermorgen', 'Mira anrufen 📅 2027-05-16'],
  ['zh-Hans', '交房租明天', '交房租 📅 2027-05-15'],
  ['de', 'Mira anrufen morgen 15 Uhr', 'Mira anrufen ⏰ 15:00 📅 2027-05-15'],
  ['zh-Hans', '给 Mira 打电话 明天下午3点', '给 Mira 打电话 ⏰ 15:00 📅 2027-05-15'],
  ['en', 'Plan 📅 2027-06-01 for monday', null],
  ['en', 'Read chapter 3', null],
  ['en', 'Monday report', null],
  ['en', 'Read [[Notes of monday]]', null],
  ['en', 'Open example.org/today', null],
  ['en', 'Sort #today', null],
  ['en', 'tomorrow', null],
  ['en', 'next monday', null],
])('in %s, “%s” is %s', (language, typed, line) => {
  const { dated } = readTypedTask(typed, createDateReader(language, 'en-GB'), now)
  expect(dated?.line ?? null).toBe(line)
})
