import type { StagedSnapshot } from './ports.ts'

/** Received snapshots that raft has yet to accept or refuse, by index. */
export class StagedSnapshots {
  readonly #byIndex = new Map<number, StagedSnapshot>()
  readonly #failed: (error: unknown) => void

  constructor(failed: (error: unknown) => void) {
    this.#failed = failed
  }

  add(staged: StagedSnapshot): void {
    this.#byIndex.set(staged.metadata.index, staged)
  }

  get(index: number): StagedSnapshot | undefined {
    return this.#byIndex.get(index)
  }

  installed(index: number): void {
    this.#byIndex.delete(index)
  }

  discardAllBut(awaited: ReadonlySet<number>): void {
    for (const [index, staged] of this.#byIndex) {
      if (awaited.has(index)) continue
      this.#byIndex.delete(index)
      staged.discard().catch(this.#failed)
    }
  }
}
