/** The invariant of src-main/logic/evaluator/README.md: no expression and no base hangs or crashes the evaluator. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { overloadsOf } from '../../../src-main/logic/evaluator/functions/table.ts'
import { plainView } from '../../../src-main/logic/evaluator/plain-result.ts'
import { prefillFor } from '../../../src-main/logic/evaluator/prefill.ts'
import { pageOf } from '../../../src-main/logic/evaluator/result.ts'
import { cases } from '../../support/volume.ts'
import { functionNames } from './function-names.ts'
import { environmentOf, finish, open } from './vault.ts'

const options = cases(1_500)
const { files, cases: examples } = JSON.parse(
  readFileSync(new URL('cases.json', import.meta.url), 'utf8'),
)
const environment = environmentOf(Object.fromEntries(Object.entries(files).slice(0, 2)), 'Birch')

/** Throws if the base crashes the evaluator, or gives something that a window could not take. */
function check(base) {
  const view = open(environment, base)
  const result = finish(pageOf(view, 0, 500))
  const json = finish(plainView(view))
  // JSON would turn NaN, an infinite number and undefined into something else.
  for (const each of [result, json]) expect(JSON.parse(JSON.stringify(each))).toStrictEqual(each)
  for (const problem of [result.failure ?? [], result.problems].flat()) {
    expect(problem.message).not.toBe('')
    expect(problem.line).toBeLessThanOrEqual(view.source.split(/\r\n?|\n/).length)
    expect(problem.expression?.at ?? 0).toBeLessThanOrEqual(problem.expression?.text.length ?? 0)
  }
  if (view.found !== null)
    expect(prefillFor(view.found.plan, environment).body).toBeTypeOf('string')
  return result
}

const atoms = [
  '0',
  '1',
  '-1',
  '0.5',
  '21',
  '99999',
  '1e15',
  '1e308',
  'true',
  'null',
  '[]',
  '""',
  '"a"',
  '"😀"',
  '"1d"',
  '"999999999999y"',
  '"2024-02-30"',
  '"9999-12-31"',
  '"YYYY Do x Z [a"',
  '"$1$&"',
  '"__proto__"',
  '/a*/g',
  '/(a|b)+$/i',
  '/(?:)/g',
  'now()',
  'duration("1M")',
  '(now() - begun)',
  'date("0001-01-01")',
  'file',
  'this',
  'note',
  'value',
  'index',
  'acc',
  'formula.other',
  'file.links',
  'file.tags',
  'pages',
  'begun',
  'writer',
  'kinds',
  'marks',
  'size',
  'absent',
  '"ab".repeat(20000)',
  '"a".repeat(500).split("")',
]
const fields = [
  'length',
  'year',
  'years',
  'days',
  'name',
  'backlinks',
  'properties',
  'ctime',
  'constructor',
  '__proto__',
]
const operators = ['||', '&&', '==', '!=', '<', '>=', '+', '+', '-', '*', '/', '%']
const pick = (choices: readonly string[]) => fc.constantFrom(...choices)
const joined = (...parts) =>
  fc
    .tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part)))
    .map((all) => all.join(''))
/** Mostly with as many arguments as the function takes, so that it runs. */
const callOf = (isGlobal: boolean, inner) =>
  fc
    .tuple(
      pick(functionNames(isGlobal)),
      fc.array(inner, { minLength: 3, maxLength: 3 }),
      fc.nat(2),
    )
    .map(([name, args, start]) => {
      const counts = [0, 1, 2, 3].map((n) => (n + start) % 4)
      return `${name}(${args.slice(
        0,
        counts.find((count) => takes(isGlobal, name, count)),
      )})`
    })
const takes = (isGlobal: boolean, name: string, count: number) =>
  [...overloadsOf(name, isGlobal).values()].some(
    ({ arity }) => count >= arity[0] && count <= arity[1],
  )

const expressionOf = (depth: number) => {
  if (depth === 0) return pick(atoms)
  const inner = expressionOf(depth - 1)
  const method = joined('(', inner, ').', callOf(false, inner))
  return fc.oneof(
    pick(atoms),
    pick(atoms),
    method,
    method,
    callOf(true, inner),
    joined('(', inner, ' ', pick(operators), ' ', inner, ')'),
    joined(pick(['!', '-']), inner),
    joined('(', inner, ').', pick(fields)),
    joined('(', inner, ')[', inner, ']'),
    joined('[', inner, ', ', inner, ']'),
  )
}
const expression = expressionOf(3)

const baseWith = (it: string, other = '1') => ({
  formulas: { it, other },
  summaries: { Own: it },
  views: [
    {
      order: ['formula.it', 'pages'],
      sort: ['formula.it'],
      groupBy: 'formula.it',
      image: 'formula.it',
      summaries: { 'formula.it': 'Range', pages: 'Own' },
    },
  ],
})

test('any well-formed expression ends with a value or a fault', async () => {
  let answered = 0
  await fc.assert(
    fc.property(expression, expressionOf(1), (it, other) => {
      const { failure, problems } = check(baseWith(it, other))
      if (failure === null && problems.length === 0) answered++
      check({ formulas: { other }, filters: it })
    }),
    options,
  )
  expect(answered).toBeGreaterThan(options.numRuns / 3)
})

test('every function ends with a value or a fault for every kind of value', async () => {
  const calls = fc.oneof(
    joined('(', pick(atoms), ').', callOf(false, pick(atoms))),
    callOf(true, pick(atoms)),
  )
  await fc.assert(
    fc.property(calls, (it) => void check(baseWith(it))),
    options,
  )
})

const damaged = (text, signs: readonly string[]) =>
  fc
    .tuple(
      text,
      fc.array(fc.tuple(fc.nat(), fc.nat(3), pick(signs)), { minLength: 1, maxLength: 4 }),
    )
    .map(([whole, edits]) =>
      edits.reduce((now, [place, length, sign]) => {
        const at = place % (now.length + 1)
        return now.slice(0, at) + sign + now.slice(at + length)
      }, whole),
    )

test('any damaged expression ends with a value or a fault', async () => {
  const signs = ['', ...'()[]{}.,;?:"\'/\\=&|!\n\0é'.split(''), '?.', '\ud83d', '()']
  await fc.assert(
    fc.property(damaged(expressionOf(2), signs), (it) => void check(baseWith(it))),
    options,
  )
})

test('any damaged base ends with rows or a fault', async () => {
  const signs = [
    '',
    ...'[]{}:-"\'#|>!&*?%@\n\t\r'.split(''),
    ': ',
    '\n- ',
    '\n---\n',
    '&a ',
    '*a ',
    '!!set ',
    '<<: ',
  ]
  await fc.assert(
    fc.property(
      damaged(pick(examples.map(({ source }) => source)), signs),
      (base) => void check(base),
    ),
    options,
  )
})
