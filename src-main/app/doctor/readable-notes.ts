import { replayLog } from '../../core/state/replayed-log.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { openOutbox } from '../../storage/outbox/outbox.ts'

export interface ReadableNotes {
  readonly state: NotesState
  readonly pending: readonly PendingNote[]
}

/** What can be read of a membership that no longer opens: a snapshot, the log after it, and the pending edits. */
export async function readableNotes(disk: Disk): Promise<ReadableNotes> {
  const { state } = await replayLog(disk)
  const outbox = await openOutbox(disk, { dir: 'outbox' })
  return { state, pending: outbox.ok ? outbox.value.pending : [] }
}
