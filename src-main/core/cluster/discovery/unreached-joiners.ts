import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'

/** Ticks that the leader gets to connect to a joiner by itself, and between two requests. */
export const leaderDialTicks = 50
const requestMs = 5_000

export interface UnreachedJoinersPorts {
  readonly selfId: DeviceId
  readonly peers: Pick<Peers, 'online' | 'request'>
  leaderId(): DeviceId | null
  isVoter(): boolean
  /** The member was added, and the log has no entry from it yet. */
  isSilent(id: DeviceId): boolean
  /** The leader's status table says that it has no link to the member. */
  isOfflineAtLeader(id: DeviceId): boolean
}

/**
 * A joiner gets its log from the leader, but a forwarded port or a tunnel leads to one member only. So a voter that is connected to a
 * joiner that the leader cannot reach asks to lead [N16].
 */
export class UnreachedJoiners {
  readonly #ports: UnreachedJoinersPorts
  #ticks = 0

  constructor(ports: UnreachedJoinersPorts) {
    this.#ports = ports
  }

  /** Call once per tick. */
  tick(): void {
    const { selfId, peers, leaderId, isVoter, isSilent, isOfflineAtLeader } = this.#ports
    const leader = leaderId()
    const isNeeded =
      leader !== null &&
      leader !== selfId &&
      peers.online().some((id) => isSilent(id) && isOfflineAtLeader(id)) &&
      isVoter()
    this.#ticks = isNeeded ? this.#ticks + 1 : 0
    if (isNeeded && this.#ticks % leaderDialTicks === 0)
      void peers.request(leader, 'group/lead', { id: selfId }, requestMs)
  }
}
