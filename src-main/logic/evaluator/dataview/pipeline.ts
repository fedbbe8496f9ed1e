/** Runs the clauses of a query, each on the rows of the one before. */

import {
  Fault,
  overLimit,
  type Source,
  withPosition,
  wrongType,
} from '../../../../src-shared/views/faults.ts'
import { queryRowsMax } from '../../../../src-shared/views/limits.ts'
import type { Expression } from '../expression.ts'
import type { Run, Work } from '../run.ts'
import { isList, typeOf, type Value } from '../values.ts'
import { type Compiled, compile } from './compile.ts'
import { compare, isTrue } from './operators.ts'
import type { Clause } from './parse-query.ts'
import { type QueryRow, rowOf } from './rows.ts'

type Rows = readonly QueryRow[]
export type Stage = (rows: Rows, run: Run) => Work<Rows>

/** What entering a row takes, and what a row that is made takes in memory. */
const rowSteps = 4

/** The value for one row. A fault is noted in the run. */
export function evaluateIn(run: Run, row: QueryRow, compiled: Compiled): Value | Fault {
  const scope = run.scope.enter(row.file)
  scope.budget.spend(rowSteps)
  return run.evaluate(() => compiled({ row, scope, hasGap: false }))
}

/** A value that fails counts as null. */
function valueFor(run: Run, row: QueryRow, compiled: Compiled): Value {
  const value = evaluateIn(run, row, compiled)
  return value instanceof Fault ? null : value
}

export function checkRowCount(count: number): void {
  if (count > queryRowsMax) throw overLimit('queryRowsMax', queryRowsMax)
}

export function stageOf(clause: Clause, source: Source): Stage {
  if (clause.kind === 'sort') {
    const keys = clause.keys.map(({ expression }) => compile(expression, source))
    const signs = clause.keys.map(({ isDescending }) => (isDescending ? -1 : 1))
    return function* (rows, run) {
      return (yield* sortRows(rows, keys, signs, run)).map(({ row }) => row)
    }
  }
  const compiled = compile(clause.expression, source)
  switch (clause.kind) {
    case 'where':
      return (rows, run) => filterRows(rows, compiled, run)
    case 'limit':
      return (rows, run) => limitRows(rows, countIn(compiled, clause.expression, source), run)
    case 'flatten':
      return (rows, run) => flattenRows(rows, compiled, clause.name, run)
    case 'group':
      return (rows, run) => groupRows(rows, compiled, clause.name, run)
  }
}

export function* filterRows(rows: Rows, condition: Compiled, run: Run): Work<Rows> {
  const test: Compiled = (context) => isTrue(condition(context)) && !context.hasGap
  const kept: QueryRow[] = []
  let failure = null as Fault | null
  let hasPassed = false
  for (const row of rows) {
    if (run.isTurnOver) yield
    const isMatch = evaluateIn(run, row, test)
    if (isMatch instanceof Fault) failure ??= isMatch
    else hasPassed = true
    if (isMatch === true) kept.push(row)
  }
  // A condition that fits no row at all is wrong, and not just the notes.
  if (failure !== null && !hasPassed) throw failure
  return kept
}

function countIn(compiled: Compiled, { at }: Expression, source: Source): Compiled {
  return (context) => {
    const count = compiled(context)
    if (typeof count === 'number') return count
    throw withPosition(wrongType('number', typeOf(count)), source, at)
  }
}

function* limitRows(rows: Rows, amount: Compiled, run: Run): Work<Rows> {
  if (run.isTurnOver) yield
  const count = evaluateIn(run, rowOf(null), amount)
  if (count instanceof Fault) throw count
  run.scope.budget.spend(rows.length >> 4)
  return rows.slice(0, Math.max(0, Number(count)))
}

export function* flattenRows(rows: Rows, list: Compiled, name: string, run: Run): Work<Rows> {
  const all: QueryRow[] = []
  for (const row of rows) {
    const value = valueFor(run, row, list)
    for (const item of isList(value) ? value : [value]) {
      run.scope.budget.spend(rowSteps * (1 + row.entries.size))
      checkRowCount(all.push({ ...row, entries: new Map(row.entries).set(name, item) }))
      if (run.isTurnOver) yield
    }
    if (run.isTurnOver) yield
  }
  return all
}

function* groupRows(rows: Rows, by: Compiled, name: string, run: Run): Work<Rows> {
  const { scope } = run
  const groups: { readonly key: Value; readonly rows: QueryRow[] }[] = []
  for (const { row, values } of yield* sortRows(rows, [by], [1], run)) {
    if (run.isTurnOver) yield
    const [key = null] = values
    const last = groups.at(-1)
    if (last !== undefined && compare(last.key, key, scope.enter(null)) === 0) last.rows.push(row)
    else groups.push({ key, rows: [row] })
  }
  return groups.map((group) => {
    const entries = new Map(Object.entries<Value>(group)).set(name, group.key)
    // Reading the rows bounds how deeply groups nest.
    scope.enter(null).budget.read(group.rows)
    return { ...rowOf(null), entries, group }
  })
}

interface Keyed {
  readonly row: QueryRow
  readonly values: readonly Value[]
}

/** A stable merge sort, because the built-in one cannot pause. */
export function* sortRows(
  rows: Rows,
  keys: readonly Compiled[],
  signs: readonly number[],
  run: Run,
): Work<readonly Keyed[]> {
  let all: Keyed[] = []
  for (const row of rows) {
    if (run.isTurnOver) yield
    all.push({ row, values: keys.map((key) => valueFor(run, row, key)) })
  }
  const isAfter = (a: Keyed, b: Keyed): boolean => {
    const scope = run.scope.enter(null)
    for (const [at, sign] of signs.entries()) {
      const order = compare(a.values[at] ?? null, b.values[at] ?? null, scope)
      if (order !== 0) return order * sign > 0
    }
    return false
  }
  for (let width = 1; width < all.length; width *= 2) {
    const merged: Keyed[] = []
    for (let start = 0; start < all.length; start += 2 * width) {
      const middle = Math.min(start + width, all.length)
      const end = Math.min(middle + width, all.length)
      for (let left = start, right = middle; merged.length < end;) {
        if (run.isTurnOver) yield
        const isRight =
          left === middle || (right < end && isAfter(all[left] as Keyed, all[right] as Keyed))
        merged.push(all[isRight ? right++ : left++] as Keyed)
      }
    }
    all = merged
  }
  return all
}
