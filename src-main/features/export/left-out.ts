/** Finds what the exported notes show and the export lacks. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import type { LinkName } from '../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../src-shared/links/note-links.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import { allLinksOf } from '../../../src-shared/markdown/links.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { offloadedLinksOf } from '../../core/derived/offloaded-links.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import { linkLocationOf } from '../../core/link-index/link-queries.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { parsedHereLengthMax } from '../../core/note-files/note-outlines.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'

/** Each list is sorted. */
export interface LeftOut {
  /** The titles of embedded notes that are not selected, are in Trash, or are gone. */
  readonly notes: readonly string[]
  /** The paths of linked attachments that were deleted. */
  readonly deleted: readonly string[]
  /** The paths of attachments whose bytes are not on this device. */
  readonly missing: readonly string[]
}

interface Collection {
  readonly index: LinkIndex
  readonly records: readonly FileRecord[]
  readonly offload: Offload
}

export async function findLeftOut(
  { index, records, offload }: Collection,
  exported: AsyncIterable<ExportedNote>,
  isExported: (id: NoteId) => boolean,
): Promise<Omit<LeftOut, 'missing'>> {
  await index.waitForNames()
  const files = new FileNames(records)
  const notes = new Map<string, string>()
  const deleted = new Set<string>()
  for await (const { id, dataKind = null, body, origin } of exported) {
    const text = asMarkdown(dataKind, body)
    if (!text.includes('![') && !files.mayBeLinkedFrom(text)) continue
    const home = homeOfNote(origin)
    const isLong = text.length > parsedHereLengthMax
    for (const link of isLong ? await offloadedLinksOf(offload, text) : allLinksOf(text)) {
      const file = files.resolve(link, home)
      if (file !== null && file.state !== 'active' && !isExported(file.note ?? ''))
        deleted.add(file.path)
      const name = file === null && link.isEmbed ? linkNameOf(link) : null
      if (name === null || name.name === '') continue
      const note = noteOf(index, id, name)
      // Of what was deleted permanently, only the link is left.
      if (note === undefined && isFileName(name.name)) deleted.add(name.name)
      else if (note === undefined) notes.set(name.name, name.name)
      else if (!isExported(note.id)) notes.set(note.id, note.title)
    }
  }
  return { notes: [...notes.values()].sort(), deleted: [...deleted].sort() }
}

function noteOf(index: LinkIndex, from: NoteId, name: LinkName): NoteNames | undefined {
  const location = linkLocationOf(index, from)
  return (index.names.resolve(location, name) ?? index.trashedNames.resolve(location, name))?.note
}

function isFileName(name: string): boolean {
  return /\.[a-z][a-z\d]*$/i.test(name) && !isNoteFile(name)
}
