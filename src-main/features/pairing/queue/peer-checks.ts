/** Connects the two devices of a queued addition, so that each learns of the other's cancellation. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { type Credential, newCredential } from '../../../network/identity/credential.ts'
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
    this.#send(entry)
      .catch(this.#warn)
      .finally(() => this.#inFlight.delete(entry.id))
  }

  async #send(entry: QueueEntry): Promise<void> {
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
    if (link === null) return
    const isCanceled = await sendQueueCheck(link, clock, { token, isCanceled: !isLive(entry) })
    if (isCanceled === true) await this.#queue.onPeerKnows(id)
  }

  async #respond(check: QueueCheck): Promise<boolean | null> {
    const entry = this.#queue.withToken(check.token)
    if (entry === undefined) return null
    if (!check.isCanceled && isLive(entry)) return false
    await this.#queue.onPeerKnows(entry.id)
    return true
  }

  readonly #warn = (error: unknown): void =>
    this.#ports.log.warn(`app: checking a queued addition: ${String(error)}`)
}
