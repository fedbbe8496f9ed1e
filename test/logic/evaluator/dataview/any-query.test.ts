/** The invariant of src-main/logic/evaluator/README.md for Dataview: no query hangs or crashes the parser or the evaluator. */

import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { queryFunctions } from '../../../../src-main/logic/evaluator/dataview/functions.ts'
import { fieldKeyLengthMax } from '../../../../src-main/logic/evaluator/dataview/inline-fields.ts'
import { lambdaFunctions } from '../../../../src-main/logic/evaluator/dataview/list-functions.ts'
import {
  plainQuery,
  queryPage,
  showQuery,
} from '../../../../src-main/logic/evaluator/dataview/results.ts'
import { runQuery } from '../../../../src-main/logic/evaluator/dataview/run-query.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import * as limits from '../../../../src-shared/views/limits.ts'
import { cases } from '../../../support/volume.ts'
import { environmentOf, finish } from '../vault.ts'

const options = cases(600)
const { files, cases: examples } = JSON.parse(
  readFileSync(new URL('cases.json', import.meta.url), 'utf8'),
)
const vault = environmentOf(files, 'Otto')
const single = environmentOf({ 'One.md': 'a:: 1' })

/** Throws if the query crashes, or gives something that a window could not take. */
function check(query: string, environment = vault) {
  const outcome = finish(runQuery(query, environment))
  const page = queryPage(showQuery(outcome, environment.vault), environment.vault, 0, 500)
  // JSON would turn NaN, an infinite number and undefined into something else.
  for (const each of outcome.ok ? [page, plainQuery(outcome.value)] : [page])
    expect(JSON.parse(JSON.stringify(each))).toStrictEqual(each)
  expect(new Set(page.rows.map(({ key }) => key)).size).toBe(page.rows.length)
  for (const problem of [page.failure ?? [], page.problems].flat()) {
    expect(problem.message).not.toBe('')
    expect(problem.expression?.at ?? 0).toBeLessThanOrEqual(query.length)
  }
  return page
}

const pick = <T>(items: readonly T[]) => fc.constantFrom(...items)
const atoms =
  `0 -1 0.5 99999999 ${'9'.repeat(308)} true null [] "" "a" "😀" "yyyy" [[Ines]] [[]] [[None#x|y]]
  date(today) date(9999-12-31) dur(1mo) dur(999999999999yrs) this row rows key file genres writer begun pages ate text due x`.split(
    /\s+/,
  )
const fields =
  'file name link tags inlinks outlinks day year months days length rows key town x tasks children'.split(
    ' ',
  )
const operators = '+ - * / % = != < >= AND OR'.split(' ')
const functions = [...queryFunctions].filter(([name]) => /^\w/.test(name))

function expression(depth: number): fc.Arbitrary<string> {
  if (depth === 0) return pick(atoms)
  const inner = expression(depth - 1)
  const call = pick(functions).chain(([name, { arity }]) =>
    fc
      .array(inner, { minLength: arity[0], maxLength: Math.min(arity[1], 3) })
      .map((args) => `${name}(${args.join()})`),
  )
  return fc.oneof(
    pick(atoms),
    call,
    fc
      .tuple(pick([...lambdaFunctions.keys()]), inner, inner)
      .map(([name, list, body]) => `${name}(${list}, (x) => ${body})`),
    fc.tuple(inner, pick(operators), inner).map((parts) => `(${parts.join(' ')})`),
    fc.tuple(inner, pick(fields)).map(([of, field]) => `(${of}).${field}`),
    fc.tuple(inner, inner).map(([of, index]) => `(${of})[ ${index} ]`),
    fc.tuple(pick(['!', '-']), inner).map(([sign, of]) => `${sign}(${of})`),
    fc.array(inner, { maxLength: 3 }).map((items) => `[ ${items.join()} ]`),
  )
}

const clause = fc
  .tuple(
    pick(['WHERE _', 'SORT _ DESC', 'FLATTEN _ AS x', 'FLATTEN _ AS rows', 'GROUP BY _']),
    expression(2),
  )
  .map(([form, it]) => form.replace('_', it))
const query = fc
  .tuple(
    pick(['TABLE _', 'LIST WITHOUT ID _', 'TASK']),
    expression(3),
    fc.array(clause, { maxLength: 3 }),
  )
  .map(([form, it, clauses]) => [form.replace('_', it), ...clauses].join('\n'))

function damaged(text: fc.Arbitrary<string>, signs: readonly string[]) {
  const edit = fc.tuple(fc.nat(), fc.nat(3), pick(signs))
  return fc.tuple(text, fc.array(edit, { minLength: 1, maxLength: 4 })).map(([whole, edits]) =>
    edits.reduce((now, [place, length, sign]) => {
      const at = place % (now.length + 1)
      return now.slice(0, at) + sign + now.slice(at + length)
    }, whole),
  )
}
const signs = ['', ...'()[]{}.,:"\\=&|!#-*`\n\r\0é'.split(''), '//', '::', '[[', '\ud83d', ' AS ']

test('any query ends with rows or a fault, and a well-formed one is never a syntax error', async () => {
  await fc.assert(
    fc.property(query, (text) => {
      expect(check(text).failure?.message ?? '').not.toMatch(/Unexpected|incomplete|support/)
    }),
    options,
  )
})

test('any damaged query ends with rows or a fault', async () => {
  const sources = pick<string>(examples.map(({ source }) => source))
  await fc.assert(
    fc.property(damaged(sources, signs), (text) => void check(text)),
    options,
  )
})

test('any damaged note has fields and tasks that a query can read', async () => {
  const notes = pick<string>([files['Journal/2024-03-01.md'], files['Journal/2024-03-05.md']])
  await fc.assert(
    fc.property(damaged(notes, signs), (text) => {
      const environment = environmentOf({ 'Day.md': text })
      for (const source of ['TABLE mood, steps, company.x, ate', 'TASK SORT due, tags'])
        expect(check(source, environment).failure).toBeNull()
    }),
    cases(200),
  )
})

const repeated = (part: string, count: number, between = ',') =>
  Array(count).fill(part).join(between)

test.each([
  ['baseLengthMax', baseLengthMax, (n) => 'LIST'.padEnd(n)],
  ['columnsMax', limits.columnsMax, (n) => `TABLE ${repeated('a', n)}`],
  ['sortKeysMax', limits.sortKeysMax, (n) => `LIST SORT ${repeated('a', n)}`],
  ['expressionLengthMax', limits.expressionLengthMax, (n) => `LIST ${'a'.repeat(n)}`],
  ['expressionLengthMax', limits.expressionLengthMax, (n) => `LIST FROM #${'a'.repeat(n - 1)}`],
  [
    'expressionDepthMax',
    limits.expressionDepthMax,
    (n) => `LIST ${'('.repeat(n - 1)}a${')'.repeat(n - 1)}`,
  ],
  ['expressionDepthMax', limits.expressionDepthMax, (n) => `LIST ${repeated('a', n, '+')}`],
  ['expressionDepthMax', limits.expressionDepthMax, (n) => `LIST FROM ${'-'.repeat(n - 1)}#a`],
  [
    'valueSizeMax',
    limits.valueSizeMax * limits.charactersPerUnit,
    (n) => `LIST length("a" * ${n})`,
  ],
])('%s holds at its edge: %#', (name, max, queryOf) => {
  expect(check(queryOf(max), single).failure).toBeNull()
  expect(check(queryOf(max + 1), single).failure.message).toContain(name)
})

test('queryRowsMax holds at its edge', () => {
  const rows = (count: number) => {
    const note = environmentOf({ 'One.md': `a:: ${repeated('1', 1_000)}` })
    const source = `LIST FLATTEN [${Array.from({ length: 100 }, (_, i) => i)}] AS i
      FLATTEN choice(i = 0, [${repeated('1', count - 99_000)}], a) AS j LIMIT 1`
    return check(source, note)
  }
  expect(rows(limits.queryRowsMax).matching).toBe(limits.queryRowsMax)
  expect(rows(limits.queryRowsMax + 1).failure.message).toContain('queryRowsMax')
})

test.each([
  ['valueDepthMax', `LIST ${'GROUP BY 1 '.repeat(5_000)}`],
  ['valueSizeMax', `LIST FLATTEN "ab" AS x ${'FLATTEN x + x AS x '.repeat(40)}`],
  ['valueSizeMax', `LIST join([${repeated('1', 2_000)}], "a" * 900000)`],
  ['rowStepsMax', `TABLE ${repeated('length("a" * 900000)', 10, '+')}`],
  ['rowStepsMax', `LIST ${'any([1, 2, 3, 4], (x) => '.repeat(20)}false${')'.repeat(20)}`],
  ['valueSizeMax', 'LIST map([1, 2], (x) => "a" * 900000)'],
  ['viewStepsMax', `LIST FLATTEN [${repeated('1', 100)}] WHERE "a" * 900000`],
  ['resultSizeMax', `LIST x FLATTEN "a" * 900000 AS x FLATTEN [${repeated('1', 38)}]`],
])('a costly query stops at %s: %#', (name, source) => {
  expect(check(source, single).failure.message).toContain(name)
})

test('a longer key than fieldKeyLengthMax is prose', () => {
  for (const line of [(key) => `${key}:: 1`, (key) => `[${key}:: 1]`]) {
    const count = (length: number) => {
      const key = 'k'.repeat(length)
      return check(`LIST WHERE ${key}`, environmentOf({ 'One.md': line(key) })).total
    }
    expect([count(fieldKeyLengthMax), count(fieldKeyLengthMax + 1)]).toEqual([1, 0])
  }
})

test('a task shows its fields without brackets, and keeps code, links and dates as they are', () => {
  const task =
    'Pay `[a:: b]` [[Rent]] [due:: 2027-01-05][**with**:: [[Mira|M.]]] (at:: the (old) bank)'
  const { rows } = check('TASK', environmentOf({ 'One.md': `- [ ] ${task}` }))
  expect(rows[0].cells[0]).toEqual({
    kind: 'markdown',
    text: 'Pay `[a:: b]` [[Rent]] [due:: 2027-01-05] with: [[Mira|M.]] the (old) bank',
  })
})
