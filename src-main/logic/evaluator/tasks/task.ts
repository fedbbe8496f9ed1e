/** A task as a `tasks` fence sees it, by the rules and default settings of Obsidian's plug-in Tasks. */
import { fieldsIn, type TaskFields, wordsIn } from '../../../../src-shared/tasks/fields.ts'
import { standardRule } from '../../../../src-shared/tasks/recurrence.ts'
import type { QueriedTask } from '../dataview/queried-task.ts'
import type { QueryRow } from '../dataview/rows.ts'
import { dayMs, dayOf } from '../dates.ts'
import type { DateValue, VaultFile } from '../values.ts'

/** In the order in which they are sorted. */
export const statusTypes = ['in_progress', 'todo', 'on_hold', 'done', 'cancelled', 'non_task']
export const priorities = ['highest', 'high', 'medium', 'none', 'low', 'lowest']
export const dateNames = [
  'due',
  'scheduled',
  'start',
  'created',
  'done',
  'cancelled',
  'happens',
] as const
export type DateName = (typeof dateNames)[number]

interface Status {
  readonly name: string
  readonly type: string
  readonly isDone: boolean
}

const unknown: Status = { name: 'Unknown', type: 'todo', isDone: false }
const statuses = new Map<string, Status>([
  [' ', { name: 'Todo', type: 'todo', isDone: false }],
  ['/', { name: 'In Progress', type: 'in_progress', isDone: false }],
  ['x', { name: 'Done', type: 'done', isDone: true }],
  ['-', { name: 'Cancelled', type: 'cancelled', isDone: true }],
])
export const statusNames = [...statuses.values(), unknown].map(({ name }) => name)

export interface Task {
  readonly file: VaultFile
  /** What follows the box, on one line. */
  readonly text: string
  readonly fields: TaskFields
  /** YYYY-MM-DD: as written, or else from the note's versions. */
  readonly doneOn: string | null
  readonly description: string
  readonly status: Status
  /** A position in `priorities`. */
  readonly priority: number
  /** With `#`. */
  readonly tags: readonly string[]
  readonly heading: string
  readonly dependsOn: readonly string[]
  /** The rule in standard words; "" if there is none that is understood. */
  readonly recurrence: string
  readonly isSubItem: boolean
}

const known = new WeakMap<QueriedTask, Task>()

/** Each task is read once for each version of its note. */
export function taskOf(row: QueryRow): Task {
  const { file, task } = row as { file: VaultFile; task: QueriedTask }
  const cached = known.get(task)
  if (cached?.file === file) return cached
  const text = task.text.replaceAll('\n', ' ')
  const fields = fieldsIn(text)
  const read: Task = {
    file,
    text,
    fields,
    doneOn: fields.done?.date ?? task.doneOn ?? null,
    description: wordsIn(text, fields),
    status: statuses.get(task.status.toLowerCase()) ?? unknown,
    priority: priorities.indexOf(fields.priority?.level ?? 'none'),
    tags: [...new Set(task.tags)].map((name) => `#${name}`),
    heading: task.heading ?? '',
    dependsOn: fields.dependsOn?.text.split(/ ?, ?/) ?? [],
    recurrence: (fields.rule && standardRule(fields.rule.text)) ?? '',
    isSubItem: task.parent !== null,
  }
  known.set(task, read)
  return read
}

/** As YYYY-MM-DD, the earliest first. Only `happens` may have several. */
export function daysOf({ fields, doneOn }: Task, name: DateName): readonly string[] {
  if (name === 'done') return doneOn === null ? [] : [doneOn]
  const dates = name === 'happens' ? [fields.start, fields.scheduled, fields.due] : [fields[name]]
  return dates.flatMap((field) => field?.date ?? []).sort()
}

const priorityScores = [9, 6, 3.9, 1.95, 0, -1.8]

/** A due date scores from 2.4, until two weeks before it, to 12, from a week after it. */
export function urgencyOf({ fields, priority }: Task, now: DateValue): number {
  const { due, scheduled, start } = fields
  const daysSince = (day: string): number => (dayOf(now).ms - Date.parse(day)) / dayMs
  let score = priorityScores[priority] ?? 0
  if (due !== null) score += 2.4 + 9.6 * Math.min(1, Math.max(0, (daysSince(due.date) + 14) / 21))
  if (scheduled !== null && daysSince(scheduled.date) >= 0) score += 5
  if (start !== null && daysSince(start.date) < 0) score -= 3
  return score
}
