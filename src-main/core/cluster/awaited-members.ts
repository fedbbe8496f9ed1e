import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { RoleView } from './roles.ts'

/** The leader removes a newly added device that makes no replication progress for this many ticks of 100 ms. */
export const awaitedTicks = 1_200

/**
 * The leader's timeout for added devices that have not yet committed their first command. Progress in replication resets the timeout,
 * because a slow link may need longer than any fixed limit.
 */
export class AwaitedMembers {
  readonly #silent = new Map<DeviceId, { readonly match: number; readonly ticks: number }>()

  /** Call once per tick. Returns a device that has timed out, or null. */
  tick(members: readonly Pick<RoleView, 'id' | 'role' | 'match' | 'joined'>[]): DeviceId | null {
    const awaited = members.filter(({ role, joined }) => role === 'learner' && joined === 'silent')
    const before = new Map(this.#silent)
    this.#silent.clear()
    for (const { id, match } of awaited) {
      const known = before.get(id)
      const ticks = known?.match === match ? known.ticks + 1 : 0
      this.#silent.set(id, { match, ticks })
    }
    return awaited.find(({ id }) => (this.#silent.get(id)?.ticks ?? 0) >= awaitedTicks)?.id ?? null
  }
}
