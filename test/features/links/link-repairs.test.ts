/** [E39] What a repair writes, and what happens when it cannot be made. On whole simulated devices. */
import { expect, test, vi } from 'vitest'
import { formerNamesMax } from '../../../src-shared/links/note-names.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { value } from '../../app/support/devices.ts'
import { Pair } from '../../core/attachments/changes/pair.ts'

const { single, group } = await Pair.prepare({}, '')

async function create(world: Pair, note: object): Promise<string> {
  const { id } = value(await world.call('notes/create', { body: '', ...note }))
  await world.settle()
  return id
}

async function targetsOf(world: Pair, id: string) {
  const { links } = value(await world.call('GET /v1/notes/{id}/links', { id, dataNotes: true }))
  return links.map(({ noteId }) => noteId)
}

const logIndex = async (world: Pair) => (await world.memberOf(world.host)).machine.index

const everyForm = (wiki: string, path: string) => `---
up: "[[${wiki}]]"
next: '[[${wiki}|on]]'
---
| a | b |
|---|---|
| [[${wiki}\\|the plan]] | [p](${path}#Aims) |

![[${wiki}#Aims|300x200]] [[${wiki}#^first]] [one][plan] [two][plan] \`[[Plan]]\`

[plan]: ${path} "The plan"
`

test.each([
  ['Work', 'Work'],
  ["Ann's, 2027", "Ann's,%202027"],
  ['a `b', 'a%20`b'],
  ['50%% $off', '50%25%25%20$off'],
])('a repair to the notebook %s changes only the paths of links', async (notebook, folder) => {
  const world = await Pair.on(single)
  const plan = await create(world, { title: 'Plan', notebook })
  const diary = await create(world, { title: 'Diary', body: everyForm('Plan', 'Plan.md') })
  const before = await targetsOf(world, diary)
  expect(new Set(before)).toEqual(new Set([plan]))
  await create(world, { title: 'Plan' })
  expect(await targetsOf(world, diary)).toEqual(before)
  const expected = everyForm(`${notebook}/Plan`, `${folder}/Plan.md`)
  expect(await world.body(diary)).toBe(expected.replace("'[[Ann's", "'[[Ann''s"))
})

test('a link whose new path would end a code span is reported, and not written', async () => {
  const body = 'The key ` opens [[Plan]].'
  const world = await Pair.on(single)
  await create(world, { title: 'Plan', notebook: 'a`b' })
  const diary = await create(world, { title: 'Diary', body })
  await create(world, { title: 'Plan' })
  expect(await world.body(diary)).toBe(body)
  expect(await world.problems()).toEqual([expect.stringContaining('Diary')])
})

test('a repair of a canvas changes only the paths of its cards', async () => {
  const place = { x: 0, y: 0, width: 9, height: 9 }
  const canvasWith = (path: string) =>
    JSON.stringify({
      nodes: [
        { id: 'a', type: 'text', text: `"See"\n[[${path}]]`, ...place },
        { id: 'b', type: 'file', file: `${path}.md`, subpath: '#Aims', ...place },
      ],
      edges: [],
    })
  const world = await Pair.on(single)
  await create(world, { title: 'Plan', notebook: 'My work' })
  const board = await create(world, {
    title: 'Board',
    dataKind: 'canvas',
    body: canvasWith('Plan'),
  })
  await create(world, { title: 'Plan' })
  expect(JSON.parse(await world.body(board))).toEqual(JSON.parse(canvasWith('My work/Plan')))
})

test('a repair in a first line keeps the links to the note that this line names', async () => {
  const world = await Pair.on(single)
  await create(world, { title: 'Plan', notebook: 'Work' })
  const about = await create(world, { body: 'About [[Plan]]\n' })
  await create(world, { title: 'About Plan', notebook: 'Old' })
  const diary = await create(world, { title: 'Diary', body: '[[About Plan]]' })
  expect(await targetsOf(world, diary)).toEqual([about])
  await create(world, { title: 'Plan' })
  await world.settle()
  expect(await world.body(about)).toBe('About [[Work/Plan]]\n')
  expect(await targetsOf(world, diary)).toEqual([about])
})

test('links to more removed aliases than a note has former names come to rest on it', async () => {
  const aliases = Array.from({ length: formerNamesMax + 1 }, (_, at) => `Name ${at}`)
  const world = await Pair.on(single)
  const body = `---\naliases: [${aliases.join(', ')}]\n---\n`
  const plan = await create(world, { title: 'Plan', body })
  const links = aliases.map((alias) => `[[${alias}]]`).join('\n')
  const diary = await create(world, { title: 'Diary', body: links })
  value(await world.call('PUT /v1/notes/{id}', { id: plan, body: 'No aliases' }))
  await world.run(10_000)
  const atRest = await logIndex(world)
  await world.run(3_000)
  expect(await logIndex(world)).toBe(atRest)
  expect(await targetsOf(world, diary)).toEqual(aliases.map(() => plan))
})

test('the names of a note that is deleted for good are not remembered', async () => {
  const world = await Pair.on(single)
  await create(world, { title: 'Biopsy', notebook: 'Old' })
  const id = await create(world, { title: 'Biopsy', notebook: 'Secret' })
  await create(world, { title: 'Diary', body: '[[Biopsy]]', notebook: 'Secret' })
  value(await world.call('notes/trash', { ids: [id] }))
  await world.settle()
  value(await world.call('notes/purge', { ids: [id] }))
  await world.settle()
  const stored = world.host.disk.files().get('names/link-meanings.json')
  expect(Buffer.from(stored).toString()).not.toMatch(/Biopsy|Secret/)
})

test.each([[''], ['Old\n']])(
  'a first line that is typed over %j captures no link',
  async (text) => {
    const world = await Pair.on(single)
    const plan = await create(world, { title: 'Plan', notebook: 'Work' })
    const diary = await create(world, { title: 'Diary', body: '[[Plan]]' })
    const id = await create(world, { body: text })
    const { version } = value(await world.call('notes/open', { id }))
    const steps = [{ author: 'window', changes: diff(text, 'Plan\n') }]
    value(await world.call('notes/push', { id, version, steps }))
    await world.run(10_000)
    await world.call('notes/close', { id })
    await world.settle()
    expect(await targetsOf(world, diary)).toEqual([plan])
  },
)

test('a repair that a full disk has put off is made when there is room again', async () => {
  const world = await Pair.on(single)
  await create(world, { title: 'Plan', notebook: 'Work' })
  const diary = await create(world, { title: 'Diary', body: '[[Plan]]' })
  const { self, links } = await world.memberOf(world.host)
  const blocker = vi.spyOn(self, 'writeBlocker')
  const onWrite = links.keeper.onWrite.bind(links.keeper)
  vi.spyOn(links.keeper, 'onWrite').mockImplementationOnce((...write) => {
    const pinned = onWrite(...write)
    blocker.mockReturnValue({ kind: 'stopped', message: 'The disk is full.' })
    return pinned
  })
  await world.call('notes/create', { title: 'Plan', body: '' })
  await world.run(10_000)
  expect(await world.body(diary)).toBe('[[Plan]]')
  blocker.mockRestore()
  await world.run(60_000)
  expect(await world.body(diary)).toBe('[[Work/Plan]]')
})

test('a repair that a person takes back on another device is not made again', async () => {
  const world = await Pair.on(group)
  await create(world, { title: 'Plan', notebook: 'Work' })
  const body = 'See [[Plan]] now'
  const diary = await create(world, { title: 'Diary', body })
  const plan = value(await world.call('notes/create', { title: 'Plan', body: '' })).id
  await world.waitFor(async () => (await world.body(diary, world.other)).includes('Work'))
  await world.switchOff(world.host)
  value(await world.call('PUT /v1/notes/{id}', { id: diary, body, queue: true }, world.other))
  await world.reunite()
  await world.settle()
  expect(await world.body(diary)).toBe(body)
  expect(await targetsOf(world, diary)).toEqual([plan])
})

test.each([
  ['passes while it is typed', ['P', 'Plan', 'Planet'], false],
  ['passes while it is deleted', ['Planet', 'Plan', 'Pl'], false],
  ['was there before the typing', ['Plan', 'Plane', 'Planet'], true],
])('an alias that %s', async (_what, aliases, isKept) => {
  const world = await Pair.on(single)
  const diary = await create(world, { title: 'Diary', body: '[[Plan]]' })
  const texts = aliases.map((alias) => `---\naliases: [${alias}]\n---\n`)
  const id = await create(world, { title: 'Space', body: texts[0] })
  for (const [at, text] of texts.slice(1).entries()) {
    const { version } = value(await world.call('notes/open', { id }))
    const steps = [{ author: 'window', changes: diff(texts[at], text) }]
    value(await world.call('notes/push', { id, version, steps }))
    await world.settle()
  }
  expect(await targetsOf(world, diary)).toEqual([isKept ? id : null])
})
