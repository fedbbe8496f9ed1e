import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  changeOf,
  copiedText,
  type Draft,
  draftOf,
  pastedDraft,
} from '../../../src-renderer/features/views/cells/cell-draft.ts'
import { cellText } from '../../../src-renderer/features/views/cells/cell-text.ts'
import type { Cell, ValueType } from '../../../src-shared/ipc/views.ts'

const link = (name: string): Cell => ({
  kind: 'link',
  name,
  label: name,
  written: `[[${name}]]`,
  target: null,
})

function pasted(cell: Cell, type: ValueType, text: string, isInsisted = false) {
  const made = changeOf(
    cell,
    { type },
    pastedDraft(draftOf(cell, { type }) as Draft, text),
    isInsisted,
  )
  return made.ok ? (made.value?.change ?? null) : made.error
}

test.each<[Cell, ValueType, string, unknown]>([
  [7, 'number', ' 8.50 ', 8.5],
  ['10o', 'text', '101', 101],
  ['1,200', 'text', '1200', 1200],
  ['01234', 'text', '12345', '12345'],
  ['unknown', 'number', '8', 8],
  ['Room A', 'text', '12', '12'],
  [null, 'text', '12', 12],
  [null, 'text', '1.10', '1.10'],
  [null, 'text', 'true', true],
  [null, 'checkbox', 'FALSE', false],
  [null, 'date', '2024-02-29', '2024-02-29'],
  [link('Ines'), 'text', '', null],
])('%j in a column of %s takes %j as %j', (cell, type, text, value) => {
  expect(pasted(cell, type, text)).toEqual({ kind: 'set', value })
})

test.each<[Cell, ValueType, string, RegExp]>([
  [7, 'number', 'unknown', /Enter a number/],
  [null, 'number', '1,200', /Enter a number/],
  [7, 'number', '007', /Enter a number/],
  [7, 'number', '12345678901234567890', /Enter a number/],
  ['soon', 'date', 'later', /Enter a date/],
  [null, 'date', '0024-01-15', /incomplete/],
])('%j in a column of %s takes %j only if the user insists', (cell, type, text, reason) => {
  expect(pasted(cell, type, text)).toMatch(reason)
  expect(pasted(cell, type, text, true)).toEqual({ kind: 'set', value: text })
})

test('a text that is no date or no checkbox is refused', () => {
  expect(pasted(null, 'date', '2023-02-29')).toMatch(/Enter a date/)
  expect(pasted(true, 'checkbox', 'maybe')).toMatch(/true/)
})

test('a list changes only the items that differ, and a comma in a link parts none', () => {
  expect(pasted([link('Le Guin, U.'), 'a'], 'list', '[[Le Guin, U.]], b')).toEqual({
    kind: 'items',
    add: ['b'],
    remove: ['a'],
  })
  expect(pasted(null, 'list', copiedText(['a, b']))).toEqual({
    kind: 'items',
    add: ['a, b'],
    remove: [],
  })
})

test('nested values and errors are not edited', () => {
  const cells: Cell[] = [
    [['a']],
    { kind: 'object', entries: [] },
    { kind: 'error', message: 'No.' },
  ]
  expect(cells.map((cell) => draftOf(cell, { type: 'text' }))).toEqual([null, null, null])
})

test('a cell that is left unchanged, or pasted onto itself, writes nothing', () => {
  const text = fc.string({
    unit: fc.constantFrom('a', '1', ',', ' ', '\n', '\r\n', '[[', ']]', '界'),
  })
  const scalar = fc.oneof(
    text,
    text.map(link),
    fc.double({ noNaN: true }),
    fc.boolean(),
    fc.constantFrom<Cell>(
      null,
      { kind: 'date', text: '2024-01-15T09:30:00' },
      { kind: 'tag', name: 'a/b' },
    ),
  )
  const types = fc.constantFrom<ValueType>('text', 'list', 'number', 'date', 'checkbox')
  const property = fc.property(fc.oneof(scalar, fc.array(scalar)), types, (cell, type) => {
    const draft = draftOf(cell, { type }) as Draft
    expect(changeOf(cell, { type }, draft)).toEqual({ ok: true, value: null })
    expect(pasted(cell, type, copiedText(cell))).toBeNull()
  })
  fc.assert(property, { seed: 51, numRuns: 1000 })
})

test.each<[Cell, string]>([
  [1965, '1965'],
  [0.1 + 0.2, '0.3'],
  [{ kind: 'duration', ms: 45 * 86_400_000 }, '45 days'],
  [{ kind: 'duration', ms: -90 * 60_000 }, '-1 hour 30 minutes'],
  [{ kind: 'duration', ms: 0 }, '0 seconds'],
])('%j reads “%s”', (cell, text) => {
  expect(cellText(cell)).toBe(text)
})
