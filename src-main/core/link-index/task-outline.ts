/** What the index keeps of a note's open tasks: enough to tell whether a page of the task list needs the note. */
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import type { Schedule } from '../../../src-shared/tasks/schedule.ts'
import type { TextTask } from '../derived/note-tasks.ts'

export type Place = Pick<Schedule, 'day' | 'time'>

export interface TaskOutline {
  readonly count: number
  readonly hasReminder: boolean
  /** The earliest places, by due date and in the agenda. */
  readonly due: Place
  readonly agenda: Place
}

const undated: Place = { day: null, time: null }
/** Sorts after all dates and times. */
const last = 'z'

export function placeOf(task: TextTask, isAgenda = false): Place {
  return isAgenda ? agendaScheduleOf(task) : { day: task.due, time: task.dueTime }
}

export function comparePlaces(a: Place, b: Place): number {
  return (
    compareCodeUnits(a.day ?? last, b.day ?? last) ||
    compareCodeUnits(a.time ?? last, b.time ?? last)
  )
}

export function taskOutlineOf(tasks: readonly TextTask[]): TaskOutline {
  const earliest = (isAgenda: boolean): Place =>
    tasks
      .map((task) => placeOf(task, isAgenda))
      .reduce((best, place) => (comparePlaces(place, best) < 0 ? place : best), undated)
  const hasReminder = tasks.some(({ remindAt }) => remindAt !== null)
  return { count: tasks.length, hasReminder, due: earliest(false), agenda: earliest(true) }
}
