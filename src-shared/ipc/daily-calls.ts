/** The calls for daily notes and tasks, and their types. */
import { z } from 'zod'
import type { NoteId } from '../base/ids.ts'
import { isDate, isTimeOfDay } from '../daily/local-time.ts'
import { call } from './call.ts'
import { noteIdSchema } from './schemas.ts'

export interface DailyNote {
  readonly id: NoteId
  readonly date: string
  /** `restored`: it was in the trash. */
  readonly state: 'found' | 'created' | 'restored'
}

export interface ListedTask {
  readonly noteId: NoteId
  readonly noteTitle: string
  /** Names the task within its note, also after edits elsewhere in the text. */
  readonly key: string
  /** Plain words, without the due date. */
  readonly text: string
  /** YYYY-MM-DD. */
  readonly due: string | null
  /** The end of the task's line in the note's text. */
  readonly offset: number
}

export interface TasksRequest {
  /** `note`: newest note first. `due`: earliest date first, undated tasks last. */
  readonly by: 'note' | 'due'
  readonly limit: number
}

export interface TaskPage {
  readonly tasks: readonly ListedTask[]
  /** Includes the tasks beyond the limit. */
  readonly total: number
}

export const tasksLimitMax = 100_000

/** What is absent is taken from the device's clock and time zone. */
export const daySchema = z.strictObject({
  date: z.string().refine(isDate, 'a date as YYYY-MM-DD').optional(),
  time: z.string().refine(isTimeOfDay, 'a time as HH:mm').optional(),
})

export const dailyCalls = {
  /** The note of a day, which is created if needed. */
  'daily/open': call(daySchema).tries<DailyNote>(),
  /** The open tasks of all notes except templates and the trash. */
  'tasks/list': call(
    z.strictObject({ by: z.enum(['note', 'due']), limit: z.int().min(1).max(tasksLimitMax) }),
  ).returns<TaskPage>(),
  /** Fails if the task was reworded or removed since it was listed. */
  'tasks/tick': call(
    z.strictObject({ id: noteIdSchema, key: z.string().max(64), done: z.boolean() }),
  ).tries<null>(),
} as const
