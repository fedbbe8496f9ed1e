/** An export writes a canvas or a view spec as a file, also when it is a note. */
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { canvasLengthMax } from '../../../src-shared/canvas/canvas.ts'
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

type Canvas = Pick<ExportedNote, 'body' | 'origin' | 'dataKind'>

/** The canvases that this device can read, each as a note that was imported from its path. */
export async function canvasesAmong(files: ExportedFiles): Promise<readonly Canvas[]> {
  const canvases: Canvas[] = []
  for (const file of files.records) {
    const { source, path, hash, size } = file
    // A UTF-16 unit takes at most three bytes.
    const isCanvas = dataKindOfPath(path) === 'canvas' && size <= 3 * canvasLengthMax
    if (!isCanvas || !(await files.isHere(file))) continue
    const body = (await textOfFile(files, file)).replace(/^\ufeff/, '')
    const origin = { path, bom: false, imported: { source, text: hash, rev: 1 } }
    canvases.push({ body, origin, dataKind: 'canvas' })
  }
  return canvases
}

/** With its byte order mark, if it has one. */
export async function textOfFile(files: ExportedFiles, file: FileRecord): Promise<string> {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  let text = ''
  for await (const chunk of files.stream(file)) text += decoder.decode(chunk, { stream: true })
  return text
}
