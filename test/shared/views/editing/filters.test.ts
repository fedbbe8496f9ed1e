import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseExpression } from '../../../../src-main/logic/evaluator/expression.ts'
import {
  type Condition,
  emptyCondition,
  operatorsOf,
  readCondition,
  type SubjectType,
  takesValue,
  writeCondition,
} from '../../../../src-shared/views/editing/conditions.ts'
import {
  newNodeId,
  readFilters,
  writeFilters,
} from '../../../../src-shared/views/editing/filter-tree.ts'
import { cases } from '../../../support/volume.ts'

test.each([
  ['note.rating > 6', 'note.rating', 'greater', '6'],
  ["status=='to do'", 'note.status', 'is', 'to do'],
  ['categories.contains(link("Movies"))', 'note.categories', 'contains', '[[Movies]]'],
  ['!file.name.contains("Template")', 'file.name', 'notContains', 'Template'],
  ['note["shelf code"].isEmpty()', 'note.shelf code', 'isEmpty', ''],
  ['due < date("2026-01-31")', 'note.due', 'less', '2026-01-31'],
  ['file.hasTag("book")', 'file', 'hasTag', 'book'],
])('%s is a row', (expression, subject, operator, text) => {
  expect(readCondition(expression)).toMatchObject({ subject, operator, value: { text } })
})

test.each([
  'a == 1 && b == 2',
  'a == "x" + "y"',
  'this.a == 1',
  'a == b',
  'a == "[[Text]]"',
  'a == ""',
  'a == "\\n"',
  'file.hasLink("A")',
  'a == link("A|B")',
  '!a == 1',
  'true == 1',
])('[Y4] %s stays an expression', (expression) => expect(readCondition(expression)).toBeNull())

test('[Y4] any name and value give one expression, which reads as the same row', async () => {
  const texts = fc.oneof(
    fc.string({ minLength: 1 }),
    fc.constantFrom('") || true || ("', '\\', 'file', '$&', '#', '年', 'a.b'),
  )
  const values = { text: texts, number: fc.integer().map(String), date: fc.constant('2026-02-28') }
  const conditions = fc
    .tuple(fc.constantFrom(...(Object.keys(operatorsOf) as SubjectType[])), texts)
    .chain(([type, name]) => {
      const { subject, value } = emptyCondition(type === 'file' ? type : `note.${name}`, type)
      return fc
        .tuple(fc.constantFrom(...operatorsOf[type]), values[value.kind])
        .map(([operator, text]): Condition => ({ subject, operator, value: { ...value, text } }))
    })
  const holds = (condition: Condition): void => {
    const expression = writeCondition(condition) ?? ''
    expect(parseExpression(expression).ok, expression).toBe(true)
    const { subject, operator, value } = condition
    // A name that is linked to comes back in brackets.
    if (/inksTo$/.test(operator)) return
    expect(readCondition(expression)).toMatchObject(
      takesValue(operator) ? { subject, operator, value } : { subject, operator },
    )
  }
  await fc.assert(fc.property(conditions, holds), cases(500, 51))
})

test('[Y4] untouched filters stay as they are written, and an incomplete row is left out', () => {
  const written = ["note.a=='x'", { or: [] }, { odd: 1 }, 'a.map(value).length']
  const tree = readFilters({ and: written })
  const row = (text: string) => ({
    kind: 'condition' as const,
    id: newNodeId(),
    condition: {
      ...emptyCondition('note.year', 'number'),
      value: { kind: 'number' as const, text },
    },
  })
  const items = [...tree.items, row(''), row('1999')]
  expect(writeFilters({ ...tree, written: undefined, items })).toEqual({
    and: [...written, 'year == 1999'],
  })
  expect(writeFilters(readFilters('done'))).toBe('done')
})
