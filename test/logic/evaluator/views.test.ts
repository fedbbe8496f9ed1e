/** Whole views: their YAML, rows, groups and summaries, what fails, and the note that "New" makes. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse, parseDocument, stringify } from 'yaml'
import { prefillFor } from '../../../src-main/logic/evaluator/prefill.ts'
import { readProperties } from '../../../src-main/logic/evaluator/properties.ts'
import { jsonOf } from '../../../src-main/logic/evaluator/text.ts'
import { rewrite } from '../../../src-shared/views/editing/rewrite.ts'
import { formerNamesMax, renameView } from '../../../src-shared/views/editing/view-changes.ts'
import { cases } from '../../support/volume.ts'
import { environmentOf, open, plain, shown } from './vault.ts'

const note = (yaml: string, text = '') => `---\n${yaml.replaceAll('; ', '\n')}\n---\n${text}`
const notes = {
  'Book 10.md': note(
    'state: done; pages: 300; read: 2024-03-01; owned: true; by: "[[Ines]]"; cover: "[[Cover.png]]"',
  ),
  'book 9.md': note(
    'state: [done]; pages: 100; read: 2024-01-01; owned: false; by: "[[Ines|I.]]"; cover: "#c33"',
  ),
  'Éclair.md': note('state: open; pages: 200; kinds: [a, b]; cover: https://example.org/a.png'),
  'Fig.md': note('pages: many; kinds: [b, a]; state: ""'),
  'Ines.md': '',
  'Cover.png': 'image/png',
}
const environment = environmentOf(notes, 'Ines')
const books = (view: object, more = {}) => ({ filters: 'pages', views: [view], ...more })
const names = ({ rows }) => rows.map(({ name }) => name)

test('rows are in the natural order of their names, and empty cells come last in both directions', () => {
  const sorted = (property: string, direction: string) =>
    names(shown(environment, books({ sort: [{ property, direction }] })))
  expect(names(shown(environment, books({})))).toEqual(['book 9', 'Book 10', 'Éclair', 'Fig'])
  expect(sorted('state', 'ASC')).toEqual(['book 9', 'Book 10', 'Éclair', 'Fig'])
  expect(sorted('state', 'DESC')).toEqual(['Éclair', 'book 9', 'Book 10', 'Fig'])
  expect(sorted('read', 'DESC')).toEqual(['Book 10', 'book 9', 'Éclair', 'Fig'])
  expect(sorted('pages', 'ASC')).toEqual(['book 9', 'Éclair', 'Book 10', 'Fig'])
})

test('a text column reports when it has too few values to infer its type', () => {
  const vault = environmentOf(
    { 'A.md': note('zip: "1"; own: x; none: ""'), 'B.md': note('zip: "2"') },
    'A',
  )
  const { columns } = shown(vault, { views: [{ order: ['zip', 'own', 'none'] }] })
  expect(columns.map(({ fewValues }) => fewValues)).toEqual([undefined, 1, 0])
})

test('groups join a value with a list of it, links to one note, and lists in any order', () => {
  const groups = (property: string) =>
    shown(environment, books({ groupBy: { property, direction: 'DESC' } })).groups.map(
      ({ written, offset, count }) => [written, offset, count],
    )
  expect(groups('state')).toEqual([
    ['open', 0, 1],
    [['done'], 1, 2],
    [null, 3, 1],
  ])
  expect(groups('by')).toEqual([
    ['[[Ines|I.]]', 0, 2],
    [null, 2, 2],
  ])
  expect(groups('kinds')).toEqual([
    [['a', 'b'], 0, 2],
    [null, 2, 2],
  ])
  expect(groups('file.ext')).toEqual([[undefined, 0, 4]])
})

test.each([
  [
    'pages',
    { Average: 200, Min: 100, Max: 300, Sum: 600, Range: 200, Median: 200, Filled: 4, Own: 4 },
  ],
  ['pages', { Stddev: expect.closeTo(81.65, 2) }],
  ['read', { Earliest: '2024-01-01', Latest: '2024-03-01', Range: 60 * 86_400_000, Empty: 2 }],
  ['owned', { Checked: 1, Unchecked: 1, Average: null }],
  ['by', { Unique: 1 }],
])('the summaries of %s', (column, expected) => {
  for (const [name, value] of Object.entries(expected)) {
    const view = { order: [column], summaries: { [`note.${column}`]: name } }
    const { summaries } = plain(
      environment,
      books(view, { summaries: { Own: 'values.length' } }),
    ).value
    expect(summaries, name).toEqual({ [column]: value })
  }
})

test('the limit comes before groups and summaries, and the total counts beyond it', () => {
  const view = { order: ['pages'], limit: 3, groupBy: 'state', summaries: { pages: 'Sum' } }
  expect(plain(environment, books(view)).value).toMatchObject({
    total: 4,
    rows: { length: 3 },
    groups: [{ summaries: { pages: 400 } }, { value: 'open', summaries: { pages: 200 } }],
  })
})

test('a limit keeps the first rows of the whole order', async () => {
  const ranks = fc.array(fc.constantFrom('1', '2', 'a', ''), { maxLength: 12 })
  await fc.assert(
    fc.property(
      ranks,
      fc.integer({ min: 1, max: 13 }),
      fc.constantFrom('ASC', 'DESC'),
      (all, limit, direction) => {
        const vault = environmentOf(
          Object.fromEntries(all.map((rank, n) => [`${n}.md`, note(`rank: ${rank}`)])),
        )
        const sort = [{ property: 'rank', direction }]
        const whole = names(shown(vault, { views: [{ sort }] }))
        expect(names(shown(vault, { views: [{ sort, limit }] }))).toEqual(whole.slice(0, limit))
      },
    ),
  )
})

test('a column has the type of its values, whatever the templates say', () => {
  const vault = environmentOf({
    'A.md': note('due: 2024-01-01'),
    'T.md': note('due: {{date}}'),
    'U.md': note('due: <% today %>'),
  })
  expect(shown(vault, { summaries: { Own: '1' }, views: [{ order: ['due'] }] })).toMatchObject({
    columns: [{ type: 'date' }],
    summaryNames: ['Own'],
  })
})

test('a search looks at the names and the cells that are shown', () => {
  const found = (search: string) =>
    names(shown(environment, books({ order: ['state'] }), { search }))
  expect(found('DONE 9')).toEqual(['book 9'])
  expect(found('eclair')).toEqual(['Éclair'])
  expect(found('many')).toEqual([])
})

test('a card’s picture is an attachment, an address or a color', () => {
  const { rows } = shown(environment, books({ type: 'cards', image: 'note.cover' }))
  expect(rows.map(({ image }) => image)).toMatchObject([
    '#c33',
    { target: { path: 'Cover.png' } },
    { source: 'https://example.org/a.png', target: null },
    null,
  ])
})

test('the spellings of the first bases, aliases and unknown view types are read', () => {
  const result = shown(
    environment,
    `display:
  note.pages: Length
filters: &all
  and: [not(empty(note.read))]
views:
  - type: map
    filters: *all
    order: [pages]
    sort:
      - column: note.pages
        direction: DESC
      - property: formula.deleted
`,
  )
  expect(names(result)).toEqual(['Book 10', 'book 9'])
  expect(result).toMatchObject({ layout: 'table', views: [{ type: 'map' }], problems: [] })
  expect(result.columns).toMatchObject([{ title: 'Length', property: 'pages', type: 'number' }])
})

test('a renamed view is found by its last names, unless another view has taken one', () => {
  const names = Array.from({ length: formerNamesMax + 2 }, (_, at) => `Name ${at}`)
  const renamed = names
    .slice(1)
    .reduce((view, to) => renameView(view.name, to)(view), { name: names[0] })
  const found = (view: string) =>
    shown(environment, { views: [renamed, { name: 'Name 5' }] }, { view }).index
  expect(['Name 0', 'name 1', 'Name 5', renamed.name].map(found)).toEqual([-1, 0, 1, 0])
  expect(renameView('B', 'A')({ name: 'B', formerNames: ['A'] })).toEqual({
    name: 'A',
    formerNames: ['B'],
  })
})

test('an empty base, and empty groups of filters, show every file', () => {
  for (const base of [
    '',
    '# nothing',
    'filters:\nviews: []',
    'filters: {or: []}',
    'filters: {not: []}',
  ])
    expect(shown(environment, base), base).toMatchObject({ total: 6, failure: null })
})

const partlyWrong = `formulas:
  wrong: pages.nope()
  double: pages * 2
views:
  - name: Fine
  - name: Filter
    filters:
      and:
        - 'pages >> 1'
  - name: Column
    filters: pages
    order: [pages, formula.wrong]
  - name: Cell
    filters: pages
    order: [formula.double]
  - name: Row
    filters: formula.double > 300
`

test('an error affects only what uses the faulty part, and has its position in the base', () => {
  const of = (view: string) => shown(environment, partlyWrong, { view })
  expect(of('Fine')).toMatchObject({ total: 6, failure: null, problems: [] })
  expect(of('Filter')).toMatchObject({
    views: { length: 5 },
    index: 1,
    failure: { line: 9, column: 18 },
  })
  expect(of('Column').rows[0].cells).toMatchObject([100, { kind: 'error' }])
  expect(of('Column').problems).toMatchObject([{ line: 2, column: 16 }])
  expect(of('Cell').rows.map(({ cells }) => cells[0].kind ?? cells[0])).toEqual([
    200,
    600,
    400,
    'error',
  ])
  expect(names(of('Row'))).toEqual(['Book 10', 'Éclair'])
  expect(of('Row').problems).toMatchObject([{ line: 3, column: 17 }])
  expect(of('Missing')).toMatchObject({
    index: -1,
    failure: { message: 'There is no view “Missing”.' },
  })
  const isAnswered = (view: string) => plain(environment, partlyWrong, { view }).ok
  expect(['fine', 'Filter', 'Column', 'Cell'].map(isAnswered)).toEqual([true, false, false, true])
})

test('a base whose lines end with CR alone is read, and keeps them when it is changed', () => {
  const base = 'views:\n  - name: Few\n    limit: 2\n    order: [file.name, "1 +"]\n'
  const old = base.replaceAll('\n', '\r')
  expect(shown(environment, old)).toEqual(shown(environment, base))
  expect(shown(environment, old).failure).toBeNull()
  expect(rewrite(old, (fields) => ({ ...fields, filters: 'pages' }))?.split('\r')).toEqual(
    rewrite(base, (fields) => ({ ...fields, filters: 'pages' }))?.split('\n'),
  )
})

test.each([
  ['filters: [', /isn’t valid YAML/],
  ['filters:\n\u00a0\u00a0and: [pages]', /no-break space/],
  ['views:\n  - name:\u00a0All', /no-break space/],
  ['\ufefffilters:\u00a0pages', /no-break space/],
  ['filters\u00a0: pages', /no-break space/],
  ['formulas:\n  Größe in cm:\u00a0pages', /no-break space/],
  ['views:\n  - type: \u00a0cards', /no-break space/],
  ['views:\r  - name:\u202fAll', /no-break space/],
  ['just words', /Expected keys/],
  ['views: 3', /a list under “views”/],
  ['filters:\n  xor: [a]', /Expected “and”/],
  ['filters:\n  and:\n    - !file.name.contains("a", "b")', /needs quotes|2 arguments/],
  ['filters: \'"a" * 2\'', /doesn’t work on string and number/],
  ['filters: &loop\n  and: [*loop]', /yamlDepthMax/],
])('%j fails with its cause', (base, cause) => {
  expect(shown(environment, base).failure.message).toMatch(cause)
})

test('a negation without quotes is read as it is meant', () => {
  expect(names(shown(environment, 'filters:\n  and:\n    - pages\n    - !owned\n'))).toEqual([
    'book 9',
    'Éclair',
    'Fig',
  ])
})

test.each([
  'state == "open" && pages > 500',
  '"a: b" == note["odd name"]',
  'kinds.contains("c") && kinds.containsAll("d", "true")',
  'list(by).contains(this) && list(by).contains(link("Otto"))',
  'by.contains(link("Ines")) && owned',
  'read >= today() && 3 > rank || false',
  'file.hasLink(this.file) && file.hasProperty("remark")',
  'note.rating > 6 && !file.name.contains("Template")',
  'file.inFolder("Books/Old") && file.name.contains(this.file.name)',
  'state.contains("ne") && state.contains("w") && state != "done"',
])('a new note matches %s', (filters) => {
  const { body, notebook } = prefillFor(open(environment, { filters }).found.plan, environment)
  const title = body.replace(/^---\n.*?---\n/s, '').split('\n')[0] || 'Untitled'
  const path = `${notebook ?? 'New'}/${title}.md`
  const self = { ...notes, [path]: body }
  const { rows } = shown(environmentOf(self, 'Ines.md'), { filters })
  expect(
    rows.map((row) => row.path),
    body,
  ).toContain(path)
})

test('a new note gets the tags of the filters and the value of its group', () => {
  const base = {
    filters: { and: ['file.hasTag("#book")', { not: ['owned'] }] },
    views: [{ groupBy: 'state' }],
  }
  expect(prefillFor(open(environment, base).found.plan, environment, 'open')).toEqual({
    body: '---\ntags:\n  - book\nstate: open\n---\n',
    notebook: null,
  })
})

const read = (yaml: string) =>
  jsonOf({ kind: 'object', entries: readProperties(`---\n${yaml}---\n`, null) })

test('properties are read as YAML reads them', async () => {
  const word = fc.constantFrom(
    ...'a|Größe|#|-|:|,|[|]|"|\'|1|.5|e3|true|null|~| | |\\|\n|{|&|http://x'.split('|'),
  )
  const text = fc.array(word, { maxLength: 4 }).map((words) => words.join('').trimEnd())
  const scalar = fc.oneof(text, fc.integer(), fc.boolean(), fc.constant(null))
  const value = fc.oneof(scalar, fc.array(scalar, { maxLength: 3 }), fc.record({ x: scalar }))
  const style = fc.record({
    collectionStyle: fc.constantFrom('any', 'flow'),
    defaultStringType: fc.constantFrom('PLAIN', 'QUOTE_SINGLE', 'QUOTE_DOUBLE'),
    indentSeq: fc.boolean(),
  })
  await fc.assert(
    fc.property(value, value, style, (one, other, options) => {
      const field = (key, each) => {
        const isFlow = options.collectionStyle === 'flow' && typeof each === 'object'
        const flow = () =>
          `${key}: ${stringify(each, options).trimEnd().replaceAll('\n', '\n  ')}\n`
        return isFlow ? flow() : stringify({ [key]: each }, { ...options, collectionStyle: 'any' })
      }
      const yaml = field('one', one) + field('Other key', other)
      // In a flow mapping, the library writes a dash before a line break in a way that it cannot read back.
      fc.pre(parseDocument(yaml).errors.length === 0)
      expect(read(yaml), yaml).toEqual(parse(yaml))
    }),
    cases(1_000),
  )
})

test('a bad property hides no other, and a placeholder or a long id stays text', () => {
  expect(
    read('up: [[A]], [[B]]\nlast: {{date}}\nid: 12345678901234567890\nn: 1 # one\nto: [[C]]\n'),
  ).toEqual({
    up: '[[A]], [[B]]',
    last: '{{date}}',
    id: '12345678901234567890',
    n: 1,
    to: '[[C]]',
  })
})
