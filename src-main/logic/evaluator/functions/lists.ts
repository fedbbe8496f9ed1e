/** The functions of lists. */

import { valueSizeMax } from '../../../../src-shared/views/limits.ts'
import { checkLength, sizeOf } from '../budget.ts'
import { distinct } from '../equality.ts'
import { listHas } from '../list-index.ts'
import { sortValues } from '../ordering.ts'
import type { Evaluate, Scope } from '../scope.ts'
import { textOf } from '../text.ts'
import { finite, isList, isTruthy, type Value } from '../values.ts'
import { extreme } from './global.ts'
import { any, numberIn, type Row, type Rows, row, spread, textIn } from './rows.ts'

type List = readonly Value[]

export const listFunctions: Rows<List> = {
  contains: lookup(1, (list, [item = null], scope) => listHas(list, item, scope)),
  containsAll: lookup(any, (list, args, scope) =>
    spread(args).every((item) => listHas(list, item, scope)),
  ),
  containsAny: lookup(any, (list, args, scope) =>
    spread(args).some((item) => listHas(list, item, scope)),
  ),
  filter: {
    arity: [1, 1],
    binds: ['value', 'index'],
    lazy: (list, [test], scope) => {
      const kept: Value[] = []
      each(list, test, scope, (result, item) => isTruthy(result) && kept.push(item))
      return kept
    },
  },
  map: {
    arity: [1, 1],
    binds: ['value', 'index'],
    lazy: (list, [convert], scope) => {
      const results: Value[] = []
      let size = 0
      each(list, convert, scope, (result) => {
        size += sizeOf(result)
        results.push(result)
        if (size > valueSizeMax) scope.budget.payFor(results)
      })
      return results
    },
  },
  reduce: {
    arity: [1, 2],
    binds: ['value', 'index', 'acc'],
    lazy: (list, [step, initial], scope) => {
      const outer = scope.acc
      scope.acc = initial?.(scope) ?? null
      each(list, step, scope, (result) => (scope.acc = result))
      const { acc } = scope
      scope.acc = outer
      return acc
    },
  },
  flat: row(0, 0, (list) => flat(list)),
  join: row(0, 1, (list, [given = ', ']) => {
    const separator = textIn(given)
    checkLength(separator.length * (list.length - 1))
    return list.map(textOf).join(separator)
  }),
  reverse: row(0, 0, (list) => list.toReversed()),
  slice: row(1, 2, (list, [from, to]) => list.slice(numberIn(from), numberIn(to))),
  sort: row(0, 0, (list, _, { budget }) => {
    budget.spend(list.length * Math.log2(list.length + 1))
    return sortValues(list)
  }),
  unique: row(0, 0, (list, _, { vault }) => distinct(vault, list)),
  min: row(0, 0, (list) => extreme(spread(list), -1)),
  max: row(0, 0, (list) => extreme(spread(list), 1)),
  sum: row(0, 0, (list) => sum(numbersOf(list))),
  mean: row(0, 0, (list) => mean(numbersOf(list))),
  median: row(0, 0, (list) => median(numbersOf(list))),
  stddev: row(0, 0, (list) => stddev(numbersOf(list))),
}

function lookup(most: number, run: (list: List, args: List, scope: Scope) => boolean): Row<List> {
  return { ...row(1, most, run), paysForSelf: true }
}

function each(
  list: List,
  evaluate: Evaluate | undefined,
  scope: Scope,
  take: (result: Value, item: Value) => unknown,
): void {
  const { value, index } = scope
  for (let at = 0; at < list.length; at++) {
    const item = list[at] ?? null
    scope.value = item
    scope.index = at
    take(evaluate?.(scope) ?? null, item)
  }
  scope.value = value
  scope.index = index
}

function flat(list: List): List {
  return list.flatMap((item) => (isList(item) ? flat(item) : [item]))
}

/** Whatever is no number is left out. */
export function numbersOf(list: List): readonly number[] {
  return spread(list).filter((item) => typeof item === 'number')
}

export function sum(numbers: readonly number[]): number | null {
  return finite(numbers.reduce((total, number) => total + number, 0))
}

export function mean(numbers: readonly number[]): number | null {
  return finite((sum(numbers) ?? Number.NaN) / numbers.length)
}

export function median(numbers: readonly number[]): number | null {
  const inOrder = Float64Array.from(numbers).sort()
  const half = numbers.length / 2
  return mean([...inOrder.slice(Math.max(0, Math.ceil(half) - 1), Math.floor(half) + 1)])
}

/** Of the population. */
export function stddev(numbers: readonly number[]): number | null {
  const middle = mean(numbers) ?? Number.NaN
  return finite(Math.sqrt(mean(numbers.map((number) => (number - middle) ** 2)) ?? Number.NaN))
}
