/** [MV7] A view picks the same of the notes that go along, as the evaluator sees it, or the move is refused. Only names change. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { refile } from '../../../src-main/features/moving/refiling.ts'
import { queryPage, showQuery } from '../../../src-main/logic/evaluator/dataview/results.ts'
import { runQuery } from '../../../src-main/logic/evaluator/dataview/run-query.ts'
import { eachQuery } from '../../../src-main/logic/evaluator/query-names.ts'
import { runTasks } from '../../../src-main/logic/evaluator/tasks/run-tasks.ts'
import { viewSpecFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import { environmentOf, finish, shown } from '../../logic/evaluator/vault.ts'
import { cases, expectedAtLeast } from '../../support/volume.ts'

interface Place {
  readonly folder: string
  /** Its folder in a vault that was imported into the notebook "Vault". */
  readonly inVault?: string
}

const folders = ['Books', 'Books/Old', 'Bookshelf', 'Work', 'Work/Books', 'Café']
const places: Place[] = [
  ...['', ...folders].map((folder) => ({ folder })),
  ...['Books', 'Books/Old'].map((inVault) => ({ folder: `Vault/${inVault}`, inVault })),
]
const names = [...folders, 'Books', 'Books/', 'books', 'Old', 'Vault', 'Books/Row0', 'Films']
const chosen = [undefined, null, 'Books', 'Books/Old', 'Shared', 'Mom’s "best" (1)']

/** `§` stands for a name. */
const spec = (filter: string) =>
  `# Books\nfilters: ${filter}\nviews:\n  - type: table\n    name: Books\n`
const specs = [
  'file.inFolder("§")',
  'file.folder == "§"',
  'file.folder != "§"',
  'file.folder.startsWith("§")',
  'file.folder.endsWith("§")',
  'file.folder.contains("§")',
  'file.folder.containsAny("§", "§")',
  'file.folder.lower().contains("§") && file.name != "Books"',
  'file.folder.split("/")[0] == "§"',
  'file.folder.isEmpty()',
  'file.path.startsWith("§")',
  'file.path == "§.md"',
  `'!file.path.contains("§")'`,
  `'["§", "§"].contains(file.folder)'`,
  '/^Books/.matches(file.path)',
].map(spec)
const fence = (language: string) => (source: string) => `\`\`\`${language}\n${source}\`\`\`\n`
const fences = [
  ...specs.map(fence('base')),
  ...[
    'LIST FROM "§"\n',
    'LIST FROM -"§" // Books\n',
    'LIST FROM "§" OR "§"\n',
    'LIST WHERE file.folder = "§"\n',
    'LIST WHERE contains(file.path, "§")\n',
    'LIST WHERE startswith(file.folder, "§")\n',
    'LIST WHERE endswith(file.folder, "§")\n',
  ].map(fence('dataview')),
  ...[
    'path includes §\n',
    '# Books\nfolder does not include §\n',
    'root includes §\n',
    '(done) OR (path includes §)\n',
    'path regex matches /^Books/\n',
  ].map(fence('tasks')),
]
const templates = [
  ...specs,
  ...fences.map(
    (each) => `Books, "Books" and Work\n\n${each}\n\`\`\`\nLIST FROM "Books"\n\`\`\`\n`,
  ),
]

function leaving(title: string, { folder, inVault }: Place, text: string, more = {}) {
  const origin =
    inVault === undefined ? null : { path: `${inVault}/${title}.md`, imported: { source: 'Vault' } }
  const fields = { ...(folder !== '' && { notebook: folder }), ...more }
  const note = { id: title, title, explicitTitle: title, createdAt: '', fields, origin }
  return { note, text, links: new Map(), cut: [] }
}

/** The titles of the rows that the view picks among notes in these places. */
function pickedBy(text: string, rows: readonly Place[]): string[] {
  const paths = rows.map(({ folder }, at) => `${folder}/Row${at}.md`.replace(/^\//, ''))
  const environment = environmentOf(Object.fromEntries(paths.map((path) => [path, '- [ ] Read'])))
  const { vault } = environment
  for (const file of vault.files) file.vaultFolder = rows[paths.indexOf(file.path)].inVault ?? null
  const [query] = eachQuery(text)
  const run = query?.language === 'tasks' ? runTasks : runQuery
  const page = query
    ? queryPage(showQuery(finish(run(query.source, environment)), vault), vault, 0, 500)
    : shown(environment, viewSpecFencesIn(text)[0]?.yaml ?? text)
  expect(page.failure, text).toBeNull()
  return [...new Set(JSON.stringify(page.rows).match(/Row\d/g))].sort()
}

const move = fc.record({
  rows: fc.array(fc.constantFrom(...places), { minLength: 1, maxLength: 4 }),
  home: fc.constantFrom(...places),
  template: fc.constantFrom(...templates),
  written: fc.tuple(fc.constantFrom(...names), fc.constantFrom(...names)),
  notebook: fc.constantFrom(...chosen),
})

test('a moved view picks the same moved notes, or the move is refused', async () => {
  const options = cases(500)
  let rewritten = 0
  let refused = 0
  await fc.assert(
    fc.asyncProperty(move, async ({ rows, home, template, written, notebook }) => {
      const left = [...written]
      const text = template.replaceAll('§', () => left.pop())
      const view = leaving(
        'Index',
        home,
        text,
        specs.includes(template) ? { dataKind: 'base' } : {},
      )
      const notes = rows.map((place, at) => leaving(`Row${at}`, place, '- [ ] Read'))
      const result = await refile([view, ...notes], notebook, async () => {})
      if (!result.ok) {
        refused++
        const isInVault = [home, ...rows].some(({ inVault }) => inVault !== undefined)
        expect(notebook !== undefined || isInVault).toBe(true)
        return
      }
      const [moved, ...others] = result.value
      const after = others.map(({ note }) => ({ folder: note.fields.notebook ?? '' }))
      expect(after).toEqual(
        rows.map(({ folder }) => ({ folder: notebook === undefined ? folder : (notebook ?? '') })),
      )
      expect(others.map((each) => each.text)).toEqual(notes.map((each) => each.text))
      expect(pickedBy(moved.text, after), moved.text).toEqual(pickedBy(text, rows))
      const around = template.split('§').map(RegExp.escape).join('.+')
      expect(moved.text).toMatch(new RegExp(`^${around}$`))
      if (moved.text !== text) rewritten++
    }),
    options,
  )
  expect(rewritten).toBeGreaterThanOrEqual(expectedAtLeast(0.02, options.numRuns))
  expect(refused).toBeLessThan(options.numRuns / 2)
})

const refiled = (text: string, folder = 'Books/Old') =>
  refile(
    [leaving('Index', { folder: '' }, text, { dataKind: 'base' }), leaving('Row0', { folder }, '')],
    'Club',
    async () => {},
  )

test.each([
  ['file.folder.startsWith("§")', 'Books', 'Club'],
  [`file.folder.contains('§')`, 'old', 'Club'],
  ['file.folder.containsAny("Films", "§")', 'Books', 'Club'],
  ['file.path.startsWith("§")', 'Books/', 'Club/'],
  ['file.path != "§"', 'Books/Old/Row0.md', 'Club/Row0.md'],
  ['file.name.contains("§")', 'Row', 'Row'],
  ['file.path != this.file.path && shelf.contains("§")', 'Books', 'Books'],
])('in %s, "%s" becomes "%s"', async (filter, before, after) => {
  const result = await refiled(spec(filter.replace('§', before)))
  expect(result.value[0].text).toBe(spec(filter.replace('§', after)))
})

test.each(['', '/'])('a filter for the top level, "%s", gets the notebook', async (top) => {
  const result = await refiled(spec(`file.folder == "${top}"`), '')
  expect(result.value[0].text).toBe(spec('file.folder == "Club"'))
})

test.each([
  ['a pattern', spec('/^Books/.matches(file.folder)'), '/^Books/.matches(file.folder)'],
  ['an alias', 'filters: &own file.inFolder("Books")\nviews:\n  - name: *own\n', 'Books'],
])('a move is refused if the name in %s cannot be rewritten', async (_, text, name) => {
  expect((await refiled(text)).error.message).toContain(`by the notebook “${name}”`)
})

test('a Dataview test for the start of a folder is not taken for one for any part', async () => {
  const text = fence('dataview')('LIST WHERE startswith(file.folder, "Books")\n')
  const rows = ['Books', 'Work/Books'].map((folder, at) => leaving(`Row${at}`, { folder }, ''))
  const notes = [leaving('Index', { folder: '' }, text), ...rows]
  expect((await refile(notes, 'Club', async () => {})).ok).toBe(false)
})
