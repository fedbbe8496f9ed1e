/** Finds the queries and view specs that Quire refuses whatever the notes hold, by running them on no notes. */
import { runSteps } from '../../../src-shared/basics/time-slices.ts'
import { readField, type Text } from '../../../src-shared/i18n/fields.ts'
import { viewSpecFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import { attempt, Fault } from '../../../src-shared/views/faults.ts'
import { readViewSpec } from '../../../src-shared/views/view-spec.ts'
import { compile } from './dataview/compile.ts'
import { parseInline } from './dataview/parse-query.ts'
import { runQuery } from './dataview/run-query.ts'
import { fromEpoch } from './dates.ts'
import { planView } from './plan.ts'
import { eachQuery, type Query } from './query-names.ts'
import type { Environment } from './scope.ts'
import { runTasks } from './tasks/run-tasks.ts'

const noNotes: Environment = {
  vault: { files: [], resolve: () => null, backlinks: () => [] },
  self: null,
  now: fromEpoch(0),
}

/** A template or the note fills it in, so what it stands in cannot be judged here. */
const placeholder = /<%|\{\{/

/** The reason for each query in the note that is refused. */
export function refusalsInNote(text: string): readonly Text[] {
  const specs = viewSpecFencesIn(text).filter(({ yaml }) => !placeholder.test(yaml))
  return [
    ...[...eachQuery(text)].flatMap((query) => refusalOf(query) ?? []),
    ...specs.flatMap(({ yaml }) => refusalsInViewSpec(yaml)),
  ]
}

/** The reason for each view that has no rows, and for each column that has no values. */
export function refusalsInViewSpec(yaml: string): readonly Text[] {
  const spec = readViewSpec(yaml)
  if (!spec.ok) return [spec.error.text]
  return spec.value.views
    .flatMap((view) => attempt(() => planView(spec.value, view).faults))
    .map(({ text }) => text)
}

function refusalOf({ language, source }: Query): Text | null {
  if (language !== 'tasks' && placeholder.test(source)) return null
  if (language === 'inline') {
    const where = { text: source, offset: 0, isVerbatim: true }
    const compiled = attempt(() => compile(parseInline(source), where))
    return compiled instanceof Fault ? compiled.text : null
  }
  const lines = source.split(/(?<!\\\r?)\n/).filter((line) => !placeholder.test(line))
  const outcome = runSteps((language === 'tasks' ? runTasks : runQuery)(lines.join('\n'), noNotes))
  return outcome.ok ? null : readField(outcome.error, 'message')
}
