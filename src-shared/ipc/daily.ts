/** Daily notes and tasks. */

import { z } from 'zod'
import { isDate } from '../time/local-time.ts'
import { dataKindSchema } from './note-schemas.ts'
import { ignoredField, int, object, type Public, string, stringOrNull } from './public-schema.ts'

export type DailyNote = Public<typeof dailyNote>
export const dailyNote = object(() => ({
  id: string,
  date: string,
  /** `restored`: it was in the trash. */
  state: z.enum(['found', 'created', 'restored']),
}))

export type ListedTask = Public<typeof task>
const task = object(() => ({
  noteId: string,
  noteTitle: string,
  dataKind: dataKindSchema,
  /** Names the task within its note, also after edits elsewhere in the text. */
  key: string,
  /** Plain words, without the due date and time. */
  text: string,
  /** YYYY-MM-DD. */
  due: stringOrNull,
  /** HH:mm on that day, in whichever zone the device is. */
  dueTime: stringOrNull,
  /** YYYY-MM-DDTHH:mm, likewise: the due time, unless the task has an alarm for another. */
  remindAt: stringOrNull,
  /** The end of the task's line in the note's text; for a canvas, in `asMarkdown` of it. */
  offset: int,
  status: z.enum(['open', 'inProgress']),
  /** Plain words, without any date, rule or priority. */
  words: string,
  /** The source of `words`. */
  markdown: string,
  /** How it repeats, such as "every week". */
  rule: stringOrNull,
  /** False: checking the task would end it. Null: it has no rule. */
  ruleUnderstood: z.boolean().nullable(),
  priority: z.enum(['highest', 'high', 'medium', 'low', 'lowest']).nullable(),
  scheduled: stringOrNull,
  start: stringOrNull,
}))

/** The lines that end with the task of this key, before and after a change. */
export interface TaskUndo {
  readonly key: string
  readonly before: string
  readonly after: string
}

export interface ChangedTask {
  /** The task's key from now on. */
  readonly key: string
  /** That of its next occurrence, after a check. */
  readonly nextKey: string | null
  /** The day of that occurrence, if it has one. */
  readonly nextDate: string | null
  /** What its box holds now. */
  readonly mark: string
  /** It has a rule that is not understood, so a check gave it no next occurrence. */
  readonly hasEnded: boolean
  /** For `tasks/undo`. */
  readonly undo: TaskUndo
}

export const tasksLimitMax = 100_000

export const calendarDay = string.refine(isDate, 'expected a date as YYYY-MM-DD')

/** For how many days, with today, the versions of a note say when a task was done. */
export const doneDaysMax = 30

export interface DoneTask
  extends Pick<ListedTask, 'noteId' | 'noteTitle' | 'key' | 'offset' | 'words' | 'markdown'> {
  /** YYYY-MM-DD. */
  readonly doneOn: string
}

/** An empty part lets every task through. Nested notebooks and tags count. */
export type TaskFilter = Public<typeof taskFilter>
export const taskFilter = z.strictObject({
  /** Each is in the task's words or in its note's title. */
  words: string,
  notebook: string,
  /** The task has it, or its note does outside its tasks. */
  tag: string,
})

export type TasksRequest = Public<typeof tasksRequest>
export const tasksRequest = z.strictObject({
  /** `note`: newest note first. `due`: earliest date and time first, undated tasks last. */
  by: z.enum(['note', 'due']),
  limit: int.min(1).max(tasksLimitMax),
  dataNotes: z.boolean().nullish(),
  inProgress: ignoredField,
  withoutArchived: z.boolean().optional(),
  /** Only the tasks that are due on these days, or between them. */
  days: z.strictObject({ first: calendarDay, last: calendarDay }).optional(),
  /** `by` and `days` go by the day in the agenda instead of the due date. */
  agenda: z.boolean().optional(),
  /** With `days`, also the repeating tasks of earlier days. */
  withRepeating: z.boolean().optional(),
  filter: taskFilter.optional(),
  /** Only the tasks that have a `remindAt`. */
  remindsOnly: z.boolean().optional(),
  /** Waits for long notes that are still being read. */
  complete: z.boolean().nullish(),
})

/** `total` includes the tasks beyond the limit. */
export type TaskPage = Public<typeof taskPage>
export const taskPage = object(() => ({
  tasks: z.array(task),
  total: int,
  /** The notes that have more tasks than are read. Absent if there are none. */
  cutNotes: z.array(string).optional(),
  /** Long notes that are left out, because they are still being read. Absent if there are none. */
  unreadNotes: z.array(string).optional(),
}))
