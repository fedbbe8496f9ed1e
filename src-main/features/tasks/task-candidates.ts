/** Chooses the notes that a page of open tasks has to read. */

import { isIncluded } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isTemplate } from '../../../src-shared/daily/templates.ts'
import type { TasksRequest } from '../../../src-shared/ipc/daily.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { comparePlaces, type Place, type TaskOutline } from '../../core/link-index/task-outline.ts'
import { type ListKey, listKeysOf } from '../../core/notes/reading/note-lists.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { allowsNotebook, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import { type Candidates, newestFirst } from './task-list.ts'

interface Ports {
  readonly view: Pick<NotesView, 'groupings' | 'metadata' | 'summary'>
  readonly links: IndexedNotes
}

interface Row
  extends Pick<ListKey, 'id' | 'notebook' | 'archived' | 'dataKind'>,
    Pick<TaskOutline, 'count' | 'hasReminder'> {
  readonly createdAt: string
  readonly earliest: Place
  readonly isCut: boolean
}

/** The index must be current, except for the `unread` notes, which are left out. */
export async function candidatesFor(
  member: Ports,
  request: TasksRequest,
  { notebooks, unread }: { readonly notebooks: NotebookLimit; readonly unread: readonly NoteId[] },
): Promise<Candidates> {
  const { by, limit, days, remindsOnly, withoutArchived, agenda = false, filter } = request
  const grouping = member.links.index.groupings.get<Row>(`tasks ${by} ${agenda}`, {
    rowsOf: (id) => rowsOf(member, id, agenda),
    keyOf: () => '',
    compare: (a, b) => (by === 'due' && comparePlaces(a.earliest, b.earliest)) || newestFirst(a, b),
  })
  const isFiltered = days !== undefined || remindsOnly || Object.values(filter ?? {}).some(Boolean)
  const ids: NoteId[] = []
  const cutNotes: NoteId[] = []
  let ahead = 0
  let otherTasks = 0
  for (const row of (await grouping.prepare(member.links.slices())).groups().get('') ?? []) {
    if (!isIncluded(row.dataKind, request) || (withoutArchived && row.archived)) continue
    if (!allowsNotebook(notebooks, row.notebook) || unread.includes(row.id)) continue
    if (row.isCut) cutNotes.push(row.id)
    if (!isFiltered && ahead >= limit) otherTasks += row.count
    else if (mayPass(row, request)) {
      ids.push(row.id)
      // By date, only a note's earliest task is sure to be ahead of those in the notes that follow.
      ahead += by === 'due' ? Math.min(1, row.count) : row.count
    }
  }
  return { ids, otherTasks, cutNotes }
}

function mayPass({ earliest: { day }, hasReminder }: Row, request: TasksRequest): boolean {
  if (request.remindsOnly && !hasReminder) return false
  return request.days === undefined || (day !== null && day <= request.days.last)
}

function rowsOf({ view, links }: Ports, id: NoteId, isAgenda: boolean): readonly Row[] {
  const { tasks, text } = links.index.get(id) ?? {}
  const [note] = tasks ? listKeysOf(view, id) : []
  if (!tasks || note === undefined || note.trashed) return []
  const { notebook, archived, dataKind } = note
  if (isTemplate({ notebook, trashed: false, dataKind: dataKind ?? undefined })) return []
  const { count, hasReminder } = tasks
  const createdAt = view.summary(id)?.createdAt ?? ''
  const earliest = isAgenda ? tasks.agenda : tasks.due
  const isCut = text?.cut.includes('tasks') ?? false
  return [{ id, notebook, archived, dataKind, count, hasReminder, createdAt, earliest, isCut }]
}
