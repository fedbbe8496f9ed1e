/** The types of the window's calls for daily notes and tasks. */
import type { NoteId } from '../base/ids.ts'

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
