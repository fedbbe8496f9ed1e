/** [I9] Removes permanently deleted text from the mirror's merge bases and kept files. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { KeptFiles } from './kept-files.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { Entry } from './record-codec.ts'
import type { Records } from './records.ts'

interface Ports {
  readonly records: Records
  readonly kept: KeptFiles
  readonly notes: Pick<MirroredNotes, 'isPurged' | 'historyFrom' | 'read' | 'files'>
}

/** Of notes that were purged, or whose older versions were deleted. A file that is in the folder keeps its record, without the text. */
export async function removeDeletedTexts(
  { records, kept, notes }: Ports,
  ids: Iterable<NoteId>,
): Promise<void> {
  const isDeleted = (id: NoteId) => (entry: Pick<Entry, 'noteId' | 'historyFrom'> | undefined) =>
    entry?.noteId === id &&
    (notes.isPurged(id) || (entry.historyFrom ?? 0) < (notes.historyFrom(id) ?? 0))
  const entriesAt = (path: string) => [
    records.contents.get(path),
    ...(records.pasts.get(path) ?? []),
  ]
  const affected = [...ids].filter(
    (id) => notes.isPurged(id) || records.pathsOf(id).flatMap(entriesAt).some(isDeleted(id)),
  )
  if (affected.length === 0) return
  // First, because only the records tell a later start that there is something to remove.
  await kept.removeNotes(new Set(affected))
  for (const id of affected) {
    const text = (await notes.read(id))?.body
    for (const path of records.pathsOf(id)) {
      const record = await records.read(path)
      const past = record.past.filter((entry) => !isDeleted(id)(entry))
      let { now } = record
      if (now?.base && isDeleted(id)(now))
        now =
          now.base.text === text
            ? { ...now, historyFrom: notes.historyFrom(id) }
            : { ...now, base: null }
      if (now !== record.now || past.length < record.past.length)
        await records.write({ path, now, past })
    }
  }
}

export async function removeDeletedAttachments({ kept, notes }: Ports): Promise<void> {
  const files = [...notes.files().records].filter(({ state }) => state !== 'purged')
  const hashes = new Set(files.map(({ hash }) => hash))
  await kept.remove(({ kind, owner }) => kind === 'file' && !hashes.has(owner))
}
