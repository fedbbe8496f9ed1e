import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { Health } from '../../cluster/health.ts'
import type { Recovery } from '../../data-dir/recover.ts'
import type { TransientFailure } from '../../disk/disk.ts'
import type { Bye } from '../../net/hello.ts'
import type { NoteObserver } from '../../notes/note-observer.ts'
import type { FirstRows } from '../../notes/reading/first-rows.ts'
import type { ConfState } from '../../raft/entry.ts'
import type { ReplicaEvents } from '../../replica/options.ts'
import type { HashesVerdict } from '../../state/state-hashes.ts'
import type { StateRepair } from '../../state/state-repair.ts'
import type { MemberOptions, Removal } from './membership-options.ts'

/** The internals of a `Member` that only its own parts may use. */
export interface Inside {
  readonly options: MemberOptions
  readonly files: Recovery
  readonly tickMs: number
  readonly replicaEvents: ReplicaEvents
  firstRows(): FirstRows
  /** All views that are derived from the notes. */
  views(): NoteObserver
  repair(): StateRepair
  /** The note store has been reconciled with the state, and now gets each change. */
  isStoreBased(): boolean
  membersChanged(removed: readonly DeviceId[], confState: ConfState): void
  readonly health: Health
  /** Whether pending edits may be proposed. */
  mayPropose(): boolean
  /** Reports why the disk refuses writes to the log or the outbox; null: writes work again. */
  blocked(writer: 'log' | 'outbox', why: TransientFailure | null): void
  compared(verdict: HashesVerdict): void
  handOver(): Promise<void>
  /** This member's removal, once it is applied and no joint configuration needs the member's vote. */
  removalInLog(): Removal | null
  refused(bye: Bye, known: boolean): void
  /** This member's log lacks entries, or looks forked. Stored only if proven: a stale leader can look so too. */
  markForgetful(how: { readonly isProven: boolean }): void
}
