/** The open tasks of all notes. */

import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isTemplate } from '../../../src-shared/daily/templates.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ListedTask, TaskPage, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import type { Schedule } from '../../../src-shared/tasks/schedule.ts'
import { openTasksOf, type TextTask } from '../../core/derived/note-tasks.ts'

export interface TaskPorts {
  /** The notes that may have open tasks. */
  candidates(): Promise<readonly NoteId[]>
  note(id: NoteId): NoteSummary | null
  /** Null: they were not derived in advance, as for a very long text. */
  tasks(id: NoteId): Promise<readonly TextTask[] | null>
  text(id: NoteId): Promise<string | null>
  /** Which of the note's tasks the request's filter lets through. */
  filter?(note: NoteSummary): Promise<(task: TextTask) => boolean>
  /** Lets other work run if this has taken a while. */
  pause(): Promise<void> | null
}

interface Cached {
  /** The log index of the note's last command. */
  readonly index: number
  readonly tasks: readonly TextTask[]
}

/** Reads a very long note again only after it has changed. */
export class TaskList {
  #cache = new Map<NoteId, Cached>()

  async page(ports: TaskPorts, request: TasksRequest): Promise<TaskPage> {
    const { by, limit, withoutArchived } = request
    const cache = new Map<NoteId, Cached>()
    const groups: { readonly note: NoteSummary; readonly tasks: readonly TextTask[] }[] = []
    for (const id of await ports.candidates()) {
      await ports.pause()
      const note = ports.note(id)
      if (note === null || note.trashed || isTemplate(note)) continue
      if (withoutArchived && note.archived) continue
      const derived = await ports.tasks(id)
      const known = note.pending === 0 ? this.#cache.get(id) : undefined
      const tasks =
        derived ??
        (known?.index === note.index ? known.tasks : openTasksOf((await ports.text(id)) ?? ''))
      if (derived === null && note.pending === 0) cache.set(id, { index: note.index, tasks })
      const wanted = tasks.filter((task) => isWanted(task, request))
      groups.push({ note, tasks: ports.filter ? wanted.filter(await ports.filter(note)) : wanted })
    }
    this.#cache = cache
    // Not by the time of the last edit, which a tick changes.
    groups.sort(
      ({ note: a }, { note: b }) =>
        compareCodeUnits(b.createdAt, a.createdAt) || compareCodeUnits(a.id, b.id),
    )
    const tasks = groups.flatMap(({ note, tasks: noteTasks }) =>
      noteTasks.map(
        (task): Omit<ListedTask, 'ruleUnderstood'> => ({
          noteId: note.id,
          noteTitle: note.title,
          ...(note.dataKind && { dataKind: note.dataKind }),
          ...task,
        }),
      ),
    )
    if (by === 'due') tasks.sort((a, b) => comparePlaces(placeOf(a, request), placeOf(b, request)))
    const page = tasks.slice(0, limit)
    const rules = page.some(({ rule }) => rule !== null)
      ? await import('../../../src-shared/tasks/recurrence.ts')
      : null
    const listed: ListedTask[] = []
    for (const task of page) {
      const { rule, due, scheduled, start } = task
      if (rule !== null) await ports.pause()
      const ruleUnderstood =
        rules && rule ? rules.isRuleUnderstood(rule, due ?? scheduled ?? start) : null
      listed.push({ ...task, ruleUnderstood })
    }
    const cutNotes = groups.flatMap(({ note }) => (note.cut?.includes('tasks') ? note.id : []))
    return { tasks: listed, total: tasks.length, ...(cutNotes.length > 0 && { cutNotes }) }
  }
}

/** Sorts after all dates and times. */
const last = 'z'

type Place = Pick<Schedule, 'day' | 'time'>

function placeOf(task: TextTask, { agenda }: TasksRequest): Place {
  return agenda ? agendaScheduleOf(task) : { day: task.due, time: task.dueTime }
}

function comparePlaces(a: Place, b: Place): number {
  return (
    compareCodeUnits(a.day ?? last, b.day ?? last) ||
    compareCodeUnits(a.time ?? last, b.time ?? last)
  )
}

function isWanted(task: TextTask, request: TasksRequest): boolean {
  const { days, remindsOnly } = request
  if (remindsOnly && task.remindAt === null) return false
  const { day } = placeOf(task, request)
  if (days === undefined) return true
  const mayRecur = request.withRepeating === true && task.rule !== null
  return day !== null && (day >= days.first || mayRecur) && day <= days.last
}
