import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'

/** The poll interval, and how long a discovered member must be without a link to count as unreachable. */
export const unreachablePollMs = 2_000
export const unreachableMs = 12_000

export interface UnreachedMembersPorts {
  readonly clock: Clock
  /** Members that discovery sees but that have no link. */
  unlinked(): readonly DeviceId[]
  /** Called when the set of unreachable members changes. */
  changed(): void
}

/** Tracks members that discovery finds but that cannot be connected to, because of a firewall or a network with client isolation. */
export class UnreachedMembers {
  readonly #ports: UnreachedMembersPorts
  readonly #since = new Map<DeviceId, number>()
  #now: ReadonlySet<DeviceId> = new Set()
  #stopTimer: () => void = () => undefined

  constructor(ports: UnreachedMembersPorts) {
    this.#ports = ports
  }

  /** Call only once the membership is open: opening it may take longer than one poll interval. */
  start(): void {
    this.#stopTimer = this.#ports.clock.every(unreachablePollMs, () => this.#poll())
  }

  has(id: DeviceId): boolean {
    return this.#now.has(id)
  }

  close(): void {
    this.#stopTimer()
  }

  #poll(): void {
    const now = this.#ports.clock.now()
    const unlinked = new Set(this.#ports.unlinked())
    for (const id of this.#since.keys()) if (!unlinked.has(id)) this.#since.delete(id)
    for (const id of unlinked) if (!this.#since.has(id)) this.#since.set(id, now)
    const unreachable = [...this.#since]
      .filter(([, since]) => now - since >= unreachableMs)
      .map(([id]) => id)
    const isSame =
      unreachable.length === this.#now.size && unreachable.every((id) => this.#now.has(id))
    this.#now = new Set(unreachable)
    if (!isSame) this.#ports.changed()
  }
}
