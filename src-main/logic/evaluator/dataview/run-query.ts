/** Runs a Dataview query to its columns and rows. */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { ViewProblem, ViewResult } from '../../../../src-shared/ipc/views.ts'
import { Fault, overLimit, type Source, withPosition } from '../../../../src-shared/views/faults.ts'
import { resultSizeMax } from '../../../../src-shared/views/limits.ts'
import { sizeOf } from '../budget.ts'
import { problemOf } from '../problems.ts'
import { Run, type Work } from '../run.ts'
import type { Environment } from '../scope.ts'
import type { Value } from '../values.ts'
import { type Compiled, compile } from './compile.ts'
import { notesFrom } from './from-clause.ts'
import { linkToFile } from './note-fields.ts'
import { parseInline, parseQuery, type Query } from './parse-query.ts'
import { checkRowCount, evaluateIn, stageOf } from './pipeline.ts'
import { type QueryRow, rowOf, taskRowsOf, withoutRows } from './rows.ts'
import { hintsFor, type UnknownPath } from './unknown-paths.ts'

interface QueryColumn {
  /** The title, with a number if another column has it too. */
  readonly key: string
  readonly title: string
  /** It has the link to each row's note. */
  readonly isNote: boolean
}

export interface QueryTable {
  readonly type: Query['type']
  readonly columns: readonly QueryColumn[]
  readonly rows: readonly { readonly row: QueryRow; readonly values: readonly (Value | Fault)[] }[]
  /** The number of rows before a `LIMIT` at the end. */
  readonly matching: number
  readonly problems: readonly ViewProblem[]
  /** Problems that a window does not show, because a notebook may just be empty for now. */
  readonly remarks?: readonly ViewProblem[]
  /** Only for a `tasks` fence, whose rows stay tasks when they are grouped. */
  readonly listing?: TaskListing
}

interface TaskListing {
  /** Their rows follow each other. */
  readonly groups: readonly { readonly value: string; readonly count: number }[]
  readonly counts: Required<ViewResult>['counts']
  /** The task's text and its note, as the window shows them. */
  valuesOf(row: QueryRow): readonly Value[]
}

export type QueryOutcome = Outcome<QueryTable, ViewProblem>

/** Turns a fault into a problem with its place. */
export function* outcomeOf(
  text: string,
  environment: Environment,
  evaluate: (source: Source, run: Run) => Work<QueryTable>,
): Work<QueryOutcome> {
  const source = { text, offset: 0, isVerbatim: true }
  try {
    return ok(yield* evaluate(source, new Run(environment, [])))
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    // A limit of the whole query has no expression to show.
    if (error.kind !== 'limit') withPosition(error, source, 0)
    return fail(problemOf(text, error))
  }
}

export function runQuery(text: string, environment: Environment): Work<QueryOutcome> {
  return outcomeOf(text, environment, queryTable)
}

/** One expression, as a table of one cell. Names without `this` are the note's too. */
export function runInline(text: string, environment: Environment): Work<QueryOutcome> {
  return outcomeOf(text, environment, function* (source, run) {
    const column = { title: 'value', evaluate: compile(parseInline(text), source) }
    const rows = yield* withValues([rowOf(environment.self)], [column], run)
    const [fault] = run.faults
    if (fault !== undefined) throw fault
    return { type: 'table', columns: [plainColumn(column)], rows, matching: 1, problems: [] }
  })
}

export function plainColumn({ title }: Column): QueryColumn {
  return { key: title, title, isNote: false }
}

function* queryTable(source: Source, run: Run): Work<QueryTable> {
  const query = parseQuery(source.text)
  const own = query.columns.map(({ name, expression }) => ({
    title: name,
    evaluate: compile(expression, source),
  }))
  const stages = query.clauses.map((clause) => stageOf(clause, source))
  const unknown: UnknownPath[] = []
  let rows = yield* firstRows(query, run, unknown)
  const hints = yield* hintsFor(unknown, run)
  let before = rows.length
  for (const stage of stages) {
    before = rows.length
    rows = yield* stage(rows, run)
  }
  const given = givenColumns(query)
  const all = [...given, ...own]
  const keys = distinctKeys([...own, ...given])
  return {
    type: query.type,
    columns: all.map((column) => ({
      key: keys.get(column) ?? '',
      title: column.title,
      isNote: column === noteColumn,
    })),
    rows: yield* withValues(rows, all, run),
    matching: query.clauses.at(-1)?.kind === 'limit' ? before : rows.length,
    problems: [...hints.problems, ...run.faults].map((fault) => problemOf(source.text, fault)),
    remarks: hints.remarks.map((fault) => problemOf(source.text, fault)),
  }
}

export function* firstRows(
  { type, from }: Pick<Query, 'type' | 'from'>,
  run: Run,
  unknown: UnknownPath[] = [],
): Work<readonly QueryRow[]> {
  const notes = yield* notesFrom(from, run, unknown)
  if (type !== 'task') return notes.map((file) => rowOf(file))
  checkRowCount(notes.reduce((count, file) => count + (file.annotations.tasks?.length ?? 0), 0))
  return notes.flatMap(taskRowsOf)
}

interface Column {
  readonly title: string
  readonly evaluate: Compiled
}

const noteColumn: Column = {
  title: 'File',
  evaluate: ({ row }) => row.file && linkToFile(row.file),
}

export const taskColumns: readonly Column[] = [
  { title: 'text', evaluate: ({ row }) => row.task?.text ?? null },
  { title: 'status', evaluate: ({ row }) => row.task?.status ?? null },
]

/** The columns that a query has without naming them. */
function givenColumns({ type, hasId, clauses }: Query): readonly Column[] {
  const last = clauses.findLast(({ kind }) => kind === 'group')
  if (!hasId) return []
  if (last?.kind !== 'group') return type === 'task' ? taskColumns : [noteColumn]
  const group: Column = { title: last.name, evaluate: ({ row }) => row.group?.key ?? null }
  return type === 'task' ? [group, { title: 'rows', evaluate: ({ row }) => tasksIn(row) }] : [group]
}

/** The rows of the tasks in a group, and in the groups within it. */
export function tasksIn(row: QueryRow): readonly QueryRow[] {
  return row.group === null ? [row] : row.group.rows.flatMap(tasksIn)
}

function distinctKeys(columns: readonly Column[]): ReadonlyMap<Column, string> {
  const titles = new Set(columns.map(({ title }) => title))
  const keys = new Map<Column, string>()
  const used = new Set<string>()
  for (const column of columns) {
    let key = column.title
    for (let count = 2; used.has(key) || (key !== column.title && titles.has(key)); count++)
      key = `${column.title} (${count})`
    used.add(key)
    keys.set(column, key)
  }
  return keys
}

export function* withValues(
  rows: readonly QueryRow[],
  columns: readonly Column[],
  run: Run,
): Work<QueryTable['rows']> {
  const filled: QueryTable['rows'][number][] = []
  let size = 0
  for (const row of rows) {
    if (run.isTurnOver) yield
    const values = columns.map(({ evaluate }) => {
      const value = evaluateIn(run, row, evaluate)
      return value instanceof Fault ? value : withoutRows(value)
    })
    for (const value of values) size += value instanceof Fault ? 1 : sizeOf(value)
    if (size > resultSizeMax) throw overLimit('resultSizeMax', resultSizeMax)
    filled.push({ row, values })
  }
  return filled
}
