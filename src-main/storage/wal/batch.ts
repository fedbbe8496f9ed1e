import { assert } from '../../../src-shared/basics/assert.ts'
import { recordBytesMax, reusedBatchBytesMax } from '../framing/limits.ts'
import {
  type RecordLink,
  type RecordType,
  recordHeaderBytes,
  recordOverheadBytes,
  sealRecord,
} from './record.ts'

const firstBytes = 64 * 1024

/** Consecutive log records in a reused buffer. */
export class Batch {
  #buffer = Buffer.allocUnsafe(firstBytes)
  #length = 0
  #link: RecordLink = { sequence: 1, checksum: 0 }
  #durable = 0

  /** Empties the batch. The next record continues `link`; all earlier records are durable. */
  begin(link: RecordLink): void {
    if (this.#buffer.length > reusedBatchBytesMax) this.#buffer = Buffer.allocUnsafe(firstBytes)
    this.#length = 0
    this.#link = link
    this.#durable = link.sequence - 1
  }

  get link(): RecordLink {
    return this.#link
  }

  get length(): number {
    return this.#length
  }

  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length)
  }

  /** Leaves room in front, for a header. */
  skip(bytes: number): Buffer {
    this.#grow(bytes)
    this.#length += bytes
    return this.#buffer.subarray(this.#length - bytes, this.#length)
  }

  add(type: RecordType, payload: Uint8Array): void {
    assert(payload.length <= recordBytesMax, 'a record of the log is within its limit')
    const at = this.#length
    this.#grow(recordOverheadBytes + payload.length)
    this.#buffer.set(payload, at + recordHeaderBytes)
    const record = { type, length: payload.length, link: this.#link, durable: this.#durable }
    const checksum = sealRecord(this.#buffer, at, record)
    this.#link = { sequence: this.#link.sequence + 1, checksum }
    this.#length += recordOverheadBytes + payload.length
  }

  #grow(more: number): void {
    const needed = this.#length + more
    if (needed <= this.#buffer.length) return
    const larger = Buffer.allocUnsafe(Math.max(needed, 2 * this.#buffer.length))
    this.#buffer.copy(larger, 0, 0, this.#length)
    this.#buffer = larger
  }
}
