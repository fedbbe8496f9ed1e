/** The `tasks` fences of docs/task-queries.md. Today is Saturday, 2025-03-15. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { queryPage, showQuery } from '../../../src-main/logic/evaluator/dataview/results.ts'
import { dateLengthMax, readDayRange } from '../../../src-main/logic/evaluator/tasks/day-range.ts'
import { runTasks } from '../../../src-main/logic/evaluator/tasks/run-tasks.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import * as limits from '../../../src-shared/views/limits.ts'
import { cases } from '../../support/volume.ts'
import { environmentOf, finish } from './vault.ts'

const files = {
  'Home/Chores (old).md': `---
topic: house
---
## Inside
- [ ] Bins #house 🔁 every Sunday 📅 2025-03-16
- [/] Paint #house/hall #diy 🆔 p1 🔽 🛫 2025-03-01
  - [ ] Hang (pictures) ⛔ p1
## Outside
- [x] Mow ➕ 2025-02-28 📅 2025-03-10 ✅ 2025-03-15
- [-] Dig ❌ 2024-12-31
`,
  'Work/2025/2025-03-15.md': `- [ ] Report ⏫ 📅 2025-03-14 ^r1
- [ ] Call [scheduled:: 2025-03-15] [priority:: medium]
- [>] Trip 🔁 every so often 🛫 2025-03-20 📅 2025-04-01
`,
  'Open.md': '---\nTQ_extra_instructions: not done\nTQ_show_due_date: false\n---\n',
}

function shown(source: string, self = 'Chores (old)') {
  const environment = environmentOf(files, self)
  const { vault } = environment
  return queryPage(showQuery(finish(runTasks(source, environment)), vault), vault, 0, 500)
}

const textOf = (cell) => cell.text ?? (cell.name ? `#${cell.name}` : cell)
const namesOf = (rows) => rows.map(({ cells }) => textOf(cells[0]).split(' ')[0]).join(' ')
const all = 'Paint Report Bins Call Hang Trip Mow Dig'

const answers = [
  ['', all],
  ['Not Done', 'Paint Report Bins Call Hang Trip'],
  ['done', 'Mow Dig'],
  ['status.type is IN_PROGRESS', 'Paint'],
  ['status.type is not todo', 'Paint Mow Dig'],
  ['status.name includes unknown', 'Trip'],
  ['due before today', 'Report Mow'],
  ['due on tomorrow', 'Bins'],
  ['due on or after yesterday', 'Report Bins Trip'],
  ['due this week', 'Report Bins Mow'],
  ['due before this week', ''],
  ['due after this week', 'Trip'],
  ['due in or before this month', 'Report Bins Mow'],
  ['due before in two weeks', 'Report Bins Mow'],
  ['done today\ncreated last month', 'Mow'],
  ['cancelled in 2024', 'Dig'],
  ['starts before today\nnot done', 'Paint Report Bins Call Hang'],
  ['happens next week', 'Trip'],
  ['happens today', 'Call'],
  ['no happens date', 'Hang Dig'],
  ['has scheduled date', 'Call'],
  ['path does not include home', 'Report Call Trip'],
  ['folder includes 2025/', 'Report Call Trip'],
  ['root includes 2025', ''],
  ['filename includes (old).md\nheading includes out', 'Mow Dig'],
  ['tags include #house', 'Paint Bins'],
  ['tag regex matches /#HOUSE$/i', 'Bins'],
  ['has tags\ntags do not include diy', 'Bins'],
  ['description includes 2025', ''],
  ['description regex matches /^Report$/', 'Report'],
  ['priority is above none', 'Report Call'],
  ['priority is below none', 'Paint'],
  ['priority is not none\npriority high', 'Report'],
  ['is recurring', 'Bins'],
  ['recurrence includes every week', 'Bins'],
  ['is blocked', 'Hang'],
  ['is blocking\nis not blocked\nhas id', 'Paint'],
  ['exclude sub-items\nheading includes Inside', 'Paint Bins'],
  ['(has tags) OR (done) AND (has due date)', 'Paint Bins Mow'],
  ['( (has tags) OR (done) ) AND NOT (has due date)', 'Paint Dig'],
  ['(done) XOR (has due date) AND (no tags)', 'Report Trip Dig'],
  ['NOT ((done) OR (no tags))', 'Paint Bins'],
  ['"is blocked" OR "is recurring"', 'Bins Hang'],
  ['[description includes s)] OR [done]', 'Hang Mow Dig'],
  ['(description includes (pictures)) OR ( tag includes #diy )', 'Paint Hang'],
  ['(description regex matches /(Mow|Dig)/) AND (path includes {{query.file.path}})', 'Mow Dig'],
  ['# {{note}}\r\n(done) AND \\\r\n  (no due date) {{! why }}', 'Dig'],
  [`tag includes {{query.file.property('topic')}}`, 'Paint Bins'],
  ['sort by due', 'Mow Report Bins Trip Paint Call Hang Dig'],
  ['sort by status reverse\nsort by description\nlimit to 3 tasks', 'Dig Mow Bins'],
  ['sort by priority\nlimit 2', 'Report Call'],
  ['sort by tag\nlimit 2', 'Bins Paint'],
  ['sort by tag 2\nlimit 2', 'Paint Bins'],
  ['hide edit button\nignore global query', all],
]

test.each(answers)('%j finds its tasks in order', (source, names) => {
  const { failure, problems, rows } = shown(source)
  expect([failure, problems, namesOf(rows)]).toEqual([null, [], names])
})

const { now } = environmentOf({})

test.each([
  ['2025-03-20 2025-03-01', '2025-03-01', '2025-03-20'],
  ['2024-02', '2024-02-01', '2024-02-29'],
  ['2025-W01', '2024-12-30', '2025-01-05'],
  ['in 2025-Q2', '2025-04-01', '2025-06-30'],
  ['last quarter', '2024-10-01', '2024-12-31'],
  ['next year', '2026-01-01', '2026-12-31'],
  ['2025-03-01 Saturday', '2025-03-01'],
  ['[[2025-03-01]]', '2025-03-01'],
  ['this day', '2025-03-15'],
  ['14 days ago', '2025-03-01'],
  ['next monday', '2025-03-17'],
  ['friday', '2025-03-14'],
  ['25th May 2023', '2023-05-25'],
  ['May 5, 12 noon', '2025-05-05'],
  ['5 May 10 in the morning', '2025-05-05'],
  ['May 12 noon', '2025-05-12'],
  ['May 5, 23', '2023-05-05'],
  ['1 month after 2025-01-31', '2025-02-28'],
  ['1 year before 29 February 2024', '2023-02-28'],
])('the days of %s', (text, first, last = first) => {
  expect(readDayRange(text, now)).toEqual({ first, last })
})

test('dateLengthMax holds at its edge', () => {
  const read = (length: number) => readDayRange(`this${'week'.padStart(length - 4)}`, now)
  expect(read(dateLengthMax)).not.toBeNull()
  expect(read(dateLengthMax + 1)).toBeNull()
})

test.each([
  [
    'group by tags\nnot done\nlimit groups 2',
    ['(No tags): Report Call', '#diy: Paint', '#house: Bins', '#house/hall: Paint'],
  ],
  ['done\ngroup by due', ['2025-03-10 Monday: Mow', 'No due date: Dig']],
  [
    'limit 3\ngroup by root reverse\ngroup by priority',
    [
      'Work/ › High priority: Report',
      'Home/ › Normal priority: Bins',
      'Home/ › Low priority: Paint',
    ],
  ],
  ['done\ngroup by backlink', ['Chores (old) > Outside: Mow Dig']],
])('%j has its groups', (source, expected) => {
  const { groups, rows } = shown(source)
  const lines = groups.map(
    ({ value, offset, count }) =>
      `${textOf(value)}: ${namesOf(rows.slice(offset, offset + count))}`,
  )
  expect(lines).toEqual(expected)
})

test('a task in two groups is counted once', () => {
  expect(shown('group by tags\nlimit 1')).toMatchObject({
    total: 2,
    counts: { total: 1, matching: 8 },
  })
  expect(shown('hide task count').counts).toBeNull()
})

test.each([
  ['', 'Bins #house 🔁 every Sunday 📅 2025-03-16', 'Chores (old) > Inside'],
  ['short mode', 'Bins #house 🔁 📅', 'Chores (old)'],
  [
    'hide tags\nhide recurrence rule\nhide backlinks\nshow urgency',
    'Bins 📅 2025-03-16 `10.29`',
    undefined,
  ],
])('the layout %j', (source, text, link) => {
  const { cells } = shown(`is recurring\n${source}`).rows[0]
  expect([textOf(cells[0]), cells[1]?.label]).toEqual([text, link])
})

test('the note gives a query its day and its defaults', () => {
  expect(namesOf(shown('happens {{query.file.filenameWithoutExtension}}', '2025-03-15').rows)).toBe(
    'Call',
  )
  expect(shown('due before today', 'Open').rows.map(({ cells }) => cells[0])).toEqual(['Report ⏫'])
})

test.each([
  ['urgent only', '“urgent only”'],
  ['filter by function task.isDone', 'needs JavaScript'],
  ['group by function task.due', 'needs JavaScript'],
  ['(done) OR (soon)', '“soon”'],
  ['(done) or (has tags)', '“or (has tags)”'],
  ['(done) OR (has tags', 'understand'],
  ['due after 2025-03-01 and due before 2025-03-09', 'valid date'],
  ['due today or tomorrow', 'valid date'],
  ['due 2025-02-30', 'valid date'],
  ['due 2025-W53', 'valid date'],
  ['due in May', 'valid date'],
  ['due date is invalid', '“due date is invalid”'],
  ['path includes {{title}}', '“{{title}}”'],
  ['tag includes <% name %>', '“<% name %>”'],
  ['status.name includes Waiting', 'custom statuses'],
  ['description regex matches /a(?=b)/', 'look ahead'],
  ['sort by color', '“sort by color”'],
  ['hide everything', '“hide everything”'],
])('%j is refused with its line', (line, cause) => {
  expect(shown(`not done\n\n${line}`)).toMatchObject({
    rows: [],
    failure: { line: 3, message: expect.stringContaining(cause), expression: { text: line } },
  })
})

test('a line without effect is named beside the tasks', () => {
  const { total, problems } = shown('explain\nshow tree\nsort by due desc')
  expect([total, problems.map(({ line }) => line)]).toEqual([8, [1, 2, 3]])
})

test.each([
  ['baseLengthMax', baseLengthMax, (n) => '#'.repeat(n)],
  ['expressionLengthMax', limits.expressionLengthMax, (n) => 'path includes '.padEnd(n, 'a')],
  ['expressionDepthMax', limits.expressionDepthMax, (n) => `${'('.repeat(n)}done${')'.repeat(n)}`],
  ['sortKeysMax', limits.sortKeysMax, (n) => 'group by due\n'.repeat(n)],
])('%s holds at its edge', (name, max, queryOf) => {
  expect(shown(queryOf(max)).failure).toBeNull()
  expect(shown(queryOf(max + 1)).failure.message).toContain(name)
})

test('any damaged query ends with rows or a fault', async () => {
  const sources = fc.constantFrom(...answers.map(([source]) => source))
  const signs = fc.constantFrom('', ...'()[]{}"\\/#\n 9', ' OR ', 'NOT ', '99999 years ago', '0000')
  await fc.assert(
    fc.property(sources, fc.nat(40), fc.nat(12), signs, (source, at, length, sign) => {
      const page = shown(source.slice(0, at) + sign + source.slice(at + length))
      expect(JSON.parse(JSON.stringify(page))).toStrictEqual(page)
    }),
    cases(300),
  )
})
