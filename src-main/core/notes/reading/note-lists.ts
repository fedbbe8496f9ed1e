/** The notes by age, by title and by notebook. Each list includes pending edits. */

import { type DataKind, dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { copyString } from '../../../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { type Age, byAge } from '../../../../src-shared/notes/list-order.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { foldTitle, type ScopeFields } from '../../../../src-shared/notes/scope.ts'
import type { Grouping, Groupings } from './groupings.ts'

interface View {
  readonly groupings: Groupings
  metadata(id: NoteId): Pick<Note, 'tags' | 'fields' | 'trashed' | 'updatedAt'> | null
}

/** The fields that a list is filtered and sorted by. */
export interface ListKey extends Age, Omit<ScopeFields, 'inlineTags' | 'reviews'> {
  readonly dataKind: DataKind | null
}

export function listKeysOf(view: View, id: NoteId): ListKey[] {
  const note = view.metadata(id)
  if (note === null) return []
  const { trashed, tags, fields, updatedAt } = note
  const { notebook, pinned, archived } = fieldsWithDefaults(fields)
  const dataKind = dataKindOf(fields)
  return [{ id, trashed, tags, notebook, pinned, archived, updatedAt, dataKind }]
}

/** Newest first. It changes in place, so use it within this turn. */
export function notesByAge(view: View): readonly ListKey[] {
  const grouping = view.groupings.get<ListKey>('age', {
    rowsOf: (id) => listKeysOf(view, id),
    keyOf: () => '',
    compare: byAge,
  })
  return grouping.groups().get('') ?? []
}

/** Each group is under its `foldTitle`. */
export function notesByTitle(
  view: View & { title(id: NoteId): string },
): Grouping<{ id: NoteId; title: string }> {
  return view.groupings.get('title', {
    rowsOf: (id) =>
      view.metadata(id) === null ? [] : [{ id, title: copyString(foldTitle(view.title(id))) }],
    keyOf: ({ title }) => title,
    compare: () => 0,
  })
}

/** The notes outside the trash, newest first. Those of a group have the same notebook, spelled alike, and the same kind. */
export function notesByNotebook(view: View): Grouping<ListKey> {
  return view.groupings.get<ListKey>('notebook', {
    rowsOf: (id) => listKeysOf(view, id).filter(({ trashed }) => !trashed),
    keyOf: ({ notebook, dataKind }) => `${dataKind} ${notebook ?? ''}`,
    compare: byAge,
  })
}
