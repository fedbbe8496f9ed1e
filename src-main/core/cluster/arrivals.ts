import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'

/** A joining device has no links while it switches to its new membership. After this long without one, it counts as offline. */
export const joinGapMs = 15_000

export interface ArrivalsPorts {
  readonly selfId: DeviceId
  readonly clock: Pick<Clock, 'now'>
  /** The other members that were added and have not finished joining. */
  unfinished(): readonly DeviceId[]
  isOnline(id: DeviceId): boolean
  /** A leader is known. */
  hasLeader(): boolean
  changed(): void
}

/** Tracks the members that are shown as joining rather than offline. */
export class Arrivals {
  readonly #ports: ArrivalsPorts
  /** When each unfinished member was last online, or first noticed. */
  #contact: ReadonlyMap<DeviceId, number> = new Map()
  #switchedAt = Number.NEGATIVE_INFINITY
  #shown = ''

  constructor(ports: ArrivalsPorts) {
    this.#ports = ports
  }

  /** This device has just switched to this membership. It is joining until it hears from the leader. */
  onSwitched(): void {
    this.#switchedAt = this.#ports.clock.now()
  }

  get joining(): readonly DeviceId[] {
    const { selfId, clock, unfinished, isOnline, hasLeader } = this.#ports
    const isRecent = (at = clock.now()): boolean => clock.now() - at < joinGapMs
    const others = unfinished().filter((id) => isOnline(id) || isRecent(this.#contact.get(id)))
    return isRecent(this.#switchedAt) && !hasLeader() ? [selfId, ...others] : others
  }

  /** Call once per tick. */
  tick(): void {
    const { clock, unfinished, isOnline, hasLeader, changed } = this.#ports
    if (hasLeader()) this.#switchedAt = Number.NEGATIVE_INFINITY
    const contactOf = (id: DeviceId): number =>
      isOnline(id) ? clock.now() : (this.#contact.get(id) ?? clock.now())
    this.#contact = new Map(unfinished().map((id) => [id, contactOf(id)]))
    const shown = this.joining.join()
    if (shown === this.#shown) return
    this.#shown = shown
    changed()
  }
}
