import { emptyConfState } from '../../consensus/raft/log/memory-storage.ts'
import { confChangeOf } from '../../consensus/replica/conf-change.ts'
import type { Journal } from '../../consensus/replica/ports.ts'
import { currentMembers } from '../../logic/replicated/members/table.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { salvage } from '../../storage/wal/salvage.ts'
import type { StateMachine } from './machine.ts'

/**
 * Loads a log that has lost its end, for reading only: the member may have acknowledged the lost entries. False: the group has
 * no other member, so no device has those entries.
 */
export async function loadReadOnly(disk: Disk, machine: StateMachine): Promise<boolean> {
  const { index, records, entries } = await salvage(disk)
  if (index > 0) {
    await machine.restore({ index, term: 0, confState: emptyConfState }, records, true)
  }
  for (const entry of entries) {
    const applying =
      entry.type === 'EntryNormal'
        ? machine.apply([entry])
        : machine.applyConfChange(entry, confChangeOf(entry), emptyConfState)
    if (machine.isWaiting) break // an entry in a newer format: nothing after it can be read
    await applying
  }
  return currentMembers(machine.state.members).length > 1
}

/** The journal of a read-only membership: it rejects all writes and offers no snapshot. */
export const closedJournal: Journal = {
  save: reject,
  saveSnapshot: reject,
  openSnapshot: async () => null,
  receiveSnapshot: reject,
  installSnapshot: reject,
  openFlatSnapshot: reject,
  reachesBackTo: () => true,
  scrub: reject,
  dropCoveredLog: reject,
  close: async () => undefined,
}

async function reject(): Promise<never> {
  throw new DiskFailed('broken', 'wal', 'the log is truncated, and therefore read-only')
}
