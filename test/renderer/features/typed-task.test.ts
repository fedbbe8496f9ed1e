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
  ['en', 'Ask Tom about May', null],
  ['en', 'Call April', null],
  ['en', 'Call Jan #home', null],
  ['en', 'Plan the march', null],
  ['en', 'Enjoy the sun', null],
  ['en', 'Book SAT', null],
  ['en', 'Call Tom first', null],
  ['en', 'Plan the weekend', null],
  ['en', 'Write the weekly', null],
  ['en', 'Ask about next Monday', null],
  ['en', 'Ask about May 5', null],
  ['en', 'Minutes of Monday', null],
  ['de', 'Mach das so', null],
  ['de', 'Things to do', null],
  ['de', 'Mail an Jan', null],
  ['de', 'Frag Tom nach Montag', null],
  ['en', 'Call June at 3pm', 'Call June ⏰ 15:00 📅 2027-05-14'],
  ['en', 'Call June 3 pm', 'Call June ⏰ 15:00 📅 2027-05-14'],
  ['de', 'Mail an Jan 15 Uhr', 'Mail an Jan ⏰ 15:00 📅 2027-05-14'],
  ['en', 'Ask Tom about May tomorrow', 'Ask Tom about May 📅 2027-05-15'],
  ['en', 'Ask Tom about May on Monday', 'Ask Tom about May 📅 2027-05-17'],
  ['en', 'Pay by June', 'Pay 📅 2027-06-01'],
  ['en', 'Pay in June', 'Pay 📅 2027-06-01'],
  ['en', 'Pay due June', 'Pay 📅 2027-06-01'],
  ['en', 'Pay June 5', 'Pay 📅 2027-06-05'],
  ['en', 'Pay June 15th', 'Pay 📅 2027-06-15'],
  ['en', 'Pay 5 June', 'Pay 📅 2027-06-05'],
  ['en', 'Pay end of June', 'Pay 📅 2027-06-30'],
  ['en', 'Pay on the first', 'Pay 📅 2027-06-01'],
  ['en', 'Pay the day after tomorrow', 'Pay 📅 2027-05-16'],
  ['en', 'Call on sat', 'Call 📅 2027-05-15'],
  ['en', 'Call sat 3pm', 'Call ⏰ 15:00 📅 2027-05-15'],
  ['de', 'Zahlen im Juni', 'Zahlen 📅 2027-06-01'],
  ['de', 'Anrufen am Mo', 'Anrufen 📅 2027-05-17'],
  ['en', 'tomorrow', null],
  ['en', 'next monday', null],
])('in %s, “%s” is %s', (language, typed, line) => {
  const { dated } = readTypedTask(typed, createDateReader(language, 'en-GB'), now)
  expect(dated?.line ?? null).toBe(line)
})
