import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ZipFile } from 'yazl'
import { exportPaths } from '../../../../src-main/core/note-files/export-paths.ts'
import { readManifest } from '../../../../src-main/core/note-files/manifest.ts'
import {
  displayPathLengthMax,
  rejectedFile,
} from '../../../../src-main/core/note-files/reading/report-lines.ts'
import { bytesOf, ImportBench } from '../../../app/support/import-bench.ts'
import { missingData } from '../../../support/expected-skips.ts'
import { testIf } from '../../../support/skipping.ts'
import { thirdParty } from '../../../support/third-party.ts'
import { cases } from '../../../support/volume.ts'

test('two folders with a file of the same name give two notes', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'inbox.md': 'Call the dentist about Monday' }, 'vaultA')
  const second = await bench.import({ 'inbox.md': 'Call the dentist about Tuesday' }, 'vaultB')
  expect(second.files.created).toEqual(['inbox.md'])
  expect(bench.notes().map(({ body }) => body)).toHaveLength(2)
})

test('reimporting a folder keeps later edits and applies only what changed in its files', async () => {
  const bench = await ImportBench.open()
  const first = 'Shopping for Sunday\n\nmilk\n\nbread\n'
  await bench.import({ 'list.md': first, 'other.md': 'stays as it is' }, 'vault')
  const { id } = bench.note('list')
  await bench.write(id, `${first}\nwritten in Quire\n`)
  expect(
    await bench.import({ 'list.md': first, 'other.md': 'stays as it is' }, 'vault'),
  ).toMatchObject({ imported: 0, unchanged: 2 })
  expect(bench.note('list').body).toContain('written in Quire')

  const changed = first.replace('milk', 'oat milk')
  expect((await bench.import({ 'list.md': changed }, 'vault')).files.changed).toEqual(['list.md'])
  expect(bench.note('list').body).toBe(`${changed}\nwritten in Quire\n`)

  // What was taken out here does not come back with the next change of the file.
  await bench.write(id, bench.note('list').body.replace('oat milk', 'water'))
  await bench.import({ 'list.md': `${changed}\nfrom the file\n` }, 'vault')
  expect(bench.note('list').body).toContain('water')
  expect(bench.note('list').body).not.toContain('oat milk')
  expect(bench.note('list').body).toContain('from the file')
  expect(bench.notes()).toHaveLength(2)
})

test('a file with a non-portable name is recognized under its exported name', async () => {
  const bench = await ImportBench.open()
  const text = 'Minutes of the meeting about the garden'
  await bench.import({ 'Mon 12:30?.md': text }, 'vault')
  expect(Object.keys(bench.files())).toEqual(['Mon 12_30_.md'])
  const edited = { 'Mon 12_30_.md': `${text}, and the fence` }
  expect((await bench.import(edited, 'export')).files.changed).toEqual(['Mon 12_30_.md'])
  expect(bench.notes()).toMatchObject([
    { body: `${text}, and the fence`, origin: { path: 'Mon 12:30?.md' } },
  ])
})

test('another text under the same name is another note', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'a.md': 'Recipe for plum cake with butter' })
  await bench.import({ 'a.md': 'Minutes of the meeting on Thursday' })
  expect(bench.notes()).toHaveLength(2)
  const again = await bench.import({ 'a.md': 'Minutes of the meeting on Friday' })
  expect(again.files.changed).toEqual(['a.md'])
  expect(bench.notes()).toHaveLength(2)
})

test('a vault is imported once, whether as a folder, a zip of the folder or a zip of its contents', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'inbox.md': 'one two three', 'sub/b.md': 'four five six' }, 'vault')
  const inFolder = { 'vault/inbox.md': 'one two three', 'vault/sub/b.md': 'four five six' }
  for (const source of ['backup', '']) {
    expect(await bench.import(inFolder, source)).toMatchObject({ imported: 0, unchanged: 2 })
  }
  const inside = { 'inbox.md': 'one two three', 'sub/b.md': 'four five six' }
  expect(await bench.import(inside)).toMatchObject({ imported: 0, unchanged: 2 })
  expect((await bench.import({ 'inbox.md': 'one two three four' })).files.changed).toHaveLength(1)
  const again = await bench.import({ 'inbox.md': 'one two three four five' }, 'vault')
  expect(again.files.changed).toHaveLength(1)
  expect(bench.notes()).toHaveLength(2)

  // Of two folders nobody can tell which one is meant.
  await bench.import({ 'inbox.md': 'one two six' }, 'other')
  expect(await bench.import({ 'inbox.md': 'one two six' })).toMatchObject({ unchanged: 1 })
  await bench.import({ 'inbox.md': 'one two seven' })
  expect(bench.notes()).toHaveLength(4)
})

test('NFC and NFD spellings of a name identify the same file', async () => {
  const bench = await ImportBench.open()
  const composed = 'caf\u00e9/th\u00e9.md'
  const decomposed = 'cafe\u0301/the\u0301.md'
  await bench.import({ [composed]: 'green tea' }, 'vault')
  expect(await bench.import({ [decomposed]: 'green tea' }, 'vault')).toMatchObject({ unchanged: 1 })
  expect((await bench.import({ [decomposed]: 'green tea, hot' }, 'vault')).files.changed).toEqual([
    decomposed,
  ])
  expect(bench.notes()).toHaveLength(1)

  const both = { 'o\u0308.md': 'one', '\u00f6.md': 'two' }
  expect((await bench.import(both, 'both')).files.created).toHaveLength(2)
  const changed = { '\u00f6.md': 'two three', 'o\u0308.md': 'one four' }
  expect((await bench.import(changed, 'both')).files.changed).toHaveLength(2)
  expect(
    bench
      .notes()
      .map(({ body }) => body)
      .toSorted(),
  ).toEqual(['green tea, hot', 'one four', 'two three'])
})

test('folders become notebooks, and front matter gives tags and dates, key by key', async () => {
  const bench = await ImportBench.open()
  const text = [
    '---',
    'up: [[A]], [[B]]',
    'title: 1.50',
    'tags: [Big Plans, "#food"]',
    'created: 2019-03-01 08:30:15Z',
    'updated: 2021-07-04T21:05:06+02:00',
    '---',
    'body',
  ].join('\n')
  await bench.import({ 'Garden/ Beds /x.md': text, 'Buy milk.md': '' })
  expect(bench.note('1.50')).toMatchObject({
    title: null,
    notebook: 'Garden/Beds',
    tags: ['Big Plans', 'food'],
    createdAt: '2019-03-01T08:30:15.000Z',
    updatedAt: '2021-07-04T19:05:06.000Z',
    body: text,
  })
  expect(bench.note('Buy milk')).toMatchObject({ notebook: null, tags: [] })
})

test('dates come from front matter, or else from the file', async () => {
  const bench = await ImportBench.open()
  const old = '2019-03-01T08:30:15.000Z'
  const older = '2015-01-01T00:00:00.000Z'
  const begun = '---\ncreated: 2018-01-01T00:00:00Z\n---\n'
  const importNote = (path: string, text: string, modifiedAt: string) =>
    bench.importFiles([{ path, bytes: bytesOf(text), modifiedAt }])
  await importNote('plain.md', 'x', old)
  await importNote('begun.md', begun, old)
  await importNote('copied.md', begun, older)
  await importNote('no day.md', '---\ncreated: 2018-02-30\n---\n', old)
  await importNote('future.md', 'y', '2999-01-01T00:00:00.000Z')
  await importNote('no time.md', 'z', '1979-11-30T00:00:00.000Z')
  const dates = (title: string) => [bench.note(title).createdAt, bench.note(title).updatedAt]
  for (const title of ['plain', 'no day']) expect(dates(title)).toEqual([old, old])
  expect(dates('begun')).toEqual(['2018-01-01T00:00:00.000Z', old])
  expect(dates('copied')).toEqual(['2018-01-01T00:00:00.000Z', '2018-01-01T00:00:00.000Z'])
  const now = bench.desk.clock.wall().slice(0, 10)
  for (const title of ['future', 'no time']) expect(dates(title)[0]?.slice(0, 10)).toBe(now)
  // A zip says it of each file.
  const other = await ImportBench.open()
  const zip = new ZipFile()
  zip.addBuffer(Buffer.from('x'), 'zipped.md', { mtime: new Date(old) })
  zip.end()
  await other.importZip(Readable.from(zip.outputStream))
  expect(other.note('zipped')).toMatchObject({ createdAt: old, updatedAt: old })
})

test('a moved or trashed note is exported from its current location and reimported correctly', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'Garden/x.md': 'about the beds' }, 'vault')
  const { id } = bench.note('x')
  await bench.desk.writes.edit(id, { notebook: 'Work/Old' }, { ms: 0 })
  await bench.settle()
  expect(Object.keys(bench.files())).toEqual(['Work/Old/x.md'])
  expect(await bench.import({ 'Garden/x.md': 'about the beds' }, 'vault')).toMatchObject({
    unchanged: 1,
  })
  await bench.desk.writes.editMetadata(id, { kind: 'trash' }, { ms: 0 })
  await bench.settle()
  expect(await bench.import({ 'Garden/x.md': 'about the beds' }, 'vault')).toMatchObject({
    imported: 1,
  })
})

test('an export gives the same notes in an empty group, and nothing new where it was made', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'a/one.md': '\ufeffone\r\n', 'two.txt': 'two' }, 'vault')
  const local = {
    title: 'Given',
    body: 'words',
    tags: ['t'],
    fields: { pinned: true },
    origin: null,
  }
  await bench.desk.writes.create({ ...local, fields: { notebook: 'Own' } }, { ms: 0 })
  await bench.desk.writes.create({ ...local, title: null, body: '# First line' }, { ms: 0 })
  const odd = { ...local, body: '\ufeffmark', fields: { notebook: '__MACOSX/.git' } }
  await bench.desk.writes.create(odd, { ms: 0 })
  await bench.settle()
  const before = bench.notes()
  expect(await bench.importZip(bench.zip())).toMatchObject({
    imported: 0,
    unchanged: 5,
    refused: [],
  })
  expect(bench.notes()).toEqual(before)

  const other = await ImportBench.open()
  expect(await other.importZip(bench.zip(), 'Quire')).toMatchObject({ imported: 5, refused: [] })
  const metadata = (notes: readonly object[]) => notes.map((note) => ({ ...note, rev: 1 }))
  expect(metadata(other.notes()).sort(byId)).toEqual(metadata(before).sort(byId))
  expect(other.files()).toEqual(bench.files())
  expect(await other.import({ 'a/one.md': '\ufeffone\r\n' }, 'vault')).toMatchObject({
    unchanged: 1,
  })
})

test('a manifest field of an unexpected type is ignored without affecting the others', () => {
  const at = '2026-01-01T00:00:00.000Z'
  const metadata = { title: 'T', tags: ['t'], createdAt: at, updatedAt: at, origin: null }
  const entry = { path: 'a.md', id: 'a'.repeat(32), rev: 1, text: 'f'.repeat(64), ...metadata }
  const notes = [{ ...entry, notebook: 'N', pinned: 'yes', more: 1 }]
  const read = readManifest(new TextEncoder().encode(JSON.stringify({ quire: 1, notes })))
  expect(read.ok && read.value.notes.get('a.md')).toMatchObject({
    ...entry,
    notebook: 'N',
    pinned: false,
  })
})

test('reimporting an edited export merges its changes with local edits', async () => {
  const bench = await ImportBench.open()
  const body = 'first line\n\nsecond line\n\nthird line\n'
  const local = { title: 'Plan', body, tags: [], fields: {}, origin: null }
  await bench.desk.writes.create(local, { ms: 0 })
  await bench.settle()
  const files: Record<string, Uint8Array> = {}
  const elsewhere = await ImportBench.open()
  await elsewhere.importZip(bench.zip())
  const { id } = bench.note('Plan')
  await elsewhere.write(id, body.replace('third', 'last'))
  await bench.write(id, body.replace('first', 'very first'))
  await bench.importZip(elsewhere.zip())
  expect(files).toEqual({})
  expect(bench.note('Plan').body).toBe('very first line\n\nsecond line\n\nlast line\n')
  expect(bench.notes()).toHaveLength(1)
})

test('other apps’ trash and settings are skipped silently, and other unsupported files are reported', async () => {
  const bench = await ImportBench.open()
  const report = await bench.import({
    '.obsidian/app.json': '{}',
    '.trash/old.md': 'gone',
    '__MACOSX/._a.md': 'x',
    'sub/._b.md': 'x',
    '.hidden.md': 'a note all the same',
    'picture.png': 'x',
    'quire.json': '{"quire": "not ours"}',
  })
  expect(report.files.created).toEqual(['.hidden.md'])
  expect(report.files.attached).toEqual(['picture.png'])
  expect(report.refused).toMatchObject([
    { path: 'quire.json', reason: expect.stringMatching(/^This JSON file/) },
  ])
})

const joplin = thirdParty('import/joplin/md_frontmatter')

function folder(root: string): Record<string, Uint8Array> {
  const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((each) =>
    each.isFile(),
  )
  return Object.fromEntries(
    files.map((file) => {
      const path = join(file.parentPath, file.name)
      return [relative(root, path), readFileSync(path)]
    }),
  )
}

testIf(existsSync(joplin), missingData(joplin))(
  'an export of Joplin: names, notebooks, tags and dates as in its files',
  async () => {
    const bench = await ImportBench.open()
    const files = folder(joplin)
    const report = await bench.import(files, 'md_frontmatter')
    expect(report.imported).toBe(43)
    expect(report.refused.map(({ path }) => path)).toContain('Garden/HTML note.html')
    expect(bench.titles).not.toContain('---')
    expect(bench.titles).toEqual(
      expect.arrayContaining(['1.0', 'null', '~', 'CON', 'line feed title']),
    )
    expect(bench.note('Tagged')).toMatchObject({
      notebook: 'Garden',
      tags: ['Big Plans', 'food', 'größe'],
      createdAt: '2019-03-01T08:30:15.000Z',
      updatedAt: '2021-07-04T21:05:06.000Z',
    })
    const before = bench.notes()
    expect(await bench.import(files, 'md_frontmatter')).toMatchObject({
      imported: 0,
      unchanged: 43,
    })
    expect(bench.notes()).toEqual(before)
    const other = await ImportBench.open()
    await other.importZip(bench.zip())
    expect(other.notes().sort(byId)).toEqual(before.sort(byId))
    for (const [path, text] of Object.entries(other.files())) {
      expect(text).toBe(Buffer.from(files[path] ?? []).toString('latin1'))
    }
  },
)

function byId(a: object, b: object): number {
  return (a as { id: string }).id < (b as { id: string }).id ? -1 : 1
}

/** Paths of a real folder: no file in the place of a folder, none twice. */
const anyFolder = fc.uniqueArray(
  fc.record({
    path: fc
      .tuple(
        fc.array(fc.constantFrom('a', 'A', 'b (2)', '日本', 'con', ' x '), { maxLength: 3 }),
        fc.constantFrom('one', 'One', 'one (2)', '.', 'ü', 'u\u0308', 'nul'),
        fc.constantFrom('.md', '.MD', '.markdown', '.txt'),
      )
      .map(([folders, name, ending]) => [...folders, name + ending].join('/')),
    text: fc.string({
      unit: fc.constantFrom('x', '\n', '\r\n', '\r', '\ufeff', '---\n', '日', '😀'),
    }),
  }),
  { selector: ({ path }) => path, maxLength: 25 },
)

test('any imported folder is exported byte for byte, and reimporting it changes nothing', async () => {
  await fc.assert(
    fc.property(anyFolder, async (parts) => {
      const bench = await ImportBench.open()
      const local = { title: 'One', body: 'own', tags: [], fields: {}, origin: null }
      await bench.desk.writes.create(local, { ms: 0 })
      const files = Object.fromEntries(parts.map(({ path, text }) => [path, text]))
      expect(await bench.import(files, 'any')).toMatchObject({
        imported: parts.length,
        refused: [],
      })
      const out = bench.files()
      // Some have another name, which every system takes.
      const names = exportPaths(bench.notes()).map(({ path, note }) => [note.origin?.path, path])
      const nameOf = new Map(names as [string, string][])
      for (const { path, text } of parts) {
        expect(out[nameOf.get(path) ?? '']).toBe(Buffer.from(text).toString('latin1'))
      }
      expect(await bench.import(files, 'any')).toMatchObject({ unchanged: parts.length })
      const before = bench.notes()
      expect(await bench.importZip(bench.zip())).toMatchObject({ unchanged: parts.length + 1 })
      expect(bench.notes()).toEqual(before)
    }),
    cases(40),
  )
})

test('a rejected path is shortened for display', () => {
  const { path } = rejectedFile(`${'😀'.repeat(displayPathLengthMax)}\0`, 'It is too long.')
  expect(path.length).toBe(displayPathLengthMax + 1)
  expect(path.isWellFormed()).toBe(true)
})
