import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { Bye } from '../../net/hello.ts'
import type { ConfState } from '../../raft/entry.ts'
import type { ReplicaEvents } from '../../replica/options.ts'
import type { Recovery } from '../directory/recover.ts'
import type { FirstRows } from '../reading/first-rows.ts'
import type { HashesVerdict } from '../state/state-hashes.ts'
import type { StateRepair } from '../state/state-repair.ts'
import type { Health } from './health.ts'
import type { MemberOptions, Removal } from './member-options.ts'

/** What the parts may do to the member that they are of, beside what everybody may. */
export interface Inside {
  readonly options: MemberOptions
  readonly files: Recovery
  readonly tickMs: number
  readonly replicaEvents: ReplicaEvents
  firstRows(): FirstRows
  mending(): StateRepair
  /** The files of the notes know the state as it was; from then on they are told what changes. */
  isStoreBased(): boolean
  membersChanged(removed: readonly DeviceId[], confState: ConfState): void
  readonly health: Health
  /** Edits may leave this device. */
  mayLeave(): boolean
  /** Why the disk takes nothing from these; null: it does again. */
  blocked(room: 'log' | 'outbox', why: 'full' | 'read-only' | null): void
  compared(verdict: HashesVerdict): void
  handOver(): Promise<void>
  /** Its removal, once the log has it and nothing waits for its vote. */
  buried(): Removal | null
  refused(bye: Bye, known: boolean): void
}
