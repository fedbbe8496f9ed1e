/** Reads the bytes of one content from one peer. It slows down while notes are being edited. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import { paceMs } from '../../network/transport/limits.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'
import { widening } from '../../network/transport/send-window.ts'
import { chunkBytes } from '../../storage/contents/content-file.ts'
import type { IncomingContent } from '../../storage/contents/incoming-content.ts'
import type { AnsweringPeers } from '../cluster/answering-peers.ts'
import { chunkRequest, rangeRequest } from './content-requests.ts'

interface DownloadPorts {
  readonly clock: Clock
  readonly peers: Pick<AnsweringPeers, 'request'>
  readonly pipes: Pick<PeerNetwork, 'pipeFrom'>
  /** A rejection ends the download. */
  append(incoming: IncomingContent, bytes: Uint8Array, isSynced: boolean): Promise<void>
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

/** For this long after an edit, a download requests one chunk at a time, pauses `throttlePauseMs` before each and syncs each. */
export const throttleMs = 1_000
export const throttlePauseMs = 160

export class Downloads {
  readonly #ports: DownloadPorts
  #editedAt = Number.NEGATIVE_INFINITY

  constructor(ports: DownloadPorts) {
    this.#ports = ports
  }

  /** Continues `incoming` for as long as the peer provides bytes. */
  async download(from: DeviceId, incoming: IncomingContent): Promise<void> {
    if (incoming.size - incoming.at >= pipedBytesMin) await this.#readPiped(from, incoming)
    await this.#read(from, incoming)
  }

  /** Throttles fetching for a moment, so that file transfers do not delay edits. */
  throttle(): void {
    this.#editedAt = this.#ports.clock.now()
  }

  /** Reads as much as the peer provides, with pipelined requests over the regular link. */
  async #read(from: DeviceId, incoming: IncomingContent): Promise<void> {
    const { hash, size } = incoming
    const { peers } = this.#ports
    const requestChunk = async (at: number): Promise<Uint8Array | null> => {
      const response = await peers.request(from, chunkRequest, { hash, from: at }, chunkTimeoutMs)
      return response.ok && response.value instanceof Uint8Array ? response.value : null
    }
    const inFlight: Promise<Uint8Array | null>[] = []
    let offset = incoming.at
    while (!incoming.isComplete && !this.#ports.isInterrupted()) {
      const isThrottled = await this.#pauseIfThrottled()
      while (inFlight.length < (isThrottled ? 1 : chunksAhead) && offset < size) {
        inFlight.push(requestChunk(offset))
        offset += chunkBytes
      }
      const chunk = await inFlight.shift()
      const isNext = chunk?.length === Math.min(chunkBytes, size - incoming.at)
      if (!isNext || chunk === undefined) return
      await this.#ports.append(incoming, chunk, isThrottled)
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
      const bytesMax = (await this.#pauseIfThrottled())
        ? Math.min(rangeBytes, chunkBytes)
        : rangeBytes
      const bytes = buffer.subarray(0, Math.min(bytesMax, size - offset))
      const range = { hash, from: offset, to: offset + bytes.length }
      const requestedAt = clock.now()
      const filling = pipe.fill(bytes)
      void this.#ports.peers
        .request(from, rangeRequest, range, chunkTimeoutMs)
        .then((response) => response.ok || pipe.close())
      if (!(await filling)) return null
      // The next range doubles if this one arrived well within `paceMs`, and halves if it took longer than `paceMs`.
      const adapted = rangeBytes * widening(clock.now() - requestedAt, paceMs)
      rangeBytes = Math.max(rangeBytesMin, Math.min(rangeBytesMax, adapted))
      offset = range.to
      ;[buffer, spare] = [spare, buffer]
      return bytes
    }
    try {
      for (let bytes = await next(); bytes !== null;) {
        const [following] = await Promise.all([
          next(),
          this.#ports.append(incoming, bytes, this.#isThrottled),
        ])
        bytes = following
      }
    } finally {
      pipe.close()
    }
  }

  get #isThrottled(): boolean {
    return this.#ports.clock.now() - this.#editedAt < throttleMs
  }

  /** If a note was edited recently, pauses and returns true. */
  async #pauseIfThrottled(): Promise<boolean> {
    const { clock } = this.#ports
    const isThrottled = this.#isThrottled
    if (isThrottled) await sleep(clock, throttlePauseMs)
    return isThrottled
  }
}
