import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import {
  type CellDraft,
  changeOf,
  copiedText,
  draftOf,
  pastedDraft,
} from '../../../src-renderer/features/views/cells/cell-draft.ts'
import { cellText } from '../../../src-renderer/features/views/cells/cell-text.ts'
import { setLanguage } from '../../../src-shared/i18n/translate.ts'
import type { Cell, ValueType } from '../../../src-shared/ipc/views.ts'
import { cases } from '../../support/volume.ts'

const link = (name: string): Cell => ({
  kind: 'link',
  name,
  label: name,
  written: `[[${name}]]`,
  target: null,
})

/** `own`: no other note has the property. */
type Column = ValueType | 'own'

function speak(language: 'en' | 'de' | 'zh-Hans'): void {
  setLanguage(language, {})
  onTestFinished(() => setLanguage('en', {}))
}

function pasted(cell: Cell, type: Column, text: string, isInsisted = false) {
  const column =
    type === 'own' ? { type: 'text' as const, fewValues: cell === null ? 0 : 1 } : { type }
  const draft = pastedDraft(draftOf(cell, column) as CellDraft, text)
  const made = changeOf(cell, column, draft, isInsisted)
  return made.ok ? (made.value?.change ?? null) : made.error
}

test.each<[Cell, Column, string, unknown]>([
  [7, 'number', ' 8.50 ', 8.5],
  ['10o', 'own', '101', 101],
  ['1,200', 'own', '1200', 1200],
  ['01234', 'own', '12345', '12345'],
  ['unknown', 'number', '8', 8],
  ['Room A', 'text', '12', '12'],
  [null, 'own', '12', 12],
  [null, 'own', '1.10', '1.10'],
  [null, 'own', '01234', '01234'],
  [null, 'own', 'true', true],
  [null, 'text', '12345', '12345'],
  [null, 'text', 'true', 'true'],
  ['12a', 'text', '12', '12'],
  [null, 'text', 'one\r\ntwo\r\n', 'one\ntwo'],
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
  expect(pasted(cell, type, text, true)).toMatchObject({ kind: 'set', value: text })
})

test('a text that replaces a number keeps its zeros', () => {
  expect(pasted(12345, 'text', '01234')).toEqual({ kind: 'set', value: '01234' })
})

test('German takes a comma or an unambiguous point', () => {
  speak('de')
  expect(draftOf(3.5, { type: 'number' })?.text).toBe('3,5')
  const values = ['3,5', '3.5', '1,200', '0.125', '1234.567'].map((text) =>
    pasted(7, 'number', text),
  )
  expect(values).toEqual([3.5, 3.5, 1.2, 0.125, 1234.567].map((value) => ({ kind: 'set', value })))
  expect(pasted(7, 'number', '1.200')).toBe('“1.200” can mean 1200 or 1,2. Enter one of these.')
  expect(pasted(7, 'text', '1.200')).toMatch(/can mean/)
  expect(pasted(7, 'number', '1.200', true)).toEqual({ kind: 'set', value: '1.200' })
  expect(pasted(null, 'own', '1.234')).toEqual({ kind: 'set', value: '1.234' })
  expect(pasted(7, 'number', '1.200,5')).toBe('Enter a number such as 1200 or 3,5.')
})

test.each(['en', 'de', 'zh-Hans'] as const)(
  'in %s, a number is never read as another',
  async (language) => {
    speak(language)
    const doubles = fc.double({ noNaN: true, noDefaultInfinity: true })
    const numbers = fc.oneof(
      doubles,
      fc.integer({ min: -2e6, max: 2e6 }).map((each) => each / 1000),
    )
    const property = fc.property(
      numbers.filter((each) => !Object.is(each, -0)),
      (value) => {
        expect(pasted(null, 'number', copiedText(value))).toEqual({ kind: 'set', value })
        const whole = Math.trunc(value * 1000) % 1e9 || 0
        const read = pasted(null, 'number', whole.toLocaleString(language))
        if (typeof read !== 'string') expect(read).toEqual({ kind: 'set', value: whole })
      },
    )
    await fc.assert(property, cases(500, 52))
  },
)

test('a pasted list keeps its order', () => {
  expect(pasted(['Ann'], 'list', 'Smith, John\nAnn\n')).toEqual({
    kind: 'set',
    value: ['Smith, John', 'Ann'],
  })
  expect(pasted(['a', 'b'], 'list', 'b, a')).toEqual({ kind: 'set', value: ['b', 'a'] })
})

test('a text that is no date or no checkbox is refused', () => {
  expect(pasted(null, 'date', '2023-02-29')).toMatch(/Enter a date/)
  expect(pasted(true, 'checkbox', 'maybe')).toMatch(/true/)
})

test('a list changes only the items that differ, and a comma in a link does not split an item', () => {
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

test('a cell that is left unchanged, or pasted onto itself, writes nothing', async () => {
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
    const draft = draftOf(cell, { type }) as CellDraft
    expect(changeOf(cell, { type }, draft)).toEqual({ ok: true, value: null })
    expect(pasted(cell, type, copiedText(cell))).toBeNull()
  })
  await fc.assert(property, cases(1000, 51))
})

test.each<[Cell, string]>([
  [1965, '1965'],
  [0.1 + 0.2, '0.3'],
  [{ kind: 'duration', ms: 45 * 86_400_000 }, '45 days'],
  [{ kind: 'duration', ms: -90 * 60_000 }, '-1 hour 30 minutes'],
  [{ kind: 'duration', ms: 365 * 86_400_000, calendar: { months: 12, ms: 0 } }, '1 year'],
  [{ kind: 'duration', ms: 0 }, '0 seconds'],
])('%j reads “%s”', (cell, text) => {
  expect(cellText(cell)).toBe(text)
})

test('a time that replaces a time is sent as a local one, so that the note keeps its zone', () => {
  const cell: Cell = { kind: 'date', text: '2025-06-10T09:30:00' }
  const draft: CellDraft = { type: 'datetime', text: '2025-06-11T09:30', items: [] }
  expect(changeOf(cell, { type: 'datetime', fewValues: null }, draft)).toMatchObject({
    value: { change: { kind: 'set', value: '2025-06-11T09:30', isLocalTime: true } },
  })
})
