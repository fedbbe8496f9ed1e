import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { exportPaths } from '../../../src-main/core/note-files/export-paths.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import { ImportBench } from '../../app/support/import-bench.ts'
import { from, exampleNote as note } from '../../core/note-files/example-notes.ts'

test.each([
  ['quire.json', 'quire.json_/Note 1.md'],
  ['Quire.JSON', 'Quire.JSON_/Note 1.md'],
  ['quire.json.', 'quire.json_/Note 1.md'],
  ['quire.json/Inner', 'quire.json_/Inner/Note 1.md'],
  ['Work/quire.json', 'Work/quire.json/Note 1.md'],
  ['CON', 'CON_/Note 1.md'],
  ['.git', 'git/Note 1.md'],
  ['__MACOSX', '__MACOSX_/Note 1.md'],
])('a notebook named %s is exported as %s, and imported with its name', async (notebook, path) => {
  const notes = [note(1, { notebook }), note(2, { title: 'quire.json' })]
  expect(exportPaths(notes).map((each) => each.path)).toContain(path)
  const bench = await ImportBench.open()
  expect(await bench.importZip(zipOfNotes(notes))).toMatchObject({ imported: 2, refused: [] })
  expect(bench.note('Note 1')).toMatchObject({ notebook, body: '# Note 1' })
  expect(await bench.importZip(bench.zip())).toMatchObject({ imported: 0, unchanged: 2 })
})

test('notebooks named quire.json and quire.json_ keep their notes apart', () => {
  const notes = [note(1, from('quire.json/a.md')), note(2, from('quire.json_/a.md'))]
  expect(exportPaths(notes).map(({ path, note }) => [path, note.notebook])).toEqual([
    ['quire.json_/a (2).md', 'quire.json'],
    ['quire.json_/a.md', 'quire.json_'],
  ])
})

test('an imported folder named quire.json keeps its pictures through an export', async () => {
  const body = '# Map\n\n![](map.png)\n'
  const bench = await ImportBench.open()
  await bench.import({ 'quire.json/Map.md': body, 'quire.json/map.png': 'picture' })
  const other = await ImportBench.open()
  expect(await other.importZip(Readable.from(bench.zip()))).toMatchObject({ refused: [] })
  expect(other.note('Map')).toMatchObject({ notebook: 'quire.json', body })
  const paths = [...other.attachments.forExport.records].map(({ path }) => path)
  expect(paths).toEqual(['quire.json/map.png'])
})
