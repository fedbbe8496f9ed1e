/** The paths that an export would give to notes and attachments now. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import { asExported, notePaths } from '../../core/link-index/note-paths.ts'
import type { NoteReader } from '../../core/link-index/note-reader.ts'
import { exportFiles } from '../../core/note-files/export-files.ts'
import {
  type ExportedNote,
  type ExportPath,
  exportPaths,
} from '../../core/note-files/export-paths.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { ExportLocations } from './outgoing-links.ts'

interface Ports {
  readonly index: LinkIndex
  readonly notes: NoteReader
  readonly attachments: Pick<Attachments, 'names' | 'records'>
}

/** For the links in `text`, which is the note `from` as Markdown. The index must be current. */
export function exportLocations(ports: Ports, from: NoteId, text: string): ExportLocations {
  const { notes, attachments } = ports
  const paths = notePaths(ports)
  // A note in the trash is exported alone.
  const pathOf = (id: NoteId) =>
    paths.get(id) ?? exportPaths(asExported(notes, id))[0]?.path ?? null
  const [linker] = asExported(notes, from)
  let files: ReadonlyMap<FileRecord, string> | null = null
  const filePaths = (note: ExportedNote) => {
    // Only this note's links decide where a file that was added in Quire goes.
    const textless = { ...note, origin: null }
    const others = Array.from(paths.values(), (path) => ({ path, note: textless }))
    const linking: ExportPath<ExportedNote> = {
      path: pathOf(from) ?? '',
      note: { ...note, body: text, dataKind: undefined },
    }
    const placed = exportFiles([linking, ...others], attachments.records())
    return new Map(placed.map(({ file, path }) => [file, path]))
  }
  return {
    note: pathOf,
    file: (link) => {
      const file = linker && attachments.names.resolve(link, homeOfNote(linker.origin))
      if (linker === undefined || !file) return null
      files ??= filePaths(linker)
      return files.get(file) ?? null
    },
  }
}
