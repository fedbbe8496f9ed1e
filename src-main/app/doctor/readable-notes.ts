import type { StateRecord } from '../../consensus/replica/ports.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { applyEntry } from '../../logic/replicated/apply-entry.ts'
import { finishReading, readRecord, snapshotReader } from '../../logic/replicated/snapshot-codec.ts'
import { type NotesState, newState } from '../../logic/replicated/state.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { openOutbox } from '../../storage/outbox/outbox.ts'
import { salvage } from '../../storage/wal/salvage.ts'

export interface ReadableNotes {
  readonly state: NotesState
  readonly pending: readonly PendingNote[]
}

/** What can be read of a membership that no longer opens: a snapshot, the log after it, and the pending edits. */
export async function readableNotes(disk: Disk): Promise<ReadableNotes> {
  const { index, records, entries } = await salvage(disk)
  const state = index === 0 ? newState() : await restoreState(records)
  for (const { type, data, term, index: at } of entries) {
    if (type !== 'EntryNormal') continue
    // An entry from a newer version cannot be applied, and later entries may depend on it.
    if (applyEntry(state, data, { term, index: at }).kind === 'newer') break
  }
  const outbox = await openOutbox(disk, { dir: 'outbox' })
  return { state, pending: outbox.ok ? outbox.value.pending : [] }
}

async function restoreState(records: AsyncIterable<StateRecord>): Promise<NotesState> {
  const reading = snapshotReader()
  for await (const { bytes } of records) if (bytes !== null) readRecord(reading, bytes)
  const finished = finishReading(reading)
  return finished.ok ? finished.value : newState()
}
