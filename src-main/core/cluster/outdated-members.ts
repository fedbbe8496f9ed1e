import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'

/** Retry interval for a removal that failed. */
const removalRetryMs = 10_000
/** A dead link is detected within this time. */
const deadLinkMs = 60_000

/** Liveness probe: a running member always responds to it. */
export const aliveRequest = 'group/alive'
const aliveMs = 5_000
/** The last request of a member that has found itself outdated. */
export const outdatedRequest = 'group/outdated'

export interface OutdatedMembersPorts {
  readonly peers: Peers
  readonly conditions: ConditionWaiter
  isOnline(id: DeviceId): boolean
  isMember(id: DeviceId): boolean
  others(): readonly DeviceId[]
  /** Names the run of the member that was let in last. */
  sessionOf(id: DeviceId): string | undefined
  hasLeader(): boolean
  remove(id: DeviceId): Promise<Outcome<unknown, unknown>>
  /** Stops counting the member's earlier acknowledgements. */
  lost(id: DeviceId): void
  /** Counts them again. */
  found(id: DeviceId): void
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
    ports.peers.on(aliveRequest, z.null(), () => ok(null))
    ports.peers.on(outdatedRequest, z.null(), (_, from) => {
      void this.#remove(from)
      return ok(null)
    })
  }

  has(id: DeviceId): boolean {
    return this.#all.has(id)
  }

  /** All other members are outdated, and this one has no majority to remove them. Only a recovery gets on without their originals. */
  get isDeadlocked(): boolean {
    const { others, isOnline, hasLeader } = this.#ports
    const ids = others()
    return !hasLeader() && ids.length > 0 && ids.every((id) => this.has(id) && !isOnline(id))
  }

  close(): void {
    this.#isClosed = true
  }

  /** Call at startup for a member that an earlier run had fenced. It stays if its original is here after all. */
  async resume(id: DeviceId): Promise<void> {
    const { conditions, isOnline } = this.#ports
    if (!(await conditions.until(() => isOnline(id), aliveMs)) && !this.#isClosed)
      await this.add(id)
  }

  async add(id: DeviceId): Promise<void> {
    const { peers, isOnline } = this.#ports
    if (this.#all.has(id)) return
    // If the member still answers, or stays online, the outdated device was a clone and has been rejected. Keep the original.
    if (isOnline(id) && (await peers.request(id, aliveRequest, null, aliveMs)).ok) return
    await this.#remove(id)
  }

  /** Once the member's link has closed. */
  async #remove(id: DeviceId): Promise<void> {
    const { conditions, isOnline, isMember, sessionOf, hasLeader, remove, lost, found } =
      this.#ports
    if (!(await conditions.until(() => !isOnline(id), deadLinkMs)) || this.#all.has(id)) return
    this.#all.add(id)
    lost(id)
    const session = sessionOf(id)
    // Only the same run is surely the original: a copy can pass for it after more restarts.
    const isBack = () => isOnline(id) && sessionOf(id) === session
    const isOver = () => this.#isClosed || !isMember(id) || isBack()
    // The original's return may be what gives us a leader, and a removal that was already waiting for one would go through.
    while (!isOver()) {
      if (!hasLeader()) await conditions.until(() => isOver() || hasLeader(), removalRetryMs)
      else if (!(await remove(id)).ok) await conditions.until(isOver, removalRetryMs)
    }
    if (!isMember(id) || !isBack()) return
    this.#all.delete(id)
    found(id)
  }
}
