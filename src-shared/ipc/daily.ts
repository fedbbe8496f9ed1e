/** Daily notes and tasks. */

import { z } from 'zod'
import { isDate } from '../time/local-time.ts'
import { dataKindSchema } from './note-schemas.ts'
import { int, object, type Public, string, stringOrNull } from './public-schema.ts'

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
}))

export const tasksLimitMax = 100_000

export const calendarDay = string.refine(isDate, 'expected a date as YYYY-MM-DD')

export type TasksRequest = Public<typeof tasksRequest>
export const tasksRequest = z.strictObject({
  /** `note`: newest note first. `due`: earliest date and time first, undated tasks last. */
  by: z.enum(['note', 'due']),
  limit: int.min(1).max(tasksLimitMax),
  dataNotes: z.boolean().nullish(),
  withoutArchived: z.boolean().optional(),
  /** Only the tasks that are due on these days, or between them. */
  days: z.strictObject({ first: calendarDay, last: calendarDay }).optional(),
  /** Only the tasks that have a `remindAt`. */
  remindsOnly: z.boolean().optional(),
})

/** `total` includes the tasks beyond the limit. */
export type TaskPage = Public<typeof taskPage>
export const taskPage = object(() => ({ tasks: z.array(task), total: int }))
