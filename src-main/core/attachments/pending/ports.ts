/** What a store of pending changes offers to its owner, and the dependencies and limits that all stores share. */

import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { FileRecord, NamedFile } from '../../../../src-shared/files/file.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import type { Contents } from '../../../storage/contents/contents.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import type { Documents } from '../../notes/documents/documents.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import type { DroppedChange, FileChange } from '../changes/change.ts'
import type { DataFiles } from '../data-notes/data-files.ts'
import type { Scheduler } from './scheduler.ts'

/** How long a request waits to learn whether the group answers, before it goes on without the group. */
export const commitWaitMs = 1_500
/** This many names of maximum length fit into one log entry. */
export const namesPerCommand = 16

/** Keeps one kind of pending change on disk and in memory, until the file table shows it. */
export interface Store {
  readonly size: number
  /** Whether what it holds can do without ticks at the full rate. */
  readonly isStalled?: boolean
  /** Loads what an earlier run has left. `listing` has the names of the files in `names/`. */
  open(listing: readonly string[]): Promise<void>
  tick?(): void
  /** Called after each file command, with the records that it has changed. */
  onApplied?(changed: readonly FileRecord[]): void
  /** Called after a start or a snapshot has replaced the whole table. */
  onStateReplaced?(): void
  /** Whether these bytes must stay on this device, even if no file shows them. */
  needsContent?(hash: string): boolean
}

/** What has happened beneath the overlay, or to it. */
export type Update =
  /** A rename, a trashing or a restoring was appended. */
  | { readonly kind: 'change'; readonly change: FileChange }
  /** These files have got or lost a pending name, a pending content, or their place in the pending trash. */
  | { readonly kind: 'files'; readonly files: readonly Pick<NamedFile, 'source' | 'path'>[] }
  | { readonly kind: 'all' }

export interface PendingPorts extends HostPorts<'clock' | 'log'> {
  /** The membership's directory, because names belong to one group. */
  readonly disk: Disk
  readonly contents: Pick<Contents, 'read' | 'add' | 'unpin'>
  readonly selfId: DeviceId
  readonly conditions: ConditionWaiter
  state(): Pick<NotesState, 'files' | 'members' | 'notes'>
  readonly documents: Pick<Documents, 'pending'>
  /** The last applied log index. */
  applied(): number
  /** The log index up to which a restart applies entries without contact to another device. */
  savedCommit(): number
  /** Whether a proposal from this device could be committed now. */
  mayPropose(): boolean
  /** Resolves to true once this device has applied all that the group had committed; false if it could not find out. */
  catchUp(): Promise<boolean>
  /** Once this is true nothing may be written, because another membership may have taken over the directory. */
  isClosed(): boolean
  propose(entry: Uint8Array): Outcome<void, unknown>
  /** Call before these files get their names, so that links keep their targets. */
  beforeNaming(files: readonly NamedFile[]): Promise<void>
  dropped?(change: DroppedChange): void
  /** Called when the files that are shown, or their holders, have changed. */
  changed(): void
}

/** What the stores need of the other parts of this module. */
export interface PendingParts {
  readonly dataFiles: DataFiles
  /** `willConvert`: whether a committed canvas or view spec is about to become a data note. */
  readonly conversion: { willConvert(file: FileRecord): Promise<boolean> }
  /** Fetches a content from a peer. Resolves when it has arrived, or the attempt has failed. */
  fetchNow(hash: string): Promise<void>
}

export interface StorePorts extends Omit<PendingPorts, 'changed'> {
  readonly parts: PendingParts
  readonly scheduler: Scheduler
  /** Whether the `files.add` for this `fileKey` is still pending. */
  isNamePending(key: string): boolean
  /** The file that had this `fileKey` before the group renamed it. */
  formerlyAt(key: string): FileRecord | null
  /** The file that has or had this `fileKey`, if it has pending renames, trashings or restorings. */
  changedAt(key: string): FileRecord | null
  /** Called for an item that an earlier run has left, and that cannot be read. */
  onUnreadable(): void
  /** A store calls this after each change of what it holds. */
  updated(update: Update): void
}
