/** The notes that were edited while another device moved them to Trash. */
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { byAge } from '../../../src-shared/notes/list-order.ts'
import { NoteMap, type NotesById } from '../../notes/note-map.ts'
import { formatList } from '../../ui/number-format.ts'
import { displayTitle } from '../../workspace/open-button.tsx'

let last: { readonly byId: NotesById; readonly notes: readonly NoteSummary[] } | null = null

/** Newest first. An edit of another note neither visits all notes nor changes the list's identity. */
export function editedInTrash(byId: NotesById): readonly NoteSummary[] {
  const changes = last && NoteMap.changes(last.byId, byId)
  const isSame = changes?.every(
    ({ before, after }) => !before?.editedInTrash && !after?.editedInTrash,
  )
  const notes =
    last !== null && isSame
      ? last.notes
      : [...byId.values()].filter((note) => note.editedInTrash).sort(byAge)
  last = { byId, notes }
  return notes
}

/** Further notes are only counted. */
export function editedSentence(notes: readonly NoteSummary[], titlesMax: number): string {
  const titles = formatList(
    notes.map(({ title }) => t('“{title}”', { title: displayTitle(title) })),
    titlesMax,
  )
  return t(
    '{titles} {count, plural, one {was} other {were}} edited on one device and moved to Trash on another.',
    { titles, count: notes.length },
  )
}
