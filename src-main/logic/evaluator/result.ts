/** A view as the window gets it. */
import type { ViewColumn, ViewRequest, ViewResult, ViewRow } from '../../../src-shared/ipc/views.ts'
import { Fault } from '../../../src-shared/views/faults.ts'
import {
  type ColumnName,
  optionsOf,
  readViewSpec,
  type ViewSpec,
} from '../../../src-shared/views/view-spec.ts'
import { datesOf, groupByDay } from './calendar.ts'
import { cellOf, mapRows, pictureOf, writtenForm } from './cells.ts'
import { findView, noSuchView, type Plan, planView } from './plan.ts'
import { problemOf } from './problems.ts'
import { fewValuesOf, propertyType } from './properties.ts'
import { Run, type Work } from './run.ts'
import type { Environment } from './scope.ts'
import { handPosition, type Rows, type Selection, select } from './select.ts'
import type { VaultFile } from './values.ts'

/** Everything but the cells, which are evaluated for the rows that are looked at. */
export interface OpenView {
  readonly source: string
  readonly environment: Environment
  readonly head: ViewResult
  /** Null: the view has failed. */
  readonly found: { plan: Plan; selection: Selection; faults: readonly Fault[] } | null
}

export const emptyResult: ViewResult = {
  views: [],
  index: -1,
  layout: 'table',
  options: optionsOf(),
  columns: [],
  groupBy: null,
  groups: [],
  sort: [],
  rows: [],
  total: 0,
  matching: 0,
  summaries: [],
  summaryNames: [],
  failure: null,
  problems: [],
}

export function* openView(
  { source, view: wanted, search }: Omit<ViewRequest, 'this'>,
  environment: Environment,
  reader: 'window' | 'script' = 'window',
): Work<OpenView> {
  const { vault } = environment
  let head = emptyResult
  try {
    const read = readViewSpec(source)
    if (!read.ok) throw read.error
    const spec = read.value
    const index = findView(spec, wanted)
    head = { ...head, index, views: spec.views.map(({ name, type }) => ({ name, type })) }
    const view = spec.views[index]
    if (view === undefined) throw noSuchView(wanted)
    const sort = view.sort.map(({ id, isDescending }) => ({ id, isDescending }))
    head = { ...head, layout: view.layout, options: view.options, sort }
    head = { ...head, summaryNames: [...spec.summaries.keys()] }
    const planned = planView(spec, view)
    const plan = reader === 'window' ? groupByDay(planned) : planned
    const run = new Run(environment, plan.faults)
    const selection = yield* select(plan, run, search)
    const describe = (name: ColumnName) =>
      describeColumn(spec, name, view.widths.get(name.id) ?? null, [selection.files, vault.files])
    const summariesOf = ({ summaries }: Rows) =>
      plan.summaries.map(
        (each, at) => each && { name: each.name, value: cellOf(vault, summaries[at] ?? null) },
      )
    const groupBy = plan.groupBy && describe(plan.groupBy)
    let end = 0
    const groups = selection.groups.map((group) => {
      const written = groupBy?.property === null ? undefined : writtenForm(group.value)
      const count = group.files.length
      end += count
      const place = { offset: end - count, count, summaries: summariesOf(group) }
      return {
        value: cellOf(vault, group.value),
        ...place,
        ...(written !== undefined && { written }),
      }
    })
    const counts = { total: selection.files.length, matching: selection.matching }
    const columns = view.columns.map(describe)
    head = { ...head, ...counts, columns, groupBy, groups, summaries: summariesOf(selection) }
    return { source, environment, head, found: { plan, selection, faults: run.faults } }
  } catch (error) {
    return { source, environment, head: toFailedResult(source, head, error), found: null }
  }
}

function toFailedResult(source: string, head: ViewResult, error: unknown): ViewResult {
  if (!(error instanceof Fault)) throw error
  return { ...head, total: 0, matching: 0, groups: [], failure: problemOf(source, error) }
}

export function* pageOf(view: OpenView, offset: number, limit: number): Work<ViewResult> {
  const { source, environment, head, found } = view
  if (found === null) return head
  const { columns, image, dates } = found.plan
  const run = new Run(environment, found.faults)
  const { handOrder } = found.selection
  const files = found.selection.files.slice(offset, offset + limit)
  try {
    const all = [...columns, ...(image === null ? [] : [image]), ...dates]
    const rows = yield* mapRows(run, all, files, (file, values): ViewRow => {
      const { path, name, target } = file
      const cells = columns.map(({ id }, at) =>
        cellOf(environment.vault, id === 'file.name' ? file : (values[at] ?? null)),
      )
      const placed = datesOf(environment.vault, dates, values.slice(all.length - dates.length))
      return {
        path,
        name,
        target,
        cells,
        image: image && pictureOf(run.scope, values[columns.length] ?? null),
        ...(placed && { dates: placed }),
        ...(handOrder !== null && { position: handPosition(file, handOrder) }),
      }
    })
    return { ...head, rows, problems: run.faults.map((fault) => problemOf(source, fault)) }
  } catch (error) {
    return toFailedResult(source, head, error)
  }
}

const fileTypes = new Map<string, ViewColumn['type']>([
  ['file.size', 'number'],
  ['file.ctime', 'datetime'],
  ['file.mtime', 'datetime'],
  ...['tags', 'links', 'embeds', 'backlinks'].map((name) => [`file.${name}`, 'list'] as const),
])

/** The type is that in the first of `samples` in which a note has the property. */
function describeColumn(
  { titles }: ViewSpec,
  { key, id }: ColumnName,
  width: number | null,
  samples: readonly (readonly VaultFile[])[],
): ViewColumn {
  const name = id.slice(id.indexOf('.') + 1)
  const property = id.startsWith('note.') ? name : null
  let type = fileTypes.get(id) ?? null
  for (const files of property === null ? [] : samples) type ??= propertyType(files, name)
  const title = titles.get(id) || (id.startsWith('file.') ? `file ${name}` : name)
  const column = { key, id, title, property, type: type ?? 'text', width }
  if (property === null || column.type !== 'text') return column
  const fewValues = type === null ? 0 : fewValuesOf(samples.at(-1) ?? [], name)
  return fewValues === null ? column : { ...column, fewValues }
}
