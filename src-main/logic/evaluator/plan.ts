/** Compiles one view of a view spec. Only what the view uses is compiled, so a fault elsewhere does not touch it. */
import { message } from '../../../src-shared/i18n/message.ts'
import {
  attempt,
  Fault,
  overLimit,
  type Source,
  shorten,
} from '../../../src-shared/views/faults.ts'
import { columnsMax, sortKeysMax } from '../../../src-shared/views/limits.ts'
import type { ColumnName, Filter, View, ViewSpec } from '../../../src-shared/views/view-spec.ts'
import { Compiler } from './compile.ts'
import type { Evaluate, Scope } from './scope.ts'
import { builtInSummaries } from './summaries.ts'
import { isTruthy } from './values.ts'

export interface Column extends ColumnName {
  readonly evaluate: Evaluate
}

export interface SortColumn extends Column {
  readonly isDescending: boolean
}

export interface Plan {
  readonly spec: ViewSpec
  readonly view: View
  readonly matches: (scope: Scope) => boolean
  readonly columns: readonly Column[]
  /** One for each column. */
  readonly summaries: readonly ({ readonly name: string; readonly evaluate: Evaluate } | null)[]
  readonly sort: readonly SortColumn[]
  readonly groupBy: SortColumn | null
  readonly image: Column | null
  readonly dates: readonly Column[]
  /** Of columns and summaries. Their functions throw them. */
  readonly faults: readonly Fault[]
}

/** -1 if there is none. The exact name goes before one in another case, and that before a former one. */
export function findView({ views }: ViewSpec, wanted: string | number = 0): number {
  if (typeof wanted === 'number') return wanted < views.length ? wanted : -1
  const loose = (name: string) => name.normalize().trim().toLowerCase()
  const isMeant = (name: string) => loose(name) === loose(wanted)
  const found = [
    views.findIndex(({ name }) => name === wanted),
    views.findIndex(({ name }) => isMeant(name)),
    views.findIndex(({ formerNames }) => formerNames.some(isMeant)),
  ]
  return found.find((index) => index >= 0) ?? -1
}

export function noSuchView(wanted: string | number | undefined): Fault {
  const name = shorten(String(wanted))
  return new Fault('written', message('view.no-view', 'There is no view “{name}”.', { name }), 0)
}

/** Throws a `Fault` if the view cannot have rows. */
export function planView(spec: ViewSpec, view: View): Plan {
  if (view.columns.length > columnsMax) throw overLimit('columnsMax', columnsMax, view.offset)
  if (view.sort.length > sortKeysMax) throw overLimit('sortKeysMax', sortKeysMax, view.offset)
  const compiler = new Compiler(spec.formulas)
  const filters = [spec.filter, view.filter].filter((filter) => filter !== null)
  const matches = compileFilter(compiler, { kind: 'and', filters })
  const faults = new Set<Fault>()
  const deferFault = (offset: number, compile: () => Evaluate): Evaluate => {
    const result = attempt(compile)
    if (!(result instanceof Fault)) return result
    result.at ??= offset
    if (result.kind === 'limit') throw result
    faults.add(result)
    return () => {
      throw result
    }
  }
  const column = <Name extends ColumnName>(name: Name): Name & Column => ({
    ...name,
    evaluate: deferFault(name.offset, () => compiler.column(name.id)),
  })
  // Real view specs still sort by formulas that were deleted.
  const exists = ({ id }: ColumnName) =>
    !id.startsWith('formula.') || spec.formulas.has(id.slice(8))
  const { image } = view.options
  return {
    spec,
    view,
    matches,
    columns: view.columns.map(column),
    summaries: view.columns.map(({ id }) => {
      const name = view.summaries.get(id)
      if (name === undefined || name.text === '') return null
      const evaluate = deferFault(name.offset, () => compileSummary(compiler, spec, name))
      return { name: name.text, evaluate }
    }),
    sort: view.sort.filter(exists).map(column),
    groupBy: view.groupBy && column(view.groupBy),
    image: image === null ? null : column({ key: image, id: image, offset: view.offset }),
    dates: view.dates.map(column),
    faults: [...faults],
  }
}

function compileSummary(compiler: Compiler, spec: ViewSpec, { text }: Source): Evaluate {
  const own = spec.summaries.get(text)
  const evaluate = own
    ? compiler.expression(own, ['values'])
    : builtInSummaries.get(text.toLowerCase())
  if (evaluate !== undefined) return evaluate
  const name = shorten(text)
  throw new Fault('written', message('view.no-summary', 'There is no summary “{name}”.', { name }))
}

function compileFilter(compiler: Compiler, filter: Filter): (scope: Scope) => boolean {
  if (filter.kind === 'invalid') throw filter.fault
  if (filter.kind === 'expression') {
    const evaluate = compiler.expression(filter.source)
    return (scope) => isTruthy(evaluate(scope))
  }
  const tests = filter.filters.map((each) => compileFilter(compiler, each))
  const { kind } = filter
  // The first test that gives `decisive` settles the group. An empty group lets everything through.
  const decisive = kind !== 'and'
  return (scope) => {
    scope.budget.spend(1)
    for (const test of tests) if (test(scope) === decisive) return kind === 'or'
    return kind !== 'or' || tests.length === 0
  }
}
