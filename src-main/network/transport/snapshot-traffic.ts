import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Message } from '../../consensus/raft/message.ts'
import { encodeMessage } from '../../consensus/raft/wire/message.ts'
import type { SnapshotReader } from '../../consensus/replica/ports.ts'
import type { SnapshotFrame } from './frame.ts'
import type { NetworkEvents, PeerNetworkOptions } from './network.ts'
import { requestNumbers } from './request-numbers.ts'
import { SnapshotDownloader, type SnapshotProgress } from './snapshot-downloader.ts'
import { SnapshotSender } from './snapshot-sender.ts'

export interface SnapshotTrafficOptions extends Pick<PeerNetworkOptions, 'self' | 'clock' | 'log'> {
  readonly events: Pick<NetworkEvents, 'receiveSnapshot' | 'onSnapshot'>
}

/** Snapshot transfers: at most one outgoing per member, and one incoming in total. */
export class SnapshotTraffic {
  readonly #options: SnapshotTrafficOptions
  readonly #reply: (to: DeviceId, frame: SnapshotFrame) => void
  readonly #senders = new Map<DeviceId, SnapshotSender>()
  readonly #downloader: SnapshotDownloader
  readonly #nextStream: () => number

  constructor(
    options: SnapshotTrafficOptions,
    reply: (to: DeviceId, frame: SnapshotFrame) => void,
  ) {
    const { clock, log, events } = options
    this.#options = options
    this.#reply = reply
    this.#nextStream = requestNumbers(options.self.bootCounter)
    this.#downloader = new SnapshotDownloader({
      clock,
      log,
      receive: (from, message) => events.receiveSnapshot(from, message),
      arrived: (message, staged) => events.onSnapshot(message, staged),
      reply,
    })
  }

  /** Cancels any earlier transfer to the same member. */
  send(message: Message, reader: SnapshotReader, settled: (arrived: boolean) => void): void {
    const id = String(message.to)
    const { clock, log } = this.#options
    this.#senders.get(id)?.cancel('replaced by another snapshot')
    const sender = new SnapshotSender({
      stream: this.#nextStream(),
      message: encodeMessage(message),
      reader,
      clock,
      log,
      send: (frame) => this.#reply(id, frame),
      settled: (arrived) => {
        if (this.#senders.get(id) === sender) this.#senders.delete(id)
        settled(arrived)
      },
    })
    this.#senders.set(id, sender)
    sender.offer()
  }

  /** Progress of the incoming snapshot; null if there is none. */
  get incoming(): SnapshotProgress | null {
    return this.#downloader.progress
  }

  /** Frames to this member go over another link now. */
  onRelinked(id: DeviceId): void {
    this.#senders.get(id)?.offer()
  }

  onLost(id: DeviceId): void {
    this.#senders.get(id)?.pause()
  }

  /** The member has restarted: its transfer to us is dropped. Our transfer resumes at the offset that it asks for. */
  onRestarted(id: DeviceId): void {
    this.#downloader.forget(id)
  }

  /** Cancels the transfers to and from a member that was cut off. */
  cut(id: DeviceId): void {
    this.#senders.get(id)?.cancel('the receiver disconnected')
    this.#downloader.forget(id)
  }

  onOffer(from: DeviceId, offer: { stream: number; size: number; message: Message }): void {
    this.#downloader.offer({ from, ...offer })
  }

  /** Returns the reason to close the link, or null. */
  receive(from: DeviceId, frame: Exclude<SnapshotFrame, { kind: 'offer' }>): string | null {
    if (frame.kind === 'chunk') return this.#downloader.chunk(from, frame)
    const sender = this.#senders.get(from)
    // A late response to a transfer that we have canceled.
    if (sender?.stream !== frame.stream) return null
    if (frame.kind === 'ack') sender.onAcknowledged(frame.offset, frame.isRewind)
    else sender.finish(frame.arrived, frame.reason)
    return null
  }

  close(): void {
    for (const sender of [...this.#senders.values()]) sender.cancel('closing')
    this.#downloader.close()
  }
}
