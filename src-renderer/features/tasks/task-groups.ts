/** Arranges the rows of the Tasks view. */

import type { TasksRequest } from '../../../src-shared/ipc/daily.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import { addDays } from '../../../src-shared/time/local-time.ts'
import type { Row } from './task-rows.ts'

export interface TaskGroup {
  /** A note's id, or the name of a period. */
  readonly key: string
  readonly tasks: readonly Row[]
}

const periods = ['overdue', 'today', 'week', 'later', 'none'] as const

export type Period = (typeof periods)[number]

function periodOf(due: string | null, today: string): Period {
  if (due === null) return 'none'
  if (due <= today) return due === today ? 'today' : 'overdue'
  return due <= addDays(today, 7) ? 'week' : 'later'
}

export function groupTasks(
  tasks: readonly Row[],
  by: TasksRequest['by'],
  today: string,
): readonly TaskGroup[] {
  const groups = new Map<string, Row[]>(by === 'due' ? periods.map((key) => [key, []]) : [])
  for (const task of tasks) {
    const key = by === 'note' ? task.noteId : periodOf(agendaScheduleOf(task).day, today)
    const group = groups.get(key) ?? []
    groups.set(key, group)
    group.push(task)
  }
  return [...groups].flatMap(([key, groupedTasks]) =>
    groupedTasks.length === 0 ? [] : { key, tasks: groupedTasks },
  )
}
