/** The dependencies and limits that the queues of pending attachment changes share. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { FileRecord, NamedFile } from '../../../src-shared/files/file.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import type { DroppedChange } from './changes/change.ts'

/** Retry interval for an uncommitted name. Retrying is safe because the command is idempotent. */
export const proposeAgainMs = 2_000
/** How long a request waits to learn whether the group answers, before it goes on without the group. */
export const commitWaitMs = 1_500
/** This many names of maximum length fit into one log entry. */
export const namesPerCommand = 16

export interface NamingPorts {
  /** The membership's directory, because names belong to one group. */
  readonly disk: Disk
  readonly contents: Pick<Contents, 'read' | 'add' | 'unpin'>
  readonly clock: Clock
  readonly selfId: DeviceId
  readonly log: Log
  readonly conditions: ConditionWaiter
  state(): Pick<NotesState, 'files' | 'members'>
  /** The last applied log index. */
  applied(): number
  /** The log index up to which a restart applies entries without contact to another device. */
  savedCommit(): number
  /** Whether a proposal from this device could be committed now. */
  mayPropose(): boolean
  /** Resolves to true once this device has applied all that the group had committed; false if it could not find out. */
  catchUp(): Promise<boolean>
  /** Fetches a content from a peer. Resolves when it has arrived, or the attempt has failed. */
  fetchNow(hash: string): Promise<void>
  /** The data note that has this `fileKey`, as a file. */
  dataFileAt?(key: string): FileRecord | null
  /** Whether this committed canvas or view spec is about to be converted into a data note. */
  becomesNote?(file: FileRecord): Promise<boolean>
  /** The file that had this `fileKey` before it was renamed. */
  formerlyAt?(key: string): FileRecord | null
  /** The file that has or had this `fileKey`, if it has pending renames, trashings or restorings. */
  changedAt?(key: string): FileRecord | null
  /** Once this is true nothing may be written, because another membership may have taken over the directory. */
  isClosed(): boolean
  propose(entry: Uint8Array): Outcome<void, unknown>
  /** Runs `work`, which gives these files their names or takes them away, so that links keep their targets. */
  changing<T>(files: readonly NamedFile[], work: () => Promise<T>): Promise<T>
  dropped?(change: DroppedChange): void
  /** Called when the pending names or contents have changed. */
  changed(): void
}

/** For changes to a file that must wait until the file's name is committed. */
export interface QueuePorts extends NamingPorts {
  /** Whether the `files.add` for this `fileKey` is still pending. */
  isNamePending(key: string): boolean
}
