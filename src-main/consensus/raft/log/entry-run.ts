import { assert } from '../../../../src-shared/basics/assert.ts'
import type { Entry } from '../entry.ts'
import { countWithin } from './entry-size.ts'

/**
 * A deque of consecutive entries [L1]. Dropping at the front takes amortized constant time: it only moves the start, and the
 * array is compacted once half of it is unused. Returned slices are copies and never change [B90].
 */
export class EntryRun {
  #entries: Entry[] = []
  /** Array position of the first live entry. */
  #start = 0
  #first: number

  constructor(first: number) {
    this.#first = first
  }

  /** The index of the first entry, or of the next one to come when there is none. */
  get first(): number {
    return this.#first
  }

  get length(): number {
    return this.#entries.length - this.#start
  }

  /** `first - 1` when the run is empty. */
  get last(): number {
    return this.#first + this.length - 1
  }

  has(index: number): boolean {
    return index >= this.#first && index <= this.last
  }

  /** Zero for an index that is not here. */
  termAt(index: number): number {
    return this.#entries[this.#start + index - this.#first]?.term ?? 0
  }

  push(entries: readonly Entry[]): void {
    let next = this.last + 1
    for (const entry of entries) {
      assert(entry.index === next, '[L1] indexes have no gaps')
      this.#entries.push(entry)
      next++
    }
  }

  /** Empties the run. The next entry has index `first`. */
  restart(first: number): void {
    this.#entries = []
    this.#start = 0
    this.#first = first
  }

  /** Removes `index` and everything after it. */
  cutFrom(index: number): void {
    assert(index >= this.#first && index <= this.last + 1, 'a cut lies within the run')
    this.#entries.length = this.#start + index - this.#first
  }

  /** Removes everything before `index`, which may be one after the last. */
  dropBefore(index: number): void {
    assert(index >= this.#first && index <= this.last + 1, 'a drop lies within the run')
    const start = this.#start + index - this.#first
    // Otherwise the dropped entries would keep their data in memory until the array is compacted.
    this.#entries.fill(undefined as never, this.#start, start)
    this.#start = start
    this.#first = index
    if (this.#start * 2 >= this.#entries.length) {
      this.#entries = this.#entries.slice(this.#start)
      this.#start = 0
    }
  }

  /** The entries in [low, high) that fit in `sizeMax`; at least one unless the range is empty. */
  slice(low: number, high: number, sizeMax: number): Entry[] {
    assert(low >= this.#first && low <= high, 'a slice begins within the run')
    assert(high <= this.last + 1, 'a slice ends within the run')
    const from = this.#start + low - this.#first
    const count = countWithin(this.#entries, { from, to: from + high - low }, sizeMax)
    return this.#entries.slice(from, from + count)
  }
}
