/** A view that is printed or shared is evaluated as if the notes had no comments. */
import { afterEach, expect, test, vi } from 'vitest'
import { signedLengthMax } from '../../../src-main/core/derived/derive-text.ts'
import { loadPrintedRows } from '../../../src-renderer/features/views/printed-rows.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'
import { notesOn, run } from '../../app/support/operations.ts'

const house = new Household()
afterEach(() => house.close())

async function start(...bodies: string[]) {
  const device = await house.start('Laptop')
  const ids = []
  for (const body of bodies) ids.push(applied(await device.notes.create({ body }, wait)).id)
  const call = (name, request) => run(device, name, request)
  return {
    device,
    ids,
    put: async (id, body) => value(await device.notes.putText(id, { body, baseRev: null }, wait)),
    shown: (source, language = 'dataview') =>
      call('views/query', { source, language, offset: 0, limit: 50 }),
    printed: async (source, language = 'dataview', more = {}) => {
      const view = await loadPrintedRows({ call }, { source, language, ...more })
      expect(view.failure).toBeNull()
      expect(JSON.stringify(view)).not.toMatch(/secret/i)
      return view
    },
  }
}

const words = (cell) => cell?.label ?? cell?.text ?? cell
const table = ({ rows }) => rows.map(({ cells }) => cells.map(words))
const firstCells = (view) => table(view).map(([first]) => first)

test.each([
  'Text %% start\n\n- [ ] SECRET\n\nend %%\n\n- [ ] Call',
  'Text <!-- start\n\n- [ ] SECRET\n\nend -->\n\n- [ ] Call',
  'Text\n\n- [ ] Call %% start\n- [ ] SECRET %%',
  'Text\n\n- [ ] Call %%[id:: SECRET]%%',
  'Text\n\n# Plan %% SECRET\n\nend %%\n\n- [ ] Call',
])('only the task outside the comment of %j is printed and counted', async (body) => {
  const { printed } = await start(body)
  for (const view of [await printed('not done', 'tasks'), await printed('TASK')]) {
    expect(firstCells(view)).toEqual(['Call'])
    expect(view.total).toBe(1)
  }
})

test('the screen still has the tasks of a long comment, before and after printing', async () => {
  const { shown, printed } = await start('Text %% start\n\n- [ ] SECRET\n\nend %%')
  expect(firstCells(await shown('TASK'))).toEqual(['SECRET'])
  expect(firstCells(await printed('TASK'))).toEqual([])
  expect(firstCells(await shown('TASK'))).toEqual(['SECRET'])
})

test('a text that is too long to have its tasks listed in advance loses its comments too', async () => {
  const filler = 'word '.repeat(signedLengthMax / 4)
  const { printed } = await start(`Text %% a\n\n- [ ] SECRET\n\nb %%\n\n- [ ] Call\n\n${filler}`)
  expect(firstCells(await printed('not done', 'tasks'))).toEqual(['Call'])
})

test('fields lose their comments, in tables, sums and inline queries', async () => {
  const { ids, printed } = await start(
    'Amber\n\ninl:: value %%SECRET%%\ncost:: 2\n\na %% b\n\nhid:: SECRET\ncost:: 40\n\nc %%',
    'Birch\n\ninl:: `%%code%%`\ncost:: 3',
  )
  expect(table(await printed('TABLE inl, hid'))).toEqual([
    ['Amber', 'value', null],
    ['Birch', '`%%code%%`', null],
  ])
  const sum = await printed('TABLE WITHOUT ID sum(rows.cost) GROUP BY true')
  expect(table(sum)).toEqual([[5]])
  expect(table(await printed('this.inl', 'inline', { this: { note: ids[0] } }))).toEqual([
    ['value'],
  ])
  expect(table(await printed('[[Amber]].hid', 'inline'))).toEqual([[null]])
})

test('a base sees no tag, link, backlink or byte of a comment', async () => {
  const { printed } = await start('Amber\n\n#open%% #secret [[SECRET]] [[Birch]] %%', 'Birch')
  const order = ['file.name', 'file.links', 'file.backlinks', 'file.size']
  expect(table(await printed(JSON.stringify({ views: [{ order }] }), 'base'))).toEqual([
    ['Amber', [], [], 'Amber\n\n#open'.length],
    ['Birch', [], [], 5],
  ])
  await printed('views: [{ order: [file.tags] }]', 'base')
})

test('a name from the first line loses its comment, and its link still leads to the note', async () => {
  const { ids, printed } = await start('Minutes %% SECRET\n\nbelow %%\n\n- [ ] Call', 'Minutes')
  const view = await printed('TABLE file.path')
  expect(view.rows.map(({ cells: [link, path] }) => [link.label, link.target.id, path])).toEqual([
    ['Minutes', ids[0], 'Minutes (2).md'],
    ['Minutes', ids[1], 'Minutes.md'],
  ])
  expect(table(await printed('not done', 'tasks'))).toEqual([['Call', 'Minutes']])
  expect(firstCells(await printed('views: [{ order: [file.name] }]', 'base'))).toEqual([
    'Minutes',
    'Minutes',
  ])
})

test('printed rows follow edits, and read each text once however many views there are', async () => {
  const { device, ids, put, shown, printed } = await start('Minutes %% SECRET\n\nbelow', 'Birch')
  const text = vi.spyOn((await device.member()).links.notes, 'text')
  expect(firstCells(await shown('LIST'))).toEqual(['Birch', 'Minutes %% SECRET'])
  expect(text).not.toHaveBeenCalled()
  await put(ids[0], 'Minutes %% SECRET\n\nbelow %%')
  for (const note of ids)
    expect(firstCells(await printed('LIST', 'dataview', { this: { note } }))).toEqual([
      'Birch',
      'Minutes',
    ])
  expect(text).toHaveBeenCalledTimes(2)
  await put(ids[0], 'Minutes %% open\n\nbelow')
  expect(firstCells(await printed('LIST'))).toEqual(['Birch', 'Minutes %% open'])
  await put(ids[0], 'Minutes %% open\n\nbelow %%')
  expect(firstCells(await printed('LIST'))).toEqual(['Birch', 'Minutes'])
  expect(text).toHaveBeenCalledTimes(4)
  value(await notesOn(device).trash(ids[0], wait))
  expect(firstCells(await printed('LIST'))).toEqual(['Birch'])
})
