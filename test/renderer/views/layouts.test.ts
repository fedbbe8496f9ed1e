import { expect, test } from 'vitest'
import { cardsIn, lanesOf } from '../../../src-renderer/features/views/layouts/lanes.ts'
import {
  lineOfRow,
  linesOf,
  positionAfter,
} from '../../../src-renderer/features/views/layouts/lines.ts'
import type { ViewColumn, ViewGroup, ViewRow } from '../../../src-shared/ipc/views.ts'

/** Three rows in each. */
const groupsOf = (...values: (string | boolean | null)[]): ViewGroup[] =>
  values.map((value, at) => ({ value, written: value, offset: 3 * at, count: 3, summaries: [] }))

test('a collapsed group keeps its heading and its summaries', () => {
  const summaries = [{ name: 'Sum', value: 1 }]
  const result = { layout: 'table', groups: groupsOf('a', 'b'), total: 6, summaries } as const
  const lines = linesOf(result, new Set(['"a"']), 1)
  expect(lines.map(({ kind }) => kind).join(' ')).toBe(
    'head group summary group rows rows rows summary foot',
  )
  expect([lineOfRow(lines, 2), lineOfRow(lines, 3)]).toEqual([-1, 4])
})

test('each group of cards starts a line', () => {
  const result = { layout: 'cards', groups: groupsOf('a', 'b'), total: 6, summaries: [] } as const
  const rows = linesOf(result, new Set(), 2).filter((line) => line.kind === 'rows')
  expect(rows.map(({ from, count }) => `${from}+${count}`)).toEqual(['0+2', '2+1', '3+2', '5+1'])
})

test('the cursor stops at the edges, and keeps its column across a heading', () => {
  const size = { lines: 3, pageLines: 10, columnsIn: (line: number) => (line === 1 ? 1 : 4) }
  const after = (key: string, line: number, column: number) =>
    positionAfter(key, false, { line, column }, size)
  expect(after('ArrowDown', 0, 3)).toEqual({ line: 1, column: 3 })
  expect(after('ArrowRight', 0, 3)).toEqual({ line: 0, column: 3 })
  expect(after('PageDown', 0, 0)).toEqual({ line: 2, column: 0 })
  expect(after('a', 0, 0)).toBeNull()
})

test('a board has a lane for no value, and keeps one that has become empty in its place', () => {
  const before = lanesOf({ groups: groupsOf('a', 'b', 'c'), groupBy: null }, [])
  const after = lanesOf({ groups: groupsOf('a', 'c', 'd'), groupBy: null }, before)
  expect(after.map(({ written, count }) => `${written} ${count}`)).toEqual([
    'a 3',
    'b 0',
    'c 3',
    'd 3',
    'null 0',
  ])
})

test('a board of a checkbox has both of its lanes', () => {
  const groupBy = { type: 'checkbox' } as ViewColumn
  const lanes = lanesOf({ groups: groupsOf(false), groupBy }, [])
  expect(lanes.map(({ written }) => written)).toEqual([false, true, null])
})

test('a moved card shows once, before and after the rows have it', () => {
  const lanes = lanesOf({ groups: groupsOf('a', 'b'), groupBy: null }, [])
  const row = { name: 'Dune' } as ViewRow
  const cards = (index: number) =>
    lanes.map((lane) => cardsIn(lane, [{ row, to: '"b"' }], () => index))
  expect(cards(1)).toEqual([[0, 2], [row, 3, 4, 5], []])
  expect(cards(4)).toEqual([[0, 1, 2], [3, 4, 5], []])
})
