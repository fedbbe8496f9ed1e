import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ChangedTask, TaskPage, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import type { Edit as TextEdit } from '../../../src-shared/markdown/edits.ts'
import { tickEdits } from '../../core/derived/note-tasks.ts'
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

export function tickEdit(key: string, done: boolean): Edit {
  return taskEdit((text) => tickEdits(text, key, done))
}

/** Hands `write` the edit that `plan` makes of the note's latest text, and adds the task's new keys to the result. */
export async function changeTask<Written>(
  plan: (text: string) => TaskChange | null,
  write: (edit: Edit) => Promise<Outcome<Written, ApiError>>,
): Promise<Outcome<Written & { readonly task: ChangedTask | null }, ApiError>> {
  let task: ChangedTask | null = null
  const written = await write(
    taskEdit((text) => {
      const change = plan(text)
      if (change === null) return null
      const { edits, ...keys } = change
      task = keys
      return edits
    }),
  )
  return written.ok ? ok({ ...written.value, task }) : written
}

/** Fails if the task was reworded or removed since it was listed. */
function taskEdit(editsOf: (text: string) => readonly TextEdit[] | null): Edit {
  return (document, at) => {
    const edits = editsOf(markdownOfDocument(document))
    return edits === null ? fail(taskChanged) : withMarkdownEdits(document, edits, at)
  }
}

const taskChanged = notNow(
  message('task.changed', 'This task was changed or removed, so it wasn’t updated.'),
)
