import { expect, test } from 'vitest'
import { Budget } from '../../../src-main/logic/evaluator/budget.ts'
import { propertyDepthMax, readProperties } from '../../../src-main/logic/evaluator/properties.ts'
import { problemsMax } from '../../../src-main/logic/evaluator/run.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import * as limits from '../../../src-shared/views/limits.ts'
import { environmentOf, plain } from './vault.ts'

const one = environmentOf({ 'A.md': '' })
const many = environmentOf(
  Object.fromEntries(Array.from({ length: 40 }, (_, n) => [`${n}.md`, ''])),
)
const times = (count: number, make: (n: number) => unknown) =>
  Array.from({ length: count }, (_, n) => make(n))
const formula = (it: string) => ({ formulas: { it }, views: [{ order: ['formula.it'] }] })
const limitOf = (base, environment = one) => {
  const result = plain(environment, base)
  return result.ok ? null : (/limit (\w+)/.exec(result.error.message)?.[1] ?? result.error.message)
}

/** A base in which the limited quantity is `n`. */
const bases = {
  baseLengthMax: (n) => '#'.repeat(n),
  yamlDepthMax: (n) => `other: ${'['.repeat(n - 1)}${']'.repeat(n - 1)}`,
  basePartsMax: (n) => times(n, (key) => `k${key}: 1\n`).join(''),
  columnsMax: (n) => ({ views: [{ order: times(n, (key) => `p${key}`) }] }),
  sortKeysMax: (n) => ({ views: [{ sort: times(n, (key) => `p${key}`) }] }),
  expressionLengthMax: (n) => formula('a'.repeat(n)),
  expressionDepthMax: (n) => formula(`${'!'.repeat(n - 1)}a`),
  patternLengthMax: (n) => formula(`/${'a'.repeat(n)}/`),
  patternSizeMax: (n) => formula(`/a{1000}b{${n - 1_002}}/`),
  unicodeClassesMax: (n) => formula(`[${times(n, () => '/\\p{sc=Grek}\\p{L}/u')}]`),
  valueSizeMax: (n) => formula(`"four".repeat(${n})`),
  valueDepthMax: (n) => formula(`"a".repeat(${n}).split("").reduce([acc], 0)`),
}

test.each(Object.entries(bases))('%s is enforced at its exact bound', (name, base) => {
  const max = { ...limits, baseLengthMax }[name]
  expect([limitOf(base(max)), limitOf(base(max + 1))]).toEqual([null, name])
})

test('the last of 17 sort keys decides a tie', () => {
  const environment = environmentOf({ 'A.md': '---\np16: 2\n---\n', 'B.md': '---\np16: 1\n---\n' })
  const { rows } = plain(environment, bases.sortKeysMax(17)).value
  expect(rows.map(({ path }) => path)).toEqual(['B.md', 'A.md'])
})

test('the step limits of a row and of a view are enforced at their exact bounds', () => {
  const budget = new Budget(limits.rowStepsMax + 10)
  budget.spend(limits.rowStepsMax)
  expect(() => budget.spend(1)).toThrow('rowStepsMax')
  budget.nextRow()
  budget.spend(9)
  expect(() => budget.spend(1)).toThrow('viewStepsMax')
})

test('the limit on the cells of a response is enforced at its exact bound', () => {
  const size = limits.resultSizeMax / many.vault.files.length
  const environment = (units: number) => {
    const text = 'four'.repeat(units)
    const files = many.vault.files.map((file) => ({ ...file, folder: text }))
    return { ...many, vault: { ...many.vault, files } }
  }
  const base = { views: [{ order: ['file.folder'] }] }
  expect([size, size + 1].map((units) => limitOf(base, environment(units)))).toEqual([
    null,
    'resultSizeMax',
  ])
})

/** They depend on the row, so they are made anew each time. */
const letters = (count: number) => `file.name.repeat(${count}).split("")`

test.each([
  [`${letters(999)}.map(${letters(999)}.map(${letters(999)}.length).length)`, 'rowStepsMax'],
  [`${letters(99)}.reduce([acc, acc].flat(), 0)`, 'valueSizeMax'],
  [`${letters(99)}.reduce(acc + acc, "a")`, 'valueSizeMax'],
  [`${letters(9_999)}.map("b".repeat(9999))`, 'valueSizeMax'],
  [`${letters(99_999)}.join("b".repeat(99999))`, 'valueSizeMax'],
  [`${letters(99_999)}.containsAny("b".repeat(99999).split(""))`, 'rowStepsMax'],
  ['"a".repeat(1e300)', 'valueSizeMax'],
  ['"a".repeat(99999).replace("a", "b".repeat(99999))', 'valueSizeMax'],
  ['"a".repeat(99999).replace(/a+/, "$&".repeat(99999))', 'valueSizeMax'],
  ['"a".repeat(99999).replace(/a*b|a/g, "")', 'rowStepsMax'],
  ['"a".repeat(999999).contains("a".repeat(99999) + "b")', 'rowStepsMax'],
  ['now().format("L".repeat(999999))', 'rowStepsMax'],
  ['('.repeat(4_000), 'expressionDepthMax'],
  [times(2_000, () => 'a').join('+'), 'expressionDepthMax'],
  ['/^(a+)+$/.matches("a".repeat(5000) + "!")', null],
])('a costly expression ends at a limit: %#', (expression, limit) => {
  expect(limitOf(formula(expression))).toBe(limit)
})

test('rows that are each within the row’s step limit still stop at the view’s', () => {
  expect(limitOf({ filters: 'file.ext.repeat(400000).isEmpty()' }, many)).toBe('viewStepsMax')
})

test('formulas that use each other twice run once, and a long chain of them is too deep', () => {
  const chain = (length: number) => ({
    formulas: Object.fromEntries(
      times(length, (n) => [`f${n}`, n === 0 ? '1' : `formula.f${n - 1} + formula.f${n - 1}`]),
    ),
    views: [{ order: [`formula.f${length - 1}`] }],
  })
  expect(plain(one, chain(51)).value.rows[0].cells).toEqual({ 'formula.f50': 2 ** 50 })
  expect(limitOf(chain(2_000))).toBe('expressionDepthMax')
})

test('aliases cannot multiply a filter', () => {
  const levels = times(30, (n) => `k${n + 1}: &k${n + 1} {and: [*k${n}, *k${n}]}\n`)
  expect(limitOf(`k0: &k0 a\n${levels.join('')}filters: *k30`)).toBe('basePartsMax')
})

test('only a limited number of errors is reported', () => {
  const names = times(problemsMax + 1, (n) => `f${n}`)
  const formulas = Object.fromEntries(names.map((name) => [name, '"a" * 2']))
  const base = { formulas, views: [{ order: names.map((name) => `formula.${name}`) }] }
  expect(plain(many, base).value.problems).toHaveLength(problemsMax)
})

test('a property that nests too deeply stays text', () => {
  const read = (depth: number) =>
    readProperties(`---\na: ${'[ '.repeat(depth)}${' ]'.repeat(depth)}\n---\n`, null).get('a')
  expect([propertyDepthMax, propertyDepthMax + 1].map((depth) => typeof read(depth))).toEqual([
    'object',
    'string',
  ])
})
