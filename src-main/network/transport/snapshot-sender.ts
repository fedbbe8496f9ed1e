import type { SnapshotReader } from '../../consensus/replica/ports.ts'
import type { SnapshotFrame } from './frame.ts'
import {
  snapshotChunkBytes,
  snapshotChunkMs,
  snapshotIdleMs,
  snapshotWindowMax,
  snapshotWindowMin,
} from './limits.ts'
import type { PeerNetworkOptions } from './network.ts'
import { widening } from './send-window.ts'

export interface SnapshotSenderOptions extends Pick<PeerNetworkOptions, 'clock' | 'log'> {
  /** Transfer id, unique among our transfers. */
  readonly stream: number
  /** The MsgSnap, encoded, its snapshot without data. */
  readonly message: Uint8Array
  readonly reader: SnapshotReader
  readonly send: (frame: SnapshotFrame) => void
  /** Called once; true if the peer has the whole snapshot. */
  readonly settled: (arrived: boolean) => void
}

/**
 * Streams one snapshot to one peer. The receiver chooses the offset: zero at first, later the point of a broken link or a
 * damaged chunk. At most one window of bytes is in flight, because they delay heartbeats on a slow link. The window doubles on
 * quick acknowledgements and halves on slow ones.
 */
export class SnapshotSender {
  readonly #options: SnapshotSenderOptions
  /** Next offset to read; null: the receiver has not said where to begin. */
  #next: number | null = null
  /** Highest offset ever sent: an acknowledgement for the old link may still arrive on a new one. */
  #furthest = 0
  #acknowledged = 0
  #window = snapshotChunkBytes
  /** Chunks in flight: end offset and send time. */
  #inFlight: { readonly end: number; readonly at: number }[] = []
  #isReading = false
  /** Counts rewinds: a chunk that was read before one is not sent after it. */
  #run = 0
  #isOver = false
  #stopClock: () => void = () => undefined

  constructor(options: SnapshotSenderOptions) {
    this.#options = options
    this.#progress()
  }

  get stream(): number {
    return this.#options.stream
  }

  /** Call at the start and whenever the link changes. */
  offer(): void {
    if (this.#isOver) return
    this.pause()
    const { stream, message, reader, send } = this.#options
    send({ kind: 'offer', stream, size: reader.size, message })
  }

  /** Stops sending until the receiver names an offset, as after a broken link. */
  pause(): void {
    this.#next = null
    this.#run += 1
    this.#isReading = false
    this.#inFlight = []
  }

  onAcknowledged(offset: number, isRewind: boolean): void {
    if (this.#isOver) return
    if (this.#next === null && !isRewind) return // Sent before our new offer, which gets its own reply.
    if (offset > this.#furthest) return this.cancel('an acknowledgement of data that was not sent')
    if (offset > this.#acknowledged) this.#progress()
    this.#acknowledged = offset
    if (isRewind) {
      this.pause()
      this.#next = offset
    } else this.#adjust(offset)
    this.#fill()
  }

  cancel(reason: string): void {
    this.finish(false, reason)
  }

  #adjust(offset: number): void {
    const sent = this.#inFlight.findLast(({ end }) => end <= offset)
    if (sent === undefined) return
    this.#inFlight = this.#inFlight.filter(({ end }) => end > offset)
    const tookMs = this.#options.clock.now() - sent.at
    const window = this.#window * widening(tookMs, snapshotChunkMs)
    this.#window = Math.max(snapshotWindowMin, Math.min(snapshotWindowMax, window))
  }

  #fill(): void {
    const { reader, stream, send, clock } = this.#options
    if (this.#isOver || this.#isReading || this.#next === null || this.#next >= reader.size) return
    if (this.#next - this.#acknowledged >= this.#window) return
    this.#isReading = true
    const run = this.#run
    const offset = this.#next
    const length = Math.min(snapshotChunkBytes, this.#window, reader.size - offset)
    reader.chunk(offset, length).then(
      (bytes) => {
        if (this.#isOver || run !== this.#run) return
        this.#isReading = false
        if (bytes.length !== length)
          return this.cancel('the snapshot is shorter than its declared size')
        this.#next = offset + length
        this.#furthest = Math.max(this.#furthest, this.#next)
        this.#inFlight.push({ end: this.#next, at: clock.now() })
        send({ kind: 'chunk', stream, offset, bytes, isIntact: true })
        this.#fill()
      },
      (error: unknown) => this.cancel(`it cannot be read: ${String(error)}`),
    )
  }

  #progress(): void {
    this.#stopClock()
    this.#stopClock = this.#options.clock.after(snapshotIdleMs, () => this.cancel('no progress'))
  }

  /** Ends the transfer; only the first call counts. */
  finish(arrived: boolean, reason: string): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#stopClock()
    const { log, reader, settled } = this.#options
    if (!arrived) log.warn(`net: snapshot ${reader.metadata.index} was not delivered: ${reason}`)
    reader
      .close()
      .catch((error: unknown) => log.warn(`net: cannot close a snapshot: ${String(error)}`))
    settled(arrived)
  }
}
