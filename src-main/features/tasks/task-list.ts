/** The open tasks of all notes. */

import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isTemplate } from '../../../src-shared/daily/templates.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ListedTask, TaskPage, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import type { TextTask } from '../../core/derived/note-tasks.ts'
import { comparePlaces, placeOf } from '../../core/link-index/task-outline.ts'

export interface Candidates {
  /** The notes that may have a task of the page. */
  readonly ids: readonly NoteId[]
  /** How many tasks of other notes come behind the page. */
  readonly otherTasks: number
  readonly cutNotes: NoteId[]
}

export interface TaskPorts {
  readonly candidates: Candidates
  note(id: NoteId): NoteSummary | null
  tasks(id: NoteId): Promise<readonly TextTask[]>
  /** Which of the note's tasks the request's filter lets through. */
  filter?(note: NoteSummary): Promise<(task: TextTask) => boolean>
  /** Lets other work run if this has taken a while. */
  pause(): Promise<void> | null
}

type Created = Pick<NoteSummary, 'id' | 'createdAt'>

/** Not by the time of the last edit, which a tick changes. */
export function newestFirst(a: Created, b: Created): number {
  return compareCodeUnits(b.createdAt, a.createdAt) || compareCodeUnits(a.id, b.id)
}

export async function taskPageOf(ports: TaskPorts, request: TasksRequest): Promise<TaskPage> {
  const { by, limit, withoutArchived, agenda } = request
  const { ids, otherTasks, cutNotes } = ports.candidates
  const groups: { readonly note: NoteSummary; readonly tasks: readonly TextTask[] }[] = []
  for (const id of ids) {
    await ports.pause()
    const note = ports.note(id)
    if (note === null || note.trashed || isTemplate(note)) continue
    if (withoutArchived && note.archived) continue
    const wanted = (await ports.tasks(id)).filter((task) => isWanted(task, request))
    groups.push({ note, tasks: ports.filter ? wanted.filter(await ports.filter(note)) : wanted })
  }
  groups.sort((a, b) => newestFirst(a.note, b.note))
  const found = groups.flatMap(({ note, tasks }) => tasks.map((task) => ({ note, task })))
  if (by === 'due')
    found.sort((a, b) => comparePlaces(placeOf(a.task, agenda), placeOf(b.task, agenda)))
  const page = found.slice(0, limit)
  const rules = page.some(({ task }) => task.rule !== null)
    ? await import('../../../src-shared/tasks/recurrence.ts')
    : null
  const tasks: ListedTask[] = []
  for (const { note, task } of page) {
    const { rule, due, scheduled, start } = task
    if (rule !== null) await ports.pause()
    tasks.push({
      noteId: note.id,
      noteTitle: note.title,
      ...(note.dataKind && { dataKind: note.dataKind }),
      ...task,
      ruleUnderstood:
        rules && rule ? rules.isRuleUnderstood(rule, due ?? scheduled ?? start) : null,
    })
  }
  return { tasks, total: found.length + otherTasks, ...(cutNotes.length > 0 && { cutNotes }) }
}

function isWanted(task: TextTask, request: TasksRequest): boolean {
  const { days, remindsOnly } = request
  if (remindsOnly && task.remindAt === null) return false
  const { day } = placeOf(task, request.agenda)
  if (days === undefined) return true
  const mayRecur = request.withRepeating === true && task.rule !== null
  return day !== null && (day >= days.first || mayRecur) && day <= days.last
}
