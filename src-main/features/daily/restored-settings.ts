/** Keeps the journal together when Go back in time returns its notes to the notebook that they were in. */
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import type { Result } from '../../core/requests/errors.ts'
import { PeriodicNotes } from '../../logic/periodic/periodic-notes.ts'
import { recordsIn } from '../../logic/periodic/setting-records.ts'
import { type DailyPorts, periodicNotesOf } from './note-finder.ts'
import { saveSetting } from './settings.ts'

interface NotebookMove {
  readonly from: string | null
  readonly to: string | null
}

/**
 * A setting gets the notebook that it had at the moment, if notes have moved there from the one that it has now. `then`: the fields
 * of all notes at that moment. Resolves to the undo, which leaves a notebook that was chosen since.
 */
export async function restoreSettings(
  ports: DailyPorts,
  then: readonly FieldMap[],
  moves: readonly NotebookMove[],
): Result<() => Result<null>> {
  const records = recordsIn(then)
  const made = new Map<Period, NotebookMove>()
  for (const period of ['day', 'week'] as const) {
    const from = periodicNotesOf(ports, period).setting.notebook
    const to = new PeriodicNotes(period, records).setting.notebook
    if (from === to || !moves.some((each) => isIn(each.from, from) && isIn(each.to, to))) continue
    const saved = await moveSetting(ports, period, { from, to })
    if (!saved.ok) return fail(saved.error)
    made.set(period, { from, to })
  }
  return ok(async () => {
    for (const [period, { from, to }] of made) {
      const saved = await moveSetting(ports, period, { from: to, to: from })
      if (!saved.ok) return saved
    }
    return ok(null)
  })
}

function isIn(notebook: string | null, home: string | null): boolean {
  return home === null ? notebook === null : isInNotebook(notebook, home)
}

async function moveSetting(
  ports: DailyPorts,
  period: Period,
  { from, to }: NotebookMove,
): Result<null> {
  const { setting } = periodicNotesOf(ports, period)
  if (setting.notebook !== from) return ok(null)
  return saveSetting(ports, { ...setting, notebook: to }, { ms: 0 })
}
