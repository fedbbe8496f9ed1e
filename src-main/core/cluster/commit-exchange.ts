import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { CommittedEntryId } from '../../consensus/replica/options.ts'
import type { Replica } from '../../consensus/replica/replica.ts'
import { logIndexMax, termLeapMax } from '../../network/transport/limits.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'

/** Request by which a member sends its commit index and term to a peer. */
export const commitRequest = 'group/agreed'
export const commitRequestTimeoutMs = 5_000
/** Ticks between repeats while there is no leader, in case a message was lost. */
export const commitRepeatTicks = 50

const schema = z.strictObject({
  index: z.int().min(1).max(logIndexMax),
  term: z.int().min(1).max(logIndexMax),
  reporterTerm: z.int().min(1).max(logIndexMax).optional(),
})

export interface CommitExchangePorts {
  readonly replica: Pick<Replica, 'lastCommitted' | 'learnCommitted' | 'term'>
  readonly peers: Peers
  /** A peer has applied the log up to this entry. */
  onReport(from: DeviceId, committed: CommittedEntryId): void
}

/**
 * Members exchange their commit index when they connect [R2]. Normally the leader spreads it, but after a removal the remaining
 * members may be unable to elect a leader until they learn that the removal is committed. A member without a leader also reports
 * each advance, so that its peers know what it holds, and can fetch it.
 */
export class CommitExchange {
  readonly #ports: CommitExchangePorts
  #ticksAlone = 0
  #indexAtTick: number | undefined

  constructor(ports: CommitExchangePorts) {
    this.#ports = ports
    ports.peers.on(commitRequest, schema, (committed, from) => {
      const isPossible = (committed.reporterTerm ?? 0) <= ports.replica.term + termLeapMax
      if (!isPossible) return ok(null)
      ports.replica.learnCommitted(committed)
      ports.onReport(from, committed)
      return ok(null)
    })
  }

  onConnected(id: DeviceId): void {
    const committed = this.#ports.replica.lastCommitted()
    // The reply is ignored: the message is repeated at every new connection.
    if (committed !== null)
      void this.#ports.peers.request(id, commitRequest, committed, commitRequestTimeoutMs)
  }

  /** Call once per tick. */
  tick(hasLeader: boolean, others: () => readonly DeviceId[]): void {
    this.#ticksAlone = hasLeader ? 0 : this.#ticksAlone + 1
    const before = this.#indexAtTick
    this.#indexAtTick = this.#ports.replica.lastCommitted()?.index
    const isNews = before !== undefined && before !== this.#indexAtTick
    if (hasLeader || (!isNews && this.#ticksAlone % commitRepeatTicks !== 0)) return
    for (const id of others()) this.onConnected(id)
  }
}
