/** Links whose apostrophes, quotes or spaces differ from those of the name. */

import { afterEach, expect, test } from 'vitest'
import { ExportLinks } from '../../../src-main/core/note-files/export-links.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { applied, Household, textOf, value, wait } from '../../app/support/devices.ts'
import { linksOn, run } from '../../app/support/operations.ts'
import { canvasText } from '../../support/canvases.ts'
import { addDataNote } from '../../support/data-notes.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const create = async (device, note) => applied(await device.notes.create(note, wait)).id
const reached = async (device, id) =>
  value(await linksOn(device).of(id)).links.map(({ noteId }) => noteId)

/** Each note is `NOTEBOOK/TITLE=ALIAS`, and they are made in this order. */
function resolve(notes: string[], name: string, folder = '') {
  const table = new NameTable()
  for (const [at, note] of notes.entries()) {
    const [, notebook, title, alias] = /^(?:(.*)\/)?([^=]*)(?:=(.*))?$/.exec(note)
    const fields = notebook ? { notebook } : {}
    const info = { id: `${at}`, origin: null, fields, title, createdAt: `202${at}` }
    table.set(namesOf(info, { aliases: alias ? [alias] : [], shortNames: [] }))
  }
  return table.resolve({ id: '', source: '', folder }, { form: 'wiki', name })?.note.id
}

test.each([
  ['a curly apostrophe', ['Anna’s garden'], "anna's garden", '0'],
  ['a straight one', ["Anna's garden"], 'Anna’s garden.md', '0'],
  ['curly quotes', ['The “big” day'], 'The "big" day', '0'],
  ['German quotes', ['Der "große" Tag'], 'Der „große“ Tag', '0'],
  ['a notebook', ['Bob’s/Plan', 'Anna’s/Plan'], "Anna's/Plan", '1'],
  ['both styles in one path', ["Anna's/Bob’s"], "Anna’s/Bob's", '0'],
  ['an alias', ['Plot=Anna’s garden'], "Anna's garden", '0'],
  ['a number', ['Anna’s', 'Anna’s'], "Anna's (2)", '1'],
  ['the exact title first', ['Anna’s', "Anna's"], "Anna's", '1'],
  ['an exact alias before a title', ['Anna’s', "Plot=Anna's"], "Anna's", '1'],
  ['an exact title in a notebook first', ['Anna’s', "Old/Anna's"], "Anna's", '1'],
  ['an exact number first', ['Anna’s (2)', "Anna's", "Anna's"], "Anna's (2)", '2'],
  ['a plain space for a no-break one', ['Work/Week 12'], 'Work/Week\u00a012', '0'],
  ['a no-break space for a plain one', ['Week\u00a012'], 'Week 12', '0'],
  ['a narrow no-break space', ['9\u202fAM'], '9\u00a0AM', '0'],
  ['the exact space first', ['Week 12', 'Week\u00a012'], 'Week\u00a012', '1'],
  ['no quotes for an apostrophe', ['5” nails'], "5' nails", undefined],
  ['no apostrophe for none', ['Anna’s'], 'Annas', undefined],
])('a link finds %s', (_what, notes, name, id) => {
  expect(resolve(notes, name)).toBe(id)
})

test('a relative link starts at a notebook with the other apostrophe', () => {
  expect(resolve(['Anna’s/Bob’s'], "./Bob's", 'Anna’s')).toBe('0')
})

test('such links are backlinks, keep their note beside a later exact title, and follow a rename', async () => {
  const device = await house.start('Laptop')
  const garden = await create(device, { title: 'Anna’s garden', body: '# Bob’s bed' })
  const body = "[[Anna's garden]] ![[Anna's garden#Bob's bed]] [there](Anna%27s%20garden.md)"
  const diary = await create(device, { title: 'Diary', body })
  expect(await reached(device, diary)).toEqual([garden, garden, garden])
  expect(value(await linksOn(device).of(garden)).backlinks[0].id).toBe(diary)
  expect(await run(device, 'links/names', { query: "Anna's", limit: 5 })).toMatchObject([
    { id: garden, link: 'Anna’s garden' },
  ])

  const { undo } = value(await linksOn(device).rename(garden, 'Plot'))
  expect(await linksOn(device).text(diary)).toBe("[[Plot]] ![[Plot#Bob's bed]] [there](Plot.md)")
  value(await linksOn(device).undo(undo))
  expect(await linksOn(device).text(diary)).toBe(body)

  await create(device, { title: "Anna's garden" })
  await expect
    .poll(() => textOf(device, diary), { timeout: wait.ms })
    .toContain('[[Anna’s garden]]')
  expect(await reached(device, diary)).toEqual([garden, garden, garden])
})

test('a canvas is found likewise, and its links follow a rename', async () => {
  const device = await house.start('Laptop')
  const canvas = await addDataNote(device, 'Anna’s plan.canvas', canvasText([]))
  const diary = await create(device, { title: 'Diary', body: "![[Anna's plan.canvas]]" })
  const links = ["[[Anna's plan.canvas]]"]
  expect(await run(device, 'files/look', { note: diary, links })).toMatchObject([{ note: canvas }])
  value(await linksOn(device).rename(canvas, 'Beds'))
  expect(await linksOn(device).text(diary)).toBe('![[Beds.canvas]]')
})

test('an export and the mirror spell the link as its file is named', () => {
  const [diary, garden] = [
    ['Diary', "[[Anna's garden#Beds|hers]]"],
    ['Anna’s garden', ''],
  ].map(([title, body]) => ({
    path: `${title}.md`,
    note: { id: title, title, body, origin: null, notebook: null },
  }))
  const { text } = new ExportLinks([diary, garden], []).textOf(diary)
  expect(text).toBe('[[Anna’s garden#Beds|hers]]')
})

test('links with a no-break space are backlinks, and follow a rename', async () => {
  const device = await house.start('Laptop')
  const week = await create(device, { title: 'Week 12', body: '' })
  const diary = await create(device, { body: 'Diary\n[[Week\u00a012]] [x](Week%C2%A012.md)' })
  expect(await reached(device, diary)).toEqual([week, week])
  value(await linksOn(device).rename(week, 'March'))
  expect(await linksOn(device).text(diary)).toBe('Diary\n[[March]] [x](March.md)')
})

test.each([
  ['[[Week\u00a012]]', 'Week 12', '[[Week 12]]'],
  ['[x](Week%C2%A012.md)', 'Week 12', '[x](Week%2012.md)'],
  ['[[Week 12]]', 'Week\u00a012', '[[Week\u00a012]]'],
])('an export gives %j the spaces of its file', (link, name, exported) => {
  const [diary, week] = [
    ['Diary', link],
    [name, ''],
  ].map(([title, body]) => ({
    path: `${title}.md`,
    note: { id: title, title, body, origin: null, notebook: null },
  }))
  expect(new ExportLinks([diary, week], []).textOf(diary).text).toBe(exported)
})
