import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { BulkRenames } from '../../core/notes/renaming/bulk-renames.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'

/** What this module needs of the current membership. */
export interface RecordedNotes {
  readonly selfId: DeviceId
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Pick<Documents, 'pending'>
  readonly view: Pick<NotesView, 'metadata' | 'summary'>
  readonly links: {
    readonly index: LinkIndex
    readonly keeper: Pick<LinkKeeper, 'undoing'>
    settled(): Promise<void>
  }
  readonly renames: Pick<BulkRenames, 'recent'>
  readonly history: { frames(id: NoteId): Promise<readonly HistoryFrame[]> }
  readonly offload: Offload
  writes(): Writes
}

export interface AssistantsPorts extends HostPorts<'disk' | 'clock' | 'random'> {
  member(): Promise<RecordedNotes>
  /** The records have changed. */
  changed(): void
  warn(error: unknown): void
}
