/** [D16] Keys stay in their line while another window sorts, moves or deletes lines. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  deleteRow,
  moveRow,
  sortRows,
  type TableOperation,
} from '../../../src-renderer/editor/tables/table-edits.ts'
import { readTable } from '../../../src-renderer/editor/tables/table-model.ts'
import { cases } from '../../support/volume.ts'
import { Authority, openView, type View } from './session-scene.ts'

const tableOf = (rows: readonly string[]) =>
  ['Item | Count', '--- | ---', ...rows].map((row) => `| ${row} |`).join('\n')

function operate(view: View, operation: TableOperation, row: number): void {
  const { doc } = view.state
  const edit = operation(readTable(doc, 0, doc.length), { row, column: 0 })
  if (edit !== null) view.dispatch(view.state.update({ changes: edit.changes }))
}

function press(view: View, key: string): void {
  view.dispatch(view.state.update(view.state.replaceSelection(key), { userEvent: 'input.type' }))
}

async function twoWindows(text: string, cursor: number) {
  const authority = new Authority(text)
  const typist = await openView(authority, 'typist')
  const other = await openView(authority, 'other')
  typist.dispatch(typist.state.update({ selection: { anchor: cursor } }))
  return { authority, typist, other }
}

const orders = ['key first', 'key second', 'no key meanwhile'] as const

/** Types "es" at the cursor, and makes the other window's change before or during that. */
async function meet(text: string, cursor: number, order: string, change: (view: View) => void) {
  const { authority, typist, other } = await twoWindows(text, cursor)
  if (order === 'key first') press(typist, 'e')
  change(other)
  if (order === 'key second') press(typist, 'e')
  await authority.settle()
  press(typist, order === 'no key meanwhile' ? 'es' : 's')
  await authority.settle()
  expect(other.text).toBe(typist.text)
  expect(authority.pushes.filter(({ conflict }) => conflict !== undefined)).toEqual([])
  return typist.text
}

test('what is typed in a row stays in it while the rows are sorted or moved', async () => {
  const name = fc.constantFrom('tea', 'teak', 'soap', 'figs', 'green tea', 'box')
  const row = fc.tuple(name, fc.constantFrom(1, 2, 12)).map((cells) => cells.join(' | '))
  const property = fc.asyncProperty(
    fc.uniqueArray(row, { minLength: 2, maxLength: 6 }),
    fc.nat(),
    fc.nat(),
    fc.constantFrom(sortRows(1), sortRows(-1), moveRow(1)),
    fc.constantFrom(...orders),
    async (rows, typedAt, movedAt, operation, order) => {
      const text = tableOf(rows)
      const typed = rows[typedAt % rows.length]
      const cursor = text.indexOf(`| ${typed} |`) + '| '.length + typed.indexOf(' |')
      let moved = ''
      const result = await meet(text, cursor, order, (view) => {
        operate(view, operation, 1 + (movedAt % rows.length))
        moved = view.text
      })
      expect(result).toBe(moved.replace(`| ${typed} |`, `| ${typed.replace(' |', 'es |')} |`))
    },
  )
  await fc.assert(property, cases(150, 16))
})

test('of two equal rows, the cursor stays in its own', async () => {
  const text = tableOf(['tea | 1', 'box | 1', 'box | 1'])
  const sort = (view: View) => operate(view, sortRows(-1), 1)
  const sorted = tableOf(['box | 1', 'tea | 1', 'box | 1', 'soap | 1'])
  expect(await meet(text, text.lastIndexOf('box') + 3, 'no key meanwhile', sort)).toBe(
    tableOf(['tea | 1', 'box | 1', 'boxes | 1']),
  )
  expect(await meet(sorted, sorted.lastIndexOf('box') + 3, 'no key meanwhile', sort)).toBe(
    tableOf(['tea | 1', 'soap | 1', 'box | 1', 'boxes | 1']),
  )
})

test.each(['key first', 'key second'])(
  'a deleted row that is typed in stays: %s',
  async (order) => {
    const text = tableOf(['tea | 1', 'box | 2', 'figs | 3'])
    const remove = (view: View) => operate(view, deleteRow, 2)
    expect(await meet(text, text.indexOf('box') + 3, order, remove)).toBe(
      text.replace('box', 'boxes'),
    )
  },
)

test.each(
  ['key first', 'key second'].flatMap((order) => [
    [order, '- box\n'],
    [order, '\n- box'],
  ]),
)('a deleted line that is typed in stays: %s, without %j', async (order, removed) => {
  const text = '- tea\n- box\n- figs'
  const from = text.indexOf(removed)
  const remove = (view: View) =>
    view.dispatch(view.state.update({ changes: { from, to: from + removed.length } }))
  expect(await meet(text, text.indexOf('box') + 3, order, remove)).toBe('- tea\n- boxes\n- figs')
})
