/** Files imported concurrently: enough to share fsyncs, few enough to fit in memory. */
const importConcurrencyMax = 256

/** Runs at most `importConcurrencyMax` tasks at once. */
export class Tasks {
  readonly #running = new Set<Promise<void>>()
  readonly #failures: unknown[] = []
  #freed = (): void => undefined

  /** Resolves when there is room for another task, and rejects if one has failed. */
  async add(task: Promise<void>): Promise<void> {
    const running = task
      .catch((cause: unknown) => void this.#failures.push(cause))
      .then(() => {
        this.#running.delete(running)
        this.#freed()
      })
    this.#running.add(running)
    if (this.#running.size >= importConcurrencyMax)
      await new Promise<void>((resolve) => {
        this.#freed = resolve
      })
    if (this.#failures.length > 0) throw this.#failures[0]
  }

  /** Resolves when all have ended, and rejects then if one has failed. */
  async end(): Promise<void> {
    await Promise.all(this.#running)
    if (this.#failures.length > 0) throw this.#failures[0]
  }
}
