import { homeOf, type LinkHome } from '../../../src-shared/files/links.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'

/** The folder against which a note's relative links resolve. */
export function homeOfNote(origin: Origin | null): LinkHome {
  return homeOf(origin?.imported.source ?? '', origin?.path ?? '')
}

/** A file's folder in its vault, if that was imported into a notebook and the file is still there. `written`: its folder in the import. */
export function vaultFolderOf(folder: string, written: string): string | null {
  if (written === '' || written === folder) return null
  const origin = notebookOfPath(`${written}/`) ?? ''
  return notebookOfPath(`${folder}/`)?.endsWith(`/${origin}`) ? origin : null
}
