/** Arranges the rows of the Tasks view. */

import type { ListedTask, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import { addDays } from '../../../src-shared/time/local-time.ts'

export interface TaskGroup {
  /** A note's id, or the name of a period. */
  readonly key: string
  readonly tasks: readonly ListedTask[]
}

export function taskId({ noteId, key }: ListedTask): string {
  return `${noteId} ${key}`
}

/** `open`, plus the tasks of `before` for which `stays` holds, each after the task that it followed. */
export function withKeptRows(
  open: readonly ListedTask[],
  before: readonly ListedTask[],
  stays: (id: string) => boolean,
): readonly ListedTask[] {
  const openIds = new Set(open.map(taskId))
  const behind = new Map<string, ListedTask[]>()
  let anchor = ''
  for (const task of before) {
    const id = taskId(task)
    if (openIds.has(id)) anchor = id
    else if (stays(id)) behind.set(anchor, [...(behind.get(anchor) ?? []), task])
  }
  const rest = open.flatMap((task) => [task, ...(behind.get(taskId(task)) ?? [])])
  return [...(behind.get('') ?? []), ...rest]
}

const periods = ['overdue', 'today', 'tomorrow', 'week', 'later', 'none'] as const

export type Period = (typeof periods)[number]

export function periodOf(due: string | null, today: string): Period {
  if (due === null) return 'none'
  if (due <= today) return due === today ? 'today' : 'overdue'
  if (due === addDays(today, 1)) return 'tomorrow'
  return due <= addDays(today, 7) ? 'week' : 'later'
}

export function groupTasks(
  tasks: readonly ListedTask[],
  by: TasksRequest['by'],
  today: string,
): readonly TaskGroup[] {
  const groups = new Map<string, ListedTask[]>(by === 'due' ? periods.map((key) => [key, []]) : [])
  for (const task of tasks) {
    const key = by === 'note' ? task.noteId : periodOf(task.due, today)
    const group = groups.get(key) ?? []
    groups.set(key, group)
    group.push(task)
  }
  return [...groups].flatMap(([key, groupedTasks]) =>
    groupedTasks.length === 0 ? [] : { key, tasks: groupedTasks },
  )
}
