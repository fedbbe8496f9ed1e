import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'

/** The chosen notes, and the attachments that they link to. */
export interface Selection {
  readonly notes: readonly ExportedNote[]
  readonly records: readonly FileRecord[]
}

/** Deleted attachments take part in resolving, or a link to one would bring another note's file of that name. */
export async function selectionOf(
  notes: readonly ExportedNote[],
  all: Iterable<FileRecord>,
  slice: Slice,
): Promise<Selection> {
  const names = new FileNames(all)
  const linked = new Set<FileRecord>()
  for (const { dataKind = null, body, origin } of notes) {
    for (const file of names.filesUsedBy(asMarkdown(dataKind, body), homeOfNote(origin)))
      if (file.state === 'active') linked.add(file)
    await slice()
  }
  return { notes, records: [...linked] }
}

/** With the canvases and view specs that go as files. */
export function noteIdsIn({ notes, records }: Selection): ReadonlySet<NoteId> {
  const dataNotes = records.flatMap(({ note, state }) => (state === 'active' && note) || [])
  return new Set([...notes.map(({ id }) => id), ...dataNotes])
}
