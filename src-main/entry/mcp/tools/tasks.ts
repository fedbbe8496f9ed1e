/** Listing and checking tasks. */
import { z } from 'zod'
import { tasksLimitMax } from '../../../../src-shared/ipc/daily.ts'
import { localTimeOf } from '../../../../src-shared/time/local-time.ts'
import { ApiError } from '../../serve/api-client.ts'
import { describeUnread, fetchNotes, findNote, findWritableNote } from '../notes.ts'
import { pageOf, paging } from '../pages.ts'
import { dateArgument, noteArgument, tool } from '../tool.ts'
import { completeness, noteFilter } from './finding.ts'

const keyHint = 'Get the task’s current key from list_tasks, or for a done task from run_query.'

const unknownRule = {
  ruleUnderstood: false,
  warning:
    'Quire does not understand its rule, so a check adds no next occurrence. It knows rules such as "every 2 weeks" and "every month on the 1st". Correct the rule, or add the next task, with edit_note.',
}

export const listTasks = tool({
  name: 'list_tasks',
  title: 'List open tasks',
  description:
    'Lists the open tasks (all but "- [x]" and "- [-]") outside templates and Trash, the earliest due date first. For done tasks, or to filter by a task’s own words or tags, use run_query with the language "tasks".',
  effect: 'reads',
  input: {
    note: noteArgument.optional(),
    ...noteFilter,
    dueBy: dateArgument
      .optional()
      .describe('Only tasks that are due on or before this day, as YYYY-MM-DD'),
    ...completeness,
    ...paging,
  },
  async run({ note, notebook, tag, dueBy, complete, ...page }, device) {
    const named = note === undefined ? null : await findNote(device, note)
    const notes = notebook || tag ? await fetchNotes(device, { notebook, tag }) : null
    const ids = notes && new Set(notes.map(({ id }) => id))
    const { tasks, cutNotes, unreadNotes } = await device.read('GET /v1/tasks', {
      by: 'due',
      limit: tasksLimitMax,
      dataNotes: true,
      ...device.completeness(complete),
    })
    const rows = tasks
      .filter(({ noteId }) => named === null || noteId === named.id)
      .filter(({ noteId }) => ids === null || ids.has(noteId))
      .filter(({ due }) => dueBy === undefined || (due !== null && due <= dueBy))
      .map((task) => ({
        text: task.markdown,
        inProgress: task.status === 'inProgress' || undefined,
        due: task.due,
        dueTime: task.dueTime,
        scheduled: task.scheduled,
        start: task.start,
        priority: task.priority,
        repeats: task.rule,
        ...(task.ruleUnderstood === false && unknownRule),
        noteTitle: task.noteTitle,
        note: task.noteId,
        task: task.key,
      }))
    const now = new Date()
    const weekday = now.toLocaleDateString('en', { weekday: 'long' })
    const today = localTimeOf(now).date
    const gaps = { partlyReadNotes: cutNotes, ...describeUnread(unreadNotes) }
    return pageOf(rows, page, { today, weekday, total: rows.length, ...gaps })
  },
})

export const checkTask = tool({
  name: 'check_task',
  title: 'Check or uncheck a task',
  description:
    'Checks or unchecks a task. A repeating one gets its next occurrence. To add a task, write a line such as "- [ ] Call Ada 📅 2027-05-01" with append_to_note or edit_note.',
  effect: 'changes',
  input: {
    note: noteArgument,
    task: z
      .string()
      .regex(/^[0-9a-f]{1,64}$/, keyHint)
      .describe('The `task` key from list_tasks or run_query'),
    done: z.boolean().default(true).describe('False unchecks it'),
  },
  async run({ note, task: key, done }, device) {
    const { id } = await findWritableNote(device, note)
    const change = { done, today: localTimeOf(new Date()).date }
    const written = await device
      .write('PATCH /v1/notes/{id}/tasks/{key}', { id, key }, change)
      .catch((error: unknown) => {
        if (error instanceof ApiError && error.kind === 'not-now') error.message += ` ${keyHint}`
        throw error
      })
    if (done && written.mark === '-')
      throw new Error(
        'Nothing was changed, because the task is cancelled ("[-]"). To check it anyway, uncheck it first, with `done` false.',
      )
    return device.describeWrite(written, {
      done,
      task: written.key,
      nextTask: written.nextKey ?? undefined,
      unchanged: written.unchanged,
      ...(written.ruleUnderstood === false && unknownRule),
    })
  },
})
