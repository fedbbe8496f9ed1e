import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import { commandVersion, encodeCommand } from '../../logic/replicated/command-codec.ts'

export const formatRetryMs = 5_000

export interface FormatNoticePorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  /** This device's entry in the member table, if it has one yet. */
  selfEntry(): MemberEntry | undefined
  isLed(): boolean
  propose(entry: Uint8Array): void
}

/**
 * Records in the log which command format this device reads: after it joins, and after the app's version changes. A member may
 * propose a newer format only when it knows that all members read it.
 */
export class FormatNotice {
  readonly #ports: FormatNoticePorts
  #announcedAt = Number.NEGATIVE_INFINITY

  constructor(ports: FormatNoticePorts) {
    this.#ports = ports
  }

  tick(): void {
    const { selfId, clock, selfEntry, isLed, propose } = this.#ports
    const record = selfEntry()
    if (record === undefined || record.removedAt !== null || !isLed()) return
    if (record.reads === commandVersion || clock.now() - this.#announcedAt < formatRetryMs) return
    this.#announcedAt = clock.now()
    const command = { kind: 'device.reads', client: selfId, reads: commandVersion } as const
    const entries = encodeCommand({ ...command, at: clock.wall() })
    if (entries.ok) propose(entries.value[0])
  }
}
