/** Notes that 0.5.0 imported by their position, or whose titles it shortened. make-twins-fixture.ts has made them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { Household, value } from '../../app/support/devices.ts'
import { notesOn, upload } from '../import/exports.ts'
import { exporters, exportOf, rent, water } from '../import/twin-exports.ts'
import { unpack } from './fixture.ts'

const fixture = JSON.parse(
  String(gunzipSync(readFileSync(join(import.meta.dirname, 'twins.json.gz')))),
)
const house = new Household()
afterAll(() => house.close())
const open = async () => house.start('Solo', unpack(fixture, await house.newDir()))

test('[I20] the twins of each importer are recognized in an export that lacks the first', async () => {
  const device = await open()
  const texts = async () => new Map((await notesOn(device)).map(({ id, text }) => [id, text]))
  const before = await texts()
  for (const app of Object.keys(exporters)) {
    const twins = [
      { ...rent, lines: ['Rent 900', app] },
      { ...water, lines: ['Water', app] },
    ]
    const { name, bytes } = exportOf(app, twins)
    const report = value(await upload(device, name, bytes, { source: app, notebook: app }))
    expect.soft(report, app).toMatchObject({ imported: 1, unchanged: 1, warnings: [] })
  }
  expect(await texts()).toEqual(
    new Map([...before].map(([id, text]) => [id, text.replace('Rent', 'Rent 900')])),
  )
})

test('titles and tags are whole again, and links find them by both spellings', async () => {
  const device = await open()
  const notes = await notesOn(device)
  const [twelve, thirteen, from] = ['Issue #12', 'Issue #13', 'Links'].map(
    (title) => notes.find((note) => note.title === title)!,
  )
  expect(twelve.tags.toSorted()).toEqual(['garden', 'home', 'urgent'])
  const links = linksOf(from.text).map(({ kind, path }) => ({
    form: kind === 'wiki' ? 'wiki' : 'markdown',
    name: path,
  }))
  const found = await handlers(device)['links/resolve']({ from: from.id, links }, 'window')
  const shortened = [twelve.id, thirteen.id, thirteen.id]
  expect(fixture.linked).toEqual([...shortened, null, null])
  expect(found.map((each) => each?.id)).toEqual([...shortened, twelve.id, thirteen.id])
})
