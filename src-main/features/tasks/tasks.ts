import { assert } from '../../../src-shared/basics/assert.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ChangedTask, TaskPage, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { notesWithOpenTasks } from '../../core/link-index/link-queries.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import { markdownOfDocument, withMarkdownEdits } from '../../core/notes/writes/replacements.ts'
import { type ApiError, notNow } from '../../core/requests/errors.ts'
import { allowsNotebook, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { TaskChange } from './task-changes.ts'
import { TaskList } from './task-list.ts'

/** What tasks need of the current membership. */
export interface TaskParts {
  readonly view: Pick<NotesView, 'summary'>
  readonly links: IndexedNotes
}

/** One for each membership, because log indexes start again in another group. */
const lists = new WeakMap<TaskParts, TaskList>()

export function listTasks(
  member: TaskParts,
  request: TasksRequest,
  notebooks?: NotebookLimit,
): Promise<TaskPage> {
  const { view, links } = member
  const list = lists.get(member) ?? new TaskList()
  lists.set(member, list)
  const ports = {
    candidates: () => notesWithOpenTasks(links.index, request),
    note: (id: NoteId) => {
      const note = view.summary(id)
      return note !== null && allowsNotebook(notebooks, note.notebook) ? note : null
    },
    tasks: async (id: NoteId) => (await links.notes.facts(id))?.tasks ?? null,
    text: (id: NoteId) => links.notes.markdown(id),
    pause: links.slices(),
  }
  return list.page(ports, request)
}

/**
 * Hands `write` the edit that `plan` makes of the note's latest text, and adds the task's new keys to the result. Fails if the task was
 * reworded or removed since it was listed.
 */
export async function changeTask<Written>(
  plan: (text: string) => TaskChange | null,
  write: (edit: Edit) => Promise<Outcome<Written, ApiError>>,
): Promise<Outcome<Written & { readonly task: ChangedTask }, ApiError>> {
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
