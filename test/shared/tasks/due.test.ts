import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { rewriteTask } from '../../../src-main/features/tasks/task-changes.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { postponeLine } from '../../../src-shared/tasks/schedule.ts'
import { cases } from '../../support/volume.ts'

const postponeEdits = (text: string, key: string, until: string) =>
  rewriteTask(text, key, (line) => postponeLine(line, until))?.edits ?? null

const day = '2027-05-01'

function postponed(text: string, until: string, nth = 0): string | null {
  const edits = postponeEdits(text, openTasksOf(text)[nth].key, until)
  return edits === null ? null : applyEdits(text, edits)
}

test.each([
  [`due: ${day} 09:30`, '09:30'],
  [`due:: ${day} 9:30`, '09:30'],
  [`[due:: ${day}T09:30:15]`, '09:30'],
  [`(due ${day} 09:30)`, '09:30'],
  [`(due:: ${day} 09:30)`, '09:30'],
  [`Due: ${day} at 9:30 PM`, '21:30'],
  [`📅 ${day} 12:05am`, '00:05'],
  [`📅 ${day} 12pm`, '12:00'],
  [`⏰ ${day} 23:59`, '23:59'],
  [`⏰\uFE0F${day} 00:00`, '00:00'],
  [`📅 ${day} ⏰ 09:30`, '09:30'],
  [`⏰ ${day} 09:30 📅 ${day}`, '09:30'],
  [`due: ${day} 09:30-10:30`, '09:30'],
  [`📅 ${day} 2:00-3:00 pm`, '14:00'],
  [`📅 ${day} 2–3pm`, '14:00'],
  [`📅 ${day} 2:15 to 3 p.m.`, '14:15'],
  [`📅 ${day} 11:00-1:00 pm`, '11:00'],
  [`📅 ${day} 10:00-12:00 pm`, '10:00'],
  [`📅 ${day} 12:00-1:00 pm`, '12:00'],
  [`📅 ${day} 11:00-1:00 am`, '23:00'],
  [`📅 ${day} 9am-5pm`, '09:00'],
  [`📅 ${day} 9:30\u202fPM`, '21:30'],
  [`📅 ${day} 9\u00a0p.\u00a0m.`, '21:00'],
])('a task with "%s" is due and reminds at %s', (written, dueTime) => {
  expect(openTasksOf(`- [ ] Call ${written} Mira`)).toMatchObject([
    { text: 'Call Mira', due: day, dueTime, remindAt: `${day}T${dueTime}` },
  ])
})

test('an alarm without a date reminds on the day on which its task is scheduled or starts', () => {
  const text = `- [ ] Bake 🛫 2027-04-01 ⏰ 08:00 ⏳ ${day}\n- [ ] Train 🛫 ${day} ⏰ 11:00`
  expect(openTasksOf(text)).toMatchObject([
    { due: null, dueTime: null, remindAt: `${day}T08:00` },
    { due: null, dueTime: null, remindAt: `${day}T11:00` },
  ])
  expect(postponed(text, `${day}T09:00`)).toBe(text.replace('08:00', '09:00'))
})

test('an alarm for another time leaves the due date and its time as they are', () => {
  const text = `- [ ] Pay 📅 2027-05-03 ⏰ ${day} 18:00\n- [ ] Meet due: ${day} 10:00 ⏰ 09:45`
  expect(openTasksOf(text)).toMatchObject([
    { text: 'Pay', due: '2027-05-03', dueTime: null, remindAt: `${day}T18:00` },
    { text: 'Meet', due: day, dueTime: '10:00', remindAt: `${day}T09:45` },
  ])
})

test.each([
  [`due: ${day} 24:00`, day, 'Call 24:00'],
  [`due: ${day} 09:60`, day, 'Call 09:60'],
  [`due: ${day} 09:305`, day, 'Call 09:305'],
  [`due: ${day} 3 amigos`, day, 'Call 3 amigos'],
  [`due: ${day}T09:30Z`, day, 'Call T09:30Z'],
  [`due: ${day}T09:30:00-05:00`, day, 'Call T09:30:00-05:00'],
  [`due: ${day} 09:30 UTC`, day, 'Call 09:30 UTC'],
  [`due: ${day} 9:30 PM EST`, day, 'Call 9:30 PM EST'],
  [`due: ${day} 9pm (CET)`, day, 'Call 9pm (CET)'],
  [`due: ${day} 09:30-10:30 GMT+2`, day, 'Call 09:30-10:30 GMT+2'],
  [`due: ${day} 09:30 +02:00`, day, 'Call 09:30 +02:00'],
  [`due: ${day} 2-3 times`, day, 'Call 2-3 times'],
  [`due: ${day} - 10:30`, day, 'Call - 10:30'],
  [`⏰ ${day}`, day, 'Call'],
  [`(due ${day})`, day, 'Call'],
  [`(due 2020-01-01) 📅 ${day}`, day, 'Call (due 2020-01-01)'],
  [`due ${day}`, null, `Call due ${day}`],
  ['(due 2027-02-30)', null, 'Call (due 2027-02-30)'],
  ['⏰ 09:30', null, 'Call ⏰ 09:30'],
  ['⏰ 2027-02-30 09:30', null, 'Call ⏰ 2027-02-30 09:30'],
])('"%s" is no time, and its words stay', (written, due, text) => {
  const line = `- [ ] Call ${written}`
  expect(openTasksOf(line)).toMatchObject([{ text, due, dueTime: null, remindAt: null }])
  expect(postponed(line, `${day}T10:00`)).toBeNull()
})

test.each([
  [`due: ${day} 9:30 pm`, 'due: 2027-05-02 10:00'],
  [`[due:: ${day}T09:30]`, '[due:: 2027-05-02T10:00]'],
  [`📅 ${day} ⏰ 09:30`, `📅 ${day} ⏰ 2027-05-02 10:00`],
  ['📅 2027-05-02 ⏰ 09:30', '📅 2027-05-02 ⏰ 10:00'],
  [`due: ${day} 09:30-10:30`, `⏰ 2027-05-02 10:00 due: ${day} 09:30-10:30`],
])('postponing makes "%s" into "%s"', (before, after) => {
  const textWith = (written: string) => `# Week\r\n- [ ]   Call ${written} ^call\r\n`
  expect(postponed(textWith(before), '2027-05-02T10:00')).toBe(textWith(after))
})

test('a task that was checked or reworded meanwhile is not postponed', () => {
  const text = `- [ ] Call due: ${day} 09:30`
  const [{ key }] = openTasksOf(text)
  for (const now of [text.replace('[ ]', '[x]'), text.replace('Call', 'Ring')])
    expect(postponeEdits(now, key, `${day}T10:30`)).toBeNull()
})

test('postponing changes one line, which keeps its words and reminds at the new time', async () => {
  const words = fc.constantFrom(
    'Call Mira',
    '**pay** 12',
    '[[Lease]]',
    '#home',
    '🔁 every day',
    '日本語',
  )
  const time = fc.constantFrom('09:30', '9:30 pm', '7am', '23:59:59', '09:30-10:30')
  const mark = fc
    .tuple(
      fc.constantFrom(`due: ${day} _`, `[due:: ${day} _]`, `⏰ ${day} _`, `📅 ${day} ⏰ _`),
      time,
    )
    .map(([form, written]) => form.replace('_', written))
  const line = fc
    .tuple(fc.constantFrom('- ', '1. ', '> - '), words, mark, words)
    .map(([bullet, ...parts]) => `${bullet}[ ] ${parts.join(' ')}`)
  const until = fc.constantFrom(`${day}T10:30`, '2027-05-02T00:05', '2028-01-01T09:30')
  await fc.assert(
    fc.property(fc.array(line, { minLength: 1, maxLength: 4 }), fc.nat(), until, (lines, n, at) => {
      const text = [...lines, ...lines].join('\n\n')
      const nth = n % (2 * lines.length)
      const after = postponed(text, at, nth) ?? ''
      const others = (all: string) => all.split('\n\n').toSpliced(nth, 1)
      expect(others(after)).toEqual(others(text))
      const [was, is] = [text, after].map((each) => openTasksOf(each)[nth])
      // A repeating task is never brought forward.
      const stays = was.text.includes('🔁') && at <= (was.remindAt ?? '')
      expect(is.remindAt).toBe(stays ? was.remindAt : at)
      // An alarm's range becomes part of the words, behind the new alarm.
      if (!was.text.includes('🔁') && /⏰[^⏰]*-10:30/.test(lines[nth % lines.length]))
        expect(is.text).toContain('09:30-10:30')
      else expect(is.text).toBe(was.text)
    }),
    cases(100),
  )
})
