/** `--notebook`. The calls follow from the listed tools' schemas, so a new tool is covered as it is. */
import type { Tool } from '@modelcontextprotocol/client'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { limitNotebooksMax } from '../../../src-main/core/requests/notebook-limit.ts'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { Household, until, value, wait } from '../../app/support/devices.ts'
import { runCount } from '../../support/volume.ts'
import { quire } from '../cli/support.ts'
import { connectAssistant } from './support.ts'
import { canvasWith, importVault, startApp } from './vault.ts'

/** Only in the other notes: never in a call, or in a note that may be read. */
const marker = 'zebra'
const plan =
  '---\nowner: "[[Diary]]"\n---\n# Steps\n\nA plan for [[Diary]] and [[Twin]]. #shared\n\n![[Diary]] ![[scan.txt]]\n\n- [ ] Call\n'
const secret = `---\n${marker}: 1\nmood: ${marker}\naliases: [${marker} alias]\ntags: [${marker}-own]\n---\n# Steps\n\nA ${marker} plan for [[Work/Plan]]. #shared/${marker}\n\n- [ ] Call\n- [ ] Feed the ${marker}\n`
const base =
  'formulas:\n  mood: owner.asFile().properties\n  other: file("Diary").path\nviews:\n  - {name: Steps, order: [file.path, file.backlinks, file.links, file.embeds, file.tags, mood, formula.mood, formula.other]}\n'
const vault = {
  'Work/Plan.md': plan,
  'Work/Twin.md': '![[Hidden.base]]',
  'Work/All.base': base,
  'Work/Deep/Board.canvas': canvasWith('A plan: ![[Diary]]'),
  [`${marker}/Diary.md`]: secret,
  [`${marker}/Twin.md`]: secret,
  [`${marker}/2027-05-01.md`]: secret,
  [`${marker}/Hidden.base`]: `views:\n  - name: ${marker}\n`,
  [`${marker}/Board.canvas`]: canvasWith(`- [ ] A ${marker} plan for [[Work/Plan]]`),
  [`${marker}/scan.txt`]: marker,
  [`Workshop/Plan of ${marker}.md`]: secret,
  [`Loose ${marker}.md`]: secret,
  [`Trashed ${marker}.md`]: secret,
  'Templates/Daily.md': secret,
}
const queries = [
  'plan',
  '-nothing',
  'nothing OR -notebook:Work',
  'TABLE file, owner.mood, owner.file.path, file.inlinks, file.outlinks.mood, [[Diary]].file, this.file',
  'LIST FROM outgoing([[Plan]]) OR [[Plan]]',
  'TASK',
  'not done\ngroup by path',
  base,
]
const notebooks = ['Work', 'Daily']
const randomCallsPerTool = runCount(10)

const house = new Household()
const dir = await house.newDir()
const { device, quit } = await startApp(house, dir)
const unlimited = await connectAssistant(dir, ['--write'])
const limited = await connectAssistant(dir, [
  '--write',
  ...notebooks.flatMap((name) => ['--notebook', name]),
])
const idOf = async (note: string): Promise<string> =>
  (await unlimited.call('read_note', { note })).id

beforeAll(async () => {
  await importVault(house, dir, vault)
  await unlimited.call('trash_note', { note: `Trashed ${marker}` })
})

afterAll(async () => {
  await Promise.all([limited.close(), unlimited.close()])
  await quit()
  await house.close()
})

async function otherNotes() {
  const all = await until('all edits are committed', async () => {
    const notes = await device.notes.all({ dataNotes: true })
    return notes.every(({ pending }) => pending === 0) && notes
  })
  return all
    .filter(({ notebook }) => !notebooks.includes(notebook?.split('/')[0] ?? ''))
    .map(({ id, rev, index }) => ({ id, rev, index }))
}

test('counts, pages and names are those of the notebooks alone', async () => {
  const { call } = limited
  expect((await call('list_tags')).results).toEqual([{ name: 'shared', notes: 1 }])
  expect((await call('list_notebooks')).results).toEqual([
    { name: 'Work', notes: 4 },
    { name: 'Work/Deep', notes: 1 },
  ])
  expect(await call('list_tasks')).toMatchObject({ total: 1 })
  expect(await call('list_backlinks', { note: 'Plan' })).toMatchObject({ total: 0 })
  expect(await call('run_view', { note: 'All.base' })).toMatchObject({ total: 4 })
  expect(
    await call('run_query', { query: 'LIST WHERE owner.mood OR file.inlinks.mood[0]' }),
  ).toMatchObject({ total: 0 })
  expect(await call('search_notes', { query: 'steps', limit: 1 })).toEqual({
    results: [expect.objectContaining({ title: 'Plan' })],
  })
  expect(await call('read_note', { note: 'Twin' })).toMatchObject({ notebook: 'Work' })
  expect(await unlimited.call('run_query', { query: 'LIST WHERE owner.mood' })).toMatchObject({
    total: 1,
  })
})

test('hints and the types of properties come from the notebooks alone', async () => {
  const hint = async (assistant: typeof limited, path: string) =>
    JSON.stringify(await assistant.call('run_query', { query: `LIST FROM "${path}"` }))
  const missing = await hint(limited, 'nothing')
  for (const path of ['Diary', 'workshop', 'Workshop', 'daily']) {
    expect(await hint(limited, path)).toBe(missing.replace('nothing', path))
    expect(await hint(unlimited, path)).not.toBe(missing.replace('nothing', path))
  }
  expect(await hint(limited, 'twin')).toContain('“Work/Twin”')
  expect(await hint(limited, 'twin')).not.toContain(marker)

  const edit = { note: await idOf('Diary'), find: 'Feed  the', replace: '' }
  expect(await unlimited.refusal('edit_note', edit)).toContain('Feed the')
  expect(await limited.refusal('edit_note', edit)).not.toContain('Feed')
  const api = await findRunningDevice(dir)
  const { note: id, ...replacement } = edit
  await expect(
    api?.call('POST /v1/notes/{id}/replace', { id, within: notebooks }, replacement),
  ).rejects.toMatchObject({ kind: 'not-found' })

  await unlimited.call('create_note', { text: '---\nsalary: 100\n---\nPay' })
  const property = {
    note: (await limited.call('create_note', { text: 'Offer' })).id,
    name: 'salary',
  }
  const answer = await limited.call('set_property', { ...property, value: '200' })
  expect([answer.type, answer.warning]).toEqual(['text', undefined])
})

test('another note, and one that was moved out, are answered like one that does not exist', async () => {
  const { id, notebook } = await limited.call('create_note', { text: 'Leaving' })
  expect(notebook).toBe('Work')
  value(await device.notes.edit(id, { notebook: marker }, wait))
  const missing = await limited.refusal('read_note', { note: 'Nothing' })
  for (const note of ['Diary', 'Leaving', id, id.slice(0, 8)])
    expect(await limited.refusal('read_note', { note })).toBe(missing)

  // As if it had been moved between a tool's lookup and its next request.
  const api = await findRunningDevice(dir)
  const params = { id, within: notebooks }
  const notFound = { kind: 'not-found' }
  await expect(api?.call('GET /v1/notes/{id}', params)).rejects.toMatchObject(notFound)
  await expect(
    api?.call('POST /v1/notes/{id}/append', params, { text: 'x' }),
  ).rejects.toMatchObject(notFound)
})

test('a rename or a move that would rewrite another note is refused', async () => {
  const before = await otherNotes()
  expect(await limited.refusal('rename_note', { note: 'Plan', title: 'Scheme' })).toContain(
    'rewrite links',
  )
  expect(await limited.refusal('move_note', { note: 'Plan', notebook: 'Daily' })).toContain(
    'rewrite links',
  )
  expect(await limited.refusal('move_note', { note: 'All', notebook: '' })).toContain('"Work"')
  expect(await limited.call('read_note', { note: 'Work/Plan' })).toMatchObject({ text: plan })
  expect(await otherNotes()).toEqual(before)
})

test('a new note that takes a former name has the links within the notebooks repaired', async () => {
  const { id } = await limited.call('create_note', { text: 'Budget' })
  await limited.call('create_note', { text: 'Inside\n\n[[Budget]]' })
  await limited.call('edit_note', { note: id, find: 'Budget', replace: 'Costs' })
  const before = await otherNotes()
  await limited.call('create_note', { text: 'Budget' })
  await until('the repair', async () =>
    (await limited.call('read_note', { note: 'Inside' })).text.includes('Costs'),
  )
  await (await device.member()).links.settled()
  expect(await otherNotes()).toEqual(before)
})

test('a former name that a link elsewhere uses is not given to a new note', async () => {
  const { id } = await limited.call('create_note', { text: 'Agenda' })
  const { id: note } = await unlimited.call('create_note', { text: 'Elsewhere\n\n[[Agenda]]' })
  await limited.call('edit_note', { note: id, find: 'Agenda', replace: 'Minutes' })
  const before = await otherNotes()
  expect(await limited.refusal('create_note', { text: 'Agenda' })).toContain('redirect a link')
  expect((await unlimited.call('list_links', { note })).results[0].id).toBe(id)
  expect(await otherNotes()).toEqual(before)
})

test('a daily note elsewhere is refused, and a template elsewhere is not used', async () => {
  await limited.refusal('daily_note', { date: '2027-05-01' })
  const { id } = await limited.call('daily_note', { date: '2027-05-02' })
  expect(await limited.call('read_note', { note: id })).toMatchObject({ text: '' })
  const atWork = await connectAssistant(dir, ['--write', '--notebook', 'work/'])
  expect(await atWork.refusal('daily_note', { date: '2027-05-02' })).toBe(
    await atWork.refusal('daily_note', { date: '2027-05-03' }),
  )
  await atWork.close()
})

test('an empty name lifts no limit, and what cannot be limited is refused', async () => {
  const codeWith = async (names: string[]) =>
    (await quire(['--data-dir', dir, 'mcp', ...names.flatMap((name) => ['--notebook', name])])).code
  const most = Array(limitNotebooksMax).fill('Work')
  expect(await Promise.all([[''], ['/'], [...most, 'Daily'], most].map(codeWith))).toEqual([
    2, 2, 2, 0,
  ])
  const api = await findRunningDevice(dir)
  const malformed = { kind: 'malformed' }
  await api?.call('GET /v1/notes', { within: most })
  for (const params of [
    { within: '' },
    { within: [...most, 'Daily'] },
    { within: 'Work', index: 1 },
  ])
    await expect(api?.call('GET /v1/notes', params)).rejects.toMatchObject(malformed)
  await expect(api?.call('GET /v1/search', { within: 'Work', files: true })).rejects.toMatchObject(
    malformed,
  )
})

test('a route that cannot be limited refuses `within`, and does nothing', async () => {
  const api = await findRunningDevice(dir)
  const id = await idOf('Diary')
  const refusal = { kind: 'malformed', message: expect.stringContaining('within') }
  for (const route of [
    'GET /v1/notes/{id}/history',
    'GET /v1/history/search',
    'GET /v1/files',
    'GET /v1/export',
  ])
    await expect(api?.call(route, { id, within: 'Work' }), route).rejects.toMatchObject(refusal)
  await expect(
    api?.call('PUT /v1/notes/{id}', { id, within: 'Work' }, { body: 'Gone' }),
  ).rejects.toMatchObject(refusal)
  expect((await api?.call('GET /v1/notes/{id}', { id }))?.body).toContain(marker)
})

type Samples = Readonly<Record<string, readonly string[]>>

/** By an argument's name; the first is one that works. A new name gets them all. */
async function samplesFor(tool: string, hiddenId: string): Promise<Samples> {
  const create = async (title: string) =>
    (await limited.call('create_note', { title, text: plan })).id
  const note = await create(`For ${tool}`)
  const trashed = await create(`Trashed for ${tool}`)
  await limited.call('trash_note', { note: trashed })
  const [{ task }] = (await limited.call('list_tasks', { note })).results
  return {
    note: [
      note,
      trashed,
      'Plan',
      'Pla',
      'Twin',
      'Board',
      'All.base',
      'Hidden.base',
      'Diary',
      hiddenId,
    ],
    query: queries,
    notebook: ['Work/Deep', 'Workshop', 'Templates', 'e', ''],
    title: [`By ${tool}`, 'Diary', 'Twin'],
    find: ['Steps', 'plan'],
    text: ['![[Diary]]'],
    tag: ['shared'],
    date: ['2027-05-04', '2027-05-01'],
    task: [task],
  }
}

function valuesOf(name: string, schema, samples: Samples): readonly unknown[] {
  if (schema.enum) return schema.enum
  if (schema.type === 'boolean') return [true, false]
  if (schema.type === 'integer' || schema.type === 'number') return [1, 100]
  if (schema.type === 'array') return valuesOf(name, schema.items, samples).map((item) => [item])
  return samples[name] ?? ['Steps', 'Diary', ...Object.values(samples).map(([first]) => first)]
}

/** Each value of each argument with each choice of an enumeration, and then random combinations. */
async function callsOf({ inputSchema }: Tool, samples: Samples): Promise<readonly object[]> {
  const { properties = {}, required = [] } = inputSchema
  const table = Object.entries(properties).map(([name, schema]) => ({
    name,
    isChoice: 'enum' in schema,
    values: valuesOf(name, schema, samples),
  }))
  const each = (rows: typeof table) => [
    {},
    ...rows.flatMap(({ name, values }) => values.map((one) => ({ [name]: one }))),
  ]
  const plain = Object.fromEntries(
    table
      .filter(({ name }) => required.includes(name))
      .map(({ name, values }) => [name, values[0]]),
  )
  const choices = each(table.filter(({ isChoice }) => isChoice))
  const any = Object.fromEntries(
    table.map(({ name, values }) => [name, fc.constantFrom(...values)]),
  )
  return [
    ...each(table).flatMap((one) => choices.map((choice) => ({ ...plain, ...one, ...choice }))),
    ...(await fc.sample(fc.record(any, { requiredKeys: required }), {
      numRuns: randomCallsPerTool,
    })),
  ]
}

test('no answer of any tool shows anything of another note, and none changes one', async () => {
  const before = await otherNotes()
  const hidden = new RegExp([marker, ...before.map(({ id }) => id)].join('|'), 'i')
  const hiddenId = await idOf('Diary')
  const { tools } = await limited.client.listTools()
  expect(JSON.stringify([tools, limited.client.getInstructions()])).not.toMatch(hidden)
  for (const tool of tools) {
    const calls = await callsOf(tool, await samplesFor(tool.name, hiddenId))
    let hasWorked = false
    let wouldShow = !tool.annotations?.readOnlyHint
    for (const args of calls) {
      const { text, isError } = await limited.attempt(tool.name, args)
      expect(text, `${tool.name} ${JSON.stringify(args)}`).not.toMatch(hidden)
      hasWorked ||= !isError && !text.includes('"results":[]')
      wouldShow ||= hidden.test((await unlimited.attempt(tool.name, args)).text)
    }
    expect({ hasWorked, wouldShow }, tool.name).toEqual({ hasWorked: true, wouldShow: true })
    expect(await otherNotes(), tool.name).toEqual(before)
  }
  // Nor has a write copied anything in.
  expect(await limited.call('search_notes', { query: marker })).toEqual({ results: [] })
})
