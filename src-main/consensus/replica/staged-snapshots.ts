import type { StagedSnapshot } from './ports.ts'

/** Snapshots that were received from another member and are on disk, by index, until raft has them installed or rejects them. */
export class StagedSnapshots {
  readonly #byIndex = new Map<number, StagedSnapshot>()
  readonly #failed: (error: unknown) => void
  #installed = 0

  constructor(failed: (error: unknown) => void) {
    this.#failed = failed
  }

  /** The leader sends a snapshot again while a slow or full disk holds up its installation. The first copy is the one to use. */
  add(staged: StagedSnapshot): void {
    const { index } = staged.metadata
    if (index === this.#installed || this.#byIndex.has(index)) staged.discard().catch(this.#failed)
    else this.#byIndex.set(index, staged)
  }

  get(index: number): StagedSnapshot | undefined {
    return this.#byIndex.get(index)
  }

  onInstalled(index: number): void {
    this.#installed = index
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
