/** Lists the notes of a backup, for the user to choose from. */
import { dataKindIn, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { BackedUpNote, MissingPart } from '../../../src-shared/ipc/backups.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { byAge } from '../../../src-shared/notes/list-order.ts'
import { headOf } from '../../../src-shared/notes/title.ts'
import { withPendingCommands } from '../../logic/edits/shown-note.ts'
import { BackupFiles } from './backup-files.ts'
import type { OpenedBackup } from './read.ts'

/** Newest first. A canvas or a view spec has its file name as its title. */
export async function notesIn(
  backup: OpenedBackup,
  files?: BackupFiles,
): Promise<readonly BackedUpNote[]> {
  const { state, pending } = backup
  const notes = new Map<NoteId, BackedUpNote>()
  for (const note of state.notes.values()) {
    const { id, updatedAt, trashed, fields } = note
    if (dataKindOf(fields) !== null) continue
    const { title } = isLoaded(note) ? headOf(note) : note.body.head
    notes.set(id, { id, title, updatedAt, trashed })
  }
  for (const each of pending) {
    const { noteId: id } = each
    const note = state.notes.get(id)
    const shown = withPendingCommands(note !== undefined && isLoaded(note) ? note : null, each)
    if (shown === null || dataKindOf(shown.fields) !== null) continue
    const { updatedAt, trashed, text } = shown
    if (shown.purged) notes.delete(id)
    else notes.set(id, { id, title: headOf({ ...shown, body: text }).title, updatedAt, trashed })
  }
  const data = (files ?? (await BackupFiles.read(backup))).data.values()
  for (const { id, file, updatedAt, trashed, fields } of data) {
    notes.set(id, { id, title: fileNameOf(file.path), updatedAt, trashed, ...dataKindIn(fields) })
  }
  return [...notes.values()].sort(byAge)
}

/** Without the histories: only a note that the group lacks needs its own. */
export function missingNotesIn({ missing }: OpenedBackup): MissingPart[] {
  return missing.filter(({ kind }) => kind !== 'history')
}
