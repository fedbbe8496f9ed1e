import type { Entry } from '../../consensus/raft/entry.ts'

/** The stored entries that the newest snapshot does not cover. Raft holds the same objects, so they take no more memory. */
export class UncoveredEntries {
  #after: number
  #entries: Entry[]

  /** `after`: the snapshot's index. */
  constructor(after: number, entries: readonly Entry[]) {
    this.#after = after
    this.#entries = [...entries]
  }

  get after(): number {
    return this.#after
  }

  get entries(): readonly Entry[] {
    return this.#entries
  }

  /** [J1] */
  onSaved(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const at = entry.index - this.#after - 1
      if (at < 0 || this.#entries[at]?.term === entry.term) continue
      this.#entries.length = at
      this.#entries.push(entry)
    }
  }

  /** [J4] */
  onSnapshot(index: number, isInstalled: boolean): void {
    if (index <= this.#after) return
    this.#entries = isInstalled ? [] : this.#entries.slice(index - this.#after)
    this.#after = index
  }
}
