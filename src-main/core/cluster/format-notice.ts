import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import { commandVersion, encodeCommand } from '../../logic/replicated/command-codec.ts'

export const formatRetryMs = 5_000

export interface OutdatedGuest {
  readonly name: string
  readonly reads: number
}

/** The newest format that this device and all its guests read. */
export function announcedFormat(guests: readonly OutdatedGuest[] = []): number {
  return Math.min(commandVersion, ...guests.map(({ reads }) => reads))
}

export interface FormatNoticePorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  /** This device's entry in the member table, if it has one yet. */
  selfEntry(): MemberEntry | undefined
  /** The format to announce. */
  reads(): number
  hasLeader(): boolean
  propose(entry: Uint8Array): void
}

/**
 * Records in the log which command format this device reads: after it joins, and after its app or a guest's changes. A member
 * may propose a newer format only when it knows that all members read it.
 */
export class FormatNotice {
  readonly #ports: FormatNoticePorts
  #announced = 0
  #announcedAt = Number.NEGATIVE_INFINITY

  constructor(ports: FormatNoticePorts) {
    this.#ports = ports
  }

  tick(): void {
    const { selfId, clock, selfEntry, hasLeader, propose } = this.#ports
    const record = selfEntry()
    if (record === undefined || record.removedAt !== null || !hasLeader()) return
    const reads = this.#ports.reads()
    const isInFlight = reads === this.#announced && clock.now() - this.#announcedAt < formatRetryMs
    if (record.reads === reads || isInFlight) return
    this.#announced = reads
    this.#announcedAt = clock.now()
    const command = { kind: 'device.reads', client: selfId, reads } as const
    const entries = encodeCommand({ ...command, at: clock.wall() })
    if (entries.ok) propose(entries.value[0])
  }
}
