import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'
import { cases } from '../../support/volume.ts'

type Table = readonly (readonly string[])[]
type Step = (table: Table, fresh: () => string) => Table

const share = fc.double({ min: 0, max: 0.999, noNaN: true })
const at = (all: readonly unknown[] | undefined, part: number) =>
  Math.floor((all?.length ?? 0) * part)

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.tuple(share, share).map(
    ([row, column]): Step =>
      (table, fresh) => {
        const position = at(table, row)
        const cells = table[position] ?? []
        return table.with(position, cells.with(at(cells, column), fresh()))
      },
  ),
  share.map(
    (column): Step =>
      (table, fresh) => {
        const position = at(table[0], column) + 1
        return table.map((cells) => cells.toSpliced(position, 0, fresh()))
      },
  ),
  share.map(
    (column): Step =>
      (table) => {
        const position = at(table[0], column)
        return table[0]?.length === 1 ? table : table.map((cells) => cells.toSpliced(position, 1))
      },
  ),
  share.map(
    (row): Step =>
      (table, fresh) => {
        return table.toSpliced(at(table, row) + 1, 0, (table[0] ?? []).map(fresh))
      },
  ),
  share.map(
    (row): Step =>
      (table) => {
        return table.length < 3 ? table : table.toSpliced(Math.max(1, at(table, row)), 1)
      },
  ),
)

function textOf(table: Table): string {
  const rows = table.map((cells) => `| ${cells.join(' | ')} |`)
  return `${rows.toSpliced(1, 0, `|${' --- |'.repeat(table[0]?.length ?? 0)}`).join('\n')}\n`
}

test.each([
  ['words', (row: number, column: number) => `cell${row}${'abcd'[column]}`],
  ['numbers', (row: number, column: number) => `${row}${column}`],
])(
  'a table of %s stays a table under any concurrent edits, and keeps both sides’ cell text',
  async (_, cellAt) => {
    const size = fc.tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 2, max: 5 }))
    const steps = fc.array(step, { minLength: 1, maxLength: 3 })
    await fc.assert(
      fc.property(size, steps, steps, ([width, height], one, other) => {
        const base = Array.from({ length: height }, (_, row) =>
          Array.from({ length: width }, (_, column) => cellAt(row, column)),
        )
        const edited = (all: readonly Step[], name: string) => {
          let count = 0
          return all.reduce((table, step) => step(table, () => `${name}${count++}`), base as Table)
        }
        const there = edited(one, 'north')
        const here = edited(other, 'south')
        const { text } = merge(textOf(base), textOf(there), textOf(here))
        const rows = text.trim().split('\n')
        const widths = new Set(rows.map((row) => row.split('|').length))
        expect(widths.size, text).toBe(1)
        expect(rows.filter((row) => row.includes('---'))).toHaveLength(1)
        const written = [...there.slice(1), ...here.slice(1)].flat()
        for (const word of written) {
          if (/north|south/.test(word)) expect(text).toContain(` ${word} `)
        }
      }),
      cases(1000),
    )
  },
)

test('rows whose cells are nearly alike stay rows, though both took out a column and wrote into others', () => {
  const table = (...rows: readonly string[]) => `${rows.join('\n')}\n`
  const base = table(
    '| a | b |',
    '| --- | --- |',
    '| cell1a | cell1b |',
    '| cell2a | cell2b |',
    '| cell3a | cell3b |',
  )
  const there = table('| new |', '| --- |', '| first |', '| cell1b |', '| cell2b |', '| cell3b |')
  const here = table(
    '| x | y |',
    '| --- | --- |',
    '| cell1b | one |',
    '| cell2b | two |',
    '| cell3b | three |',
  )
  const merged = merge(base, there, here).text
  expect(merged).toBe(
    table(
      '| x | y |',
      '| --- | --- |',
      '| first |  |',
      '| cell1b | one |',
      '| cell2b | two |',
      '| cell3b | three |',
    ),
  )
})

test('a column name that lost to a later one is listed as a conflict', () => {
  const table = (name: string) => `| who | ${name} |\n| --- | --- |\n| Ann | salad |\n`
  const { text, conflicts } = merge(table('what'), table('food'), table('dish'))
  expect(text).toBe(table('dish'))
  expect(conflicts).toHaveLength(1)
  const { from, to } = conflicts[0]?.committed ?? { from: 0, to: 0 }
  expect(table('food').slice(from, to)).toBe('| who | food |')
})
