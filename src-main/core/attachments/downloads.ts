/** Reads the bytes of one content from one peer. While notes are being edited, it holds back as far as it would delay them. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { paceMs } from '../../network/transport/limits.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'
import { widening } from '../../network/transport/send-window.ts'
import { chunkBytes } from '../../storage/contents/content-file.ts'
import type { IncomingContent } from '../../storage/contents/incoming-content.ts'
import type { AnsweringPeers } from '../cluster/answering-peers.ts'
import { chunkRequest, rangeRequest } from './content-requests.ts'
import { DownloadPace } from './download-pace.ts'

interface DownloadPorts {
  readonly clock: Clock
  readonly peers: Pick<AnsweringPeers, 'request'>
  readonly pipes: Pick<PeerNetwork, 'pipeFrom'>
  /** A rejection ends the download. */
  append(incoming: IncomingContent, bytes: Uint8Array, syncStepBytes?: number): Promise<void>
  isInterrupted(): boolean
}

/** Chunk requests in flight: enough to hide the round trip, and a bound on memory. */
export const chunksAhead = 8
const chunkTimeoutMs = 30_000

/** From this size on, a dedicated connection (a pipe) is worth its setup cost. */
export const pipedBytesMin = 4 * 1024 * 1024
/** Size of one range request on a pipe. It adapts to the bandwidth, so that a range does not delay heartbeats too long. */
const rangeBytesStart = 64 * 1024
const rangeBytesMin = 16 * 1024
export const rangeBytesMax = 4 * 1024 * 1024

/** Somebody who has edited is likely to go on, so for this long a download keeps to its `DownloadPace`. */
export const typingMs = 10_000
/** Meanwhile it is synced in such steps, because an edit's fsync waits for the running one. */
const typingSyncStepBytes = 1024 * 1024

export class Downloads {
  readonly #ports: DownloadPorts
  readonly #paces = new Map<DeviceId, DownloadPace>()
  #editedAt = Number.NEGATIVE_INFINITY

  constructor(ports: DownloadPorts) {
    this.#ports = ports
  }

  /** Continues `incoming` for as long as the peer provides bytes. */
  async download(from: DeviceId, incoming: IncomingContent): Promise<void> {
    try {
      if (incoming.size - incoming.at >= pipedBytesMin) await this.#readPiped(from, incoming)
      await this.#read(from, incoming)
    } finally {
      await incoming.settled()
    }
  }

  onEdit(): void {
    this.#editedAt = this.#ports.clock.now()
  }

  get isTyping(): boolean {
    return this.#ports.clock.now() - this.#editedAt < typingMs
  }

  /** Reads as much as the peer provides over the regular link, with pipelined requests unless somebody types. */
  async #read(from: DeviceId, incoming: IncomingContent): Promise<void> {
    const { hash, size } = incoming
    const { clock, peers } = this.#ports
    const inFlight: Promise<Uint8Array | null>[] = []
    let offset = incoming.at
    let takesParts = true
    const requestNext = async (pace: DownloadPace | null): Promise<Uint8Array | null> => {
      const length = Math.min(pace?.next() ?? chunkBytes, chunkBytes, size - offset)
      const isPart = length < Math.min(chunkBytes, size - offset)
      const body = { hash, from: offset, ...(isPart && { to: offset + length }) }
      offset += length
      const requestedAt = clock.now()
      const response = await peers.request(from, chunkRequest, body, chunkTimeoutMs)
      if (isPart && !response.ok && response.error.kind === 'rejected') {
        takesParts = false
        offset = body.from
        return requestNext(null)
      }
      const chunk = response.ok ? response.value : null
      if (!(chunk instanceof Uint8Array) || chunk.length !== length) return null
      pace?.record(length, clock.now() - requestedAt)
      return chunk
    }
    while (!incoming.isComplete && !this.#ports.isInterrupted()) {
      const pace = this.#paceOf(from)
      while (inFlight.length < (pace ? 1 : chunksAhead) && offset < size)
        inFlight.push(requestNext(takesParts ? pace : null))
      const chunk = await inFlight.shift()
      if (!chunk) return
      await this.#append(incoming, chunk)
    }
  }

  /**
   * Reads over a dedicated connection, receiving the next range while the previous one is written. If the pipe fails, `#read`
   * fetches the rest.
   */
  async #readPiped(from: DeviceId, incoming: IncomingContent): Promise<void> {
    const { hash, size } = incoming
    const { clock, pipes } = this.#ports
    const pipe = await pipes.pipeFrom(from)
    if (pipe === null) return
    let buffer = new Uint8Array(rangeBytesMax)
    let spare = new Uint8Array(rangeBytesMax)
    let offset = incoming.at
    let rangeBytes = rangeBytesStart
    const next = async (): Promise<Uint8Array | null> => {
      if (offset === size || this.#ports.isInterrupted()) return null
      const pace = this.#paceOf(from)
      const bytes = buffer.subarray(0, Math.min(pace?.next() ?? rangeBytes, size - offset))
      const range = { hash, from: offset, to: offset + bytes.length }
      const requestedAt = clock.now()
      const filling = pipe.fill(bytes)
      void this.#ports.peers
        .request(from, rangeRequest, range, chunkTimeoutMs)
        .then((response) => response.ok || pipe.close())
      if (!(await filling)) return null
      const tookMs = clock.now() - requestedAt
      pace?.record(bytes.length, tookMs)
      // The next range doubles if this one arrived well within `paceMs`, and halves if it took longer than `paceMs`.
      const adapted = bytes.length * widening(tookMs, paceMs)
      rangeBytes = Math.max(rangeBytesMin, Math.min(rangeBytesMax, adapted))
      offset = range.to
      ;[buffer, spare] = [spare, buffer]
      return bytes
    }
    try {
      for (let bytes = await next(); bytes !== null;) {
        const [following] = await Promise.all([next(), this.#append(incoming, bytes)])
        bytes = following
      }
    } finally {
      pipe.close()
    }
  }

  #append(incoming: IncomingContent, bytes: Uint8Array): Promise<void> {
    return this.#ports.append(incoming, bytes, this.isTyping ? typingSyncStepBytes : undefined)
  }

  /** Null: nobody types. A pace outlasts its download, so that each of many small files need not find it anew. */
  #paceOf(peer: DeviceId): DownloadPace | null {
    if (!this.isTyping) return null
    const pace = this.#paces.get(peer) ?? new DownloadPace()
    this.#paces.set(peer, pace)
    return pace
  }
}
