/** One notebook or tag that is renamed to two names on two devices apart. */
import { expect, test } from 'vitest'
import { Cast } from '../clashes/cast.ts'
import { ClashWorld } from '../clashes/world.ts'
import './screen.ts'

const fence = (language: string, source: string) => `\`\`\`${language}\n${source}\n\`\`\``

/** A note under this name, whose text names it in every way. */
const notes = {
  notebook: (name: string, title = 'Old') => ({
    notebook: name,
    tags: [],
    body: [
      `[[${name}/${title}]]`,
      fence('dataview', `LIST FROM "${name}"`),
      fence('tasks', `folder includes ${name}`),
      fence('base', `filters: file.inFolder("${name}")`),
    ].join('\n\n'),
  }),
  tag: (name: string) => ({
    notebook: null,
    tags: [name],
    body: [
      `Call #${name}/big`,
      fence('dataview', `LIST FROM #${name}`),
      fence('tasks', `tag includes #${name}`),
      fence('base', `filters: file.hasTag("${name}")`),
    ].join('\n\n'),
  }),
}

/** `existing`: each of these names has a note from before. Resolves to the notes by title, as both devices show them. */
async function renameApart(what: keyof typeof notes, seed: number, existing: string[] = []) {
  const cast = await Cast.begin(new ClashWorld(seed), 2)
  const [first, second] = cast.computers
  await cast.join(second)
  await first.call('notes/create', { title: 'Old', ...notes[what]('work') })
  for (const name of existing)
    await first.call('notes/create', { title: name, ...notes[what](name), body: '' })
  await cast.rest()
  cast.world.apart.add(second.machine)
  for (const [computer, to] of [
    [first, 'job'],
    [second, 'office'],
  ] as const) {
    await computer.call('names/rename', { what, from: 'work', to })
    await computer.call('notes/create', {
      title: `New in ${to}`,
      ...notes[what](to, `New in ${to}`),
    })
    await cast.world.run(1_000)
    computer.kill()
    await computer.start()
  }
  expect(await cast.rest()).toBe(true)
  const shown = [{}, {}]
  for (const [at, computer] of cast.computers.entries())
    for (const { id, title, notebook, tags, reviews } of await computer.call('notes/list', {})) {
      shown[at][title] = { notebook, tags, body: await computer.textOf(id) }
      if (existing.length === 0) expect(reviews).toBe(0)
    }
  expect(shown[1]).toEqual(shown[0])
  const { renames } = await first.call('names/renames', null)
  return { shown: shown[0], winner: renames[0].to }
}

test.each([
  ['notebook', 1],
  ['notebook', 2],
  ['tag', 1],
  ['tag', 2],
] as const)('the new notes and the texts of a %s follow the winner (%i)', async (what, seed) => {
  const { shown, winner } = await renameApart(what, seed)
  const titles = ['Old', 'New in job', 'New in office']
  expect(shown).toEqual(Object.fromEntries(titles.map((it) => [it, notes[what](winner, it)])))
})

test.each(['notebook', 'tag'] as const)(
  'a %s that existed before keeps its notes',
  async (what) => {
    const { shown, winner } = await renameApart(what, 1, ['job', 'office'])
    const nameOf = (title: string) => shown[title].notebook ?? shown[title].tags.join()
    const titles = ['Old', 'job', 'New in job', 'office', 'New in office']
    expect(titles.map(nameOf)).toEqual([winner, 'job', 'job', 'office', 'office'])
  },
)
