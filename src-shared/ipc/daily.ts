/** Daily notes and tasks. */
import { z } from 'zod'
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
  /** Names the task within its note, also after edits elsewhere in the text. */
  key: string,
  /** Plain words, without the due date. */
  text: string,
  /** YYYY-MM-DD. */
  due: stringOrNull,
  /** The end of the task's line in the note's text. */
  offset: int,
}))

export const tasksLimitMax = 100_000

export type TasksRequest = Public<typeof tasksRequest>
export const tasksRequest = z.strictObject({
  /** `note`: newest note first. `due`: earliest date first, undated tasks last. */
  by: z.enum(['note', 'due']),
  limit: int.min(1).max(tasksLimitMax),
  withoutArchived: z.boolean().optional(),
})

/** `total` includes the tasks beyond the limit. */
export type TaskPage = Public<typeof taskPage>
export const taskPage = object(() => ({ tasks: z.array(task), total: int }))
