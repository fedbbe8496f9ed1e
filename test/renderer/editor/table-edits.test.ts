import { Text } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  addColumn,
  addRowAbove,
  addRowBelow,
  alignColumn,
  deleteColumn,
  deleteRow,
  fillCells,
  moveColumn,
  moveRow,
  sortRows,
  type TableOperation,
} from '../../../src-renderer/editor/tables/table-edits.ts'
import {
  escapeCell,
  readTable,
  rowOf,
  type Table,
  textOf,
} from '../../../src-renderer/editor/tables/table-model.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { tableLengthMax, tableRowsMax } from '../../../src-shared/markdown/syntax/tables.ts'
import { cases } from '../../support/volume.ts'

function tableOf(text: string): Table {
  let found: Table | undefined
  parseMarkdown(text).iterate({
    enter: ({ name, from, to }) => {
      if (name === 'Table') found ??= readTable(Text.of(text.split('\n')), from, to)
    },
  })
  if (found === undefined) throw new Error(`no table in ${JSON.stringify(text)}`)
  return found
}

function gridOf(table: Table): string[][] {
  return Array.from({ length: table.rowCount }, (_, row) =>
    table.alignments.map((_, column) => {
      const cell = rowOf(table, row).cells[column]
      return cell === undefined ? '' : textOf(table, cell)
    }),
  )
}

const swapped = <T>(all: T[], one: number, other: number) =>
  all.with(one, all[other]!).with(other, all[one]!)
type Model = (grid: string[][], row: number, column: number) => string[][]
const blank = (grid: string[][]) => grid[0]!.map(() => '')

const operations: [TableOperation, Model][] = [
  [addRowAbove, (grid, row) => grid.toSpliced(row, 0, blank(grid))],
  [addRowBelow, (grid, row) => grid.toSpliced(row + 1, 0, blank(grid))],
  [deleteRow, (grid, row) => grid.toSpliced(row, 1)],
  [moveRow(1), (grid, row) => swapped(grid, row, row + 1)],
  [moveRow(-1), (grid, row) => swapped(grid, row, row - 1)],
  [addColumn('before'), (grid, _, column) => grid.map((each) => each.toSpliced(column, 0, ''))],
  [addColumn('after'), (grid, _, column) => grid.map((each) => each.toSpliced(column + 1, 0, ''))],
  [deleteColumn, (grid, _, column) => grid.map((each) => each.toSpliced(column, 1))],
  [moveColumn(1), (grid, _, column) => grid.map((each) => swapped(each, column, column + 1))],
  [moveColumn(-1), (grid, _, column) => grid.map((each) => swapped(each, column, column - 1))],
  [alignColumn('center'), (grid) => grid],
  [fillCells([['x|y']]), (grid, row, column) => grid.with(row, grid[row]!.with(column, 'x\\|y'))],
]

const tables = [
  '| a | b | c |\n| --- | :-: | --: |\n| 1 | 2 | 3 |\n| `x\\|y` |  | 3 |',
  'a | b\n--|--\n1 | 2\nshort',
  '|a|b|\n|-|-|\n||2|\n|1|',
  '> | a | b |\n> | - | - |\n> | 1 | 2 |',
  '- | a | b |\n  | - | - |\n  | 1 | 2 |',
  '| only |\n| --- |',
]

test('any sequence of operations gives the expected cells, and leaves the text around the table', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom(...operations), fc.nat(), fc.nat()), {
    maxLength: 6,
  })
  const holds = (
    source: string,
    lineEnd: string,
    all: [[TableOperation, Model], number, number][],
  ) => {
    const before = `Before${lineEnd}${lineEnd}`
    const after = `${lineEnd}${lineEnd}After`
    let table = tableOf(before + source.replaceAll('\n', lineEnd) + after)
    for (const [[operation, model], down, across] of all) {
      const row = down % table.rowCount
      const column = across % table.alignments.length
      const done = operation(table, { row, column })
      if (done === null) continue
      const text = done.changes.apply(table.doc).toString()
      expect(gridOf(tableOf(text))).toEqual(model(gridOf(table), row, column))
      expect(gridOf(done.table)).toEqual(gridOf(tableOf(text)))
      expect(text.startsWith(before) && text.endsWith(after)).toBe(true)
      expect(text.split(lineEnd).join('')).not.toMatch(/[\r\n]/)
      table = done.table
    }
  }
  await fc.assert(
    fc.property(fc.constantFrom(...tables), fc.constantFrom('\n', '\r\n'), steps, holds),
    cases(600),
  )
})

test.each([
  ['-12', '−3', '0.25', '.5', '**9**', '10', '$1,200.50', '99503', '978870'],
  ['-€5', '0,5 kg', '2,25', '12 %', '1.200', '1.200,5'],
  ['2025-12-31', '2026-1-5', '2026-01-15 09:30', '2026-01-15 10:00'],
  ['15/03/2025', '25/05/2025', '05/01/2026'],
  ['12/5/2024', '1/15/2026', '2/1/2026'],
  ['31.12.2025', '1.2.2026', '2.2.2026'],
  ['1.2.3', '1.9.1', '1.10.0'],
  ['Äpfel', '[[Zoo\\|banana]]', 'Part 2', 'part 10'],
])('cells from %s on are sorted by what they show, with empty ones last', (...sorted) => {
  const mixed = [...sorted.slice(1).reverse(), sorted[0]].toSpliced(1, 0, '')
  const table = tableOf(`| a |\n| - |\n| ${mixed.join(' |\n| ')} |`)
  const column = (direction: 1 | -1) =>
    gridOf(sortRows(direction)(table, { row: 0, column: 0 })!.table).flat()
  expect(column(1)).toEqual(['a', ...sorted, ''])
  expect(column(-1)).toEqual(['a', ...sorted.toReversed(), ''])
})

test.each([1, -1] as const)(
  'a text among numbers comes after them, in direction %i',
  (direction) => {
    const sorted = sortRows(direction)(tableOf('| a |\n| - |\n| n/a |\n| 1 |'), {
      row: 0,
      column: 0,
    })
    expect(gridOf(sorted!.table).flat()).toEqual(['a', '1', 'n/a'])
  },
)

test('sorting only reorders whole rows, keeps equal ones in order, and the cursor follows its row', async () => {
  const cell = fc.constantFrom('', '1', '2', '10', 'tea', 'Tea', '`x\\|y`', '- a')
  const rows = fc.array(fc.array(cell, { minLength: 1, maxLength: 3 }), { maxLength: 8 })
  const holds = (cells: string[][], prefix: string, end: string, direction: 1 | -1, at: number) => {
    const body = cells.map((row) => `${prefix}| ${row.join(' |')} |`)
    const head = ['Before', '', `${prefix}| a | b |`, `${prefix}| - | - |`]
    const table = tableOf([...head, ...body, '', 'After'].join(end))
    const address = { row: at % table.rowCount, column: at % 2 }
    const done = sortRows(direction)(table, address)!
    const text = done.table.doc.toString()
    const lines = text.split(end)
    expect([lines.slice(0, 4), lines.slice(-2)]).toEqual([head, ['', 'After']])
    expect(lines.slice(4, -2).sort()).toEqual(body.sort())
    expect(gridOf(tableOf(text))[done.address.row]).toEqual(gridOf(table)[address.row])
    expect(sortRows(direction)(done.table, done.address)?.changes.empty).toBe(true)
  }
  const ends = fc.constantFrom('\n', '\r\n')
  await fc.assert(
    fc.property(rows, fc.constantFrom('', '> '), ends, fc.constantFrom(1, -1), fc.nat(), holds),
    cases(150),
  )
})

test('adding a column only inserts, so what another device types stays in its cell', () => {
  const table = tableOf('| a | b |\n| - | - |\n| 1 | 2 |')
  addColumn('after')(table, { row: 0, column: 0 })?.changes.iterChanges((from, to) =>
    expect(to).toBe(from),
  )
  expect.assertions(3)
})

test.each([
  ['a|b', '', 'a\\|b'],
  ['a\\|b', '', 'a\\|b'],
  ['|', 'a\\', '|'],
  ['|', 'a\\\\', '\\|'],
  ['one\r\n\ntwo', '', 'one<br>two'],
])('%j after %j is written as %j', (text, before, written) => {
  expect(escapeCell(text, before)).toBe(written)
})

test('a table may have white space behind its dashes, and grows up to its limit', () => {
  expect(tableOf('Text\n| a |\n| - | \n| 1 |').rowCount).toBe(2)
  const parsed = (count: number, length: number) =>
    tableOf(`| a |\n| - |${`\n| ${'x'.repeat(length - 5)} |`.repeat(count)}`).rowCount - 1
  for (const more of [0, 1]) {
    expect(parsed(tableRowsMax + more, 20)).toBe(tableRowsMax)
    expect(parsed(tableLengthMax / 100 + more, 100)).toBe(tableLengthMax / 100)
  }
})
