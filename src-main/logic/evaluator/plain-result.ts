/** A view as plain JSON, for the local API. */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { ViewProblem } from '../../../src-shared/ipc/views.ts'
import { Fault } from '../../../src-shared/views/faults.ts'
import { mapRows } from './cells.ts'
import { problemOf } from './problems.ts'
import type { OpenView } from './result.ts'
import { Run, type Work } from './run.ts'
import type { Rows } from './select.ts'
import { type Json, jsonOf } from './text.ts'
import type { Value } from './values.ts'

type Cells = Readonly<Record<string, Json>>

export interface PlainView {
  readonly view: string
  readonly columns: readonly string[]
  readonly titles: readonly string[]
  readonly rows: readonly (
    | { path: string; noteId: string | null; cells: Cells; task?: string }
    /** A group of a Dataview query. */
    | { path: null; noteId: null; cells: Cells }
  )[]
  /** Before the view's limit. */
  readonly total: number
  readonly groups: readonly { value: Json; count: number; summaries: Cells }[]
  readonly summaries: Cells
  readonly problems: readonly ViewProblem[]
  readonly cutNotes?: readonly string[]
}

/** A script gets no rows from a view that is wrongly written. A cell that fails for its note's values is null. */
export function* plainView(view: OpenView): Work<Outcome<PlainView, ViewProblem>> {
  const { source, environment, head, found } = view
  if (found === null) return fail(head.failure as ViewProblem)
  const { plan, selection } = found
  const json = (value: Value | Fault = null) => (value instanceof Fault ? null : jsonOf(value))
  const summariesOf = ({ summaries }: Rows): Cells =>
    Object.fromEntries(
      plan.columns.flatMap(({ key }, at) =>
        plan.summaries[at] ? [[key, json(summaries[at])]] : [],
      ),
    )
  try {
    if (plan.faults[0] !== undefined) throw plan.faults[0]
    const run = new Run(environment, found.faults)
    const rows = yield* mapRows(run, plan.columns, selection.files, ({ path, target }, values) => ({
      path,
      noteId: target.kind === 'note' ? target.id : null,
      cells: Object.fromEntries(plan.columns.map(({ key }, at) => [key, json(values[at])])),
    }))
    return ok({
      view: plan.view.name,
      columns: head.columns.map(({ key }) => key),
      titles: head.columns.map(({ title }) => title),
      rows,
      total: selection.matching,
      groups: selection.groups.map((group) => ({
        value: json(group.value),
        count: group.files.length,
        summaries: summariesOf(group),
      })),
      summaries: summariesOf(selection),
      problems: run.faults.map((fault) => problemOf(source, fault)),
    })
  } catch (error) {
    if (error instanceof Fault) return fail(problemOf(source, error))
    throw error
  }
}
