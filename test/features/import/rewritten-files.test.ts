/** Importing again after a file was given a wholly new text. */
import { Readable } from 'node:stream'
import { describe, expect, test } from 'vitest'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { applied, value, wait } from '../../app/support/devices.ts'
import { ImportBench } from '../../app/support/import-bench.ts'
import { upload, zipOf } from './exports.ts'
import { below, inbox, rome, soup } from './sample-vault.ts'
import { agreed, household, importVault, liveNotes, noteOn } from './vault.ts'

type Texts = Record<string, string>

const before = { 'Todo.md': '- call mum\n' }
const after = { 'Todo.md': '- buy stamps\n' }
const others = { 'Soup.md': soup, 'Trips/Rome.md': rome }
const strangers = { 'Taxes.md': 'Receipts are in the blue box', 'Piano.md': 'Scales every day' }

const importZip = (bench: ImportBench, files: Texts, source = 'Notes') =>
  bench.importZip(Readable.from([zipOf(files)]), source)
const importPart = (bench: ImportBench, files: Texts, source = 'Notes') =>
  bench.import(files, source)
const todos = (bench: ImportBench) =>
  bench
    .notes()
    .filter(({ origin }) => origin?.path.endsWith('Todo.md'))
    .map(({ body }) => body)
    .sort()

describe.each([
  ['an archive', importZip],
  ['files without a listing', importPart],
])('%s', (_, importFiles) => {
  test.each<[string, Texts, Texts]>([
    ['it is the only file', {}, {}],
    ['the other files are unchanged', others, others],
    ['files were added', {}, strangers],
    ['the other files were deleted', others, {}],
    ['half of the other files stay', others, { 'Soup.md': soup, ...strangers }],
    ['all files were rewritten', { 'Shop.md': 'milk' }, { 'Shop.md': 'nails' }],
  ])('a rewritten file changes its note if %s', async (_, first, second) => {
    const bench = await ImportBench.open()
    await importFiles(bench, { ...before, ...first })
    const { id } = bench.note('Todo')
    const { files } = await importFiles(bench, { ...after, ...second })
    expect(files.changed).toContain('Todo.md')
    expect(bench.note('Todo')).toMatchObject({ id, body: after['Todo.md'] })
    expect(await importFiles(bench, { ...after, ...second })).toMatchObject({ imported: 0 })
    await importFiles(bench, { ...before, ...second })
    expect(bench.note('Todo')).toMatchObject({ id, body: before['Todo.md'] })
  })

  test.each<[string, Texts, Texts]>([
    ['no other file', others, strangers],
    [
      'less than half of the other files',
      { ...others, 'README.md': 'Recipes and trips' },
      { ...strangers, 'README.md': 'For the office' },
    ],
  ])('a folder of the same name that shares %s is another one', async (_, first, second) => {
    const bench = await ImportBench.open()
    await importFiles(bench, { ...before, ...first })
    expect((await importFiles(bench, { ...after, ...second })).files.changed).toEqual([])
    // Either note may be this file's, so neither loses its text.
    await importFiles(bench, { 'Todo.md': '- water the plants\n', ...first })
    expect(todos(bench)).toEqual(['- buy stamps\n', '- call mum\n', '- water the plants\n'])
  })

  test.each([
    ['', ''],
    ['Notes', ''],
    ['', 'Notes'],
    ['Notes', 'Work'],
  ])('a rewritten file is a new note with the sources "%s" and "%s"', async (first, second) => {
    const bench = await ImportBench.open()
    await importFiles(bench, { ...before, ...others }, first)
    await importFiles(bench, { ...after, ...others }, second)
    expect(todos(bench)).toEqual(['- buy stamps\n', '- call mum\n'])
  })
})

test('a rewritten file is found in a zip that contains the folder, and under a decomposed name', async () => {
  const bench = await ImportBench.open()
  await importZip(bench, { 'Caf\u00e9/Todo.md': '- call mum\n', ...others })
  const files = below('Notes', { 'Cafe\u0301/Todo.md': '- buy stamps\n', ...others })
  await importZip(bench, files, 'Backup')
  expect(todos(bench)).toEqual(['- buy stamps\n'])
})

test('a new file at the path of a moved one is a new note', async () => {
  const bench = await ImportBench.open()
  await importZip(bench, { 'Todo.md': inbox })
  const { id } = bench.note('Todo')
  const { files } = await importZip(bench, { ...after, 'Done.md': inbox })
  expect(files).toMatchObject({ created: ['Todo.md'], changed: ['Done.md'] })
  expect(bench.note('Done')).toMatchObject({ id, body: inbox })
})

test('of two notes that an earlier release made of one file, the newer one changes', async () => {
  const bench = await ImportBench.open()
  for (const [body, createdAt] of [
    ['- buy stamps\n', '2024-02-01T00:00:00.000Z'],
    ['- call mum\n', '2024-01-01T00:00:00.000Z'],
  ]) {
    const imported = { source: 'Notes', text: textHash(body), rev: 1 }
    const origin = { path: 'Todo.md', bom: false, imported }
    const note = { title: null, body, tags: [], fields: {}, origin, createdAt }
    value(await bench.desk.writes.create(note, { ms: 0 }))
  }
  await bench.settle()
  await importZip(bench, { 'Todo.md': '- water the plants\n' })
  expect(todos(bench)).toEqual(['- call mum\n', '- water the plants\n'])
})

test('a rewritten file keeps what was done in Quire, and undo brings its text back', async (context) => {
  const device = await household(context).start('Laptop')
  await importVault(device, { ...before, ...others })
  const { id } = await noteOn(device, 'Todo')
  const mine = '- call mum\n\nThe post office closes at five.\n'
  applied(await device.notes.putText(id, { body: mine, baseRev: null }, wait))
  applied(await device.notes.edit(id, { notebook: 'Home' }, wait))
  const report = await importVault(device, { ...after, ...others })
  expect(report.files).toMatchObject({ created: [], changed: ['Todo.md'] })
  await agreed(device)
  expect(await noteOn(device, 'Todo')).toMatchObject({
    id,
    notebook: 'Home',
    text: '- buy stamps\n\nThe post office closes at five.\n',
  })
  value(await (await device.transfer.importing()).undo(report.id ?? ''))
  expect((await noteOn(device, 'Todo')).text).toBe(mine)
})

test.for([
  ['Todo.md', '- call mum\n', '- buy stamps\n'],
  [
    'Todo.html',
    '<html><body><p>call mum</p></body></html>',
    '<html><body>buy stamps</body></html>',
  ],
])('%s by itself is the same note under a named source', async ([name, first, second], context) => {
  const device = await household(context).start('Laptop')
  value(await upload(device, name, first, { source: 'Notes' }))
  const report = value(await upload(device, name, second, { source: 'Notes' }))
  expect(report.files).toMatchObject({ created: [], changed: ['Todo.md'] })
  expect(await liveNotes(device)).toMatchObject([{ text: expect.stringContaining('buy stamps') }])
})
