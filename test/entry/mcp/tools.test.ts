/** Each tool, through the SDK's client, beside a running device. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  choicesMax,
  nameLengthMax,
  pageLengthMax,
  pageRowsDefault,
  pageRowsMax,
  publishedLengthMax,
  textLengthMax,
  valueLengthMax,
} from '../../../src-main/entry/mcp/limits.ts'
import { pageOf } from '../../../src-main/entry/mcp/pages.ts'
import { Household } from '../../app/support/devices.ts'
import { connectAssistant } from './support.ts'
import { canvasWith, importVault, startApp } from './vault.ts'

const house = new Household()
const dir = await house.newDir()
const app = await startApp(house, dir)
const assistant = await connectAssistant(dir, ['--write'])
const { call, refusal } = assistant
const textOf = async (note: string, more = {}) => (await call('read_note', { note, ...more })).text
const create = async (text: string, more = {}) => (await call('create_note', { text, ...more })).id
const column = async (key: string, tool: string, args = {}) =>
  (await call(tool, args)).results.map((row) => row[key])

beforeAll(() =>
  importVault(house, dir, {
    'House/Roof.md':
      'Ask [[Ada]] about slates. #repair\n\n- [ ] Order slates 📅 2027-03-01\n- [/] Measure\n',
    'House/Garden/Beds.md': '- [ ] Water 🔁 every week 📅 2027-02-01\n',
    'House/Board.canvas': canvasWith('- [ ] Paint the shutters'),
    'Ada.md': '---\nrating: 7\npath: north\n---\nA roofer.\n',
    'People.md': '![[People.base#Rated]]',
    'People.base':
      'filters: rating > 5\nviews:\n  - {name: Names, order: [file.name]}\n  - {name: Rated, order: [rating]}\n',
    'Agenda.md': '```tasks\ndescription includes slates\n```\n',
    'Templates/Daily.md': '# Daily\n\n## Log{{ask:Client}}\n',
  }),
)

afterAll(async () => {
  await assistant.close()
  await app.quit()
  await house.close()
})

test('without --write only the reading tools are listed or run', async () => {
  const reader = await connectAssistant(dir)
  const { tools } = await assistant.client.listTools()
  const writing = tools.filter(({ annotations }) => !annotations?.readOnlyHint)
  expect((await reader.client.listTools()).tools).toEqual(
    tools.filter((tool) => !writing.includes(tool)),
  )
  for (const { name } of writing)
    expect(await reader.refusal(name, { note: 'Ada' })).toContain('--write')
  await expect(reader.call('delete_note')).rejects.toThrow('search_notes')
  await reader.close()
})

test('a search finds other forms unless it is told not to, and offers near matches', async () => {
  expect(await column('title', 'search_notes', { query: 'roofers', forms: false })).toEqual([])
  expect(await column('title', 'search_notes', { query: 'roofers' })).toEqual(['Ada'])
  expect(await call('search_notes', { query: 'rofer' })).toEqual({
    suggestion: 'roofer',
    results: [],
  })
  expect(await call('search_notes', { query: 'roofers zebra' })).toMatchObject({
    results: [],
    partialMatches: [{ title: 'Ada', missing: ['zebra'] }],
  })
})

test('no schema has a length that older builds of llama.cpp reject, and the limit holds all the same', async () => {
  // They refuse a grammar with 2,000 repetitions or more: MAX_REPETITION_THRESHOLD in src/llama-grammar.cpp.
  const { tools } = await assistant.client.listTools()
  const lengths = [...JSON.stringify(tools).matchAll(/"max(?:Length|Items)":(\d+)/g)]
  expect(lengths.length).toBeGreaterThan(10)
  expect(lengths.filter(([, length]) => Number(length) > publishedLengthMax)).toEqual([])
  const text = 'a'.repeat(textLengthMax + 1)
  expect(await assistant.refusal('create_note', { text })).toContain(String(textLengthMax))
})

test('tools carry hints, and each schema is a plain object that names its arguments', async () => {
  const { tools } = await assistant.client.listTools()
  expect(Object.fromEntries(tools.map((tool) => [tool.name, tool]))).toMatchObject({
    search_notes: { inputSchema: { required: ['query'] }, annotations: { readOnlyHint: true } },
    read_note: { inputSchema: { required: ['note'] } },
    create_note: { inputSchema: { required: ['text'] }, annotations: { destructiveHint: false } },
    edit_note: {
      inputSchema: { required: ['note', 'find', 'replace'] },
      annotations: { destructiveHint: true },
    },
    append_to_note: { inputSchema: { required: ['note', 'text'] } },
  })
  for (const { inputSchema } of tools)
    expect(Object.keys(inputSchema.properties ?? {})).not.toEqual([])
  expect(JSON.stringify(tools)).not.toContain('$ref')
})

test('a search lists the best match first', async () => {
  await create('Gutter\nClean it in autumn.')
  await create('Monday\nA gutter in autumn.')
  expect(await column('title', 'search_notes', { query: 'gutter autumn' })).toEqual([
    'Gutter',
    'Monday',
  ])
})

test('notes, notebooks, tags and links are found', async () => {
  expect(await column('excerpt', 'search_notes', { query: '"roofer"' })).toEqual([
    expect.stringContaining('A roofer'),
  ])
  expect(await column('title', 'list_notes', { tag: '#repair', notebook: 'house/' })).toEqual([
    'Roof',
  ])
  expect((await call('list_notebooks')).results).toContainEqual({ name: 'House', notes: 3 })
  expect((await call('list_tags')).results).toContainEqual({ name: 'repair', notes: 1 })
  expect(await column('title', 'list_backlinks', { note: 'Ada' })).toEqual(['Roof'])
  expect(await column('target', 'list_links', { note: 'Roof' })).toEqual(['Ada.md'])
})

test('a wrong notebook is not answered with an empty list', async () => {
  expect(await refusal('list_tasks', { notebook: 'Garden' })).toContain('House/Garden')
  expect(await refusal('list_notes', { notebook: 'Shed' })).toContain('list_notebooks')
  expect(await call('list_notes', { notebook: 'House', tag: 'unused' })).toEqual({ results: [] })
})

test('a note is named as on the command line, or as answers show it, and is never guessed', async () => {
  const { id } = await call('read_note', { note: 'Roof' })
  for (const note of [id, id.slice(0, 8), 'house/roof', 'House/Roof.md', '[[Roof|the roof]]'])
    expect(await call('read_note', { note })).toMatchObject({ id })
  expect(await refusal('read_note', { note: 'Roo' })).toContain(id)
  const twins = [await create('Twin'), await create('Twin')]
  for (const twin of twins) expect(await refusal('trash_note', { note: 'Twin' })).toContain(twin)
})

test('wrong arguments are answered with the right ones, and empty optional ones are ignored', async () => {
  const misnamed = await refusal('edit_note', { note: 'Ada', oldString: 'A', replace: 'The' })
  expect(misnamed).toContain('oldString')
  expect(misnamed).toContain('edit_note {note, find, replace}')
  expect(await refusal('edit_note', { note: 'Ada', find: 'roofer', replace: null })).toContain(
    'replace:',
  )
  expect(await textOf('Ada', { heading: '', offset: null })).toContain('A roofer.')
})

test('views and queries give their rows', async () => {
  expect(await column('file.name', 'run_view', { note: 'People.base' })).toEqual(['Ada'])
  expect(await column('rating', 'run_view', { note: 'People' })).toEqual([7])
  expect(await column('path', 'run_view', { note: 'Agenda' })).toEqual(['House/Roof.md'])
  expect(await refusal('run_view', { note: 'People', view: 'Other' })).toContain('Rated')
  expect(await refusal('run_view', { note: 'Ada' })).toContain('run_query')
  const { results } = await call('run_query', {
    query: 'TABLE path WHERE rating = this.rating',
    note: 'Ada',
  })
  expect(results).toMatchObject([{ path: 'Ada.md', 'path (column)': 'north' }])
  expect(await refusal('run_query', { query: 'TABLE WHERE (' })).toMatch(/line 1/i)
})

test('tasks are filtered, checked, repeated and unchecked', async () => {
  expect(await column('text', 'list_tasks', { note: 'Roof' })).toEqual(['Order slates', 'Measure'])
  expect(await column('text', 'list_tasks', { dueBy: '2027-02-01' })).toEqual(['Water'])
  const [{ note, task }] = (await call('list_tasks', { notebook: 'House/Garden' })).results
  const checked = await call('check_task', { note, task })
  expect(await column('due', 'list_tasks', { note })).toEqual(['2027-02-08'])
  await call('check_task', { note, task: checked.task, done: false })
  expect(await textOf(note)).not.toContain('[x]')
  for (const wrong of ['0123456789abcdef', 'Water', '..'])
    expect(await refusal('check_task', { note, task: wrong })).toContain('list_tasks')
  const equal = await create('Chores\n- [ ] Sweep\n- [ ] Sweep\n')
  await call('check_task', {
    note: equal,
    task: (await column('task', 'list_tasks', { note: equal }))[1],
  })
  expect(await textOf(equal)).toBe('Chores\n- [ ] Sweep\n- [x] Sweep\n')
})

test('a rule that is not understood is named in the list, and when its task is checked', async () => {
  const note = await create('Lawn\n- [ ] Mow 🔁 every other week\n- [ ] Rake 🔁 every week\n')
  const [mow, rake] = (await call('list_tasks', { note })).results
  expect(mow).toMatchObject({ repeats: 'every other week', ruleUnderstood: false })
  expect(mow.warning).toContain('no next occurrence')
  expect(rake).not.toHaveProperty('warning')
  const checked = await call('check_task', { note, task: mow.task })
  expect(checked).toMatchObject({ done: true, ruleUnderstood: false })
  expect(checked.warning).toContain('no next occurrence')
  expect(await call('check_task', { note, task: rake.task })).not.toHaveProperty('warning')
  expect(await call('check_task', { note, task: mow.task, done: false })).not.toHaveProperty(
    'warning',
  )
  expect(await textOf(note)).toContain('Lawn\n- [ ] Mow 🔁 every other week\n')
})

test.each([
  ['>', true, 'x'],
  ['?', true, 'x'],
  ['🔥', true, 'x'],
  ['/', true, 'x'],
  ['X', true, 'X'],
  ['>', false, ' '],
  ['-', false, ' '],
  ['/', false, '/'],
])('a task marked [%s] with done: %s becomes [%s]', async (before, done, after) => {
  const note = await create(`Errand\n- [${before}] Post it\n`)
  const [task] = await column('task', 'run_query', {
    query: 'TASK WHERE file.path = this.file.path',
    note,
  })
  const answer = await call('check_task', { note, task, done })
  expect([answer.done, answer.unchanged]).toEqual([done, before === after || undefined])
  expect(await textOf(note)).toBe(`Errand\n- [${after}] Post it\n`)
})

test('a cancelled task is not checked, and a deferred one repeats', async () => {
  const note = await create('Car\n- [-] Sell\n- [>] Wash 🔁 every week 📅 2027-02-01\n')
  const query = 'TASK WHERE file.path = this.file.path'
  const [sell, wash] = await column('task', 'run_query', { query, note })
  expect(await refusal('check_task', { note, task: sell })).toContain('cancelled')
  await call('check_task', { note, task: wash })
  expect(await textOf(note)).toMatch(/^Car\n- \[-\] Sell\n- \[ \] Wash .* 2027-02-08\n- \[x\] Wash/)
})

test('a canvas and a base are edited as their source, and stay readable', async () => {
  expect(await column('kind', 'search_notes', { query: 'shutters' })).toEqual(['canvas'])
  await call('edit_note', { note: 'Board', find: 'shutters', replace: 'door' })
  const [task] = await column('task', 'list_tasks', { note: 'Board.canvas' })
  await call('check_task', { note: 'Board', task })
  await refusal('edit_note', { note: 'Board', find: 'door', replace: '"' })
  await refusal('edit_note', { note: 'People.base', find: 'Names', replace: '[' })
  await refusal('append_to_note', { note: 'Board', text: 'More' })
  await refusal('set_property', { note: 'People.base', name: 'a', value: 1 })
  expect(JSON.parse(await textOf('Board')).nodes[0].text).toBe('- [x] Paint the door')
})

test('added lines get the line breaks of the note, and a sentence stays out of its list', async () => {
  const note = await create('Pantry\r\n')
  await call('append_to_note', { note, text: '- tea\n- jam' })
  await app.device.notes.appendText(note, '- oil\n', { ms: 0 })
  await call('append_to_note', { note, text: 'Enough' })
  expect(await textOf(note)).toBe('Pantry\r\n- tea\r\n- jam\r\n- oil\r\n\r\nEnough\r\n')
})

test('an edit changes only its passage, literally, and keeps what was written since the reading', async () => {
  const note = await create('Costs\n\n# Week 5\n\n**Next (a.*):**\n\nPay\nPay\n')
  await app.device.notes.appendText(note, 'Typed meanwhile', { ms: 0 })
  await call('edit_note', { note, find: '# Week 5', replace: '# ✅ Week 5' })
  await call('edit_note', { note, find: '(a.*):**\n\n', replace: "$& $' $$5:**\n" })
  expect(await refusal('edit_note', { note, find: 'Pay', replace: '' })).toContain('2 times')
  expect(await refusal('edit_note', { note, find: 'pay', replace: '' })).toContain('not found')
  expect(await textOf(note)).toBe(
    "Costs\n\n# ✅ Week 5\n\n**Next $& $' $$5:**\nPay\nPay\nTyped meanwhile\n",
  )
})

test('a property changes without respelling the others', async () => {
  const others = '---\nheld: 2026-11-05\nwith:\n  - "[[Bo]]"\n'
  const note = await create(`${others}---\nMinutes`)
  await call('set_property', { note, name: 'status', value: 'active' })
  expect(await textOf(note)).toBe(`${others}status: active\n---\nMinutes`)
  await call('remove_property', { note, name: 'status' })
  expect(await textOf(note)).toBe(`${others}---\nMinutes`)
})

test('a value that is sent as a string keeps the type of its property', async () => {
  const note = await create('---\npages: 1\ngenres: [sf]\nread: false\nisbn: "1"\n---\nNovel')
  const set = (name: string, value: string) => call('set_property', { note, name, value })
  expect(await set('pages', '432')).toMatchObject({ type: 'number' })
  await set('genres', '["a","b"]')
  await set('read', 'true')
  await set('isbn', '432')
  expect(await textOf(note)).toBe(
    '---\npages: 432\ngenres: [a, b]\nread: true\nisbn: "432"\n---\nNovel',
  )
  await set('pages', '007')
  expect(await textOf(note)).toContain('pages: 007\n')
  expect(await set('pages', 'many')).toMatchObject({
    type: 'text',
    warning: expect.stringContaining('number'),
  })
})

test('a new or empty property gets the type that it has in other notes', async () => {
  await create('---\nShelf "no.": 4\nfloor: 2\nlent to: [Bo]\ncode: "12"\n---\nAtlas')
  const note = await create('---\nfloor:\n---\nAlmanac')
  const values = { floor: '3', 'shelf "no."': '5', 'lent to': 'Cy', code: '13', unheard: '14' }
  for (const [name, value] of Object.entries(values))
    await call('set_property', { note, name, value })
  expect(await textOf(note)).toBe(
    '---\nfloor: 3\nshelf "no.": 5\nlent to:\n  - Cy\ncode: "13"\nunheard: "14"\n---\nAlmanac',
  )
})

test('a passage that misses by white space is answered with one that is found', async () => {
  const note = await create('Packing\n\n- Bag\n\t- 2\u00a0shirts \n\t- Soap\n')
  const missed = await refusal('edit_note', { note, find: '2 shirts\n  - Soap', replace: '' })
  expect(missed).toContain('line 4')
  const find = JSON.parse(missed.slice(missed.indexOf('"')))
  await call('edit_note', { note, find, replace: 'Towel' })
  expect(await textOf(note)).toBe('Packing\n\n- Bag\n\t- Towel\n')
})

test('a query whose folder does not exist is answered with the whole path', async () => {
  expect(await call('run_query', { query: 'LIST FROM "garden"' })).toMatchObject({
    total: 0,
    problems: [{ message: expect.stringContaining('“House/Garden”'), line: 1, column: 11 }],
  })
  expect((await call('run_query', { query: 'LIST FROM "Shed"' })).problems).toHaveLength(1)
  expect(await call('run_query', { query: 'LIST FROM "House/Garden"' })).not.toHaveProperty(
    'problems',
  )
})

test('a write that breaks the front matter is saved, and its answer names the line', async () => {
  const note = await create('---\nyear: 1965\nby: Herbert\n---\nDune')
  const edit = (find: string, replace: string) => call('edit_note', { note, find, replace })
  expect((await edit('by: Herbert', 'by: Frank: Herbert')).warning).toMatch(
    /line 3.*by: Frank: Herbert/,
  )
  expect(await refusal('set_property', { note, name: 'year', value: 1 })).toContain('line 3')
  expect(await refusal('remove_property', { note, name: 'year' })).toContain('line 3')
  expect(await edit('Frank: ', 'Frank ')).not.toHaveProperty('warning')
  expect((await call('create_note', { text: '---\na: 1\na: 2\n---\n' })).warning).toContain(
    'line 3',
  )
})

test('a field in the text gets no property of the same name beside it', async () => {
  const text = 'Novel\n\npagesRead:: 271\n\n- [ ] Return it [due:: 2027-02-01]\n'
  const note = await create(text)
  const field = { note, name: 'PagesRead' }
  expect(await refusal('set_property', { ...field, value: 307 })).toContain('"pagesRead::"')
  expect(await refusal('remove_property', field)).toContain('edit_note')
  await call('set_property', { note, name: 'due', value: 'soon' })
  expect(await textOf(note)).toBe(`---\ndue: soon\n---\n${text}`)
})

test('answers say what became of a note or a task, and which day it is', async () => {
  const note = await create('- [ ] Oil the gate', { title: 'Gate' })
  const { today, weekday, results } = await call('list_tasks', { note })
  expect(weekday.slice(0, 3)).toBe(new Date(today).toUTCString().slice(0, 3))
  expect(await call('check_task', { note, task: results[0].task })).toMatchObject({ done: true })
  const moved = await call('move_note', { note, notebook: 'Yard' })
  expect(moved).toMatchObject({ title: 'Gate', notebook: 'Yard' })
  expect(await call('trash_note', { note })).toMatchObject({ title: 'Gate', trashed: true })
  expect(await call('restore_note', { note })).toMatchObject({ title: 'Gate', trashed: false })
})

test('tags are added and removed in any case, and one in the text is not reported as removed', async () => {
  const note = await create('Soup\n\n#winter')
  await call('edit_tags', { note, add: ['#Food', 'quick'] })
  await call('edit_tags', { note, add: ['Quick'], remove: ['food'] })
  expect(await refusal('edit_tags', { note, remove: ['winter'] })).toContain('edit_note')
  expect((await call('read_note', { note })).tags).toEqual(['quick', 'winter'])
})

test('a note is renamed and moved with its links, trashed and restored', async () => {
  const note = await create('By train', { title: 'Trip', notebook: 'Plans' })
  const linking = await create('Year\n\n[[Plans/Trip]]', { notebook: 'Plans' })
  expect(await refusal('rename_note', { note, title: 'Year' })).toContain('another title')
  await call('rename_note', { note, title: 'Lyon' })
  await call('move_note', { note, notebook: 'Done' })
  expect(await column('target', 'list_links', { note: linking })).toEqual(['Done/Lyon.md'])
  await call('trash_note', { note })
  await call('trash_note', { note })
  expect(await column('id', 'list_notes', { trashed: true })).toEqual([note])
  expect(await refusal('append_to_note', { note, text: 'x' })).toContain('restore_note')
  await call('restore_note', { note: 'Lyon' })
  expect(await refusal('restore_note', { note })).toContain('not in Trash')
})

test('a daily note is made from the template once, without its name and its questions', async () => {
  const { id } = await call('daily_note', { date: '2027-05-01' })
  await call('daily_note', { date: '2027-05-01', text: 'Met Bo' })
  expect(await textOf(id)).toBe('## Log\nMet Bo\n')
})

test('a section is read by its heading, with or without marks, and code is no heading', async () => {
  const section = '### Gäste\n\n| a |\n|---|\n| `## End` |\n\n```\n## End\n```\n\n'
  const note = await create(`# Party\n\n## Plan\n\n${section}## End\n`)
  for (const heading of ['Gäste', '### Gäste', 'Plan#Gäste'])
    expect(await textOf(note, { heading })).toBe(section)
  expect(await refusal('read_note', { note, heading: 'Food' })).toContain('### Gäste')
})

test('the parts of a long note split no character, and add up to its text', async () => {
  const outline = Array.from({ length: choicesMax + 1 }, (_, at) => `# Day ${at}\n`).join('')
  const text = `${outline.padEnd(pageLengthMax - 1, 'word ')}😀 end`
  const note = await create(text)
  const first = await call('read_note', { note })
  expect(first.headings.slice(choicesMax)).toEqual(['…and 1 more'])
  const second = await call('read_note', { note, offset: first.nextOffset })
  expect([first.text + second.text, second.text, second.nextOffset]).toEqual([
    text,
    ' end',
    undefined,
  ])
  expect(await refusal('read_note', { note, offset: text.length + 1 })).toContain(`${text.length}`)
})

test('pages list each note once', async () => {
  const ids = await Promise.all(
    Array.from({ length: pageRowsDefault + 1 }, (_, at) =>
      create(`Receipt ${at}`, { notebook: 'Tax' }),
    ),
  )
  for (const [tool, args] of Object.entries({
    list_notes: { notebook: 'Tax' },
    search_notes: { query: 'receipt' },
  })) {
    const first = await call(tool, args)
    const second = await call(tool, { ...args, offset: first.nextOffset })
    expect([first.nextOffset, second.nextOffset]).toEqual([pageRowsDefault, undefined])
    expect([...first.results, ...second.results].map(({ id }) => id).sort()).toEqual(ids.sort())
  }
})

test('long values are cut, and long rows end a page early', () => {
  const page = (rows: object[]) => JSON.parse(pageOf(rows, { offset: 0, limit: pageRowsMax }))
  const fits = 'x'.repeat(valueLengthMax)
  expect(page([{ a: fits, b: `${fits}x` }]).results).toEqual([{ a: fits, b: `${fits}…` }])
  const row = { a: 'x'.repeat(1_000 - '{"a":""}'.length) }
  expect(page(Array(pageRowsMax).fill(row)).nextOffset).toBe(pageLengthMax / 1_000)
})

test('arguments are taken up to their limits', async () => {
  await call('list_notes', { limit: pageRowsMax })
  expect(await refusal('list_notes', { limit: pageRowsMax + 1 })).toContain(`${pageRowsMax}`)
  const note = '三'.repeat(nameLengthMax)
  expect(await refusal('read_note', { note })).toContain('No note')
  expect(await refusal('read_note', { note: `${note}三` })).toContain(`${nameLengthMax}`)
  const edit = (length: number) =>
    refusal('edit_note', { note: 'Ada', find: 'x'.repeat(length), replace: '' })
  expect(await edit(textLengthMax)).toContain('not found')
  expect(await edit(textLengthMax + 1)).toContain(`${textLengthMax}`)
})
