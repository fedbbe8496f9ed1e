/** Reads and saves the settings of daily and weekly notes. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { PeriodicNames } from '../../../src-shared/daily/periodic-names.ts'
import { settingProblem } from '../../../src-shared/daily/setting-problem.ts'
import { usualNames } from '../../../src-shared/daily/templates.ts'
import type { Period, PeriodicSetting } from '../../../src-shared/ipc/periodic.ts'
import type { WeekRule } from '../../../src-shared/time/weeks.ts'
import { keepDate, settingEdit, withMetadataEdits } from '../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { templateMark } from '../../logic/edits/template-creation.ts'
import { PeriodicNotes } from '../../logic/periodic/periodic-notes.ts'
import { recordOf, recordsIn } from '../../logic/periodic/setting-records.ts'
import { allRecords, type DailyPorts, namedNotes, ownId, templateOf } from './note-finder.ts'

export interface CurrentSettings extends Readonly<Record<Period, PeriodicSetting>> {
  /** Null: nothing was set. */
  readonly weeks: WeekRule | null
}

export function currentSettings(ports: DailyPorts): CurrentSettings {
  const records = allRecords(ports)
  const day = new PeriodicNotes('day', records).setting
  const week = new PeriodicNotes('week', records).setting
  return { day, week, weeks: records.length === 0 ? null : week.weeks }
}

/** The settings with a new record on top, which is not stored yet. */
export function withSetting(ports: DailyPorts, setting: PeriodicSetting): PeriodicNotes {
  const records = allRecords(ports)
  const order = Math.max(Date.parse(ports.clock.wall()), (records[0]?.order ?? 0) + 1)
  const { weeks } = new PeriodicNames(setting)
  return new PeriodicNotes(setting.period, [recordOf({ ...setting, weeks }, order), ...records])
}

/** Stores it on the template and on the latest note, so that it outlasts either. If there is neither, an empty template is made. */
export async function saveSetting(
  ports: DailyPorts,
  setting: PeriodicSetting,
  wait: Wait,
): Result<null> {
  const problem = settingProblem(setting)
  if (problem !== null) return failWith('does-not-fit', problem)
  const periodic = withSetting(ports, setting)
  const holders = await holdersOf(ports, periodic)
  if (holders.length === 0) {
    const template = { title: usualNames[setting.period], body: '', tags: [], origin: null }
    const fields = { notebook: 'Templates', ...templateMark('') }
    const id = ownId(ports, setting.period, 'template')
    // Of two creations apart one is dropped with its fields, so the records follow as edits.
    const created = await (ports.view.summary(id)?.trashed
      ? ports.writes().editMetadata(id, { kind: 'restore' }, wait)
      : ports.writes().createOnce({ ...template, fields }, wait, id))
    if (!created.ok) return created
    holders.push(id)
  }
  for (const id of holders) {
    const edits = holdingEdits(ports, id, periodic)
    const holding: Edit = (document, at) =>
      keepDate(document, withMetadataEdits(document, edits, at), at)
    const written = await ports.writes().change(id, holding, wait)
    if (!written.ok) return written
  }
  return ok(null)
}

/** The template and the latest note, as far as they exist. */
export async function holdersOf(ports: DailyPorts, periodic: PeriodicNotes): Promise<NoteId[]> {
  const named = await namedNotes(ports, periodic)
  const latest = named.get([...named.keys()].sort().at(-1) ?? '')?.[0]
  return [templateOf(ports, periodic.setting), latest].flatMap((note) => note?.id ?? [])
}

/** Gives the note the records that count, and then drops its others of that period. */
export function holdingEdits(
  { view }: DailyPorts,
  id: NoteId,
  { records, setting }: PeriodicNotes,
): ReturnType<typeof settingEdit>[] {
  const fields = view.metadata(id)?.fields ?? {}
  const added = records.filter(({ field }) => fields[field] === undefined)
  const outdated = recordsIn([fields]).filter(
    (old) =>
      old.setting.period === setting.period &&
      old.order < (records[0]?.order ?? 0) &&
      !records.some(({ field }) => field === old.field),
  )
  return [
    ...added.map(({ field, value }) => settingEdit({ field, value })),
    ...outdated.map(({ field }) => settingEdit({ field, value: null })),
  ]
}
