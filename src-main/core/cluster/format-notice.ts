import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import { commandVersion, encodeCommand } from '../../logic/replicated/command-codec.ts'

export const formatRetryMs = 5_000

export interface FormatNoticePorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  /** This device's entry in the member table, if it has one yet. */
  selfEntry(): MemberEntry | undefined
  hasLeader(): boolean
  propose(entry: Uint8Array): void
}

/**
 * Records in the log which command format this device reads: after it joins, and after its app changes. The first such entry shows
 * that a joiner has arrived [E14], and a member of 0.8.0 proposes a format only when all members have announced it.
 */
export class FormatNotice {
  readonly #ports: FormatNoticePorts
  #announcedAt = Number.NEGATIVE_INFINITY

  constructor(ports: FormatNoticePorts) {
    this.#ports = ports
  }

  tick(): void {
    const { selfId, clock, selfEntry, hasLeader, propose } = this.#ports
    const record = selfEntry()
    if (record === undefined || record.removedAt !== null || !hasLeader()) return
    if (record.reads === commandVersion || clock.now() - this.#announcedAt < formatRetryMs) return
    this.#announcedAt = clock.now()
    const command = { kind: 'device.reads', client: selfId, reads: commandVersion } as const
    const entries = encodeCommand({ ...command, at: clock.wall() })
    if (entries.ok) propose(entries.value[0])
  }
}
