import type { NoteId } from '../../src-shared/base/ids.ts'
import type { FilesOut } from '../attachments/exported-files.ts'
import type { ExportedNote } from '../export/export-paths.ts'
import type { MarkdownText } from '../export/markdown-file.ts'

/** The notes, as the mirror needs them. A write resolves when it is durable, and rejects with `MirrorError` if it is refused. */
export interface MirroredNotes {
  ids(): readonly NoteId[]
  /** With pending edits; null if the note is in the trash or gone. */
  read(id: NoteId): Promise<ExportedNote | null>
  files(): FilesOut
  create(path: string, content: MarkdownText, modifiedAt: string): Promise<NoteId>
  /** Merges the change from `base` to `text`, and takes the note out of the trash. False: it was deleted permanently. */
  merge(id: NoteId, base: string, text: string): Promise<boolean>
  move(id: NoteId, from: string, to: string): Promise<void>
  addFile(path: string, bytes: AsyncIterable<Uint8Array>): Promise<void>
  /** Rejects if the bytes are no text. */
  decode(bytes: Uint8Array): MarkdownText
}
