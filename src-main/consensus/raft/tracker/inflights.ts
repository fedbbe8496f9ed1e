import { assert } from '../../../../src-shared/basics/assert.ts'
import { firstWhere } from '../../../../src-shared/basics/collections.ts'

/** Limits on the appends in flight to one peer. */
export interface InflightsLimit {
  /** Counts messages with entries. Must be above 0. */
  readonly messages: number
  /** Bytes of payload, a soft limit: the message that reaches it still goes. Infinity: none. */
  readonly bytes: number
}

interface Append {
  readonly lastIndex: number
  readonly bytes: number
}

/** The appends that were sent to a peer and not yet acknowledged, oldest first. */
export class Inflights {
  readonly #limit: InflightsLimit
  #appends: Append[] = []
  #bytes = 0

  constructor(limit: InflightsLimit) {
    this.#limit = limit
  }

  get count(): number {
    return this.#appends.length
  }

  get bytes(): number {
    return this.#bytes
  }

  isFull(): boolean {
    return this.count >= this.#limit.messages || this.#bytes >= this.#limit.bytes
  }

  /** `lastIndex` is that of the message's last entry, and greater than any before. */
  add(lastIndex: number, bytes: number): void {
    assert(!this.isFull(), 'nothing is added to a full window of messages in flight')
    this.#appends.push({ lastIndex, bytes })
    this.#bytes += bytes
  }

  /**
   * Frees every message whose last entry is at or before `index`; an index that frees none is stale
   * and harmless.
   */
  freeUpTo(index: number): void {
    const end = firstWhere(this.#appends, ({ lastIndex }) => lastIndex > index)
    for (const { bytes } of this.#appends.splice(0, end)) this.#bytes -= bytes
  }

  clear(): void {
    this.#appends = []
    this.#bytes = 0
  }

  /** A deep copy. */
  copy(): Inflights {
    const copy = new Inflights(this.#limit)
    copy.#appends = [...this.#appends]
    copy.#bytes = this.#bytes
    return copy
  }
}
