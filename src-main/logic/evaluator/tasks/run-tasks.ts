/** Runs a `tasks` fence on the rows and the pipeline of Dataview's `TASK`. */
import { overLimit, type Source } from '../../../../src-shared/views/faults.ts'
import { unicodeClassesMax } from '../../../../src-shared/views/limits.ts'
import type { Compiled } from '../dataview/compile.ts'
import { filterRows, flattenRows, sortRows } from '../dataview/pipeline.ts'
import type { QueryRow } from '../dataview/rows.ts'
import {
  firstRows,
  outcomeOf,
  plainColumn,
  type QueryOutcome,
  type QueryTable,
  taskColumns,
  withValues,
} from '../dataview/run-query.ts'
import { problemOf } from '../problems.ts'
import { problemsMax, type Run, type Work } from '../run.ts'
import type { Environment } from '../scope.ts'
import type { DateValue, Value } from '../values.ts'
import type { FilterContext } from './filters.ts'
import { shownValues } from './layout.ts'
import { defaultSortKeys, type Group } from './orders.ts'
import { type Plan, planOf } from './plan.ts'
import { type Task, taskOf } from './task.ts'

type Rows = readonly QueryRow[]

export function runTasks(text: string, environment: Environment): Work<QueryOutcome> {
  return outcomeOf(text, environment, taskTable)
}

function compileForTask(evaluate: (task: Task, now: DateValue) => Value): Compiled {
  return ({ row, scope }) => evaluate(taskOf(row), scope.now)
}

function* taskTable({ text }: Source, run: Run): Work<QueryTable> {
  const all = yield* firstRows({ type: 'task', from: null }, run)
  const plan = yield* planOf(text, yield* contextOf(all, run), run)
  const isFound = compileForTask((task) => plan.filters.every((filter) => filter(task)))
  const found = yield* filterRows(all, isFound, run)
  const sorts = [...plan.sorts, ...defaultSortKeys.map((key) => ({ key, sign: 1 }))]
  const keys = sorts.map(({ key }) => compileForTask(key))
  const signs = sorts.map(({ sign }) => sign)
  const first = (yield* sortRows(found, keys, signs, run))
    .slice(0, plan.limit)
    .map(({ row }) => row)
  const groups = yield* groupsOf(first, plan, run)
  const rows = plan.groups.length === 0 ? first : [...groups.values()].flat()
  const counts = { total: new Set(rows.map(({ task }) => task)).size, matching: found.length }
  return {
    type: 'task',
    columns: taskColumns.map(plainColumn),
    rows: yield* withValues(rows, taskColumns, run),
    matching: found.length,
    problems: plan.remarks.slice(0, problemsMax).map((remark) => problemOf(text, remark)),
    listing: {
      groups: Array.from(groups, ([value, { length }]) => ({ value, count: length })),
      counts: plan.hidden.has('task count') ? null : counts,
      valuesOf: (row) => shownValues(taskOf(row), plan, run.scope.now),
    },
  }
}

function* contextOf(rows: Rows, run: Run): Work<FilterContext> {
  const openIds = new Set<string>()
  const awaitedIds = new Set<string>()
  for (const row of rows) {
    if (run.isTurnOver) yield
    const { text, status, fields, dependsOn } = taskOf(row)
    run.scope.enter(row.file).budget.read(text)
    if (status.isDone) continue
    if (fields.id !== null) openIds.add(fields.id.text)
    for (const id of dependsOn) awaitedIds.add(id)
  }
  let classes = 0
  const onUnicodeClass = (): void => {
    if (++classes > unicodeClassesMax) throw overLimit('unicodeClassesMax', unicodeClassesMax)
  }
  return { scope: run.scope, openIds, awaitedIds, onUnicodeClass }
}

/** By heading. That of a group within others starts with theirs. */
function* groupsOf(tasks: Rows, plan: Plan, run: Run): Work<ReadonlyMap<string, Rows>> {
  const groups = new Map<string, QueryRow[]>()
  if (plan.groups.length === 0 || plan.groupLimit === 0) return groups
  let rows = tasks
  const keys: Compiled[] = []
  for (const { grouping } of plan.groups) {
    const name = String(keys.length)
    rows = yield* flattenRows(rows, compileForTask(grouping), name, run)
    keys.push(({ row }) => row.entries.get(name) ?? null)
  }
  for (const row of rows) {
    const heading = headingOf(row)
    const group = groups.get(heading) ?? []
    groups.set(heading, group)
    if (group.length < plan.groupLimit) group.push(row)
  }
  const firsts = [...groups.values()].flatMap((group) => group.slice(0, 1))
  const signs = plan.groups.map(({ sign }) => sign)
  const headings = (yield* sortRows(firsts, keys, signs, run)).map(({ row }) => headingOf(row))
  return new Map(headings.map((heading) => [heading, groups.get(heading) ?? []]))
}

function headingOf({ entries }: QueryRow): string {
  return Array.from(entries.values(), (group) => (group as Group)[1]).join(' › ')
}
