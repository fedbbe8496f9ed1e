/** Today's note and the task list through the local API of real devices. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { moveNotes } from '../../src-main/features/moving/move.ts'
import { periodicNoteId } from '../../src-main/logic/periodic/periodic-notes.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'
import { tasksLimitMax } from '../../src-shared/ipc/daily.ts'
import { textOf, value, wait } from '../app/support/devices.ts'
import { run } from '../app/support/operations.ts'
import { household } from '../features/import/vault.ts'
import { Collections } from '../features/moving/collections.ts'
import { type Group, type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

let group: Group
let laptop: HeadlessDevice
let desktop: HeadlessDevice

const template =
  '# {{date:dddd}} {{title}}\n\nBegun at {{time}}\n\n## Notes\n\n## Tasks\n- [ ] Stretch\n'
const dailyNoteId = (date: string, attempt: number) => periodicNoteId('day', date, attempt)
const day = (device: HeadlessDevice, body: object, query = '') =>
  device.call('POST', `/v1/daily${query}`, body)
const create = async (note: object) => (await laptop.call('POST', '/v1/notes', note)).body.id
const read = async (device: HeadlessDevice, id: unknown) =>
  (await device.call('GET', `/v1/notes/${id}`)).body

beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop'])
  ;[laptop, desktop] = group.devices
  const id = await create({
    title: 'Daily',
    notebook: 'Templates',
    body: template,
    tags: ['journal'],
  })
  await until('the template to arrive', async () => (await read(desktop, id)).body === template)
})
afterAll(() => group.close())

test('the id of a day never changes between releases', () => {
  expect(dailyNoteId('2026-05-01', 0)).toBe('6c39b986a8616a55dd4b36f49d1c09b2')
})

test('two offline devices make one note, with the template once and the words of both', async () => {
  const write = async (device: HeadlessDevice, time: string, content: string) => {
    const { status, body } = await day(device, { date: '2026-05-01', time }, '?wait=0')
    expect([status, body.state]).toEqual([202, 'created'])
    const { draft } = await read(device, body.id)
    expect(draft).toContain(`Begun at ${time}`)
    const text = draft.replace('## Notes\n', `## Notes\n${content}\n`)
    await device.call('PUT', `/v1/notes/${body.id}?wait=0`, { body: text })
    return body.id
  }
  await desktop.end('SIGTERM')
  const id = await write(laptop, '08:15', 'Ran by the river.')
  await laptop.end('SIGKILL')
  await desktop.start()
  expect(await write(desktop, '19:40', 'Dinner with Mira.')).toBe(id)
  await laptop.start()
  await until('both to have sent everything', async () => {
    const notes = await Promise.all(group.devices.map((device) => read(device, id)))
    return notes.every(({ pending, rev }) => pending === undefined && rev === notes[0].rev)
  })
  const note = await read(laptop, id)
  expect(note).toMatchObject({ title: '2026-05-01', notebook: 'Daily', tags: ['journal'] })
  expect(note.body).toMatch(
    /^# Friday 2026-05-01\n\nBegun at (08:15|19:40)\n\n## Notes\n(Ran by the river.\nDinner with Mira.|Dinner with Mira.\nRan by the river.)\n\n## Tasks\n- \[ \] Stretch\n$/,
  )
  expect((await read(desktop, id)).body).toBe(note.body)
  expect((await laptop.call('GET', '/v1/notes?notebook=Daily')).body.notes).toHaveLength(1)
  expect((await laptop.call('GET', `/v1/notes/${id}/receipts`)).body.receipts).toEqual([])
})

test('two devices that wrote on one day before they were paired have one note for it', async (context) => {
  const house = household(context)
  const devices = [await house.start('Home'), await house.start('Away')]
  const [home, away] = devices
  const id = dailyNoteId('2026-05-02', 0)
  for (const [at, device] of devices.entries()) {
    value(await run(device, 'daily/open', { date: '2026-05-02', time: '08:15' }))
    value(await device.notes.putText(id, { body: `Line ${at}\n`, baseRev: null }, wait))
  }
  await house.pair(home, away, true)
  await until('both lines', async () => /(Line \d\s+){2}/.test((await textOf(home, id)) ?? ''))
  expect((await home.notes.all()).map((note) => note.id)).toEqual([id])
})

test('a day’s note is found again, restored from the trash, and gets a new id after each purge', async () => {
  const date = '2026-05-02'
  const open = async () => (await day(laptop, { date }, '?wait=60000')).body
  const both = await Promise.all([open(), open()])
  expect(both.map(({ state }) => state).sort()).toEqual(['created', 'found'])
  expect(both.map(({ id }) => id)).toEqual([dailyNoteId(date, 0), dailyNoteId(date, 0)])
  await laptop.call('DELETE', `/v1/notes/${both[0].id}`)
  expect(await open()).toEqual({ id: both[0].id, date, state: 'restored' })
  expect((await read(laptop, both[0].id)).trashed).toBe(false)
  for (const attempt of [1, 2]) {
    await laptop.call('DELETE', `/v1/notes/${dailyNoteId(date, attempt - 1)}?purge=true`)
    expect(await open()).toEqual({ id: dailyNoteId(date, attempt), date, state: 'created' })
  }
})

test('a note that is named after the date is that day’s note, and bad dates are rejected', async () => {
  const id = await create({ title: '2023-09-12', notebook: 'Journal' })
  expect(await day(laptop, { date: '2023-09-12' })).toMatchObject({ status: 200, body: { id } })
  for (const bad of [{ date: '2026-02-30' }, { time: '25:00' }, { day: 'today' }]) {
    expect((await day(laptop, bad)).status).toBe(400)
  }
  const { body } = await day(laptop, {})
  expect(Math.abs(Date.parse(body.date) - Date.now())).toBeLessThan(2 * 86_400_000)
})

test('the days of a week have one note, and `date` is its first day', async () => {
  const first = await day(laptop, { date: '2026-05-05', period: 'week' }, '?wait=60000')
  expect(first).toMatchObject({ status: 201, body: { id: 'b9ad56882c6cf4d1a7ca81b62bd4541e' } })
  expect(first.body.date).toMatch(/^2026-05-0[234]$/)
  const again = await day(laptop, { date: '2026-05-07', period: 'week' })
  expect(again.body).toEqual({ ...first.body, state: 'found' })
})

test('tasks are listed by note or by date, and ticked in a text that has changed', async () => {
  for (const { id } of (await laptop.call('GET', '/v1/notes?notebook=Daily')).body.notes) {
    await laptop.call('DELETE', `/v1/notes/${id}`)
  }
  await create({
    body: 'Garden\n- [ ] Prune 📅 2026-03-01\n',
    createdAt: '2026-01-01T00:00:00.000Z',
  })
  const id = await create({ body: 'Flat\n- [ ] Paint\n- [x] Move\n- [ ] Sign due: 2026-05-01\n' })
  const list = async (query = '') => (await laptop.call('GET', `/v1/tasks${query}`)).body
  const taskTexts = async (query = '') => (await list(query)).tasks.map(({ text }) => text)
  expect(await taskTexts()).toEqual(['Paint', 'Sign', 'Prune'])
  expect(await taskTexts('?by=due')).toEqual(['Prune', 'Sign', 'Paint'])
  const { tasks, total } = await list('?limit=2')
  expect([total, tasks.length]).toEqual([3, 2])
  expect(tasks[1]).toMatchObject({ noteId: id, noteTitle: 'Flat', due: '2026-05-01' })

  await laptop.call('PUT', `/v1/notes/${id}`, {
    body: 'Flat\n- [ ] Sign due: 2026-05-01\n- [ ] Paint it\n',
  })
  const tick = ({ key }, done = true) =>
    laptop.call('PATCH', `/v1/notes/${id}/tasks/${key}`, { done })
  expect([(await tick(tasks[0])).status, (await tick(tasks[1])).status]).toEqual([409, 200])
  expect((await read(laptop, id)).body).toBe('Flat\n- [x] Sign due: 2026-05-01\n- [ ] Paint it\n')
  expect(await taskTexts()).toEqual(['Paint it', 'Prune'])
  await tick(tasks[1], false)
  expect(await taskTexts(`?limit=${tasksLimitMax}`)).toEqual(['Sign', 'Paint it', 'Prune'])
  for (const query of ['by=size', 'limit=0', `limit=${tasksLimitMax + 1}`]) {
    expect((await laptop.call('GET', `/v1/tasks?${query}`)).status).toBe(400)
  }

  // The key of one of two equal tasks is ambiguous once their parents have changed places.
  const ann = '- Ann\n  - [ ] Pay\n'
  const bob = '- Bob\n  - [ ] Pay\n'
  await laptop.call('PUT', `/v1/notes/${id}`, { body: `Flat\n${ann}${bob}` })
  const pay = (await list()).tasks.find(({ text }) => text === 'Pay')
  await laptop.call('PUT', `/v1/notes/${id}`, { body: `Flat\n${bob}${ann}` })
  expect((await tick(pay)).status).toBe(409)
  expect((await read(laptop, id)).body).toBe(`Flat\n${bob}${ann}`)
})

test('without any parameter, a task repeats, and one in progress is listed and checked', async () => {
  const pills = 'Pills 🔁 every day 📅 2027-03-01'
  const others = '- [/] Prove $x^2$ ⏫ 🔁 every so often\n- [-] Dust\n'
  const id = await create({ body: `Health\n- [ ] ${pills}\n${others}` })
  const list = async (query = '') =>
    (await laptop.call('GET', `/v1/tasks${query}`)).body.tasks.filter(({ noteId }) => noteId === id)
  const patch = async (key: string, body: object) =>
    (await laptop.call('PATCH', `/v1/notes/${id}/tasks/${key}`, body)).body
  const [{ key, ...open }, begun] = await list()
  expect(open).toMatchObject({ text: 'Pills 🔁 every day', words: 'Pills', ruleUnderstood: true })
  expect(await list('?inProgress=true')).toEqual(await list())
  expect(begun).toMatchObject({
    status: 'inProgress',
    markdown: 'Prove $x^2$',
    priority: 'high',
    ruleUnderstood: false,
  })

  const request = { done: true, today: '2027-03-03' }
  const first = await patch(key, request)
  expect(await patch(key, request)).toMatchObject({
    rev: first.rev,
    key: first.key,
    nextKey: first.nextKey,
  })
  expect((await read(laptop, id)).body).toBe(
    `Health\n- [ ] Pills 🔁 every day 📅 2027-03-02\n- [x] ${pills} ✅ 2027-03-03\n${others}`,
  )
  expect(await list()).toMatchObject([{ key: first.nextKey }, { key: begun.key }])
  expect(await patch(first.key, { done: false })).toMatchObject({
    key,
    nextKey: null,
  })
  expect((await read(laptop, id)).body).toBe(`Health\n- [ ] ${pills}\n${others}`)

  expect(await patch(begun.key, { done: true })).toMatchObject({ mark: 'x', ruleUnderstood: false })
  expect(await list()).toMatchObject([{ key }])
})

test.each([
  ['', { done: true }],
  ['?otherMarks=true', { done: true, repeat: true }],
])('a task that was deferred is checked, and a cancelled one stays: %s %j', async (query, body) => {
  const id = await create({ body: 'Car\n- [ ] Wash\n- [ ] Sell\n' })
  const { tasks } = (await laptop.call('GET', '/v1/tasks')).body
  await laptop.call('PUT', `/v1/notes/${id}`, { body: 'Car\n- [>] Wash\n- [-] Sell\n' })
  const responses = []
  for (const { key } of tasks.filter(({ noteId }) => noteId === id))
    responses.push((await laptop.call('PATCH', `/v1/notes/${id}/tasks/${key}${query}`, body)).body)
  expect(responses).toMatchObject([{ mark: 'x' }, { mark: '-', unchanged: true }])
  expect((await read(laptop, id)).body).toBe('Car\n- [x] Wash\n- [-] Sell\n')
})

test('the previous release takes the format that this build sets, and both open the same notes', async (context) => {
  const mixed = await startGroup(['Old', 'New'], undefined, {
    Old: await releaseOrSkip(context, previousRelease),
  })
  context.onTestFinished(mixed.close)
  const [old, current] = mixed.devices
  await current.end('SIGTERM')
  const house = household(context)
  const opened = await house.start('New', current.dataDir)
  const { day: usual } = await run(opened, 'daily/settings', null)
  value(await run(opened, 'daily/configure', { ...usual, format: 'LL' }))
  await house.stop(opened)
  await current.start()
  for (const [first, second, date, title] of [
    [current, old, '2026-05-01', 'May 1, 2026'],
    [old, current, '2026-05-02', 'May 2, 2026'],
  ] as const) {
    const { id } = (await day(first, { date })).body
    await until('the note to arrive', async () => (await read(second, id)).id === id)
    expect((await read(second, id)).title).toBe(title)
    expect((await day(second, { date })).body).toEqual({ id, date, state: 'found' })
  }
})

test('after the day’s note was moved away, the previous release opens the new one too', async (context) => {
  const mixed = await startGroup(['Old', 'New'], undefined, {
    Old: await releaseOrSkip(context, previousRelease),
  })
  context.onTestFinished(mixed.close)
  const [old, current] = mixed.devices
  const date = '2026-05-01'
  const { id } = (await day(old, { date })).body
  await until('the note to arrive', async () => (await read(current, id)).title === date)
  await current.end('SIGTERM')
  const all = new Collections()
  context.onTestFinished(() => all.close())
  const { target } = await all.open()
  const opened = await all.house.start('New', current.dataDir)
  value(await moveNotes(await opened.member(), target, { ids: [id], isCopy: false }, systemRandom))
  await all.house.stop(opened)
  await current.start()
  await until('the note to be in Trash', async () => (await read(old, id)).trashed)
  const next = dailyNoteId(date, 1)
  expect((await day(current, { date })).body).toMatchObject({ id: next, date })
  await until('the new note to arrive', async () => (await read(old, next)).title === date)
  expect((await day(old, { date })).body).toEqual({ id: next, date, state: 'found' })
  expect((await read(old, id)).trashed).toBe(true)
})
