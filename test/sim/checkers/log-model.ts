import { crc32 } from 'node:zlib'
import type { Entry } from '../../../src-main/consensus/raft/entry.ts'

/** The checkers' own compact copy of a log, built from the events that they observe. */
export class LogModel {
  #start = 0
  #startTerm = 0
  #terms: number[] = []
  readonly #changes = new Set<number>()

  get last(): number {
    return this.#start + this.#terms.length
  }

  /** Undefined: not in this log, before its start or behind its end. */
  termAt(index: number): number | undefined {
    if (index === this.#start) return this.#startTerm
    return this.#terms[index - this.#start - 1]
  }

  /** In this log, or in the snapshot that it starts from. */
  covers(index: number, term: number): boolean {
    return index <= this.#start || this.termAt(index) === term
  }

  get start(): number {
    return this.#start
  }

  /** Begins anew behind a snapshot. */
  restart(index: number, term: number): void {
    this.#start = index
    this.#startTerm = term
    this.#terms = []
    this.#changes.clear()
  }

  /** Cuts off what the entries replace. What the log holds already cuts nothing if `keepsEqual`. */
  append(entries: readonly Entry[], keepsEqual: boolean): void {
    for (const entry of entries) {
      if (entry.index <= this.#start) continue
      if (keepsEqual && this.termAt(entry.index) === entry.term) continue
      this.#terms.length = entry.index - this.#start - 1
      this.#terms.push(entry.term)
      for (const index of this.#changes) if (index >= entry.index) this.#changes.delete(index)
      if (entry.type !== 'EntryNormal') this.#changes.add(entry.index)
    }
  }

  /** Indexes of configuration changes behind `index`. */
  changesAfter(index: number): number {
    let count = 0
    for (const each of this.#changes) if (each > index) count++
    return count
  }
}

/** A hash of an entry's data. */
export function fingerprint(entry: Entry): number {
  const head = crc32(`${entry.type} ${entry.term}`)
  // Node's crc32 gives 0 for some empty arrays, whatever it starts from.
  return entry.data?.length ? crc32(entry.data, head) : head
}
