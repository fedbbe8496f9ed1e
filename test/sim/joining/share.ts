import type { OwnerRecord } from '../../../src-main/storage/host/owner-record.ts'
import type { SharedDirectory } from '../../../src-main/storage/host/ownership.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Machine } from './machine.ts'

/** A data directory on a network share without locks: a process sees only the records that others wrote. */
export class Share {
  #record: OwnerRecord | null = null
  #isHeartbeatRequested = false
  #owners = 0

  /** The directory as one process sees it, whose time is its own. */
  seenBy(machine: Machine, clock: Clock): SharedDirectory {
    return {
      guard: async () => 'none',
      record: () => this.#record,
      isRecordMissing: () => this.#record === null,
      write: async (record) => {
        this.#record = record
        return true
      },
      remove: async () => {
        this.#record = null
      },
      isHeartbeatRequested: () => this.#isHeartbeatRequested,
      requestHeartbeat: async (isRequested) => {
        this.#isHeartbeatRequested = isRequested
      },
      createRecord: async (isLocked) => {
        const pid = ++this.#owners
        return { pid, mark: '-', owner: String(pid), isLocked, beat: 0 }
      },
      isRunning: async () => false,
      // Whoever wrote here before goes on with the files that he has open.
      renewFiles: async () => {
        machine.disk = machine.disk.copy()
      },
      now: () => clock.now(),
      wait: (ms) => new Promise<void>((resolve) => clock.after(ms, resolve)),
      every: (ms, call) => clock.every(ms, call),
    }
  }
}
