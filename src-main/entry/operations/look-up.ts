/** Answers a lookup from the few notes that may match. */

import { type DataNotesOption, isIncluded } from '../../../src-shared/basics/data-kind.ts'
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { byAge, keepBest } from '../../../src-shared/notes/list-order.ts'
import { notebookLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { foldTitle } from '../../../src-shared/notes/scope.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { type ListKey, listKeysOf, notesByTitle } from '../../core/notes/reading/note-lists.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { allowsNotebook, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import { idPrefixLengthMin, matchNotes } from './note-lookup.ts'

const similarNotesMax = 5

/** Newest first. `similar`: if no note matches, those outside the Trash whose title contains the name. */
export async function lookUp(
  { view, links }: { readonly view: NotesView; readonly links: IndexedNotes },
  { name, ...option }: DataNotesOption & { readonly name: string },
  within: NotebookLimit,
): Promise<{ readonly notes: readonly NoteSummary[]; readonly similar: readonly NoteSummary[] }> {
  const byId = isNoteId(name) ? view.summary(name) : null
  if (byId !== null)
    return { notes: allowsNotebook(within, byId.notebook) ? [byId] : [], similar: [] }
  const titles = (await notesByTitle(view).prepare(links.slices())).groups()
  const allowed = (id: NoteId): ListKey[] =>
    listKeysOf(view, id).filter(
      ({ dataKind, notebook }) => isIncluded(dataKind, option) && allowsNotebook(within, notebook),
    )
  const folded = foldTitle(name)
  const ids = new Set(titlesIn(name).flatMap((title) => titles.get(title)?.map(idOf) ?? []))
  if (folded.length >= idPrefixLengthMin && /^[\da-f]+$/.test(folded))
    for (const id of links.notes.ids()) if (id.startsWith(folded)) ids.add(id)
  const candidates = [...ids].flatMap(allowed).sort(byAge)
  const notes = matchNotes(view.displaySummaries(candidates.map(idOf)), name)
  const similar: ListKey[] = []
  for (const title of notes.length === 0 ? titles.keys() : []) {
    if (!title.includes(folded)) continue
    for (const key of titles.get(title)?.map(idOf).flatMap(allowed) ?? [])
      if (!key.trashed) keepBest(similar, key, similarNotesMax, byAge)
  }
  return { notes, similar: view.displaySummaries(similar.map(idOf)) }
}

function idOf({ id }: { readonly id: NoteId }): NoteId {
  return id
}

/** What follows any slash may be a title, with or without a file's ending. A notebook's accents may be typed apart. */
function titlesIn(name: string): readonly string[] {
  const slashes = name.slice(0, 2 * notebookLengthMax).matchAll(/\//g)
  const tails = [name, ...Array.from(slashes, ({ index }) => name.slice(index + 1))]
  return tails.flatMap((tail) => [tail, tail.replace(/\.[^.]*$/, '')]).map(foldTitle)
}
