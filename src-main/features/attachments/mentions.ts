import { setImmediate as turn } from 'node:timers/promises'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, type LinkHome } from '../../../src-shared/files/links.ts'

export interface LinkingText {
  readonly id: NoteId
  readonly text: string
  readonly home: LinkHome
}

/** Other calls get a turn after this much text is read, in UTF-16 units. */
const turnLength = 65_536

/** Maps each file to the notes that link to it, in the given order. */
export async function mentionsOf(
  files: Iterable<FileRecord>,
  order: readonly NoteId[],
  notes: AsyncIterable<LinkingText>,
): Promise<ReadonlyMap<FileRecord, readonly NoteId[]>> {
  // The files as they are now, so that one that is added meanwhile does not look unused.
  const notesOf = new Map<FileRecord, NoteId[]>(Array.from(files, (record) => [record, []]))
  if (notesOf.size === 0) return notesOf
  const names = new FileNames(notesOf.keys())
  let length = 0
  for await (const { id, text, home } of notes) {
    for (const record of names.usedBy(text, home)) notesOf.get(record)?.push(id)
    length += text.length
    if (length < turnLength) continue
    length = 0
    await turn()
  }
  const positions = new Map(order.map((id, at) => [id, at]))
  for (const ids of notesOf.values())
    ids.sort((a, b) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0))
  return notesOf
}
