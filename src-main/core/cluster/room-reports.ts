import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { RoomShortage } from '../../../src-shared/ipc/status.ts'
import type { StatusTable } from '../../network/transport/member-messages.ts'

/** The time between two measurements of this device's room. */
export const measureMs = 2_000
/** Shortages are rounded up to this, so that not every edit changes the report. */
export const shortageStepBytes = 1_000_000

/** What this device lacks for its reserve and its missing attachments; null: nothing. */
type Measure = () => Promise<Omit<RoomShortage, 'isFull'> | null>

export interface RoomReportsPorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  /** Whether the disk refuses this device's log or edits. */
  isFull(): boolean
  isLinked(id: DeviceId): boolean
  isOnline(id: DeviceId): boolean
  changed(): void
}

/**
 * Which members lack disk space, and how much. A full disk takes no log entry, so this travels in the status tables, where earlier
 * releases ignore it. Nothing is stored.
 */
export class RoomReports {
  readonly #ports: RoomReportsPorts
  readonly #shortages = new Map<DeviceId, RoomShortage>()
  #dueAt = Number.NEGATIVE_INFINITY

  constructor(ports: RoomReportsPorts) {
    this.#ports = ports
  }

  /** Null: the member has room, is offline, or does not tell. */
  of(id: DeviceId): RoomShortage | null {
    const shortage = this.#shortages.get(id)
    return shortage !== undefined && this.#ports.isOnline(id) ? shortage : null
  }

  /** Call once per tick. */
  tick(measure: Measure): void {
    if (this.#ports.clock.now() < this.#dueAt) return
    this.#dueAt = Number.POSITIVE_INFINITY
    void this.#measure(measure)
  }

  /** A follower's table tells of itself. The leader's rows also tell of members that this device has no link to. */
  receive(from: DeviceId, { room, rows }: StatusTable): void {
    const { selfId, isLinked } = this.#ports
    if (rows.length === 0) this.#record(from, room)
    for (const { id, room: reported } of rows)
      if (id === from || (id !== selfId && !isLinked(id))) this.#record(id, reported)
  }

  async #measure(measure: Measure): Promise<void> {
    const { selfId, clock, isFull } = this.#ports
    const found = await measure()
    this.#dueAt = clock.now() + measureMs
    if (found === null && !isFull()) return this.#record(selfId, undefined)
    const steps = Math.max(1, Math.ceil((found?.bytes ?? 0) / shortageStepBytes))
    const files = found?.files ?? 0
    this.#record(selfId, { bytes: steps * shortageStepBytes, files, isFull: isFull() })
  }

  #record(id: DeviceId, shortage: RoomShortage | undefined): void {
    if (JSON.stringify(shortage) === JSON.stringify(this.#shortages.get(id))) return
    if (shortage === undefined) this.#shortages.delete(id)
    else this.#shortages.set(id, shortage)
    this.#ports.changed()
  }
}
