/** Finds purged files that this device's unsent edits link to: whoever deleted them could not know of those links. */
import type { NoteId } from '../../src-shared/base/ids.ts'
import { type FileRecord, fileKey } from '../../src-shared/files/file.ts'
import { FileNames, fileLinkOf, linksByTarget } from '../../src-shared/files/links.ts'
import { type Document, draftOfDocument } from '../../src-shared/notes/editing/document.ts'
import { hasText } from '../../src-shared/notes/editing/queue.ts'
import { homeOfNote } from '../notes/note-home.ts'

export interface RescueSources {
  /** The documents with pending commands. */
  pending(): Iterable<Document>
  /** The files that are not purged. */
  records(): Iterable<FileRecord>
  isNotePurged(id: NoteId): boolean
}

/** A link that was in the agreed text already does not count: that file was deleted knowingly. */
export function newlyLinked(
  purged: readonly FileRecord[],
  { pending, records, isNotePurged }: RescueSources,
): readonly FileRecord[] {
  const byKey = new Map(purged.map((record) => [fileKey(record), record]))
  const found = new Set<FileRecord>()
  let names: FileNames | null = null
  for (const document of byKey.size === 0 ? [] : pending()) {
    const draft = hasText(document.pending) ? draftOfDocument(document) : null
    if (draft === null || draft.purged) continue
    // The whole text of a purged note is about to become a new note.
    const before = countLinks(isNotePurged(document.noteId) ? '' : document.pending.baseText)
    for (const [link, count] of countLinks(document.text)) {
      if (count <= (before.get(link) ?? 0)) continue
      names ??= new FileNames([
        ...purged.map((record) => ({ ...record, state: 'kept' as const })),
        ...records(),
      ])
      const target = names.find(link, homeOfNote(draft.origin))
      const record = target === null ? undefined : byKey.get(fileKey(target))
      if (record !== undefined) found.add(record)
    }
  }
  return [...found]
}

function countLinks(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const link of linksByTarget(text).map(fileLinkOf))
    counts.set(link, (counts.get(link) ?? 0) + 1)
  return counts
}
