/** The rows of views follow the notes and attachments of a device. */

import { Readable } from 'node:stream'
import { afterEach, expect, test } from 'vitest'
import { restorableMax } from '../../../src-main/features/views/view-spec-renames.ts'
import { DeskWindow } from '../../app/support/desk-window.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn, run } from '../../app/support/operations.ts'
import { holdConversion, releaseConversion } from '../../support/held-conversion.ts'

const house = new Household()
afterEach(() => house.close())

async function start() {
  const device = await house.start('Laptop')
  const create = async (body: string, more = {}) =>
    applied(await device.notes.create({ body, ...more }, wait)).id
  const page = (source: string, more = {}) =>
    run(device, 'views/query', { source, offset: 0, limit: 50, ...more })
  /** The cells of each row, by its path. */
  const table = async (filters: string, ...order: string[]) => {
    const source = JSON.stringify({ filters, views: [{ order }] })
    const { rows } = value(await run(device, 'POST /v1/views/query', { source }))
    return Object.fromEntries(rows.map(({ path, cells }) => [path, Object.values(cells)]))
  }
  const set = async (id: string, name: string, to: unknown) =>
    value(await run(device, 'notes/set-property', { id, name, change: { kind: 'set', value: to } }))
  return { device, create, page, table, set }
}

test('a view has every change that was saved before it was asked for', async () => {
  const { device, create, table, set } = await start()
  const books = () => table('pages', 'pages', 'file.size')
  expect(await books()).toEqual({})
  const id = await create('---\npages: 1\n---\nÉmile')
  expect(await books()).toEqual({ 'Émile.md': [1, 23] })
  await set(id, 'pages', 20)
  expect(await books()).toEqual({ 'Émile.md': [20, 24] })
  value(await device.notes.edit(id, { notebook: 'Shelf' }, wait))
  value(await linksOn(device).rename(id, 'Nana'))
  expect(Object.keys(await books())).toEqual(['Shelf/Nana.md'])
  value(await notesOn(device).trash(id, wait))
  expect(await books()).toEqual({})
  value(await notesOn(device).restore(id, wait))
  expect(Object.keys(await books())).toEqual(['Shelf/Nana.md'])
})

test('links follow a note that appears later, is renamed, and is deleted', async () => {
  const { device, create, table, set } = await start()
  const book = await create('---\nby: "[[Ines]]"\n---\nAmber')
  const backlinks = () => table('!by', 'file.backlinks')
  expect(await table('by.asFile()')).toEqual({})
  const ines = await create('Ines')
  expect(await table('by.asFile()', 'by')).toEqual({ 'Amber.md': ['[[Ines]]'] })
  expect(await backlinks()).toEqual({ 'Ines.md': [['Amber.md']] })
  value(await linksOn(device).rename(ines, 'Inês Lobo'))
  // The filter still has the former name.
  expect(await table('by == link("Ines")', 'by')).toEqual({ 'Amber.md': ['[[Inês Lobo]]'] })
  await set(book, 'by', 'unknown')
  expect(await backlinks()).toEqual({ 'Inês Lobo.md': [[]] })
  await set(book, 'by', '[[Inês Lobo]]')
  value(await notesOn(device).trash(ines, wait))
  expect(await table('by.asFile()')).toEqual({})
})

test('an index note has a row for the last of its 6,000 links', async () => {
  const { create, table } = await start()
  await create(`Index\n${Array.from({ length: 6_000 }, (_, n) => `- [[Entry ${n}]]`).join('\n')}`)
  await create('Entry 5999')
  await create('Entry 6000')
  expect(Object.keys(await table('file("Index").hasLink(file)'))).toEqual(['Entry 5999.md'])
})

test('the tags beside the text count like those in it, and notes of one name have the paths of an export', async () => {
  const { create, table } = await start()
  await create('Plan\n#trip', { tags: ['Work/Q1'] })
  await create('---\ntags: work\n---\nPlan')
  expect(await table('tags.contains("work")', 'file.tags')).toEqual({
    'Plan.md': [['Work/Q1', 'trip']],
    'Plan (2).md': [['work']],
  })
})

test('attachments are rows until they are in the trash, and can be `this`', async () => {
  const { device, create, page } = await start()
  const { attachments } = await device.member()
  await create('Shelf\n![[Books.base]]')
  const source = 'filters: file == this || file.hasLink(this)'
  const names = async () =>
    (await page(source, { this: { file: 'Views/Books.base' } })).rows.map(({ name }) => name)
  expect(await names()).toEqual([])
  value(
    await attachments.put(
      { source: '', path: 'Views/Books.base' },
      Readable.from([Buffer.from(source)]),
    ),
  )
  expect(await names()).toEqual(['Books.base', 'Shelf'])
  value(await attachments.mark(attachments.at('Views/Books.base'), 'trashed'))
  expect(await names()).toEqual([])
})

test('the pages of a view add up to its rows, and change with a note', async () => {
  const { device, create, page, set } = await start()
  const ids = await Promise.all(
    [3, 1, 2].map((rank) => create(`---\nrank: ${rank}\n---\nNote ${rank}`)),
  )
  const source = 'views: [{order: [rank], sort: [rank]}]'
  const ranks = async (offset: number) =>
    (await page(source, { offset, limit: 2 })).rows.map(({ cells }) => cells[0])
  expect([await ranks(0), await ranks(2), await ranks(4)]).toEqual([[1, 2], [3], []])
  await set(ids[1], 'rank', 9)
  expect([await ranks(0), await ranks(2)]).toEqual([[2, 3], [9]])
  expect(await run(device, 'views/properties', null)).toEqual([
    { name: 'rank', type: 'number', count: 3 },
  ])
  await set(ids[1], 'rare', 1)
  await set(ids[0], 'other', 1)
  await set(ids[2], 'other', 1)
  const names = async (request: { source: string } | null) =>
    (await run(device, 'views/properties', request)).map(({ name }) => name)
  expect(await names(null)).toEqual(['rank', 'other', 'rare'])
  expect(await names({ source: 'filters: rank == 9' })).toEqual(['rank', 'rare', 'other'])
})

async function withBases(filters: string, isHeld = false) {
  const started = await start()
  if (isHeld) holdConversion()
  const { device, create } = started
  const member = await device.member()
  const yaml = (now: string) => `# Mine\nfilters: ${now} # why\nviews:\n  - name: Work\n`
  const body = (now: string) =>
    `Hub\n\n> \`\`\`base\n${yaml(now).replace(/^(?=.)/gm, '> ')}> \`\`\`\n\n\`\`\`\n${yaml(filters)}\`\`\`\n`
  const hub = await create(body(filters))
  value(await member.attachments.put({ source: 'V', path: 'A.base' }, [Buffer.from(yaml(filters))]))
  const { updatedAt } = member.links.notes.note(hub)
  const expectFilters = async (now: string) => {
    expect(await member.links.notes.text(hub)).toBe(body(now))
    expect(member.links.notes.note(hub).updatedAt).toBe(updatedAt)
    expect((await run(device, 'files/text', { path: 'V/A.base' })).text).toBe(yaml(now))
  }
  return { ...started, member, expectFilters }
}

test('bases follow the rename of a notebook or a tag, and the undo of a merge', async () => {
  const before = 'file.inFolder("Work/Old") || file.hasTag("work", "idea")'
  const { device, create, expectFilters } = await withBases(before)
  await create('Plan #work #idea', { notebook: 'Work/Old' })
  await run(device, 'POST /v1/notebooks/rename', { from: 'work', to: 'Job' })
  const renamed = 'file.inFolder("Job/Old") || file.hasTag("work", "idea")'
  await expectFilters(renamed)
  const merge = { what: 'tag', from: 'work', to: 'idea' }
  value(await run(device, 'names/rename', merge))
  await expectFilters('file.inFolder("Job/Old") || file.hasTag("idea", "idea")')
  await run(device, 'names/restore-in-views', merge)
  await expectFilters(renamed)
})

test('only the latest renames can be taken back in bases', async () => {
  const { device, expectFilters } = await withBases('file.hasTag("t0")')
  const steps = Array.from({ length: restorableMax + 1 }, (_, at) => ({
    what: 'tag',
    from: `t${at}`,
    to: `t${at + 1}`,
  }))
  for (const step of steps) value(await run(device, 'names/rename', step))
  for (const step of steps.toReversed()) await run(device, 'names/restore-in-views', step)
  await expectFilters('file.hasTag("t1")')
})

test('renames before and during the conversion of a base are made, and taken back', async () => {
  const { device, member, expectFilters } = await withBases('file.hasTag("t0")', true)
  const steps = [0, 1].map((at) => ({ what: 'tag', from: `t${at}`, to: `t${at + 1}` }))
  value(await run(device, 'names/rename', steps[0]))
  releaseConversion()
  value(await run(device, 'names/rename', steps[1]))
  expect(member.attachments.dataFiles.size).toBe(1)
  await expectFilters('file.hasTag("t2")')
  for (const step of steps.toReversed()) await run(device, 'names/restore-in-views', step)
  await expectFilters('file.hasTag("t0")')
})

test('a base keeps a renamed note, also when another takes its old name', async () => {
  const { device, create, member, expectFilters } = await withBases('kind == link("Books")')
  const books = await create('Books')
  const { undo } = value(await run(device, 'links/rename', { id: books, name: 'Library' }))
  await expectFilters('kind == link("Library")')
  value(await run(device, 'links/undo', { undo }))
  await expectFilters('kind == link("Books")')
  value(await member.links.renames.rename(books, 'Shelf'))
  await create('Books')
  await expectFilters('kind == link("Shelf")')
})

test('a base follows a note that is renamed in its first line, and a path stays a path', async () => {
  const filters = (name: string) => `file.hasLink("${name}") || a == "[[Sky/${name}]]"`
  const { device, create, member, expectFilters } = await withBases(filters('Sun'))
  const sun = await create('Sun\nbody', { notebook: 'Sky' })
  const window = await DeskWindow.open(device, sun)
  window.goBehind('Sun')
  window.type('ny')
  await until('the keys', () => member.links.notes.note(sun).title === 'Sunny')
  await expectFilters(filters('Sun'))
  const { undo } = value(await linksOn(device).titleLeft(sun))
  await expectFilters(filters('Sunny'))
  value(await linksOn(device).undo(undo))
  await expectFilters(filters('Sun'))
})
