import { expect, test } from 'vitest'
import { enexNote, enexOf, zipOf } from './exports.ts'
import { read } from './items.ts'

const page = 'a1'.repeat(16)
const hidden = {
  '.github/FUNDING.yml': 'github: ann\n',
  '.github/ISSUE_TEMPLATE/bug.md': 'Steps\n',
  'Work/.cache/deep/Page.html': '<p>Cached</p>',
  'Work/.env': 'KEY=1\n',
}
const keepNote = JSON.stringify({
  title: '.NET',
  textContent: 'Generics',
  isTrashed: false,
  createdTimestampUsec: 1e15,
  userEditedTimestampUsec: 1e15,
})
const pathsIn = ({ notes, files }) => [...notes.map(({ path }) => path), ...Object.keys(files)]

test.for([
  ['Markdown', { 'Plan.md': 'Plan\n', '.NET.md': 'Generics\n' }],
  ['HTML', { 'Plan.html': '<p>Plan</p>' }],
  ['Logseq', { 'logseq/config.edn': '{}', 'pages/Plan.md': '- Plan\n' }],
  ['Notion', { [`Plan ${page}.md`]: '# Plan\n' }],
  ['Evernote', { 'Home.enex': enexOf(enexNote('Plan', '<p>Plan</p>')) }],
  ['Keep', { 'Takeout/Keep/Plan.json': keepNote }],
  ['Quire', { 'quire.json': '{"quire":3,"notes":[]}', 'Plan.md': 'Plan\n' }],
] as const)('%s: hidden folders are left out, each with a line', async ([, files]) => {
  const plain = await read('Notes.zip', zipOf(files))
  const result = await read('Notes.zip', zipOf({ ...files, ...hidden }))
  expect(pathsIn(plain)).not.toEqual([])
  expect([result.formats, pathsIn(result)]).toEqual([plain.formats, pathsIn(plain)])
  expect(result.lines).toEqual([
    expect.stringContaining('warning .github: This folder is hidden'),
    expect.stringContaining('warning Work/.cache: This folder is hidden'),
  ])
})

test('a hidden folder in an archive within the archive is left out', async () => {
  const inner = zipOf({ 'Plan.md': 'Plan\n', ...hidden })
  expect(pathsIn(await read('All.zip', zipOf({ 'Notes.zip': inner })))).toEqual(['Notes/Plan.md'])
})

test('a zip of a hidden folder is imported', async () => {
  const files = { '.notes/Plan.md': 'Plan\n', '.notes/.github/FUNDING.yml': '' }
  expect(pathsIn(await read('Mine.zip', zipOf(files)))).toEqual(['.notes/Plan.md'])
})

test('what Quire has exported from a hidden folder is imported again', async () => {
  const listed = { path: '.github/FUNDING.yml', source: 'Site', name: '.github/FUNDING.yml' }
  const manifest = JSON.stringify({ quire: 3, notes: [], files: [listed] })
  const result = await read('Export.zip', zipOf({ 'quire.json': manifest, ...hidden }))
  expect(pathsIn(result)).toEqual(['quire.json', listed.path])
})

test.for([
  [{ [`.NET ${page}.html`]: '<h1>.NET</h1>' }, 1],
  [{ [`.NET ${page}.md`]: '# .NET\n', [`.NET ${page}/C ${'b2'.repeat(16)}.md`]: '# C\n' }, 2],
  [{ [`.NET ${page}.md`]: '# .NET\n', [`.NET/C ${'b2'.repeat(16)}.md`]: '# C\n' }, 2],
  [{ 'Bear/.NET.textbundle/text.md': '# .NET\n', 'Bear/.NET.textbundle/info.json': '{}' }, 1],
  [{ '.NET.enex': enexOf(enexNote('Plan', '<p>Plan</p>')) }, 1],
  [{ 'Takeout/Keep/.NET.json': keepNote }, 1],
] as const)('a title that begins with a dot hides nothing (%#)', async ([files, count]) => {
  expect((await read('Export.zip', zipOf(files))).notes).toHaveLength(count)
})
