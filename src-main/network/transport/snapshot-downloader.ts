import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Message } from '../../consensus/raft/message.ts'
import type { SnapshotReceiver, StagedSnapshot } from '../../consensus/replica/ports.ts'
import type { SnapshotFrame } from './frame.ts'
import { snapshotCorruptionsMax, snapshotIdleMs } from './limits.ts'
import type { PeerNetworkOptions } from './network.ts'

export interface SnapshotDownloaderOptions extends Pick<PeerNetworkOptions, 'clock' | 'log'> {
  readonly receive: (from: DeviceId, message: Message) => Promise<SnapshotReceiver | null>
  readonly arrived: (message: Message, staged: StagedSnapshot) => void
  readonly reply: (to: DeviceId, frame: SnapshotFrame) => void
}

export interface Offer {
  readonly from: DeviceId
  readonly stream: number
  readonly size: number
  /** The MsgSnap, already validated. */
  readonly message: Message
}

/** In bytes. */
export interface SnapshotProgress {
  readonly done: number
  readonly total: number
}

interface SnapshotDownload extends Offer {
  receiver: SnapshotReceiver | null
  /** The next offset to take in; everything before is written or in the queue of writes. */
  expected: number
  /** We asked the sender to resend from `expected`; other chunks in flight are dropped. */
  isRewinding: boolean
  corruptions: number
  /** Writes in order, one after the other. */
  writes: Promise<void>
  stopClock: () => void
}

/** Receives one snapshot at a time. Only leaders send snapshots, so the offer with the highest term wins. */
export class SnapshotDownloader {
  readonly #options: SnapshotDownloaderOptions
  #download: SnapshotDownload | null = null
  /** The last completed transfer, in case its sender missed our `done` frame and offers again. */
  #arrived: Offer | null = null

  constructor(options: SnapshotDownloaderOptions) {
    this.#options = options
  }

  /** Progress of the incoming snapshot; null if there is none. */
  get progress(): SnapshotProgress | null {
    return this.#download && { done: this.#download.expected, total: this.#download.size }
  }

  /** A snapshot is offered, for the first time or again over another link. */
  offer(offer: Offer): void {
    const before = this.#download
    if (this.#arrived !== null && isSame(this.#arrived, offer))
      return this.#sendDone(offer, true, '')
    if (before !== null && isSame(before, offer)) return this.#rewind(before)
    if (before !== null && before.message.term > offer.message.term) {
      return this.#sendDone(offer, false, 'a newer leader is sending a snapshot')
    }
    if (before !== null) this.#drop(before, 'a different snapshot was offered')
    const download: SnapshotDownload = {
      ...offer,
      receiver: null,
      expected: 0,
      isRewinding: false,
      corruptions: 0,
      writes: Promise.resolve(),
      stopClock: () => undefined,
    }
    this.#download = download
    this.#progress(download)
    download.writes = this.#open(download)
  }

  /** Returns the reason to close the link, or null. */
  chunk(from: DeviceId, frame: Extract<SnapshotFrame, { kind: 'chunk' }>): string | null {
    const download = this.#download
    // The chunk was in flight when we ended its transfer.
    if (download === null || download.from !== from || download.stream !== frame.stream) return null
    // Or it is late, and its offer was repeated. We ask for it again once the file is open.
    if (download.receiver === null) return null
    if (frame.offset !== download.expected) {
      if (!download.isRewinding) this.#rewind(download)
      return null
    }
    if (!frame.isIntact) return this.#onCorruption(download)
    const end = frame.offset + frame.bytes.length
    if (end > download.size) return 'a chunk beyond the end of the snapshot'
    download.isRewinding = false
    download.expected = end
    this.#progress(download)
    const { receiver, stream } = download
    this.#then(download, async () => {
      await receiver.write(frame.offset, frame.bytes)
      if (this.#download !== download) return
      this.#options.reply(from, { kind: 'ack', stream, offset: end, isRewind: false })
      if (end === download.size) await this.#finish(download, receiver)
    })
    return null
  }

  /** Call when the sender was removed or has restarted: its transfer will not continue. */
  forget(from: DeviceId): void {
    if (this.#download?.from === from) this.#drop(this.#download, 'the sender disconnected')
    if (this.#arrived?.from === from) this.#arrived = null
  }

  close(): void {
    if (this.#download !== null) this.#drop(this.#download, 'closing')
  }

  async #open(download: SnapshotDownload): Promise<void> {
    try {
      const receiver = await this.#options.receive(download.from, download.message)
      if (this.#download !== download) return await receiver?.discard()
      if (receiver === null) return this.#reject(download, 'the receiver does not need it')
      download.receiver = receiver
      if (download.size === 0) await this.#finish(download, receiver)
      else this.#rewind(download)
    } catch (error) {
      this.#reject(download, `it cannot be stored: ${String(error)}`)
    }
  }

  #then(download: SnapshotDownload, step: () => Promise<void>): void {
    download.writes = download.writes
      .then(() => (this.#download === download ? step() : undefined))
      .catch((error: unknown) => this.#reject(download, `it cannot be stored: ${String(error)}`))
  }

  async #finish(download: SnapshotDownload, receiver: SnapshotReceiver): Promise<void> {
    const staged = await receiver.finish()
    if (this.#download !== download) return await staged.discard()
    download.stopClock()
    this.#download = null
    this.#arrived = download
    this.#sendDone(download, true, '')
    this.#options.arrived(download.message, staged)
  }

  #rewind(download: SnapshotDownload): void {
    if (download.receiver === null) return // `#open` replies later.
    download.isRewinding = true
    const { stream, expected, from } = download
    this.#options.reply(from, { kind: 'ack', stream, offset: expected, isRewind: true })
  }

  #onCorruption(download: SnapshotDownload): null {
    download.corruptions += 1
    if (download.corruptions >= snapshotCorruptionsMax)
      this.#reject(download, 'corrupted in transit')
    else this.#rewind(download)
    return null
  }

  #reject(download: SnapshotDownload, reason: string): void {
    if (this.#download !== download) return
    this.#sendDone(download, false, reason)
    this.#drop(download, reason)
  }

  #sendDone(offer: Offer, arrived: boolean, reason: string): void {
    this.#options.reply(offer.from, { kind: 'done', stream: offer.stream, arrived, reason })
  }

  /** Discards the partial snapshot once the current write has finished. */
  #drop(download: SnapshotDownload, reason: string): void {
    const { log } = this.#options
    log.info(
      `net: dropped a snapshot from ${download.from} at byte ${download.expected}: ${reason}`,
    )
    download.stopClock()
    this.#download = null
    const { receiver } = download
    if (receiver === null) return
    download.writes
      .then(() => receiver.discard())
      .catch((error: unknown) => log.warn(`net: cannot discard a snapshot: ${String(error)}`))
  }

  #progress(download: SnapshotDownload): void {
    download.stopClock()
    download.stopClock = this.#options.clock.after(snapshotIdleMs, () =>
      this.#reject(download, 'no progress'),
    )
  }
}

function isSame(a: Offer, b: Offer): boolean {
  const before = a.message.snapshot?.metadata
  const now = b.message.snapshot?.metadata
  if (a.from !== b.from || a.stream !== b.stream || a.size !== b.size) return false
  return before?.index === now?.index && before?.term === now?.term
}
