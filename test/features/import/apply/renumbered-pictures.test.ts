/** [I48] Attachments whose names pass from one picture to another between two imports. */
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { homeOfNote } from '../../../../src-main/core/notes/note-home.ts'
import { linksOf } from '../../../../src-shared/markdown/links.ts'
import { ImportBench } from '../../../app/support/import-bench.ts'
import { cases } from '../../../support/volume.ts'
import { type Files, zipOf } from '../exports.ts'

/** Each note's title, and the contents of its pictures. */
type Pages = Readonly<Record<string, readonly string[]>>

const forms = {
  Markdown: (title, names) => [`${title}.md`, names.map((name) => `![](${name})`).join('\n')],
  'wiki links': (title, names) => [
    `Bills/${title}.md`,
    `# ${title}\n\n${names.map((name) => `![[${name}|200]]`).join('\n')}`,
  ],
  HTML: (title, names) => [
    `${title}.html`,
    `<p>${title}</p>${names.map((name) => `<img src="${name}">`).join('')}`,
  ],
}

function exportOf(pages: Pages, form = 'Markdown'): Files {
  const files = {}
  let count = 0
  for (const [title, pictures] of Object.entries(pages)) {
    const names = pictures.map(() => `image-${++count}.png`)
    for (const [at, name] of names.entries()) files[name] = pictures[at]
    const [path, content] = forms[form](title, names)
    files[path] = content
  }
  return files
}

function importFiles(bench: ImportBench, files: Files, source = 'Notes') {
  return bench.importZip(Readable.from([zipOf(files)]), source, 'Notes.zip')
}

async function pagesOn(bench: ImportBench): Promise<Pages> {
  const { attachments } = bench
  const pages = bench.titles.map(async (title) => {
    const { body, origin } = bench.note(title)
    const files = linksOf(body).map((link) => attachments.names.resolve(link, homeOfNote(origin)))
    const shown = files.map((file) => file && text(attachments.stream(file.hash, 0, file.size)))
    return [title, await Promise.all(shown)]
  })
  return Object.fromEntries(await Promise.all(pages))
}

const bills = { Gas: ['gas'], Rent: ['rent'], Water: ['water'] }
const { Gas, Rent, Water } = bills

test.each(Object.keys(forms))(
  '%s: an export that lacks the first note changes none',
  async (form) => {
    const bench = await ImportBench.open()
    await importFiles(bench, exportOf(bills, form))
    const report = await importFiles(bench, exportOf({ Rent, Water }, form))
    expect(await pagesOn(bench)).toEqual(bills)
    expect(report).toMatchObject({ imported: 0, unchanged: 2, refused: [], warnings: [] })
    expect([...bench.attachments.records()]).toHaveLength(3)
  },
)

test.each(['Notes', ''])(
  'a new note from %j with the number of a missing one keeps its picture, and the report names it',
  async (source) => {
    const bench = await ImportBench.open()
    await importFiles(bench, exportOf(bills), source)
    const second = exportOf({ Power: ['power'], Rent, Water })
    expect((await importFiles(bench, second, source)).warnings).toMatchObject([
      { path: 'image-1.png', reason: expect.stringMatching(/is called image-1-\w{10}\.png/) },
    ])
    expect(await pagesOn(bench)).toEqual({ ...bills, Power: ['power'] })
    expect(await importFiles(bench, second, source)).toMatchObject({ imported: 0, warnings: [] })
  },
)

test('a note whose text is unchanged follows its pictures when they swap their numbers', async () => {
  const bench = await ImportBench.open()
  for (const pictures of [
    ['front', 'back'],
    ['back', 'front'],
    ['front', 'back'],
  ]) {
    const report = await importFiles(bench, exportOf({ Gas: pictures }))
    expect(await pagesOn(bench)).toEqual({ Gas: pictures })
    expect(report).toMatchObject({ imported: 1, unchanged: 0 })
  }
})

test('a picture that has changed in its own note is replaced', async () => {
  const bench = await ImportBench.open()
  await importFiles(bench, exportOf(bills))
  const pages = { ...bills, Rent: ['higher rent'] }
  expect(await importFiles(bench, exportOf(pages))).toMatchObject({
    imported: 0,
    warnings: [{ path: 'image-2.png', reason: expect.stringContaining('replaced') }],
  })
  expect(await pagesOn(bench)).toEqual(pages)
})

test('a renamed file’s name goes to a new one, and a note from Quire keeps showing the first', async () => {
  const bench = await ImportBench.open()
  await importFiles(bench, { 'Gas.md': 'Paid', 'scan.pdf': 'gas' })
  await bench.write(bench.note('Gas').id, 'Paid [](scan.pdf)')
  await importFiles(bench, { 'Gas.md': 'Paid', 'gas.pdf': 'gas', 'scan.pdf': 'rent' })
  expect(await pagesOn(bench)).toEqual({ Gas })
  expect([...bench.attachments.records()].filter(({ state }) => state === 'active')).toHaveLength(3)
})

test('[I48] whichever notes and pictures each export has, a note shows its own', async () => {
  const anyPage = fc.array(fc.constantFrom('logo', 'own', 'new'), { maxLength: 2 })
  const anyExport = fc.uniqueArray(fc.tuple(fc.constantFrom(...Object.keys(bills)), anyPage), {
    selector: ([title]) => title,
    minLength: 1,
  })
  const anyHistory = fc.array(anyExport, { minLength: 3, maxLength: 4 })
  const anyForm = fc.constantFrom(...Object.keys(forms))
  await fc.assert(
    fc.property(anyHistory, anyForm, async (history, form) => {
      const bench = await ImportBench.open()
      let expected: Pages = {}
      for (const [round, notes] of history.entries()) {
        const contentOf = (title: string, kind: string, at: number) => {
          // Two notes of nothing but the logo would be one, under two names.
          if (kind === 'logo' && (form !== 'Markdown' || at > 0)) return 'logo'
          return kind === 'own' ? `${title} ${at}` : `${title} ${at} in ${round}`
        }
        const pages = Object.fromEntries(
          notes.map(([title, kinds]) => [
            title,
            kinds.map((kind, at) => contentOf(title, kind, at)),
          ]),
        )
        const files = exportOf(pages, form)
        expect((await importFiles(bench, files)).refused).toEqual([])
        expected = { ...expected, ...pages }
        expect(await pagesOn(bench)).toEqual(expected)
        const stored = [...bench.attachments.records()]
        expect((await importFiles(bench, files)).files.created).toEqual([])
        expect([await pagesOn(bench), [...bench.attachments.records()]]).toEqual([expected, stored])
      }
    }),
    {
      ...cases(15, 94),
      endOnFailure: true,
    },
  )
})
