/** Finds or creates the note of a day or a week. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { dateAt } from '../../../src-shared/daily/periodic-names.ts'
import type { Answers, Question } from '../../../src-shared/daily/questions.ts'
import { type Filled, fillTemplate, withoutName } from '../../../src-shared/daily/templates.ts'
import type { DailyNote } from '../../../src-shared/ipc/daily.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import { type LocalTime, localTimeOf } from '../../../src-shared/time/local-time.ts'
import type { WeekRule } from '../../../src-shared/time/weeks.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Result } from '../../core/requests/errors.ts'
import {
  allowsNotebook,
  beyondLimit,
  type NotebookLimit,
} from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { templateMark } from '../../logic/edits/template-creation.ts'
import {
  type DailyPorts,
  namedNotes,
  ownId,
  periodicNotesOf,
  templateOf,
  weeklyNotes,
} from './note-finder.ts'

/** What it lacks is taken from the device's clock, time zone and region. */
interface DayRequest extends Partial<LocalTime> {
  readonly period?: Period
  /** The weeks of the user's region. */
  readonly region?: WeekRule
  /** A note outside them is refused, and a template outside them is not used. */
  readonly notebooks?: NotebookLimit
  /** To the template's questions. Without them, each gets its default. */
  readonly answers?: Answers
}

export interface OpenedDay extends DailyNote {
  /** Null: nothing had to be written. */
  readonly written: Written | null
  /** For the window, if the new note's template places the cursor or has commands that stay as written. */
  readonly template?: Pick<Filled, 'cursor' | 'skipped'>
}

/** What the template asks, if the note has yet to be made from it. */
export async function dailyQuestions(
  ports: DailyPorts,
  request: DayRequest,
): Promise<readonly Question[]> {
  const day = await findDay(ports, request)
  return (day.found ?? day.existing) === null
    ? (await templateFor(ports, day)).fill().questions
    : []
}

export async function openDailyNote(
  ports: DailyPorts,
  request: DayRequest,
  wait: Wait,
): Result<OpenedDay> {
  const day = await findDay(ports, request)
  const { id, found, existing, periodic } = day
  const { date, title, notebook } = day.values
  if (!day.isAllowed(found ?? existing ?? { notebook }))
    return fail(beyondLimit(`The note of that ${periodic.setting.period} belongs`))
  const { answers } = request
  if (found !== null && answers === undefined)
    return ok({ id: found.id, date, state: 'found', written: null })

  const { tags, fill } = await templateFor(ports, day)
  const bare = fill()
  const { text, cursor, skipped } = answers === undefined ? bare : fill(answers)
  // Answers are the user's words. They follow as an edit, which is merged if the note was made elsewhere too.
  const addAnswers = (to: NoteId) =>
    ports.writes().mergeText(to, { base: bare.text, body: text }, wait)
  if (found !== null) {
    const merged = await addAnswers(found.id)
    return merged.ok ? ok({ id: found.id, date, state: 'found', written: merged.value }) : merged
  }
  const state = existing !== null ? 'restored' : ports.documents.isIdTaken(id) ? 'found' : 'created'
  // Each new note holds the setting too, so that no single deletion loses it.
  const fields = periodic.records
    .slice(0, 1)
    .reduce(withField, { ...toStoredFields({ notebook }), ...templateMark(bare.text) })
  const creation = { title, body: bare.text, tags, fields, origin: null }
  const made = await (state === 'restored'
    ? ports.writes().editMetadata(id, { kind: 'restore' }, wait)
    : ports.writes().createOnce(creation, wait, id))
  const written = made.ok && text !== bare.text ? await addAnswers(id) : made
  if (!written.ok) return written
  const opened = { id, date, state, written: written.value } as const
  const hasHints = state === 'created' && (cursor !== null || skipped > 0)
  return ok(hasHints ? { ...opened, template: { cursor, skipped } } : opened)
}

/** `existing` has the day's own id, and may be in Trash. `found` is a note of that day outside Trash. */
async function findDay(ports: DailyPorts, request: DayRequest) {
  const now = localTimeOf(new Date(ports.clock.wall()))
  const { period = 'day', time = now.time } = request
  const days = periodicNotesOf(ports, 'day')
  const periodic = period === 'day' ? days : weeklyNotes(ports, request.region)
  const { names } = periodic
  const date = names.startOf(request.date ?? now.date)
  const key = names.keyOf(date)
  const id = ownId(ports, period, key)
  const existing = ports.view.summary(id)
  // An imported vault has daily notes with other ids.
  const named =
    existing?.trashed === false ? [existing] : (await namedNotes(ports, periodic)).get(key)
  const found = named?.[0] === undefined ? null : ports.view.summary(named[0].id)
  const notebook = notebookOfPath(periodic.pathOf(date))
  const isAllowed = (note: { readonly notebook: string | null }): boolean =>
    allowsNotebook(request.notebooks, note.notebook)
  const title = names.titleOf(date)
  const titleOfDay = (ms: number): string => days.names.titleOf(dateAt(ms))
  const values = { date, time, title, notebook, weeks: names.weeks, titleOfDay }
  return { id, existing, found, periodic, isAllowed, values }
}

async function templateFor(ports: DailyPorts, day: Awaited<ReturnType<typeof findDay>>) {
  const chosen = templateOf(ports, day.periodic.setting)
  const template = chosen !== null && day.isAllowed(chosen) ? chosen : null
  const text = template && (await ports.links.notes.text(template.id))
  const source = withoutName(text ?? '', template?.title ?? '')
  return {
    tags: template?.tags.slice(0, tagsMax) ?? [],
    fill: (answers?: Answers): Filled => fillTemplate(source, { ...day.values, answers }),
  }
}
