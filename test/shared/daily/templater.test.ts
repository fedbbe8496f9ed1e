import { EditorState } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { templateInsertion } from '../../../src-renderer/features/daily/template-insertion.ts'
import { commandLengthMax } from '../../../src-shared/daily/templater.ts'
import { fillTemplate, isOfferedAsTemplate } from '../../../src-shared/daily/templates.ts'

const values = { date: '2027-01-31', time: '14:05:09', title: '2024-02-28', notebook: 'Work/Log' }
const fill = (template: string, more = {}) => fillTemplate(template, { ...values, ...more })

afterEach(() => vi.unstubAllEnvs())

test.each([
  ['<% tp.file.title %> <%tp.file.title%> {{date}}', '2024-02-28 2024-02-28 2027-01-31'],
  ['<% tp.date.now() %>', '2027-01-31'],
  ['<% tp.date.now("dddd, MMMM Do YYYY") %>', 'Sunday, January 31st 2027'],
  [`<% tp.date.now('YYYY-MM-DD', -7) %>`, '2027-01-24'],
  ['<% tp.date.now("YYYY-MM-DD", "P1M") %>', '2027-02-28'],
  ['<% tp.date.now("YYYY-MM-DD", "P-1Y") %>', '2026-01-31'],
  ['<% tp.date.now("YYYY-MM-DD HH:mm", "-P1WT2H") %>', '2027-01-24 12:05'],
  ['<% tp.date.now("YYYY-MM-DD", 1, tp.file.title, "YYYY-MM-DD") %>', '2024-02-29'],
  ['<% tp.date.now("ddd D", 0, "5 March 2024", "D MMMM YYYY") %>', 'Tue 5'],
  ['<% tp.date.now("YYYY-MM-DD", 0, "Week 2021-W01", "GGGG-[W]WW") %>', '2021-01-04'],
  ['<% tp.date.now("gggg-[W]ww", "P-1W", "2021-W01", "gggg-[W]ww") %>', '2020-W52'],
  ['<% tp.date.now("yyyy-[M]MM", "P1M", "2024-M12", "yyyy-[M]MM") %>', '2025-M01'],
  ['[[<% tp.date.yesterday() %>]] <% tp.date.tomorrow("D.M.") %>', '[[2027-01-30]] 1.2.'],
  [
    '<% tp.file.folder() %> <% tp.file.folder(false) %> <% tp.file.folder(true) %>',
    'Log Log Work/Log',
  ],
  [
    '[[<% tp.date.now("YYYY-MM-DD", -1, tp.file.title, "YYYY-MM-DD") %> | << Before]]',
    '[[2024-02-27 | << Before]]',
  ],
  ['<% tp.date.now("D", 1, "2024-05-21-Tuesday", "YYYY-MM-DD-dddd") %>', '22'],
  ['<% tp.file.creation_date() %>', '2027-01-31 14:05'],
  ['<% "---" %>\na: <% tp.file.title %>\n<% "---" %>\n', '---\na: 2024-02-28\n---\n'],
  ['<% "a\\n\\"b\\"" %>', 'a\n"b"'],
  ['a\n\n<%- "b" -%>\n\nc', 'a\nb\nc'],
  ['a\r\n<%- "b" -%>\r\nc', 'abc'],
  ['a \n<%_ "b" _%>\n\n<%_ "c" %>', 'abc'],
])('%j becomes %j', (template, text) => {
  expect(fill(template)).toEqual({ text, cursor: null, skipped: 0, questions: [] })
})

test.each([
  ['"2026-Q2", "YYYY-[Q]Q"', '2026-04-01 00:00'],
  ['"2026-123", "YYYY-DDDD"', '2026-05-03 00:00'],
  ['"2026-05-01 2:05 pm", "YYYY-MM-DD h:mm a"', '2026-05-01 14:05'],
  ['"2026-05-01 12:05 AM", "YYYY-MM-DD LT"', '2026-05-01 00:05'],
  ['"2026-05-01 2:05 pm"', '2026-05-01 14:05'],
  ['"2026-05-01T14:05:09"', '2026-05-01 14:05'],
  ['"2026-05-01T23:05:09.120Z"', '2026-05-02 01:05'],
  ['"20260501T1405-0400"', '2026-05-01 20:05'],
  ['"2026-123"', '2026-05-03 00:00'],
  ['"2026-W53-5"', '2027-01-01 00:00'],
  ['"2026-05-01 Friday"', '2026-05-01 00:00'],
  ['"1.5.99 905", "D.M.YY Hmm"', '1999-05-01 09:05'],
  ['"9:30", "H:mm"', '2027-01-31 09:30'],
])('the reference %s is %s', (reference, expected) => {
  vi.stubEnv('TZ', 'Europe/Berlin')
  expect(fill(`<% tp.date.now("YYYY-MM-DD HH:mm", 0, ${reference}) %>`).text).toBe(expected)
})

test('weeks follow the given rule', () => {
  const template =
    '<% tp.date.weekday("MM-DD", 0) %> <% tp.date.now("ww") %> {{date:ww}} {{monday:D}}'
  expect(fill(template).text).toBe('01-31 06 06 1')
  expect(fill(template, { weeks: { firstDay: 1, januaryDay: 4 } }).text).toBe('01-25 04 04 25')
})

test('an existing note gives its own dates', () => {
  const created = { date: '2020-05-06', time: '07:08' }
  const modified = { date: '2021-01-02', time: '03:04' }
  const template = '<% tp.file.creation_date() %> <% tp.file.last_modified_date("L") %>'
  expect(fill(template, { created, modified }).text).toBe('2020-05-06 07:08 01/02/2021')
})

test('`Z` is the offset of the local zone on that day', () => {
  vi.stubEnv('TZ', 'Europe/Berlin')
  const template = '<% tp.date.now("YYYY-MM-DDTHH:mmZ") %> <% tp.date.now("Z", "P6M") %>'
  expect(fill(template).text).toBe('2027-01-31T14:05+01:00 +02:00')
})

const unknown = [
  '<%* tR += "{{date}}" -%>',
  '<%+ tp.file.title %>',
  '<%- await tp.system.prompt(question) -%>',
  '<% tp.file.title.replace("a", "b") %>',
  '<% tp.date.now("YYYY") + tp.date.now("MM") %>',
  '<% tp.date.now("YYYY", "soon") %>',
  '<% tp.date.now("YYYY", 99999999999) %>',
  '<% tp.date.now("YYYY", 0, "Untitled", "YYYY-MM-DD") %>',
  '<% tp.date.now("YYYY", 0, "2023-02-30", "YYYY-MM-DD") %>',
  '<% tp.date.now("YYYY", 0, "2026 AD", "YYYY N") %>',
  '<% tp.date.now("YYYY", 0, "1 Mai 2026", "D MMMM YYYY") %>',
  '<% tp.date.now("YYYY", 0, "2027-W53", "GGGG-[W]WW") %>',
  '<% tp.date.now("YYYY", 0, "2026-366", "YYYY-DDDD") %>',
  '<% tp.date.now("YYYY", 0, "2026-05-01 14:05 EST") %>',
  '<% tp.file.constructor() %>',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a template's own code
  '<% `${process.exit()}` %>',
  '<% %>',
]

test.each(unknown)('%s stays as written, and is counted', (command) => {
  const text = `a\n${command}\nb`
  expect(fill(text)).toEqual({ text, cursor: null, skipped: 1, questions: [] })
})

test('a command beyond the limit stays', () => {
  const quoted = (length: number) => `<% "${'a'.repeat(length - 2)}" %>`
  expect(fill(quoted(commandLengthMax)).skipped).toBe(0)
  expect(fill(quoted(commandLengthMax + 1)).skipped).toBe(1)
})

test('the cursor goes to the lowest number, and the other marks vanish', () => {
  const template = '# <% tp.file.title %>\n<% tp.file.cursor(2) %>\n- <% tp.file.cursor(1) %>\n'
  expect(fill(template)).toEqual({
    text: '# 2024-02-28\n\n- \n',
    cursor: 16,
    skipped: 0,
    questions: [],
  })
})

test.each([
  ['---\nmood: <% tp.file.cursor() %>\n---\nText', '---\na: 1\nmood: |\n---\nOld Text'],
  ['---\nmood: ok\n---\nDear <% tp.file.cursor() %>,', '---\na: 1\nmood: ok\n---\nOld Dear |,'],
  ['---\na: <% tp.file.cursor() %>\n---\nText', '---\na: 1\n---\nOld Text|'],
])('inserting %j places the cursor', (template, expected) => {
  const doc = '---\na: 1\n---\nOld '
  const { text, cursor } = fill(template)
  const before = EditorState.create({ doc, selection: { anchor: doc.length } })
  const { state } = templateInsertion(before, text, cursor)
  const { head } = state.selection.main
  expect(`${state.sliceDoc(0, head)}|${state.sliceDoc(head)}`).toBe(expected)
})

test('folders that vaults use for templates are offered', () => {
  const offered = ['Meta/_templates', '99 Templater/Daily', 'Templates', 'Temple', null].map(
    (notebook) => isOfferedAsTemplate({ notebook, trashed: false }),
  )
  expect(offered).toEqual([true, true, true, false, false])
})

test('any title reads back from a property, and unknown commands stay whole', async () => {
  const signs = fc.constantFrom(...'ab1 :#"\'[]{}*|-<%>&!,', 'tp.file.title', '<% "x" %>')
  const titles = fc.array(signs, { minLength: 1, maxLength: 8 }).map((each) => each.join(''))
  const cursors = fc.constantFrom('', '<% tp.file.cursor() %>')
  await fc.assert(
    fc.property(titles, cursors, fc.subarray(unknown), (title, cursor, commands) => {
      const body = commands.join('\n')
      const template = `<% "---" %>\nname: ${cursor}<% tp.file.title %>\n---\n${body}`
      const { text, skipped } = fill(template, { title })
      const [, yaml, rest] = text.split(/^---\n/m)
      expect([parse(yaml), rest, skipped]).toEqual([{ name: title }, body, commands.length])
    }),
  )
})
