/** What the target makes of notes whose copies or namesakes it has already. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { errorOf, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { type Collection, Collections } from './collections.ts'

let all: Collections
let home: Collection
let work: Collection

beforeEach(async () => {
  all = new Collections()
  home = await all.open()
  work = await all.open()
})
afterEach(() => all.close())

/** A move that is interrupted after the copies are made. */
async function interruptedMove(ids: readonly string[]): Promise<string[]> {
  const read = () => Promise.reject(new Error('The target has quit.'))
  const { result, copies } = await home.send({ ...work.target, read }, ids)
  expect(errorOf(result).message).toContain('The target has quit.')
  return copies
}

test.each(['edit', 'trash', 'purge'] as const)(
  'a repeated move makes only the copy again that the target has changed: %s',
  async (change) => {
    const ids: string[] = []
    for (const body of ['Milk', 'Shop\n\n[[Milk]]', 'Week\n\n[[Shop]]', 'Rain'])
      ids.push(await home.add(body))
    const [milk, ...others] = await interruptedMove(ids)
    const { notes } = work.device
    if (change === 'edit') value(await notes.appendText(milk, 'Eggs', wait))
    else value(await notes.mark('trash', milk, wait))
    if (change === 'purge') value(await notes.mark('purge', milk, wait))
    await work.repaired()

    const second = await interruptedMove(ids)
    expect(second.slice(1)).toEqual(others)
    const { result, copies } = await home.send(work.target, ids)
    expect(value(result)).toEqual({ changed: [] })
    expect(copies).toEqual(second)
    expect((await work.read(copies[0])).text).toBe('Milk')
    expect(await work.linksOf(copies[1])).toEqual([change === 'edit' ? milk : copies[0]])
    expect(await work.notes()).toHaveLength(change === 'edit' ? 5 : 4)
  },
)

test('a repeated move makes a copy again whose link would lead to a deleted one', async () => {
  const milk = await home.add('Milk')
  const shop = await home.add(`Shop\n\n[It](quire-note:${milk})`)
  const ids = [milk, shop, await home.add('Week\n\n[[Shop]]')]
  const first = await interruptedMove(ids)
  value(await work.device.notes.mark('trash', first[0], wait))
  const copies = await interruptedMove(ids)
  expect(await work.linksOf(copies[1])).toEqual([copies[0]])
  expect(copies[2]).toBe(first[2])
  expect(await interruptedMove(ids)).toEqual(copies)
})

const spec = (name: string) =>
  `filters: file.hasLink("${name}")\nviews:\n  - type: table\n    name: Plan\n`
const query = (source: string) => `\`\`\`dataview\n${source}\n\`\`\``
const page = (name: string) =>
  [
    'Overview of Plan',
    `\`\`\`base\n${spec(name)}\`\`\``,
    query(`LIST FROM [[${name}]] OR [[Nowhere]]`),
    `\`= [[${name}]].due\``,
  ].join('\n\n')

test.each([
  ['goes along', 'Plan (2)', {}],
  ['gets a number', 'Plan 2', { notebook: 'Old' }],
  ['stays', 'Plan (left behind)', {}],
])('[MV8] views mean no namesake of a note that %s', async (fate, name, place) => {
  await work.add('Plan', place)
  await work.add('Budget\n\n[[Plan]]')
  const plan = await home.add('Plan')
  const ids = [
    await home.add(page('Plan')),
    await home.add(spec('Plan'), { title: 'Steps', dataKind: 'base' }),
    await home.add('Pack\n\n[[Plan]]'),
  ]
  const { result, copies } = await home.send(work.target, fate === 'stays' ? ids : [...ids, plan])
  value(result)
  const texts = await Promise.all(copies.slice(0, 3).map(async (id) => (await work.read(id)).text))
  expect(texts).toEqual([page(name), spec(name), `Pack\n\n[[${name}]]`])
  const views = [{ source: spec(name) }, { source: `LIST FROM [[${name}]]`, language: 'dataview' }]
  for (const view of views) {
    const rows = JSON.stringify(await run(work.device, 'POST /v1/views/query', view))
    expect(rows.match(/Pack|Budget/g)).toContain('Pack')
    expect(rows).not.toContain('Budget')
  }
})

test('[MV8] views stay as they are written if the target has no namesake', async () => {
  await home.add('Left')
  const ids = [await home.add(page('Plan')), await home.add(page('Left')), await home.add('Plan')]
  value((await home.send(work.target, ids)).result)
  expect(await work.texts()).toEqual([page('Left'), page('Plan'), 'Plan'])
})

test.each([
  ['LIST FROM "Plan"', {}],
  ['LIST WHERE file.name = "Plan"', { notebook: 'Old' }],
])('[MV8] a move is refused if %s would miss a copy that gets a number', async (source, place) => {
  await work.add('Plan', place)
  await work.add('Budget\n\n[[Plan]]')
  const overview = await home.add(`Overview\n\n${query(source)}`)
  const plan = await home.add('Plan')
  const { result } = await home.send(work.target, [overview, plan])
  expect(errorOf(result).message).toContain('“Overview” picks notes by the name “Plan”')
  expect([(await work.notes()).length, (await home.notes()).length]).toEqual([2, 2])
  const loose = await home.add(`All\n\n${query('LIST WHERE contains(file.name, "Plan")')}`)
  value((await home.send(work.target, [loose, plan])).result)
})

const filtered = (filter: string) => `filters: ${filter}\nviews:\n  - type: table\n    name: All\n`

test.each([
  ['file.name == "Plan"', { notebook: 'Old' }],
  ['file.basename != "Plan"', { notebook: 'Old' }],
  ['file.path.endsWith("Plan.md")', {}],
])('[MV8] a move is refused if a base’s %s would miss a numbered copy', async (filter, place) => {
  await work.add('Plan', place)
  await work.add('Budget\n\n[[Plan]]')
  const addBase = (title: string, text: string) =>
    home.add(filtered(text), { title, dataKind: 'base' })
  const plan = await home.add('Plan')
  const { result } = await home.send(work.target, [await addBase('Steps', filter), plan])
  expect(errorOf(result).message).toContain('“Steps” picks notes by the name “Plan')
  expect(await work.notes()).toHaveLength(2)
  const loose = await addBase('All', 'file.name.startsWith("Plan")')
  value((await home.send(work.target, [loose, plan])).result)
})

test.each([
  ['map.png', true],
  ['map.png', false],
  ['Board.canvas', true],
  ['Board.canvas', false],
])('[MV8] a filter means no namesake of %s (which goes along: %s)', async (name, isGoing) => {
  for (const side of [home, work]) {
    await side.attach('map.png', side === home ? 'our map' : 'their map')
    await side.add('{"nodes":[],"edges":[]}', { title: 'Board', dataKind: 'canvas' })
  }
  await work.add(`Budget\n\n![[${name}]]`)
  const ids = [
    await home.add(spec(name), { title: 'Steps', dataKind: 'base' }),
    await home.add(isGoing ? `Pack\n\n![[${name}]]` : 'Pack'),
  ]
  const { result, copies } = await home.send(work.target, ids)
  value(result)
  const source = (await work.read(copies[0])).text
  const rows = JSON.stringify(await run(work.device, 'POST /v1/views/query', { source }))
  expect([...new Set(rows.match(/Pack|Budget/g))]).toEqual(isGoing ? ['Pack'] : [])
  if (!isGoing) expect(source).toBe(spec(name.replace('.', ' (left behind).')))
})
