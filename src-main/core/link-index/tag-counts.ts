/** How many notes outside the trash have each tag, or one that is nested in it. */

import { memoize } from '../../../src-shared/basics/collections.ts'
import { type DataNotesOption, isIncluded } from '../../../src-shared/basics/data-kind.ts'
import type { TagCount } from '../../../src-shared/ipc/links.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import { allowsNotebook, type NotebookLimit } from '../requests/notebook-limit.ts'
import type { IndexedNotes } from './indexed-notes.ts'
import type { IndexedNote } from './link-index.ts'

interface Use extends Pick<NoteNames, 'folder' | 'dataKind'> {
  readonly ordinal: number
  readonly tag: string
  /** False: the note has only tags that are nested in this one. */
  readonly isOwn: boolean
}

/** A tag is spelled as the index's first note with it spells it. */
export async function tagCounts(
  { index, slices }: IndexedNotes,
  option: DataNotesOption | null,
  notebooks?: NotebookLimit,
): Promise<readonly TagCount[]> {
  await index.read()
  const grouping = index.groupings.get<Use>('tags', {
    rowsOf: (id) => usesIn(index.get(id)),
    keyOf: ({ tag, isOwn, dataKind }) => `${isOwn} ${dataKind} ${tag}`,
    compare: (a, b) => a.ordinal - b.ordinal,
  })
  const isAllowed = memoize((folder: string) => allowsNotebook(notebooks, folder))
  const counts = new Map<string, { first: Use; own: number; count: number }>()
  for (const all of (await grouping.prepare(slices())).groups().values()) {
    const uses = notebooks === undefined ? all : all.filter(({ folder }) => isAllowed(folder))
    const [first] = uses
    if (first === undefined || !isIncluded(first.dataKind, option)) continue
    const row = counts.get(foldName(first.tag)) ?? { first, own: 0, count: 0 }
    counts.set(foldName(first.tag), row)
    if (first.ordinal < row.first.ordinal) row.first = first
    row.count += uses.length
    if (first.isOwn) row.own += uses.length
  }
  return [...counts]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { first, own, count }]) => ({ tag: first.tag, own, count }))
}

function usesIn(note: Readonly<IndexedNote> | undefined): readonly Use[] {
  if (note === undefined || note.trashed) return []
  const { tags, text, names, ordinal } = note
  const uses = new Map<string, Use>()
  for (const whole of [...tags, ...(text?.propertyTags ?? []), ...(text?.tags ?? [])]) {
    const parts = whole.split('/')
    for (let length = 1; length <= parts.length; length++) {
      const tag = parts.slice(0, length).join('/')
      if (tag === '') continue
      const known = uses.get(foldName(tag))
      const isOwn = known?.isOwn === true || length === parts.length
      const use = { ordinal, folder: names.folder, tag: known?.tag ?? tag, isOwn }
      uses.set(foldName(tag), names.dataKind ? { ...use, dataKind: names.dataKind } : use)
    }
  }
  return [...uses.values()]
}
