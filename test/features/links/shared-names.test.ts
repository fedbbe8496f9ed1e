/** Two notes that have one name and notebook are reported, because links with that name open only one of them. */
import { expect, test } from 'vitest'
import { emptyCanvas, writeCanvas } from '../../../src-shared/canvas/canvas.ts'
import { value } from '../../app/support/devices.ts'
import { Pair } from '../../core/attachments/changes/pair.ts'

const { single, group } = await Pair.prepare({}, '')

async function create(world: Pair, note: object, on = world.host): Promise<string> {
  const { id } = value(await world.call('notes/create', { body: '', ...note }, on))
  await world.run(100)
  return id
}

const sharedName = (world: Pair, id: string, on = world.host) =>
  world.call('links/shared-name', { id }, on)

async function targetsOf(world: Pair, id: string) {
  const { links } = value(await world.call('GET /v1/notes/{id}/links', { id, dataNotes: true }))
  return links.map(({ noteId }) => noteId)
}

const canvas = { dataKind: 'canvas', body: writeCanvas(emptyCanvas) }

test.each([
  ['notes', { title: 'Plan' }, 'Plan'],
  ['notes that are named by their first line', { body: '# Plan\n' }, 'Plan'],
  ['notes in a notebook', { title: 'Plan', notebook: 'Work/2027' }, 'Plan'],
  ['notes with a name that no link can hold', { title: 'C# notes' }, 'C notes'],
  ['notes with a slash in their name', { title: 'In/Out', notebook: 'Work' }, 'In/Out'],
  ['canvases', { title: 'Plan', ...canvas }, 'Plan.canvas'],
  ['canvases in a notebook', { title: 'Plan', notebook: 'Work', ...canvas }, 'Plan.canvas'],
])('%s that two devices made apart are reported on both', async (_kind, note, name) => {
  const world = await Pair.on(group)
  await world.switchOff()
  const first = await create(world, note)
  await world.switchOff(world.host)
  await world.switchOn(world.other)
  const second = await create(world, note, world.other)
  const diary = await create(world, { title: 'Diary', body: `See [[${name}]].` }, world.other)
  expect(await sharedName(world, second, world.other)).toBeNull()
  await world.reunite()

  expect(await targetsOf(world, diary)).toEqual([second])
  expect(await sharedName(world, first)).toBeNull()
  const late = await create(world, { title: 'Late', body: `See [[${name}]].` })
  await world.settle()
  expect(await targetsOf(world, late)).toEqual([first])
  for (const on of [world.host, world.other]) {
    expect(await sharedName(world, first, on)).toMatchObject({ opened: first, other: second })
    expect(await sharedName(world, second, on)).toMatchObject({ opened: first, other: first })
  }
  const { link } = await sharedName(world, second)
  const corrected = await create(world, { title: 'Corrected', body: `See [[${link}]].` })
  expect(await targetsOf(world, corrected)).toEqual([second])
})

test('a name is reported only while a link may use it', async () => {
  const world = await Pair.on(single)
  const first = await create(world, { title: 'Meeting' })
  const second = await create(world, { title: 'meeting' })
  expect(await sharedName(world, second)).toBeNull()
  await create(world, { title: 'Agenda', body: '[[Meeting (2)]]' })
  expect(await sharedName(world, second)).toBeNull()
  await create(world, { title: 'Diary', body: '[[Meeting]]' })
  expect(await sharedName(world, second)).toEqual({
    opened: first,
    other: first,
    link: 'meeting (2)',
  })
})

test.each([
  ['renamed', (id) => ['links/rename', { id, name: 'Budget' }]],
  ['moved', (id) => ['notes/edit', { id, notebook: 'Home' }]],
  ['trashed', (id) => ['notes/trash', { ids: [id] }]],
])('the report ends when one of the two is %s', async (_how, request) => {
  const world = await Pair.on(single)
  const ids = [await create(world, { title: 'Plan' }), await create(world, { title: 'Plan' })]
  await create(world, { title: 'Diary', body: '[[Plan]]' })
  expect(await sharedName(world, ids[0])).not.toBeNull()
  value(await world.call(...request(ids[1])))
  await world.settle()
  for (const id of ids) expect(await sharedName(world, id)).toBeNull()
})

test('a note and a canvas do not share a name, and neither do empty notes', async () => {
  const world = await Pair.on(single)
  const notes = [{ title: 'Plan' }, { title: 'Plan', ...canvas }, {}, {}]
  const ids: string[] = []
  for (const note of notes) ids.push(await create(world, note))
  await create(world, {
    title: 'Diary',
    body: `[[Plan]] [[Plan.canvas]] [a](quire-note:${ids[2]})`,
  })
  for (const id of ids) expect(await sharedName(world, id)).toBeNull()
})

test.each([[[0]], [[1]], [[0, 1]], [[1, 0]]])(
  'a numbered link that was written offline still finds its note after the notes %j were renamed',
  async (renamed) => {
    const world = await Pair.on(group)
    const ids = [await create(world, { title: 'Todo' }), await create(world, { title: 'Todo' })]
    await world.settle()
    await world.switchOff()
    for (const at of renamed) {
      value(await world.call('links/rename', { id: ids[at], name: `Chores ${at}` }))
      await world.run(100)
    }
    await world.switchOff(world.host)
    await world.switchOn(world.other)
    const diary = await create(world, { title: 'Diary', body: '[[Todo (2)]]' }, world.other)
    await world.reunite()
    expect(await targetsOf(world, diary)).toEqual([ids[1]])
  },
)

test('notes that had one name at different times have no numbers', async () => {
  const world = await Pair.on(single)
  const id = await create(world, { title: 'Todo' })
  value(await world.call('links/rename', { id, name: 'Chores' }))
  await world.run(100)
  await create(world, { title: 'Todo' })
  const diary = await create(world, { title: 'Diary', body: '[[Todo (2)]]' })
  expect(await targetsOf(world, diary)).toEqual([null])
})

test('a name with its number suggests that note', async () => {
  const world = await Pair.on(single)
  const ids = [await create(world, { title: 'Plan' }), await create(world, { title: 'Plan' })]
  const suggested = (query: string) => world.call('links/names', { query, limit: 9 })
  expect(await suggested('plan (2)')).toMatchObject([
    { id: ids[1], link: 'Plan (2)', isExact: true },
  ])
  expect(await suggested('Plan (3)')).toEqual([])
})
