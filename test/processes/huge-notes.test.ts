/** No note within the limits kills a device with a heap of 512 MB. many-tasks.test.ts is the small case. */
import { expect, test } from 'vitest'
import { canvasLengthMax } from '../../src-shared/canvas/canvas.ts'
import { baseLengthMax } from '../../src-shared/ipc/views.ts'
import { noteLinksMax, noteTagsMax, noteTasksMax } from '../../src-shared/markdown/limits.ts'
import { bodyBytesMax } from '../../src-shared/notes/replicated/limits.ts'
import { until } from '../support/headless-device.ts'
import { seedRange } from '../support/volume.ts'
import { filled, startSmallDevice, tour } from './huge-notes.ts'

const heapMiB = 512
/** It leaves room for the tour's last line. */
const length = bodyBytesMax - 100
const timeout = 1_800_000
const short = (at: number) => at.toString(36)
const lines = (count: number, line: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => line(at)).join('')

test('230,000 tasks', { timeout }, async () => {
  const text = lines(230_000, (at) => `- [ ] Call the plumber, no. ${at}\n`)
  const { note, tasks, taskView } = await tour(text, heapMiB)
  expect(note.cut).toEqual(['tasks'])
  expect(tasks).toMatchObject({ total: noteTasksMax, cutNotes: [note.id] })
  expect(taskView).toMatchObject({ total: noteTasksMax, cutNotes: [note.id] })
})

test('300,000 links', { timeout }, async () => {
  const text = lines(150_000, (at) => `- [[Target]] [[Page ${short(at)}]]\n`)
  const { note, links } = await tour(text, heapMiB)
  expect([note.cut, links.isCut, links.links.length]).toEqual([['links'], true, noteLinksMax])
})

test('as many links as are listed', { timeout }, async () => {
  const text = lines(noteLinksMax - 2, (at) => `- [[Target|${short(at)}]] ${'word '.repeat(12)}\n`)
  const { note, links } = await tour(text, heapMiB)
  expect([note.cut, links.isCut, links.links.length]).toEqual([undefined, undefined, noteLinksMax])
})

test('8 MiB of different tags', { timeout }, async () => {
  const { note } = await tour(
    filled(length, (at) => `#t${short(at)} `),
    heapMiB,
  )
  expect([note.cut, note.inlineTags.length]).toEqual([['tags'], noteTagsMax])
})

const shapes = {
  'one line of emphasis': () => filled(length, () => '*a* '),
  'one paragraph': () => filled(length, (at) => `a **b** [c](${short(at)})\n`),
  'one table': () => filled(length, () => '|a|b|c|\n', '|a|b|c|\n|-|-|-|\n'),
  'one row of a table': () => filled(length, () => '|a', '|a|b|\n|-|-|\n'),
  'a deep list': () => filled(length, (at) => `${'  '.repeat(at % 40)}- - - - a\n`),
  'deep quotes': () => filled(length, (at) => `${'>'.repeat(at % 80)} a\n\n`),
  'quoted code': () => filled(length, () => '> a\n', '> ```\n'),
  'equal tags': () => filled(length, () => '#a '),
  'equal tasks': () => filled(length, () => '- [ ] a\n'),
  'equal links': () => filled(length, () => '[[a]] '),
  'links to one note': () => filled(length, () => '[[Target]]\n'),
  'different embeds': () => filled(length, (at) => `![[${short(at)}.png]]\n`),
  headings: () => filled(length, () => '# a\n'),
  footnotes: () => filled(length, (at) => `a[^${short(at)}]\n\n[^${short(at)}]: b\n\n`),
  definitions: () => filled(length, (at) => `[${short(at)}]: a\n`),
  properties: () => `${filled(length - 4, (at) => `p${short(at)}: 1\n`, '---\n')}---\n`,
  'inline fields': () => filled(length, (at) => `f${short(at)}:: 1\n`),
  HTML: () => filled(length, () => '<b><img src=a>\n', '<div>\n'),
}

/** Each takes minutes, so the seed chooses one. `RUNS=18` tries all. */
const names = Object.keys(shapes)
const chosen = new Set(seedRange(1).map((seed) => names[seed % names.length]))

test.each([...chosen])('8 MiB of %s', { timeout }, async (name) => {
  await tour(shapes[name](), heapMiB)
})

test('a canvas and a base at their limits', { timeout }, async () => {
  const { device, call } = await startSmallDevice(heapMiB)
  const { id } = await call('POST', '/v1/notes', { title: 'Target', body: 'Short' })
  const text = `${filled(canvasLengthMax * 0.88, () => '- [ ] a\n')}\n[[Target]]`
  const card = { id: 'a', type: 'text', text, x: 0, y: 0, width: 200, height: 100 }
  const files = {
    'Board.canvas': JSON.stringify({ nodes: [card], edges: [] }),
    'Shelf.base': filled(baseLengthMax, () => '# a\n', 'views: [{order: [file.name]}]\n'),
  }
  for (const [name, body] of Object.entries(files))
    await call('PUT', `/v1/files/${name}?wait=60000`, undefined, { body })
  const notes = async () => (await call('GET', '/v1/notes?dataNotes=true')).notes
  await until('both to be notes', async () => (await notes()).length === 3)
  expect((await call('GET', '/v1/tasks?dataNotes=true&complete=true')).cutNotes).toHaveLength(1)
  expect((await call('POST', '/v1/views/query', { source: files['Shelf.base'] })).total).toBe(3)
  await call('POST', `/v1/notes/${id}/rename?wait=60000`, { name: 'Goal' })
  expect(await device.end('SIGTERM')).toBe(0)
  await device.start()
  expect((await device.bytes('/v1/files/Board.canvas')).includes('[[Goal]]')).toBe(true)
})
