/** The paths that an export would give to the notes now. */
import { dataKindIn } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { nameFieldsIn } from '../../../src-shared/links/note-names.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { type ExportedNote, exportPaths } from '../note-files/export-paths.ts'
import type { IndexedNotes } from './indexed-notes.ts'
import type { NoteReader } from './note-reader.ts'

/** A path depends on all other notes' paths, so they are worked out together, once for each version of the names. */
const cache = new WeakMap<NoteReader, { version: number; paths: ReadonlyMap<NoteId, string> }>()

/** Of the Markdown notes outside the trash. */
export function notePaths({
  index,
  notes,
}: Pick<IndexedNotes, 'index' | 'notes'>): ReadonlyMap<NoteId, string> {
  const known = cache.get(notes)
  if (known?.version === index.namesVersion) return known.paths
  const all = [...index.names.notes()].flatMap(({ id }) => asExported(notes, id))
  const markdown = all.filter(({ dataKind }) => dataKind === undefined)
  const paths = new Map(exportPaths(markdown).map(({ path, note }) => [note.id, path]))
  cache.set(notes, { version: index.namesVersion, paths })
  return paths
}

/** The note in the form that an export uses, without its text. */
export function asExported(notes: NoteReader, id: NoteId): ExportedNote[] {
  const note = notes.note(id)
  if (note === null) return []
  const { title, tags, origin, fields, createdAt, updatedAt } = note
  const metadata = { id, title, tags, origin, createdAt, updatedAt, names: nameFieldsIn(fields) }
  return [{ ...metadata, ...fieldsWithDefaults(fields), ...dataKindIn(fields), body: '', rev: 0 }]
}
