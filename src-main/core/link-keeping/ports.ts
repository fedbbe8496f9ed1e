/** What the keeping of links on their targets needs from the rest of a device. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'
import type { Outbox } from '../../storage/outbox/outbox.ts'
import type { Attachments } from '../attachments/attachments.ts'
import type { IndexedNotes } from '../link-index/indexed-notes.ts'
import type { Documents } from '../notes/documents/documents.ts'
import type { StoredListPorts } from '../notes/stored-list.ts'
import type { Edit } from '../notes/writes/planned-edit.ts'
import type { ApiError, Result } from '../requests/errors.ts'
import type { StateMachine } from '../state/machine.ts'

/** A link that no longer opens its target. `mark`: that of its anchor. */
export interface LinkReport {
  readonly id: NoteId
  readonly mark: string
}

export interface KeepingPorts extends IndexedNotes, StoredListPorts {
  readonly selfId: DeviceId
  readonly isGuest: boolean
  readonly clock: Clock
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly documents: Pick<Documents, 'pending' | 'withPending'>
  readonly outbox: Pick<Outbox, 'putAfter'>
  readonly attachments: Attachments
  /** It runs the renames one at a time. `running`: the id of the one that is making its edits. */
  readonly runner: {
    readonly running: string | null
    inTurn<T>(work: () => Promise<T>): Promise<T>
  }
  /** Resolves when the edit is saved here. */
  write(id: NoteId, edit: Edit, by?: AssistantConnection): Result<unknown>
  writeBlocker(): ApiError | null
  /** Adds to an edit the record of the name that it takes from the note. */
  withFormerName(before: Document, after: Document, at: string): Document
  warn(error: unknown): void
  /** Whether the log has entries that are not applied yet. */
  isBehind(): boolean
  frames(id: NoteId): Promise<readonly HistoryFrame[]>
  /** Resolves when Activity has written it. A phone has no Activity, and its host reports for it. */
  report(report: LinkReport): Promise<void>
}
