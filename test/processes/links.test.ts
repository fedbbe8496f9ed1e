/** Links, renames and inline tags through the local API of a real device. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, watch } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  createNote,
  exportVault,
  idsByPath,
  importVault,
  linksOf,
  listNotes,
  textOf,
} from '../shared/links/vault.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-links-'))
const device = new HeadlessDevice('Laptop', join(folder, 'data'))
const cases = JSON.parse(
  readFileSync(join(import.meta.dirname, '../shared/links/cases.json'), 'utf8'),
)

beforeAll(() => device.start())
afterEach(removeNotes)
afterAll(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

async function removeNotes() {
  for (const { id } of await listNotes(device)) await device.call('DELETE', `/v1/notes/${id}`)
}

const rename = (id: string, name: string) => device.call('POST', `/v1/notes/${id}/rename`, { name })
const targets = async (id: string) => (await linksOf(device, id)).links.map(({ target }) => target)

let imports = 0
async function given(notes: Record<string, string>) {
  await importVault(device, notes, `Vault ${++imports}`)
  return idsByPath(device)
}

async function check({ notes, from, links, tags, rename: renaming, after }) {
  const ids = await given(notes)
  if (links !== undefined) {
    const defaults = { heading: null, block: null, embed: false }
    const expected = links.map((link) => ({
      ...defaults,
      ...link,
      noteId: ids[link.target] ?? null,
    }))
    expect((await linksOf(device, ids[from])).links).toEqual(expected)
  }
  if (tags !== undefined) {
    expect((await device.call('GET', `/v1/notes/${ids[from]}`)).body.inlineTags).toEqual(tags)
  }
  if (renaming === undefined) return
  const { status, body } = await rename(ids[renaming.path], renaming.to)
  expect(await exportVault(device)).toEqual(after)
  const changed = Object.keys(notes).filter((path) => path in after && after[path] !== notes[path])
  expect([status, body.id]).toEqual([200, ids[renaming.path]])
  expect(body.updated).toEqual(expect.arrayContaining(changed.map((path) => ids[path])))
}

test.each(cases)('$name', async (each) => {
  await check(each)
  // An export's paths depend on the files that are left.
  const { body } = await device.call('GET', '/v1/files')
  for (const { path } of body.files) await device.call('DELETE', `/v1/files/${encodeURI(path)}`)
})

const renames = [
  [
    'keeps endings, angle brackets, titles, sizes, padding and line ends',
    '[[Garden.md]] ![[ Garden |300]]\r\n[a](<Garden.md> "t") [b](Garden.md#Top) [c](Garden)\r\n',
    'Old (big) 100% yard',
    '[[Old (big) 100% yard.md]] ![[ Old (big) 100% yard |300]]\r\n[a](<Old (big) 100%25 yard.md> "t") [b](Old%20%28big%29%20100%25%20yard.md#Top) [c](Old%20%28big%29%20100%25%20yard)\r\n',
  ],
  [
    'keeps front matter valid',
    `---\na: "[[Garden]]"\nb:\n  - '[[Garden|Garden]]'\nc: [[Garden]]\n---\n\`[[Garden]]\`\n`,
    "Ann's yard",
    `---\na: "[[Ann's yard]]"\nb:\n  - '[[Ann''s yard|Ann''s yard]]'\nc: [[Garden]]\n---\n\`[[Garden]]\`\n`,
  ],
  [
    'changes a definition once and keeps the labels that find it',
    '[Garden] [Garden][] [Garden][garden]\n\n[Garden]: Garden.md\n',
    'Café',
    '[Garden] [Garden][] [Café][garden]\n\n[Garden]: Café.md\n',
  ],
  ['respells a name that differs only in case', '[[Garden]]\n', 'garden', '[[garden]]\n'],
  [
    'to a name with a number sign keeps wiki links whole',
    '[[Garden#Top]] [x](Garden.md)\n',
    'C# notes',
    '[[C notes#Top]] [x](C%23%20notes.md)\n',
  ],
]

test.each(renames)('rename %s', async (_title, before, to, after) => {
  const ids = await given({ 'Home.md': before, 'Garden.md': '# Top\n' })
  const linked = (await targets(ids['Home.md'])).length
  await rename(ids['Garden.md'], to)
  expect(await textOf(device, ids['Home.md'])).toBe(after)
  expect(await targets(ids['Home.md'])).toEqual(Array(linked).fill(`${to}.md`))
})

test('a taken or invalid name is rejected, and nothing changes', async () => {
  const vault = { 'Work/A.md': '[[B]]\n', 'Work/B.md': 'b\n' }
  const ids = await given(vault)
  const collision = await rename(ids['Work/B.md'], 'a')
  expect(collision).toMatchObject({ status: 409, body: { type: 'urn:quire:problem:name-taken' } })
  expect((await rename(ids['Work/B.md'], ' ')).status).toBe(400)
  expect((await rename(ids['Work/B.md'], 'x'.repeat(201))).status).toBe(400)
  expect((await rename(ids['Work/B.md'], 'two\nlines')).status).toBe(422)
  expect((await rename('f'.repeat(32), 'C')).status).toBe(404)
  expect((await device.call('GET', `/v1/notes/${'f'.repeat(32)}/links`)).status).toBe(404)
  expect(await rename(ids['Work/B.md'], 'B')).toMatchObject({ status: 200, body: { updated: [] } })
  expect(await exportVault(device)).toEqual(vault)
})

test('title, former name and alias are tried when no name fits, and backlinks have their sentence', async () => {
  const ids = await given({
    'Home.md': 'One. See [[Shown]] today! Two.\n',
    'File.md': '---\ntitle: Shown\naliases: [Nick, Home]\n---\n',
  })
  const file = ids['File.md']
  expect((await linksOf(device, file)).backlinks).toEqual([
    { id: ids['Home.md'], title: 'Home', context: 'See [[Shown]] today!' },
  ])
  await rename(file, 'Second')
  await rename(file, 'Third')
  const late = await createNote(device, {
    body: `[[File]] [[Second]] [[Nick]] [[Home]] [x](quire-note:${file})`,
  })
  expect(await targets(late)).toEqual(['Third.md', 'Third.md', 'Third.md', 'Home.md', 'Third.md'])
  await createNote(device, { title: 'Second' })
  // A new link finds the new note; the one that was there keeps its note.
  expect(await targets(await createNote(device, { body: 'New [[Second]]' }))).toEqual(['Second.md'])
  expect(await targets(late)).toEqual(['Third.md', 'Third.md', 'Third.md', 'Home.md', 'Third.md'])
  await device.call('DELETE', `/v1/notes/${file}`)
  expect(await targets(late)).toEqual([null, null, null, 'Home.md', null])
})

test('a new title or first line changes no other note, and links keep their target', async () => {
  const old = await createNote(device, { body: 'Draft\ntext' })
  const plan = await createNote(device, { title: 'Plan' })
  const home = await createNote(device, { title: 'Home', body: '[[Draft]] [[Plan]]' })
  const reached = async () => (await linksOf(device, home)).links.map(({ noteId }) => noteId)
  await device.call('PUT', `/v1/notes/${old}`, { body: 'Sketch\ntext' })
  expect(await reached()).toEqual([old, plan])
  await device.call('PATCH', `/v1/notes/${old}`, { title: 'Plan' })
  expect(await reached()).toEqual([old, plan])
  expect(await targets(home)).toEqual(['Plan (2).md', 'Plan.md'])
  expect(await textOf(device, home)).toBe('[[Draft]] [[Plan]]')
})

test('a PATCH of a title that links use leaves them their target, as the next request shows', async () => {
  const route = await createNote(device, { title: 'Route', notebook: 'Work' })
  const id = await createNote(device, { title: 'Detour' })
  const trip = await createNote(device, { title: 'Trip', body: '[[Route]]' })
  await device.call('PATCH', `/v1/notes/${id}`, { title: 'Route' })
  expect((await linksOf(device, trip)).links).toMatchObject([{ noteId: route }])
  expect(await textOf(device, trip)).toBe('[[Work/Route]]')
})

test('moving a note repairs links to it and from it, also where its name is taken', async () => {
  const ids = await given({
    'Home.md': '[[Work/Plan]] [[Old/Plan]] [[Log]]\n',
    'Work/Plan.md': '[l](./Log.md)\n',
    'Work/Log.md': '[[Plan]]\n',
    'Old/Plan.md': 'old\n',
  })
  const moved = await device.call('PATCH', `/v1/notes/${ids['Work/Plan.md']}`, { notebook: 'Old' })
  expect(moved.status).toBe(200)
  expect(await exportVault(device)).toEqual({
    'Home.md': '[[Old/Plan (2)]] [[Old/Plan]] [[Log]]\n',
    'Old/Plan (2).md': '[l](../Work/Log.md)\n',
    'Work/Log.md': '[[Old/Plan (2)]]\n',
    'Old/Plan.md': 'old\n',
  })
  await device.call('DELETE', `/v1/notes/${ids['Old/Plan.md']}`)
  expect((await linksOf(device, ids['Work/Log.md'])).links[0].noteId).toBe(ids['Work/Plan.md'])
})

test('a repeated import recognizes a renamed note, and an export drops its unused former name', async () => {
  const vault = { 'Home.md': '[[Garden]]\n', 'Garden.md': 'Beds of peas and beans.\n' }
  const ids = await given(vault)
  await rename(ids['Garden.md'], 'Yard')
  const grown = { ...vault, 'Garden.md': 'Beds of peas and beans.\nLeeks.\n' }
  await importVault(device, grown, `Vault ${imports}`)
  const renamed = { 'Home.md': '[[Yard]]\n', 'Yard.md': grown['Garden.md'] }
  expect(await exportVault(device)).toEqual(renamed)
  const zip = await device.bytes('/v1/export')
  await removeNotes()
  await importVault(device, zip, 'Export')
  expect(await exportVault(device)).toEqual(renamed)
  const linker = await createNote(device, { body: 'x\n[[Garden]] [[Yard]]' })
  expect(await targets(linker)).toEqual([null, 'Yard.md'])
})

test('an import that brings a taken name keeps both notes, and links keep their target', async () => {
  const plan = await createNote(device, { title: 'Plan', notebook: 'Work' })
  const first = await given({ 'Home.md': '[[Plan]]\n' })
  await given({ 'Plan.md': '---\ncreated: 2001-01-01\n---\n', 'Own.md': '[[Plan]]\n' })
  const ids = await idsByPath(device)
  expect((await linksOf(device, first['Home.md'])).links[0].noteId).toBe(plan)
  expect(await targets(ids['Own.md'])).toEqual(['Plan.md'])
})

test('the tag filter and the search match both kinds of tag, and a parent finds its children', async () => {
  await createNote(device, { title: 'Inline', body: 'To #Travel/Japan soon' })
  await createNote(device, { title: 'Own', tags: ['travel'] })
  await createNote(device, { title: 'Other', body: '#travelling `#travel`' })
  const titles = async (query) => (await listNotes(device, query)).map(({ title }) => title).sort()
  expect(await titles('tag=travel')).toEqual(['Inline', 'Own'])
  expect(await listNotes(device, 'tag=travel/japan')).toMatchObject([
    { tags: [], inlineTags: ['Travel/Japan'] },
  ])
  expect(await titles('query=tag:travel/japan')).toEqual(['Inline'])
})

test('a device that is killed during a rename finishes it at its next start', async () => {
  const days = Array.from({ length: 100 }, (_, n) => `Day ${n}.md`)
  const vaultWith = (name: string) => ({
    ...Object.fromEntries(days.map((day) => [day, `In the [[${name}]].\n`])),
    [`${name}.md`]: 'Beds.\n',
  })
  await importVault(device, vaultWith('Garden'), 'Killed')
  const [garden] = await listNotes(device, 'query=beds')
  const journal = join(device.dataDir, 'renames')
  mkdirSync(journal, { recursive: true })
  await until('earlier renames to end', () => readdirSync(journal).length === 0)
  const watcher = watch(
    journal,
    (_event, name) => name?.endsWith('.json') && device.signal('SIGKILL'),
  )
  await rename(garden.id, 'Yard').catch(() => undefined) // no answer, unless it outran the signal
  watcher.close()
  await device.end('SIGKILL')
  await device.start()
  await until('the rename to end', () => readdirSync(journal).length === 0)
  expect(await exportVault(device)).toEqual(vaultWith('Yard'))
})
