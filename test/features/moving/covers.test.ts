/** [E44] A picture that only a property names, through all that lists, carries or renames attachments. */

import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { clientsOf } from '../assistants/support.ts'
import { hashesOn, sha256 } from '../import/exports.ts'
import { importLoose } from '../import/loose-files.ts'
import { importVault, noteOn } from '../import/vault.ts'
import { type Collection, Collections } from './collections.ts'

let all: Collections
let home: Collection

beforeEach(async () => {
  all = new Collections()
  home = await all.open()
})
afterEach(() => all.close())

// A header of 13 bytes and the end mark, from which a move has nothing to remove.
const sand = 'GIF89a sandy ;'
const sea = 'GIF89a of the sea'

const soon = (read: () => unknown) => expect.poll(read, { timeout: wait.ms })
const book = (yaml: string, body = 'Dune') => `---\n${yaml}\n---\n${body}\n`
const textOf = async (id: string, collection = home) => (await collection.read(id)).text
const idOf = async (title: string) => (await noteOn(home.device, title)).id
const unused = async ({ device }: Collection) =>
  (await device.files.list({ note: null, unused: true })).map(({ path }) => path)

/** The hashes of the pictures that a view of cards shows. */
async function coversOn({ device }: Collection): Promise<string[]> {
  const source =
    'views:\n  - type: cards\n    name: Books\n    filters: cover\n    image: note.cover\n'
  const shown = await run(device, 'views/query', { source, offset: 0, limit: 9 })
  return shown.rows.map(({ image }) => image.target?.hash).sort()
}

test('a cover is used by its note, and a title is not', async () => {
  await home.attach('Covers/second.gif', sand)
  await home.attach('first.gif', sea)
  const id = await home.add(book('title: first.gif\ncover: Covers/second.gif'))
  expect(await unused(home)).toEqual(['first.gif'])
  expect(await hashesOn(home.device, id)).toEqual([sha256(sand)])
  expect(await home.linksOf(id)).toEqual([])
})

test('a cover moves along to another collection, also if its name is taken there', async () => {
  const work = await all.open()
  await home.attach('Covers/second.gif', sand)
  await work.attach('Covers/second.gif', 'a chart')
  const id = await home.add(book('cover: Covers/second.gif # scanned'))
  const { copies } = await home.send(work.target, [id])
  expect(await coversOn(work)).toEqual([sha256(sand)])
  expect(await unused(work)).toEqual(['Covers/second.gif'])
  expect(await textOf(copies[0], work)).toMatch(/^---\ncover: \S+\.gif # scanned\n---\nDune\n$/)
})

test('a value that is the name of a linked note stays as it is in a move', async () => {
  const work = await all.open()
  await work.add('Node.js\n\nAt work')
  const node = await home.add('Node.js\n\nAt home')
  const id = await home.add(book('stack: Node.js', 'Server\n\n[[Node.js]]'))
  const { copies } = await home.send(work.target, [id, node])
  expect(await work.linksOf(copies[0])).toEqual([copies[1]])
  expect(await textOf(copies[0], work)).toContain('\nstack: Node.js\n')
})

test('a view shows the cover after each rename', async () => {
  await home.attach('dune.gif', sand)
  const id = await home.add(book('cover: dune.gif # scanned'))
  let path = 'dune.gif'
  for (const [to, written] of [
    ['Covers/arrakis.gif', 'arrakis.gif'],
    ['Covers/no #1.gif', '"no #1.gif"'],
    ['Covers/[old].gif', '"[old].gif"'],
  ]) {
    expect(await run(home.device, 'PATCH /v1/files/{+path}', { path, to })).toMatchObject({
      updated: [id],
    })
    await soon(() => textOf(id)).toBe(book(`cover: ${written} # scanned`))
    expect(await coversOn(home)).toEqual([sha256(sand)])
    path = to
  }
})

const shelves = {
  'Sand/Dune.md': book('cover: ./cover.gif'),
  'Sand/cover.gif': sand,
  'Sea/Solaris.md': book('cover: cover.gif', 'Solaris'),
  'Sea/cover.gif': sea,
}

test('a duplicate and a merge keep a cover whose name another folder has too', async () => {
  await home.import('Vault', shelves)
  const dune = await idOf('Dune')
  const solaris = await idOf('Solaris')
  const body = await run(home.device, 'files/relink', { note: dune, text: await textOf(dune) })
  expect(await hashesOn(home.device, await home.add(body))).toEqual([sha256(sand)])
  value(await run(home.device, 'links/merge', { id: dune, into: solaris }))
  await soon(async () => (await hashesOn(home.device, solaris)).sort()).toEqual(
    [sha256(sand), sha256(sea)].sort(),
  )
})

test('a merge links to a cover that the joined properties cannot hold', async () => {
  await home.attach('dune.gif', sand)
  await home.attach('solaris.gif', sea)
  const id = await home.add(book('cover:\n  image: dune.gif'))
  const into = await home.add(book('cover:\n  image: solaris.gif', 'Solaris'))
  value(await run(home.device, 'links/merge', { id, into }))
  expect(await textOf(into)).toMatch(/ {2}image: dune\.gif\n```\n\n\[\[dune\.gif]]\n$/)
  expect((await hashesOn(home.device, into)).sort()).toEqual([sha256(sand), sha256(sea)].sort())
})

test('a second import with other pictures at the same paths leaves each note its cover', async () => {
  await importVault(home.device, { 'Dune.md': book('cover: "cover.gif"'), 'cover.gif': sand })
  await importVault(home.device, {
    'Solaris.md': book('cover: "cover.gif"', 'Solaris'),
    'cover.gif': sea,
  })
  expect(await hashesOn(home.device, await idOf('Dune'))).toEqual([sha256(sand)])
  expect(await hashesOn(home.device, await idOf('Solaris'))).toEqual([sha256(sea)])
})

test('two devices that each have a cover.gif keep their covers when they are joined', async () => {
  const other = await all.open()
  await home.attach('cover.gif', sand)
  await other.attach('cover.gif', sea)
  await home.add(book('cover: cover.gif'))
  await other.add(book("cover: 'cover.gif'", 'Solaris'))
  await all.house.pair(home.device, other.device, true)
  await soon(() => home.notes()).toHaveLength(2)
  await all.house.settled([home.device, other.device])
  await soon(() => coversOn(home)).toEqual([sha256(sand), sha256(sea)].sort())
})

test('the mirror writes the way to a cover, and an edit there leaves the value as it was', async () => {
  const device = await all.house.start('Desktop')
  const folder = await all.house.newDir()
  const files = Object.entries(shelves).map(([path, text]) => ({ path, bytes: Buffer.from(text) }))
  value(await importLoose(device, 'Vault', files))
  const { id } = await noteOn(device, 'Dune')
  await run(device, 'PATCH /v1/notes/{id}', { id, notebook: 'Sea' })
  value(await device.mirror.choose(folder))
  const file = join(folder, 'Sea/Dune.md')
  await soon(() => readFile(file, 'utf8').catch(() => null)).toBe(book('cover: ../Sand/cover.gif'))
  await writeFile(file, book('cover: ../Sand/cover.gif', 'Dune\nRead twice.'))
  await soon(async () => (await noteOn(device, 'Dune')).text).toBe(
    book('cover: ./cover.gif', 'Dune\nRead twice.'),
  )
})

test('a limited assistant learns nothing of a file by naming it in a property', async () => {
  await home.attach('Private/scan.gif', 'x-ray')
  const { assistant } = await clientsOf(home.device)
  const within = ['Work']
  const body = book('cover: scan.gif')
  const { id } = await assistant.call('POST /v1/notes', { within }, { body, notebook: 'Work' })
  await soon(() => hashesOn(home.device, id)).toEqual([sha256('x-ray')])
  const seen = [
    await assistant.call('GET /v1/notes/{id}', { id, within }),
    await assistant.call('GET /v1/notes', { within }),
    await assistant.call('GET /v1/notes/{id}/links', { id, within }),
  ]
  expect(seen).toMatchObject([{ body }, { notes: [{ id }] }, { links: [] }])
  expect(JSON.stringify(seen)).not.toMatch(new RegExp(`Private|${sha256('x-ray')}`))
})
