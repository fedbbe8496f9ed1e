import { assert } from '../../../../src-shared/basics/assert.ts'

/** Limits on the appends in flight to one peer. */
export interface InflightsLimit {
  /** Counts messages with entries. Must be above 0. */
  readonly messages: number
  /** Bytes of payload, a soft limit: the message that reaches it still goes. Infinity: none. */
  readonly bytes: number
}

const firstCapacity = 4

/**
 * The appends that were sent to a peer and not yet acknowledged, oldest first: the index of the
 * last entry of each, and its bytes. A ring that grows as it fills, since most peers never need the
 * whole window.
 */
export class Inflights {
  readonly #limit: InflightsLimit
  #indexes: number[] = []
  #sizes: number[] = []
  #start = 0
  #count = 0
  #bytes = 0

  constructor(limit: InflightsLimit) {
    this.#limit = limit
  }

  get count(): number {
    return this.#count
  }

  get bytes(): number {
    return this.#bytes
  }

  isFull(): boolean {
    return this.#count >= this.#limit.messages || this.#bytes >= this.#limit.bytes
  }

  /** `lastIndex` is that of the message's last entry, and greater than any before. */
  add(lastIndex: number, bytes: number): void {
    assert(!this.isFull(), 'nothing is added to a full window of messages in flight')
    if (this.#count === this.#indexes.length) this.#grow()
    const at = (this.#start + this.#count) % this.#indexes.length
    this.#indexes[at] = lastIndex
    this.#sizes[at] = bytes
    this.#count++
    this.#bytes += bytes
  }

  /**
   * Frees every message whose last entry is at or before `index`; an index that frees none is stale
   * and harmless.
   */
  freeUpTo(index: number): void {
    while (this.#count > 0 && (this.#indexes[this.#start] ?? 0) <= index) {
      this.#bytes -= this.#sizes[this.#start] ?? 0
      this.#start = (this.#start + 1) % this.#indexes.length
      this.#count--
    }
  }

  clear(): void {
    this.#start = 0
    this.#count = 0
    this.#bytes = 0
  }

  /** A deep copy. */
  copy(): Inflights {
    const copy = new Inflights(this.#limit)
    for (let position = 0; position < this.#count; position++) {
      const at = (this.#start + position) % this.#indexes.length
      copy.#indexes.push(this.#indexes[at] ?? 0)
      copy.#sizes.push(this.#sizes[at] ?? 0)
    }
    copy.#count = this.#count
    copy.#bytes = this.#bytes
    return copy
  }

  #grow(): void {
    const capacity = Math.min(Math.max(firstCapacity, this.#count * 2), this.#limit.messages)
    const indexes: number[] = []
    const sizes: number[] = []
    for (let position = 0; position < capacity; position++) {
      const at = (this.#start + position) % Math.max(1, this.#count)
      indexes.push(position < this.#count ? (this.#indexes[at] ?? 0) : 0)
      sizes.push(position < this.#count ? (this.#sizes[at] ?? 0) : 0)
    }
    this.#indexes = indexes
    this.#sizes = sizes
    this.#start = 0
  }
}
