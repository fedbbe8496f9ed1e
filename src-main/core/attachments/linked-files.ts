import type { NoteId } from '../../../src-shared/base/ids.ts'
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

/** By document, which is replaced at each edit. */
const pendingLinks = new WeakMap<object, { names: FileNames; files: readonly FileRecord[] }>()

/** The files that a note links to, with the edits that the group has not committed. */
export function filesOf(
  { attachments, documents }: LinkPorts,
  id: NoteId,
  origin: () => Note['origin'],
): readonly FileRecord[] {
  const document = documents.pending(id) ?? null
  if (document === null) return attachments.links.filesOf(id)
  const { names } = attachments
  const known = pendingLinks.get(document)
  if (known?.names === names) return known.files
  const files = [...names.usedBy(markdownOfDocument(document), homeOfNote(origin()))]
  pendingLinks.set(document, { names, files })
  return files
}
