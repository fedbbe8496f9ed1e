/** The report's lines about what will not work, by note. */
import { expect, test } from 'vitest'
import { checkedLengthMax } from '../../../src-main/features/import/plug-in-code.ts'
import { type Files, zipOf } from './exports.ts'
import { read } from './items.ts'

const fence = (language: string, source: string) => `\`\`\`${language}\n${source}\n\`\`\`\n`
const board = '---\n\nkanban-plugin: board\n\n---\n\n## To do\n\n- [ ] Paint\n'
const view = (filter: string) =>
  `views:\n  - type: table\n    name: All\n    filters: '${filter}'\n`

async function linesOf(files: Files, path: string): Promise<readonly string[]> {
  const { lines } = await read('a.zip', zipOf(files))
  return lines.filter((line) => line.startsWith(`warning ${path}: `))
}

test.for([
  ['A.md', board, /Kanban board/],
  ['A.md', `\ufeff${board.replaceAll('\n', '\r\n')}`, /Kanban board/],
  ['A.md', Buffer.from(`\ufeff${board}`, 'utf16le'), /Kanban board/],
  ['A.md', `${fence('dataviewjs', 'dv.list([])')}Today: \`$= dv.current().x\``, /2 scripts stay/],
  ['A.md', board.replaceAll('\n', '\r'), /Kanban board/],
  ['A.md', '<%* tR += 1 %>', /1 script stays/],
  ['A.md', fence('dataview', 'CALENDAR file.day').repeat(2), /A query won’t work: .*CALENDAR/],
  ['A.md', fence('dataview', 'TABLE nothing(x)'), /A query won’t work: .*nothing/],
  ['A.md', fence('dataview', 'LIST FROM csv("a.csv")'), /A query won’t work/],
  ['A.md', fence('dataview', 'TABLE file.lists'), /A query won’t work/],
  ['A.md', 'It is `= nothing(this.x)`.', /A query won’t work: .*nothing/],
  ['A.md', fence('tasks', 'path includes {{query.file.path}}\nmake tea'), /“make tea”/],
  ['A.md', fence('base', view('nothing(1)')), /A query won’t work: .*nothing/],
  ['A.base', view('nothing(1)'), /A query won’t work: .*nothing/],
] as const)('%s with %j has one line', async ([path, text, line]) => {
  const lines = await linesOf({ [path]: text, 'B.md': 'Plain' }, path)
  expect(lines.filter((each) => !each.includes('UTF-'))).toEqual([expect.stringMatching(line)])
})

test.for([
  'The property kanban-plugin: board makes a board.',
  fence('dataview', 'LIST FROM [[]] OR outgoing([[Gone]]) OR "Gone" WHERE this.file.name = up'),
  fence('dataview', 'TASK WHERE due = date(<% tp.file.title %>)'),
  fence('dataview', 'LIST WHERE file.day = date({{date}})'),
  fence('tasks', 'not done\ndue before {{date}}\npath includes {{query.file.path}}'),
  fence('base', view('file.hasLink(this.file)')),
  `\`\`\`\`\n${fence('dataview', 'CALENDAR x')}\`\`\`\`\n`,
  'Rated `= this.rating`, and `=SUM(A1:A2)` in a spreadsheet.',
])('%j has none', async (text) => {
  expect(await linesOf({ 'A.md': text }, 'A.md')).toEqual([])
})

test('every note is named, however many there are', async () => {
  const paths = Array.from({ length: 30 }, (_, number) => `Boards/${number + 10}.md`)
  const { lines } = await read('a.zip', zipOf(Object.fromEntries(paths.map((p) => [p, board]))))
  expect(lines.map((line) => /^warning (.*?):/.exec(line)?.[1])).toEqual(paths)
})

test('the queries of a note above the limit are not checked', async () => {
  const text = fence('dataview', 'CALENDAR x').padEnd(checkedLengthMax, 'a')
  expect(await linesOf({ 'A.md': text }, 'A.md')).toHaveLength(1)
  expect(await linesOf({ 'A.md': `${text}a` }, 'A.md')).toEqual([])
})
