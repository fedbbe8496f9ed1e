import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { alignGrid, csvLine } from '../../../src-main/entry/cli/grid-text.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import { Household } from '../../app/support/devices.ts'
import { cases } from '../../support/volume.ts'
import { quire } from './support.ts'

const house = new Household()
const dir = await house.newDir()
const cwd = await house.newDir()
const view = (args: string[], options = {}) =>
  quire(['--data-dir', dir, 'view', ...args], { cwd, ...options })

const base = `filters: file.hasProperty("price")
properties:
  price: {displayName: "=Price"}
views:
  - name: All
    order: [file.name, price, by]
  - name: Mine
    filters: by == this
    order: [file.name, price]
    groupBy: by
    summaries: {price: Sum}
`

beforeAll(async () => {
  const vault = {
    'Amber.md': '---\nprice: -2.5\nby: "[[Ines]]"\n---\n',
    '三体.md': '---\nprice: 30\nby: "=cmd|\\e[2J, x"\n---\n',
    'Ines.md': 'Writes.\n\n![[Books.base#Mine]]',
    'Shelf.md':
      '> [!note]\n> ```base\n> filters: file == this\n> views:\n>   - order: [file.path]\n> ```\n![[Books.base]]',
    'Books.base': base,
    'Query.md':
      'least:: 0\n\n> ```dataview\n> TABLE WITHOUT ID file.name, price\n> WHERE price > this.least\n> ```\n\n```tasks\nnot done\n```\n- [/] Read\n- [x] Buy',
    'Old/Note.md': '![](My%20films.base#By%20path) ![[Books.base]]',
    'Old/My films.base':
      'filters: file == this\nviews: [{name: A}, {name: By path, order: [file.path]}]',
    'New/My films.base': '',
  }
  for (const folder of ['Old', 'New']) mkdirSync(join(cwd, 'vault', folder), { recursive: true })
  for (const [name, text] of Object.entries(vault)) writeFileSync(join(cwd, 'vault', name), text)
  expect((await quire(['--data-dir', dir, 'import', 'vault'], { cwd })).code).toBe(0)
})
afterAll(() => house.close())

test('a base is a file here, an attachment, or standard input', async () => {
  const lines = ['file name\t=Price\tby', 'Amber\t-2.5\t[[Ines]]', '三体\t30\t=cmd|\ufffd[2J, x']
  expect((await view(['vault/Books.base'])).lines).toEqual(lines)
  expect((await view(['books.base'])).lines).toEqual(lines)
  expect((await view(['-'], { stdin: base })).lines).toEqual(lines)
})

test('a note’s name selects its first view, with the note as `this`', async () => {
  expect((await view(['Ines'])).lines).toEqual(['file name\t=Price', 'Amber\t-2.5'])
  expect((await view(['Shelf'])).lines).toEqual(['file path', 'Shelf.md'])
  expect((await view(['Note'])).lines).toEqual(['file path', 'Old/Note.md'])
})

test('--language dataview takes a note’s first query, or one from standard input', async () => {
  const language = ['--language', 'dataview']
  expect((await view(['Query', ...language])).lines).toEqual(['file.name\tprice', '三体\t30'])
  const stdin = 'LIST length(rows) GROUP BY price > 0 AS Dear LIMIT 2 WHERE Dear'
  expect((await view(['-', '--csv', ...language], { stdin })).lines).toEqual([
    'Dear,length(rows)',
    'true,1',
  ])
  expect(await view(['Ines', ...language])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('has no Dataview query'),
  })
  expect((await view(['Query', '--language', 'sql'])).code).toBe(2)
})

test('--language tasks takes a note’s first tasks query', async () => {
  expect((await view(['Query', '--language', 'tasks'])).lines).toEqual(['text\tstatus', 'Read\t/'])
})

test('a cell that fails is empty, and its note is named', async () => {
  const stdin = 'formulas: {half: by / 2}\nviews: [{order: [formula.half], limit: 1}]'
  expect(await view(['-'], { stdin })).toMatchObject({
    code: 0,
    lines: ['half', ''],
    stderr: 'Amber.md: “/” doesn’t work on link and number. (line 1, column 21)\n',
  })
})

test('a terminal gets aligned columns, groups and summaries', async () => {
  const { lines } = await view(['Books.base', '--view', 'Mine', '--this', 'Ines'], {
    isTerminal: true,
  })
  expect(lines).toEqual([
    'file name  =Price',
    '',
    'Ines (1)',
    'Amber        -2.5',
    '',
    '             -2.5',
    '1 result',
  ])
})

test('JSON has the exact values, and CSV no formula', async () => {
  const { rows } = JSON.parse((await view(['Books.base', '--json'])).stdout)
  expect(rows[1].cells).toEqual({ 'file.name': '三体', price: 30, by: '=cmd|\x1b[2J, x' })
  expect((await view(['Books.base', '--csv'])).lines).toEqual([
    "file name,'=Price,by",
    'Amber,-2.5,[[Ines]]',
    `三体,30,"'=cmd|\ufffd[2J, x"`,
  ])
})

test.each([
  [['Films.base'], '', 1, /no file or attachment “Films.base”/],
  [['vault'], '', 1, /is a folder/],
  [['-'], 'filters: price >', 1, /incomplete.*line 1, column 17/],
  [['-'], Buffer.from([0xff]), 1, /isn’t UTF-8/],
  [['-'], '三'.repeat(baseLengthMax + 1), 1, /more than 100,000 characters/],
  [['Books.base', '--view', 'Other'], '', 1, /no view “Other”. The base has “All” and “Mine”.\n/],
  [['Amber'], '', 1, /“Amber” has no view/],
  [['Books.base', '--csv', '--json'], '', 2, /either/],
])('bad input is named: %j %#', async (args, stdin, code, cause) => {
  expect(await view(args, { stdin })).toMatchObject({
    code,
    stdout: '',
    stderr: expect.stringMatching(cause),
  })
})

test('any text comes back from CSV whole, and never starts as a formula', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'=+-@＝ \t\r\n",;\'a1\u200b'), maxLength: 5 })
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 3 }), (cells) => {
      const [fields] = parse(`${csvLine(cells)}\n`, { record_delimiter: '\n' })
      expect(fields).toHaveLength(cells.length)
      fields.forEach((field, at) => {
        expect([cells[at], `'${cells[at]}`]).toContain(field)
        expect(field).not.toMatch(/^[\s\u200b]*[=+\-@＝]|^[\t\r]/)
      })
    }),
    cases(500),
  )
})

test('wide columns are cut to the terminal, counting wide characters twice', () => {
  expect(
    alignGrid(
      [
        ['Name', 'Pages'],
        ['三体三体三体三体', 1_234_567_890],
      ],
      20,
    ),
  ).toEqual(['Name           Pages', '三体三…   1234567890'])
})
