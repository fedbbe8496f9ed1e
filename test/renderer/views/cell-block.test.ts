import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type Block,
  blockOf,
  clipboardText,
} from '../../../src-renderer/features/views/cells/cell-block.ts'
import type { EditableCell } from '../../../src-renderer/features/views/cells/use-cell-editing.tsx'
import type { Line } from '../../../src-renderer/features/views/layouts/lines.ts'
import {
  pastedCellsMax,
  pasteTargets,
} from '../../../src-renderer/features/views/layouts/table-paste.ts'
import type { ViewColumn, ViewRow } from '../../../src-shared/ipc/views.ts'
import { cases } from '../../support/volume.ts'

test.each<[string, boolean, Block]>([
  [
    'a\tb\r\n\td\r\n',
    false,
    [
      ['a', 'b'],
      ['', 'd'],
    ],
  ],
  ['"a\n""b"""\t"c"', false, [['a\n"b"', '"c"']]],
  ['1\n\n3\n', true, [['1'], [''], ['3']]],
  ['1\n', true, [['1']]],
  ['one\ntwo', false, [['one\ntwo']]],
  ['if:\n\tthen', false, [['if:\n\tthen']]],
])('%j is read as cells', (text, hasRows, block) => {
  expect(blockOf(text, hasRows)).toEqual(block)
})

test('a copied cell is pasted as one cell with the same text', async () => {
  const texts = fc.string({ unit: fc.constantFrom('a', '"', '\t', '\n', ' ') })
  const property = fc.property(texts, (text) => {
    expect(blockOf(clipboardText(text), false)).toEqual([[text]])
  })
  await fc.assert(property, cases(1000, 53))
})

/** On the first row of a table whose third line is a group's heading, and whose last column is derived. */
function placed(rows: number, width: number, lineCount: number) {
  const lines = Array.from(
    { length: lineCount },
    (_, at) => ({ kind: ['head', 'rows', 'group'][at] ?? 'rows' }) as Line,
  )
  const columns = ['a', 'b', 'Name'].map((title) => ({ title }) as ViewColumn)
  const targets = pasteTargets(
    Array(rows).fill(Array(width).fill('x')),
    {
      cursor: { line: 1, column: 0 },
      lines,
      rowAt: ({ line }) => ({ name: `${line}`, cells: [] }) as unknown as ViewRow,
    },
    columns,
    ({ name }, { title }) =>
      title === 'Name' ? null : ((name + title) as unknown as EditableCell),
  )
  return targets.ok ? targets.value.map(([cell]) => cell) : targets.error
}

test('a block is pasted as a whole or not at all', () => {
  expect(placed(2, 2, 4)).toEqual(['1a', '1b', '3a', '3b'])
  expect(placed(3, 2, 4)).toMatch('3 × 2 cells don’t fit')
  expect(placed(1, 3, 4)).toMatch('“Name” of “1” can’t be edited')
  expect(placed(pastedCellsMax, 1, 600)).toHaveLength(pastedCellsMax)
  expect(placed(pastedCellsMax + 1, 1, 600)).toMatch('at most 500')
})
