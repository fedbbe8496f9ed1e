import type { StateRecord } from '../../consensus/replica/ports.ts'
import type { FilesOut } from '../../core/attachments/exported-files.ts'
import { pendingUnder } from '../../core/data-dir/pending-edits.ts'
import { type ExportedNote, exportedNote } from '../../core/note-files/export-paths.ts'
import { type OldNotes, salvageOldDirectory } from '../../features/upgrade/old-directory.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { applyEntry } from '../../logic/replicated/apply-entry.ts'
import { finishReading, readRecord, snapshotReader } from '../../logic/replicated/snapshot-codec.ts'
import { loadedNote, type NotesState, newState } from '../../logic/replicated/state.ts'
import { isFirstRelease } from '../../network/identity/identity.ts'
import { contentIn, isSoundIn } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { openOutbox } from '../../storage/outbox/outbox.ts'
import { salvage } from '../../storage/wal/salvage.ts'

export interface Salvaged {
  readonly notes: readonly ExportedNote[]
  /** The attachments; only those that match their hash are exported. */
  readonly files: FilesOut
}

/**
 * Reads what it can from a directory that no longer opens: a snapshot, the log after it, and the pending edits. The result is
 * meant to be imported into a new directory.
 */
export async function salvaged(disk: Disk): Promise<Salvaged> {
  const isOld = await isFirstRelease(disk).catch(() => false)
  const { state, pending } = await (isOld ? readOld(disk) : readCurrent(disk))
  return {
    notes: exportedFrom(state, pending),
    files: {
      records: state.files.values(),
      isHere: ({ hash }) => isSoundIn(disk, hash),
      stream: (file) => contentIn(disk, file),
    },
  }
}

type Read = Pick<OldNotes, 'state' | 'pending'>

async function readCurrent(disk: Disk): Promise<Read> {
  const { index, records, entries } = await salvage(disk)
  const state = index === 0 ? newState() : await restored(records)
  for (const { type, data, term, index: at } of entries) {
    if (type !== 'EntryNormal') continue
    // An entry from a newer version cannot be applied, and later entries may depend on it.
    if (applyEntry(state, data, { term, index: at }).kind === 'newer') break
  }
  const outbox = await openOutbox(disk, { dir: 'outbox' })
  return { state, pending: outbox.ok ? outbox.value.pending : [] }
}

async function readOld(disk: Disk): Promise<Read> {
  const old = await salvageOldDirectory(disk)
  return { state: old.state, pending: pendingUnder('0', old) }
}

async function restored(records: AsyncIterable<StateRecord>): Promise<NotesState> {
  const reading = snapshotReader()
  for await (const { bytes } of records) if (bytes !== null) readRecord(reading, bytes)
  const finished = finishReading(reading)
  return finished.ok ? finished.value : newState()
}

function exportedFrom(state: NotesState, pendings: readonly PendingNote[]): ExportedNote[] {
  const pendingOf = new Map(pendings.map((pending) => [pending.noteId, pending]))
  const ids = new Set([...state.notes.keys(), ...pendingOf.keys()])
  return [...ids].flatMap(
    (id) => exportedNote(id, loadedNote(state, id) ?? null, pendingOf.get(id) ?? null) ?? [],
  )
}
