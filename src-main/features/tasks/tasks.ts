import { assert } from '../../../src-shared/basics/assert.ts'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { isTemplate } from '../../../src-shared/daily/templates.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type {
  ChangedTask,
  DoneTask,
  TaskFilter,
  TaskPage,
  TasksRequest,
} from '../../../src-shared/ipc/daily.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { eachTask } from '../../../src-shared/markdown/structure.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { unreadAmong } from '../../core/link-index/link-queries.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import { markdownOfDocument, withMarkdownEdits } from '../../core/notes/writes/replacements.ts'
import { withAppended } from '../../core/notes/writes/text-edits.ts'
import { notNow, type Result } from '../../core/requests/errors.ts'
import { allowsNotebook, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import { candidatesFor } from './task-candidates.ts'
import type { TaskChange } from './task-changes.ts'
import { filterFor } from './task-filter.ts'
import type { TaskHistory } from './task-history.ts'
import { taskPageOf } from './task-list.ts'

/** What tasks need of the current membership. */
export interface TaskParts {
  readonly view: Pick<NotesView, 'groupings' | 'metadata' | 'summary'>
  readonly links: IndexedNotes
  readonly taskHistory: TaskHistory
}

export async function listTasks(
  member: TaskParts,
  request: TasksRequest,
  notebooks?: NotebookLimit,
): Promise<TaskPage> {
  const { view, links } = member
  const { filter } = request
  const unread = await links.index.readAvailable(request)
  const ports = {
    candidates: await candidatesFor(member, request, { notebooks, unread }),
    note: (id: NoteId) => {
      const note = view.summary(id)
      return note !== null && allowsNotebook(notebooks, note.notebook) ? note : null
    },
    tasks: async (id: NoteId) => (await links.notes.facts(id))?.tasks ?? [],
    ...(filter && { filter: (note: NoteSummary) => filterFor(filter, note, links.notes) }),
    pause: links.slices(),
  }
  const page = await taskPageOf(ports, request)
  return { ...page, ...unreadAmong(links.index, unread, request, notebooks) }
}

/** The latest day first. As in the agenda, templates, Archive and Trash are left out. */
export async function listDoneTasks(
  { view, links, taskHistory }: TaskParts,
  filter: TaskFilter,
): Promise<readonly DoneTask[]> {
  await links.index.read()
  const pause = links.slices()
  const done: DoneTask[] = []
  for (const id of [...links.notes.ids()]) {
    await pause()
    const tasks = await taskHistory.doneIn(id)
    const note = tasks.length === 0 ? null : view.summary(id)
    if (note === null || note.trashed || note.archived || isTemplate(note)) continue
    const passing = tasks.filter(await filterFor(filter, note, links.notes))
    for (const task of passing) done.push({ ...task, noteId: id, noteTitle: note.title })
  }
  return done.sort(
    (a, b) => compareCodeUnits(b.doneOn, a.doneOn) || compareCodeUnits(a.noteTitle, b.noteTitle),
  )
}

/** Appends a task, unless the note ends in something that would take the line in. `line` is what follows the box. */
export function taskAppended(line: string): Edit {
  return (document, at) => {
    const edited = withAppended(document, `- [ ] ${line}`, at)
    if (!edited.ok) return edited
    const { text } = edited.value
    const isTask = eachTask(text, parseOnce()).some(({ from }) => from > document.text.length)
    return isTask ? edited : fail(notATask)
  }
}

const notATask = notNow(
  message(
    'task.not-added',
    'The note ends in an unclosed code block or comment, so the task wasn’t added.',
  ),
)

/**
 * Hands `write` the edit that `plan` makes of the note's latest text, and adds the task's new keys to the result. Fails if the task was
 * reworded or removed since it was listed.
 */
export async function changeTask<Written>(
  plan: (text: string) => TaskChange | null,
  write: (edit: Edit) => Result<Written>,
): Result<Written & { readonly task: ChangedTask }> {
  let task: ChangedTask | undefined
  const written = await write((document, at) => {
    const change = plan(markdownOfDocument(document))
    if (change === null) return fail(taskChanged)
    const { edits, ...keys } = change
    task = keys
    return withMarkdownEdits(document, edits, at)
  })
  if (!written.ok) return written
  assert(task !== undefined, 'a write that succeeds has made its edit')
  return ok({ ...written.value, task })
}

const taskChanged = notNow(
  message('task.changed', 'This task was changed or removed, so it wasn’t updated.'),
)
