/** What is kept between questions gives the answers that a look at every note gives. */
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../src-main/app/device/open-device.ts'
import { matchNotes } from '../../src-main/entry/operations/note-lookup.ts'
import { keyOfNote, periodicNotesOf } from '../../src-main/features/daily/note-finder.ts'
import { taskPageOf } from '../../src-main/features/tasks/task-list.ts'
import { isUsualTemplate } from '../../src-shared/daily/templates.ts'
import { byAge } from '../../src-shared/notes/list-order.ts'
import { hasTag, isInNotebook } from '../../src-shared/notes/scope.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { firstSeed } from '../support/volume.ts'
import { applied, Household, value, wait } from './support/devices.ts'
import { run } from './support/operations.ts'

const house = new Household()
afterEach(() => house.close())

const days = ['2027-05-01', '2027-05-02']
const titles = ['Plan', 'plan', 'Plans', 'Work/Plan', 'Café', 'Daily', ...days]
const notebooks = [null, 'Work', 'work', 'Work/Old', 'Templates']
const lines = [
  'Some words.',
  '#food',
  '#Food/plum and #home',
  '- [ ] Call',
  '- [x] Call',
  '- [ ] Pay 📅 2027-05-02',
  '- [ ] Sow ⏳ 2027-05-01',
  '- [ ] Pills ⏰ 09:00 🔁 every day 📅 2027-04-30',
]

const taskRequests = ['note', 'due'].flatMap((by) =>
  [
    {},
    { agenda: true },
    { withoutArchived: true },
    { remindsOnly: true },
    { days: { first: days[0], last: days[0] }, agenda: true, withRepeating: true },
    { days: { first: days[0], last: days[1] } },
  ].flatMap((more) => [1, 3, 99].map((limit) => ({ by, limit, ...more }))),
)

async function change(device: Device, ids: string[], below: (bound: number) => number) {
  const pick = <T>(items: readonly T[]): T => items[below(items.length)]
  const body = [pick(titles), pick(lines), pick(lines), pick(lines)].join('\n\n')
  const atOnce = { ms: 0 }
  const id = pick(ids)
  const create = async () =>
    ids.push(value(await device.notes.create({ body, notebook: pick(notebooks) }, atOnce)).id)
  // Some are refused, such as an edit of a deleted note.
  const changes = [
    create,
    () => device.notes.putText(id, { body, baseRev: null }, atOnce),
    () => device.notes.edit(id, { title: pick(titles) }, atOnce),
    () => device.notes.edit(id, { notebook: pick(notebooks) }, atOnce),
    () => device.notes.edit(id, { archived: below(2) === 0 }, atOnce),
    () => device.notes.edit(id, { tags: { add: ['home'], remove: [] } }, atOnce),
    () => device.notes.mark(pick(['trash', 'restore', 'purge'] as const), id, atOnce),
  ]
  await (ids.length < 8 ? create : pick(changes))()
}

const idsOf = (notes) => notes.map(({ id }) => id)

async function compare(device: Device): Promise<void> {
  const member = await device.member()
  await member.links.index.read()
  const all = [...member.links.notes.ids()]
    .flatMap((id) => member.view.summary(id) ?? [])
    .sort(byAge)
  const live = all.filter(({ trashed }) => !trashed)

  const paged = []
  for (let cursor = null, isFirst = true; isFirst || cursor !== null; isFirst = false) {
    const request = { query: null, tag: null, trashed: false, limit: 3, cursor }
    const page = value(await device.notes.list(request))
    paged.push(...page.notes)
    cursor = page.cursor
  }
  expect(idsOf(paged)).toEqual(idsOf(live))

  for (const name of [...titles, ' CAFE\u0301', 'work/old/plan', 'lan', all[0].id.slice(0, 8)]) {
    const { notes, similar } = await run(device, 'GET /v1/lookup', { name })
    const near = live.filter(({ title }) => title.toLowerCase().includes(name.toLowerCase()))
    expect(idsOf(notes), name).toEqual(idsOf(matchNotes(all, name)))
    expect(idsOf(similar), name).toEqual(notes.length > 0 ? [] : idsOf(near.slice(0, 5)))
  }

  const counts = (names: string[], has) =>
    names
      .map((name) => [name, live.filter((note) => has(note, name)).length])
      .filter(([, count]) => count > 0)
  const rows = (named) => named.map(({ name, notes }) => [name.toLowerCase(), notes])
  expect(rows((await run(device, 'GET /v1/notebooks', {})).notebooks)).toEqual(
    counts(['templates', 'work', 'work/old'], (note, name) => isInNotebook(note.notebook, name)),
  )
  expect(rows((await run(device, 'GET /v1/tags', {})).tags)).toEqual(
    counts(['food', 'food/plum', 'home'], hasTag),
  )

  const everyNote = {
    candidates: { ids: idsOf(all), otherTasks: 0, cutNotes: [] },
    note: (id) => member.view.summary(id),
    tasks: async (id) => (await member.links.notes.facts(id)).tasks,
    pause: () => null,
  }
  for (const request of taskRequests)
    expect(await run(device, 'tasks/list', request)).toEqual(await taskPageOf(everyNote, request))

  const periodic = periodicNotesOf(member, 'day')
  expect(await run(device, 'daily/noted', { days })).toEqual(
    days.filter((day) => all.some((note) => keyOfNote(member, periodic, note) === day)),
  )
  const templates = idsOf(all.filter((note) => isUsualTemplate(note, 'day')))
  expect(await run(device, 'daily/template', { period: 'day' })).toBe(templates.sort()[0] ?? null)
}

test('lists, names and counts follow applied and pending changes', async () => {
  const { below } = seededRandom(firstSeed())
  const laptop = await house.start('Laptop')
  const ids = [applied(await laptop.notes.create({ body: 'First' }, wait)).id]
  const { documents } = await laptop.member()
  for (let step = 0; step < 40; step++) {
    await change(laptop, ids, below)
    await expect.poll(() => [...documents.withPending()], { timeout: wait.ms }).toEqual([])
    await compare(laptop)
  }

  // Without the laptop, the desk can commit nothing.
  const desk = await house.start('Desk')
  await house.pair(laptop, desk)
  await house.settled([laptop, desk])
  await compare(desk)
  await house.stop(laptop)
  for (let step = 0; step < 40; step++) {
    await change(desk, ids, below)
    await compare(desk)
  }
  expect([...(await desk.member()).documents.withPending()]).not.toEqual([])
})
