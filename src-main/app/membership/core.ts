import type { Clock } from '../../../src-shared/base/clock.ts'
import { ConditionWaiter } from '../../../src-shared/base/condition-waiter.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { Offload } from '../../../src-shared/base/offload.ts'
import { LocalMember } from '../../core/cluster/local-member.ts'
import { NotesByIndex } from '../../core/cluster/replication/notes-by-index.ts'
import { ReplicationStatus } from '../../core/cluster/replication/replication-status.ts'
import { tickMs } from '../../core/cluster/timing/raft-settings.ts'
import { GroupContact } from '../../core/notes/editing/group-contact.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { Recovery } from '../../features/data-dir/recover.ts'
import { History } from '../../features/history/storage/history.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { TransientFailure } from '../../storage/disk/disk.ts'
import type { MemberOptions } from './membership-options.ts'

/** The parts of a membership that depend on no other part. */
export interface Core {
  readonly options: MemberOptions
  readonly files: Recovery
  readonly machine: StateMachine
  readonly identity: Identity
  readonly selfId: DeviceId
  readonly self: LocalMember
  readonly clock: Clock
  readonly offload: Offload
  readonly tickMs: number
  readonly conditions: ConditionWaiter
  readonly replication: ReplicationStatus
  readonly byIndex: NotesByIndex
  readonly history: History
  readonly contact: GroupContact
  /** The shell's warnings, and what was repaired at this start. */
  notices(): readonly string[]
  /** Reports why the disk refuses writes to the log or the outbox; null: writes work again. */
  blocked(writer: 'log' | 'outbox', failure: TransientFailure | null): void
}

export function createCore(options: MemberOptions, machine: StateMachine, files: Recovery): Core {
  const { identity, disk, clock, log, offload, events } = options
  const self = new LocalMember()
  return {
    ...{ options, files, machine, identity, self, clock, offload },
    selfId: identity.nodeId,
    tickMs: options.limits?.tickMs ?? tickMs,
    conditions: new ConditionWaiter(clock),
    replication: new ReplicationStatus(identity.nodeId),
    byIndex: new NotesByIndex(),
    history: new History(disk, {
      clock,
      offload,
      dir: 'history',
      failed: (error) => log.error(`history: ${String(error)}; it is fetched from another device`),
    }),
    contact: new GroupContact(clock),
    notices: () => [...options.notices, ...files.notices],
    blocked: (writer, reason) => {
      self.health.blocked(writer, reason)
      events.status()
    },
  }
}
