import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { Outcome } from '../../../src-shared/base/outcome.ts'
import type { ConditionWaiter } from '../condition-waiter.ts'

/** Retry interval for a removal that failed. */
export const disownedAgainMs = 10_000
/** A dead link is detected within this time. */
export const goneMs = 60_000

export interface OutdatedMembersPorts {
  readonly conditions: ConditionWaiter
  isOnline(id: DeviceId): boolean
  isMember(id: DeviceId): boolean
  remove(id: DeviceId): Promise<Outcome<unknown, unknown>>
  /** Stops counting the member's earlier acknowledgements. */
  lost(id: DeviceId): void
}

/**
 * Removes members that returned with old or incomplete files. Such a member has forgotten its votes and acknowledgements, so its
 * id must never count again. The device can rejoin with a new pairing code.
 */
export class OutdatedMembers {
  readonly #ports: OutdatedMembersPorts
  readonly #all = new Set<DeviceId>()
  #isClosed = false

  constructor(ports: OutdatedMembersPorts) {
    this.#ports = ports
  }

  has(id: DeviceId): boolean {
    return this.#all.has(id)
  }

  close(): void {
    this.#isClosed = true
  }

  async add(id: DeviceId): Promise<void> {
    const { conditions, isOnline, isMember, remove, lost } = this.#ports
    if (this.#all.has(id)) return
    // If the member stays online, the outdated device was a clone and has already been rejected. Keep the original.
    if (!(await conditions.until(() => !isOnline(id), goneMs)) || this.#all.has(id)) return
    this.#all.add(id)
    lost(id)
    while (!this.#isClosed && isMember(id)) {
      const removed = await remove(id)
      if (!removed.ok)
        await conditions.until(() => this.#isClosed || !isMember(id), disownedAgainMs)
    }
  }
}
