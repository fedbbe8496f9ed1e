import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { ConfState, SnapshotMetadata } from '../../consensus/raft/entry.ts'
import { emptyConfState } from '../../consensus/raft/log/memory-storage.ts'
import type { NotesState } from '../../logic/replicated/state.ts'

/** The data of the device's lowdb: the replicated state, and the log entry that it includes last. */
export interface AppliedState extends NotesState {
  index: number
  term: number
  confState: ConfState
  /** Clients whose half-sent command a snapshot may hold: an incremental snapshot must delete their records. */
  readonly seriesSeen: Set<DeviceId>
}

const beforeTheLog: SnapshotMetadata = { index: 0, term: 0, confState: emptyConfState }

export function appliedState(
  state: NotesState,
  { index, term, confState }: SnapshotMetadata = beforeTheLog,
  seriesSeen: Iterable<DeviceId> = state.series.keys(),
): AppliedState {
  return { ...state, index, term, confState, seriesSeen: new Set(seriesSeen) }
}
