import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { type Confirmed, type ConfirmedFile, storedLacksMax } from './confirmed-file.ts'
import type { ReplicationStatus } from './replication-status.ts'

type HeldFiles = NonNullable<Confirmed['files']>

export interface ConfirmedMemoryPorts {
  readonly selfId: DeviceId
  readonly file: Pick<ConfirmedFile, 'stored' | 'isDue' | 'save'>
  readonly replication: Pick<ReplicationStatus, 'confirmedIndex' | 'remember' | 'isLost'>
  /** Which attachments the members hold. */
  readonly holders: {
    reportOf(id: DeviceId, lacksMax: number): HeldFiles | null
    remember(id: DeviceId, held: HeldFiles): void
  }
  /** The other present members. */
  others(): readonly DeviceId[]
  applied(): number
  lastIndex(): number
  /** The member came back with an older copy of its files. */
  isFenced(id: DeviceId): boolean
  isConnected(id: DeviceId): boolean
  /** Null: not in this run. */
  lastSeen(id: DeviceId): string | null
}

/** Restores and saves what the members have confirmed, and when they were last seen, across restarts [E4]. */
export class ConfirmedMemory {
  readonly #ports: ConfirmedMemoryPorts
  readonly #stored: Readonly<Record<DeviceId, Confirmed>>
  #isStarted = false

  constructor(ports: ConfirmedMemoryPorts) {
    this.#ports = ports
    const { stored } = ports.file
    this.#stored = stored?.device === ports.selfId ? stored.members : {}
  }

  /** Call once the log is replayed, and only if this device still takes part in its group. */
  start(): void {
    const { file, replication, holders, others, lastIndex, isFenced } = this.#ports
    this.#isStarted = true
    // Applied entries are never truncated. A shorter log is not the one that the stored indices refer to.
    if ((file.stored?.applied ?? 0) > lastIndex()) return
    for (const id of others()) {
      const confirmed = this.#stored[id]
      if (confirmed === undefined || isFenced(id)) continue
      replication.remember(id, confirmed.index)
      if (confirmed.files !== null) holders.remember(id, confirmed.files)
    }
  }

  /** When this device last had a link to the member, in this run or an earlier one. */
  lastSeen(id: DeviceId): string | null {
    return this.#ports.lastSeen(id) ?? this.#stored[id]?.seen ?? null
  }

  /** Call once per tick. */
  tick(): void {
    if (this.#ports.file.isDue) this.save()
  }

  /** Stores the news at once. */
  save(): void {
    if (!this.#isStarted) return
    const { selfId, file, others, applied, isConnected } = this.#ports
    const members = Object.fromEntries(others().map((id) => [id, this.#confirmationOf(id)]))
    file.save({ device: selfId, applied: applied(), members }, isConnected)
  }

  #confirmationOf(id: DeviceId): Confirmed {
    const { replication, holders, applied } = this.#ports
    return {
      index: Math.min(replication.confirmedIndex(id), applied()),
      seen: this.lastSeen(id),
      files: replication.isLost(id) ? null : holders.reportOf(id, storedLacksMax),
    }
  }
}
