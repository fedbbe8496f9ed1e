import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { suspectMs } from '../../network/transport/limits.ts'
import type { RequestResult } from '../../network/transport/network.ts'
import type { PeersPorts } from '../../network/transport/peer-requests.ts'
import { aliveRequest } from './outdated-members.ts'

/** A peer that answered this recently is not probed again, so that a run of small fetches costs no extra round trips. */
export const answeredMs = 200
/** How often a waiting request checks that its peer is still online. */
export const onlineCheckMs = 1_000

/** For fetching what any peer may have. A frozen or sleeping peer keeps its link for a while, and must not hold up the others. */
export class AnsweringPeers {
  readonly #peers: PeersPorts
  readonly #clock: Clock
  readonly #answeredAt = new Map<DeviceId, number>()
  readonly #probes = new Map<DeviceId, Promise<boolean>>()

  constructor(peers: PeersPorts, clock: Clock) {
    this.#peers = peers
    this.#clock = clock
  }

  /** The online peers, each as soon as it has shown that it answers. */
  async *each(): AsyncGenerator<DeviceId> {
    const online = this.#peers.online()
    if (online.length === 1) return yield* online
    const isRecent = (id: DeviceId): boolean =>
      this.#clock.now() - (this.#answeredAt.get(id) ?? Number.NEGATIVE_INFINITY) < answeredMs
    const recent = online.filter(isRecent)
    yield* recent
    const waiting = new Map<DeviceId, Promise<readonly [DeviceId, boolean]>>()
    for (const id of online.filter((each) => !recent.includes(each))) {
      const probe = this.#probe(id).then((isAnswered) => [id, isAnswered] as const)
      waiting.set(id, probe)
    }
    while (waiting.size > 0) {
      const [id, isAnswered] = await Promise.race(waiting.values())
      waiting.delete(id)
      if (isAnswered) yield id
    }
  }

  /** Like `Peers.request`, but gives up when the peer goes offline, which is long before its link closes. */
  async request(to: DeviceId, name: string, body: unknown, ms: number): Promise<RequestResult> {
    const isOnline = (): boolean => this.#peers.online().includes(to)
    if (!isOnline()) return fail({ kind: 'unreachable' })
    let stopChecking = (): void => undefined
    const lost = new Promise<RequestResult>((resolve) => {
      stopChecking = this.#clock.every(onlineCheckMs, () => {
        if (!isOnline()) resolve(fail({ kind: 'lost' }))
      })
    })
    const response = await Promise.race([this.#peers.request(to, name, body, ms), lost])
    stopChecking()
    if (isAnswer(response)) this.#answeredAt.set(to, this.#clock.now())
    return response
  }

  #probe(id: DeviceId): Promise<boolean> {
    const probe =
      this.#probes.get(id) ??
      this.request(id, aliveRequest, null, suspectMs)
        .then(isAnswer)
        .finally(() => this.#probes.delete(id))
    this.#probes.set(id, probe)
    return probe
  }
}

/** A refusal is an answer too. */
function isAnswer(response: RequestResult): boolean {
  return response.ok || response.error.kind === 'rejected'
}
