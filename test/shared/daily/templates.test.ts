import { expect, test } from 'vitest'
import { fillTemplate, insertTemplate, isTemplate } from '../../../src-shared/daily/templates.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { addDays, isDate, isTimeOfDay } from '../../../src-shared/time/local-time.ts'

const values = { date: '2027-01-02', time: '14:05:09', title: 'Costs in $& {{date}}' }

test.each([
  ['{{date}} {{time}}', '2027-01-02 14:05'],
  ['# {{title}}', '# Costs in $& {{date}}'],
  ['{{ Date }}', '2027-01-02'],
  ['{{date:dddd, MMMM Do YYYY}}', 'Saturday, January 2nd 2027'],
  ['{{date:ddd D MMM YY}} {{time:h:mm:ss a}}', 'Sat 2 Jan 27 2:05:09 pm'],
  ['{{date:GGGG-[W]WW [Q]Q}}', '2026-W53 Q1'],
  ['{{date:gggg-[W]ww}} {{date:ggggww}} {{date:gg年w周}}', '2027-W01 202701 27年1周'],
  ['{{date:DDDD dd E}} {{date:LL}}', '002 Sa 6 January 2, 2027'],
  [
    '{{date:D de MMMM}}, {{date:GGGG week WW}}, {{date:GGGG-wWW}}',
    '2 de January, 2026 week 53, 2026-w53',
  ],
  ['{{date:YYYY-MM-DDTHH:mm Log, to do}}', '2027-01-02T14:05 Log, to do'],
  ['{{yesterday}} {{tomorrow:D}} {{monday:MM-DD}} {{sunday:MM-DD}}', '2027-01-01 3 12-28 12-27'],
  ['{{date+1M:MM-DD}} {{date-1w}} {{time+10m}}', '02-02 2026-12-26 14:15'],
  ['{{weather}} {date} {{date', '{{weather}} {date} {{date'],
])('%s is filled in', (template, filled) => {
  expect(fillTemplate(template, values).text).toBe(filled)
})

test('only real dates and times are accepted', () => {
  const dates = ['2028-02-29', '2027-02-29', '2027-13-01', '27-01-01', '2027-01-01 ']
  expect(dates.map(isDate)).toEqual([true, false, false, false, false])
  expect(['23:59', '23:59:59', '24:00', '7:00'].map(isTimeOfDay)).toEqual([
    true,
    true,
    false,
    false,
  ])
  expect(addDays('2026-12-31', 1)).toBe('2027-01-01')
})

test('notes in a notebook called Templates are templates, at any depth', () => {
  const notebooks = ['Templates', 'Vault/templates', 'Templates/Work', 'My Templates', null]
  const found = notebooks.map((notebook) => isTemplate({ notebook, trashed: false }))
  expect(found).toEqual([true, true, true, false, false])
  expect(isTemplate({ notebook: 'Templates', trashed: true })).toBe(false)
})

const meeting = '---\ntype: meeting\npeople:\n  - Mira\n---\n## Agenda\n'

test.each([
  ['plain text at the cursor', 'a | b', 'X', 'a X| b'],
  ['into an empty note', '|', meeting, `${meeting}|`],
  [
    'properties at the top',
    'Intro\n|',
    meeting,
    meeting.replace('## A', 'Intro\n## A').concat('|'),
  ],
  [
    'only the missing properties',
    '---\nType: call\n---\n|',
    meeting,
    '---\nType: call\npeople:\n  - Mira\n---\n## Agenda\n|',
  ],
  ['below the properties that hold the cursor', '---\na: |1\n---', 'X', '---\na: 1\n---\nX|'],
  ['properties that end without a line end', 'Text|', '---\na: 1\n---', '---\na: 1\n---\nText|'],
  ['with the line ends of the note', 'a\r\n|', 'b\nc\n', 'a\r\nb\r\nc\r\n|'],
])('a template is inserted: %s', (_name, marked, template, expected) => {
  const text = marked.replace('|', '')
  const { edits, cursor } = insertTemplate(text, marked.indexOf('|'), template)
  const after = applyEdits(text, edits)
  expect(`${after.slice(0, cursor)}|${after.slice(cursor)}`).toBe(expected)
})
