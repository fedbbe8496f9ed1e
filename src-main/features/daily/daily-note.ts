/** Finds or creates the note of a day or a week. */

import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { dateAt } from '../../../src-shared/daily/periodic-names.ts'
import { type Filled, fillTemplate } from '../../../src-shared/daily/templates.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import type { DailyNote } from '../../../src-shared/ipc/daily.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import { type LocalTime, localTimeOf } from '../../../src-shared/time/local-time.ts'
import { type WeekRule, weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Result } from '../../core/requests/errors.ts'
import {
  allowsNotebook,
  beyondLimit,
  type NotebookLimit,
} from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { templateMark } from '../../logic/edits/template-creation.ts'
import { PeriodicNotes } from '../../logic/periodic/periodic-notes.ts'
import { recordOf } from '../../logic/periodic/setting-records.ts'
import {
  allRecords,
  type DailyPorts,
  namedNotes,
  ownId,
  periodicNotesOf,
  templateOf,
} from './note-finder.ts'

/** What it lacks is taken from the device's clock, time zone and region. */
interface DayRequest extends Partial<LocalTime> {
  readonly period?: Period
  /** The weeks of the user's region. */
  readonly region?: WeekRule
  /** A note outside them is refused, and a template outside them is not used. */
  readonly notebooks?: NotebookLimit
}

export interface OpenedDay extends DailyNote {
  /** Null: nothing had to be written. */
  readonly written: Written | null
  /** For the window, if the new note's template places the cursor or has commands that stay as written. */
  readonly template?: Omit<Filled, 'text'>
}

export async function openDailyNote(
  ports: DailyPorts,
  request: DayRequest,
  wait: Wait,
): Result<OpenedDay> {
  const { view, documents, links } = ports
  const now = localTimeOf(new Date(ports.clock.wall()))
  const { period = 'day', time = now.time } = request
  const days = periodicNotesOf(ports, 'day')
  const periodic = period === 'day' ? days : weeklyNotes(ports, request.region)
  const { names, setting } = periodic
  const date = names.startOf(request.date ?? now.date)
  const key = names.keyOf(date)
  const id = ownId(ports, period, key)
  const existing = view.summary(id)
  // An imported vault has daily notes with other ids.
  const found =
    existing?.trashed === false ? existing : (await namedNotes(ports, periodic)).get(key)
  const notebook = notebookOfPath(periodic.pathOf(date))
  const isAllowed = (note: { readonly notebook: string | null }): boolean =>
    allowsNotebook(request.notebooks, note.notebook)
  if (!isAllowed(found ?? existing ?? { notebook }))
    return fail(beyondLimit(`The note of that ${period} belongs`))
  if (found !== undefined) return ok({ id: found.id, date, state: 'found', written: null })

  const chosen = templateOf(ports, setting)
  const template = chosen !== null && isAllowed(chosen) ? chosen : null
  const text = existing !== null || template === null ? null : await links.notes.text(template.id)
  const title = names.titleOf(date)
  const titleOfDay = (ms: number): string => days.names.titleOf(dateAt(ms))
  const values = { date, time, title, notebook, weeks: names.weeks, titleOfDay }
  const { text: body, ...hints } = fillTemplate(text ?? '', values)
  const state = existing !== null ? 'restored' : documents.isIdTaken(id) ? 'found' : 'created'
  const tags = template?.tags.slice(0, tagsMax) ?? []
  // Each new note holds the setting too, so that no single deletion loses it.
  const fields = periodic.records
    .slice(0, 1)
    .reduce(withField, { ...toStoredFields({ notebook }), ...templateMark(body) })
  const creation = { title, body, tags, fields, origin: null }
  const written = await (state === 'restored'
    ? ports.writes().editMetadata(id, { kind: 'restore' }, wait)
    : ports.writes().createOnce(creation, wait, id))
  if (!written.ok) return written
  const opened = { id, date, state, written: written.value } as const
  const hasHints = state === 'created' && (hints.cursor !== null || hints.skipped > 0)
  return ok(hasHints ? { ...opened, template: hints } : opened)
}

/** Without a setting, the first weekly note fixes its region's weeks for all devices. Any setting that a user saves goes before. */
function weeklyNotes(ports: DailyPorts, region: WeekRule | undefined): PeriodicNotes {
  const records = allRecords(ports)
  const periodic = new PeriodicNotes('week', records)
  if (periodic.isSet) return periodic
  const weeks = records[0]?.setting.weeks ?? region ?? weeksOfRegion(userRegion())
  return new PeriodicNotes('week', [recordOf({ ...periodic.setting, weeks }, 0), ...records])
}
