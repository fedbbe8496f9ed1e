/** The paths that an export would give to notes and attachments now. */
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { nameFieldsIn } from '../../../src-shared/links/note-names.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { Attachments } from '../attachments/attachments.ts'
import { exportFiles } from '../export/export-files.ts'
import { type ExportedNote, type ExportPath, exportPaths } from '../export/export-paths.ts'
import type { LinkIndex } from './link-index.ts'
import type { NoteReader } from './note-reader.ts'
import type { ExportLocations } from './outgoing-links.ts'

interface Ports {
  readonly index: LinkIndex
  readonly notes: NoteReader
  readonly attachments: Pick<Attachments, 'names' | 'records'>
}

/** A path depends on all other notes' paths, so they are worked out together, once for each version of the names. */
const cache = new WeakMap<LinkIndex, { version: number; paths: ReadonlyMap<NoteId, string> }>()

/** For the links in `text`, which is the note `from`. The index must be current. */
export function exportLocations(ports: Ports, from: NoteId, text: string): ExportLocations {
  const { notes, attachments } = ports
  const paths = notePaths(ports)
  // A note in the trash is exported alone.
  const pathOf = (id: NoteId) => paths.get(id) ?? exportPaths(exported(notes, id))[0]?.path ?? null
  const [source] = exported(notes, from)
  let files: ReadonlyMap<FileRecord, string> | null = null
  const filePaths = (note: ExportedNote) => {
    // Only this note's links decide where a file that was added in Quire goes.
    const textless = { ...note, origin: null }
    const others = Array.from(paths.values(), (path) => ({ path, note: textless }))
    const linking: ExportPath<ExportedNote> = {
      path: pathOf(from) ?? '',
      note: { ...note, body: text },
    }
    const placed = exportFiles([linking, ...others], attachments.records())
    return new Map(placed.map(({ file, path }) => [file, path]))
  }
  return {
    note: pathOf,
    file: (link) => {
      const file = source && attachments.names.resolve(link, homeOfNote(source.origin))
      if (source === undefined || !file) return null
      files ??= filePaths(source)
      return files.get(file) ?? null
    },
  }
}

/** Of the notes outside the trash. */
export function notePaths({
  index,
  notes,
}: Pick<Ports, 'index' | 'notes'>): ReadonlyMap<NoteId, string> {
  const known = cache.get(index)
  if (known?.version === index.namesVersion) return known.paths
  const all = [...index.names.notes()].flatMap(({ id }) => exported(notes, id))
  const paths = new Map(exportPaths(all).map(({ path, note }) => [note.id, path]))
  cache.set(index, { version: index.namesVersion, paths })
  return paths
}

/** Without its text. */
function exported(notes: NoteReader, id: NoteId): ExportedNote[] {
  const note = notes.note(id)
  if (note === null) return []
  const { title, tags, origin, fields, createdAt, updatedAt } = note
  const metadata = { id, title, tags, origin, createdAt, updatedAt, names: nameFieldsIn(fields) }
  return [{ ...metadata, ...fieldsWithDefaults(fields), body: '', rev: 0 }]
}
