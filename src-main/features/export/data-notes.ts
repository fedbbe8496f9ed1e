/** An export writes a canvas or a base as a file, also when it is a note. */
import { toUtf8 } from '../../../src-shared/base/utf8.ts'
import { type FileRecord, sourceOf } from '../../../src-shared/files/file.ts'
import { kindBytes, typeOf } from '../../../src-shared/files/media.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import {
  type ExportedNote,
  exportPaths,
  preferredPath,
} from '../../core/note-files/export-paths.ts'

/** Adds the data notes that the files lack: selected ones in Trash, and those of a device that does not open. */
export function withDataNotes(files: ExportedFiles, notes: readonly ExportedNote[]): ExportedFiles {
  const records = [...files.records].filter(({ state }) => state === 'active')
  const listed = new Set(records.map(({ note }) => note))
  const contents = new Map<FileRecord, Uint8Array>()
  for (const note of notes) {
    if (note.dataKind === undefined || listed.has(note.id)) continue
    const source = sourceOf(note.origin?.imported.source ?? '')
    const taken = records.filter((each) => each.source === source).map(({ path }) => path)
    const bytes = toUtf8(note.body)
    const record: FileRecord = {
      source,
      path: exportPaths([note], taken)[0]?.path ?? preferredPath(note),
      hash: textHash(note.body),
      size: bytes.length,
      type: typeOf(bytes.subarray(0, kindBytes)),
      state: 'active',
      client: '',
      at: note.updatedAt,
      changedAt: 0,
      note: note.id,
      hasOwnPlace: true,
    }
    records.push(record)
    contents.set(record, bytes)
  }
  return {
    records,
    isHere: async (file) => contents.has(file) || files.isHere(file),
    async *stream(file) {
      const bytes = contents.get(file)
      yield* bytes === undefined ? files.stream(file) : [bytes]
    },
  }
}
