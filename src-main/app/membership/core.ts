import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { noGuests } from '../../core/cluster/guest-peers.ts'
import type { DiskWriter } from '../../core/cluster/health.ts'
import { LocalMember } from '../../core/cluster/local-member.ts'
import { NotesByIndex } from '../../core/cluster/replication/notes-by-index.ts'
import { ReplicationStatus } from '../../core/cluster/replication/replication-status.ts'
import { tickMs } from '../../core/cluster/timing/raft-settings.ts'
import type { Recovery } from '../../core/data-dir/recover.ts'
import { GroupContact } from '../../core/notes/documents/group-contact.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { replayLog } from '../../core/state/replayed-log.ts'
import { authorIn } from '../../logic/edits/parcels/authors.ts'
import { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { TransientFailure } from '../../storage/disk/disk.ts'
import { Room } from '../../storage/disk/room.ts'
import { History } from '../../storage/history-files/history.ts'
import type { WaitingStep } from '../../storage/history-files/waiting-steps.ts'
import type { MemberOptions } from './membership-options.ts'

/** The parts of a membership that depend on no other part. */
export type Core = Readonly<ReturnType<typeof createCore>>

const replaySliceMs = 8

async function loggedSteps(
  { disk, clock, log }: MemberOptions,
  id: NoteId,
): Promise<readonly WaitingStep[]> {
  try {
    const slice = timeSlices(clock, replaySliceMs, () => sleep(clock))
    return (await replayLog(disk, slice)).tail.waitingSteps(id)
  } catch (error) {
    log.warn(`history: cannot read the log for a damaged file: ${String(error)}`)
    return []
  }
}

export function createCore(options: MemberOptions, machine: StateMachine, files: Recovery) {
  const { identity, disk, clock, log, offload, events } = options
  const self = new LocalMember(options.beginning.kind === 'guest')
  return {
    options,
    files,
    machine,
    identity,
    self,
    clock,
    offload,
    selfId: identity.nodeId,
    guests: options.guests ?? noGuests,
    tickMs: options.tickMs ?? tickMs,
    conditions: new ConditionWaiter(clock),
    replication: new ReplicationStatus(identity.nodeId),
    byIndex: new NotesByIndex(),
    history: new History(disk, {
      clock,
      offload,
      dir: 'history',
      authorOf: (stamp) => authorIn(machine.state.members)(stamp),
      syncMs: options.limits?.saveMs,
      loggedSteps: (id) => loggedSteps(options, id),
      failed: (error) => log.error(`history: ${String(error)}; it is fetched from another device`),
    }),
    room: new Room({
      measure: options.measureSpace,
      snapshotIndex: () => files.storage.snapshotMetadata().index,
      listSnapshots: () => disk.list('snap'),
    }),
    contact: new GroupContact(clock, !self.isGuest),
    /** The shell's warnings, and what was repaired at this start. */
    notices: () => [...options.notices, ...files.notices],
    /** Reports why the disk refuses writes to the log or the outbox; null: writes work again. */
    blocked: (writer: DiskWriter, reason: TransientFailure | null): void => {
      self.health.markBlocked(writer, reason)
      events.status()
    },
  }
}
