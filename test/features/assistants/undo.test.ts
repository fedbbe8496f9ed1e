import { afterAll, expect, test } from 'vitest'
import { ApiClient } from '../../../src-main/entry/serve/api-client.ts'
import { Household, value, wait } from '../../app/support/devices.ts'
import { linksOn } from '../../app/support/operations.ts'
import { clientsOf, create, shown, undo } from './support.ts'

const house = new Household()
const device = await house.start('Laptop')
afterAll(() => house.close())

test('every kind of change is listed, shown and taken back, and a second undo does nothing [AS2] [AS3]', async () => {
  const { assistant, person, connection } = await clientsOf(device)
  const id = await create(device, '- [ ] Book\n', { title: 'Trip', notebook: 'Plans', tags: ['a'] })
  const linking = await create(device, 'Index\n\nSee [[Plans/Trip]].\n')
  const old = await create(device, 'Old')
  const all = () => Promise.all([id, linking, old].map((each) => shown(device, each)))
  const before = await all()
  await assistant.call('POST /v1/notes/{id}/append', { id }, { text: 'Pack' })
  await assistant.call(
    'POST /v1/notes/{id}/properties',
    { id },
    { name: 'days', change: { kind: 'set', value: 3 } },
  )
  await assistant.call('POST /v1/notes/{id}/rename', { id }, { name: 'Rome' })
  await assistant.call(
    'PATCH /v1/notes/{id}',
    { id },
    { notebook: 'Done', tags: ['b'], pinned: true },
  )
  await assistant.call('DELETE /v1/notes/{id}', { id: old })
  const made = await assistant.call('POST /v1/notes', {}, { body: 'Summary' })
  const today = await assistant.call('POST /v1/daily', {}, {})
  await assistant.call('POST /v1/notes/{id}/append', { id: today.id }, { text: 'Tidied' })

  expect((await person.call('GET /v1/activity')).events[0]).toMatchObject({
    kind: 'assistant',
    sentence: 'Claude Desktop changed 5 notes',
    assistant: { id: connection },
  })
  const difference = (id: string) =>
    person.call('GET /v1/assistants/{connection}/notes/{id}', { connection, id })
  expect(await difference(id)).toMatchObject({ before: before[0], after: await shown(device, id) })
  expect(await difference(made.id)).toMatchObject({ before: null, after: { text: 'Summary' } })

  expect(await undo(device, connection, [old])).toEqual({ [old]: 'undone' })
  expect((await shown(device, id)).title).toBe('Rome')
  await person.call('POST /v1/assistants/{connection}/undo', { connection: 'latest' }, {})
  expect(await all()).toEqual(before)
  expect(await shown(device, today.id)).toMatchObject({ trashed: true, text: '' })
  const { connections } = await person.call('GET /v1/assistants')
  expect(connections[0].notes.map((note) => note.undo).sort()).toEqual([
    'trashed',
    'trashed',
    'undone',
    'undone',
    'undone',
  ])

  await person.call('DELETE /v1/notes/{id}', { id: old })
  expect(await undo(device)).toEqual({})
  await assistant.call('POST /v1/notes/{id}/append', { id: old }, { text: 'More' })
  expect(await undo(device)).toEqual({ [old]: 'undone' })
  expect(await shown(device, old)).toMatchObject({ trashed: true, text: 'Old' })
})

const status = (word: string) => `---\nstatus: ${word}\n---\nText\n`
const card = (text: string, x: number) =>
  JSON.stringify({
    nodes: [{ id: 'a', type: 'text', text, x, y: 0, width: 9, height: 9 }],
    edges: [],
  })

// The texts: at first, and then by the assistant and a person in turns.
test.each([
  [
    'lines in between',
    ['- tea', '- tea\n- rice', '- tea\n- rice\n- jam', '- tea\n- rice\n- jam\n- oil'],
    '- tea\n- jam',
    'undone',
  ],
  [
    'another word of the sentence',
    ['We meet Anna at 5.', 'We meet Anna at 6.', 'We meet Bo at 6.'],
    'We meet Bo at 5.',
    'conflict',
  ],
  ['a change taken back by hand', ['Tea\n', 'Tea\nRice\n', 'Tea\n'], 'Tea\n', 'undone'],
  [
    'the same line again',
    ['Log\n', 'Log\n- ran\n', 'Log\n- ran\n- ran\n'],
    'Log\n- ran\n',
    'undone',
  ],
  [
    'a reworded new line',
    ['- tea\n', '- tea\n- wild rice\n', '- tea\n- wild rice, 2 kg\n'],
    '- tea\n- wild rice, 2 kg\n',
    'conflict',
  ],
  [
    'the same property',
    [status('new'), status('open'), status('done')],
    status('done'),
    'conflict',
  ],
])('an undo keeps a person’s edit: %s [AS2]', async (_, [first, ...later], text, result) => {
  const { assistant, person } = await clientsOf(device)
  const id = await create(device, first)
  for (const [index, body] of later.entries())
    await (index % 2 === 0 ? assistant : person).call('PUT /v1/notes/{id}', { id }, { body })
  expect([await undo(device), (await shown(device, id)).text]).toEqual([{ [id]: result }, text])
})

test('the link that a rename rewrote in a canvas comes back, and the card stays where it was moved', async () => {
  const { assistant, person } = await clientsOf(device)
  const roof = await create(device, '', { title: 'Roof' })
  const id = await create(device, card('[[Roof]]', 0), { title: 'Board', dataKind: 'canvas' })
  await assistant.call('POST /v1/notes/{id}/rename', { id: roof }, { name: 'Attic' })
  await person.call('PUT /v1/notes/{id}', { id }, { body: card('[[Attic]]', 50) })
  expect(await undo(device)).toEqual({ [roof]: 'undone', [id]: 'undone' })
  expect(JSON.parse((await shown(device, id)).text)).toEqual(JSON.parse(card('[[Roof]]', 50)))
})

test('a new note stays if a person has edited it, but not for a repaired link', async () => {
  const { assistant, person } = await clientsOf(device)
  const target = await create(device, '', { title: 'Garden' })
  const make = async (body: string) => (await assistant.call('POST /v1/notes', {}, { body })).id
  const [written, pinned, linking] = await Promise.all(
    ['One', 'Two', 'Three\n\n[[Garden]]'].map(make),
  )
  await person.call('POST /v1/notes/{id}/append', { id: written }, { text: 'Mine' })
  await person.call('PATCH /v1/notes/{id}', { id: pinned }, { pinned: true })
  await person.call('POST /v1/notes/{id}/rename', { id: target }, { name: 'Yard' })
  expect(await undo(device)).toEqual({ [written]: 'kept', [pinned]: 'kept', [linking]: 'trashed' })
})

test('what could not be taken back is refused, and a write without effect is not listed [AS1]', async () => {
  const { assistant, person, connection } = await clientsOf(device)
  const id = await create(device, 'Keep', { tags: ['keep'] })
  value(await device.notes.appendText(id, 'this', wait))
  for (const call of [
    () => assistant.call('DELETE /v1/notes/{id}', { id, purge: true }),
    () => assistant.call('DELETE /v1/notes/{id}/history', { id, before: 2 }),
    () => assistant.call('POST /v1/tags/rename', {}, { from: 'keep', to: 'drop' }),
  ])
    await expect(call()).rejects.toMatchObject({ kind: 'not-now' })
  await assistant.call('POST /v1/notes/{id}/restore', { id })
  await expect(undo(device, connection)).rejects.toThrow('not-found')
  const odd = new ApiClient(person.address, { 'quire-connection': 'a/b' })
  await expect(odd.call('GET /v1/notes')).rejects.toMatchObject({ kind: 'malformed' })
})

test.each([
  ['', 'An assistant'],
  ['助手\n\u202ex', '助手 x'],
  ['x'.repeat(50_000), 'x'.repeat(64)],
])('a client’s name is cleaned (%#)', async (name, cleaned) => {
  const { assistant, person } = await clientsOf(device, name)
  await assistant.call('POST /v1/notes', {}, { body: 'Soup' })
  expect((await person.call('GET /v1/activity')).events[0].sentence).toBe(
    `${cleaned} changed “Soup”`,
  )
})

test.each(['all', 'alone'])(
  'undoing a rename (%s) is a conflict if another note has taken the name, and each link keeps its note',
  async (how) => {
    const { assistant, person, connection } = await clientsOf(device)
    const title = `Budget ${how}`
    const first = await create(device, '', { title })
    const toFirst = await create(device, `Before\n[[${title}]]`)
    await assistant.call('POST /v1/notes/{id}/rename', { id: first }, { name: `Old ${how}` })
    const second = await create(device, '', { title })
    const toSecond = await create(device, `After\n[[${title}]]`)
    const results = await undo(device, connection, how === 'alone' ? [first] : undefined)
    expect(results[first]).toBe('conflict')
    const { connections } = await person.call('GET /v1/assistants')
    expect(connections[0].notes.find(({ id }) => id === first).undo).toBe('conflict')
    if (how === 'alone') await undo(device, connection)
    const opened = async (id: string) => value(await linksOn(device).of(id)).links[0].noteId
    await expect
      .poll(() => Promise.all([toFirst, toSecond].map(opened)), { timeout: wait.ms })
      .toEqual([first, second])
  },
)

test('names that were swapped, or shared before, are no conflict of an undo', async () => {
  const { assistant, connection } = await clientsOf(device)
  const ids = []
  for (const title of ['Left', 'Right', 'Twin', 'Twin'])
    ids.push(await create(device, '', { title }))
  for (const [at, name] of [
    [0, 'Aside'],
    [1, 'Left'],
    [0, 'Right'],
    [2, 'Single'],
  ] as const)
    await assistant.call('POST /v1/notes/{id}/rename', { id: ids[at] }, { name })
  expect(Object.values(await undo(device, connection))).toEqual(['undone', 'undone', 'undone'])
})
