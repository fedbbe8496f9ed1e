import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { rewrite, type ViewSpecChange } from '../../../../src-shared/views/editing/rewrite.ts'
import {
  columnsIn,
  insertView,
  inView,
  moveView,
  removeFormula,
  removeView,
  setColumnSize,
  setColumns,
  setDisplayName,
  setFilters,
  setFormula,
  setGroup,
  setOption,
  setSummary,
  sortBy,
  viewsIn,
} from '../../../../src-shared/views/editing/view-changes.ts'
import { fieldsIn, isSameData, readData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { missingData } from '../../../support/expected-skips.ts'
import { testIf } from '../../../support/skipping.ts'
import { thirdParty } from '../../../support/third-party.ts'
import { cases } from '../../../support/volume.ts'

const books = `# My books
filters:
  and:
    - 'file.hasTag("book")'   # only books
    # nothing old
    - year > 1900

plugin: {keep: 0x10}
views:
  - type: table
    name: "All"
    order:
      - file.name
      - 'note.year' # when
      - author
    sort:
      - column: note.year
        direction: ASC
    custom: |
      kept

  # the second
  - type: cards
    name: Covers
    order: [file.name, 'cover']
# the end
`

const forms = [
  books,
  '',
  '# only a comment',
  'views:\n',
  'views: []\nfilters: done\n',
  '\ufeffviews:\n- type: table\n  order:\n  - file.name\n  - year\n-   type: list\n    limit:   # none\n',
  '---\nfilters:\n    not:\n        - !done\nviews:\n    -\n        name: >-\n            Long\n            name\n...\n',
  '{views: [{type: table, order: [a, b]}], formulas: {x: "1"}}',
  'display:\n  year: When\nformulas:\n  x: year + 1\nviews:\n  - name: A\n    order:\n      - formula.x',
]

const changed = (change: ViewSpecChange, from: string, to: string) =>
  expect(rewrite(books, change)).toBe(books.replace(from, to))

test('a change touches only its own text, and keeps old spellings', () => {
  changed(inView(0, sortBy('note.year', 'DESC')), 'direction: ASC', 'direction: DESC')
  changed(inView(0, setOption('name', 'Read')), '"All"', 'Read')
  changed(inView(1, setOption('limit', 5)), "'cover']\n", "'cover']\n    limit: 5\n")
  changed(
    inView(1, setColumns(['note.cover', 'note.a, b'])),
    "[file.name, 'cover']",
    `['cover', "a, b"]`,
  )
  changed(
    setFormula('age', '2026 - year'),
    'plugin: {keep: 0x10}\n',
    'plugin: {keep: 0x10}\nformulas:\n  age: 2026 - year\n',
  )
  changed(
    inView(0, sortBy('note.year', null)),
    '    sort:\n      - column: note.year\n        direction: ASC\n',
    '',
  )
})

test('a moved entry takes its quotes and its comment along', () => {
  changed(
    inView(0, setColumns(['note.year', 'file.name', 'note.author'])),
    "      - file.name\n      - 'note.year' # when\n",
    "      - 'note.year' # when\n      - file.name\n",
  )
})

test('an expression that YAML takes for a tag is read, and kept, as it is written', () => {
  const source = 'filters:\n  and:\n    - !done\n    - !a && b\n'
  expect(readData(source)).toEqual({ filters: { and: ['!done', '!a && b'] } })
  expect(rewrite(source, setFilters({ and: ['!done', '!c'] }))).toBe(
    'filters:\n  and:\n    - !done\n    - "!c"\n',
  )
})

test('deleting a formula takes its column out of every view', () => {
  const source =
    'formulas:\n  x: a\nviews:\n  - order:\n      - a\n      - formula.x\n    groupBy:\n      property: formula.x\n'
  expect(rewrite(source, removeFormula('x'))).toBe('views:\n  - order:\n      - a\n')
})

test('what cannot be changed in place is rejected', () => {
  const rename = inView(0, setOption('name', 'B'))
  expect(rewrite('views: [', rename)).toBeNull()
  const sized = (length: number) => `views:\n  - name: A\n#`.padEnd(length, '.')
  const lengthen = inView(0, setOption('name', 'AB'))
  expect(rewrite(sized(baseLengthMax - 1), lengthen)).toHaveLength(baseLengthMax)
  expect(rewrite(sized(baseLengthMax), lengthen)).toBeNull()
  expect(rewrite('- a list', rename)).toBeNull()
  expect(rewrite('a: &a\n  - *a\n', rename)).toBeNull()
  expect(rewrite('views:\n  - &one\n    name: A\n  - *one\n', rename)).toBeNull()
})

const bracketed = `views:
  - name: A
    order: [
      file.name, # first
      # rarely known
      year
      ]
    sort: [{property: year, # newest last
      direction: ASC}]
    tags: ['#a', "b #c"]
`

test('[Y7] a value between brackets is replaced beside its comments', () => {
  expect(rewrite(bracketed, inView(0, sortBy('note.year', 'DESC')))).toBe(
    bracketed.replace('ASC', 'DESC'),
  )
  expect(rewrite(bracketed, inView(0, setOption('order', ['file.name', 'age'])))).toBe(
    bracketed.replace('      year\n', '      age\n'),
  )
  expect(rewrite(bracketed, inView(0, setOption('tags', ['#a'])))).toContain("tags: ['#a']\n")
})

test.each([[['year', 'file.name']], [['file.name']], [['file.name', 'year', 'age']], [[]], ['x']])(
  '[Y7] a list with comments between its brackets does not become %j',
  (order) => expect(rewrite(bracketed, inView(0, setOption('order', order)))).toBeNull(),
)

const texts = fc.oneof(
  fc.string({ unit: 'grapheme' }),
  fc.constantFrom(
    '```',
    '~~~',
    'a\n```\nb',
    '- x',
    'a: b',
    '# c',
    'true',
    '12',
    ' ',
    '!x',
    '__proto__',
    '---',
    'a\u2028b',
    '"',
    "'",
  ),
)
const ids = fc.oneof(
  fc.constantFrom('file.name', 'note.year', 'note.author', 'formula.x'),
  texts.map((name) => `note.${name}`),
)
const viewChanges = fc.oneof(
  fc
    .tuple(ids, fc.constantFrom('ASC' as const, 'DESC' as const, null))
    .map((args) => sortBy(...args)),
  fc.uniqueArray(ids, { maxLength: 4 }).map(setColumns),
  fc.constant((view) =>
    setColumns(columnsIn(view, []).toReversed())(view),
  ) as fc.Arbitrary<ViewSpecChange>,
  fc.tuple(ids, fc.nat(500)).map((args) => setColumnSize(...args)),
  fc.tuple(ids, fc.option(texts)).map((args) => setSummary(...args)),
  fc.option(ids).map((id) => setGroup(id === null ? null : { id, direction: 'ASC' })),
  texts.map((name) => setOption('name', name)),
  fc.option(fc.nat(), { nil: undefined }).map((limit) => setOption('limit', limit)),
  fc.array(texts, { maxLength: 3 }).map((or) => setFilters({ and: ['year > 1900', { or }] })),
)
const atView = (make: (index: number) => ViewSpecChange) =>
  fc.nat().map(
    (number): ViewSpecChange =>
      (base) =>
        make(number % viewsIn(base).length)(base),
  )
const changes = fc.oneof(
  { weight: 6, arbitrary: viewChanges.chain((change) => atView((index) => inView(index, change))) },
  fc.tuple(ids, texts).map((args) => setDisplayName(...args)),
  fc.tuple(texts, texts).map((args) => setFormula(...args)),
  fc.option(texts, { nil: undefined }).map(setFilters),
  fc.constant(removeFormula('x')),
  atView(removeView),
  atView((index) => moveView(index, 0)),
  atView(
    (index) => (base) =>
      insertView(index + 1, { ...fieldsIn(viewsIn(base)[index]), name: 'Copy' })(base),
  ),
)

function holds(source: string, lineEnd: string, steps: readonly ViewSpecChange[]): void {
  let text = source.replace(/\r?\n/g, lineEnd)
  for (const change of steps) {
    const before = text
    text = rewrite(before, change) ?? expect.unreachable(`rejected:\n${before}`)
    expect(isSameData(readData(text), change(readData(before) ?? {})), text).toBe(true)
    for (const kept of ['# My books', 'plugin: {keep: 0x10}', '# the end', '\ufeff'])
      expect(text.includes(kept)).toBe(source.includes(kept))
    expect(text).not.toMatch(/^\s*(?:```|~~~)/m)
    if (before.includes('\r\n')) expect(text).not.toMatch(/(?<!\r)\n/)
  }
}

async function check(sources: readonly string[], runs: number): Promise<void> {
  const steps = fc.array(changes, { minLength: 1, maxLength: 4 })
  const lineEnds = fc.constantFrom('\n', '\r\n')
  await fc.assert(fc.property(fc.constantFrom(...sources), lineEnds, steps, holds), cases(runs, 51))
}

test('[Y1] any changes give exactly the new data', () => check(forms, 150))

test('[Y7] any change keeps the comments between brackets that stay, or is rejected', async () => {
  const comments = { order: ['# first', '# rarely known'], sort: ['# newest last'] }
  const keepsComments = (change: ViewSpecChange) => {
    const text = rewrite(bracketed, inView(0, change))
    if (text === null) return
    const view = fieldsIn(viewsIn(readData(text) ?? {})[0])
    const before = fieldsIn(viewsIn(readData(bracketed) ?? {})[0])
    // A comment goes with the item that it stands in.
    const isSorted = JSON.stringify(view.sort ?? []).includes('year')
    expect(isSameData(view, change(before))).toBe(true)
    if (view.order !== undefined) for (const each of comments.order) expect(text).toContain(each)
    if (isSorted) for (const each of comments.sort) expect(text).toContain(each)
  }
  await fc.assert(fc.property(viewChanges, keepsComments), cases(100))
})

const folder = thirdParty('import/obsidian/kepano/Templates/Bases')

testIf(existsSync(folder), missingData(folder))(
  '[Y1] [Y2] the bases of a real vault keep every other byte',
  async () => {
    const sources = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))
    await check(sources, 30)
    for (const source of sources) {
      const views = viewsIn(readData(source) ?? {})
      const last = views.length - 1
      const there = (change: ViewSpecChange, back: ViewSpecChange) =>
        expect(rewrite(rewrite(source, change) ?? '', back)).toBe(source)
      there(moveView(last, 0), moveView(0, last))
      there(inView(last, setOption('extra', [1])), inView(last, setOption('extra', undefined)))
      there(setFormula('extra', '1'), removeFormula('extra'))
    }
  },
)
