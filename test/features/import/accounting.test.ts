/** Nothing that goes into an import disappears without a line in the report. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { frontMatterMetadataOf } from '../../../src-main/core/note-files/reading/front-matter-metadata.ts'
import { validMetadata } from '../../../src-main/core/note-files/reading/note-metadata.ts'
import { notebookPath } from '../../../src-main/core/note-files/reading/notebook-path.ts'
import { readCsv } from '../../../src-main/features/import/text/csv.ts'
import { frontMatterLengthMax } from '../../../src-shared/markdown/front-matter.ts'
import { cases } from '../../support/volume.ts'
import { enexNote, enexOf, type Files, joplinItem, zipOf } from './exports.ts'
import { read } from './items.ts'

const keepNote = (textContent: string) =>
  JSON.stringify({ isTrashed: false, userEditedTimestampUsec: 1e15, textContent })
const exports: readonly Files[] = [
  { 'Keys.json': keepNote('exported0'), 'Keys.html': '<html>', 'Labels.txt': 'a' },
  {
    'source/notes.json': '{"activeNotes":[{"id":"a","content":"exported1"}]}',
    'One.txt': 'exported1\r\n\r\nTags:\r\n  a',
  },
  { [`Page ${'a'.repeat(32)}.md`]: '# Page\n\nexported2' },
  { 'logseq/config.edn': '{}', 'pages/Page.md': '- exported3' },
  joplinItem('b', 1, 'Plan\n\nexported4'),
  { 'Travel.enex': enexOf(enexNote('Rome', 'exported5')) },
  { 'A.textbundle/text.md': 'exported6', 'A.textbundle/info.json': '{}' },
]

test('[I41] among any exports, each other file is a note, an attachment or a line in the report', async () => {
  const stray = fc.tuple(
    fc.constantFrom('', 'source/', 'trash/', 'logseq/', 'pages/', 'Items/Note/', 'A.textbundle/'),
    fc.constantFrom('txt', 'md', 'html', 'json', 'enex', 'png', 'csv', 'docx', 'org'),
  )
  const property = fc.property(
    fc.subarray([...exports], { minLength: 1 }),
    fc.array(stray, { maxLength: 6 }),
    async (chosen, strays) => {
      const others = strays.map(
        ([folder, ending], at) => [`${folder}Diary${at}.${ending}`, `secret${at}`] as const,
      )
      const { notes, files, lines } = await read(
        'all.zip',
        zipOf(Object.assign({}, ...chosen, Object.fromEntries(others))),
      )
      const arrived = [...notes.map(({ text }) => text), ...Object.values(files)].join('\n')
      for (const [path, word] of others)
        expect(
          arrived.includes(word) || lines.some((line) => line.startsWith(`refused ${path}:`)),
          path,
        ).toBe(true)
      for (const each of chosen) expect(arrived).toContain(`exported${exports.indexOf(each)}`)
    },
  )
  await fc.assert(property, cases(150, 44))
})

test.each(exports)('files beside an export get their own importers (%#)', async (each) => {
  const others = { 'Diary.txt': 'dear', 'Web.html': '<p>page</p>' }
  const { notes, files, lines } = await read('a.zip', zipOf({ ...each, ...others }))
  expect(String(files['Diary.txt'])).toBe('dear')
  expect(notes).toHaveLength(2)
  expect(lines.filter((line) => line.startsWith('refused'))).toEqual([])
})

test('a claimed file that gives nothing is reported, and system folders are not', async () => {
  const zip = zipOf({ 'Empty.enex': enexOf(), '#recycle/Old.md': 'x', 'a/@eaDir/b.md@Syno': 'x' })
  expect(await read('a.zip', zip)).toMatchObject({
    lines: [expect.stringContaining('Empty.enex: Nothing was imported')],
  })
  expect((await read('a.zip', zip)).files).toEqual({})
})

const paragraph = (text: string) => `<w:p><w:r><w:t>${text}</w:t></w:r></w:p>`
const docx = zipOf({
  '[Content_Types].xml':
    '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>',
  'word/document.xml': `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>${paragraph('Dear Ann')}</w:body></w:document>`,
  'word/header1.xml': paragraph('Confidential'),
})

test('a Word file alone becomes a note with the original attached, and in a folder stays an attachment', async () => {
  const { notes, files, lines } = await read('Letter.docx', docx)
  expect(notes).toMatchObject([
    { title: 'Letter', text: expect.stringMatching(/^Dear Ann\n\n\[Letter.docx\]\(attachments/) },
  ])
  expect(Object.values(files)).toEqual([Buffer.from(docx)])
  expect(lines).toEqual([expect.stringContaining('“Confidential”')])
  expect(await read('a.zip', zipOf({ 'Letter.docx': docx }))).toMatchObject({
    notes: [],
    files: { 'Letter.docx': Buffer.from(docx) },
  })
})

test.each([
  [
    'a.xlsx',
    zipOf({ '[Content_Types].xml': '', 'xl/workbook.xml': '' }),
    'can’t turn this document',
  ],
  ['', zipOf({ mimetype: 'application/vnd.oasis.opendocument.text' }), 'can’t turn this document'],
  ['a.doc', 'binary', 'can’t turn this document'],
  ['a.docx', Buffer.from('d0cf11e0a1b11ae10000', 'hex'), 'has a password'],
  ['a.one', 'binary', 'OneNote'],
])('“%s” alone is refused with the reason', async (name, data, reason) => {
  await expect(read(name, data)).rejects.toThrow(reason)
})

const withBody = (xml: string) => zipOf({ '[Content_Types].xml': '', 'word/document.xml': xml })
const withFlippedBit = Buffer.from(docx)
withFlippedBit[withFlippedBit.indexOf('word/document.xml') + 40] ^= 4

test.each([
  ['broken XML', withBody('<')],
  ['no text', withBody('')],
  ['no body', withBody('<a/>')],
  ['a flipped bit', withFlippedBit],
  ['its end cut off', docx.subarray(0, 200)],
])('a Word file with %s is called damaged, without a parser’s words', async (_, data) => {
  await expect(read('a.docx', data)).rejects.toThrow(
    /^This Word document is damaged or incomplete, so it couldn’t be read\. Open .* import that\.$/,
  )
})

test('a mirror’s hidden folder, with its copies of deleted notes, is not imported', async () => {
  const folder = {
    'Plan.md': 'Plan',
    '.quire-mirror/device-1': '',
    '.quire-mirror/1/a.kept': 'Old',
  }
  const { files, lines } = await read('a.zip', zipOf(folder))
  expect(Object.keys(files).filter((path) => path !== 'Plan.md')).toEqual([])
  expect(lines).toEqual([])
})

test.each([
  ['Zim', 'Home.txt', 'Content-Type: text/x-zim-wiki\n\n== Home =='],
  ['OneNote', 'Work.one', 'binary'],
  ['Org mode', 'plan.org', '* Plan'],
  ['Day One', 'Journal.json', '{"metadata": {}, "entries": []}'],
])('the report says that notes of %s are not converted', async (app, name, data) => {
  expect((await read('a.zip', zipOf({ [name]: data }))).lines[0]).toMatch(
    `warning ${app}: Quire can’t`,
  )
})

test('the report counts the scripts of a vault, and not what works', async () => {
  const script = '```dataviewjs\r\ndv.list([])\r\n```\r\n'
  const vault = {
    'Home.md': `${script}\n> ${script}`,
    'Due.md': '```tasks\ngroup by function task.due\n```\n```tasks\n# sort by function x\n```',
    'Books.md': '```dataview\nLIST\n```\n\nJSP writes `<%= name %>`, and dataviewjs is a word.',
    'Templates/Day.md': '<% tp.date.now("D", 1, tp.file.title, "YYYY-MM-DD") %>',
    'Templates/Week.md': '<% tp.date.now("YYYY", "P1W", tp.file.title, "gggg-[W]ww") %>',
    'Templates/Book.md':
      '<%* let a = 1 %><% tp.file.title %><% tp.system.prompt("a") %><% tp.system.prompt(a) %>',
  }
  expect((await read('a.zip', zipOf(vault))).lines).toEqual([
    expect.stringMatching(/^warning Home.md: .* 2 scripts stay/),
    expect.stringMatching(/^warning Due.md: A query won’t work/),
    expect.stringMatching(/^warning Templates\/Book.md: .* scripts? stays?/),
    expect.stringMatching(/^warning Dataview: .* 2 dataviewjs blocks .* 1 note: “Home.md”\.$/),
    expect.stringMatching(/^warning Tasks: .* 1 tasks block .* 1 note: “Due.md”\.$/),
    expect.stringMatching(/^warning Templater: .* 2 scripts .* 1 note: “Templates\/Book.md”\.$/),
  ])
})

test('the report names the settings of Tasks that change what a query finds', async () => {
  const linesFor = async (globalFilter: string, symbol: string) => {
    const statusSettings = { customStatuses: [{ symbol, type: 'CANCELLED' }] }
    const json = JSON.stringify({ globalFilter, statusSettings })
    const vault = { 'A.md': 'Text', '.obsidian/plugins/obsidian-tasks-plugin/data.json': json }
    return (await read('a.zip', zipOf(vault))).lines
  }
  expect(await linesFor('', '-')).toEqual([])
  expect(await linesFor('#task', '>')).toEqual([
    expect.stringMatching(/^warning Tasks: .*globalFilter.*customStatuses/),
  ])
})

test('[I42] XHTML keeps its text, and words that a page loses are reported', async () => {
  const xhtml =
    '<?xml version="1.0"?><html><head><script src="a.js"/><title/></head><body><p>Dear <![CDATA[Ann & Bob]]></p></body></html>'
  expect(await read('a.xhtml', xhtml)).toMatchObject({
    notes: [{ text: 'Dear Ann & Bob\n' }],
    lines: [],
  })
  for (const page of ['<p>kept<script>swallowed', '<p>kept</p><svg><text>swallowed</text></svg>'])
    expect((await read('a.html', page)).lines).toEqual([
      expect.stringContaining('1 word was lost in the conversion: “swallowed”'),
    ])
  expect(
    (await read('a.html', '<p title="a > bcd">un<b>believ</b>able caf&eacute;<!-- note -->')).lines,
  ).toEqual([])
})

test('a long checklist with line breaks keeps every task', async () => {
  const { notes } = await read(
    'a.html',
    `<p>${'<input type="checkbox"/>milk<br/>'.repeat(3000)}</p>`,
  )
  expect(notes[0]?.text.match(/^- \[ \] milk/gm)).toHaveLength(3000)
})

test.each([
  'Name,Tags\nRome,"a, b, c"\n',
  '\ufeffName;Tags\r\nRome;a, b, c\r\n;\r\n',
  'Name\tTags\rRome\ta, b, c',
  'sep=;\n"Name";"Tags"\n"Rome";"a, b, c"',
])('a CSV is read as a spreadsheet saved it: %j', (csv) => {
  expect(readCsv(csv)).toEqual([
    ['Name', 'Tags'],
    ['Rome', 'a, b, c'],
  ])
})

test('limits that drop metadata are reported, from their edge on', () => {
  const matter = (length: number) =>
    frontMatterMetadataOf(`${'---\ntags: a\nx: '.padEnd(length - 4, 'y')}\n---\ntext`)
  expect(matter(frontMatterLengthMax)).toMatchObject({ tags: ['a'], warnings: [] })
  expect(matter(frontMatterLengthMax + 1)).toMatchObject({
    tags: [],
    warnings: [expect.anything()],
  })
  const warningsAt = (length: number) =>
    validMetadata({ path: `${notebookPath(['n'.repeat(length)])}/a.md`, title: null, text: '' })
      .warnings
  expect([warningsAt(200).length, warningsAt(201).length]).toEqual([0, 1])
})
