import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { checkTask, undoTaskChange } from '../../../src-main/features/tasks/task-changes.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { tasksOf } from '../../../src-shared/markdown/structure.ts'
import { agendaScheduleOf, rescheduleInAgenda } from '../../../src-shared/tasks/agenda.ts'
import { checkEdits, nextOccurrence } from '../../../src-shared/tasks/checking.ts'
import { dueIn } from '../../../src-shared/tasks/due.ts'
import { fieldsIn, wordsIn } from '../../../src-shared/tasks/fields.ts'
import { nextDay } from '../../../src-shared/tasks/recurrence.ts'
import {
  postponeLine,
  replanLine,
  rescheduleLine,
  scheduleOf,
} from '../../../src-shared/tasks/schedule.ts'
import { cases } from '../../support/volume.ts'

const calendar = { today: '2027-03-05', nextDay }
const runs = cases(100)
const pills = (day: number) => `Pills 🔁 every day 📅 2027-03-0${day}`
const done = '✅ 2027-03-05'

/** Checks the last task. */
function checked(text: string, isDone = true): string {
  return applyEdits(text, checkEdits(text, tasksOf(text).at(-1).stateSpan, isDone, calendar))
}

test.each([
  [`- [ ] ${pills(1)}`, `- [ ] ${pills(2)}\n- [x] ${pills(1)} ${done}`],
  [`> 1. [/] ${pills(1)} ^p\r\n`, `> 1. [ ] ${pills(2)}\r\n> 1. [x] ${pills(1)} ${done} ^p\r\n`],
  [`- * [ ] ${pills(1)}`, `- * [ ] ${pills(2)}\n  * [x] ${pills(1)} ${done}`],
  [`- [ ] ${pills(1)}\n  - red`, `- [ ] ${pills(2)}\n- [x] ${pills(1)} ${done}\n  - red`],
  [`- [ ] ${pills(1)} 🏁 delete ^p`, `- [ ] ${pills(2)} 🏁 delete ^p`],
  [`- [x] ${pills(2)}\n- [ ] ${pills(1)}`, `- [x] ${pills(2)}\n- [x] ${pills(1)} ${done}`],
  [
    '- [ ] Air [repeat:: every day]',
    '- [ ] Air [repeat:: every day]\n- [x] Air [repeat:: every day] [completion:: 2027-03-05]',
  ],
  ['- [ ] Air 🔁 every so often', '- [x] Air 🔁 every so often'],
  ['- [ ] Explain `🔁 every day`', '- [x] Explain `🔁 every day`'],
  ['- [/] Air 📅 2027-03-01 🏁 delete', '- [x] Air 📅 2027-03-01 🏁 delete'],
  [`- [-] ${pills(1)}`, `- [-] ${pills(1)}`],
])('checking %j gives %j', (before, after) => {
  expect(checked(before)).toBe(after)
})

test.each([
  [
    '🔁 every month 🛫 2027-01-20 ⏳ 2027-01-29 📅 2027-01-31',
    '🔁 every month 🛫 2027-02-17 ⏳ 2027-02-26 📅 2027-02-28',
  ],
  [
    '⏰ 2027-03-26 02:30 🔁 every 2 days 📅 2027-03-27',
    '⏰ 2027-03-28 02:30 🔁 every 2 days 📅 2027-03-29',
  ],
  ['🔁 every week when done ⌛ 2026-01-01 #yard', '🔁 every week when done ⌛ 2027-03-12 #yard'],
  [
    '🔁\uFE0Fevery week due: 2027-03-01 2:00-3:00 pm',
    '🔁\uFE0Fevery week due: 2027-03-08 2:00-3:00 pm',
  ],
  ['🆔 a1 ⛔ b2,c3 ⏫ 🔁 every day ➕ 2027-01-01', '⏫ 🔁 every day'],
  ['⛔ not the roses 🔁 every day', '⛔ not the roses 🔁 every day'],
])('after "%s" comes "%s"', (before, after) => {
  expect(nextOccurrence(`Mow ${before}`, calendar)).toBe(`Mow ${after}`)
})

test('unchecking leaves a next occurrence that was edited', () => {
  const edited = `- [ ] More ${pills(2)}`
  expect(checked(`${edited}\n- [x] ${pills(1)} ${done}`, false)).toBe(
    `${edited}\n- [ ] ${pills(1)}`,
  )
})

test('a task repeats within its card of a canvas', () => {
  const canvasOf = (text: string) =>
    JSON.stringify({ nodes: [{ id: 'a', type: 'text', x: 0, y: 0, width: 9, height: 9, text }] })
  const canvas = canvasOf(`- [ ] ${pills(1)}`)
  const markdown = asMarkdown('canvas', canvas)
  const { edits } = checkTask(markdown, openTasksOf(markdown)[0].key, true, calendar)
  expect(applyEdits(canvas, sourceEdits('canvas', canvas, edits))).toBe(
    canvasOf(checked(`- [ ] ${pills(1)}`)),
  )
})

test('a task in progress or with another mark reminds, and a cancelled one does not', () => {
  const text = [...'/-x>'].map((state) => `- [${state}] Call ⏰ 2027-03-01 09:00`).join('\n')
  expect(openTasksOf(text)).toMatchObject([
    { status: 'inProgress', remindAt: '2027-03-01T09:00' },
    { status: 'open', remindAt: '2027-03-01T09:00' },
  ])
})

test('times go before the fields of the Tasks plug-in, and a snooze that it copies has no effect', () => {
  const line = rescheduleLine('Pills ^p', { day: '2027-03-01', time: '09:00', rule: 'every day' })
  const later = postponeLine(line, '2027-03-01T10:00')
  expect(later).toBe('Pills 💤 2027-03-01 10:00 ⏰ 09:00 🔁 every day 📅 2027-03-01 ^p')
  expect(dueIn(later)).toMatchObject({ due: '2027-03-01', dueTime: '10:00' })
  expect(dueIn(later.replace('01 ^p', '02')).remindAt).toBe('2027-03-02T09:00')
})

const body = fc
  .tuple(
    fc.constantFrom('Pills', '2 pills', '**Pay** 12 #home', '[[Lease]] $x^2$', '薬 👩‍⚕️', '⏫ Call'),
    fc.constantFrom(
      '',
      '🔁 every day',
      '🔁 every day when done',
      '[repeat:: every month]',
      '🔁 often',
    ),
    fc.constantFrom(
      '',
      '📅 2027-03-06',
      '⏰ 09:00 📅 2027-01-31',
      'due: 2027-03-01 2:00-3:00 pm',
      '[due:: 2027-03-01T09:30]',
      '(due 2027-03-01)',
      '⏰ 2027-03-01 7am',
      '📅 2027-03-03 ⏰ 2027-03-01 08:00',
      '⏰ 08:00 ⏳ 2027-03-01',
    ),
    fc.constantFrom('', '#tag', '^id', '🆔 a1', '🛫 2027-01-01', '🏁 delete'),
  )
  .map((parts) => parts.filter(Boolean).join(' '))

test('a rescheduled task reads as requested, and keeps its words and other fields', async () => {
  const change = fc.record({
    day: fc.constantFrom(undefined, null, '2028-02-29'),
    time: fc.constantFrom(undefined, null, '23:30'),
    rule: fc.constantFrom(undefined, null, 'every 2 weeks'),
  })
  const restOf = (line: string) => {
    const { due: _due, alarm: _alarm, rule: _rule, ...others } = fieldsIn(line)
    return [wordsIn(line), ...Object.values(others).map((field) => field?.text)]
  }
  await fc.assert(
    fc.property(body, change, (line, parts) => {
      const after = rescheduleLine(line, parts)
      const was = scheduleOf(line)
      const { day = was.day, time = was.time, rule = was.rule } = parts
      expect(scheduleOf(after)).toMatchObject(day === null ? { day, rule } : { day, time, rule })
      expect(restOf(after)).toEqual(restOf(line))
      expect(rescheduleLine(after, parts)).toBe(after)
    }),
    runs,
  )
})

test('postponing, also twice, does not affect the next occurrence', async () => {
  await fc.assert(
    fc.property(body, (line) => {
      const once = postponeLine(line, '2027-03-07T10:00')
      if (once === null) return
      const twice = postponeLine(once, '2027-03-08T11:00')
      expect(dueIn(twice).remindAt).toBe('2027-03-08T11:00')
      expect(nextOccurrence(twice, calendar)).toBe(nextOccurrence(line, calendar))
    }),
    runs,
  )
})

test('a check touches one task, a retry adds nothing, and Undo restores the text', async () => {
  const bodies = fc.array(body, { minLength: 1, maxLength: 3 })
  const box = fc.constantFrom('- [ ] ', '1. [/] ', '> * [ ] ')
  const picks = fc.array(fc.nat(), { minLength: 1, maxLength: 3 })
  await fc.assert(
    fc.property(bodies, box, fc.constantFrom('\n', '\r\n'), picks, (lines, lead, end, turns) => {
      let text = [...lines, lines[0]].map((line) => lead + line + end).join('')
      for (const turn of turns) {
        const open = openTasksOf(text)
        const task = open[turn % open.length]
        if (task === undefined) return
        const { edits, undo, nextKey } = checkTask(text, task.key, true, calendar)
        const after = applyEdits(text, edits)
        expect(after.startsWith(text.slice(0, text.lastIndexOf('\n', task.offset - 1) + 1))).toBe(
          true,
        )
        expect(after.endsWith(text.slice(task.offset))).toBe(true)
        for (const changed of tasksOf(undo.after)) expect(wordsIn(changed.text)).toBe(task.markdown)
        expect(nextKey !== null).toBe(task.rule?.startsWith('every') ?? false)
        expect(checkTask(after, task.key, true, calendar)?.edits ?? []).toEqual([])
        expect(applyEdits(after, undoTaskChange(after, undo).edits)).toBe(text)
        text = after
      }
    }),
    runs,
  )
})

test.each([
  ['scheduled', '⏳'],
  ['start', '🛫'],
] as const)('the %s date takes a time', (name, sign) => {
  const change = { day: '2027-03-02', time: '15:00' }
  expect(replanLine(`Sow ${sign} 2027-03-01`, name, change)).toBe(`Sow ⏰ 15:00 ${sign} 2027-03-02`)
})

test('a task that is moved in the agenda stands on that day, and keeps its words', async () => {
  const remindsLater = fc.constant(`${pills(1)} ⏰ 2027-03-02 09:00`)
  const day = '2027-03-04'
  await fc.assert(
    fc.property(
      fc.oneof({ arbitrary: body, weight: 9 }, remindsLater),
      fc.boolean(),
      (line, isPostponed) => {
        const before = (isPostponed && postponeLine(line, '2027-03-07T10:00')) || line
        const after = rescheduleInAgenda(before, { day })
        expect(agendaScheduleOf(openTasksOf(`- [ ] ${after}`)[0]).day).toBe(day)
        expect(wordsIn(after)).toBe(wordsIn(before))
      },
    ),
    runs,
  )
  expect(rescheduleInAgenda('Sow ⏳ 2027-03-01', { day })).toBe(`Sow ⏳ ${day}`)
})
