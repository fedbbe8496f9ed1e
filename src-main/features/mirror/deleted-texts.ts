/** [I9] Removes permanently deleted text from the mirror's merge bases and kept files. */
import { isDeepStrictEqual } from 'node:util'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { KeptFiles } from './kept-files.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { Entry } from './record-codec.ts'
import type { Records } from './records.ts'

interface Ports {
  readonly records: Records
  readonly kept: KeptFiles
  readonly notes: Pick<MirroredNotes, 'isPurged' | 'historyFrom' | 'read' | 'hadText' | 'files'>
}

type RecordPorts = Omit<Ports, 'kept'>

const isDeletedIn =
  ({ notes }: RecordPorts, id: NoteId) =>
  (entry: Pick<Entry, 'noteId' | 'historyFrom'> | undefined): boolean =>
    entry?.noteId === id &&
    (notes.isPurged(id) || (entry.historyFrom ?? 0) < (notes.historyFrom(id) ?? 0))

/** Those that were purged, or whose records may hold a deleted version. */
export function deletedAmong(ports: RecordPorts, ids: Iterable<NoteId>): NoteId[] {
  const { records, notes } = ports
  const entriesAt = (path: string) => [
    records.contents.get(path),
    ...(records.pasts.get(path) ?? []),
  ]
  return [...ids].filter(
    (id) =>
      notes.isPurged(id) || records.pathsOf(id).flatMap(entriesAt).some(isDeletedIn(ports, id)),
  )
}

/** Of notes that were purged, or whose older versions were deleted. A file that is in the folder keeps its record, without the text. */
export async function removeDeletedTexts(ports: Ports, ids: Iterable<NoteId>): Promise<void> {
  const { records, kept, notes } = ports
  const affected = deletedAmong(ports, ids)
  if (affected.length === 0) return
  // First, because only the records tell a later start that there is something to remove.
  await kept.removeNotes(new Set(affected))
  for (const id of affected) {
    const isDeleted = isDeletedIn(ports, id)
    for (const path of records.pathsOf(id)) {
      const record = await records.read(path)
      const past = record.past.filter((entry) => !isDeleted(entry))
      let { now } = record
      if (now?.base && isDeleted(now))
        now = (await isRetained(ports, now))
          ? { ...now, historyFrom: notes.historyFrom(id) }
          : { ...now, base: null }
      if (now !== record.now || past.length < record.past.length)
        await records.write({ path, now, past })
    }
  }
}

/**
 * The same while the folder is out of reach. A staged entry may not be in place [I2], so a path that has a file keeps all its entries,
 * and they only lose their texts. `removeDeletedTexts` does the rest later.
 */
export async function blankDeletedTexts(ports: RecordPorts): Promise<void> {
  const { records } = ports
  for (const id of deletedAmong(ports, records.noteIds())) {
    const isDeleted = isDeletedIn(ports, id)
    const blank = async <Each extends Entry>(entry: Each): Promise<Each> =>
      !isDeleted(entry) || (await isRetained(ports, entry)) ? entry : { ...entry, base: null }
    for (const path of records.pathsOf(id)) {
      const record = await records.readStored(path)
      const now = record.now && (await blank(record.now))
      const past =
        now === null
          ? record.past.filter((entry) => !isDeleted(entry))
          : await Promise.all(record.past.map(blank))
      if (!isDeepStrictEqual([now, past], [record.now, record.past]))
        await records.write({ ...record, now, past })
    }
  }
}

/** Whether the note still has this text as a version. It then stays a merge base. */
async function isRetained({ notes }: RecordPorts, { noteId, base }: Entry): Promise<boolean> {
  if (noteId === null || base === null || notes.isPurged(noteId)) return false
  return (await notes.read(noteId))?.body === base.text || notes.hadText(noteId, base.text)
}

export async function removeDeletedAttachments({ kept, notes }: Ports): Promise<void> {
  const files = [...notes.files().records].filter(({ state }) => state !== 'purged')
  const hashes = new Set(files.map(({ hash }) => hash))
  await kept.remove(({ kind, owner }) => kind === 'file' && !hashes.has(owner))
}
