/** Connects the two devices of a queued addition, so that each learns of the other's cancellation, and the joiner of a recovery. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { type Credential, newCredential } from '../../../network/identity/credential.ts'
import type { QueueState } from '../../../network/identity/pairing-message.ts'
import {
  type QueueCheck,
  sendQueueCheck,
  serveQueueCheck,
} from '../../../network/identity/queue-check.ts'
import type { ChannelOf } from '../../../network/transport/channel.ts'
import { dialQueuePeer } from '../../../network/transport/pairing-link.ts'
import type { CodePorts } from '../code-ports.ts'
import { isLive } from './queue-entries.ts'
import type { QueueEntry } from './queue-file.ts'

export interface PeerChecksPorts extends Pick<CodePorts, 'clock' | 'random' | 'log' | 'listener'> {
  readonly channel: ChannelOf
  readonly discovery: { addressesNamed(name: string): readonly string[] }
}

interface CheckedQueue {
  withToken(token: string): QueueEntry | undefined
  /** On the host, these include a typed address that the entry must not pass on to the group. */
  addressesOf(joiner: DeviceId): readonly string[]
  /** Both devices know now that the addition is canceled. Resolves when that is durable. */
  onPeerKnows(id: DeviceId): Promise<void>
  stateOf(entry: QueueEntry): QueueState
  /** The peer has not canceled. Resolves when what follows is durable; true: the peer should hear of it. */
  onPeerWaits(entry: QueueEntry, state: QueueState): Promise<boolean>
}

export class PeerChecks {
  readonly #ports: PeerChecksPorts
  readonly #queue: CheckedQueue
  readonly #inFlight = new Set<DeviceId>()
  /** Any key will do for dialing. */
  #credential: Credential | null = null

  constructor(ports: PeerChecksPorts, queue: CheckedQueue) {
    this.#ports = ports
    this.#queue = queue
  }

  setAccepting(isAccepting: boolean): void {
    const { listener, clock } = this.#ports
    if (!isAccepting) return listener.admitQueueChecks(null)
    listener.admitQueueChecks((link) => {
      serveQueueCheck(link, clock, (check) => this.#respond(check)).catch(this.#warn)
    })
  }

  /** Tries once, unless a try is under way. */
  send(entry: QueueEntry): void {
    if (this.#inFlight.has(entry.id)) return
    this.#inFlight.add(entry.id)
    const sending = async (): Promise<void> => {
      const next = (await this.#send(entry)) && this.#queue.withToken(entry.token)
      if (next) await this.#send(next)
    }
    sending()
      .catch(this.#warn)
      .finally(() => this.#inFlight.delete(entry.id))
  }

  /** True: the response has changed something that the peer should hear of. */
  async #send(entry: QueueEntry): Promise<boolean> {
    const { channel, clock, random, discovery } = this.#ports
    const { id, token, peer } = entry
    this.#credential ??= newCredential(random)
    const addresses = [
      ...new Set([
        ...discovery.addressesNamed(peer.name),
        ...this.#queue.addressesOf(id),
        ...peer.addresses,
      ]),
    ]
    const link = await dialQueuePeer(channel(this.#credential), clock, { ...peer, addresses })
    if (link === null) return false
    const state = await sendQueueCheck(link, clock, { token, ...this.#queue.stateOf(entry) })
    if (state?.isCanceled) await this.#queue.onPeerKnows(id)
    // It may have been canceled here meanwhile.
    const now = this.#queue.withToken(token)
    if (state === null || now === undefined || !isLive(now)) return false
    return this.#queue.onPeerWaits(now, state)
  }

  async #respond(check: QueueCheck): Promise<QueueState | null> {
    const entry = this.#queue.withToken(check.token)
    if (entry === undefined) return null
    if (!check.isCanceled && isLive(entry)) await this.#queue.onPeerWaits(entry, check)
    const now = this.#queue.withToken(check.token) ?? entry
    if (check.isCanceled || !isLive(now)) await this.#queue.onPeerKnows(entry.id)
    return check.isCanceled ? { isCanceled: true } : this.#queue.stateOf(now)
  }

  readonly #warn = (error: unknown): void =>
    this.#ports.log.warn(`app: checking a queued addition: ${String(error)}`)
}
