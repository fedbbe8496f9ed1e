/** [I71] Keeps the names that notes have had out of an export's manifest, unless a link in the export needs them. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { type FileNames, linksIn } from '../../../src-shared/files/links.ts'
import { isPresentPath, remembering, renamedField } from '../../../src-shared/links/note-names.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { joinPath } from '../../../src-shared/notes/file-path.ts'
import { type FieldMap, withField } from '../../../src-shared/notes/replicated/field-map.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import { formerNamesUsedBy } from '../../core/link-index/needed-names.ts'
import { namesOfExported } from '../../core/note-files/export-names.ts'
import type { ExportedNote, ExportPath } from '../../core/note-files/export-paths.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'

/**
 * Returns a function that takes the unused former names from one of the `notes`. The index judges, because a link may mean a note
 * outside the export that has since taken the name. `linkers`: the notes whose links are exported.
 */
export async function unusedNamesRemover(
  index: LinkIndex,
  notes: readonly ExportedNote[],
  linkers: ReadonlySet<NoteId>,
  slice: Slice,
): Promise<(note: ExportedNote) => ExportedNote> {
  const kept = new Map<NoteId, FieldMap>()
  for (const note of notes) {
    if (note.names === undefined) continue
    const names = namesOfExported(note)
    const used = await formerNamesUsedBy(index, names, linkers)
    const present = names.formerNames.filter((each) => isPresentPath(names, each))
    const renamed = { field: renamedField, value: note.names[renamedField] ?? null }
    kept.set(note.id, [renamed, ...remembering({}, [...used, ...present])].reduce(withField, {}))
    await slice()
  }
  return ({ names: _all, ...note }) => {
    const names = kept.get(note.id) ?? {}
    return Object.keys(names).length === 0 ? note : { ...note, names }
  }
}

/**
 * The path of the note's origin, without a name that the note has lost, and without a folder that it has left unless a link to one of
 * the `files` starts there.
 */
export function presentOriginPath(
  { path, note }: ExportPath<ExportedNote>,
  origin: Origin,
  files: FileNames,
): string {
  const { title, body, notebook, names } = note
  // Without a title of its own, a note may still be called after its file.
  const hasOwnName = title !== null || derivedTitle(body, path) === derivedTitle(body, origin.path)
  const isRenamed = names?.[renamedField] === true && hasOwnName
  const imported = notebookOfPath(origin.path)
  const hasLeft = imported !== null && !`/${notebook ?? ''}`.endsWith(`/${imported}`)
  const home = homeOfNote(origin)
  const needsFolder = (link: string): boolean =>
    files.find(link, home) !== files.find(link, { ...home, folder: '' })
  const folder = hasLeft && !linksIn(body).some(needsFolder) ? '' : folderOf(origin.path)
  return joinPath(folder, fileNameOf(isRenamed ? path : origin.path))
}
