/** Renames as a window makes them: undo, first lines, crashes, and devices that are apart. */

import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import { NoteRenames, undosMax } from '../../../src-main/features/links/renaming/note-renames.ts'
import { inlineTagsUndo } from '../../../src-shared/ipc/links.ts'
import { formerNamesMax } from '../../../src-shared/links/note-names.ts'
import { DeskWindow } from '../../app/support/desk-window.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn, run, versionsOf } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const create = async (device, note) => applied(await device.notes.create(note, wait)).id
const text = (device, id) => linksOn(device).text(id)
const reached = async (device, id) =>
  value(await linksOn(device).of(id)).links.map(({ noteId }) => noteId)
const isCommitted = async (device) => (await device.status()).outbox.pending === 0

/** Only the mirror sends whole batches of requests. */
async function renamesOf(device): Promise<NoteRenames> {
  const spy = vi.spyOn(NoteRenames.prototype, 'undo')
  await linksOn(device).undo('unknown')
  const [renames] = spy.mock.contexts
  spy.mockRestore()
  return renames as NoteRenames
}

test.each(['[[Someday]]\nthoughts', '# [[Someday]]\n\nthoughts'])(
  'naming a note leaves the link that was its first line: %j',
  async (body) => {
    const device = await house.start('Laptop')
    const id = await create(device, { body })
    value(await linksOn(device).rename(id, 'Plan'))
    await until('the commit', () => isCommitted(device))
    expect(await text(device, id)).toBe(body)
  },
)

test('a rename lists the title that its author has not seen, if it says which one was seen', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, { title: 'Roof' })
  const linking = await create(device, { body: 'See [[Roof]].' })
  const reviewsAfter = async (request) => {
    value(await run(device, 'links/rename', { id, ...request }))
    await until('the commit', () => isCommitted(device))
    return value(await versionsOf(device).reviews(id))
  }
  expect(await reviewsAfter({ name: 'Loft', before: 'Roof' })).toEqual([])
  expect(await reviewsAfter({ name: 'Attic' })).toEqual([])
  expect(await reviewsAfter({ name: 'Garage', before: 'Loft' })).toMatchObject([
    { kind: 'title', title: 'Garage', lost: 'Attic' },
  ])
  expect(await text(device, linking)).toBe('See [[Garage]].')
})

test('a link by number stays with its note when another one gets that number', async () => {
  const device = await house.start('Laptop')
  const move = async (id, notebook) => value(await device.notes.edit(id, { notebook }, wait))
  const first = await create(device, { title: 'Plan', notebook: 'Home' })
  const second = await create(device, { title: 'Plan', notebook: 'Work' })
  const third = await create(device, { title: 'Plan', notebook: 'Trips' })
  const linking = await create(device, { body: 'Index\n[[Work/Plan]]' })
  await move(second, 'Home')
  expect(await text(device, linking)).toBe('Index\n[[Home/Plan (2)]]')
  value(await notesOn(device).trash(first, wait))
  await move(third, 'Home')
  expect(await reached(device, linking)).toEqual([second])
})

test('one undo restores the name and every link as it was written, and keeps later typing', async () => {
  const device = await house.start('Laptop')
  const garden = await create(device, { body: 'Garden\nbeds', notebook: 'Out' })
  const other = await create(device, { title: 'Yard', notebook: 'Archive/Old' })
  const body = 'Home\n[[garden]] [[Yard]] [[Out/GARDEN|Garden]] [[Garden]]'
  const home = await create(device, { body })
  const { updated, undo } = value(await linksOn(device).rename(garden, 'Yard'))
  expect(updated).toEqual([home])
  expect(await text(device, home)).toBe(
    'Home\n[[Yard]] [[Archive/Old/Yard]] [[Out/Yard|Yard]] [[Yard]]',
  )
  const typed = `${await text(device, home)} and [[Out/Yard]]`
  await device.notes.putText(home, { body: typed, baseRev: null }, wait)
  value(await linksOn(device).undo(undo))
  expect(await text(device, home)).toBe(`${body} and [[Out/Garden]]`)
  expect(await reached(device, home)).toEqual([garden, other, garden, garden, garden])
  expect(value(await device.notes.read(garden, { linearizable: false })).summary).toMatchObject({
    title: 'Garden',
    titleDerived: true,
  })
  expect(errorOf(await linksOn(device).undo(undo)).kind).toBe('not-now')
})

test('a move of a whole notebook keeps relative links inside it, and moving back undoes it exactly', async () => {
  const device = await house.start('Laptop')
  const plan = await create(device, { title: 'Plan', body: '[l](./Log.md)', notebook: 'Work' })
  const log = await create(device, { title: 'Log', body: '[h](../Home.md)', notebook: 'Work' })
  const home = await create(device, { title: 'Home', body: '[p](./Work/Plan.md) [[Log]]' })
  const texts = () => Promise.all([plan, log, home].map((id) => text(device, id)))
  const before = await texts()
  const moves = [plan, log].map((id) => ({ id, notebook: 'Old/Job' }))
  value(await device.notes.editAll(moves))
  expect(await texts()).toEqual([
    '[l](./Log.md)',
    '[h](../../Home.md)',
    '[p](./Old/Job/Plan.md) [[Log]]',
  ])
  value(await device.notes.editAll(moves.map(({ id }) => ({ id, notebook: 'Work' }))))
  expect(await texts()).toEqual(before)
})

test('notes that are moved and renamed in one change keep the links between them', async () => {
  const device = await house.start('Laptop')
  const a = await create(device, { title: 'a', body: '[b](./b.md) [c](c.md)', notebook: 'Trip' })
  const b = await create(device, { title: 'b', body: '[a](a.md) [[a]]', notebook: 'Trip' })
  const c = await create(device, { title: 'c', notebook: 'Trip' })
  const home = await create(device, { title: 'Home', body: '[1](Trip/a.md) [2](Japan/b.md)' })
  const naming = { title: 'Food', isRenamed: true }
  const moves = [a, b].map((id) => ({ id, notebook: 'Japan' }))
  const renames = await renamesOf(device)
  const { updated } = value(await renames.change([...moves, { id: c, notebook: 'Misc', naming }]))
  expect(updated.toSorted()).toEqual([a, home].sort())
  expect(await Promise.all([a, b, home].map((id) => text(device, id)))).toEqual([
    '[b](./b.md) [Food](../Misc/Food.md)',
    '[a](a.md) [[a]]',
    '[1](Japan/a.md) [2](Japan/b.md)',
  ])
})

test.each([
  ['a rename after a move', [{ notebook: 'Other' }, { name: 'Trip' }], 'Other/Trip.md'],
  [
    'a move back with a new name',
    [{ notebook: 'Other' }, { notebook: null, name: 'Trip' }],
    'Trip.md',
  ],
  [
    'a move back after a new name',
    [{ notebook: 'Other', name: 'Trip' }, { notebook: null }],
    'Trip.md',
  ],
])('%s is not mistaken for an undo', async (_title, steps, path) => {
  const device = await house.start('Laptop')
  const id = await create(device, { title: 'Plan' })
  const renames = await renamesOf(device)
  for (const { notebook, name } of steps) {
    value(
      await renames.change([{ id, notebook, naming: name && { title: name, isRenamed: true } }]),
    )
  }
  expect(value(await linksOn(device).of(id)).path).toBe(path)
})

test('a changed first line renames the note only when the cursor leaves it', async () => {
  const device = await house.start('Laptop')
  const note = await create(device, { body: '# Plan\n\ntext' })
  const plane = await create(device, { title: 'Plane' })
  const home = await create(device, { title: 'Home', body: '[[Plan]] [[Plane]]' })
  const window = await DeskWindow.open(device, note)
  const type = async (content, result) => {
    window.type(content)
    await until('the keys', async () => (await text(device, note)).startsWith(result))
  }
  window.goBehind('Plan')
  await type('e', '# Plane')
  expect(await reached(device, home)).toEqual([note, plane])
  await type('ts', '# Planets')
  expect(await text(device, home)).toBe('[[Plan]] [[Plane]]')
  const { undo } = value(await linksOn(device).titleLeft(note))
  expect(await text(device, home)).toBe('[[Planets]] [[Plane]]')
  value(await linksOn(device).undo(undo))
  expect([await text(device, note), await text(device, home)]).toEqual([
    '# Plan\n\ntext',
    '[[Plan]] [[Plane]]',
  ])
  // Closing the window leaves the line too. The name is taken: both notes keep it, and their links.
  await until('the window to follow', () => window.text.startsWith('# Plan\n'))
  window.goBehind('Plan')
  await type('e', '# Plane')
  window.close()
  await until('the repair', async () => (await text(device, home)) === '[[Plane (2)]] [[Plane]]')
  expect(await reached(device, home)).toEqual([note, plane])
})

test.each(['before', 'after'])(
  'a start finishes a rename that a crash interrupted %s its first rewrite, and rewrites no link twice',
  async (when) => {
    const dir = await house.newDir()
    let device = await house.start('Laptop', dir)
    const draft = await create(device, { title: 'Draft' })
    const plan = await create(device, { title: 'Plan', notebook: 'Archive' })
    // The note has its new name before any link is rewritten.
    if (when === 'after') await device.notes.edit(draft, { title: 'Plan' }, wait)
    const waiting = await create(device, { title: 'Waiting', body: '[[Draft]] [[Plan]]' })
    const body = when === 'after' ? '[[Plan]] [[Archive/Plan]]' : '[[Draft]] [[Plan]]'
    const done = await create(device, { title: 'Done', body })
    await device.notes.edit(done, { notebook: 'Elsewhere' }, wait) // makes the folder
    await until('the move to end', () => readdirSync(join(dir, 'renames')).length === 0)
    await house.stop(device)
    const rewrites = [
      { before: ['wiki', 'Draft', null], after: ['wiki', 'Plan', null], target: draft, around: '' },
      {
        before: ['wiki', 'Plan', null],
        after: ['wiki', 'Archive/Plan', null],
        target: plan,
        around: '',
      },
    ]
    const [from, to] = ['Draft', 'Plan'].map((name) => ({ folder: '', name }))
    const changes = [
      { id: draft, from, to, wishes: [{ kind: 'title', title: 'Plan' }], rivals: [] },
    ]
    const repairs = [waiting, done].map((id) => ({ id, rewrites }))
    writeFileSync(join(dir, 'renames/1.json'), JSON.stringify({ version: 1, changes, repairs }))
    writeFileSync(join(dir, 'renames/2.json'), '{"version": 1, "chan')
    device = await house.start('Laptop', dir)
    await until('the rename to end', () => readdirSync(join(dir, 'renames')).length === 0)
    for (const id of [waiting, done]) {
      expect(await text(device, id)).toBe('[[Plan]] [[Archive/Plan]]')
      expect(await reached(device, id)).toEqual([draft, plan])
    }
  },
)

test('the oldest former names and undos are dropped at their limits', async () => {
  const device = await house.start('Laptop')
  const note = await create(device, { title: 'Name 0' })
  const undos: string[] = []
  for (let n = 1; n <= formerNamesMax; n++) {
    undos.push(value(await linksOn(device).rename(note, `Name ${n}`)).undo)
  }
  const home = await create(device, { title: 'Home', body: '[[Name 0]] [[Name 1]]' })
  expect(await reached(device, home)).toEqual([null, note])
  expect((await linksOn(device).undo(undos.at(-undosMax - 1))).ok).toBe(false)
  expect((await linksOn(device).undo(undos.at(-undosMax))).ok).toBe(true)
})

test('concurrent offline renames keep both names, and every link keeps its target', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  let one = await house.start('One', dirs[0])
  let two = await house.start('Two', dirs[1])
  await house.pair(one, two)
  await house.settled([one, two])
  const garden = await create(one, { title: 'Garden' })
  const a = await create(one, { title: 'A' })
  const b = await create(one, { title: 'B' })
  const body = 'Dig the [[Garden]] today.\n\n- [[Garden|plot]]\n\nSee [it](Garden.md).\n'
  const shared = await create(one, { title: 'Shared', body })
  const home = await create(one, { title: 'Home', body: 'First [[A]].\n\nSecond [[B]].\n' })
  await until('two to have them', () => text(two, home))
  const ports = [one, two].map(({ peerAddress }) => Number(peerAddress.split(':').at(-1)))
  const restart = (at) =>
    house.start('Again', dirs[at], { listen: { host: '127.0.0.1', port: ports[at] } })
  await house.stop(two)
  value(await linksOn(one).rename(garden, 'Back yard'))
  value(await linksOn(one).rename(a, 'Same'))
  await house.stop(one)
  two = await restart(1)
  value(await linksOn(two).rename(garden, 'Allotment'))
  value(await linksOn(two).rename(b, 'Same'))
  one = await restart(0)
  for (const dir of dirs) {
    await until('the renames to end', () => readdirSync(join(dir, 'renames')).length === 0)
  }
  await until('all edits', async () => (await isCommitted(one)) && isCommitted(two))
  const late = await create(one, { title: 'Late', body: '[[Garden]] [[Back yard]] [[Allotment]]' })
  await until('two to have it', () => text(two, late))
  for (const device of [one, two]) {
    expect(await reached(device, late)).toEqual([garden, garden, garden])
    await expect.poll(() => reached(device, home)).toEqual([a, b])
    expect(await reached(device, shared), await text(device, shared)).toEqual([
      garden,
      garden,
      garden,
    ])
  }
})

test('a note that was renamed offline does not give way to a later namesake of the same device', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  const one = await house.start('One', dirs[0])
  const two = await house.start('Two', dirs[1])
  await house.pair(one, two)
  await house.settled([one, two])
  const garden = await create(one, { title: 'Garden' })
  const home = await create(one, { title: 'Home', body: 'Dig the [[Garden]].' })
  await house.stop(two)
  value(await linksOn(one).rename(garden, 'Yard'))
  value(await one.notes.create({ title: 'Yard' }, { ms: 0 }))
  await house.start('Two', dirs[1])
  await until('the rename to end', () => readdirSync(join(dirs[0], 'renames')).length === 0)
  await until('all edits', () => isCommitted(one))
  expect([await text(one, home), await reached(one, home)]).toEqual(['Dig the [[Yard]].', [garden]])
})

test('the window gets backlinks, mentions, names, the graph, tasks and tags, and is notified of changes', async () => {
  const device = await house.start('Laptop')
  const calls = handlers(device)
  const call = (name, request) => calls[name](request, 'window')
  const events = []
  device.subscribe(({ event }) => events.push(event), ['links'])
  const movies = await create(device, { body: '---\naliases: [Films]\n---\n# Movies\n#fun/screen' })
  const template = await create(device, { title: 'Movie Genre Template', tags: ['Fun'] })
  const diary = await create(device, {
    title: 'Diary',
    body: 'Rain. Saw **two** [[Movies|films]] today. Good.\n\n- [ ] list the films, `movies`, moviestars',
  })
  expect(await call('links/backlinks', { id: movies, limit: 9 })).toMatchObject({
    total: 1,
    notes: [{ id: diary, contexts: [{ before: 'Saw two ', match: 'films', after: ' today.' }] }],
  })
  const names = async (query) => await call('links/names', { query, limit: 5 })
  expect((await names('movies'))[0]).toMatchObject({ id: movies, isExact: true, link: 'Movies' })
  expect((await names('movie')).map(({ id }) => id)).toEqual([movies, template])
  expect(await names('film')).toMatchObject([{ id: movies, alias: 'Films' }])
  const { tasks } = await call('tasks/list', { by: 'note', limit: 9 })
  expect(tasks.map(({ noteId }) => noteId)).toEqual([diary])
  expect(await call('links/tags', null)).toEqual([
    { tag: 'fun', own: 1, count: 2 },
    { tag: 'fun/screen', own: 1, count: 1 },
  ])
  expect(await call('links/graph', { id: movies, depth: 1 })).toMatchObject({
    nodes: [{ id: movies }, { id: diary }],
    edges: [1, 0],
  })
  expect((await call('links/graph', { id: null, depth: 1 })).nodes).toHaveLength(3)
  const { notes } = await call('links/mentions', { id: movies, limit: 9 })
  expect(notes).toMatchObject([{ id: diary, count: 1 }])
  const { from, to, match } = notes[0].contexts[0]
  const mention = { id: movies, note: diary, from, to, match }
  value(await call('links/link-mention', mention))
  expect(await text(device, diary)).toContain('list the [[Movies|films]], ')
  expect((await call('links/link-mention', mention)).ok).toBe(false)
  await until('an event', () => events.some(({ names, notes }) => names && notes.includes(diary)))
  await notesOn(device).trash(diary, wait)
  expect((await call('links/backlinks', { id: movies, limit: 9 })).total).toBe(0)
})

test('renaming a notebook repairs links into it, and renaming it back restores them', async () => {
  const device = await house.start('Laptop')
  const plan = await create(device, { title: 'Plan', notebook: 'Work/2026' })
  const body = '[[work/2026/Plan]] [p](../Work/2026/Plan.md) [[Plan]]'
  const home = await create(device, { title: 'Home', body, notebook: 'Diary' })
  const rename = (from, to) => notesOn(device).renameAll({ what: 'notebook', from, to }, wait)
  expect(value(await rename('Work', 'Job'))).toEqual({ notes: [plan], index: expect.any(Number) })
  expect(await text(device, home)).toBe('[[Job/2026/Plan]] [p](../Job/2026/Plan.md) [[Plan]]')
  const late = await create(device, { title: 'Late', body: '[[Work/2026/Plan]]' })
  expect(await reached(device, late)).toEqual([plan])
  value(await rename('Job', 'Work'))
  expect(await text(device, home)).toBe(body)
})

test('a move keeps the edit time that it was given', async () => {
  const device = await house.start('Laptop')
  const note = await create(device, { title: 'Plan' })
  const updatedAt = '2020-01-02T03:04:05.000Z'
  applied(await device.notes.edit(note, { notebook: 'Work', updatedAt }, wait))
  expect(await device.notes.all()).toMatchObject([{ notebook: 'Work', updatedAt }])
})

test('renaming a tag rewrites inline and nested ones, and its undo only those', async () => {
  const device = await house.start('Laptop')
  const body = '#trips, #Travel/japan #travel #travelling `#travel` [[Note#travel]]'
  const note = await create(device, { title: 'Notes', body, tags: ['travel'] })
  const rename = (to) => notesOn(device).renameAll({ what: 'tag', from: 'travel', to }, wait)
  expect(errorOf(await rename('two words')).message).toContain('wouldn’t be a tag')
  expect(await device.notes.all()).toMatchObject([{ tags: ['travel'] }])
  expect(value(await rename('trips')).notes).toEqual([note])
  expect(await text(device, note)).toBe(
    '#trips, #trips/japan #trips #travelling `#travel` [[Note#travel]]',
  )
  expect(await device.notes.all()).toMatchObject([{ tags: ['trips'] }])
  value(await linksOn(device).undo(inlineTagsUndo))
  expect(await text(device, note)).toBe(body)
})

test('own tags and the tags property are one set', async () => {
  const device = await house.start('Laptop')
  const body = (tags: string) => `---\ntags: [${tags}]\n---\nText`
  const id = await create(device, { body: body('Home, trip/japan'), tags: ['home'] })
  // The two differ, as in a note of an earlier release.
  applied(await device.notes.edit(id, { tags: ['home', 'own'], keepsText: true }, wait))
  const plain = await create(device, { body: 'Plain' })
  const state = async () => [
    (await notesOn(device).summaries([id]))[0].tags,
    await text(device, id),
  ]
  expect(await state()).toEqual([['home', 'own', 'trip/japan'], body('Home, trip/japan')])
  const filter = { query: null, tag: null, trashed: null, limit: 9, cursor: null }
  for (const by of [{ tag: 'trip' }, { query: 'tag:trip' }]) {
    expect(value(await device.notes.list({ ...filter, ...by })).notes).toMatchObject([{ id }])
  }
  value(await notesOn(device).renameAll({ what: 'tag', from: 'trip', to: 'far away' }, wait))
  applied(await device.notes.edit(id, { tags: { add: [], remove: ['home'] } }, wait))
  applied(await device.notes.edit(id, { tags: ['far away/japan', 'new', 'own'] }, wait))
  expect(await state()).toEqual([['far away/japan', 'new', 'own'], body('far away/japan, new')])
  applied(await device.notes.putText(id, { body: body('typed'), baseRev: null }, wait))
  expect(await state()).toEqual([['own', 'typed'], body('typed')])
  applied(await device.notes.edit(plain, { tags: ['new'] }, wait))
  expect(await text(device, plain)).toBe('Plain')
})

test('typing in the tags property changes the tags, and leaves no old name', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, { body: '---\ntags: [plan]\n---\nText', tags: ['plan'] })
  const window = await DeskWindow.open(device, id)
  window.goBehind('plan')
  window.type('ts')
  await until(
    'the tags',
    async () => (await notesOn(device).summaries([id]))[0].tags.join() === 'plants',
  )
  window.close()
})
