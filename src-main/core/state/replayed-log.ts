/** Rebuilds the state from the files of the journal alone, without writing. Another part of the process may be using them. */
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { finishReading, readRecord, snapshotReader } from '../../logic/replicated/snapshot-codec.ts'
import { type NotesState, newState } from '../../logic/replicated/state.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { LogTail } from '../../storage/history-files/log-tail.ts'
import { type Salvage, salvage } from '../../storage/wal/salvage.ts'

export interface ReplayedLog {
  /** After the last readable entry, which may be uncommitted. */
  readonly state: NotesState
  /** The history of the entries behind the snapshot. */
  readonly tail: LogTail
}

export async function replayLog(disk: Disk, slice: Slice = () => null): Promise<ReplayedLog> {
  const { index, records, entries } = await salvage(disk)
  const state = index === 0 ? newState() : await restoreState(records, slice)
  const tail = new LogTail(state.notes.values())
  for (const entry of entries) {
    if (!tail.apply(state, entry)) break
    await slice()
  }
  return { state, tail }
}

async function restoreState(records: Salvage['records'], slice: Slice): Promise<NotesState> {
  const reading = snapshotReader()
  for await (const { bytes } of records) {
    if (bytes !== null) readRecord(reading, bytes)
    await slice()
  }
  const finished = finishReading(reading)
  return finished.ok ? finished.value : newState()
}
