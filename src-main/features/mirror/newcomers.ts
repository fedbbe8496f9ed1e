/** Counts what a mirror would add to a folder that already holds Markdown, such as the user's vault. */
import { isAbsolute } from 'node:path'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { type ExportedNote, exportPaths } from '../../core/note-files/export-paths.ts'
import { outlineOf } from '../../core/note-files/note-outlines.ts'
import type { MirrorFolder } from './folder.ts'
import type { MirroredNotes } from './mirrored-notes.ts'

export interface Newcomers {
  /** With canvases and view specs. */
  readonly notes: number
  readonly attachments: number
  /** All notes outside Trash. */
  readonly total: number
}

/**
 * A file stands for one note or attachment that came from its path. For one that was written in Quire it stands only if the folder has
 * this device's last `token`, because elsewhere an equal name proves nothing. In a folder without notes, nothing counts as new.
 */
export async function newcomersIn(
  folder: MirrorFolder,
  notes: MirroredNotes,
  token: string | undefined,
): Promise<Newcomers> {
  const outlines: ExportedNote[] = []
  for (const id of notes.ids()) {
    const note = await notes.read(id)
    if (note !== null && note.dataKind === undefined) outlines.push(outlineOf(note, false))
  }
  // Canvases and view specs count as files, because one may be becoming a note just now.
  const files = [...notes.files().records].filter(({ state }) => state === 'active')
  const total = outlines.length + files.filter(({ path }) => dataKindOfPath(path) !== null).length
  const count = { notes: 0, attachments: 0, total }
  const paths = isAbsolute(folder.root) ? folder.paths(() => null) : []
  // Choosing the folder says why it cannot be used.
  const listed = await Array.fromAsync(paths).catch((): string[] => [])
  if (!listed.some(isNoteFile)) return count
  const hasMirrored = (await folder.token().catch(() => null)) === token
  const present = new Set(listed.map((path) => path.normalize()))
  const claimed = new Set<string>()
  const claim = async (path: string | undefined): Promise<boolean> => {
    if (path === undefined || claimed.has(path.normalize())) return false
    // The listing leaves out hidden and temporary names, which an import takes.
    const isThere = present.has(path.normalize()) || (await folder.find(path).catch(() => null))
    if (isThere) claimed.add(path.normalize())
    return Boolean(isThere)
  }
  for (const { path, note } of exportPaths(outlines)) {
    if (!(await claim(note.origin?.path)) && !(hasMirrored && (await claim(path)))) count.notes++
  }
  for (const { path, source } of files) {
    const isNote = dataKindOfPath(path) !== null
    if ((source !== '' || hasMirrored) && (await claim(path))) continue
    count[isNote ? 'notes' : 'attachments']++
  }
  return count
}
