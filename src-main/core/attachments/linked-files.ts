/** Finds the files that a note links to, including links in its pending edits. `NoteLinks` knows only committed texts. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Documents } from '../notes/documents/documents.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { markdownOfDocument } from '../notes/writes/replacements.ts'
import type { Attachments } from './attachments.ts'

export interface LinkPorts {
  readonly attachments: Pick<Attachments, 'records' | 'names' | 'links'>
  readonly documents: Pick<Documents, 'pending'>
}

/** A cache by document. Each edit makes a new document object, so an entry never has an outdated text. */
const pendingLinks = new WeakMap<object, { names: FileNames; files: readonly FileRecord[] }>()

export function filesOf(
  { attachments, documents }: LinkPorts,
  id: NoteId,
  origin: () => Note['origin'],
): readonly FileRecord[] {
  const document = documents.pending(id) ?? null
  if (document === null) return attachments.links.filesOf(id)
  const { names } = attachments
  const cached = pendingLinks.get(document)
  if (cached?.names === names) return cached.files
  const files = [...names.filesUsedBy(markdownOfDocument(document), homeOfNote(origin()))]
  pendingLinks.set(document, { names, files })
  return files
}
