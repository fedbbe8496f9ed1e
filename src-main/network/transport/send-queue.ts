import { encodeFrame } from './frame.ts'
import { appendQueueMax, chunkQueueMax, queueBytesMax, urgentQueueMax } from './limits.ts'

/**
 * Send priority. A heartbeat queued behind a megabyte of entries causes an election, so the order is: urgent (elections,
 * heartbeats, acknowledgements, status), then appends and requests, then snapshot chunks.
 */
export type SendClass = 'urgent' | 'append' | 'chunk'

const queueMax: Readonly<Record<SendClass, number>> = {
  urgent: urgentQueueMax,
  append: appendQueueMax,
  chunk: chunkQueueMax,
}

export class SendQueue {
  readonly #queues: Readonly<Record<SendClass, Uint8Array[]>> = {
    urgent: [],
    append: [],
    chunk: [],
  }
  #bytes = 0
  /** A long frame that is partly sent. */
  #begun: { readonly frame: Uint8Array; at: number } | null = null

  get isEmpty(): boolean {
    return this.#bytes === 0
  }

  /** False if the queue is full and the frame is dropped. */
  push(kind: SendClass, frame: Uint8Array): boolean {
    const queue = this.#queues[kind]
    if (queue.length >= queueMax[kind] || this.#bytes + frame.length > queueBytesMax) return false
    queue.push(frame)
    this.#bytes += frame.length
    return true
  }

  shiftUrgent(): Uint8Array | null {
    return this.#releaseBytes(this.#queues.urgent.shift() ?? null)
  }

  /** The next non-urgent frame, or its next part if the frame is longer than `bytesMax`. */
  shift(bytesMax: number): Uint8Array | null {
    const { append, chunk } = this.#queues
    if (this.#begun === null) {
      const frame = append.shift() ?? chunk.shift() ?? null
      if (frame === null || frame.length <= bytesMax) return this.#releaseBytes(frame)
      this.#begun = { frame, at: 0 }
    }
    const { frame, at } = this.#begun
    const end = Math.min(frame.length, at + bytesMax)
    const isLast = end === frame.length
    this.#begun.at = end
    if (isLast) this.#begun = null
    if (isLast) this.#releaseBytes(frame)
    return encodeFrame({ kind: 'part', bytes: frame.subarray(at, end), isLast })
  }

  /** Call when the link changes: parts are reassembled per link, so a partly sent frame starts again. */
  restart(): void {
    if (this.#begun !== null) this.#begun.at = 0
  }

  clear(): void {
    for (const queue of Object.values(this.#queues)) queue.length = 0
    this.#begun = null
    this.#bytes = 0
  }

  #releaseBytes(frame: Uint8Array | null): Uint8Array | null {
    this.#bytes -= frame?.length ?? 0
    return frame
  }
}
