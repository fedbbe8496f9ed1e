import { z } from 'zod'
import type { PeerNetwork } from '../../../network/transport/peer-network.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import type { ReplicationStatus } from '../../cluster/replication/replication-status.ts'
import { hashesRequest } from '../../state/state-comparison.ts'
import type { MemberProgress } from './late-arrivals.ts'

/** A member that takes longer counts as offline meanwhile. */
const responseTimeoutMs = 4_000
/** A smaller difference between two clocks may be only the network delay of the handshake that measured it. */
const clockNoiseMs = 2_000

const hashesResponseSchema = z.object({ hashes: z.array(z.object({ index: z.number() })) })

interface Ports {
  readonly network: Pick<PeerNetwork, 'isOnline' | 'clocksRead'>
  readonly peers: Pick<Peers, 'request'>
  readonly replication: Pick<ReplicationStatus, 'heldIndex'>
}

/** Tells late-arrivals.ts how far the other members have got in the log, and how far their clocks are ahead. */
export function memberProgress({ network, peers, replication }: Ports): MemberProgress {
  return {
    isLinked: (id) => network.isOnline(id),
    held: (id) => replication.heldIndex(id),
    // Every release answers this request, and its last hash is that of its applied index.
    applied: async (id) => {
      const response = await peers.request(id, hashesRequest, null, responseTimeoutMs)
      const read = response.ok ? hashesResponseSchema.safeParse(response.value) : null
      return read?.data?.hashes.at(-1)?.index ?? null
    },
    clockAheadMs: (id) => {
      const clocks = network.clocksRead(id)
      const ms = clocks === null ? 0 : Date.parse(clocks.theirs) - Date.parse(clocks.ours)
      return Math.abs(ms) >= clockNoiseMs ? ms : 0
    },
  }
}
