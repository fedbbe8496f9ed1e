import { expect, test } from 'vitest'
import { exportFiles } from '../../../src-main/core/note-files/export-files.ts'
import { ExportLinks, withOriginalLinks } from '../../../src-main/core/note-files/export-links.ts'
import type { ExportedNote } from '../../../src-main/core/note-files/export-paths.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { noteId } from '../../logic/replicated/commands.ts'

const address = `quire-note:${noteId}`

/** The text of `Journal/Monday.md` in an export, after checking that an import changes it back. */
function exported(
  body: string,
  path = 'Work/Café plan (1).md',
  files: FileRecord[] = [],
  title = 'Plan',
) {
  const monday = {
    path: 'Journal/Monday.md',
    note: { id: 'b', body, origin: null, title: 'Monday', notebook: 'Journal' } as ExportedNote,
  }
  const notes = [
    monday,
    {
      path,
      note: {
        id: noteId,
        body: '',
        origin: null,
        title,
        notebook: path.split('/').at(-2) ?? null,
      } as ExportedNote,
    },
  ]
  const { text, links } = new ExportLinks(notes, exportFiles(notes, files)).textOf(monday)
  expect(withOriginalLinks(text, links)).toBe(body)
  expect(withOriginalLinks(`New words.\n\n${text}`, links)).toBe(`New words.\n\n${body}`)
  return text
}

test.each([
  [`[a](${address})`, '[a](../Work/Café%20plan%20%281%29.md)'],
  [`[a](<${address}#Next steps> "t")`, '[a](<../Work/Café plan (1).md#Next steps> "t")'],
  [`[a] [b][a]\n\n[a]: ${address}`, '[a] [b][a]\n\n[a]: ../Work/Café%20plan%20%281%29.md'],
  [`<a href="${address}">a</a>`, '<a href="../Work/Café%20plan%20%281%29.md">a</a>'],
  [`[[${address}#Costs|a]]`, '[[Work/Café plan (1)#Costs|a]]'],
  [`<${address}>`, '[Café plan (1)](../Work/Café%20plan%20%281%29.md)'],
])('an export writes %j with a relative path, and an import changes it back', (body, text) => {
  expect(exported(body)).toBe(text)
})

test('links that an export writes alike each get their own form back', () => {
  const body = `[Plan](Plan.md) <${address}> [Plan](${address}) [b](Plan.md) [Plan](Plan.md)`
  expect(exported(body, 'Journal/Plan.md')).toBe(
    '[Plan](Plan.md) [Plan](Plan.md) [Plan](Plan.md) [b](Plan.md) [Plan](Plan.md)',
  )
})

test('an address in code, or of a note outside the export, stays', () => {
  const body = `\`[a](${address})\` [b](quire-note:${'f'.repeat(noteId.length)})`
  expect(exported(body)).toBe(body)
})

test('a copied link to an imported picture gets its path, and code is left alone', () => {
  const file = { source: 'Vault', path: 'img/a.png', hash: 'a', state: 'active' } as FileRecord
  expect(exported('![](../../x/a.png) `![](../../x/a.png)`', 'Plan.md', [file])).toBe(
    '![](../img/a.png) `![](../../x/a.png)`',
  )
})

test.each([
  ['![](../img/a.png)', 'img/a.png', '![](../Art/a.png)'],
  ['![](img/a.png)', 'img/a.png', '![](../Art/a.png)'],
  ['![](../IMG/A.png)', 'img/a.png', '![](../Art/a.png)'],
  ['![](a.png)', 'Journal/a.png', '![](../Art/a.png)'],
  ['![[img/a.png]]', 'old/img/a.png', '![[../Art/a.png]]'],
  ['![](../img/b.png)', 'img/b.png', '![](../Art/a.png)'],
  // These work, or fail, in another editor as they did before the move.
  ['![](a.png)', 'img/a.png', '![](a.png)'],
  ['![[a.png]]', 'Journal/a.png', '![[a.png]]'],
  ['![](../x/a.png)', 'img/a.png', '![](../x/a.png)'],
])('an export writes %j for an imported file that has left %s as %j', (body, former, written) => {
  const file = {
    source: 'Vault',
    path: 'Art/a.png',
    formerPaths: [former],
    hash: 'a',
    state: 'active',
  } as FileRecord
  const path = 'Journal/Monday.md'
  const origin = { path, bom: false, imported: { source: 'Vault', text: '', rev: 1 } }
  const monday = { path, note: { body, origin, title: null, notebook: 'Journal' } as ExportedNote }
  const { text, links } = new ExportLinks([monday], exportFiles([monday], [file])).textOf(monday)
  expect(text).toBe(written)
  expect(withOriginalLinks(text, links)).toBe(body)
})

test('a link to a note whose title is no file name gets the name of the file', () => {
  const body =
    '[[Plan: May?#Costs|plan]] [a](../Work/Plan:%20May?.md#Costs) [[Plan May]] [[Nothing]]'
  expect(exported(body, 'Work/Plan May.md', [], 'Plan: May?')).toBe(
    '[[Work/Plan May#Costs|plan]] [a](../Work/Plan%20May.md#Costs) [[Plan May]] [[Nothing]]',
  )
})

test.each([
  ['[[C plan?]]', '[C plan?](../Work/C%23%20plan.md)'],
  ['![[C plan?#^b|200]]', '![200](../Work/C%23%20plan.md#^b)'],
  [
    '[[C plan?]] [C plan?](../Work/C%23%20plan.md)',
    '[C plan?](../Work/C%23%20plan.md) [C plan?](../Work/C%23%20plan.md)',
  ],
  ['| a |\n|-|\n| [[C plan?\\|a]] |', '| a |\n|-|\n| [a](../Work/C%23%20plan.md) |'],
  ['<a href="../Work/C%23%20plan%3F.md">a</a>', '<a href="../Work/C%23%20plan.md">a</a>'],
])('an export writes %j as %j for a file with a # in its name', (body, text) => {
  expect(exported(body, 'Work/C# plan.md', [], 'C# plan?')).toBe(text)
})

test('a wiki link in a property becomes a Markdown link within its quotes', () => {
  const path = 'Journal/Monday.md'
  const body = `---\nup: '[[C plan?|Al''s]]'\nnext: "[[C plan?]]"\nalso: "[C plan?](C%23%20plan.md)"\n---\n`
  const noteOf = (id: string, title: string, text: string) =>
    ({ id, title, body: text, origin: null, notebook: 'Journal' }) as ExportedNote
  const monday = { path, note: noteOf('b', 'Monday', body) }
  const plan = { path: 'Journal/C# plan.md', note: noteOf(noteId, 'C# plan?', '') }
  const { text, links } = new ExportLinks([monday, plan], []).textOf(monday)
  expect(text.split('\n').slice(1, 4)).toEqual([
    `up: '[Al''s](C%23%20plan.md)'`,
    'next: "[C plan?](C%23%20plan.md)"',
    'also: "[C plan?](C%23%20plan.md)"',
  ])
  expect(withOriginalLinks(text, links)).toBe(body)
})

test('a wiki link to the only imported file of its name stays, and the file is not copied', () => {
  const file = { source: 'Vault', path: 'Bases/Map.base', hash: 'a', state: 'active' } as FileRecord
  const body = '![[Map.base]] [[map.base#Places|map]]'
  expect(exported(body, 'Plan.md', [file])).toBe(body)
  const notes = [{ path: 'Journal/Monday.md', note: { body, origin: null } as ExportedNote }]
  expect(exportFiles(notes, [file]).map(({ path }) => path)).toEqual(['Bases/Map.base'])
})

test.each([
  ['cover: ../x/a.png # old', 'img/a.png', 'cover: ../img/a.png # old'],
  ["cover: '../x/a.png'", "Al's/a.png", "cover: '../Al''s/a.png'"],
  ['covers: [../x/a.png, b]', 'Art, old/a.png', 'covers: ["../Art, old/a.png", b]'],
  ['cover: ../x/a.png#top', 'no #1/a.png', 'cover: "../no #1/a.png#top"'],
  ['cover: [[../x/a.png|200]]', 'Art, old/a.png', 'cover: "[[../Art, old/a.png|200]]"'],
])(
  'an export writes the way to the file of %j, and an import changes it back',
  (yaml, path, written) => {
    const file = { source: 'Vault', path, hash: 'a', state: 'active' } as FileRecord
    const body = `---\n${yaml}\n---\n![](../x/a.png)`
    const monday = { path: 'Journal/Monday.md', note: { body, origin: null } as ExportedNote }
    const { text, links } = new ExportLinks([monday], [{ path, file }]).textOf(monday)
    expect(text.split('\n')[1]).toBe(written)
    expect(withOriginalLinks(text, links)).toBe(body)
  },
)

test('a value is not changed back like a link with the same words', () => {
  const noteWith = (link: string) => `---\nstack: Node.js\n---\n[[${link}]]`
  expect(withOriginalLinks(noteWith('Node.js'), [['Node.js', 'Node.js (2)']])).toBe(
    noteWith('Node.js (2)'),
  )
})
