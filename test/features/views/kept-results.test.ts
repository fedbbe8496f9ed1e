/** Results outlast the edits that cannot change them, and no others. `RUNS` and `SEED` try more. */
import { afterEach, expect, test } from 'vitest'
import { signedLengthMax } from '../../../src-main/core/derived/derive-text.ts'
import { Views } from '../../../src-main/features/views/views.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed, runCount } from '../../support/volume.ts'
import { atRest, steppedClock } from '../history/past/support.ts'

const house = new Household()
afterEach(() => house.close())

async function start() {
  const clock = steppedClock()
  const device = await house.start('Laptop', undefined, { clock })
  const { links, attachments, machine, taskHistory } = await device.member()
  const doneIn = (id: string) => taskHistory.doneIn(id)
  const storedLength = (id: string) => machine.state.notes.get(id).body.length
  return {
    clock,
    device,
    newViews: () => new Views({ ...links, attachments, doneIn, now: clock.wall, storedLength }),
    create: async (body: string) => applied(await device.notes.create({ body }, wait)).id,
    put: async (id: string, body: string) =>
      value(await device.notes.putText(id, { body, baseRev: null }, wait)),
  }
}

const base = (view: object, formulas = {}) => ({
  source: JSON.stringify({ formulas, views: [view] }),
})
const dataview = (source: string) => ({ language: 'dataview', source })

const requests = [
  base({ filters: 'rating > 1 || file.hasTag("own")', order: ['rating', 'file.tags'] }),
  base({ order: ['file.embeds'], groupBy: { property: 'file.backlinks' } }),
  base({ filters: 'rating > 1', sort: [{ property: 'file.mtime' }] }),
  base({ filters: 'file("Amber")["si" + "ze"] > file("Birch")["si" + "ze"]' }),
  dataview('TABLE mood, file.tags, file.aliases, file.inlinks, file.folder'),
  dataview('TABLE file.size WHERE mood'),
  dataview('TABLE file.tasks.line'),
  { language: 'tasks', source: 'has done date' },
  { language: 'tasks', source: 'not done\ngroup by heading' },
]

/** A note has one text of each list, in this order. */
const parts = [
  ['', '---\nrating: 1\n---', '---\nrating: 2\n---', '---\naliases: [Elm]\ntags: [tree]\n---'],
  ['Amber', 'Birch', 'Cedar'],
  ['Some words', 'Some wörds', 'Some more words', 'Some\nwords'],
  ['See', 'See [[Amber]]', 'See ![[Amber]]', 'See [[Elm]]', 'See #idea'],
  ['', 'mood:: 1', 'mood:: 2'],
  ['## Today', '## Later'],
  ['', '- [ ] milk', '- [x] milk', '- [ ] milk\n- [ ] milk'],
  ['The end', 'The end.', 'The end of a rather long story'],
]

test('after any edits, a kept result is the one that a new start gives', async () => {
  const { device, newViews, create, put } = await start()
  const random = seededRandom(firstSeed())
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)] as T
  const notes = []
  for (const name of parts[1]) {
    const texts = parts.map(pick).with(1, name)
    notes.push({ texts, id: await create(texts.join('\n\n')) })
  }
  // Apart, so that what one of them reads does not renew the others.
  const open = requests.map((request) => ({ request, views: newViews() }))
  for (let round = 0; round < runCount(100); round++) {
    const { id, texts } = pick(notes)
    const at = random.below(parts.length + 1)
    if (at < parts.length) {
      texts[at] = pick(parts[at])
      await put(id, texts.join('\n\n'))
    } else {
      const edit = pick([{ tags: ['own'] }, { tags: [] }, { notebook: pick(['Home', null]) }])
      value(await device.notes.edit(id, edit, wait))
    }
    await atRest(device)
    const fresh = newViews()
    for (const { request, views } of open) {
      const expected = { ...(await fresh.page(request, 0, 50)), failure: null, problems: [] }
      expect(await views.page(request, 0, 50), `${round}: ${request.source}`).toEqual(expected)
    }
  }
})

test('a task of a very long note leaves a kept result when it is done', async () => {
  const { newViews, create, put } = await start()
  const text = `Long\n\n- [ ] milk\n\n${'word '.repeat(signedLengthMax / 4)}`
  const id = await create(text)
  const views = newViews()
  const count = async () =>
    (await views.page({ language: 'tasks', source: 'not done' }, 0, 9)).total
  expect(await count()).toBe(1)
  await put(id, text.replace('[ ]', '[x]'))
  expect(await count()).toBe(0)
})

test('a row that is scrolled to after its edit was not edited in the future', async () => {
  const { clock, newViews, create, put } = await start()
  await create('Amber')
  const id = await create('Birch\nOne')
  const views = newViews()
  const request = base({ order: ['formula.isPast'] }, { isPast: 'file.mtime <= now()' })
  await views.page(request, 0, 1)
  clock.skip(10_000)
  await put(id, 'Birch\nTwo')
  expect((await views.page(request, 1, 1)).rows).toMatchObject([{ cells: [true] }])
})
